// A setting that was mistyped in a way that is hard to see refuses the start, and is never dropped.

import assert from "node:assert/strict";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import { parseConfigFile } from "#workers/deno/start/config_file.ts";

function outcomeOf(text: string): string {
  const read = parseConfigFile("f.yml", text);
  return read.kind === "refused" ? `${read.message}; ${read.remedy}` : JSON.stringify([...read.values]);
}

Deno.test("a key with an invisible character is refused, wherever that is and however the key is written", () => {
  for (const code of ["00a0", "200b", "2003", "202f", "3000", "feff", "00ad", "2060"]) {
    const hidden = String.fromCharCode(parseInt(code, 16));
    const files = [
      `name: a\n${hidden}${hidden}client-cert-auth: true\n`,
      `client-transport-security:\n${hidden} allowed-hostname: a\n`,
      `client-transport-security:\n  client-cert${hidden}-auth: true\n`,
      `client-transport-security:\n  client-cert-auth:${hidden}true\n`,
      `peer-transport-security${hidden}:\n  client-cert-auth: true\n`,
      `{"client-transport-security": {"Client-Cert-Auth${hidden}": true}}`,
    ];
    for (const file of files) {
      assert.match(outcomeOf(file), new RegExp(`invisible character .u${code}`), file);
    }
  }
});

Deno.test("a no-break space, a full-width colon and a missing space are named with their line", () => {
  assert.match(outcomeOf("name: a\r\ndata-dir:\u00a0b\r\n"), /^f.yml:2: data-dir .*no-break space/);
  assert.match(outcomeOf("name：a\ndata-dir: b\n"), /^f.yml:1: name .*U\+FF1A/);
  assert.match(
    outcomeOf("client-transport-security:\n  auto-tls:true\n"),
    /^f.yml:2: .*a space after the colon/,
  );
});

Deno.test("such characters in comments and values, and a tab after the colon, stop nothing", () => {
  const file = "#\u00a0name：x\nname:\t甲：乙\ndata-dir: a\u00a0b # 说明：name\n备注：x: y\n";

  assert.equal(
    outcomeOf(file),
    JSON.stringify([["name", "甲：乙"], ["data-dir", "a\u00a0b"], ["备注：x", "y"]]),
  );
});

Deno.test("a variable that is a flag's but for an invisible character refuses the start", () => {
  const { errors } = parseCommandLine([], new Map([["ETCD_CLIENT_CERT_AUTH\u200b", "true"]]));

  assert.match(errors.join(), /ETCD_CLIENT_CERT_AUTH.*zero-width space/);
});
