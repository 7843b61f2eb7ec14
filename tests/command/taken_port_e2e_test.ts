// The browser keeps work for each port, so `npm start` never moves to another one in silence.

import assert from "node:assert/strict";
import { freePorts } from "#workers/tools/local_members/ports.ts";
import { withBench } from "../support/tools.ts";

const START_MS_MAX = 180_000;

Deno.test("on a port that another program has, the start says what that means, and a second start points to it", async () => {
  const [port] = freePorts(1)[0]!;
  await using _other = Deno.serve(
    { hostname: "127.0.0.1", port, onListen() {} },
    () => new Response("another program"),
  );
  await withBench(async (bench) => {
    const start = (port: number) =>
      bench.run("./flotilla", ["dev", "--host", "127.0.0.1", "--port", `${port}`], { NO_COLOR: "1" });

    const first = start(port);
    await first.printed(/stop that program/, START_MS_MAX);
    assert.match(first.output, new RegExp(`Another program has port ${port}, .* keeps work for each port`));
    const [url, movedPort] = /http:\/\/127\.0\.0\.1:(\d+)\//.exec(first.output)!;

    const { code, output } = await start(Number(movedPort)).ended;

    assert.deepEqual([code, output.split(",")[0]], [0, `Flotilla is already running at ${url}`]);
  });
});
