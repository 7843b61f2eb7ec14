/// <reference lib="dom" />
// Two tabs over one store, in virtual time: random edits, runs, links, files, lessons, reloads and failed writes.

import assert from "node:assert/strict";
import { undo } from "@codemirror/commands";
import type { EditorState, Transaction, TransactionSpec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { Prng } from "#core/base/prng.ts";
import { BROKEN_RULES } from "#core/cluster/broken_rules.ts";
import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { channelGlobals } from "#tests/support/simulated_tab/channels.ts";
import { randomDelays } from "#tests/support/simulated_tab/delays.ts";
import { EventLoop } from "#tests/support/simulated_tab/event_loop.ts";
import { TabStorage } from "#tests/support/simulated_tab/storage.ts";
import { PLAIN_STATE, stubGlobals } from "#tests/support/stub_globals.ts";
import { Guesses } from "#web/pages/gallery/guesses.svelte.ts";
import { CourseProgress } from "#web/pages/lessons/progress.svelte.ts";
import { ownPlacement, saveAttempt } from "#web/pages/lessons/your_turn/attempts.ts";
import { readCourse } from "#lessons/course.ts";
import { CODE, PROGRESS, RecordStore } from "#workers/browser/record_store.ts";
import { codeQuery } from "../web/code_link.ts";
import { VERSION_COUNT_MAX } from "../web/code_record.ts";
import { Draft } from "../web/draft.svelte.ts";
import { SavedCode } from "../web/saved_code.svelte.ts";

const SUBJECT = { key: "raft", start: "// Start here." };
const LESSON = { slug: "lesson", steps: ["a", "b", "c", "d"].map((id) => ({ id })) } as unknown as Lesson;

/** The storage and the channels that the tabs share. */
class Browser {
  readonly loop: EventLoop;
  readonly storage: TabStorage;
  readonly #globals: Disposable;

  constructor(seed: number) {
    this.loop = new EventLoop(randomDelays(new Prng(seed)));
    this.storage = new TabStorage(this.loop);
    this.#globals = stubGlobals({
      ...this.loop.globals(),
      ...channelGlobals(this.loop),
      ...this.storage.globals(),
      $state: PLAIN_STATE,
      document: { hidden: false, addEventListener() {} },
    });
  }

  [Symbol.dispose] = () => this.#globals[Symbol.dispose]();

  async open(): Promise<Tab> {
    const stores = { saved: new SavedCode(), progress: new CourseProgress(), guesses: new Guesses() };
    await this.loop.settle(Promise.all(Object.values(stores).map(({ ready }) => ready)));
    return { ...stores, ...editorOf(stores.saved) };
  }

  /** Lets the storage work again, and waits until it has everything. */
  async recover(tabs: readonly Tab[]): Promise<void> {
    this.storage.failing = null;
    const stores = tabs.flatMap(({ saved, progress, guesses }) => [saved, progress, guesses]);
    await this.loop.settle(Promise.all(stores.map((store) => store.retry())));
    await this.loop.pass(500);
  }
}

interface Tab extends ReturnType<typeof editorOf> {
  readonly saved: SavedCode;
  readonly progress: CourseProgress;
  readonly guesses: Guesses;
}

/** The real draft and editor state, under a view that draws nothing. */
function editorOf(saved: SavedCode) {
  const draft = new Draft(SUBJECT, saved, {
    known: [],
    text: { label: "", empty: "" },
    onRun() {},
    onReplaced() {},
  });
  const view = {
    state: null as unknown as EditorState,
    destroy() {},
    dispatch(spec: TransactionSpec | Transaction) {
      const { state, changes, docChanged } = "startState" in spec ? spec : view.state.update(spec);
      view.state = state;
      for (const listen of state.facet(EditorView.updateListener)) {
        listen({ state, changes, docChanged } as never);
      }
    },
  };
  const leave = draft.attach((state) => Object.assign(view, { state }) as unknown as EditorView);
  const type = (text: string) => view.dispatch({ changes: { from: view.state.doc.length, insert: text } });
  const pasteOverAll = (insert: string) =>
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
  return { draft, leave, type, pasteOverAll, undo: () => undo(view) };
}

