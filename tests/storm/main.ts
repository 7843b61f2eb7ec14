// `deno task storm` runs real member processes and concurrent clients, and injects a fault every few seconds:
// SIGKILL, SIGSTOP, a cut, slow or reset link, a lost or full disk, a leadership transfer, or a deposed leader.
// README.md lists what it then checks. With `--etcd 2`, two members are real etcd, and their warnings are
// listed; `--etcd 3` shows the warnings of a pure etcd cluster for comparison.

import process from "node:process";
import { defineCommand, exitWithUsage, readArguments } from "#workers/tools/cli/tool.ts";
import { drawFaults, FAULT_KINDS, type FaultKind } from "./fault_plan.ts";
import { runStorm, type StormReport } from "./storm.ts";

const COMMAND = defineCommand({
  name: "./flotilla storm",
  usage: ["[FLAGS]"],
  about:
    "Injects random faults into a cluster of real processes, and checks its reads, writes, watches and leases.",
  flags: {
    seed: { value: "N", range: [1, 2 ** 31], default: 1, help: "first seed" },
    seconds: { value: "N", range: [5, 3_600], default: 60, help: "length of a run" },
    runs: { value: "N", range: [1, 1_000], default: 10, help: "number of runs" },
    members: { value: "N", range: [3, 7], default: 3, help: "number of members" },
    faults: { value: "KIND,…", default: FAULT_KINDS.join(), help: "the faults to inject" },
    etcd: { value: "N", range: [0, 7], default: 0, help: "how many of the members are real etcd" },
    program: { value: "PATH,…", default: "etcd", help: "their programs" },
  },
});

const { flags } = readArguments(COMMAND);
const options = {
  ...flags,
  faults: flags.faults.split(",").map(readFault),
  etcd: flags.etcd === 0 ? null : { count: flags.etcd, programs: flags.program.split(",") },
};
let allPassed = true;
for (let run = 0; run < options.runs; run++) {
  const seed = options.seed + run;
  const faults = drawFaults(seed, { ...options, kinds: options.faults });
  const isTerminal = process.stdout.isTTY;
  const report = await runStorm(seed, faults, {
    ...options,
    onProgress: (text) => isTerminal && process.stdout.write(`\r\x1b[Kseed ${seed}  ${text}`),
  });
  if (isTerminal) process.stdout.write("\r\x1b[K");
  console.log(formatReport(report));
  console.log(formatChecked(report));
  for (const [kind, count] of report.warnings) console.log(`  ${String(count).padStart(4)} × ${kind}`);
  if (!report.isSound) saveHistory(report);
  allPassed &&= report.isSound;
}
process.exit(allPassed ? 0 : 1);

function formatReport({ seed, counts, faults, longestOutageMs, verdict }: StormReport): string {
  const injected = FAULT_KINDS.flatMap((kind) => faults.has(kind) ? [`${kind} ${faults.get(kind)}`] : [])
    .join(", ");
  return `seed ${seed}: ${verdict}. ${counts.ok} answered, ${counts.failed} refused, ${counts.unknown} unknown; ` +
    `longest without a write ${(longestOutageMs / 1000).toFixed(1)} s; ${injected}`;
}

function formatChecked({ counts }: StormReport): string {
  return `  checked ${counts.watches} watches with ${counts.events} events and ${counts.progressReports} ` +
    `progress reports, ${counts.leases} leases, sizes at ${counts.sizeComparisons} entries, ` +
    `hashes at ${counts.hashComparisons} revisions\n` +
    `  ${counts.compactions} compactions, ${counts.snapshots} snapshots installed, ` +
    `${counts.pacedAppends} paced appends, ${counts.pacedReads} paced reads`;
}

/** The history of a failed run, kept for analysis. */
function saveHistory({ seed, record, violations }: StormReport): void {
  const text = JSON.stringify({ violations, ...record });
  Deno.mkdirSync("runs", { recursive: true });
  const file = `runs/storm-${seed}.json`;
  Deno.writeTextFileSync(file, text);
  console.log(`  its history is in ${file}`);
}

function readFault(word: string): FaultKind {
  const kind = FAULT_KINDS.find((kind) => kind === word);
  return kind ?? exitWithUsage(COMMAND, `--faults takes some of ${FAULT_KINDS.join()}, not "${word}"`);
}
