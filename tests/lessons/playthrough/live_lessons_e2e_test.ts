/// <reference lib="dom" />
// Every lesson about a cluster, on the tab's live one in real time: members in Web Workers, IndexedDB as
// their disks, BroadcastChannel as their network. What a lesson teaches must hold there as it does in the
// simulator, where random values can be pinned. The same commands go to the live cluster's actions
// (harness/live_run.ts), and the same conditions check the members' reports.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { type Lesson, type LessonStep, parseScenario } from "#core/teaching/lessons/mod.ts";
import { readCourse } from "#lessons/course.ts";
import { browserTest, withVisitor } from "../../support/browser.ts";
import type { LiveStep } from "../../support/harness/live_lesson.ts";
import type { Harness } from "../../support/harness/main.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const harness: Harness;

const { lessons } = readCourse();

/** The number of tests, so that none takes minutes, and of tabs at a time in each. */
const GROUP_COUNT = 3;
const TAB_COUNT = 3;
/** Less than a whole test may take, so that a step that hangs says where. */
const STEP_MS_MAX = 180_000;

/**
 * Excludes lessons without a cluster, and those that need the simulator: the paper's literal rules, sites
 * (forced restarts, exact round trips), or a custom quota or disk speed. lessons_slow_test.ts plays those.
 */
const LIVE_LESSONS = lessons.filter(({ steps }) =>
  !steps.some(({ setUp }) => /rules=literal|sites=|quota=|disk=2ms/.test(setUp)) &&
  steps.some(({ setUp }) => parseScenario(setUp).some(({ command }) => command.name === "cluster"))
);

/** A leader with one follower is cut off with an entry, and crashes before it steps down. */
const WITH_ONE_ENTRY_OPEN: readonly string[] = [
  // The same number of entries in each run, so that the uncommitted one has the same index.
  "fill 20",
  "speed 0.1",
  "cut n1 n3",
  "cut n1 n4",
  "cut n1 n5",
  "put y 2 nowait",
  "holds n2 21",
  // The lesson only sees what the page has received from the leader.
  "holds n1 21",
  "crash n1",
];

const THREE_MEMBERS: readonly string[] = ["cluster members=3 seed=3", "run until=converged"];
const ORDER = "txn version(ann/1)=0 then put coffee ann; put ann/1 ticket-7 else get ann/1";

/** infra5, which lacks the entry, campaigns first. */
const STALE_MEMBER_CAMPAIGNS: readonly string[] = ["crash n1", "elect n5", "run until=new-leader"];

/**
 * Reproduces Figure 8 up to step (c). A live leader appends a no-op entry, so the network is cut before that
 * entry arrives. infra2 plays the figure's first leader, while infra1 stays isolated with its copy of the old
 * entry.
 */
const OLD_ENTRY_WAITS: readonly string[] = [
  "cluster members=5 seed=2 rules=textbook",
  "run until=converged",
  "transfer n1",
  "run until=converged",
  ...WITH_ONE_ENTRY_OPEN,
  // infra5 leads, and its own entry stays on its disk.
  ...["n2", "n3", "n4"].map((member) => `pin ${member} deadline=9s`),
  "elect n5",
  "run until=new-leader",
  "partition n1 | n5 | n2,n3,n4",
  "holds n5 21",
  "crash n5",
  "restart n1",
  // infra2 leads, and reaches infra3 alone.
  "elect n2",
  "run until=new-leader",
  "cut n2 n4",
  "cut n3 n4",
  "holds n3 22",
  "speed 1",
  "run for=200ms",
];

/**
 * Steps whose solution depends on a feature of the simulator, and the commands that replace it. `on` is that
 * feature, as written in the solution. Beside a scenario's commands there are `fill <entries>`, `holds
 * <member> <entry>` and `speed <scale>`.
 */
const LIVE_OVERRIDES: Readonly<
  Record<string, { readonly on: string; readonly commands: readonly string[] }>
