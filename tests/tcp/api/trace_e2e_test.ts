// The live trace of a member: what the stream reports about an election and a put, that it is off by default,
// and that a client that does not read it costs nothing.

import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import type http from "node:http";
import { VIEWER_ACCEPTS } from "#core/etcd/api/viewer.ts";
import type { TraceLine } from "#core/member/view/trace_line.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { TRACE_PATH, TraceStream } from "#workers/deno/api/trace_stream.ts";
import { SELF, WATCHED_VIEW } from "../../core/member/watched_view.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { withCluster } from "../../support/test_cluster.ts";

/** A stub HTTP response. Set `writableLength` to simulate bytes that the client has not read. */
class StubResponse extends EventEmitter {
  writableLength = 0;
  lines: string[] = [];
  status = 0;
  body = "";
  writeHead(status: number): this {
    this.status = status;
    return this;
  }
  flushHeaders(): void {}
  write(line: string): void {
    this.lines.push(line);
  }
  end(body = ""): void {
    this.body = body;
  }
  destroy(): void {
    this.emit("close");
  }
}

function read(stream: TraceStream, response = new StubResponse()): StubResponse {
  stream.answer(response as unknown as http.ServerResponse);
  return response;
}

Deno.test("a stalled reader misses trace lines, is told how many, and is eventually disconnected", async () => {
  let viewCount = 0;
  const member = { view: () => (viewCount += 1, WATCHED_VIEW), machine: new StateMachine(), setWatched() {} };
  const stream = new TraceStream(member, SELF, { beatMs: 2 });
  try {
    const stuck = read(stream);
    stuck.writableLength = 1 << 20;
    await eventually(
      "the stalled reader to be disconnected",
      async () => (stream.readerCount === 0 ? true : null),
    );
    assert.deepEqual(stuck.lines, []);

    const quick = read(stream), slow = read(stream);
    slow.writableLength = 1 << 20;
    await eventually("trace lines for the fast reader", async () => (quick.lines.length >= 3 ? true : null));
    assert.deepEqual(slow.lines, []);
    slow.writableLength = 0;
    await eventually("a trace line for the slow reader", async () => (slow.lines.length >= 1 ? true : null));
    const firstLine = JSON.parse(slow.lines[0]!) as { beat: TraceLine; missed: number };
    assert.ok(firstLine.missed >= 3, `${firstLine.missed} missed`);
    assert.equal(JSON.parse(quick.lines[0]!).missed, 0);
    assert.equal(firstLine.beat.glance.name, "infra1");

    const crowd = Array.from({ length: 14 }, () => read(stream));
    assert.deepEqual(crowd.map(({ status }) => status), crowd.map(() => 200));
    const refused = read(stream);
    assert.equal(refused.status, 503);
    assert.match(refused.body, /16 readers/);
    for (const one of [quick, slow, ...crowd]) one.destroy();
    assert.equal(stream.readerCount, 0);
    const finalViewCount = viewCount;
    stream.addStep([], []);
    assert.equal(viewCount, finalViewCount, "no view is computed without readers");
  } finally {
    stream.close();
  }
});

Deno.test("the trace of three members shows heartbeats, a put in the log, and the votes after the leader's death", async () => {
  const options = { extra: ["--cors", "http://page.example"] };
  await withCluster(freePorts(3), options, async (cluster) => {
    const release = await (await fetch(`http://${cluster.endpoint(0)}/version`)).json();
    assert.equal(release.trace, TRACE_PATH);
    const watches = await Promise.all(cluster.endpoints.map(async (endpoint) => {
      const response = await fetch(`http://${endpoint}${release.trace}`, {
        headers: { origin: "http://page.example" },
      });
      assert.equal(response.headers.get("access-control-allow-origin"), "http://page.example");
      return watch(response.body!);
    }));
    try {
      const leaderAt = await eventually("a member that reports itself as leader", async () => {
        const at = watches.findIndex(({ beats }) => beats.at(-1)?.glance.role === "leader");
        return at < 0 ? null : at;
      });
      const leader = watches[leaderAt]!.beats.at(-1)!.glance;
      const follower = watches[(leaderAt + 1) % 3]!;
      await eventually(
        "a heartbeat counted at its receiver",
        async () =>
          follower.beats.some(({ messages }) =>
            messages.some(({ kind, from }) => kind === "heartbeat" && from === leader.id)
          ) || null,
      );

      const own = { method: "POST", body: '{"key":"eA=="}', headers: { accept: VIEWER_ACCEPTS } };
      await (await fetch(`http://${cluster.endpoint(0)}/v3/kv/range`, own)).text();
      const put = await fetch(`http://${cluster.endpoint(0)}/v3/kv/put`, {
        method: "POST",
        body: JSON.stringify({ key: btoa("x"), value: btoa("7") }),
      });
      assert.equal(put.status, 200, await put.text());
      await eventually(
        "the put in every log, applied",
        async () =>
          watches.every(({ beats }) =>
            beats.at(-1)?.glance.log.some(({ label, safety }) => label === "x=7" && safety === "applied")
          ) || null,
      );

      const { reads, writes } = watches[0]!.beats.at(-1)!.clients.requests;
      assert.deepEqual([reads.served, writes.served], [0, 1], "the page's own read is no client's");

      await cluster.processes[leaderAt]!.kill();
      const survivors = watches.filter((_, at) => at !== leaderAt);
      await eventually(
        "a vote for the successor",
        async () =>
          survivors.some(({ beats }) =>
            beats.some(({ events }) =>
              events.some((event) =>
                event.kind === "vote" && event.granted && !event.pre && event.term > leader.term
              )
            )
          ) || null,
      );
      await eventually(
        "the successor",
        async () => survivors.some(({ beats }) => beats.at(-1)?.glance.role === "leader") || null,
      );
      assert.equal(await watches[leaderAt]!.over, "broken off");
    } finally {
      await Promise.all(watches.map(({ close }) => close()));
    }
  });
});

/** Collects trace lines as they arrive. */
function watch(body: ReadableStream<Uint8Array<ArrayBuffer>>) {
  const beats: TraceLine[] = [];
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  const over = (async () => {
    try {
      for (;;) {
        const { done, value } = await reader.read();
        if (done) return "ended";
        const lines = (rest + value).split("\n");
        rest = lines.pop()!;
        for (const line of lines) beats.push(JSON.parse(line).beat);
      }
    } catch {
      return "broken off";
    }
  })();
  const close = async () => {
    await reader.cancel().catch(() => {});
    await over;
  };
  return { beats, over, close };
}
