// The classes and functions that ARCHITECTURE.md names are in the files where it says they are.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

const read = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url), "utf8");
const ARCHITECTURE = read("ARCHITECTURE.md");

/** Whether the file declares a function such as `applyPut`, or a method such as `Member.handle`. */
function declares(path: string, name: string): boolean {
  const [owner, method] = name.split(".");
  if (method === undefined) return RegExp(`^export function ${name}\\(`, "m").test(read(path));
  return RegExp(`^  ${method}\\(`, "m").test(bodyOfClass(path, owner) ?? "");
}

function bodyOfClass(path: string, name: string): string | null {
  return RegExp(`^export class ${name}\\b.*?^}`, "ms").exec(read(path))?.[0] ?? null;
}

Deno.test("each function on the path of a put is in the file that it links to", () => {
  const section = ARCHITECTURE.split("\n## ").find((text) => text.startsWith("The path of a put"))!;
  // [`Member.handle`](core/member/member.ts)
  const links = [...section.matchAll(/\[`(?<name>[\w.]+)`\]\((?<path>[^)]+)\)/g)].map(({ groups }) =>
    groups!
  );

  assert.deepEqual(links.filter(({ name, path }) => !declares(path, name)).map(({ name }) => name), []);
  assert.ok(links.length >= 15, `only ${links.length} functions were found`);
});

Deno.test("each class in the member's diagram exists, and is a field of the class above it", () => {
  // │     Consensus           replication/consensus.ts
  const rows = [...ARCHITECTURE.matchAll(/^│(?<indent> +)(?<name>[A-Z]\w+) +(?<file>\S+\.ts)/gm)]
    .map(({ groups }) => ({ ...groups, body: bodyOfClass(`core/member/${groups.file}`, groups.name) }));
  // These two are held through interfaces, so that a simulator can replace them.
  const typeOf = { Member: "DriverOptions", RaftNode: "Raft" };

  for (const [at, { indent, name, body }] of rows.entries()) {
    assert.ok(body !== null, `there is no class ${name}`);
    const owner = rows.slice(0, at).findLast((row) => row.indent.length < indent.length);
    if (owner === undefined) continue;
    const field = RegExp(`^  (readonly )?#?\\w+: ${typeOf[name] ?? name};`, "m");
    assert.ok(field.test(owner.body), `${owner.name} has no ${name}`);
  }
  assert.ok(rows.length >= 10, `only ${rows.length} classes were found`);
});
