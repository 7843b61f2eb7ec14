// Reads a cluster without changing it: tables and sentences for `members`, `log`, `member`, `events`,
// `history`.

import { spelledRole } from "#core/cluster/frame/reading.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { EntrySafety, LogCell, MemberView } from "#core/member/view/view.ts";
import type { TraceEvent } from "#core/member/trace.ts";
import type { Arguments } from "./arguments.ts";
import { outcomeText, requestText } from "./client_words.ts";
import { readMember } from "./action_words.ts";
import { sentenceOf } from "#core/cluster/sentences/sentences.ts";
import { ENGLISH } from "#core/cluster/sentences/sentences_en.ts";
import { CHINESE } from "#core/cluster/sentences/sentences_zh.ts";
import { suggestion } from "../scenario_error.ts";
import type { ScriptCluster } from "../script_cluster.ts";
import { textTable } from "../text_table.ts";

export const SHOW_USAGES = {
  members: "members",
  log: "log [<member>…] [last=8]",
  member: "member <member>",
  events: "events [kind=role,voteCast,…|all] [of=<member>] [last=20] [since=<duration>] [language=en|zh]",
  history: "history",
  links: "links",
  sites: "sites",
} as const;

const LOG_LAST = 8;
const EVENTS_LAST = 20;

/** A line for each member; for a member that does not run, only its state. */
export function showMembers(cluster: ScriptCluster): string {
  const rows = cluster.members().map((id) => {
    const { state } = cluster.sim.member(id);
    const name = cluster.names.shown(id);
    const view = cluster.sim.view(id);
    if (!view) return [name, state];
    const { role, term, commit, applied, lastIndex, kvHash } = view;
    return [name, state === "paused" ? `paused ${spelledRole(role)}` : spelledRole(role)].concat(
      [term, commit, applied, lastIndex].map(String),
      kvHash,
    );
  });
  return textTable([["name", "role", "term", "commit", "applied", "last", "hash"], ...rows]);
}

const MARKS: Readonly<Record<EntrySafety, string>> = { memory: "~", disk: "-", committed: "+", applied: "*" };

/** Rows of cells `term:label`, each with a mark for how safe the entry is in the member's own view. */
export function showLog(args: Arguments, cluster: ScriptCluster): string {
  const last = args.namedNumber("last", LOG_LAST);
  const words = args.rest();
  const ids = words.length > 0 ? words.map((word) => readMember(args, cluster, word)) : cluster.members();
  const views = ids.map((id) => [id, cluster.sim.view(id)] as const);
  const newest = Math.max(0, ...views.map(([, view]) => view?.lastIndex ?? 0));
  const from = Math.max(1, newest - last + 1);
  const indexes = Array.from({ length: newest - from + 1 }, (_, i) => from + i);
  const rows = views.map(([id, view]) => [
    cluster.names.shown(id),
    ...(view ? indexes.map((index) => cellText(view, index)) : ["not running"]),
  ]);
  const legend = "~ in memory  - on disk  + committed  * applied";
  return `${textTable([["", ...indexes.map(String)], ...rows])}\n${legend}`;
}

function cellText(view: MemberView, index: number): string {
  const cell: LogCell | undefined = view.log.find((cell) => cell.index === index);
  if (cell) return `${cell.term}:${cell.label.replace(/\binfra(?=[1-9])/g, "n")} ${MARKS[cell.safety]}`;
  return index < view.firstIndex ? "(compacted)" : "";
}

