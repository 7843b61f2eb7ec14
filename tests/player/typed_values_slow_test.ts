// Shares random runs, and searches each link's bytes for what was typed. The oracle is the list of typed words.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { openRun, readRunText, type RunReading } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { ClientRequest } from "#core/member/io.ts";
import {
  deleteRangeRequest,
  FROM_KEY_END,
  prefixEnd,
  putRequest,
  rangeRequest,
  txnRequest,
} from "#core/member/kv/requests.ts";
import { Player } from "#web/watch/state/player/player.svelte.ts";
import { decide, type Decisions } from "#web/watch/state/sharing/decisions.ts";
import {
  linkToMoment,
  type Offer,
  offerOf,
  runFileToText,
  screenRun,
  sharedRun,
} from "#web/watch/state/sharing/offer.ts";
import { readRunQuery } from "#workers/share/run_link.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { opened, storyOf } from "./seen.ts";

/** The entries after which a live member takes a snapshot. */
const SNAPSHOT_COUNT = 1_000;
const KEYS = ["token~", "/app~/password~", "/app~/user~", "名字~", "x", "k1"];
/** Every typed word ends in a tilde, except x and k1. */
const KEY_WORDS = ["token~", "/app~", "password~", "user~", "名字~"];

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
  readonly typed = [...KEY_WORDS];
  readonly decisions: Decisions = new Map();

  constructor(readonly tab: SimulatedTab) {}

  async load(): Promise<void> {
    await this.tab.load();
    await this.tab.untilLed();
    await this.tab.loop.pass(300);
    this.player = new Player(this.tab.host);
    this.decisions.clear();
  }

  /** A word that was never typed before. */
  word(): string {
    this.typed.push(`word-${this.typed.length}~`);
    return this.typed.at(-1)!;
  }

  async send(request: ClientRequest, at: string | null = null): Promise<void> {
    void (async () => await this.player.request(at, request))().catch(() => {});
    await this.tab.loop.pass(120);
  }

  offer(): Promise<Offer> {
    const options = { endsAtPlayhead: this.player.isPast, urlOf: String, decisions: this.decisions };
    return this.tab.loop.settle(offerOf(this.player, options));
  }

  /** Presses Share, and then one of its buttons. */
  async choose(verdict: "leaveOut" | "include"): Promise<Offer> {
    decide(this.decisions, (await this.offer()).typed?.items ?? [], verdict);
    return await this.offer();
  }

  /** What Share lists, such as "db=secret deleted". */
  async listed(): Promise<string[]> {
    const { items = [] } = (await this.offer()).typed ?? {};
    return items.map(({ key, detail, mark }) => `${key}=${detail} ${mark ?? ""}`.trim());
  }
}

const del = (key: string) => deleteRangeRequest({ key: utf8(key) });
const readingOf = ({ link }: Offer) => readRunQuery(new URLSearchParams(link!.url));

/** All text in the file, and on the disks and in the memory of its replay. */
function contentOf(reading: RunReading) {
  assert(reading.kind === "run", reading.why?.text);
  const opening = openRun(reading.file), { live, ...file } = reading.file;
  assert(opening.kind === "open" && opening.agrees, opening.why?.text);
  const text = textOf([file, live?.recording, opening.run.sim.capture()]);
  return { reading, text, ...storeOf(opening.run) };
}

function textOf(data: unknown): string {
  if (data instanceof Uint8Array) return Buffer.from(data).toString();
  if (typeof data !== "object" || data === null) return String(data);
  return [...data instanceof Map ? data.values() : Object.values(data)].map(textOf).join(" ");
}

function storeOf({ sim }: SimRun) {
  const [{ id, revision }] = sim.views().toSorted((a, b) => b.applied - a.applied);
  const all = sim.member(id).member!.read(rangeRequest({ key: utf8("\0"), rangeEnd: FROM_KEY_END }));
  return { revision, present: all.kvs.map(({ key, value }) => `${fromUtf8(key)}=${fromUtf8(value)}`) };
}

const electionsOf = (reading: RunReading) =>
  storyOf(opened(reading)).account.filter((line) => /crashed|won term/.test(line));

