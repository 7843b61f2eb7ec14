// A storm's member: `storm_member.ts <defect> <etcd's flags>`. It reports how many messages its pacing has
// delayed. A defect other than "none" breaks its Raft, to prove that the storm detects that. The real entry point
// has neither.

import process from "node:process";
import { type BrokenRuleKey, brokenRuleOf, rulesWithout } from "#core/cluster/broken_rules.ts";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import { CORRECT_RULES, type RaftRules } from "#core/member/raft/rules.ts";
import { openLog } from "#workers/deno/process/log.ts";
import { startMember } from "#workers/deno/member_host.ts";
import { AppendPace } from "#workers/deno/peer/append_pace.ts";
import { ReadPace } from "#workers/deno/peer/read_pace.ts";

/** `smallReadQuorum`: the leader confirms a read with one member fewer than a majority. */
export type Defect = BrokenRuleKey | "smallReadQuorum";

const REPORT_MS = 200;

const defect = Deno.args.shift() as Defect | "none";
Deno.unrefTimer(setInterval(reportPacing, REPORT_MS));
if (defect === "none") await import("#workers/deno/member_main.ts");
else await runBroken(rulesOf(defect));

function reportPacing(): void {
  if (AppendPace.delayedCount + ReadPace.delayedCount === 0) return;
  console.log(`paced ${AppendPace.delayedCount} appends and ${ReadPace.delayedCount} reads`);
  AppendPace.delayedCount = ReadPace.delayedCount = 0;
}

function rulesOf(defect: Defect): RaftRules {
  if (defect === "smallReadQuorum") {
    return {
      ...CORRECT_RULES,
      readQuorumOf: (count) => majorityOf(count) - 1,
    };
  }
  if (brokenRuleOf(defect) === null) throw new Error(`no rule is called ${defect}`);
  return rulesWithout(defect);
}

async function runBroken(rules: RaftRules): Promise<void> {
  const command = parseCommandLine(Deno.args, new Map());
  if (command.kind !== "config") throw new Error(`invalid flags: ${Deno.args.join(" ")}`);
  const opened = openLog(command.logLevel, command.start);
  if (opened.kind === "refused") throw new Error(opened.message);
  const started = await startMember(command, opened.log, { raft: { rules } });
  if (started.kind === "refused") throw new Error(started.message);
  await started.ended;
  process.exit(1);
}