/** The state of one member in detail. */
export function showMember(id: MemberId, cluster: ScriptCluster): string {
  const { state, why } = cluster.sim.member(id);
  const view = cluster.sim.view(id);
  const named = `${cluster.names.shown(id)} (${id})`;
  if (!view) return `${named}: ${state}${why === null ? "" : `: ${cluster.names.shownIn(why)}`}`;
  const name = (other: MemberId | null) => (other === null ? "nobody" : cluster.names.shown(other));
  const { timer, recovered } = view;
  const lines = [
    `${named}: ${state === "paused" ? "paused " : ""}${spelledRole(view.role)} in term ${view.term}`,
    `leader ${name(view.leader)}, vote ${
      name(view.votedFor)
    }, timer ${timer.elapsedTicks} of ${timer.deadlineTicks} ticks`,
    `log ${view.firstIndex} to ${view.lastIndex}, on disk to ${view.durableIndex}, committed to ${view.commit}, ` +
    `applied to ${view.applied}, snapshot at ${view.snapshotIndex}`,
    `keys ${view.keyCount} at revision ${view.revision}, compacted to ${
      Math.max(0, view.compactRevision)
    }, ` +
    `hash ${view.kvHash}`,
    `read at its start: ${recovered.entryCount} entries, snapshot at ${recovered.snapshotIndex}, ` +
    `torn ${recovered.tornBytes} bytes`,
  ];
  for (const { peer, state, match, next, paused } of view.progress) {
    lines.push(`peer ${name(peer)}: ${state} match ${match} next ${next}${paused ? " paused" : ""}`);
  }
  return lines.join("\n");
}

/** The kinds of events that are shown by default. */
const DEFAULT_KINDS: readonly TraceEvent["kind"][] = [
  "role",
  "voteCast",
  "voteCounted",
  "overwritten",
  "recovered",
  "snapshot",
  "refused",
  "stopped",
];

export const EVENT_KINDS: readonly TraceEvent["kind"][] = [
  ...DEFAULT_KINDS,
  "electionTimer",
  "appended",
  "progress",
  "committed",
  "config",
  "writeIssued",
  "writeDurable",
  "promised",
  "applied",
  "requested",
  "responded",
];

/** The newest events, a sentence each. */
export function showEvents(args: Arguments, cluster: ScriptCluster): string {
  const kinds = readKinds(args);
  const last = args.namedNumber("last", EVENTS_LAST);
  const sinceMs = args.namedDuration("since", 0);
  const language = args.namedChoice("language", ["en", "zh"], "en") === "en" ? ENGLISH : CHINESE;
  const of = args.named("of");
  const member = of === null ? null : readMember(args, cluster, of);
  const nameOf = (id: MemberId) => cluster.names.shown(id);
  const chosen = cluster.journal.events.filter((entry) =>
    kinds.includes(entry.event.kind) && (member === null || entry.member === member) && entry.atMs >= sinceMs
  ).slice(-last);
  if (chosen.length === 0) return "none";
  return textTable(
    chosen.map((entry) => [`${entry.atMs}ms`, sentenceOf(cluster.journal.describe(entry, nameOf), language)]),
  );
}

function readKinds(args: Arguments): readonly string[] {
  const text = args.named("kind");
  if (text === null) return DEFAULT_KINDS;
  if (text === "all") return EVENT_KINDS;
  const kinds = text.split(",");
  for (const kind of kinds) readKind(kind, args);
  return kinds;
}

export function readKind(text: string, args: Arguments): TraceEvent["kind"] {
  const found = EVENT_KINDS.find((kind) => kind === text);
  return found ?? args.fail(`there is no event "${text}"${suggestion(text, EVENT_KINDS)}`);
}

/** Every client's request: its time, its member, its words and its outcome. */
export function showHistory(cluster: ScriptCluster): string {
  const { operations } = cluster.journal.history;
  if (operations.length === 0) return "none";
  return textTable(
    operations.map((operation, place) => [
      `#${place + 1}`,
      `${operation.invokedAtMs}ms..${operation.returnedAtMs === null ? "" : `${operation.returnedAtMs}ms`}`,
      cluster.names.shown(operation.member),
      requestText(operation.request),
      outcomeText(operation).replaceAll("\n", ", "),
    ]),
  );
}

/** The directions in which links are cut. */
export function showLinks(cluster: ScriptCluster): string {
  const cuts = cluster.sim.network.cuts();
  if (cuts.length === 0) return "all open";
  return cuts.map(([from, to]) => `${cluster.names.shown(from)} to ${cluster.names.shown(to)}: cut`).sort()
    .join(
      "\n",
    );
}
