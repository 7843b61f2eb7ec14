<script lang="ts">
// The whole algorithm: one file, checked by the tests of its milestone and of those before. `#/write/raft/2`
// opens milestone 2.
import { untrack } from "svelte";
import type { WholeVerdict } from "../core/whole_algorithm/check_whole.ts";
import type { MistakeTexts, SolutionVerdict, ViolationVerdict } from "../core/verdict.ts";
import { type MilestoneNumber, MILESTONES, type TestKey } from "../core/whole_algorithm/milestones/mod.ts";
import type { WholeFiles } from "../core/whole_algorithm/texts.ts";
import type { WriteStrings } from "./en.ts";
import type { SavedCode } from "./saved_code.svelte.ts";
import { runMilestoneTest } from "./milestone_test_job.ts";
import { searcherFor } from "./searcher.ts";
import MilestoneSheet from "./MilestoneSheet.svelte";
import { passedMilestoneTests, wholeNames } from "./whole_names.ts";
import TaskHead from "./TaskHead.svelte";
import type { ShownRun } from "./watched_run.svelte.ts";
import Workbench from "./Workbench.svelte";
import { OWN_CLUSTER, WHOLE, writeHash } from "./addresses.ts";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  readonly whole: WholeFiles;
  /** The milestone in the URL; null selects the first unfinished one. */
  readonly asked: MilestoneNumber | null;
  readonly mistakes: MistakeTexts;
  readonly savedCode: SavedCode;
  readonly text: WriteStrings;
}
let { whole, asked, mistakes, savedCode, text }: Props = $props();
const page = getPage();
const language = $derived(page.language);
const words = $derived(whole.texts);
const start = untrack(() => whole.skeleton[page.language]);
const held = $derived(passedMilestoneTests(savedCode.records.get(WHOLE)));
const firstOpen = untrack(
  () => MILESTONES.find(({ tests }) => tests.some(({ key }) => !held.has(key)))?.number ?? 4,
);
const milestone = $derived(asked ?? firstOpen);
/** @param query keeps a link's code on screen at the other milestones. */
const stepsWith = (query?: URLSearchParams) =>
  MILESTONES.map(({ number, tests }) => ({
    href: hashOf("write", query, [WHOLE, String(number)]),
    title: `${number}. ${words.milestones[number][language].title}`,
    isDone: tests.every(({ key }) => held.has(key)),
  }));
let failed: TestKey | null = $state(null);
let opening: TestKey | null = $state(null);
const next = $derived(
  milestone < 4
    ? {
        href: writeHash(WHOLE, String(milestone + 1)),
        title: words.milestones[(milestone + 1) as MilestoneNumber][language].title,
      }
    : { href: writeHash(OWN_CLUSTER), title: text.ownRun },
);
const searcher = searcherFor(
  (source) => ({ kind: "whole", source, stage: milestone }),
  (parts) => savedCode.pass(WHOLE, { parts }),
);

function keep(verdict: SolutionVerdict | null): void {
  failed = verdict && testOf(verdict);
  if (verdict?.kind !== "held") return;
  const parts = MILESTONES.filter(({ number }) => number <= milestone).flatMap(({ tests }) =>
    tests.map(({ key }) => key),
  );
  savedCode.pass(WHOLE, { parts, done: milestone === 4 });
}

function testOf(verdict: SolutionVerdict): TestKey | null {
  return (verdict as Partial<WholeVerdict & { kind: "breaks" }>).test ?? null;
}

/** What failed, where it is a test's expectation and not one of Raft's invariants. */
function explain(found: ViolationVerdict): {
  readonly title: string | null;
  readonly message: string | null;
} {
  const test = testOf(found);
  const { expectation = null } = found as Partial<WholeVerdict & { kind: "breaks" }>;
  const failure = test === null ? null : text.failedTest(words.tests[test][language]);
  return expectation === null
    ? { title: null, message: failure }
    : { title: failure, message: words.expectations[expectation][language] };
}

async function watch(test: TestKey, show: (run: ShownRun) => void): Promise<void> {
  opening = test;
  try {
    show({
      fromStart: true,
      ...(await runMilestoneTest({
        code: { kind: "whole", source: savedCode.records.get(WHOLE)?.code ?? start, stage: milestone },
        test,
      })),
    });
  } finally {
    opening = null;
  }
}
</script>

<Workbench
  wide
  subject={{ key: WHOLE, start }}
  stage={milestone}
  name="raft"
  {searcher}
  names={wholeNames(language)}
  known={[]}
  {mistakes}
  {next}
  {savedCode}
  {text}
  sheetName={text.sideTests}
  {explain}
  onverdict={keep}>
  {#snippet head(query)}<TaskHead
      place={text.milestoneOf(milestone, MILESTONES.length)}
      steps={stepsWith(query)}
      at={milestone - 1}
      words={words.milestones[milestone][language]}
      {text} />{/snippet}
  {#snippet sheet(show)}<MilestoneSheet
      {milestone}
      {held}
      {failed}
      {opening}
      {words}
      {language}
      {text}
      onwatch={(test) => page.act(watch(test, show))} />{/snippet}
</Workbench>
