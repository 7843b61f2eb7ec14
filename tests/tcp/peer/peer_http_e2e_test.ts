// The peer port: the networks of two members over loopback, and the answers to strangers.

import assert from "node:assert/strict";
import { clusterId, type MemberId, memberIdOf } from "#core/base/ids.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { type Message, message } from "#core/member/raft/message.ts";
import type { Entry } from "#core/member/raft/types.ts";
import { decodeMessage, encodeMessage } from "#core/member/wire/peer_codec.ts";
import { fetchMembers } from "#workers/deno/peer/ask_peer.ts";
import { FrameReader, isLinkHeartbeat, joinFrames, LINK_HEARTBEAT } from "#workers/deno/peer/peer_frames.ts";
import type { ListenAddress } from "#workers/deno/net/listen.ts";
import { PeerHttp } from "#workers/deno/peer/peer_http.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";

const CLUSTER = clusterId("00000000000000cc");
const A = memberIdOf(0xa), B = memberIdOf(0xb);

Deno.test("messages arrive whole and in order, and a lost peer is reported once", async () => {
  const [a, b] = await twoPeers();
  try {
    a.host.setPeers([b.address]);
    b.host.setPeers([a.address]);
    // Until the streams are connected, messages are sent by POST: slower, but none is lost.
    a.host.send(B, heartbeat(1));
    await b.received(1);
    await until(() => a.host.connectedCount === 1 && b.host.connectedCount === 1);

    for (let commit = 2; commit <= 200; commit++) a.host.send(B, heartbeat(commit));
    await b.received(200);
    assert.deepEqual(b.commits, Array.from({ length: 200 }, (_, i) => i + 1));

    b.host.close();
    await until(() => a.unreachable.length > 0);
    for (let i = 0; i < 50; i++) a.host.send(B, heartbeat(1));
    assert.deepEqual(a.unreachable, [B]);
    assert.equal(a.host.droppedCount, 50);
  } finally {
    a.host.close();
    b.host.close();
  }
});

Deno.test("the commit index is sent with the next append, alone if none follows, and immediately to a waiting peer", async () => {
  const [a, b] = await twoPeers();
  const { now } = performance, startMs = performance.now();
  // The clock stands still while sending: a pause of a few milliseconds would end the steady load.
  const sendAppends = (...appends: Message[]) => {
    performance.now = () => startMs;
    try {
      for (const one of appends) a.host.sendAppend(one);
    } finally {
      performance.now = now;
    }
  };
  const delivered = () =>
    b.frames.splice(0).map((frame) => {
      const decoded = decodeMessage(frame);
      return decoded.kind === "append" ? [decoded.commit, decoded.entries.length] : decoded;
    });
  try {
    a.host.setPeers([b.address]);
    b.host.setPeers([a.address]);
    await until(() => a.host.connectedCount === 1 && b.host.connectedCount === 1);

    sendAppends(append(1, true), append(1, true), append(2, false), append(2, true), append(3, false));
    await b.received(4);
    assert.deepEqual(delivered(), [[1, 1], [1, 1], [2, 1], [3, 0]]);

    b.host.send(A, encodeMessage(message({ kind: "propose", from: B, to: A, term: 0 })));
    await a.received(1);
    sendAppends(append(4, false), append(4, true));
    await b.received(2);
    assert.deepEqual(delivered(), [[4, 0], [4, 1]]);
  } finally {
    a.host.close();
    b.host.close();
  }
});

Deno.test("a peer whose URL has no server is unreachable until it has a working one", async () => {
  const typos = [["http://127.0.0.300:1"], ["http://ü:1"], ["http://127.0.0.1"], [""], []];
  const [a, b] = await twoPeers();
  try {
    for (const peerUrls of typos) {
      a.host.setPeers([{ id: B, peerUrls }]);
      a.host.send(B, heartbeat(1));
      await until(() => a.unreachable.length === 1);
      a.removed.add(B);
      a.host.setPeers([]);
      await until(() => a.host.peerVersions().length === 0);
      a.removed.clear();
      a.unreachable.pop();
    }
    assert.equal(await fetchMembers(typos.flat(), null), null);

    a.host.setPeers([{ id: B, peerUrls: typos[0]! }]);
    a.host.setPeers([b.address]);
    b.host.setPeers([a.address]);
    await until(() => a.host.connectedCount === 1 && b.host.connectedCount === 1);
  } finally {
    a.host.close();
    b.host.close();
  }
});

// While a member reads a large log it cannot answer. etcd's members would keep their messages for it, and
// drop them with a warning once there are too many.
// The first entries of the log that a joining member applies are older than the addition of its leader.
Deno.test("a peer stays connected until it is removed, and is told that its stream ends", async () => {
  const [a, b] = await twoPeers();
  try {
    // After a restart, A has only an outdated member list. B connects to it.
    a.host.setPeers([{ id: memberIdOf(0xc), peerUrls: ["http://127.0.0.1:1"] }]);
    b.host.setPeers([a.address]);
    await until(() => a.host.connectedCount === 1 && b.host.connectedCount === 1);
    a.host.setPeers([]);
    a.host.send(B, heartbeat(7));
    await b.received(1);
    assert.equal(a.host.connectedCount, 1);

    b.host.close();
    const streams = await Promise.all(["message", "msgapp"].map((kind) => openStream(a, kind)));
    a.host.close();
    for (const stream of streams) {
      assert.match(await new Response(stream).text(), /^HTTP.1.1 200[^]*\r\n0\r\n\r\n$/);
    }
  } finally {
    a.host.close();
    b.host.close();
  }
});

