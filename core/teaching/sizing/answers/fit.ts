// Builds the answer to "Will it fit?". The verdict is for the cluster as described. Memory, disk and hardware
// are for the cluster with the advised flags.

import { type Advice, adviceFor, capacityFor, peakRangeOf, releasesCovered } from "../model/advice.ts";
import { capacityOf, FOREVER_SECONDS, limitOf } from "../model/capacity.ts";
import { type Description, statedValue } from "../model/description.ts";
import { HORIZON_SECONDS, keepsLongLog, raftLogBytes, WATCHER_BYTES } from "../model/footprint.ts";
import { assumesLoad } from "../model/guesses.ts";
import { EXAMPLE_MEMORY_GIB_MAX, exampleBytesOf } from "../model/hardware.ts";
import { printBytes, rounded } from "../model/quantities.ts";
import { PAGE_BYTES } from "../model/revision_size.ts";
import {
  ADVISED_QUOTA_BYTES_MAX,
  raisedRequestBytes,
  storageFlags,
  sumOver,
  totalWritesPerSecond,
  type Workload,
} from "../model/workload.ts";
import type { Fact, SizingAnswer } from "./answer.ts";
import type { AnswerStrings } from "./en.ts";

export interface FitAnswer extends SizingAnswer {
  /** Only the settings, if none make it fit. */
  readonly facts:
    & { readonly settings: Fact }
    & Partial<Record<"memory" | "disk" | "hardware" | "watchers", Fact>>;
  /** How far the figures can be trusted. */
  readonly caveat: string;
}

/** The largest workloads that the model was compared with on etcd. */
const MEASURED_MAX = {
  databaseBytes: 1e9,
  retentionSeconds: 3_600,
  valueBytes: 500e3,
  writesPerSecond: 1_000,
};

export function fitAnswer(description: Description, text: AnswerStrings): FitAnswer {
  const { workload } = description;
  const advice = adviceFor(description);
  const verdict = verdictOf(description, text);
  const isGuess = assumesLoad(description) && raisedRequestBytes(workload) === null && !isFullToday(workload);
  return {
    ...verdict,
    title: isGuess ? text.guesses.load(verdict.title) : verdict.title,
    facts: {
      settings: settingsFact(description, advice, text),
      ...machineFacts(description, advice, text),
      ...(advice.workload.watchers > 0 && { watchers: watchersFact(advice.workload, text) }),
    },
    caveat: caveatOf(workload, advice, text),
  };
}

const isFullToday = ({ todayBytes = 0, quotaBytes }: Workload) => todayBytes >= quotaBytes;

function verdictOf(
  description: Description,
  { fit: words, time, sentences }: AnswerStrings,
): SizingAnswer {
  const { workload } = description;
  const capacity = capacityFor(description), range = peakRangeOf(description);
  const { secondsUntilQuota, verdict } = capacity;
  const [live, peak, quota] = [
    printBytes(capacity.liveBytes),
    range ? words.range(printBytes(range.min), printBytes(range.max)) : printBytes(capacity.peakBytes),
    printBytes(workload.quotaBytes, 3),
  ];
  const keysMax = (load: Workload) => rounded(Math.floor(limitOf(load, "keys")));
  if (raisedRequestBytes(workload) !== null) {
    return { ...words.requestTooLarge, isBad: true };
  }
  if (isFullToday(workload)) {
    return { ...words.fullToday(printBytes(workload.todayBytes!), quota), isBad: true };
  }
  if (secondsUntilQuota === 0) {
    const answer = words.tooLarge(live, quota, keysMax({ ...workload, writesPerSecond: 0 }));
    return { ...answer, text: sentences([answer.text, range !== null && words.couldBe(peak)]), isBad: true };
  }
  if (secondsUntilQuota !== null) {
    const cause = workload.retention === "none"
      ? words.neverCompacted
      : words.wouldNeed(printBytes(capacity.neededBytes));
    return {
      ...words.full(time(secondsUntilQuota), quota),
      text: sentences([words.live(live), cause, range !== null && words.couldBe(peak)]),
      isBad: true,
    };
  }
  if (range !== null && range.max >= workload.quotaBytes) {
    return {
      ...words.exceeds(peak, quota),
      text: words.typical(printBytes(capacity.peakBytes)),
      isBad: true,
    };
  }
  const isCompacted = workload.retention !== "none";
  return {
    ...(verdict === "tight" ? words.tight(peak, quota) : words.fits(peak, quota, isCompacted)),
    text: range ? words.typical(printBytes(capacity.peakBytes)) : sentences([
      words.live(live),
      words.room(keysMax(workload), isCompacted ? rounded(limitOf(workload, "writesPerSecond")) : null),
    ]),
    isBad: verdict === "tight",
  };
}

