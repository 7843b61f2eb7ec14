// flotilla sizing: chooses a placement or takes one, and prints its sheet.

import { FLOTILLA } from "#core/base/command_name.ts";
import { Failure, phrased } from "#core/base/reason.ts";
import { PLACEMENT_REASONS_ZH } from "#core/cluster/sites/placement_reasons.ts";
import { namesOnlySites, parsePlacement } from "#core/cluster/sites/placement_text.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { noticesFor } from "#core/teaching/sizing/answers/notices.ts";
import { SHEET_EN } from "#core/teaching/sizing/answers/sheet_en.ts";
import { SHEET_ZH } from "#core/teaching/sizing/answers/sheet_zh.ts";
import { refusalOf } from "#core/teaching/sizing/answers/shortfall.ts";
import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import {
  describeSites,
  describeText,
  type Description,
  invalidFields,
  WORKLOAD_FIELDS,
} from "#core/teaching/sizing/model/description.ts";
import { NEED_NAMES } from "#core/teaching/sizing/model/needs.ts";
import { parseDurationMs } from "#core/teaching/sizing/model/quantities.ts";
import { resultOf } from "#core/teaching/sizing/model/result.ts";
import type { CommandWord } from "../../command/flags/flags.js";
import { languageNamed, localeLanguage } from "../../deno/process/language.ts";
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
import { resultJson, sizesJson } from "./json.ts";
import { sizesReport } from "./report.ts";
import { resultReport } from "./sheet_report.ts";

const TEXTS = { en: ANSWER_EN, zh: ANSWER_ZH };
const SHEETS = { en: { answers: ANSWER_EN, sheet: SHEET_EN }, zh: { answers: ANSWER_ZH, sheet: SHEET_ZH } };