> = {
  "02-election split": {
    on: "pin n2 deadline=",
    // In slow motion, both campaign before any timer runs out.
    commands: [
      "speed 0.1",
      "crash n1",
      "partition n2,n3 | n4,n5",
      "elect n2",
      "elect n4",
      "run for=60ms",
      "speed 1",
    ],
  },
  "02-election retry": { on: "until=term=4", commands: ["heal", "run until=leader"] },
  "03-commit ends": {
    on: "pin n3 deadline=",
    commands: [
      "cluster members=5 seed=2",
      "run until=converged",
      "transfer n1",
      "run until=converged",
      ...WITH_ONE_ENTRY_OPEN,
      // Only n2, which has the entry, reaches enough others to win.
      "speed 1",
      "cut n3 n4",
      "cut n3 n5",
      "cut n4 n5",
      "run until=new-leader",
      "run until=applied=21",
    ],
  },
  "03-commit lose": {
    on: "run for=60ms",
    commands: [
      "cluster members=5 seed=2",
      "run until=converged",
      "transfer n1",
      "run until=converged",
      ...WITH_ONE_ENTRY_OPEN,
      "partition n2 | n1,n3,n4,n5",
      "speed 1",
      "run until=new-leader",
      "heal",
      "restart n1",
      "run until=converged",
    ],
  },
  "25-log-repair paused": {
    on: "run for=60ms",
    commands: [
      "cluster members=5 seed=2",
      "run until=converged",
      "transfer n1",
      "run until=converged",
      ...WITH_ONE_ENTRY_OPEN,
      "pause n2",
      "speed 1",
      "run until=new-leader",
      "resume n2",
      // The new leader's own entry has the index of the lost one.
      "run until=applied=21",
    ],
  },
  "15-shared-member refuse": { on: "pin n5 deadline=", commands: STALE_MEMBER_CAMPAIGNS },
  "15-shared-member shared": {
    // The page copies the cluster's past to answer; there is no page here.
    on: "ask lost",
    commands: ["deed ask lost no"],
  },
  "16-figure-8 elected": {
    on: "rules=paper",
    commands: ["run until=leader", "crash leader", "run until=new-leader"],
  },
  "16-figure-8 majority": { on: "rules=paper", commands: OLD_ENTRY_WAITS },
  "16-figure-8 replaced": {
    on: "rules=paper",
    commands: [
      ...OLD_ENTRY_WAITS,
      "crash n2",
      "crash n3",
      "heal",
      "restart n5",
      "elect n5",
      "run until=new-leader",
      "run for=200ms",
    ],
  },
  "16-figure-8 own": {
    on: "rules=paper",
    commands: [
      ...OLD_ENTRY_WAITS,
      "crash n1",
      "heal",
      // infra4 has asked for votes meanwhile, so there may be one more election.
      "run for=400ms",
      "run until=leader",
      "run for=100ms",
      // A request for votes of an old term gets no answer: infra5 asks alone until its term is the newest.
      "partition n5 | n1,n2,n3,n4",
      "restart n5",
      ...Array.from({ length: 12 }, () => "elect n5"),
      "crash leader",
      "heal",
      "elect n5",
      "run for=100ms",
    ],
  },
  "25-log-repair repair": {
    on: "rules=paper",
    commands: [
      ...THREE_MEMBERS,
      "transfer n1",
      "run until=converged",
      "partition n1 | n2,n3",
      "put y 1 nowait at=n1",
      "run until=new-leader",
      "heal",
      "run until=converged",
    ],
  },
  "09-crash snapshot": {
    // A member in a tab takes its first snapshot at 1,000 entries and keeps 500 before it.
    on: "snapshot-count=5",
    commands: ["crash n3", "fill 1100", "restart n3"],
  },
  "19-exactly-once twice": {
    // A leader in a tab cannot be crashed between two of its messages: the first order is answered here.
    on: "run for=40ms",
    commands: [...THREE_MEMBERS, "put coffee ann", "put coffee ann", "get coffee"],
  },
  "19-exactly-once saved": { on: "run for=40ms", commands: [...THREE_MEMBERS, ORDER, ORDER, "get coffee"] },
  "19-exactly-once snapshot": {
    on: "snapshot-count=5",
    commands: ["fill 1100", "restart n3", "run until=converged", `${ORDER} at=n3`],
  },
  "challenges/longest-outage only": {
    // The length of the outage is random: on slow links any value is long enough.
    on: "seed=2",
    commands: [
      ...["n2 n3", "n2 n4", "n2 n5", "n3 n4", "n3 n5", "n4 n5"].map((link) => `link ${link} delay=50ms`),
      ...["n2", "n3", "n4", "n5"].map((follower) => `cut ${follower} n1 one-way`),
    ],
  },
};

