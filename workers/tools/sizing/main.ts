// deno task sizing 2+2+1: the fault tolerance table in a terminal.

import { phrased } from "#core/base/reason.ts";
import type { Placement } from "#core/cluster/placement.ts";
import { PLACEMENT_REASONS_ZH } from "#core/cluster/placement_reasons.ts";
import { parsePlacement } from "#core/cluster/placement_text.ts";
import { TOLERANCE_EN } from "#core/teaching/sizing/tolerance_en.ts";
import { TOLERANCE_ZH } from "#core/teaching/sizing/tolerance_zh.ts";
import { type Paint, paintFor } from "../cli/paint.ts";
import { type ArgumentsOf, defineCommand, expect, LANG_FLAG, runTool, UsageError } from "../cli/tool.ts";
import { placementJson, placementReport, sizesJson, sizesReport } from "./report.ts";

const TEXTS = { en: TOLERANCE_EN, zh: TOLERANCE_ZH };

export const SIZING = defineCommand({
  name: "deno task sizing",
  usage: ["[PLACEMENT] [--rtt LIST] [--json]", "PLACEMENT --verify [--etcd PATH]"],
  about:
    `Prints what a cluster survives: for each loss, whether writes continue, at what latency, how many more
failures it tolerates, and the risk of forcing a new cluster. Without PLACEMENT, prints the table for 1 to 9 members.
PLACEMENT lists the members per site: 2+2+1, or fra=2,ams=2,lon=1 with names. L marks learners: 3+1L has one in a
second site, and 2,1L+2+1 has one in the first. The limits are 9 members and 5 sites.`,
  operandsMax: Infinity,
  flags: {
    rtt: {
      value: "LIST",
      help: "round trips in ms, such as A-B=2,A-C=30,B-C=30,local=0.5; local is inside a site. " +
        "Unless given, local is 0.5, A-B is 2 and all others are 30",
    },
    json: { help: "print the table as JSON" },
    verify: {
      help:
        "start the cluster on this machine, cause each loss, and print the measured results beside the predicted ones",
    },
    etcd: { value: "PATH", help: "with --verify: run this etcd instead of Flotilla's members" },
    ...LANG_FLAG,
  },
  notes: "exit code: 0 the table was printed, 1 --verify found a difference, 2 invalid command line",
});

/** @throws UsageError */
export function sizing({ flags, operands }: ArgumentsOf<typeof SIZING>, paint: Paint): string {
  const text = TEXTS[flags.lang];
  if (operands.length === 0) {
    expect(flags.rtt === null, "--rtt needs a placement, like 2+2+1");
    return flags.json ? JSON.stringify(sizesJson(), null, 2) : sizesReport(text, paint);
  }
  const placement = placementOf({ flags, operands });
  return flags.json
    ? JSON.stringify(placementJson(placement, text), null, 2)
    : placementReport(placement, text, paint);
}

function placementOf({ flags, operands }: Omit<ArgumentsOf<typeof SIZING>, "program">): Placement {
  // Without quotes, the shell passes "2 2 1" as three words.
  const parsed = parsePlacement(operands.join(" "), flags.rtt ?? "");
  if (!parsed.ok) {
    throw new UsageError(phrased(parsed.error, flags.lang === "zh" ? PLACEMENT_REASONS_ZH : {}));
  }
  return parsed.placement;
}

if (import.meta.main) {
  await runTool(SIZING, async (args) => {
    expect(args.flags.verify || args.flags.etcd === null, "--etcd belongs to --verify");
    if (args.flags.verify) {
      const { verify } = await import("./verify_report.ts");
      return await verify(placementOf(args), TEXTS[args.flags.lang], args.flags);
    }
    console.log(sizing(args, paintFor(Deno.stdout.isTerminal() && !Deno.noColor)));
    return 0;
  });
}
