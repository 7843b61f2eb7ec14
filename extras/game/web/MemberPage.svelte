<script lang="ts">
// "Be a member": the visitor decides for one member, round after round. `#/play/missing-write?a=yyy.yny.y` is
// a game.
import { onDestroy, tick, untrack } from "svelte";
import { gradeAnswer } from "../core/question.ts";
import { ROUND_NAMES, type RoundName } from "../core/rounds.ts";
import { seatName } from "../core/scene.ts";
import { hashOf } from "#web/addresses/place.ts";
import { valuesIn } from "#web/addresses/address_form.ts";
import { GAME_PARSERS } from "./address_form.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { PlayStrings } from "./en.ts";
import Icon from "#web/kit/Icon.svelte";
import TopBarContent from "#web/shell/TopBarContent.svelte";
import KnownRing from "./KnownRing.svelte";
import LogRows from "./LogRows.svelte";
import { answersText, MemberGame, playedRound, readAnswers } from "./member_game.svelte.ts";
import { PLAN, playHash } from "./addresses.ts";
import QuestionCard from "./QuestionCard.svelte";
import RoundBar from "./RoundBar.svelte";
import RoundEnd from "./RoundEnd.svelte";

let { text }: { readonly text: PlayStrings } = $props();
const page = getPage();
const { router } = page;
const play = new MemberGame();
onDestroy(() => play.close());
let main: HTMLElement | undefined = $state();

const query = $derived(
  new URLSearchParams(answersText(play.answers) ? { a: answersText(play.answers) } : {}),
);
const hashOfRound = (round: RoundName): string => playHash(round, query);
const number = $derived(ROUND_NAMES.indexOf(play.round) + 1);
const own = $derived(play.scene.members[play.seat - 1]!);
const rounds = ROUND_NAMES.map((round) => {
  // A round is replayed only when its own answers change.
  const answers = $derived(play.answers[round] ?? "");
  const game = $derived(answers === "" ? null : playedRound(round, answers));
  return () => game;
});
const played = $derived(rounds.map((gameOf) => gameOf()));
// The current round's marker must not reveal its outcome early.
const states = $derived(
  played.map((game, at) => {
    if (!game?.isOver || (at + 1 === number && play.phase !== "over")) return "open";
    return game.harm === null ? "kept" : "harmed";
  }),
);
const following = $derived(
  [...ROUND_NAMES.slice(number), ...ROUND_NAMES].find(
    (round) => states[ROUND_NAMES.indexOf(round)] === "open",
  ),
);
const summary = $derived.by(() => {
  const answers = played.flatMap((game) => game?.answers ?? []);
  const rightCount = answers.filter(({ question, yes }) => gradeAnswer(question, yes) === "right").length;
  return text.summary(
    states.filter((state) => state === "kept").length,
    states.length,
    rightCount,
    answers.length,
  );
});

$effect.pre(() => {
  const { path, query } = router.place;
  const round = ROUND_NAMES.find((name) => name === path[0]) ?? ROUND_NAMES[0]!;
  untrack(() => play.open(round, valuesIn(query, GAME_PARSERS).a ?? readAnswers(null)));
});
$effect(() => router.scope.keepQuery(query));
// The clicked button is gone, so move the focus to the new heading for screen readers.
$effect(() => {
  void play.question;
  if (play.phase !== "asked" && play.phase !== "over") return;
  void tick().then(() => {
    main?.parentElement?.scrollTo(0, 0);
    if (!page.paletteOpen) main?.querySelector("h2")?.focus({ preventScroll: true });
  });
});
</script>

