<script lang="ts">
// The drawing of a step with a cluster. From top to bottom: clients, members, logs and stores. Each layer keeps its
// height throughout the step, so the controls under it stay where they are.
import type { ElectionLine } from "#core/cluster/account/lines.ts";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import type { LessonStep } from "#core/teaching/lessons/mod.ts";
import type { Scene } from "#core/teaching/lessons/scene/scene.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { Snippet } from "svelte";
import type { LearnStrings } from "../en.ts";
import type { LessonSession } from "../lesson_session.svelte.ts";
import { logRowCount } from "./compact.ts";
import { isLost } from "./groups.ts";
import { atTheVote, logTable, unawareOfCommit } from "./log_table.ts";
import MemberRow from "./MemberRow.svelte";
import RowClients from "./RowClients.svelte";
import RowDatabases from "./RowDatabases.svelte";
import RowFlights from "./RowFlights.svelte";
import RowLogs from "./RowLogs.svelte";
import type { ClientChoice } from "./RowMember.svelte";
import RowStores from "./RowStores.svelte";
import type { SceneLayout } from "./scene_layout.ts";

interface Props {
  readonly lessonSession: LessonSession;
  readonly step: LessonStep;
  readonly scene: Scene;
  readonly layout: SceneLayout;
  readonly ballot: readonly ElectionLine[];
  readonly choice?: ClientChoice | null;
  readonly text: LearnStrings;
  /** The buttons or labels that point at the drawing. The logs' legend comes after them, not in between. */
  readonly children: Snippet;
}
let { lessonSession, step, scene, layout, ballot, choice = null, text, children }: Props = $props();
const page = getPage();

const { frame } = $derived(scene);
const { shows } = $derived(step);
const { film, figures } = $derived(lessonSession);
const { attempt, phase, startMs, hasStrayed } = $derived(lessonSession.view);
const isolated = $derived(
  attempt?.position.members.filter(({ isIsolated }) => isIsolated).map(({ id }) => id),
);
const table = $derived.by(() => {
  if (shows.logs === null) return null;
  const election = ballot[0]?.outcome;
  return logTable(attempt && election ? atTheVote(frame, election) : frame, {
    // The reader's own actions can add entries anywhere.
    ...(hasStrayed ? { from: null, to: null } : shows.logs),
    rowCount: logRowCount(step),
    election: film.shot ? undefined : election,
    subject: attempt?.write?.index,
  });
});
/** Which writes are lost is known only in the end. */
const acknowledged = $derived(phase === "revealed" ? figures.acknowledged : new Set<string>());
/** Explains the least obvious thing in the logs. */
const key = $derived.by(() => {
  const slots = table?.logs.flatMap(({ slots }) => slots) ?? [];
  const cells = slots.flatMap((slot) => (slot.kind === "entry" ? slot.cell : []));
  if (film.shot) return "";
  if (cells.some((cell) => isLost(frame, cell, acknowledged))) return text.scene.key.lost;
  if (slots.some(({ kind }) => kind === "snapshot")) return page.text.matrix.signs.snapshot;
  if (slots.some(({ kind }) => kind === "fold")) return page.text.matrix.signs.fold;
  // Beside the conclusion, a small screen has room only for the rare signs.
  if (phase === "revealed" && layout.isCompact && shows.keys.length > 1) return "";
  if (cells.some(({ safety }) => safety === "disk")) {
    const names = unawareOfCommit(table!).map((id) => memberNameOf(frame, id));
    return names.length > 0 ? text.scene.key.unaware(names) : text.scene.key.dashed;
  }
  return cells.some(({ internal }) => internal?.kind === "noOp") ? text.scene.key.noOp : "";
});
</script>

<div class="layers flex-column no-shrink" data-scene>
  {#if shows.clients}<RowClients
      {scene}
      ready={shows.clients}
      showsTimes={step.showsTimes}
      isMoving={film.shot !== null}
      {layout}
      text={text.scene} />{/if}
  <MemberRow
    {frame}
    {layout}
    {ballot}
    {choice}
    steppedDown={scene.steppedDown}
    isolated={isolated ?? []}
    isPlain={step.showsServers}
    hasMenus={step.moves === null}
    {text}>
    <RowFlights {scene} {film} {startMs} isPlain={step.showsServers} {layout} text={text.scene} />
  </MemberRow>
  {#if table}<RowLogs {table} {frame} {acknowledged} {layout} {text} />{/if}
  <RowStores {scene} {step} {layout} text={text.scene} />
  {#if shows.gauge === "database"}<RowDatabases {scene} {layout} text={text.picture} />{/if}
</div>
{@render children()}
{#if table && (key || phase !== "revealed")}<p
    class="key muted no-shrink"
    style:margin-left="{layout.firstSlotLeft}px">
    {key}
  </p>{/if}

<style>
.layers {
  isolation: isolate;
}
.key {
  min-height: 1.4em;
  margin-top: var(--s-2);
  font-size: max(0.82em, var(--t-2xs));
  line-height: 1.4;
}
</style>
