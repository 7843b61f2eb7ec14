// Shares random runs with deletions, compactions, reloads and rewinds, and searches each link's bytes for values.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { openRun } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { deleteRangeRequest, FROM_KEY_END, putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import { Player } from "#web/watch/state/player/player.svelte.ts";
import { linkToMoment, type Offer, offerOf } from "#web/watch/state/sharing/offer.ts";
import type { UnseenChoice } from "#web/watch/state/sharing/unseen_choice.ts";
import { readRunQuery } from "#workers/share/run_link.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";
import { opened, storyOf } from "./seen.ts";

/** The entries after which a live member takes a snapshot. */
const SNAPSHOT_COUNT = 1_000;
const KEYS = ["token", "/app/password", "/app/user", "名字"];
/** For example: value-17. */
const VALUE = /value-\d+\./g;

const ALL_CHANGES = {
  key: utf8("\0"),
  rangeEnd: FROM_KEY_END,
  startRevision: 1,
  prevKv: false,
  noPut: false,
  noDelete: false,
  progressNotify: false,
  watchId: 0,
};

const put = (key: string, value: string) => putRequest({ key: utf8(key), value: utf8(value) });

class Sender {
  player!: Player;
  /** The key of each value that was written. */
  readonly keyOf = new Map<string, string>();

  constructor(readonly tab: SimulatedTab) {}

  async load(): Promise<void> {
    await this.tab.load();
    await this.tab.untilLed();
    await this.tab.loop.pass(300);
    this.player = new Player(this.tab.host);
  }

  put(key: string): ReturnType<typeof put> {
    const value = `value-${this.keyOf.size}.`;
    this.keyOf.set(value, key);
    return put(key, value);
  }

  async send(request: ClientRequest): Promise<void> {
    void this.player.request(null, request).catch(() => {});
    await this.tab.loop.pass(120);
  }

  offer(choice?: UnseenChoice): Promise<Offer> {
    const options = { endsAtPlayhead: this.player.isPast, urlOf: String, choice };
    return this.tab.loop.settle(offerOf(this.player, options));
  }
}

/** Every value in the link's file, and on the disks and in the memory of its replay. */
async function contentOf({ link }: Offer) {
  const reading = await readRunQuery(new URLSearchParams(link!.url));
  assert(reading.kind === "run", reading.why?.text);
  const opening = openRun(reading.file), { live, ...file } = reading.file;
  assert(opening.kind === "open" && opening.agrees, opening.why?.text);
  const text = textOf([file, live?.recording, opening.run.sim.capture()]);
  return { reading, text, values: new Set(text.match(VALUE)), present: presentIn(opening.run) };
}

function textOf(data: unknown): string {
  if (data instanceof Uint8Array) return Buffer.from(data).toString();
  if (typeof data !== "object" || data === null) return String(data);
  return [...data instanceof Map ? data.values() : Object.values(data)].map(textOf).join(" ");
}

function presentIn({ sim }: SimRun): ReadonlyMap<string, string> {
  const [newest] = sim.views().toSorted((a, b) => b.applied - a.applied);
  const all = sim.member(newest!.id).member!.read(rangeRequest({ key: utf8("\0"), rangeEnd: FROM_KEY_END }));
  return new Map(all.kvs.map(({ key, value }) => [fromUtf8(key), fromUtf8(value)]));
}

const headingsOf = (player: Player) =>
  storyOf(player).account.filter((line) => /wrote|crashed|won term/.test(line));

async function walk(seed: number): Promise<"asked" | "copied"> {
  using tab = new SimulatedTab(seed);
  const prng = new Prng(seed), sender = new Sender(tab);
  await sender.load();
  const moves = [
    () => sender.send(sender.put(prng.pick(KEYS))),
    () => sender.send(sender.put(prng.pick(KEYS))),
    () => sender.send(sender.put(prng.pick(KEYS))),
    () => sender.send(deleteRangeRequest({ key: utf8(prng.pick(KEYS)) })),
    () => sender.send(deleteRangeRequest({ key: utf8("/app/"), rangeEnd: utf8("/app0") })),
    () => {
      const [success, failure] = [
        [sender.put(prng.pick(KEYS))],
        prng.below(4) ? [] : [sender.put(prng.pick(KEYS))],
      ];
      return sender.send({ kind: "txn", compare: [], success, failure });
    },
    () => {
      const revision = Math.max(...sender.player.frame.members.map(({ view }) => view?.revision ?? 1));
      return sender.send({ kind: "compact", revision, physical: false });
    },
    async () => {
      const member = prng.pick(sender.player.frame.members).id;
      await tab.loop.settle(sender.player.act({ kind: "crash", member }));
      await tab.loop.settle(sender.player.act({ kind: "restart", member }));
      await tab.loop.pass(1_000);
    },
    () => sender.load(),
    // As the Keys tab does.
    () => sender.player.watch(null, ALL_CHANGES, () => {}, () => {}),
  ];
  for (let count = 0; count < 9; count++) await prng.pick(moves)();
  const { player } = sender;
  if (prng.below(2) === 0) {
    await tab.loop.settle(player.seek(player.now() - prng.below(250)));
    // A write in the past begins a simulated branch.
    if (prng.below(2) === 0) await sender.send(sender.put(prng.pick(KEYS)));
  }
  player.pause();
  await tab.loop.pass(100);

  const first = await sender.offer(), named = first.unseen ?? [];
  assert.equal(first.link === null, named.length > 0, `seed ${seed}`);
  const whole = await contentOf(
    named.length > 0 ? await sender.offer({ kind: "include", keys: named }) : first,
  );
  // The reader's chapters end where the link does.
  const chapters = storyOf(opened(whole.reading)).account.join(),
    present = presentIn(await tab.loop.settle(player.branchAt(player.now())));
  const isShown = (value: string) => chapters.includes(value) || [...present.values()].includes(value);
  const unseen = [...whole.values].filter((value) => !isShown(value)).map((value) => sender.keyOf.get(value));
  assert.deepEqual(named, [...new Set(unseen)].sort(), `seed ${seed}`);
  if (named.length === 0) return "copied";

  const offer = await sender.offer({ kind: "leaveOut" }), clean = await contentOf(offer);
  assert.deepEqual([offer.leftOut, offer.link!.holds], [named, "run"], `seed ${seed}`);
  assert.deepEqual([...clean.values].filter((value) => named.includes(sender.keyOf.get(value)!)), []);
  assert.deepEqual(named.filter((key) => clean.text.includes(key)), [], `seed ${seed}`);
  assert.deepEqual(clean.present, new Map([...whole.present].filter(([key]) => !named.includes(key))));
  const isOfOtherKey = (line: string) => !named.some((key) => line.includes(key));
  assert.deepEqual(headingsOf(opened(clean.reading)), headingsOf(opened(whole.reading)).filter(isOfOtherKey));
  return "asked";
}