Deno.test("the lessons and steps with exceptions for a live cluster still need them", () => {
  const steps = new Map<string, LessonStep>(
    lessons.flatMap((lesson) => lesson.steps.map((step) => [`${lesson.slug} ${step.id}`, step] as const)),
  );
  for (const [name, { on }] of Object.entries(LIVE_OVERRIDES)) {
    const { setUp, solution } = steps.get(name)!;
    assert.ok(`${setUp}\n${solution}`.includes(on), `${name} does not lean on ${on} any more`);
  }
});

/** The first lesson alone, unless the soak tier asks for all. */
const PLAYED = IS_LONG_FORM ? LIVE_LESSONS : LIVE_LESSONS.slice(0, 1);

for (const mine of Map.groupBy(PLAYED, (_, at) => at % GROUP_COUNT).values()) {
  const names = mine.map(({ slug }) => slug).join(", ");
  browserTest(`a live cluster does what is taught: ${names}`, "harness", async ({ complaints }) => {
    // A cluster mostly waits for its timers, so several fit on one machine: each has a browser storage of its
    // own.
    const waiting = [...mine];
    await Promise.all(Array.from({ length: TAB_COUNT }, async () => {
      for (let lesson = waiting.shift(); lesson !== undefined; lesson = waiting.shift()) {
        const playing = lesson;
        await withVisitor("harness", complaints, async (page, url) => {
          await page.goto(url);
          await play(page, playing);
        });
      }
    }));
  });
}

async function play(page: Page, lesson: Lesson): Promise<void> {
  assert.equal(await page.evaluate(() => harness.openCluster({ seed: 7 })), "open");
  await page.evaluate((lesson) => harness.openLesson(lesson), lesson);
  for (const [place, { id, conditions }] of lesson.steps.entries()) {
    const name = `${lesson.slug} ${id}`;
    const instead = LIVE_OVERRIDES[name]?.commands ?? null;
    const step = await page.evaluate(
      ([place, text, limitMs]) =>
        Promise.race([
          harness.lesson!.play(place, text),
          new Promise<string>((resolve) =>
            setTimeout(() => resolve(harness.lesson!.transcript.join("\n")), limitMs)
          ),
        ]),
      [place, instead && toScenario(instead), STEP_MS_MAX] as const,
    );
    assert.ok(typeof step !== "string", `${name} hangs after:\n${step}`);
    const isReload = conditions.some(({ words }) => words.join(" ") === "deed page reloaded");
    const { unmet, impossibleMet } = isReload ? await reloadAndRecover(page, lesson) : step;

    const played = `${name}, played live:\n${step.transcript.join("\n")}\n`;
    assert.deepEqual(step.metBefore, [], `true before anything is done: ${played}`);
    assert.deepEqual(unmet, [], `not made true: ${played}`);
    assert.deepEqual(impossibleMet, [], `came true although nothing should make it: ${played}`);
  }
}

/** Commands as a scenario's text. */
function toScenario(commands: readonly string[]): string {
  return commands.map((command) => `${command}\n----\n`).join("\n");
}

/** Reloads the tab: the cluster comes back from its disks, with every key that it had. */
async function reloadAndRecover(page: Page, lesson: Lesson): Promise<LiveStep> {
  const { progress, keys } = await page.evaluate(async () => ({
    progress: harness.lesson!.progress,
    keys: await harness.get("x"),
  }));
  await page.reload();
  assert.equal(await page.evaluate(() => harness.openCluster({})), "open");
  await page.evaluate(() => harness.cluster!.speed(1));
  // The members read their disks first.
  await page.waitForFunction(() => harness.cluster!.frame.members.some(({ state }) => state === "running"));
  const { returned, again } = await page.evaluate(async () => ({
    returned: harness.cluster!.frame.returned,
    again: await harness.get("x"),
  }));
  assert.ok(returned !== null && returned.entryCount > 0, "nothing was read from a disk");
  assert.deepEqual(again, keys);
  return await page.evaluate(([lesson, progress]) => {
    harness.openLesson(lesson, progress);
    return harness.lesson!.tell(["page", "reloaded"]);
  }, [lesson, progress] as const);
}
