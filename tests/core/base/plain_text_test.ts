import assert from "node:assert/strict";
import { csvField } from "#core/base/plain_text.ts";
import { Prng } from "#core/base/prng.ts";
import { Log } from "#workers/deno/process/log.ts";
import { hostileText } from "#tests/support/hostile_text.ts";

const random = new Prng(1);
const TEXTS = Array.from({ length: 500 }, () => hostileText(random));

Deno.test("a log line has no control character, whatever a peer calls itself, and JSON stays readable", () => {
  for (const format of ["text", "json"] as const) {
    const lines: string[] = [];
    const log = new Log("info", format, [{
      writeSync: (bytes) => (lines.push(new TextDecoder().decode(bytes)), bytes.length),
    }]);

    for (const text of TEXTS) log.info("rafthttp", text);

    assert.deepEqual(lines.filter((line) => /[^\P{Cc}\t]/u.test(line.slice(0, -1))), []);
    if (format === "json") assert.deepEqual(lines.map((line) => JSON.parse(line).msg), TEXTS);
  }
});

Deno.test("a CSV field is one field, and never a formula", () => {
  for (const text of TEXTS) {
    const [, quoted, bare] = /^(?:"((?:[^"]|"")*)"|([^",\r\n]*))$/.exec(csvField(text))!;
    const read = quoted?.replaceAll('""', '"') ?? bare!;

    assert.ok(read === text || read === `'${text}`);
    assert.doesNotMatch(read, /^[=+\-@\t\r]/);
  }
  assert.equal(csvField(-1), "-1");
});
