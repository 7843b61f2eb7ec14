// A function has few enough steps to be read as one thought. A longer one has its reason in a comment before it
// that begins with "Long:", for example a table in the form of a switch. Statements are counted, not lines, so
// that packing code gains nothing.

import assert from "node:assert/strict";
import { parseSync } from "rolldown/utils";

const ROOT = new URL("../", import.meta.url);
const STATEMENTS_MAX = 65;

async function* sources(folder: string): AsyncGenerator<{ readonly path: string; readonly text: string }> {
  for await (const entry of Deno.readDir(new URL(folder, ROOT))) {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory) {
      if (!["gen", "tests", "content"].includes(entry.name)) yield* sources(path);
    } else if (/\.(ts|js|svelte)$/.test(entry.name)) {
      yield { path, text: await Deno.readTextFile(new URL(path, ROOT)) };
    }
  }
}

/** The scripts of a component, at the lines that they have there. */
function scriptsOf(text: string): string {
  const blank = (part: string) => part.replace(/[^\n]/g, "");
  let code = "";
  let end = 0;
  for (const script of text.matchAll(/(<script[^>]*>)([\s\S]*?)<\/script>/g)) {
    code += blank(text.slice(end, script.index + script[1]!.length)) + script[2];
    end = script.index + script[1]!.length + script[2]!.length;
  }
  return code;
}

const STATEMENT = /^(?!Block).*(Statement|Declaration)$/;
const FUNCTION = /^(Arrow)?Function(Declaration|Expression)$/;
const CLASS_ELEMENT = /^(Method|Property)Definition$/;

function childrenOf(node) {
  return Object.values(node).flat().filter((child) => child?.type !== undefined);
}

/** Includes those of nested blocks and functions. */
function statementCountOf(node): number {
  // The declaration in a loop's head is no statement of its own.
  const isHead = (child) => child.type === "VariableDeclaration" && node.type.startsWith("For");
  return childrenOf(node).reduce(
    (count, child) => count + statementCountOf(child) - Number(isHead(child)),
    Number(STATEMENT.test(node.type)),
  );
}

/** The long functions without a reason, as "path:line name, N statements". */
function longFunctions(path: string, text: string): string[] {
  const code = path.endsWith(".svelte") ? scriptsOf(text) : text;
  const { program, comments, errors } = parseSync(path.replace(/svelte$/, "ts"), code);
  assert.deepEqual(errors, [], path);
  const hasReason = (start: number): boolean => {
    const comment = comments.findLast(({ end }) => end <= start);
    if (!comment || !/^\s*(export\s+(default\s+)?)?$/.test(code.slice(comment.end, start))) return false;
    return /^\s*\** ?Long: /m.test(comment.value) || hasReason(comment.start);
  };
  const found: string[] = [];
  const visit = (node, around): void => {
    const statement = STATEMENT.test(node.type) || CLASS_ELEMENT.test(node.type) ? node : around;
    const count = FUNCTION.test(node.type) && node.body ? statementCountOf(node.body) : 0;
    if (count > STATEMENTS_MAX && !hasReason(statement.start)) {
      const line = code.slice(0, node.start).split("\n").length;
      found.push(`${path}:${line} ${(node.id ?? statement.key)?.name ?? "function"}, ${count} statements`);
    }
    for (const child of childrenOf(node)) visit(child, statement);
  };
  visit(program, program);
  return found;
}

Deno.test("a function has few statements, or a comment before it says why not", async () => {
  const found: string[] = [];
  let fileCount = 0;
  for (const folder of ["core", "workers", "web", "extras"]) {
    for await (const { path, text } of sources(folder)) {
      fileCount += 1;
      found.push(...longFunctions(path, text));
    }
  }

  assert.deepEqual(found, []);
  assert.ok(fileCount > 500, `only ${fileCount} files were found`);
});

Deno.test("a long function is found in a module and in a component, unless it has a reason", () => {
  const long = `function long() {\n${"  step();\n".repeat(STATEMENTS_MAX + 1)}}\n`;

  assert.deepEqual(longFunctions("a.ts", long), ["a.ts:1 long, 66 statements"]);
  assert.deepEqual(longFunctions("a.svelte", `<p>\n</p><script>\n${long}</script>`), [
    "a.svelte:3 long, 66 statements",
  ]);
  assert.deepEqual(longFunctions("a.ts", `// Long: a table.\n${long}`), []);
});