function visit(progress: CourseProgress, step: number, answer: string | null): void {
  const said = answer === null ? {} : { question: [answer] }, isRevealed = answer !== null;
  void progress.saveVisit(LESSON, {
    progress: {
      slug: LESSON.slug,
      step,
      stepId: LESSON.steps[step]!.id,
      revealed: isRevealed,
      said,
      decidedAt: {},
    },
    left: { said, isRevealed, goalCount: 0, turns: [], isExample: false },
    isTakenBack: false,
  });
}

async function walk(seed: number): Promise<void> {
  using browser = new Browser(seed);
  const prng = new Prng(seed), { loop, storage } = browser;
  const tabs = [await browser.open(), await browser.open()];
  const done = {
    typed: [] as string[],
    parts: new Set<string>(),
    played: new Set<string>(),
    furthest: 0,
    guessed: new Set<string>(),
  };
  const word = () => done.typed[done.typed.push(`<${done.typed.length}>`) - 1]!;
  const friendsCode = () => `// From friend ${prng.below(1_000)}.`;

  async function check(): Promise<void> {
    await browser.recover(tabs);
    const fresh = await browser.open(), record = fresh.saved.records.get(SUBJECT.key);
    const kept = [...record ? [record, ...record.earlier] : []].filter(({ kind }) => kind === "typed");
    const lost = done.typed.filter((one) => !kept.some(({ code }) => code.includes(one)));
    if (kept.length < VERSION_COUNT_MAX.typed) assert.deepEqual(lost, [], `seed ${seed}`);
    assert(!lost.includes(done.typed.at(-1)!), `seed ${seed}: the newest word is lost`);
    assert.deepEqual(new Set(record?.parts), done.parts);
    const lesson = fresh.progress.records.get(LESSON.slug);
    assert.deepEqual([lesson?.progress.step ?? 0, new Set(lesson?.played)], [done.furthest, done.played]);
    for (const id of done.played) {
      assert(fresh.progress.leftStep(LESSON, id)?.isRevealed, `seed ${seed}: ${id}`);
    }
    assert.equal(fresh.guesses.seenAmong(BROKEN_RULES.map(({ key }) => key)), done.guessed.size);
    for (const { draft, saved, progress } of tabs) {
      if (draft.origin.kind === "own") assert.equal(draft.code, fresh.draft.code, `seed ${seed}`);
      assert.deepEqual([saved.error, progress.records.get(LESSON.slug)], [null, lesson]);
    }
    fresh.leave();
  }

  const moves: readonly ((tab: Tab) => unknown)[] = [
    (tab) => tab.type(word()),
    (tab) => tab.type(word()),
    (tab) => prng.below(3) === 0 && tab.pasteOverAll(word()),
    ({ draft }) => prng.below(2) === 0 && draft.startOver(),
    async ({ draft }) => await draft.openLink(await codeQuery(friendsCode())),
    ({ draft }) => draft.openFile(new File([friendsCode()], "friend.js")),
    ({ draft }) => draft.own && draft.restore(draft.own),
    ({ draft }) => draft.earlier.length > 0 && draft.restore(prng.pick(draft.earlier)),
    ({ draft, saved }) => {
      const part = `test ${prng.below(6)}`;
      draft.adopt();
      saved.pass(SUBJECT.key, { parts: [part] });
      done.parts.add(part);
    },
    // A step is opened by Next or by Back, and answered or not.
    ({ progress }) => {
      const step = prng.below(LESSON.steps.length), isAnswered = prng.below(3) === 0;
      visit(progress, step, isAnswered ? "A" : null);
      done.furthest = Math.max(done.furthest, step);
      if (isAnswered) done.played.add(LESSON.steps[step]!.id);
    },
    ({ guesses }) => {
      const { key } = prng.pick(BROKEN_RULES);
      guesses.commit(key, 0);
      done.guessed.add(key);
    },
    () => storage.failing = prng.pick([CODE.database, PROGRESS.database, null]),
    // Back to the list of exercises, and forward again.
    (tab) => (tab.leave(), Object.assign(tab, editorOf(tab.saved))),
    async (tab) => {
      await check();
      tab.leave();
      tabs[tabs.indexOf(tab)] = await browser.open();
    },
  ];
  for (let count = 0; count < 80; count++) {
    await prng.pick(moves)(prng.pick(tabs));
    // Often the other tab acts before it has heard of this.
    if (prng.below(2) === 0) await loop.pass(prng.below(30));
  }
  await check();
}