async function typeAtRandom(sender: Sender, prng: Prng): Promise<void> {
  const { loop } = sender.tab, key = () => prng.pick(KEYS);
  const write = () => put(key(), prng.pick(["", "", "long ".repeat(30)]) + sender.word());
  const keys = () => {
    const first = utf8(prng.pick(["/app~", "token~", sender.word()]));
    return { key: first, rangeEnd: prng.pick([utf8(""), prefixEnd(first), utf8(sender.word())]) };
  };
  const revision = () => Math.max(...sender.player.frame.members.map(({ view }) => view?.revision ?? 1));
  const moves = [
    ...Array(5).fill(() => sender.send(write())),
    () => sender.send(del(key())),
    () => sender.send(deleteRangeRequest(keys())),
    () => sender.send(deleteRangeRequest({ key: utf8("/app~"), rangeEnd: prefixEnd(utf8("/app~")) })),
    () => sender.send(rangeRequest(keys())),
    () => {
      const target = prng.pick([
        { kind: "value", value: utf8(sender.word()) },
        { kind: "mod", value: revision() },
      ]);
      const compare = [{ key: utf8(key()), rangeEnd: utf8(""), result: "equal", target }];
      return sender.send(
        txnRequest({ compare, success: [write()], failure: [txnRequest({ success: [write()] })] }),
      );
    },
    () => sender.send({ kind: "compact", revision: revision(), physical: false }),
    async () => {
      const { id: member, name } = prng.pick(sender.player.frame.members);
      await loop.settle(sender.player.act({ kind: "crash", member }));
      await sender.send(write(), name);
      await loop.settle(sender.player.act({ kind: "restart", member }));
      await loop.pass(1_000);
    },
    () => sender.load(),
    () => sender.player.watch(null, { ...ALL_CHANGES, ...prng.pick([{}, keys()]) }, () => {}, () => {}),
  ];
  for (let count = 0; count < 12; count++) await prng.pick(moves)();
  if (prng.below(2) === 0) {
    await loop.settle(sender.player.seek(sender.player.now() - prng.below(250)));
    // A write in the past begins a simulated branch, and a reload returns to the cluster that it left.
    if (prng.below(2) === 0) await sender.send(write());
    if (prng.below(4) === 0) await sender.load();
  }
  sender.player.pause();
  await loop.pass(100);
}

/** @returns what the link without the marked items holds: "run", or only a "moment". */
async function assertListed(sender: Sender, context: string): Promise<string> {
  const first = await sender.offer(), { items } = first.typed!;
  assert.equal(first.link, null, context);
  const wordsIn = (text: string) => new Set(sender.typed.filter((word) => text.includes(word)));
  const wordsOf = (some: typeof items) => wordsIn(some.map(({ key, detail }) => `${key} ${detail}`).join());

  const whole = contentOf(await readingOf(await sender.choose("include")));
  assert.deepEqual(wordsIn(whole.text).difference(wordsOf(items)), new Set(), `${context}: not listed`);

  const offer = await sender.choose("leaveOut"), clean = contentOf(await readingOf(offer));
  const unmarked = items.filter(({ mark }) => mark === null);
  assert.deepEqual(wordsIn(clean.text).difference(wordsOf(unmarked)), new Set(), `${context}: not left out`);
  const unmarkedValues = unmarked.filter(({ kind }) => kind === "value").map((one) =>
    `${one.key}=${one.detail}`
  );
  assert.deepEqual(new Set(unmarkedValues), new Set(whole.present), `${context}: wrong marks`);
  if (offer.link!.holds === "moment") return "moment";

  assert.deepEqual([clean.present, clean.revision], [whole.present, whole.revision], context);
  assert.deepEqual(electionsOf(clean.reading), electionsOf(whole.reading), context);
  const shared = await sender.tab.loop.settle(
    sharedRun(sender.player, { endsAtPlayhead: sender.player.isPast }),
  );
  const { file } = screenRun(shared, { lane: sender.player.lane, decisions: sender.decisions }).shared!;
  assert.deepEqual(wordsIn(contentOf(readRunText(runFileToText(file))).text), wordsIn(clean.text), context);
  return "run";
}

Deno.test("a link holds no typed word that Share did not list, and by default no marked one", async () => {
  for (let seed = 1; seed <= (IS_LONG_FORM ? 12 : 4); seed++) {
    using tab = new SimulatedTab(seed);
    const sender = new Sender(tab);
    await sender.load();
    await sender.send(put("token~", sender.word()));
    await typeAtRandom(sender, new Prng(seed));

    assert.equal(await assertListed(sender, `seed ${seed}`), "run");

    // Its reader passes on the whole run, or its last moment.
    const run = await tab.loop.settle(sender.player.branchAt(sender.player.now()));
    const link = seed % 2 === 0 ? await linkToMoment(run, String) : (await sender.choose("include")).link;
    sender.player = opened(await readingOf({ link, limit: null }));
    sender.decisions.clear();
    await assertListed(sender, `seed ${seed}, shared again`);
  }
});