Deno.test("a busy member refuses new and pending connections until it resumes listening", async () => {
  const [[port]] = freePorts(1) as [[number, number]];
  const member = await new Peer(B, port).listen(port);
  const url = `http://127.0.0.1:${port}/members`;
  try {
    using waiting = await Deno.connect({ hostname: "127.0.0.1", port });

    await member.host.closePorts();

    assert.equal(await waiting.read(new Uint8Array(1)).catch(() => null), null);
    await assert.rejects(fetch(url));
    await member.listen(port);
    const answer = await fetch(url);
    assert.equal((await answer.json()).length, MEMBERS.length);
  } finally {
    member.host.close();
  }
});

Deno.test("a member that is starting answers nothing but its version, which etcd's leader asks for", async () => {
  const [[port]] = freePorts(1) as [[number, number]];
  const host = new PeerHttp(null, 0, "3.5");
  try {
    assert.equal(await host.listen([addressOf(port)]), null);
    const version = await fetch(`http://127.0.0.1:${port}/version`);
    const { etcdserver, etcdcluster } = await version.json();
    assert.deepEqual([etcdserver, etcdcluster], ["3.5.30", "not_decided"]);
    const members = await fetch(`http://127.0.0.1:${port}/members`);
    assert.deepEqual([members.status, await members.text()], [503, "member is starting\n"]);
  } finally {
    host.close();
  }
});

Deno.test("a snapshot is sent on a connection of its own and its end is reported", async () => {
  const [a, b] = await twoPeers();
  try {
    a.host.setPeers([b.address]);
    b.host.setPeers([a.address]);
    // No stream has identified B yet. These bytes have no form in etcd's format, so A must wait for one.
    const data = new Uint8Array(5_000_000).fill(3);
    const confState = {
      voters: [A, B],
      learners: [],
      votersOutgoing: [],
      learnersNext: [],
      autoLeave: false,
    };
    const snapshot = { meta: { index: 7, term: 2, confState }, data };

    a.host.sendSnapshot(message({ kind: "snapshot", from: A, to: B, term: 2, snapshot }));
    await until(() => a.snapshotsSent.length > 0);

    assert.deepEqual(a.snapshotsSent, [true]);
    assert.deepEqual(b.snapshots, [message({ kind: "snapshot", from: A, to: B, term: 2, snapshot })]);
    b.host.close();
    a.host.sendSnapshot(message({ kind: "snapshot", from: A, to: B, term: 2, snapshot }));
    await until(() => a.snapshotsSent.length > 1);
    assert.deepEqual(a.snapshotsSent, [true, false]);
  } finally {
    a.host.close();
    b.host.close();
  }
});

Deno.test("unknown peers are rejected with etcd's status codes, and counted", async () => {
  const [a, b] = await twoPeers();
  try {
    a.host.setPeers([b.address]);
    a.removed.add(memberIdOf(0xdead));
    const own = { "X-Etcd-Cluster-ID": "cc" };
    const rows: [path: string, headers: Record<string, string>, status: number][] = [
      ["/raft/stream/message/b", {}, 412],
      ["/raft/stream/message/b", { "X-Etcd-Cluster-ID": "dd" }, 412],
      ["/raft/stream/message/b", { ...own, "X-Raft-To": "b" }, 412],
      ["/raft/stream/message/dead", own, 410],
      ["/raft/stream/message/f", own, 404],
      ["/raft/stream/msgapp/f", own, 404],
      ["/raft/elsewhere", own, 404],
    ];

    for (const [path, headers, status] of rows) {
      const response = await fetch(a.address.peerUrls[0] + path, { headers });
      await response.body?.cancel();
      assert.equal(response.status, status, `${path} ${JSON.stringify(headers)}`);
    }

    // etcd's members measure the round-trip time by it, and send no header.
    const { OK, Now } = await (await fetch(`${a.address.peerUrls[0]}/raft/probing`)).json();
    assert.equal(OK, true);
    assert(Math.abs(Date.parse(Now) - Date.now()) < 60_000, Now);

    assert.equal(a.host.strangerCount, rows.length);
    assert.deepEqual(a.frames, []);
  } finally {
    a.host.close();
    b.host.close();
  }
});

Deno.test("the list of members is unchanged after encoding as JSON, including 64-bit ids", async () => {
  const [a, b] = await twoPeers();
  try {
    const answer = await fetchMembers(["http://127.0.0.1:1", a.address.peerUrls[0]!], null);

    assert.deepEqual(answer, { clusterId: CLUSTER, members: MEMBERS });
    assert.equal(await fetchMembers(["http://127.0.0.1:1"], null), null);
  } finally {
    a.host.close();
    b.host.close();
  }
});

