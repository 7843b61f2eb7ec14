// Stopping `npm run check` or the test runner must stop its child processes too.

import assert from "node:assert/strict";
import { LINUX, toolTest } from "../support/programs.ts";
import { withBench } from "../support/tools.ts";

toolTest([LINUX], "SIGTERM ends the runner's jobs", () =>
  withBench(async (bench) => {
    using listener = Deno.listen({ hostname: "127.0.0.1", port: 0 });
    const waiting = `
      const connection = await Deno.connect({ port: ${listener.addr.port} });
      Deno.kill(Deno.ppid, "SIGTERM");
      setTimeout(() => connection.write(new Uint8Array(1)), 20_000);`;
    const job = { args: ["eval", waiting], files: [], needs: [], waits: false, minutesMax: 1 };
    const runner = `
      import { runAll } from "${import.meta.resolve("./pool.ts")}";
      await runAll([${JSON.stringify(job)}], { started() {}, ended() {} });`;

    await bench.run(Deno.execPath(), ["eval", runner]).ended;

    using connection = await listener.accept();
    assert.equal(await connection.read(new Uint8Array(1)), null, "the job was left over");
  }));
