// Unit tests for the Attach page's handling of endpoints, responses and events.

import assert from "node:assert/strict";
import { concatBytes, toHex, utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import {
  hostOf,
  isMixedContent,
  isNamedHost,
  readEndpoint,
  readEndpoints,
} from "#web/pages/attach/connection/endpoints.ts";
import {
  encodeKey,
  prefixEnd,
  prefixStart,
  shownKey,
  shownValue,
} from "#web/pages/attach/editors/key_bytes.ts";
import { bytesOfKeyText, keyText } from "#core/base/printed_key.ts";
import type { Json, RequestResult } from "#web/pages/attach/connection/answer.ts";
import { TokenSource } from "#web/pages/attach/connection/login.ts";
import { parseMetrics } from "#web/pages/attach/connection/member_figures.ts";
import {
  type AttachedNode,
  countVoters,
  leadershipOf,
  nodesOf,
} from "#web/pages/attach/connection/attached_nodes.ts";
import { mergedRates, ratesOn } from "#web/pages/attach/connection/link_rates.ts";
import { boxesOf, placeRateLabels } from "#web/pages/attach/stage/link_figures.ts";
import { overlap, ringLayout } from "#web/kit/geometry/ring_layout.ts";
import { EventObserver, type ObservedEvent } from "#web/pages/attach/events/observed_events.ts";
import {
  decimalOf,
  type ListedMember,
  readAddedId,
  readMembers,
  readStatus,
  type Status,
} from "#web/pages/attach/connection/responses.ts";
import { AttachedCluster } from "#web/pages/attach/stage/attached_cluster.ts";
import { FrameRecord } from "#web/pages/attach/stage/frame_record.ts";
import { attachEn } from "#web/pages/attach/en.ts";
import { attachZh } from "#web/pages/attach/zh.ts";
import { KeptEntries } from "#web/pages/attach/connection/kept_entries.ts";
import { attachedFrame } from "#web/pages/attach/stage/attached_frame.ts";
import { diskCountAt } from "#web/watch/drawings/log/log_slots.ts";
import { connectivity } from "#core/cluster/frame/reading.ts";

Deno.test("endpoints are client URLs, and nothing else is accepted as one", () => {
  assert.deepEqual(readEndpoints(" 127.0.0.1:2379,http://10.0.1.10:2379/ \n[::1]:2379 127.0.0.1:2379"), [
    "http://127.0.0.1:2379",
    "http://10.0.1.10:2379",
    "http://[::1]:2379",
  ]);
  assert.equal(readEndpoint("https://etcd.example:2379"), "https://etcd.example:2379");
  const refused: [string, string][] = [
    ["", "none"],
    [" , ", "none"],
    ["javascript://alert(1)", "scheme"],
    ["file:///etc/passwd", "scheme"],
    ["ftp://10.0.1.10", "scheme"],
    ["http://root:secret@10.0.1.10:2379", "secret"],
    ["10.0.1.10:2379/v3/kv/put", "path"],
    ["10.0.1.10:2379?x=1", "path"],
    ["10.0.1.10:99999", "notUrl"],
    ["http://", "notUrl"],
    [Array.from({ length: 10 }, (_, i) => `10.0.0.${i}:2379`).join(), "tooMany"],
  ];
  for (const [text, kind] of refused) {
    const read = readEndpoints(text);
    assert.ok("kind" in read && read.kind === kind, `${text}: ${JSON.stringify(read)}`);
  }
  const secret = readEndpoints("http://root:secret@10.0.1.10:2379");
  assert.doesNotMatch(JSON.stringify(secret), /secret@|root/, "the error does not echo the credentials");
});

Deno.test("an address that the cluster lists is used only for named machines, and an https page does not request http", () => {
  const named = ["http://127.0.0.1:2379", "http://10.0.1.10:2379"];
  assert.equal(isNamedHost("http://localhost:22379", named), true, "one machine has many names");
  assert.equal(isNamedHost("http://10.0.1.10:22379", named), true);
  assert.equal(isNamedHost("http://10.0.1.11:2379", named), false);
  assert.equal(isNamedHost("http://127.evil.example:2379", named), false);
  assert.equal(isMixedContent("http://10.0.1.10:2379", "https:"), true);
  assert.equal(isMixedContent("http://127.0.0.1:2379", "https:"), false);
  assert.equal(isMixedContent("https://10.0.1.10:2379", "https:"), false);
  assert.equal(isMixedContent("http://10.0.1.10:2379", "http:"), false);
  assert.equal(hostOf("https://10.0.1.10:2379"), "10.0.1.10:2379");
});

Deno.test("keys are bytes: prefixes end where etcd's do, and bytes that are not text are shown in hex", () => {
  assert.equal(atob(prefixEnd("foo")), "fop");
  assert.equal(atob(prefixEnd("")), "\0");
  assert.equal(atob(prefixStart("")), "\0");
  assert.equal(prefixEnd("é"), btoa("\xc3\xaa"));
  assert.equal(prefixEnd("a\\xff"), btoa("b"));
  assert.equal(shownKey(encodeKey("钥匙")), "钥匙");
  assert.equal(shownKey(encodeKey("钥匙"), 4), "钥…");
  assert.equal(shownKey(btoa("a\xff\0")), "a\\xff\\x00");
  assert.equal(shownKey(btoa("line\nbreak")), "line\\x0abreak");
  assert.equal(shownKey(btoa("x".repeat(300)), 10), "xxxxxxxxxx…");
  assert.equal(shownKey("no base64!"), "");
  assert.equal(shownKey(btoa("C:\\x86")), "C:\\x5cx86");
  assert.equal(shownValue(btoa("C:\\x86")), "C:\\x86", "a value is often code");
});

Deno.test("a key typed as it is displayed selects that key, whatever its bytes", () => {
  const chance = new Prng(7);
  const pieces = [
    "\\",
    "x",
    "\\x",
    "\\x5c",
    "4",
    "1",
    "f",
    "\0",
    "\x01",
    "\n",
    "é",
    "\u0085",
    "\ufeff",
    "\u2028",
    "🚢",
  ];
  const shown = new Map<string, string>();
  for (let turn = 0; turn < 20_000; turn++) {
    const count = chance.below(7);
    const parts = Array.from(
      { length: count },
      () =>
        chance.below(8) === 0 ? Uint8Array.of(chance.below(256)) : utf8(pieces[chance.below(pieces.length)]!),
    );
    const key = concatBytes(parts);

    const text = keyText(key);

    assert.deepEqual(bytesOfKeyText(text), key);
    assert.doesNotMatch(text, /[\p{Cc}\p{Zl}\p{Zp}\ufeff]/u);
    const other = shown.get(text) ?? toHex(key);
    assert.equal(other, toHex(key), `${text} stands for two keys`);
    shown.set(text, other);
  }
});

Deno.test("answers of etcd are read without losing a bit, and unexpected ones are rejected", () => {
  const status = readStatus(
    JSON.parse(
      `{"header":{"cluster_id":"7067230988953201095","member_id":"18446744073709551615","revision":"6","raft_term":"2"},
        "version":"3.4.23","dbSize":"20480","leader":"1721338593898443827","raftIndex":"13","raftTerm":"2"}`,
    ),
  );
  assert.equal(status?.header.memberId, "ffffffffffffffff");
  assert.equal(status?.leader, "17e36c54c37cb433");
  assert.equal(status?.applied, null, "an older release does not say");
  assert.equal(readStatus({}), null);
  assert.equal(readStatus({ header: [], version: 3 }), null);
  assert.equal(
    readMembers({ header: {}, members: [{ ID: "x", name: 7, peerURLs: "a" }, null, 3] })?.length,
    1,
  );
  assert.equal(decimalOf("ffffffffffffffff"), "18446744073709551615");
  assert.equal(decimalOf("ffffffffffffffff", true), "-1");
});

const listed = (id: string, name: string, port: number): ListedMember => ({
  id,
  name,
  peerUrls: [`http://127.0.0.1:${port + 1}`],
  clientUrls: name === "" ? [] : [`http://127.0.0.1:${port}`],
  isLearner: false,
});

function statusOf(memberId: string, at: Partial<Status> = {}): Status {
  return {
    header: { clusterId: "c", memberId, revision: 1, term: at.term ?? 2 },
    version: "3.4.23",
    dbBytes: 0,
    dbBytesInUse: null,
    leader: "a",
    term: 2,
    index: 5,
    applied: 5,
    isLearner: false,
    errors: [],
    ...at,
  };
}

const reading = (endpoint: string, status: Status | null, silent = false) => ({
  endpoint,
  status,
  error: silent ? { kind: "silent", why: "unreachable" } as const : null,
  answers: !silent && status !== null,
});

Deno.test("a member is matched to an address by the id that answers there, not by its advertised URLs", () => {
  const members = [listed("b", "infra10", 3), listed("a", "infra2", 1), listed("d", "", 7)];
  const nodes = nodesOf(members, [
    // Behind another port than the advertised one, twice.
    reading("http://proxy:1", statusOf("a"), true),
    reading("http://proxy:2", statusOf("a")),
    reading("http://127.0.0.1:9", null, true),
  ]);

  const drawn = nodes.map(({ name, state, endpoint }) => `${name} ${state} ${endpoint}`);

  assert.deepEqual(drawn, [
    "infra2 answers http://proxy:2",
    "infra10 notAsked null",
    "d unstarted null",
    "127.0.0.1:9 silent http://127.0.0.1:9",
  ]);
  assert.deepEqual(countVoters(nodes), { voters: 3, needed: 2, answering: 1 });
});

Deno.test("an address that answers is shown as connecting until the list of members names it or cannot be read", () => {
  const endpoints = [reading("http://127.0.0.1:1", statusOf("a")), reading("http://127.0.0.1:9", null, true)];

  const states = (members: readonly ListedMember[] | null) =>
    nodesOf(members, endpoints).map(({ name, state }) => `${name} ${state}`);

  assert.deepEqual(states(null), ["127.0.0.1:1 asking", "127.0.0.1:9 silent"]);
  assert.deepEqual(states([listed("a", "infra1", 1)]), ["infra1 answers", "127.0.0.1:9 silent"]);
  assert.deepEqual(states([]), ["127.0.0.1:1 answers", "127.0.0.1:9 silent"]);
});

Deno.test("the time of a sync and the quota are read from the member's metrics", () => {
  const text = (count: number, seconds: number) =>
    [
      "# TYPE etcd_disk_wal_fsync_duration_seconds histogram",
      `etcd_disk_wal_fsync_duration_seconds_sum ${seconds}`,
      `etcd_disk_wal_fsync_duration_seconds_count ${count}`,
      "etcd_server_quota_backend_bytes 1e+06",
    ].join("\n");
  const figures = parseMetrics(text(30, 5), parseMetrics(text(10, 1), null));

  assert.equal(figures.syncMs, 200);
  assert.equal(figures.quotaBytes, 1e6);
});

Deno.test("the p99 of syncs follows the latest window, and ignores a stray slow one", () => {
  let figures: ReturnType<typeof parseMetrics> | null = null;
  const p99After = (fast: number, slow: number) => {
    const buckets = [["0.001", fast], ["0.032", fast], ["0.064", fast + slow], ["+Inf", fast + slow]];
    const lines = buckets.map(([le, count]) =>
      `etcd_disk_wal_fsync_duration_seconds_bucket{le="${le}"} ${count}`
    );
    figures = parseMetrics(lines.join("\n"), figures);
    return Math.round(figures.syncs!.p99Ms);
  };

  assert.equal(p99After(10, 1), 1);
  assert.equal(p99After(980, 20), 48);
  assert.equal(p99After(1_000, 20), 48, "too few new syncs");
  assert.equal(p99After(1_200, 20), 1, "the disk has recovered");
  assert.equal(p99After(0, 8), 56, "restarted on a slow disk");
  assert.equal(p99After(0, 2), 0, "only the two slowest syncs so far");
});

Deno.test("the newest term determines the leader; a member in a newer term without a leader is believed", () => {
  assert.deepEqual(
    leadershipOf([statusOf("a", { term: 3, leader: "a" }), statusOf("b", { term: 4, leader: "b" })], 2),
    {
      id: "b",
      term: 4,
    },
  );
  assert.equal(leadershipOf([statusOf("a", { term: 3 }), statusOf("b", { term: 4, leader: null })], 2), null);
  assert.deepEqual(
    leadershipOf([statusOf("a", { term: 3 }), statusOf("b", { term: 3, leader: null })], 2)?.id,
    "a",
  );
  assert.equal(leadershipOf([], 2), null);
});

Deno.test("a leader that a quorum still follows outlasts a cut-off member's newer term", () => {
  const [a, b] = ["a", "b"].map((id) => statusOf(id, { term: 3, leader: "a" }));
  const cutOff = statusOf("c", { term: 9, leader: null });

  assert.deepEqual(leadershipOf([a, b, cutOff], 2), { id: "a", term: 3 });
  assert.equal(leadershipOf([a, b, cutOff], 3), null, "two of five");
  assert.equal(leadershipOf([a, a, cutOff], 2), null, "two addresses of one member");
  assert.equal(leadershipOf([a, { ...b, isLearner: true }, cutOff], 2), null, "a learner");
  assert.equal(
    leadershipOf([b, statusOf("d", { term: 3, leader: "a" }), cutOff], 2),
    null,
    "a silent leader",
  );
});

Deno.test("the event list reports each change once, and no member that was there from the start", () => {
  const observer = new EventObserver();
  const a: AttachedNode = {
    key: "a",
    id: "a",
    name: "infra1",
    isLearner: false,
    peerUrls: [],
    endpoint: "http://1",
    offered: null,
    state: "answers",
  };
  const b: AttachedNode = { ...a, key: "b", id: "b", name: "infra2", endpoint: "http://2", state: "asking" };
  const leader = { id: "a", term: 2 };
  take(observer, { nodes: [{ ...a, state: "silent" }], leader: null }, 0);
  assert.equal(observer.entries.length, 0, "nobody has answered yet");

  take(observer, { nodes: [a, b], leader }, 1);
  take(observer, { nodes: [a, { ...b, state: "answers" }], leader }, 2);
  take(observer, { nodes: [a, { ...b, state: "answers" }], leader }, 3);
  take(observer, { nodes: [{ ...a, state: "silent" }, { ...b, state: "answers" }], leader: null }, 4);
  take(observer, {
    nodes: [{ ...a, state: "silent" }, { ...b, state: "answers" }],
    leader: { id: "b", term: 3 },
  }, 5);
  take(observer, { nodes: [a, { ...b, state: "answers" }], leader: { id: "b", term: 3 } }, 6);
  const c: AttachedNode = {
    ...a,
    key: "c",
    id: "c",
    name: "c",
    endpoint: null,
    state: "unstarted",
    isLearner: true,
  };
  take(observer, { nodes: [a, { ...b, state: "answers" }, c], leader: { id: "b", term: 3 } }, 7);
  take(observer, { nodes: [a, { ...b, state: "answers" }], leader: { id: "b", term: 3 } }, 8);

  const kinds = observer.entries.map(({ what, atMs }) =>
    `${atMs} ${what.kind} ${"name" in what ? what.name : ""}`.trim()
  );
  assert.deepEqual(kinds, [
    "1 attached",
    "1 found infra1",
    "4 silent infra1",
    "4 noLeader",
    "5 leads infra2",
    "6 back infra1",
    "8 added c",
    "8 removed c",
  ]);
  assert.equal((observer.entries[0]!.what as Extract<ObservedEvent, { kind: "attached" }>).members, 2);
});

Deno.test("an election is listed only if the term has grown or a vote was seen, however often contact is lost", () => {
  const node = (state) => ({ key: "a", id: "a", name: "a", endpoint: "http://1", state });
  for (let seed = 1; seed <= 50; seed++) {
    const prng = new Prng(seed), observer = new EventObserver(), seenTerms = new Set<number>();
    for (let atMs = 0, term = 2; atMs < 60; atMs++) {
      if (prng.chance(100)) term += prng.between(1, 3);
      const state = prng.pick(["answers", "answers", "silent", "needsLogin"]);
      const leader = state === "answers" && prng.chance(800) ? { id: "a", term } : null;
      if (leader) seenTerms.add(term);
      take(observer, { nodes: [node(state)], leader }, atMs);
    }

    const elected = observer.entries.flatMap(({ what }) => what.kind === "leads" ? [what.term] : []);
    assert.deepEqual(elected, [...seenTerms].slice(1), `seed ${seed}`);
  }

  const observer = new EventObserver();
  take(observer, { nodes: [node("answers")], leader: null }, 0);
  observer.add(1, { kind: "voted", name: "a", candidate: "a", term: 5, granted: true });
  take(observer, { nodes: [node("answers")], leader: { id: "a", term: 5 } }, 2);
  assert.equal(observer.entries.at(-1)!.what.kind, "leads");
});

Deno.test("a long recording stays bounded, and keeps its start and the frames of its events", () => {
  const record = new FrameRecord();
  for (let at = 0; at < 20_000; at++) record.add(at * 300, at, at % 100 === 0);

  for (let at = 0; at < 20_000; at += 100) assert.equal(record.at(at * 300), at);
  const kept = new Set(Array.from({ length: 20_000 }, (_, at) => record.at(at * 300)));
  assert.ok(kept.size <= 2_000, `${kept.size} frames`);
  assert.equal(record.at(Infinity), 19_999);
});

Deno.test("the cuts that isolate a member reach the cluster in one request", async () => {
  const frame = attachedFrame({ nodes: [], leader: null, nowMs: 0 }, attachEn), sent = [];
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
  const stages = [["large", 492, 520], ["large", 700, 830], ["tablet", 560, 300], [
    "phone",
    390,
    400,
  ]] as const;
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
  assert.deepEqual([9, 10, 11, 12].map((index) => diskCountAt(index, frame, 2).count), [2, 2, 1, 0]);
  // What one member has applied is on the disks of a quorum, even if no other member reports.
  const members = frame.members.with(0, { ...frame.members[0], view: null });
  assert.deepEqual(diskCountAt(10, { members }, 2), { count: 2, isAtLeast: true, isQuorum: true });
  assert.deepEqual(connectivity(frame).quorumGroup, { indexes: [0, 1] });
  // Members that answer the page need not reach each other.
  assert.equal(connectivity(frameWith(null)).quorumGroup, null);
});

Deno.test("a refused password is not sent again; after any other error a new token is requested", async () => {
  const answers: RequestResult<Json>[] = [
    { kind: "refused", message: "etcdserver: server stopped", status: 503 },
    { kind: "refused", message: "etcdserver: authentication is not enabled", status: 400 },
    { kind: "ok", value: { token: "t" } },
  ];
  const pass = new TokenSource({ name: "ann", password: "annpw" }, () => Promise.resolve(answers.shift()!));
  let hasUsers = false;
  const read = () =>
    pass.show<string>("/v3/kv/range", ({ authorization }) =>
      Promise.resolve(
        hasUsers && authorization !== "t"
          ? { kind: "refused", message: "etcdserver: user name is empty", status: 400 }
          : { kind: "ok", value: "read" },
      ));

  assert.equal((await read()).kind, "refused", "the member was stopping");
  assert.equal((await read()).kind, "ok", "authentication is off");
  hasUsers = true;
  assert.equal((await read()).kind, "ok", "logs in once authentication is on");

  const message = "etcdserver: authentication failed, invalid user ID or password";
  let askedCount = 0;
  const wrong = new TokenSource({ name: "ann", password: "bobpw" }, () => {
    askedCount += 1;
    return Promise.resolve({ kind: "refused", message, status: 400 });
  });
  for (let i = 0; i < 2; i++) {
    await wrong.show("/v3/kv/range", () => Promise.reject(new Error("asked without a token")));
  }
  assert.equal(askedCount, 1);
});

Deno.test("both languages have the same texts", () => {
  const shape = (value: unknown): unknown =>
    typeof value === "object" && value !== null
      ? Object.entries(value).map(([key, inner]) => [key, shape(inner)]).sort()
      : typeof value;
  assert.deepEqual(shape(attachZh), shape(attachEn));
});

Deno.test("the added member is the one that the response names, whoever else has joined", () => {
  const members = [{ ID: "1" }, { ID: "9372538179322589801" }];

  assert.equal(readAddedId({ header: {}, member: members[1], members }), "8211f1d0f64f3269");
});

Deno.test("a member that refuses this user is not reported as down, nor its cluster as leaderless", () => {
  const member = { id: "a", name: "infra1", peerUrls: [], clientUrls: [], isLearner: false };
  const nodesWith = (error) =>
    nodesOf([member], [{
      endpoint: "http://1",
      status: { header: { memberId: "a" } },
      error,
      answers: error === null,
    }]);
  for (const message of ["user name is empty", "permission denied", "authentication failed"]) {
    const observer = new EventObserver();
    take(observer, { nodes: nodesWith(null), leader: { id: "a", term: 2 } }, 0);

    for (const error of [{ kind: "refused", message }, { kind: "silent", why: "unreachable" }, null]) {
      take(observer, { nodes: nodesWith(error), leader: null }, 1);
    }

    const kinds = observer.entries.slice(2).map(({ what }) => what.kind);
    assert.deepEqual(kinds, ["needsLogin", "leaderUnknown", "silent", "back", "noLeader"]);
  }
});

function take(observer: EventObserver, reading, nowMs: number): void {
  observer.takeMembers(reading, nowMs);
  observer.takeLeader(reading, nowMs);
}

Deno.test("keys that differ only in what a reader cannot see look different, and can be typed as shown", () => {
  const keys = [
    "a b",
    "a  b",
    "a b ",
    " a b",
    "a\u00a0b",
    "a\u3000b",
    "ab",
    "a\u200bb",
    "caf\u00e9",
    "cafe\u0301",
  ];
  const asSeen = (text: string) => text.replace(/\s+/g, " ").trim().replaceAll("\u200b", "").normalize();

  const shown = keys.map((key) => shownKey(encodeKey(key)));

  assert.equal(new Set(shown.map(asSeen)).size, keys.length);
  assert.deepEqual(shown.map(encodeKey), keys.map(encodeKey));
  assert.deepEqual([shown[0], shown[8]], ["a b", "café"]);
});
