// What `ctl` reads from its standard input, loads and saves. These tests need no etcdctl.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { closeSync, openSync } from "node:fs";
import { EarlySyncs } from "#workers/tools/ctl/early_syncs.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { singleMemberFlags, toolTest, withBench } from "../support/tools.ts";
import { CTL, run } from "./programs.ts";

Deno.test("a transaction writes and compares a large binary value, which it reads in blocks", () =>
  withBench(async (bench) => {
    const ports = freePorts(1)[0]!, flags = [`--endpoints=127.0.0.1:${ports[0]}`, "--command-timeout=60s"];
    await bench.member(singleMemberFlags(bench, "solo", ports)).ready();
    // In UTF-8: two characters, a stray byte, a character that is cut short, a surrogate and an overlong form.
    const value = "x\xc3\xa9\xf0\x9f\x98\x80\xff\xe2\x82y\xed\xa0\x80\xc0\xaf".repeat(80_000);
    const counter = `${bench.root}/count_reads.js`;
    Deno.writeTextFileSync(
      counter,
      `const read = Deno.stdin.readSync.bind(Deno.stdin);
      Deno.stdin.readSync = (buffer) => (console.error("read"), read(buffer));`,
    );

    const written = await run(CTL.toSpliced(2, 0, `--preload=${counter}`), [...flags, "txn"], {
      input: `\nput k "${value}"\n\n\n`,
    });
    const compared = await run(CTL, [...flags, "txn"], { input: `value("k") = "${value}"\n\nget k\n\n\n` });

    assert.equal(written.out, "SUCCESS\n\nOK\n");
    const readCount = written.error.match(/^read$/gm)!.length;
    assert(readCount < value.length / 1_000, `${readCount} reads`);
    assert(compared.out === `SUCCESS\n\nk\n${value}\n`, compared.out.slice(0, 80));
  }));

Deno.test("a small request sets no timer, which would load Node's modules", () =>
  withBench(async (bench) => {
    const ports = freePorts(1)[0]!, trap = `${bench.root}/trap.js`;
    await bench.member(singleMemberFlags(bench, "solo", ports)).ready();
    Deno.writeTextFileSync(
      trap,
      'for (const name of ["setTimeout", "setInterval"]) globalThis[name] = null;',
    );

    const put = await run(CTL.toSpliced(2, 0, `--preload=${trap}`), [
      `--endpoints=:${ports[0]}`,
      "put",
      "a",
      "1",
    ]);

    assert.deepEqual(put, { code: 0, out: "OK\n", error: "" });
  }));

Deno.test("a large file is synced while it arrives, and such a sync's failure is reported", async () => {
  // This device refuses a sync.
  const descriptor = openSync("/dev/null", "w"), syncs = new EarlySyncs(descriptor);

  syncs.onWritten(15 << 20);
  await syncs.finish();
  syncs.onWritten(1 << 20);

  await assert.rejects(syncs.finish().finally(() => closeSync(descriptor)), /Invalid argument/i);
});

Deno.test("a wrong input is refused without a stack trace, however large", () =>
  withBench(async ({ root }) => {
    const large = "x".repeat(15 << 20), endpoint = `--endpoints=127.0.0.1:${freePorts(1)[0]![0]}`;
    for (
      const [words, input, expected] of [
        ["txn", large + large, /^Error: standard input has more than 16 MiB\n$/],
        ["txn", "wrong\n".repeat(4 << 20), /^Error: malformed comparison: wrong\n$/],
        ["txn", `value("k") = "${large}"\n\nwrong\n`, /^Error: invalid txn request: wrong\n$/],
        ["--user=alice get k", large, /^Error: a password has at most 64 KiB\n$/m],
      ] as const
    ) {
      Deno.writeTextFileSync(`${root}/input`, input);

      const { error } = await run(
        ["sh", "-c", 'exec "$@" <input', "sh", ...CTL],
        [endpoint, ...words.split(" ")],
        {
          cwd: root,
        },
      );

      assert.match(error.slice(0, 200), expected);
    }
  }));

toolTest(
  ["sh"],
  "an argument that is not UTF-8 is refused, and standard input keeps the same bytes",
  () =>
    withBench(async (bench) => {
      const ports = freePorts(1)[0]!, flags = [`--endpoints=127.0.0.1:${ports[0]}`, "--command-timeout=60s"];
      await bench.member(singleMemberFlags(bench, "solo", ports)).ready();
      // Chinese in GBK.
      const typed = (line: string) =>
        run(["sh", "-c", `x=$(printf '\\326\\320'); ${line}`, "sh", ...CTL], flags);

      for (const words of ['put k "$x"', 'put "$x" v', 'get "$x"', 'del a "z$x"', 'user add "ann:$x"']) {
        const { code, error } = await typed(`"$@" ${words}`);
        assert.match(error, /^Error: argument \d is not UTF-8.* Standard input keeps them/, words);
        assert.equal(code, 128);
      }
      assert.equal(
        (await typed('ETCDCTL_USER="ann:$x" "$@" get k')).error,
        "Error: ETCDCTL_USER is not UTF-8\n",
      );
      await typed(
        `printf %s "$x" | "$@" put k; printf '\\nput %s v\\n\\n\\n' "$x" | "$@" txn; "$@" put 名 😀`,
      );

      const { out } = await run(CTL, [...flags, "get", "", "--prefix"]);
      assert.equal(out, `k\n\xd6\xd0\n\xd6\xd0\nv\n${Buffer.from("名\n😀").toString("latin1")}\n`);
    }),
);
