// `sizing --measure`: runs the workload on real etcd, and prints its sizes beside the model's.

import { placementOf } from "#core/cluster/sites/placement.ts";
import { SETUP_RELEASES } from "#core/etcd/setup/form.ts";
import type { SheetText } from "#core/teaching/sizing/answers/sheet_en.ts";
import { capacityOf, compactionCycle, fileBytesAfter } from "#core/teaching/sizing/model/capacity.ts";
import { footprintOf } from "#core/teaching/sizing/model/footprint.ts";
import { printBytes, printCount, rounded } from "#core/teaching/sizing/model/quantities.ts";
import type { Recommendation } from "#core/teaching/sizing/model/result.ts";
import { storageFlags, totalWritesPerSecond, type Workload } from "#core/teaching/sizing/model/workload.ts";
import { startTemporaryCluster } from "../local_cluster/managed/temporary_cluster.ts";
import { resultJson } from "./json.ts";
import { tableLines } from "../cli/columns.ts";
import type { RunOptions } from "./verify_report.ts";
import { WorkloadRun } from "./workload_run.ts";

const PROGRESS_MS = 10_000;
const EN = {
  begin: (time: string) => `Loading the keys into one temporary member, then writing for up to ${time}.`,
  loading: (keys: string) => `  ${keys} keys loaded`,
  ran: (version: string, rate: string, time: string) => `etcd ${version} took ${rate} writes/s for ${time}.`,
  head: ["", "Predicted", "Measured", "Error"],
  names: {
    liveBytes: "Live size",
    peakBytes: "Peak size",
    secondsUntilQuota: "Time until full",
    diskBytes: "Disk, with defrag",
    memoryBytes: "Memory",
  },
  noWatchers: "The run opens no watches, so the prediction leaves them out.",
  tooSlow: "This machine did not keep up, so the prediction is for the rate that it reached.",
  tooShort: (time: string) =>
    `The prediction is for this run's length. The size settles only after ${time} or more.`,
};
const ZH: typeof EN = {
  begin: (time) => `先把所有键写入一个临时成员，再持续写入最多 ${time}。`,
  loading: (keys) => `  已写入 ${keys} 个键`,
  ran: (version, rate, time) => `etcd ${version} 以每秒 ${rate} 次写入运行了 ${time}。`,
  head: ["", "预测", "实测", "误差"],
  names: {
    liveBytes: "有效数据",
    peakBytes: "峰值大小",
    secondsUntilQuota: "写满所需时间",
    diskBytes: "磁盘（含碎片整理）",
    memoryBytes: "内存",
  },
  noWatchers: "本次运行没有建立监听，所以预测也不含监听。",
  tooSlow: "本机跟不上要求的速率，所以预测按实际达到的速率计算。",
  tooShort: (time) => `预测按本次运行的时长计算。数据库大小至少要 ${time}才会稳定。`,
};

/** @throws ClusterError */
export async function measure(
  result: Recommendation,
  sheetText: SheetText,
  { etcd, json, lang, seconds }: RunOptions & { readonly seconds: number },
): Promise<void> {
  const { workload } = result.description, text = sheetText.answers;
  const words = lang === "zh" ? ZH : EN;
  const size = (bytes: number) => printBytes(bytes, 3), time = (seconds: number) => text.time(seconds, 3);
  console.error(words.begin(time(seconds)));
  await using cluster = await startTemporaryCluster(placementOf([1]), {
    etcd,
    flags: storageFlags(workload),
    onWait: console.error,
  });
  const run = new WorkloadRun(cluster.members[0]!, workload);
  const progress = () =>
    run.seconds === 0
      ? words.loading(printCount(run.loadedCount))
      : `  ${text.time(run.seconds)}: ${size(run.peakBytes)}`;
  const timer = setInterval(() => console.error(progress()), PROGRESS_MS);
  await run.run(seconds).finally(() => clearInterval(timer));

  if (json) {
    return console.log(
      JSON.stringify(
        { ...resultJson(result, sheetText), measuredCapacity: resultOf(run, workload) },
        null,
        2,
      ),
    );
  }
  console.log(reportOf(run, workload, { words, size, time }));
}

type Print = (value: number) => string;

function reportOf(
  run: WorkloadRun,
  workload: Workload,
  { words, size, time }: { words: typeof EN; size: Print; time: Print },
): string {
  const result = resultOf(run, workload);
  const line = (name: Exclude<keyof typeof EN.names, "memoryBytes">, print: Print) => {
    const { predicted, measured } = result[name];
    const error = predicted && measured
      ? (predicted / measured - 1).toLocaleString("en", { style: "percent", signDisplay: "exceptZero" })
      : "";
    return [
      words.names[name],
      ...[predicted, measured].map((value) => value === null ? "-" : print(value)),
      error,
    ];
  };
  const { predicted: range, measured: memory } = result.memoryBytes;
  const { historySeconds } = compactionCycle(workload);
  return [
    words.ran(run.version, printCount(result.writesPerSecond), time(run.seconds)),
    ...tableLines([
      words.head,
      line("liveBytes", size),
      line("peakBytes", size),
      line("secondsUntilQuota", time),
      line("diskBytes", size),
      [
        words.names.memoryBytes,
        `${size(range.min)} – ${size(range.max)}`,
        memory === null ? "-" : size(memory),
        "",
      ],
    ]),
    ...(workload.watchers > 0 ? [words.noWatchers] : []),
    ...(run.seconds > 0 && result.writesPerSecond < 0.95 * totalWritesPerSecond(workload)
      ? [words.tooSlow]
      : []),
    ...(!run.isFull && run.seconds < historySeconds && historySeconds < Infinity
      ? [words.tooShort(time(historySeconds))]
      : []),
  ].join("\n");
}

/** The prediction is for what really ran: its release, its rate and its length. */
function resultOf(run: WorkloadRun, asked: Workload) {
  const { version, seconds } = run;
  const writesPerSecond = seconds > 0 ? rounded(run.writeCount / seconds, 3) : 0;
  const workload = {
    ...asked,
    watchers: 0,
    release: SETUP_RELEASES.find((release) => version.startsWith(`${release}.`)) ?? asked.release,
    writesPerSecond: Math.max(0, asked.writesPerSecond + writesPerSecond - totalWritesPerSecond(asked)),
  };
  const { liveBytes, peakBytes, secondsUntilQuota } = capacityOf(workload);
  const { memoryBytes, diskBytes } = footprintOf(workload, seconds);
  return {
    version,
    seconds,
    writesPerSecond,
    liveBytes: { predicted: liveBytes, measured: run.liveBytes },
    peakBytes: { predicted: Math.min(peakBytes, fileBytesAfter(workload, seconds)), measured: run.peakBytes },
    secondsUntilQuota: { predicted: secondsUntilQuota, measured: run.isFull ? seconds : null },
    memoryBytes: { predicted: memoryBytes, measured: run.memoryBytes },
    diskBytes: { predicted: diskBytes, measured: run.diskBytes },
  };
}
