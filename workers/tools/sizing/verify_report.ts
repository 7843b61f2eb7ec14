// Prints what `sizing --verify` measures beside what the table predicts, row by row.

import { padded, widthOf } from "../cli/columns.ts";
import type { Language } from "#core/base/language.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { secondsRange } from "#core/teaching/sizing/answers/answer.ts";
import type { AnswerStrings } from "#core/teaching/sizing/answers/en.ts";
import type { SheetText } from "#core/teaching/sizing/answers/sheet_en.ts";
import { lossName } from "#core/teaching/sizing/losses.ts";
import { clientTable } from "#core/teaching/sizing/model/client_view.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { printMs } from "#core/teaching/sizing/model/quantities.ts";
import type { Recommendation } from "#core/teaching/sizing/model/result.ts";
import { assumedFlags } from "#core/teaching/sizing/real_commands.ts";
import { isWorthShowing } from "#core/teaching/sizing/tolerance_table.ts";
import { lossLabel } from "#core/teaching/sizing/verdict.ts";
import { FLOTILLA_VERSION } from "../../deno/version.ts";
import { ClusterError, type LocalCluster } from "../local_cluster/managed/local_cluster.ts";
import { callMember } from "../local_cluster/client/member_calls.ts";
import { startTemporaryCluster } from "../local_cluster/managed/temporary_cluster.ts";
import { bySiteName, resultJson } from "./json.ts";
import { type MeasuredRow, type Timing, Trial } from "./verify.ts";

const EN = {
  begin: (placement: string, flags: string) =>
    `Starting ${placement} with ${flags}. A row can take half a minute.`,
  server: (server: string) =>
    `The members run ${server}.\n` +
    "Each row shows measured (predicted): the write latency in ms through each site's own members.",
  leader: (site: string) => `leader in ${site}`,
  pause: "pause",
  agree: "In every row, the predicted sites are served.",
  differ: (count: number) => `The cluster did not behave as predicted in ${count} of the rows, marked ≠.`,
  latencies: (near: number, all: number) =>
    `${near} of ${all} latencies are within 20% or 5 ms of the prediction.`,
  pauses: (inside: number, all: number) =>
    `${inside} of ${all} failover pauses are inside the predicted range.`,
  overhead: (ms: string, fsyncMs: number) =>
    `A put without network delays takes about ${ms} ms here. The latencies count your ${fsyncMs} ms fsync in its place.`,
};
const ZH: typeof EN = {
  begin: (placement, flags) => `正在以 ${flags} 启动 ${placement}，每行可能需要半分钟。`,
  server: (server) =>
    `成员运行的是 ${server}。\n各行依次是实测值（预测值）：经各站点自己的成员写入的时延，单位 ms。`,
  leader: (site) => `领导者在 ${site}`,
  pause: "停顿",
  agree: "每一行中能提供服务的站点都与预测一致。",
  differ: (count) => `有 ${count} 行与预测不符，已用 ≠ 标出。`,
  latencies: (near, all) => `${all} 个时延中有 ${near} 个误差在 20% 或 5 ms 以内。`,
  pauses: (inside, all) => `${all} 次故障转移停顿中有 ${inside} 次在预测范围内。`,
  overhead: (ms, fsyncMs) =>
    `本机不加网络延迟时一次写入约 ${ms} ms；上面的时延已把它换成你的 fsync 耗时 ${fsyncMs} ms。`,
};

export interface RunOptions {
  readonly etcd: string | null;
  readonly json: boolean;
  readonly lang: Language;
}

/**
 * @returns the exit code.
 * @throws ClusterError
 */
export async function verify(
  answer: Recommendation,
  sheetText: SheetText,
  { etcd, json, lang }: RunOptions,
): Promise<number> {
  const { description } = answer, { placement } = description, text = sheetText.answers;
  const words = lang === "zh" ? ZH : EN;
  const nameOf = (site: number) => placement.sites[site]!.name;
  const rows = clientTable(description).filter(({ loss }) =>
    json || isWorthShowing(loss, placement.sites.length)
  );
  const labels = rows.map(({ loss }) => lossLabel(loss, nameOf, text.tolerance));
  const width = Math.max(...labels.map((label) => widthOf(label)));
  const say = json ? console.error : console.log;
  const flags = assumedFlags(placement);
  say(words.begin(printPlacement(placement), flags.join(" ")));

  await using cluster = await startTemporaryCluster(placement, { etcd, flags, onWait: console.error });
  const server = await serverOf(cluster, etcd);
  say(`${words.server(`${server.name} ${server.version}`)}\n`);
  const results: MeasuredRow[] = [];
  for (const [index, row] of rows.entries()) {
    const result = await new Trial(cluster, description, row).measure({ triesEveryLeader: json });
    const label = padded(labels[index]!, width);
    say(
      [
        `${results.push(result)}/${rows.length}`.padStart(5),
        label,
        ...cellsOf(result, { description, text, words }),
      ].join("  "),
    );
  }
  say(`\n${summaryOf(results, description, words).join("\n")}`);
  if (json) {
    const measured = results.map(({ row, writes, leader, pauseMs, clients, latencyMs }) => ({
      loss: lossName(row.loss, nameOf),
      writes,
      latencyMs: bySiteName(description, latencyMs),
      leader: leader === null ? null : nameOf(leader),
      clients: bySiteName(description, clients),
      pauseMs,
    }));
    console.log(JSON.stringify({ ...resultJson(answer, sheetText), server, measured }, null, 2));
  }
  return results.every(agrees) ? 0 : 1;
}