Deno.test("the decoded frames are the same wherever the stream was cut, and none exceeds the limit", () => {
  const sent = [LINK_HEARTBEAT, new Uint8Array(100).fill(1), new Uint8Array(0), new Uint8Array(3).fill(2)];
  const stream = joinFrames(sent);

  for (let cut = 0; cut <= stream.length; cut++) {
    const reader = new FrameReader(100);
    const frames = [stream.slice(0, cut), stream.slice(cut)].flatMap((chunk) => {
      const complete = reader.take(chunk)!.map((frame) => frame.slice());
      // The next read uses the same memory.
      chunk.fill(9);
      return complete;
    });

    assert.deepEqual(frames, sent);
  }
  assert.equal(new FrameReader(99).take(stream), null);
  assert(isLinkHeartbeat(LINK_HEARTBEAT));
  assert(!isLinkHeartbeat(heartbeat(1)));
});

const MEMBERS: readonly MemberInfo[] = [
  {
    id: "fd422379fda50e48" as MemberId,
    name: "infra3",
    peerUrls: ["http://x:1"],
    clientUrls: ["http://x:2"],
    isLearner: false,
  },
  { id: A, name: "", peerUrls: ["http://y:1", "http://z:1"], clientUrls: [], isLearner: true },
];

class Peer {
  readonly host = new PeerHttp();
  readonly frames: Uint8Array[] = [];
  readonly snapshots: Message[] = [];
  readonly unreachable: MemberId[] = [];
  readonly snapshotsSent: boolean[] = [];
  readonly removed = new Set<MemberId>();
  readonly warnings: string[] = [];
  readonly address: { id: MemberId; peerUrls: string[] };

  constructor(id: MemberId, port: number) {
    this.address = { id, peerUrls: [`http://127.0.0.1:${port}`] };
  }

  async listen(port: number): Promise<this> {
    assert.equal(await this.host.listen([addressOf(port)]), null);
    this.host.start(
      { id: this.address.id, clusterId: CLUSTER, peerUrls: this.address.peerUrls },
      {
        onFrame: (frame) => this.frames.push(frame.slice()),
        onSnapshot: (received) => void this.snapshots.push(received),
        onUnreachable: (peer) => this.unreachable.push(peer),
        onSnapshotSent: (_peer, ok) => this.snapshotsSent.push(ok),
        listMembers: (onList) => onList(MEMBERS),
        isRemoved: (id) => this.removed.has(id),
        onRemoved: () => {},
        info: () => {},
        warn: (line) => this.warnings.push(line),
      },
    );
    return this;
  }

  get commits(): number[] {
    return this.frames.map((frame) => {
      const decoded = decodeMessage(frame);
      return decoded.kind === "heartbeat" ? decoded.commit : -1;
    });
  }

  received(count: number): Promise<void> {
    return until(() => this.frames.length >= count);
  }
}

/** A stream as a member B of etcd opens it, once it has begun. */
async function openStream(peer: Peer, kind: string): Promise<ReadableStream<Uint8Array<ArrayBuffer>>> {
  const { hostname, port } = new URL(peer.address.peerUrls[0]!);
  const connection = await Deno.connect({ hostname, port: Number(port) });
  const head =
    `GET /raft/stream/${kind}/${B} HTTP/1.1\r\nHost: x\r\nX-Etcd-Cluster-ID: cc\r\nX-Raft-To: a\r\n\r\n`;
  await connection.write(new TextEncoder().encode(head));
  const [begun, rest] = connection.readable.tee();
  const reader = begun.getReader();
  await reader.read();
  void reader.cancel();
  return rest;
}

function addressOf(port: number): ListenAddress {
  const endpoint = { url: `http://127.0.0.1:${port}`, scheme: "http", host: "127.0.0.1", port } as const;
  return { endpoint, flag: "listen-peer-urls" };
}

function twoPeers(): Promise<[Peer, Peer]> {
  const [[portA, portB]] = freePorts(1) as [[number, number]];
  return Promise.all([new Peer(A, portA).listen(portA), new Peer(B, portB).listen(portB)]);
}

/** An append of the leader A with this commit index, and one entry or none. */
function append(commit: number, hasEntry: boolean): Message {
  const entry: Entry = { kind: "normal", index: commit + 1, term: 2, data: new Uint8Array(3) };
  return message({ kind: "append", from: A, to: B, term: 2, commit, entries: hasEntry ? [entry] : [] });
}

function heartbeat(commit: number): Uint8Array {
  return encodeMessage(message({ kind: "heartbeat", from: A, to: B, term: 2, commit }));
}

async function until(condition: () => boolean): Promise<void> {
  for (const deadline = performance.now() + 10_000; !condition();) {
    assert(performance.now() < deadline, "not within ten seconds");
    await new Promise<void>((turn) => setTimeout(turn, 2));
  }
}
