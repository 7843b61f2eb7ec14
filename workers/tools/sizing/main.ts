// flotilla sizing 2+2+1: what a cluster survives, how fast it is and whether its data fits.

import { FLOTILLA } from "#core/base/command_name.ts";
import { Failure, phrased } from "#core/base/reason.ts";
import { PLACEMENT_REASONS_ZH } from "#core/cluster/sites/placement_reasons.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { noticesFor } from "#core/teaching/sizing/answers/notices.ts";
import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import {
  describeText,
  type Description,
  invalidFields,
  WORKLOAD_FIELDS,
} from "#core/teaching/sizing/model/description.ts";
import { parseDurationMs } from "#core/teaching/sizing/model/quantities.ts";
import type { CommandWord } from "../../command/flags/flags.js";
import { type Paint, paintFor } from "../cli/paint.ts";
import {
  type ArgumentsOf,
  defineCommand,
  expect,
  LANG_FLAG,
  parseCommand,
  runWithOwnParser,
  UsageError,
} from "../cli/tool.ts";
import { descriptionJson, sizesJson } from "./json.ts";
import { briefReport, descriptionReport, sizesReport, withVerdictInView } from "./report.ts";

const TEXTS = { en: ANSWER_EN, zh: ANSWER_ZH };

export const SIZING = defineCommand({
  name: `${FLOTILLA} sizing`,
  usage: [
    "[PLACEMENT] [--rtt LIST] [--keys N] [--writes N] … [--details] [--json]",
    "PLACEMENT --verify [--etcd PATH]",
    "[--keys N] [--writes N] … --measure TIME --etcd PATH",
  ],
  about:
    `Describe a cluster and get three answers: what it survives, how fast it is, and whether its data fits. Whatever
you leave out is assumed. Without arguments, prints the fault tolerance table for 1 to 9 members.
PLACEMENT lists the members per site: 2+2+1, or room1=2,room2=2,room3=1 with names. L marks learners: 3+1L has one in a
second site, and 2,1L+2+1 has one in the first. The limits are 9 members and 5 sites.`,
  operandsMax: Infinity,
  checkOrder,
  flags: {
    rtt: {
      value: "LIST",
      help: "round trips in ms, such as A-B=2,A-C=30,B-C=30,local=0.5; local is inside a site. " +
        "One value is for all pairs: a number, zones (2) or regions (70); it does not spread the members. " +
        "Unless given, local is 0.5, A-B is 2 and all others are 30, or as near to that as the given ones allow",
    },
    leader: { value: "SITE", help: "the site of the leader before any failure (default: the first)" },
    fsync: { value: "TIME", help: "the disk's typical fsync time, such as 4ms (default: 1ms)" },
    workload: { value: "PRESET", help: "assume the keys and writes of kubernetes, patroni or discovery" },
    scale: { value: "N", help: "with --workload: Kubernetes nodes, Patroni clusters or service instances" },
    keys: { value: "N", help: "number of keys, or of Kubernetes objects (default: 100k)" },
    "db-size": {
      value: "SIZE",
      help: "today's database size; with --workload kubernetes, it can replace --keys",
    },
    "key-bytes": { value: "SIZE", help: "size of a key (default: 50)" },
    "value-bytes": { value: "SIZE", help: "size of a value, such as 200 or 1.5KB (default: 1KiB)" },
    writes: { value: "N", help: "writes per second in the busiest period (default: 50)" },
    clients: { value: "N", help: "the most requests in flight, to rule out a rate that they cannot reach" },
    watchers: { value: "N", help: "clients that keep a watch open (default: 0)" },
    retention: {
      value: "TIME",
      help: "history that compaction keeps: 30s, 1h, 1000revisions, none or kubernetes (default: 1h)",
    },
    quota: { value: "SIZE", help: "etcd's --quota-backend-bytes (default: 2GiB)" },
    "snapshot-count": {
      value: "N",
      help: "etcd's --snapshot-count (default: the release's; for kubernetes, 10000)",
    },
    release: {
      value: "VERSION",
      help: "the etcd release, 3.4 to 3.7 (default: 3.6, with advice that also holds on 3.5)",
    },
    details: {
      help: "at a terminal, also print the reasons and the advice, as a pipe or a file always gets them",
    },
    json: { help: "print the answers as JSON" },
    verify: {
      help:
        "start the cluster on this machine, cause each loss, and print the measured results beside the predicted ones",
    },
    measure: {
      value: "TIME",
      help: "run the workload on one etcd member for this long, and compare its sizes with the estimates",
    },
    etcd: { value: "PATH", help: "the etcd for --measure; with --verify, it replaces Flotilla's members" },
    lang: { ...LANG_FLAG.lang, help: "language of the output; at a terminal, the locale sets it" },
  },
  notes:
    "exit code: 0 done; 1 the cluster failed, or --verify found other sites served or faster writes than\n" +
    "predicted (slow writes and long pauses are only counted); 2 invalid command line",
});

