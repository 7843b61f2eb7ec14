// Files of settings and commands, as editors and shells save them.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { readTextFile } from "#workers/deno/process/text_file.ts";
import { loadScenario } from "#workers/tools/run/scenario_source.ts";

function withFile<Result>(bytes: Uint8Array, use: (path: string) => Result): Result {
  const path = Deno.makeTempFileSync();
  try {
    Deno.writeFileSync(path, bytes);
    return use(path);
  } finally {
    Deno.removeSync(path);
  }
}

function read(bytes: Uint8Array): string {
  const file = withFile(bytes, readTextFile);
  return file.kind === "text" ? file.text : `line ${/:(\d+): /.exec(file.message)![1]}: ${file.remedy}`;
}

const TEXT = "# 配置\nname: 节点1\n";
const latin1 = (text: string) => Buffer.from(text, "latin1");

Deno.test("a file opens in UTF-8, and in UTF-16 with a byte order mark, with any line endings", () => {
  const utf16 = () => Buffer.from(`\ufeff${TEXT}`, "utf16le");

  for (const bytes of [Buffer.from(TEXT), Buffer.from(`\ufeff${TEXT}`), utf16(), utf16().swap16()]) {
    assert.equal(read(bytes), TEXT);
  }
  assert.equal(read(Buffer.from("a: 1\rb: 2\r\nc: \ufffd\n")), "a: 1\nb: 2\nc: \ufffd\n");
});

Deno.test("a comment in another encoding stops nothing", () => {
  for (const line of ["# é", "a: b # it's é", 'a: "b #1" # é', "a: 'b' #é", 'a: "\\"" # é']) {
    assert.equal(read(latin1(line)), line.replace("é", "\ufffd"));
  }
});

Deno.test("a setting that did not decode is refused with its line", () => {
  for (
    const line of ["name: é", "name: a#é", 'name: "a #é"', "name: 'a #é'", 'name: "\\" #é"', "b: echo\0"]
  ) {
    assert.equal(read(latin1(`a: b\n${line}\n`)), "line 2: save it as UTF-8", line);
  }
  assert.equal(read(Buffer.from("name: a\n", "utf16le")), "line 1: save it as UTF-8");
});

Deno.test("in a scenario, only a whole line is a comment", () => {
  assert.match(withFile(latin1(" # é\ncluster\n"), loadScenario)!.text, /cluster/);
  assert.throws(() => withFile(latin1("cluster\nput x #é\n"), loadScenario), /:2: .*save it as UTF-8/);
});
