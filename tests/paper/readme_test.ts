// The guide from Figure 2 to the code must keep up with the code.

import assert from "node:assert/strict";

const README = new URL("../../core/member/raft/README.md", import.meta.url);
const guide = Deno.readTextFileSync(README);

Deno.test("every function in Raft's README is defined in the file that it links to", () => {
  const links = [...guide.matchAll(/\[([a-z]\w+)\]\((\w+\.ts)\)/g)];

  assert(links.length > 0);
  for (const [, name, file] of links) {
    const definition = new RegExp(`function ${name}\\(|^  ${name}\\(.*\\{$`, "m");
    assert(definition.test(Deno.readTextFileSync(new URL(file!, README))), `${file} has no ${name}`);
  }
});

Deno.test("every test in Raft's README exists", () => {
  const names = ["section_5_test.ts", "pitfalls_test.ts"]
    .flatMap((file) => Deno.readTextFileSync(new URL(file, import.meta.url)).match(/^Deno\.test.*/gm) ?? []);
  const quoted = [...guide.matchAll(/\| "(.+)" +\|$/gm)];

  assert(quoted.length > 0);
  for (const [, part] of quoted) assert(names.some((name) => name.includes(part!)), part);
});