Deno.test("two tabs lose no typed text and no progress", async () => {
  for (let seed = 1; seed <= 40; seed++) await walk(seed);
});

Deno.test("only typed code pushes typed code off the list, and the oldest goes first", async () => {
  using browser = new Browser(1);
  const tab = await browser.open(), { draft } = tab;
  const typed = Array.from({ length: VERSION_COUNT_MAX.typed + 2 }, (_, at) => `typed ${at}`);

  for (const text of typed) tab.pasteOverAll(text);
  for (let count = 0; count < 30; count++) {
    await draft.openFile(new File([`received ${count}`], "friend.js"));
    draft.adopt();
    draft.startOver();
  }

  await browser.recover([tab]);
  const earlier = (await browser.open()).draft.earlier.map(({ code }) => code);
  assert.deepEqual(earlier, ["received 29", "received 28", "received 27", ...typed.slice(2).reverse()]);
  assert.deepEqual([...browser.storage.durabilities], ["strict"]);
});

Deno.test("an undo in one tab does not take back what another has typed", async () => {
  using browser = new Browser(1);
  const [old, other] = [await browser.open(), await browser.open()];
  other.type(" a week of work");
  await browser.recover([other]);

  old.undo();

  await browser.recover([old]);
  assert.match((await browser.open()).draft.code, /a week of work/);
});

Deno.test("a failed save is reported until the next one has stored both", async () => {
  using browser = new Browser(1);
  const tab = await browser.open();

  browser.storage.failing = CODE.database;
  tab.type(" first");
  await browser.loop.pass(500);
  assert.equal(tab.saved.error?.kind, "storageFailed");
  browser.storage.failing = null;
  tab.type(" second");
  await browser.loop.pass(500);

  assert.deepEqual(
    [tab.saved.error, (await browser.open()).draft.code],
    [null, `${SUBJECT.start} first second`],
  );
});

Deno.test("a record that a newer page has written meanwhile is left as it is", async () => {
  using browser = new Browser(1);
  const tab = await browser.open(), store = new RecordStore(CODE), newer = { format: 99 };
  await browser.loop.settle(store.update(SUBJECT.key, () => newer));

  tab.type("!");

  await browser.recover([tab]);
  assert.equal(tab.saved.error?.kind, "newerPage");
  assert.deepEqual((await browser.loop.settle(store.readAll())).get(SUBJECT.key), newer);
});

Deno.test("the records of release 0.11.0 open whole, and survive the next change", async () => {
  using browser = new Browser(1);
  const sampleOf = (url: string) => JSON.parse(Deno.readTextFileSync(new URL(url, import.meta.url)));
  const code = sampleOf("code_0.11.0.json")["who-gets-my-vote"];
  const progress = sampleOf("progress_0.11.0.json");
  await browser.loop.settle(new RecordStore(CODE).update(SUBJECT.key, () => code));
  for (const [key, record] of Object.entries(progress)) {
    await browser.loop.settle(new RecordStore(PROGRESS).update(key, () => record));
  }
  const [lesson] = readCourse(["01-meet-the-crew"]).lessons;
  const old = await browser.open();
  assert.deepEqual([old.draft.code, old.draft.own?.code], [code.code, code.before]);

  old.draft.restore(old.draft.own!);
  old.progress.resetStep(lesson!, "problem");
  old.guesses.commit(BROKEN_RULES[1]!.key, 1);
  saveAttempt(old.progress, { id: ["seed", 10002], attempt: [2, 1, 0, 0], isSolved: false });

  await browser.recover([old]);
  const { draft, saved, progress: read, guesses } = await browser.open();
  assert.deepEqual(
    [draft.code, draft.earlier[0]!.code, saved.stateOf(SUBJECT.key)],
    [code.before, code.code, "done"],
  );
  assert.deepEqual(read.records.get(lesson!.slug)!.played, ["problem", "crash", "back"]);
  assert.deepEqual(read.leftStep(lesson!, "back")!.said, { role: ["A"] });
  assert.deepEqual(read.records.get("exam"), progress.exam);
  assert.deepEqual(ownPlacement(read)!.sites.map(({ voters }) => voters), [1, 1, 1]);
  assert.deepEqual(guesses.of("oneVotePerTerm"), { said: 0, seen: true });
});
