// Judges the text of an account by what the clients were told, what the disks hold at the end, and the members'
// states, as drawn and as replayed from their inputs. It reads no trace event and no code of the account.

import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { entryLabel } from "#core/member/facts/entry_labels.ts";
import { recover } from "#core/member/wal/wal_reader.ts";
import type { Cluster } from "#workers/browser/cluster.ts";
import { check } from "./claims.ts";
import { headlineIn, type ReadLine, type ReadSection } from "./reading.ts";
import { type Deed, type History, isCommitted, member } from "./scene.ts";

export interface Visit {
  readonly cluster: Cluster;
  readonly deeds: Deed[];
  readonly frames: ClusterFrame[];
  /** Finished lines that changed. */
  readonly changed: string[];
  /** What came before is not judged. */
  sinceMs: number;
}

export async function judge(
  all: readonly ReadSection[],
  { cluster, deeds, frames, changed, sinceMs }: Visit,
) {
  const faults = changed.map((text) => `changed: ${text}`), claims = new Set<string>();
  const sections = all.filter(({ atMs }) => atMs >= sinceMs), lines = sections.flatMap(({ lines }) => lines);
  const moments = new Map<number, ClusterFrame>();
  const at = async (ms: number) => {
    const time = Math.max(cluster.kind === "run" ? Math.ceil(ms) : ms, cluster.span!.fromMs);
    if (!moments.has(time)) moments.set(time, await cluster.frameAt(time));
    return moments.get(time)!;
  };
  for (const { atMs, fromMs } of lines) await at(atMs), await at(fromMs);
  const history = await historyOf(cluster, [...moments.values(), ...frames]);
  // A leader that is deposed within the instant of its election shows in no state. Its votes are still checked.
  for (const { text, atMs } of lines) {
    const [, name, term] = /^(\w+) won term (\d+)/.exec(text) ?? [];
    if (name && (member(await at(atMs + Number(cluster.kind === "run")), name)?.view?.term ?? 0) > +term!) {
      history.leaders.add(`${name} ${term}`);
    }
  }

  // Each action has its heading, in order, and each line is in its place.
  const headed = sections.filter(({ title }) =>
    !/^The cluster (re)?started|started on an empty disk/.test(title)
  );
  const wrong = [...deeds, { title: "^$" }].findIndex(({ title }, at) =>
    !RegExp(title).test(headed[at]?.title ?? "")
  );
  if (wrong >= 0) {
    return { faults: [`heading ${wrong}: ${headed[wrong]?.title}, not ${deeds[wrong]?.title}`], claims };
  }
  const times = sections.flatMap((
    { atMs, title, lines },
  ) => [{ atMs, text: title }, ...lines.filter(({ isOpen }) => !isOpen)]);
  times.forEach(({ atMs, text }, at) =>
    atMs < (times[at - 1]?.atMs ?? 0) && faults.push(`misplaced: ${text}`)
  );

  const told = new Map<Deed, string[]>(deeds.map((deed) => [deed, []]));
  for (const section of sections) {
    const place = headed.findLastIndex((one) => sections.indexOf(one) <= sections.indexOf(section));
    for (const line of section.lines) {
      const named = deeds.slice(0, place + 1).find(({ subject }) => line.text.startsWith(`${subject}: `));
      const text = named ? line.text.slice(named.subject!.length + 2) : line.text;
      const isAnswer =
        /^(Committed|Got|Timed|Connection|The client|Refused|Lost|On a majority|Still|Done|\S+ (did not exist|took over|was already the leader))/
          .test(text);
      const deed = named ?? (isAnswer ? deeds[place] : undefined);
      if (deed) told.get(deed)!.push(text);
      else if (text.startsWith("The voters changed")) told.get(deeds[place]!)?.push(text);
      const [now, then] = [await at(line.atMs), await at(line.fromMs)];
      const first = Math.min(place, headed.findLastIndex(({ atMs }) => atMs < line.fromMs));
      const after = (from: number) => deeds.slice(Math.max(0, from), place + 1).map((one) => one.after);
      const scene = {
        line,
        now,
        then,
        deed,
        asked: headed[deeds.indexOf(deed!)]?.title ?? "",
        history,
        faults: [...after(place), now],
        faultsSince: [...after(first), then, now],
      };
      let wrong = check(text, scene, claims);
      // A simulated moment ends with its actions. The steps that they cause at that instant show in the next one.
      if (wrong.length > 0 && cluster.kind === "run" && line.atMs === section.atMs) {
        wrong = check(text, { ...scene, now: await at(line.atMs + 1) }, claims);
      }
      faults.push(...wrong.map((claim) => `false (${claim}): ${line.text} | ${line.why} ${line.parts}`));
    }
  }
  for (const frame of history.isSafe ? history.frames : []) {
    const headline = headlineIn(frame), [, term] = /A split vote\. .* term (\d+)/.exec(headline) ?? [];
    if ([...history.leaders].some((one) => one.endsWith(` ${term}`))) faults.push(`false: ${headline}`);
  }
  const missing = omissions({ lines, told, history, frames, sinceMs });
  return { faults: [...faults, ...missing.map((text) => `missing: ${text}`)], claims };
}