/** Refuses the two ways to split a list of round trips: the rest would join the placement, or replace the beginning. */
function checkOrder(words: readonly CommandWord[]): void {
  const text = isChinese(words.findLast(({ name }) => name === "lang")?.value) ? TEXTS.zh : TEXTS.en;
  const placementAt = words.findIndex(({ kind }) => kind === "positional");
  const stray = words.find(({ kind, value = "" }, at) =>
    kind === "positional" && at > placementAt && words[at - 1]!.kind === "option" && /\d/.test(value)
  );
  expect(stray === undefined, text.strayNumber(stray?.value ?? ""));
  const replaced = words.filter(({ name }) => name === "rtt").slice(0, -1);
  expect(!replaced.some(({ value }) => value?.includes("=")), text.repeatedRoundTrips);
}

function isChinese(locale = ""): boolean {
  return /^zh(?![a-z])/i.test(locale);
}

/** The locale's language comes first, so that a typed --lang overrides it. JSON is for programs, and ignores it. */
export function withLocale(args: readonly string[], env: Pick<Deno.Env, "get">): readonly string[] {
  // Windows sets none of these variables.
  const locale = env.get("LC_ALL") || env.get("LC_MESSAGES") || env.get("LANG") || navigator.language;
  return isChinese(locale) && !args.includes("--json") ? ["--lang=zh", ...args] : args;
}

/**
 * @param terminal its size; null for a pipe or a file.
 * @throws UsageError
 */
export function sizing(
  { flags, operands }: ArgumentsOf<typeof SIZING>,
  paint: Paint,
  terminal: { readonly columns: number; readonly rows: number } | null = null,
): string {
  const text = TEXTS[flags.lang];
  if (
    operands.length === 0 &&
    ([...WORKLOAD_FIELDS, "rtt", "leader", "fsync"] as const).every((name) => flags[name] === null)
  ) {
    return flags.json ? JSON.stringify(sizesJson(), null, 2) : sizesReport(text, paint);
  }
  const description = descriptionOf({ flags, operands });
  if (flags.json) return JSON.stringify(descriptionJson(description, text), null, 2);
  if (terminal === null) return descriptionReport(description, text, paint);
  // A terminal whose size was never set reports 0.
  const style = { text, paint, columns: terminal.columns || Infinity, rows: terminal.rows || Infinity };
  const report = flags.details
    ? descriptionReport(description, text, paint)
    : briefReport(description, style);
  return withVerdictInView(report, description, style);
}

function descriptionOf({ flags, operands }: Omit<ArgumentsOf<typeof SIZING>, "program">): Description {
  for (const name of ["rtt", "leader", "verify"] as const) {
    expect(operands.length > 0 || !flags[name], `--${name} needs a placement, like 2+2+1`);
  }
  const unit = operands.find((word) => /^([kmgt]i?b?|b|ms|s|min|h)$/i.test(word));
  expect(unit === undefined, TEXTS[flags.lang].strayUnit(unit ?? ""));
  try {
    // Without quotes, the shell passes "2 2 1" as three words. A workload alone gets the usual three members.
    const typedSites = operands.length > 0 ? operands.join(" ") : "3";
    const description = describeText(typedSites, flags);
    const problems = invalidFields(description.stated).map((name) =>
      `--${name}: ${TEXTS[flags.lang].invalid[name]}`
    );
    expect(problems.length === 0, problems.join("\n"));
    expect(
      flags.scale === null || description.workload.preset !== "general",
      "--scale needs a preset, like --workload kubernetes",
    );
    return { ...description, stated: { ...description.stated, typedSites } };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    throw new UsageError(phrased(error.reason, flags.lang === "zh" ? PLACEMENT_REASONS_ZH : {}));
  }
}

/** --verify and --measure. Their code is loaded on demand, so that printing the answers stays quick. */
async function runForReal(args: ArgumentsOf<typeof SIZING>): Promise<number> {
  const { flags } = args, description = descriptionOf(args), text = TEXTS[flags.lang];
  const { ClusterError } = await import("../local_cluster/local_cluster.ts");
  try {
    if (flags.measure === null) {
      if (!flags.json) noticesFor(description, text, "survive").forEach((notice) => console.log(notice));
      return await (await import("./verify_report.ts")).verify(description, text, flags);
    }
    const seconds = (parseDurationMs(flags.measure) ?? 0) / 1e3;
    expect(seconds >= 1, "--measure needs a time of at least a second with its unit, like 90s or 5m");
    expect(!flags.verify, "give --verify or --measure, not both");
    expect(
      flags.etcd !== null,
      "--measure needs --etcd PATH: Flotilla's members store their data differently",
    );
    await (await import("./measure.ts")).measure(description, text, { ...flags, seconds });
    return 0;
  } catch (error) {
    if (!(error instanceof ClusterError)) throw error;
    console.error(`error: ${error.message}`);
    return 1;
  }
}

if (import.meta.main) {
  await runWithOwnParser(SIZING, (words) => {
    const isTerminal = Deno.stdout.isTerminal();
    const args = parseCommand(SIZING, isTerminal ? withLocale(words, Deno.env) : words);
    if (args.flags.verify || args.flags.measure !== null) return runForReal(args);
    expect(args.flags.etcd === null, "--etcd belongs to --verify or --measure");
    const terminal = isTerminal ? Deno.consoleSize() : null;
    console.log(sizing(args, paintFor(isTerminal && !Deno.noColor), terminal));
    return 0;
  });
}