Deno.test("a link holds no value that its sender's page did not show or name", async () => {
  const outcomes = [];
  for (let seed = 1; seed <= 30; seed++) outcomes.push(await walk(seed));

  assert.deepEqual(new Set(outcomes), new Set(["asked", "copied"]));
});

Deno.test("a value that is left only in a snapshot is found, and left out", async () => {
  using tab = new SimulatedTab(1);
  const sender = new Sender(tab);
  await sender.load();
  await sender.send(sender.put("token"));
  await sender.send(sender.put("kept"));
  await sender.send(deleteRangeRequest({ key: utf8("token") }));
  const filler = deleteRangeRequest({ key: utf8("-") });
  await tab.loop.settle(
    Promise.all(Array.from({ length: SNAPSHOT_COUNT + 5 }, () => tab.host.request(null, filler))),
  );
  await tab.loop.pass(500);
  await sender.load();
  const { sharedRun, screenRun, runFileToText } = await import("#web/watch/state/sharing/offer.ts");
  const shared = await tab.loop.settle(sharedRun(sender.player)), { lane } = sender.player;
  assert(textOf(shared.file.live!.recording).includes("FSNP"), "no snapshot was taken");

  const screened = screenRun(shared, { lane, choice: { kind: "leaveOut" } });

  assert(screened.kind === "cleared");
  const { file, run } = screened.shared;
  assert.deepEqual([screened.leftOut, screened.isMoment], [["token"], false]);
  assert.deepEqual(
    new Set(textOf([file.live!.recording, run.sim.capture()]).match(VALUE)),
    new Set(["value-1."]),
  );
  assert.deepEqual([...presentIn(run)], [["kept", "value-1."]]);
  assert.match(runFileToText(file), /recording/);
});

Deno.test("a moment that is passed on is screened too, and keeps its leader and its other keys", async () => {
  using tab = new SimulatedTab(1);
  const sender = new Sender(tab);
  await sender.load();
  for (const key of ["token", "kept"]) await sender.send(sender.put(key));
  await sender.send(deleteRangeRequest({ key: utf8("token") }));
  const run = await tab.loop.settle(sender.player.branchAt(sender.player.now()));
  sender.player = opened(await readRunQuery(new URLSearchParams((await linkToMoment(run, String))!.url)));

  assert.deepEqual((await sender.offer()).unseen, ["token"]);
  const offer = await sender.offer({ kind: "leaveOut" }), clean = await contentOf(offer);

  assert.deepEqual([offer.link!.holds, [...clean.values], [...clean.present.keys()]], [
    "moment",
    ["value-1."],
    ["kept"],
  ]);
  assert.equal(openRun(clean.reading.file).run.sim.leader(), run.sim.leader());
});

Deno.test("yesterday's presses of Write need no question, but another value of x does", async () => {
  using tab = new SimulatedTab(1);
  const sender = new Sender(tab);
  await sender.load();
  for (const value of ["1", "2", "3"]) await sender.send(put("x", value));
  await sender.load();
  assert.notEqual((await sender.offer()).link, null);

  for (const value of ["4711", "5"]) await sender.send(put("x", value));
  await sender.load();

  assert.deepEqual((await sender.offer()).unseen, ["x"]);
});

Deno.test("a chapter does not vouch for an older value that only begins like its own", async () => {
  using tab = new SimulatedTab(1);
  const sender = new Sender(tab), address = "postgres://admin@db.example.com/?password=";
  await sender.load();
  await sender.send(put("db", `${address}secret`));
  await sender.load();
  await sender.send(put("db", `${address}none`));

  assert.deepEqual((await sender.offer()).unseen, ["db"]);
  assert.deepEqual((await sender.offer({ kind: "include", keys: ["other"] })).unseen, ["db"]);
});