/** Flotilla's members report the etcd release that they imitate, so their own version is the package's. */
async function serverOf(
  cluster: LocalCluster,
  etcd: string | null,
): Promise<{ name: string; version: string }> {
  if (etcd === null) return { name: "Flotilla", version: FLOTILLA_VERSION };
  const status = await callMember(cluster.members[0]!.clientUrl, "/v3/maintenance/status", {});
  if (typeof status.version !== "string") throw new ClusterError(`${etcd} does not report its version`);
  return { name: "etcd", version: status.version };
}

/**
 * A busy machine can make a write slow. It cannot change who is served, or make a write faster than its
 * trips.
 */
export function agrees({ row, writes, clients }: MeasuredRow): boolean {
  return writes === row.writes && clients.every((timing, site) => {
    if (timing === null) return true;
    const { measured, predicted } = timing, service = row.clients[site];
    const isExpected = service === "depends" ? predicted !== null : typeof service !== "string";
    if (measured === null) return !isExpected;
    return isExpected && predicted !== null && measured >= predicted - toleranceMs(predicted);
  });
}

function cellsOf(
  result: MeasuredRow,
  { description, text, words }: { description: Description; text: AnswerStrings; words: typeof EN },
): string[] {
  const { row, writes, leader, clients, pauseMs } = result;
  const { placement: { sites }, fsyncMs } = description;
  const outcome = (writes: boolean) => writes ? text.tolerance.continue : text.tolerance.stop;
  const latency = (ms: number | null) =>
    ms === null ? text.survival.service["not-served"] : printMs(ms + fsyncMs);
  const sign = agrees(result) ? "=" : "≠";
  if (leader === null || !row.writes) return [`${sign} ${outcome(writes)} (${outcome(row.writes)})`];
  return [
    `${sign} ${words.leader(sites[leader]!.name)}`,
    ...clients.flatMap((timing, site) =>
      timing ? `${sites[site]!.name} ${latency(networkMs(timing))} (${latency(timing.predicted)})` : []
    ),
    ...(pauseMs === null
      ? []
      : [`${words.pause} ${(pauseMs / 1e3).toFixed(1)} s (${row.pauseMs ? secondsRange(row.pauseMs) : 0})`]),
  ];
}

function summaryOf(results: readonly MeasuredRow[], { fsyncMs }: Description, words: typeof EN): string[] {
  const wrongCount = results.filter((result) => !agrees(result)).length;
  const timings = results.flatMap(({ clients }) =>
    clients.flatMap((timing) => timing?.predicted == null ? [] : [timing])
  );
  const near = timings.filter((timing) =>
    Math.abs((networkMs(timing) ?? Infinity) - timing.predicted!) <= toleranceMs(timing.predicted!)
  );
  const pauses = results.flatMap(({ pauseMs, row: { pauseMs: range } }) =>
    pauseMs === null ? [] : [range !== null && pauseMs >= range.min && pauseMs <= range.max]
  );
  const overheads = timings.flatMap(({ overhead }) => overhead ?? []).sort((a, b) => a - b);
  return [
    wrongCount === 0 ? words.agree : words.differ(wrongCount),
    words.latencies(near.length, timings.length),
    ...(pauses.length > 0 ? [words.pauses(pauses.filter(Boolean).length, pauses.length)] : []),
    ...(overheads.length > 0 ? [words.overhead(printMs(overheads[overheads.length >> 1]!), fsyncMs)] : []),
  ];
}

function networkMs({ measured, overhead }: Timing): number | null {
  return measured === null ? null : Math.max(0, measured - (overhead ?? 0));
}

function toleranceMs(predictedMs: number): number {
  return Math.max(5, predictedMs / 5);
}