Deno.test("a value that is left only in a snapshot is found, and left out", async () => {
  using tab = new SimulatedTab(1);
  const sender = new Sender(tab);
  await sender.load();
  for (const key of ["token~", "user~", "user~"]) await sender.send(put(key, sender.word()));
  await sender.send(del("token~"));
  await tab.loop.settle(
    Promise.all(Array.from({ length: SNAPSHOT_COUNT + 5 }, () => tab.host.request(null, del("y")))),
  );
  await tab.loop.pass(500);
  await sender.load();
  const shared = await tab.loop.settle(sharedRun(sender.player)), { lane } = sender.player;
  assert(textOf(shared.file.live!.recording).includes("FSNP"), "no snapshot was taken");
  const { decisions } = sender;

  decide(decisions, screenRun(shared, { lane, decisions }).typed!.items, "leaveOut");
  const { file, run } = screenRun(shared, { lane, decisions }).shared!;

  const text = textOf([file.live!.recording, run.sim.capture()]);
  assert.deepEqual(sender.typed.filter((word) => text.includes(word)), ["user~", "word-7~"]);
  assert.deepEqual(storeOf(run), { revision: 5, present: ["user~=word-7~"] });
});

Deno.test("Share says why a value is marked, even while every member is stopped", async () => {
  using tab = new SimulatedTab(1);
  const sender = new Sender(tab);
  await sender.load();
  const read = rangeRequest({ key: utf8("c") });
  for (const request of [put("a", "1"), put("a", "2"), put("b", "3"), del("b"), read]) {
    await sender.send(request);
  }
  const expected = ["a=1 overwritten", "b=3 deleted", "c=null notStored", "a=2"];
  assert.deepEqual(await sender.listed(), expected);

  for (const { id: member } of sender.player.frame.members) {
    await tab.loop.settle(sender.player.act({ kind: "crash", member }));
  }

  assert.deepEqual(await sender.listed(), expected);
});

Deno.test("a teacher is asked once about each value, and one that is deleted later is left out", async () => {
  using tab = new SimulatedTab(1);
  const sender = new Sender(tab), verdict = async () => (await sender.offer()).typed!.verdict;
  await sender.load();
  await sender.send(put("a", "first~"));
  await sender.choose("include");
  await sender.send(put("x", "1"));
  assert.equal(await verdict(), "include");

  await sender.send(put("b", "second~"));
  assert.equal(await verdict(), "ask");
  await sender.choose("include");
  const beforeMs = sender.player.now();
  await sender.send(del("a"));
  assert.doesNotMatch(contentOf(await readingOf(await sender.offer())).text, /first~/);

  // At that moment the store has it, so a link would undo the choice to leave it out.
  await sender.choose("leaveOut");
  await tab.loop.settle(sender.player.seek(beforeMs));
  assert.equal(await verdict(), "ask");
});

Deno.test("presses of Write need no question, after a reload or in a branch, but another value of x does", async () => {
  using tab = new SimulatedTab(1);
  const sender = new Sender(tab);
  await sender.load();
  await sender.send(put("x", "1"));
  const earlyMs = sender.player.now();
  for (let count = 2; count <= 8; count++) await sender.send(put("x", `${count}`));
  await tab.loop.settle(sender.player.seek(earlyMs));
  await sender.send(put("x", "9"));
  assert.deepEqual(await sender.listed(), []);
  await sender.load();
  assert.notEqual((await sender.offer()).link, null);

  for (const value of ["42", "43"]) await sender.send(put("x", value));
  await sender.load();

  assert.deepEqual(await sender.listed(), ["x=42 overwritten", "x=43"]);
});

Deno.test("a load needs no question, after a reload either, but a number that is typed beside it does", async () => {
  using tab = new SimulatedTab(1);
  const sender = new Sender(tab);
  await sender.load();
  for (let count = 4; count < 20; count++) {
    await tab.loop.settle(
      sender.player.request(null, put(`k${1 + count % 3}`, `${count}`), { id: 1, isLast: false }),
    );
  }
  await sender.send(put("k1", "4711"));
  assert.deepEqual(await sender.listed(), ["k1=4711"]);
  await sender.load();
  assert.deepEqual(await sender.listed(), ["k1=4711"]);

  await sender.send(put("k2", "9"));

  assert((await sender.listed()).includes("k2=9"));
});