<div class="page page-layout">
  {#if !page.phone}<TopBarContent>
      <span class="ellipsis size-md sub">{text.youAre(seatName(play.seat))}</span>
    </TopBarContent>{/if}
  <div class="game columns">
    <main class="columns gap-24" bind:this={main} data-phase={play.phase}>
      <h1 class="visually-hidden">{text.title}</h1>
      {#if play.phase === "over"}
        <RoundEnd game={play.game} seat={play.seat} {text} ontakeback={(count) => play.takeBack(count)}>
          {#if following}
            <a class="btn big primary" data-next href={hashOfRound(following)}>{text.next}</a>
          {:else}
            <p data-summary>{summary}</p>
            <a class="btn big primary" href={hashOf("write")}>{text.toWrite}</a>
            <a class="btn big" href={playHash(PLAN)}>{text.toClass}</a>
          {/if}
        </RoundEnd>
      {:else}
        <div class="panel float">
          {#if play.question}
            {#key play.question}<QuestionCard
                question={play.question}
                {text}
                onanswer={(yes) => play.answer(yes)} />{/key}
          {:else if play.phase === "ready"}
            <p class="state">{text.roundOf(number, ROUND_NAMES.length)}</p>
            <h2>{text.rounds[play.round].title}</h2>
            {#if number === 1}{#each text.primer as line (line)}<p class="sub">{line}</p>{/each}{/if}
            <p>{text.rounds[play.round].lede} <b>{text.youAre(seatName(play.seat))}</b></p>
            {#if own.log.length > 0}<LogRows
                rows={[{ seat: play.seat, cells: own.log }]}
                own={play.seat}
                {text} />{/if}
            <button type="button" class="btn big primary" data-start onclick={() => play.start()}>
              <Icon name="play" />{text.start}
            </button>
            {#if number === 1}<a class="class size-md" href={playHash(PLAN)}>{text.toClass}</a>{/if}
          {:else}
            <p class="state"><span class="chip"><Icon name="play" size={12} />{text.running}</span></p>
            <h2 class="sub">{text.nothing}</h2>
            <p>{text.own(own)}</p>
            <LogRows rows={[{ seat: play.seat, cells: own.log }]} own={play.seat} {text} />
          {/if}
        </div>
        <div class="known size-md vstack">
          <KnownRing
            scene={play.scene}
            aheadMs={play.aheadMs}
            seat={play.seat}
            heard={play.heard}
            question={play.question}
            {text} />
          <p class="sub">{text.onlyKnown(seatName(play.seat))}</p>
        </div>
      {/if}
    </main>
    <RoundBar {play} {states} {hashOfRound} {text} />
  </div>
</div>

<style>
.game {
  grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
}
main {
  grid-template: minmax(0, 1fr) / minmax(0, 504px) minmax(40%, 1fr);
  padding: var(--s-20) var(--s-24);
}
main :global(.panel) {
  display: grid;
  align-self: start;
  gap: var(--s-12);
  max-height: 100%;
  padding: var(--s-16) var(--s-24);
  overflow: auto;
  font-size: var(--t-lg);
  line-height: var(--lh-lg);
}
main :global(h2) {
  font-size: var(--t-3xl);
  line-height: 1.18;
  letter-spacing: -0.02em;
  text-wrap: balance;
}
main :global(h2:lang(zh)) {
  line-height: 1.35;
  letter-spacing: 0;
}
main :global(h3) {
  color: var(--ink-3);
  font-size: var(--t-md);
}
main :global(.state) {
  display: flex;
  align-items: center;
  gap: var(--s-8);
  min-height: 24px;
  color: var(--ink-3);
  font-size: var(--t-md);
}
.class {
  justify-self: start;
  line-height: var(--hit);
}
.known {
  grid-template-rows: minmax(0, 1fr) auto;
  text-align: right;
}
@media (min-width: 800px) and (max-height: 879.9px) {
  main {
    padding-block: var(--s-12);
  }
  main :global(.panel) {
    gap: var(--s-8);
    padding-block: var(--s-12);
    font-size: var(--t-md);
    line-height: var(--lh-md);
    --box-height: 2.1em;
    --answer-height: 48px;
  }
  main :global(h2) {
    font-size: var(--t-head);
  }
}
@media (max-width: 799.9px) {
  .game {
    display: block;
    overflow: auto;
  }
  main {
    grid-template: auto / minmax(0, 1fr);
    padding: var(--s-16);
  }
  main :global(.panel) {
    max-height: none;
    padding: 0;
    overflow: visible;
    border: 0;
    background: none;
    box-shadow: none;
    --raised: var(--panel);
  }
  main :global(h2) {
    font-size: var(--t-2xl);
  }
  .known {
    grid-template-rows: auto auto;
    margin: 0 -16px;
    text-align: center;
    --label-scale: 1.35;
  }
}
</style>