export const SIZING = defineCommand({
  name: `${FLOTILLA} sizing`,
  usage: [
    "[PLACEMENT] [--rtt LIST] [--keys N] [--writes N] … [--details] [--json]",
    "--choose SITES [--survive LOSS] [--rtt LIST] …",
    "PLACEMENT --verify [--etcd PATH]",
    "[--keys N] [--writes N] … --measure TIME --etcd PATH",
  ],
  about:
    `Give a placement, or let --choose find one, and get its sheet: what each loss does, the flags, the endpoints and
the main risk. Whatever you leave out is assumed. Without arguments, prints the fault tolerance table for 1 to 9 members.
PLACEMENT lists the members per site: 2+2+1, or room1=2,room2=2,room3=1 with names. L marks learners: 3+1L has one in a
second site, and 2,1L+2+1 has one in the first. The limits are 9 members and 5 sites.`,
  operandsMax: Infinity,
  checkOrder,
  flags: {
    choose: { value: "SITES", help: "recommend a placement in these sites, such as dc1,dc2,cloud" },
    survive: {
      value: "LOSS",
      help: "what it must survive: member, two-members, site or site+member " +
        "(default with --choose: site, or with fewer than three sites, member)",
    },
    availability: { value: "PERCENT", help: "the lowest availability, such as 99.99" },
    latency: { value: "TIME", help: "the slowest write from any site, wherever the leader is, such as 50ms" },
    rtt: {
      value: "LIST",
      help: "round trips in ms, such as A-B=2,A-C=30,B-C=30,local=0.5; local is inside a site. " +
        "One value is for all pairs: a number, zones (2) or regions (70); it does not spread the members. " +
        "Unless given, local is 0.5, A-B is 2 and all others are 30, or as near to that as the given ones allow; " +
        "with --choose and none given, all are 2",
    },
    leader: { value: "SITE", help: "the site of the leader before any failure (default: the first)" },
    fsync: { value: "TIME", help: "the disk's typical fsync time, such as 4ms (default: 1ms)" },
    workload: {
      value: "PRESET",
      help: "assume the load of kubernetes, patroni or discovery, and answer for that application",
    },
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
      help: "at a terminal, also print every loss and the reasons, as a pipe or a file always gets them",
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
    "exit code: 0 done; 1 there is no cluster to start or it failed, or --verify found other sites served or faster writes than\n" +
    "predicted (slow writes and long pauses are only counted); 2 invalid command line",
});

/** Refuses the two ways to split a list of round trips: the rest would join the placement, or replace the beginning. */
function checkOrder(words: readonly CommandWord[]): void {
  const text = TEXTS[languageNamed(words.findLast(({ name }) => name === "lang")?.value ?? "") ?? "en"];
  const placementAt = words.findIndex(({ kind }) => kind === "positional");
  const stray = words.find(({ kind, value = "" }, at) =>
    kind === "positional" && at > placementAt && words[at - 1]!.kind === "option" && /\d/.test(value)
  );
  expect(stray === undefined, text.strayNumber(stray?.value ?? ""));
  const replaced = words.filter(({ name }) => name === "rtt").slice(0, -1);
  expect(!replaced.some(({ value }) => value?.includes("=")), text.repeatedRoundTrips);
}

/** The locale's language comes first, so that a typed --lang overrides it. JSON is for programs, and ignores it. */
export function withLocale(args: readonly string[], env: Pick<Deno.Env, "get">): readonly string[] {
  return localeLanguage(env) === "zh" && !args.includes("--json") ? ["--lang=zh", ...args] : args;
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
  const text = SHEETS[flags.lang];
  const described = [...WORKLOAD_FIELDS, ...NEED_NAMES, "choose", "rtt", "leader", "fsync"] as const;
  if (operands.length === 0 && described.every((name) => flags[name] === null)) {
    return flags.json ? JSON.stringify(sizesJson(), null, 2) : sizesReport(text.answers, paint);
  }
  const result = resultOf(descriptionOf({ flags, operands }));
  if (flags.json) return JSON.stringify(resultJson(result, text), null, 2);
  // A terminal whose size was never set reports 0.
  const [columns, rows] = [terminal?.columns || Infinity, terminal?.rows || Infinity];
  return resultReport(result, { text, paint, columns, rows, hasDetails: flags.details || terminal === null });
}

function descriptionOf({ flags, operands }: Omit<ArgumentsOf<typeof SIZING>, "program">): Description {
  for (const name of ["rtt", "leader", "verify", ...NEED_NAMES] as const) {
    const hasSites = operands.length > 0 || flags.choose !== null;
    expect(hasSites || !flags[name], `--${name} needs a placement, like 2+2+1, or --choose dc1,dc2,cloud`);
  }
  expect(flags.choose === null || operands.length === 0, SHEETS[flags.lang].sheet.chooseOrPlace);
  const unit = operands.find((word) => /^([kmgt]i?b?|b|ms|s|min|h)$/i.test(word));
  expect(unit === undefined, TEXTS[flags.lang].strayUnit(unit ?? ""));
  // Without quotes, the shell passes "2 2 1" as three words. A workload alone gets the usual three members.
  const typedSites = operands.length > 0 ? operands.join(" ") : "3";
  try {
    const description = flags.choose === null
      ? describeText(typedSites, flags)
      : describeSites(flags.choose, flags);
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
    const why = phrased(error.reason, flags.lang === "zh" ? PLACEMENT_REASONS_ZH : {});
    const lacksCounts = !parsePlacement(typedSites).ok && namesOnlySites(typedSites);
    const names = lacksCounts ? describeSites(typedSites).placement.sites.map(({ name }) => name) : null;
    throw new UsageError(names ? `${why}\n${SHEETS[flags.lang].sheet.orChoose(names.join(","))}` : why);
  }
}

/** --verify and --measure. Their code is loaded on demand, so that printing the answers stays quick. */
async function runForReal(args: ArgumentsOf<typeof SIZING>): Promise<number> {
  const { flags } = args, result = resultOf(descriptionOf(args)), text = SHEETS[flags.lang];
  if (result.kind === "impossible") {
    console.error(text.answers.sentences(Object.values(refusalOf(result, text))));
    return 1;
  }
  const { ClusterError } = await import("../local_cluster/managed/local_cluster.ts");
  try {
    if (flags.measure === null) {
      if (!flags.json) {
        noticesFor(result.asked, text.answers, "survive").forEach((notice) => console.log(notice));
      }
      return await (await import("./verify_report.ts")).verify(result, text, flags);
    }
    const seconds = (parseDurationMs(flags.measure) ?? 0) / 1e3;
    expect(seconds >= 1, "--measure needs a time of at least a second with its unit, like 90s or 5m");
    expect(!flags.verify, "give --verify or --measure, not both");
    expect(
      flags.etcd !== null,
      "--measure needs --etcd PATH: Flotilla's members store their data differently",
    );
    await (await import("./measure.ts")).measure(result, text, { ...flags, seconds });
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
