<script lang="ts">
// Tells a screen reader what happens in the run on the stage, whichever panels are open. After a jump to another
// run or time, the headline sums up where it has led.
import { onDestroy, untrack } from "svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { enqueue, withdraw } from "#web/kit/announcer.ts";
import Spoken from "#web/kit/Spoken.svelte";
import { plain } from "#web/text/rich.ts";
import type { Moment } from "../model/moment.ts";
import { News } from "../parts/account/news.ts";
import { headlineOf } from "../parts/headline/headline.ts";
import { stepHeadline } from "../parts/headline/step_headline.ts";
import { stormHeadline } from "../parts/headline/storm_headline.ts";
import { getChapters } from "../state/chapters.svelte.ts";
import { getSession } from "../state/session.ts";
import { phrasing } from "../text/account/phrasing.ts";

const page = getPage();
const { display, load, stageLock, stories } = getSession();
const chapters = getChapters();
const phrases = $derived(phrasing(page, chapters.nameOf));
const news = new News();
let previous: Moment | null = null;
let previousStep = "";
let hasJumped = false;

const loadSummary = $derived.by(() => {
  if (load.running) return "";
  return untrack(() => {
    const counts = previous && chapters.account.sections.findLast((one) => one.counts)?.counts;
    return counts ? phrases.words.labels.loadEnded(phrases.words.counts(counts)) : "";
  });
});

function takeNews() {
  const reachedId = chapters.account.sections.at(-1)?.id ?? 0;
  const sections = chapters.all.flatMap((one) => one.sections).filter(({ id }) => id <= reachedId);
  return news.take(sections, display.moment.pastMs ?? Infinity);
}

function isJump(from: Moment, to: Moment): boolean {
  // An action in the past goes on in a branch.
  if (to.lane !== from.lane) return to.lane.parent !== from.lane;
  if (to.pastMs === from.pastMs) return false;
  return to.frame.clock.paused || (to.pastMs ?? Infinity) < (from.pastMs ?? Infinity);
}

function speaker(): readonly string[] {
  if (display.isVacant) return [];
  const items = takeNews();
  if (stageLock.overlay.hidesQuorum) return [];
  const told = news.phrase(items, phrases, performance.now());
  // A story has its own words in place of the headline.
  if (stories.current) return told;

  const step = plain(stepHeadline(display.step, chapters, page) ?? []);
  const isNewStep = step !== previousStep && !told.includes(step);
  const needsSummary = hasJumped;
  previousStep = step;
  hasJumped = false;
  if (step !== "") return isNewStep ? [step, ...told] : told;

  const storm = stormHeadline(display.moment, chapters.account, phrases.words);
  const { lines } = storm ?? headlineOf(display.frame, page.text);
  const headline = lines.map(plain).join(" ");
  // The account names each new leader, but not what the sides of a partition can do.
  // In the past, a storm's line comes only at its end.
  const isPastStorm = storm !== null && display.moment.pastMs !== null;
  const addsToAccount = lines.length > 1 || isPastStorm || (display.isReal && display.leader === null);
  const isNew = addsToAccount && news.isUnsaid(headline);
  return isNew || needsSummary ? [...told, headline] : told;
}

// What happened under the previous address is not news here.
$effect(() => {
  void page.router.scope;
  previous = null;
});
$effect(() => {
  if (display.isVacant) return;
  const { moment } = display;
  void [display.step, page.router.scope];
  if (previous === null || isJump(previous, moment)) {
    untrack(takeNews);
    hasJumped = true;
  }
  previous = moment;
  // The summary follows what caused the jump, such as "Undone".
  enqueue(speaker, hasJumped ? "comment" : "news");
});
onDestroy(() => withdraw(speaker));
</script>

<Spoken text={loadSummary} />
