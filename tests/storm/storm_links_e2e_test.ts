// The storm's link faults do what their names state, on the real connections between members.

import assert from "node:assert/strict";
import net from "node:net";
import { clusterId, type MemberId, memberIdOf } from "#core/base/ids.ts";
import { message } from "#core/member/raft/message.ts";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";
import { PeerHttp } from "#workers/deno/peer/peer_http.ts";
import { ONE_SITE } from "#core/cluster/sites/sites.ts";
import type { LocalMember } from "#workers/tools/local_cluster/processes/members.ts";
import { RelayNetwork } from "#workers/tools/local_cluster/processes/relay_network.ts";
import { PeerRelay } from "#workers/tools/local_members/peer_relay.ts";
import { LINK_FAULTS } from "./faults.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";

const A = memberIdOf(0xa), B = memberIdOf(0xb);

for (const fault of ["deaf", "mute"] as const) {
  Deno.test(`a ${fault} member's link still works in the other direction`, async () => {
    const [[portA, listenA], [portB, listenB]] = freePorts(2) as [[number, number], [number, number]];
    const network = new RelayNetwork(ONE_SITE);
    const connect = (name: string, port: number, innerPort: number) =>
      network.connect({ name, relay: { port, innerPort } } as LocalMember, () => undefined);
    await Promise.all([connect(A, portA, listenA), connect(B, portB, listenB)]);
    const a = await peer(A, portA, listenA), b = await peer(B, portB, listenB);
    a.host.setPeers([b.address]);
    b.host.setPeers([a.address]);
    /**
     * Both send until `hearer` has received new messages.
     * @returns how many the other received in that time.
     */
    const sendUntilReceived = async (hearer: typeof a, other: typeof a) => {
      const goal = hearer.heard.length + 20;
      const before = other.heard.length;
      await eventually("a message", () => {
        a.host.send(B, heartbeat(A, B));
        b.host.send(A, heartbeat(B, A));
        return Promise.resolve(hearer.heard.length >= goal || null);
      });
      return other.heard.length - before;
    };
    const bothConnected = () =>
      eventually(
        "both streams",
        () => Promise.resolve((a.host.connectedCount === 1 && b.host.connectedCount === 1) || null),
      );
    try {
      await bothConnected();
      network.apply(LINK_FAULTS[fault](A, B));

      assert.equal(await (fault === "deaf" ? sendUntilReceived(b, a) : sendUntilReceived(a, b)), 0);
    } finally {
      a.host.close();
      b.host.close();
      network.close();
    }
  });
}

Deno.test("messages sent after a slow link has recovered do not overtake earlier ones", async () => {
  const [[port, targetPort]] = freePorts(1) as [[number, number]];
  let received = "";
  const target = net.createServer((socket) => socket.on("data", (chunk) => received += String(chunk)));
  await new Promise<void>((listening) => target.listen(targetPort, "127.0.0.1", () => listening()));
  let delayMsIn = 0, onLookUp = () => {};
  const relay = new PeerRelay({
    host: "127.0.0.1",
    port,
    innerPort: targetPort,
    linkTo() {
      onLookUp();
      return { isCutIn: false, isCutOut: false, delayMsIn, delayMsOut: 0 };
    },
  });
  await relay.listen();
  const socket = net.connect({ host: "127.0.0.1", port, noDelay: true });
  const arrived = (text: string) => eventually(text, () => Promise.resolve(received === text || null));
  try {
    socket.write("A");
    await arrived("A");
    delayMsIn = 80;
    const reachedRelay = new Promise<void>((resolve) => onLookUp = resolve);
    socket.write("B");
    await reachedRelay;
    delayMsIn = 0;
    socket.write("C");

    await eventually("all", () => Promise.resolve(received.length === 3 || null));
    assert.equal(received, "ABC");
  } finally {
    socket.destroy();
    relay.close();
    await new Promise((closed) => target.close(closed));
  }
});

async function peer(id: MemberId, port: number, listenPort: number) {
  const host = new PeerHttp();
  const received: Uint8Array[] = [];
  const peerUrls = [`http://127.0.0.1:${port}`];
  const url = `http://127.0.0.1:${listenPort}`;
  const endpoint = { url, scheme: "http", host: "127.0.0.1", port: listenPort } as const;
  assert.equal(await host.listen([{ endpoint, flag: "listen-peer-urls" }]), null);
  host.start(
    { id, clusterId: clusterId("00000000000000cc"), peerUrls },
    {
      onFrame: (frame) => received.push(frame.slice()),
      onSnapshot: () => {},
      onUnreachable: () => {},
      onSnapshotSent: () => {},
      listMembers: (onList) => onList([]),
      isRemoved: () => false,
      onRemoved: () => {},
      info: () => {},
      warn: () => {},
    },
  );
  return { host, heard: received, address: { id, peerUrls } };
}

function heartbeat(from: MemberId, to: MemberId): Uint8Array {
  return encodeMessage(message({ kind: "heartbeat", from, to, term: 1, commit: 1 }));
}