async function historyOf(cluster: Cluster, frames: readonly ClusterFrame[]): Promise<History> {
  const leaders = new Set<string>(), log: History["log"] = new Map();
  for (const { name, view } of frames.flatMap(({ members }) => members)) {
    if (view?.role === "leader") leaders.add(`${name} ${view.term}`);
    for (const cell of view?.log ?? []) {
      if (cell.index <= view!.commit && !log.has(cell.index)) log.set(cell.index, cell);
    }
  }
  for (const { name, view } of frames.at(-1)!.members.filter(({ view }) => view)) {
    if (!member(cluster.frame, name)) continue;
    const disk = recover(await cluster.diskImage(name), { identity: null, segmentBytesMax: 2 ** 26 });
    for (const entry of disk.kind === "recovered" ? disk.entries : []) {
      if (entry.index <= Math.min(view!.commit, view!.durableIndex)) {
        log.set(entry.index, { term: entry.term, label: entryLabel(entry, []) });
      }
    }
  }
  return {
    leaders,
    log,
    frames,
    startedMs: cluster.span!.startedMs ?? 0,
    isSafe: !cluster.frame.hasLostDisk,
  };
}

function omissions({ lines, told, history, frames, sinceMs }: {
  lines: readonly ReadLine[];
  told: Map<Deed, string[]>;
  history: History;
  frames: readonly ClusterFrame[];
  sinceMs: number;
}): string[] {
  const missing: string[] = [],
    count = (words: string) => lines.filter(({ text }) => RegExp(words).test(text)).length;
  const firstTerm = sinceMs === 0 ? 0 : Math.max(...frames[0]!.members.map(({ view }) => view?.term ?? 0));
  for (const [name, term] of [...history.leaders].map((one) => one.split(" "))) {
    if (history.isSafe && +term! > firstTerm && count(`^${name} won term ${term} `) !== 1) {
      missing.push(`${name} won ${term}`);
    }
  }
  for (const [at, frame] of frames.entries()) {
    for (const { name, state, view } of frames[at - 1]?.members ?? []) {
      const next = member(frame, name),
        hasLed = state === "running" && view?.role === "leader" && next?.state === "running";
      const hasSteppedDown = hasLed && next.view!.role !== "leader" &&
        next.view!.disk.writeCount >= view.disk.writeCount &&
        `${Object.values(next.view!.recovered)}` === `${Object.values(view.recovered)}`;
      if (hasSteppedDown && count(`^${name} (saw term \\d+ and )?stepped down`) === 0) {
        missing.push(`${name} stepped down`);
      }
      if (
        state === "running" && next?.state === "stopped" && next.why &&
        count(`^${name} (shut down|panicked)`) === 0
      ) missing.push(`${name} stopped`);
    }
  }
  for (const [{ subject, answer, written, title, after }, texts] of told) {
    const refused = after.members.find(({ name, state }) =>
      state === "refused" && title.includes("restart") && title.endsWith(name)
    );
    if (refused && count(`^${refused.name} refused to start`) === 0) missing.push(`${refused.name} refused`);
    if (subject === undefined) continue;
    const [first = ""] = texts, isWaiting = first.startsWith("Still waiting");
    const expected = answer === undefined
      ? /^(Still waiting|Connection (lost|refused))/
      : answer.startsWith("ok")
      ? /^(Committed in|Got|Done|The voters changed|\S+ (did not exist|took over|was already the leader))/
      : /stopped before|connection (lost|refused)/.test(answer)
      ? /^Connection (lost|refused)/
      : /timed out|deadline exceeded/.test(answer)
      ? /^(Timed out|The client gave up)/
      : /^Refused/;
    if (!texts.some((text) => expected.test(text))) {
      missing.push(`the answer to ${subject}, ${answer}; told: ${texts}`);
    }
    if (written === undefined || !history.isSafe || isWaiting) continue;
    if (isCommitted(history, written) && !/ommitted/.test(`${texts}`)) {
      missing.push(`the commit of ${written}`);
    }
    const last = frames.at(-1)!,
      isLed = last.members.some(({ state, view }) =>
        state === "running" && view?.role === "leader" && view.commit === view.lastIndex
      );
    const isGone = isLed &&
      last.members.every(({ state, view }) =>
        state === "running" && !view!.log.some(({ label }) => label === written)
      );
    if (isGone && !last.former?.length && /copy on [1-9]/.test(first) && texts.length < 2) {
      missing.push(`the loss of ${written}`);
    }
  }
  return missing;
}