function settingsFact(
  { workload, stated }: Description,
  { workload: advised, capacity }: Advice,
  { fit: words, time, sentences }: AnswerStrings,
): Fact {
  const { retention, quotaBytes } = advised;
  const split = workload.preset === "kubernetes" ? words.splitEvents : words.storeLess;
  if (capacity.verdict === "full") {
    return { title: split, text: sentences([words.neverFits(printBytes(quotaBytes, 3)), words.overAdvised]) };
  }
  const isRaised = quotaBytes > workload.quotaBytes;
  const isChanged = retention !== workload.retention;
  // An assumed retention is advice too, since etcd has none by default.
  const mayBeOff = workload.retention === "none" || statedValue(stated, "retention") === null;
  const history = typeof retention === "number" && (isChanged || mayBeOff) ? time(retention, 3) : null;
  const isTight = capacity.verdict === "tight";
  const quotaSentence = quotaBytes < workload.quotaBytes
    ? words.smallQuota(printBytes(quotaBytes, 3))
    : isRaised
    ? words.headroom
    : words.quotaEnough;
  const snapshotCount = advised.snapshotCount === workload.snapshotCount ? null : advised.snapshotCount;
  const kept = snapshotCount !== null ? words.shortenLog : isTight ? words.atLimit : null;
  return {
    title: kept !== null && history === null && !isRaised
      ? kept
      : words.settings(history, isRaised ? printBytes(quotaBytes) : null, mayBeOff),
    text: sentences([
      retention === "kubernetes" ? words.apiServerCompacts : mayBeOff && words.offByDefault,
      (isChanged || isRaised) && words.thenPeaks(printBytes(capacity.peakBytes)),
      ...(isTight ? [words.noHeadroom, split] : [quotaSentence]),
      quotaBytes > ADVISED_QUOTA_BYTES_MAX && words.overAdvised,
      snapshotCount !== null && words.raftLog(snapshotCount),
    ]),
    flags: storageFlags(advised),
  };
}

function machineFacts(
  description: Description,
  { needs, ...advice }: Advice,
  { fit: words, time, sentences }: AnswerStrings,
) {
  if (needs === null) return {};
  const releases = releasesCovered(description);
  const workload = { ...advice.workload, release: releases[0] };
  const { memoryBytes: { min, max }, machine } = needs;
  const logBytes = raftLogBytes(workload, HORIZON_SECONDS);
  const exampleBytes = exampleBytesOf(machine);
  const growsOn = raftLogBytes(workload, FOREVER_SECONDS) - logBytes > min / 2;
  return {
    memory: {
      title: words.memory(printBytes(min), printBytes(max), releases),
      text: sentences([
        words.memoryLimits,
        growsOn && words.logGrows(time(HORIZON_SECONDS), printBytes(logBytes - raftLogBytes(workload, 0))),
      ]),
    },
    disk: words.disk(printBytes(needs.volumeBytes, 4), printBytes(needs.diskBytes)),
    hardware: {
      title: machine.memoryGib > EXAMPLE_MEMORY_GIB_MAX
        ? words.beyondExamples(EXAMPLE_MEMORY_GIB_MAX)
        : words.machine(machine),
      text: machine.loadClass === "tiny" ? words.tinyLoad : sentences([
        capacityOf(workload).liveBytes > exampleBytes
          ? words.moreData(exampleBytes / 1e6)
          : words.loadClass(machine.loadClass),
        words.machineRule,
      ]),
    },
  };
}

function watchersFact(workload: Workload, { fit: words }: AnswerStrings): Fact {
  const { watchers } = workload;
  const bytesPerSecond = sumOver(
    workload,
    (keySet) => keySet.writesPerSecond * (keySet.keyBytes + keySet.valueBytes),
  );
  return words.watchers(
    watchers,
    printBytes(watchers * WATCHER_BYTES),
    printBytes(watchers * bytesPerSecond),
  );
}

function caveatOf(workload: Workload, advice: Advice, { fit: words, sentences }: AnswerStrings): string {
  const { retention, valueBytes, release } = workload;
  const peakBytes = Math.max(capacityOf(workload).peakBytes, advice.capacity.peakBytes);
  const beyond = [
    peakBytes > MEASURED_MAX.databaseBytes && words.beyond.database,
    typeof retention === "number" && retention > MEASURED_MAX.retentionSeconds && words.beyond.history,
    typeof retention === "object" && words.beyond.revisions,
    valueBytes > MEASURED_MAX.valueBytes && words.beyond.values,
    totalWritesPerSecond(workload) > MEASURED_MAX.writesPerSecond &&
    words.beyond.rate(MEASURED_MAX.writesPerSecond),
    !keepsLongLog(workload) && `etcd ${release}`,
  ].filter((what) => what !== false);
  return sentences([
    words.caveat,
    workload.preset !== "general" && words.roughPreset,
    valueBytes > PAGE_BYTES && words.largeValues,
    beyond.length > 0 && words.unmeasured(beyond),
  ]);
}
