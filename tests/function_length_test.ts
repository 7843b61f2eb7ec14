// A function has few enough steps to be read as one thought. A longer one has its reason in a comment before it
// that begins with "Long:", for example a table in the form of a switch. Statements are counted, not lines, so
// that packing code gains nothing.

import assert from "node:assert/strict";
import ts from "typescript";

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

/** Includes those of nested blocks and functions. */
function statementCountOf(node: ts.Node): number {
  let count = ts.isStatement(node) && !ts.isBlock(node) ? 1 : 0;
  ts.forEachChild(node, (child) => {
    count += statementCountOf(child);
  });
  return count;
}

/** The long functions without a reason, as "path:line name, N statements". */
function longFunctions(path: string, text: string): string[] {
  const code = path.endsWith(".svelte") ? scriptsOf(text) : text;
  const file = ts.createSourceFile(path.replace(/svelte$/, "ts"), code, ts.ScriptTarget.Latest, true);
  const found: string[] = [];
  const lineOf = (position: number) => file.getLineAndCharacterOfPosition(position).line + 1;
  const visit = (node: ts.Node): void => {
    if (ts.isFunctionLike(node) && "body" in node && node.body) {
      const first = lineOf(node.getStart(file));
      const count = statementCountOf(node.body);
      const statement = ts.findAncestor(node, (around) =>
        ts.isStatement(around) || ts.isClassElement(around)) ?? node;
      const before = code.slice(statement.getFullStart(), statement.getStart(file));
      if (count > STATEMENTS_MAX && !/^\s*(\/\/|\/?\*+) Long: /m.test(before)) {
        found.push(`${path}:${first} ${node.name?.getText(file) ?? "function"}, ${count} statements`);
      }
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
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
