// Tests the snapshot page's reader, restore commands and texts, without a browser.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { formatBytes, formatKey } from "#workers/jobs/snapshot/shown_bytes.ts";
import { SnapshotReader } from "#workers/jobs/snapshot/snapshot_reader.ts";
import { restoreCommands } from "#web/pages/snapshot/restore_command.ts";
import { snapshotEn } from "#web/pages/snapshot/en.ts";
import { snapshotZh } from "#web/pages/snapshot/zh.ts";
import { sampleSnapshot } from "./sample_snapshot.ts";

const FILE = sampleSnapshot();

const bufferOf = (bytes: Uint8Array) => bytes.slice().buffer as ArrayBuffer;

async function checkVerdicts(): Promise<void> {
  const reader = new SnapshotReader();
  const opened = await reader.open(bufferOf(FILE), false);
  assert.ok(opened.kind === "opened");
  assert.equal(opened.hash.kind, "matches");
  assert.equal(opened.keyCount, 152);
  assert.equal(opened.removedCount, 1);

  const changed = FILE.slice();
  changed[changed.length - 1]! ^= 1;
  const refused = await reader.open(bufferOf(changed), false);
  assert.ok(refused.kind === "error" && refused.canSkipHash);
  assert.match(refused.why.text, /SHA-256 does not match/);
  const anyway = await reader.open(bufferOf(changed), true);
  assert.ok(anyway.kind === "opened" && anyway.hash.kind === "differs");

  const copied = await reader.open(bufferOf(FILE.subarray(0, FILE.length - 32)), true);
  assert.ok(copied.kind === "opened" && copied.hash.kind === "missing");
  const cut = await reader.open(bufferOf(FILE.subarray(0, FILE.length / 2)), false);
  assert.ok(cut.kind === "error" && !cut.canSkipHash);
  assert.match(cut.why.text, /truncated/);
  const none = await reader.open(bufferOf(utf8("PNG and nothing else")), false);
  assert.ok(none.kind === "error" && !none.canSkipHash);
  assert.throws(() => reader.keys("", 0, 10), /no snapshot is open/);
}

Deno.test("a valid file is distinguished from a changed, cut or foreign one, and from one that can still be read", () =>
  checkVerdicts());

Deno.test("outside a secure context, which has no crypto.subtle, the verdicts are the same", async () => {
  Object.defineProperty(crypto, "subtle", { value: undefined, configurable: true });
  try {
    await checkVerdicts();
  } finally {
    Reflect.deleteProperty(crypto, "subtle");
  }
});

Deno.test("bytes are shown as text where they are text, and a character that is cut is left out", () => {
  assert.deepEqual(formatBytes(utf8("déjà vu\n"), 100), {
    text: "déjà vu\n",
    isHex: false,
    sizeBytes: 10,
    isCut: false,
  });
  assert.deepEqual(formatBytes(new Uint8Array([0xff, 0x00]), 100), {
    text: "ff00",
    isHex: true,
    sizeBytes: 2,
    isCut: false,
  });
  assert.deepEqual(formatBytes(utf8("中文"), 4), { text: "中", isHex: false, sizeBytes: 6, isCut: true });
});

Deno.test("keys that differ look different, and an ordinary key is left as it is", () => {
  const plain = ["a b", "é", "名字", "a\\u0020b", "/a/b"];
  const odd = [
    "a  b",
    "a b ",
    " a b",
    "a\tb",
    "a\nb",
    "a\u00a0b",
    "\ufeffa b",
    "a b\u200b",
    "e\u0301",
    '"a\\tb"',
  ];
  const shown = (key: string) => formatKey(utf8(key)).text;
  const seen = (key: string) => shown(key).normalize().replace(/\p{Cf}/gu, "").replace(/\s+/g, " ").trim();

  assert.deepEqual(plain.map(shown), plain);
  assert.equal(new Set([...plain, ...odd].map(seen)).size, plain.length + odd.length);
});

Deno.test("commands quote a file name that a shell would split", () => {
  const [first] = restoreCommands("etcd", {
    fileName: "it's a backup.db",
    size: 3,
    token: "new",
    hasValidHash: true,
  }).split(
    "\n\n",
  );
  assert.match(first!, /snapshot restore 'it'\\''s a backup\.db' \\\n/);
  assert.match(first!, /--name infra1 .*\n.*infra3=http:\/\/127\.0\.0\.1:32380/);
  assert.match(
    restoreCommands("flotilla", { fileName: "-rf.db", size: 1, token: "new" }),
    /^flotilla restore \.\/-rf\.db /,
  );
});

Deno.test("both languages have the same texts", () => {
  const shape = (value: unknown): unknown =>
    typeof value === "object" && value !== null
      ? Object.fromEntries(Object.entries(value).map(([key, part]) => [key, shape(part)]))
      : typeof value;
  assert.deepEqual(shape(snapshotZh), shape(snapshotEn));
});
