// The live view's frames, their recording, and the rates on its links.

import assert from "node:assert/strict";
import { mergedRates, ratesOn } from "#web/pages/attach/connection/link_rates.ts";
import { boxesOf, placeRateLabels } from "#web/pages/attach/stage/link_figures.ts";
import { overlap, ringLayout } from "#web/kit/geometry/ring_layout.ts";
import { AttachedCluster } from "#web/pages/attach/stage/attached_cluster.ts";
import { FrameRecord } from "#web/pages/attach/stage/frame_record.ts";
import { attachEn } from "#web/pages/attach/en.ts";
import { attachZh } from "#web/pages/attach/zh.ts";
import { KeptEntries } from "#web/pages/attach/connection/kept_entries.ts";
import { attachedFrame } from "#web/pages/attach/stage/attached_frame.ts";
import { diskCountAt } from "#web/watch/drawings/log/log_slots.ts";
import { connectivity } from "#core/cluster/frame/reading.ts";

Deno.test("a long recording stays bounded, and keeps its start and the frames of its events", () => {
  const record = new FrameRecord();
  for (let at = 0; at < 20_000; at++) record.add(at * 300, at, at % 100 === 0);

  for (let at = 0; at < 20_000; at += 100) assert.equal(record.at(at * 300), at);
  const kept = new Set(Array.from({ length: 20_000 }, (_, at) => record.at(at * 300)));
  assert.ok(kept.size <= 2_000, `${kept.size} frames`);
  assert.equal(record.at(Infinity), 19_999);
});

Deno.test("the cuts that isolate a member reach the cluster in one request", async () => {
  const frame = attachedFrame({ nodes: [], leader: null, nowMs: 0, clients: { boxes: new Map() } }, attachEn),
    sent = [];
  const act = (commands) => Promise.resolve(void sent.push(commands));
  const cluster = new AttachedCluster({ en: frame, zh: frame }, { act, language: () => "en" });
  const [abandoned, ...cuts] = ["b", "c", "d"].map((b) => ({ kind: "cutBoth", a: "a", b }));

  await cluster.act(abandoned, { id: 1, isLast: false });
  await cluster.act(cuts[0], { id: 2, isLast: false });
  await cluster.act(cuts[1], { id: 2, isLast: true });
  await cluster.act({ kind: "heal" });

  assert.deepEqual(sent, [cuts, [{ kind: "heal" }]]);
});

Deno.test("a message that both ends report is counted once, and replies get no label", () => {
  const beat = (
    from: string,
    to: string,
    kind: "heartbeat" | "append" | "heartbeatReply",
    perSecond: number,
  ) => ({
    from,
    to,
    kind,
    perSecond,
  });
  const entries = [
    {
      by: "a",
      rates: [beat("a", "b", "heartbeat", 10), beat("a", "c", "append", 4), beat("c", "a", "heartbeat", 1)],
    },
    { by: "b", rates: [beat("a", "b", "heartbeat", 9), beat("b", "a", "heartbeatReply", 9)] },
  ];

  const rates = mergedRates(entries);

  assert.deepEqual(ratesOn(rates, "b", "a", 3), [beat("a", "b", "heartbeat", 10)]);
  assert.deepEqual(ratesOn(rates, "a", "c", 3).map(({ kind }) => kind), ["append", "heartbeat"]);
  assert.equal(ratesOn(rates, "a", "c", 1).length, 1);
});

Deno.test("rate labels on links never overlap", () => {
  const kinds = ["heartbeat", "readIndex"] as const;
  const stages = [
    ["large", 492, 520],
    ["large", 700, 830],
    ["tablet", 560, 300],
    ["phone", 390, 400],
  ] as const;
  for (const [form, width, height] of stages) {
    for (let count = 2; count <= 5; count++) {
      const layout = ringLayout(count, { width, height, form });
      const links = layout.places.flatMap((from, a) =>
        layout.places.slice(a + 1).map((to, b) => ({
          from,
          to,
          rates: kinds.map((kind) => ({ from: `${a}`, to: `${a + 1 + b}`, kind, perSecond: 12 })),
        }))
      );

      const figures = placeRateLabels(links, { layout, formatRate: () => "12/s" });

      const boxes = figures.flatMap(boxesOf);
      boxes.forEach((box, at) =>
        boxes.slice(at + 1).forEach((other) =>
          assert.equal(overlap(box, other), false, `${count} members, ${form}, ${width}x${height}`)
        )
      );
      if (count === 3 && form === "large") {
        assert.equal(figures.filter(({ label }) => label !== null).length, 6, `${width}x${height}`);
      }
    }
  }
});

Deno.test("the frame of an attached cluster holds what is reported, and claims nothing more", () => {
  const node = (name, state) => ({
    key: name,
    id: name,
    name,
    state,
    endpoint: `http://${name}:2379`,
    peerUrls: [],
  });
  const status = (id, applied) => ({
    header: { memberId: id },
    leader: "a",
    term: 2,
    applied,
    version: "3.5.0",
  });
  const log = [10, 11, 12].map((index) => ({ index, term: 2, safety: index < 12 ? "disk" : "memory" }));
  const glance = {
    id: "a",
    role: "leader",
    term: 2,
    commit: 9,
    lastIndex: 12,
    durableIndex: 11,
    log,
    heard: [],
  };
  const watches = { a: { status: status("a", 9), trace: { glance } }, b: { status: status("b", 10) }, c: {} };
  const nodes = [node("a", "answers"), node("b", "answers"), node("c", "silent")];
  const reports = new Map([["a", { report: glance }], ["b", { report: watches.b.status }]]);
  const frameWith = (leader) =>
    attachedFrame(
      {
        nodes,
        leader,
        nowMs: 0,
        events: [],
        clients: { boxes: new Map() },
        ballots: [],
        keptEntries: new KeptEntries(),
        reports,
        of: ({ key }) => watches[key],
      },
      attachEn,
    );

  const frame = frameWith({ id: "a", term: 2 });

  assert.deepEqual(frame.members.map(({ report }) => report.log?.words[0]), [
    undefined,
    "applied up to 10; the entries are not reported",
    "no response yet",
  ]);
  // Until /version has answered, the member may be etcd or Flotilla.
  assert.equal(frame.members[1].report.notes[1], "3.5.0");
  assert.deepEqual([9, 10, 11, 12].map((index) => diskCountAt(index, frame, 2).count), [2, 2, 1, 0]);
  // What one member has applied is on the disks of a quorum, even if no other member reports.
  const members = frame.members.with(0, { ...frame.members[0], view: null });
  assert.deepEqual(diskCountAt(10, { members }, 2), { count: 2, isAtLeast: true, isQuorum: true });
  assert.deepEqual(connectivity(frame).quorumGroup, { indexes: [0, 1] });
  // Members that answer the page need not reach each other.
  assert.equal(connectivity(frameWith(null)).quorumGroup, null);
});

Deno.test("both languages have the same texts", () => {
  const shape = (value: unknown): unknown =>
    typeof value === "object" && value !== null
      ? Object.entries(value).map(([key, inner]) => [key, shape(inner)]).sort()
      : typeof value;
  assert.deepEqual(shape(attachZh), shape(attachEn));
});
