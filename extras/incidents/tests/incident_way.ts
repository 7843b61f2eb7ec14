// Plays a known solution of an incident on real processes, with the real etcdctl.

import { fileURLToPath } from "node:url";
import { readCases } from "../content/cases.ts";
import { hasOwnMounts, withOwnMounts } from "../tools/small_disks.ts";
import { standInsOf } from "../tools/stand_ins.ts";
import type { IncidentCase, Way } from "../core/case.ts";
import { onLoopback } from "../core/loopback_text.ts";
import { refusalOfAddresses } from "../tools/loopback.ts";
import { pause } from "../tools/real_time.ts";
import { RealDrill } from "../tools/real_drill.ts";
import { denoArguments } from "#workers/command/deno_arguments.js";

const OWN_ETCD = fileURLToPath(new URL("../../../bin/etcd", import.meta.url));
const OWN_RESTORE = [Deno.execPath(), "run", "--quiet", ...denoArguments("restore", Deno.execPath())];
/** After the last command, the cluster has this long to recover. */
const RECOVERY_MS_MAX = 90_000;
const POLL_MS = 250;
const OTHERS_MS_MAX = 300_000;
const LOG_LINES = 5;

/** Waits until no other drill is running, since all drills use the same addresses. */
export async function drillsEnded(): Promise<void> {
  const addresses = Array.from({ length: 9 }, (_, place) => `127.0.1.${10 + place}`);
  const untilMs = performance.now() + OTHERS_MS_MAX;
  for (let taken = refusalOfAddresses(addresses); taken !== null; taken = refusalOfAddresses(addresses)) {
    if (performance.now() > untilMs) throw new Error(taken.message);
    await pause(POLL_MS);
  }
}

export interface PlayedWay {
  readonly isSolved: boolean;
  readonly transcript: string;
  /** Answered writes that are gone. */
  readonly gone: number;
}

/** @param programs real etcd, and the one to upgrade to; without them, our members. */
export async function playHere(
  incident: IncidentCase,
  way: Way,
  programs: readonly string[] = [],
): Promise<PlayedWay> {
  if (standInsOf(incident.incident).includes("smallDisk") && !hasOwnMounts()) {
    const asked = JSON.stringify([incident.slug, way, programs]);
    const command = [Deno.execPath(), "run", "-A", "--no-check", import.meta.filename!, asked];
    const { stdout } = await withOwnMounts(command, { stdout: "piped" }).output();
    return JSON.parse(new TextDecoder().decode(stdout));
  }
  const [etcd = OWN_ETCD, newEtcd] = programs;
  const env = { PATH: Deno.env.get("PATH")!, HOME: Deno.env.get("HOME")!, DENO: Deno.execPath() };
  const drill = RealDrill.open({
    incident,
    etcd,
    newEtcd,
    env,
    onProgress: () => {},
    onSolved: () => {},
    restore: etcd === OWN_ETCD ? OWN_RESTORE : null,
  });
  if ("message" in drill) throw new Error(`${drill.message}; ${drill.remedy}`);
  const outputText: string[] = [];
  try {
    const error = await drill.prepare();
    if (error !== null) throw new Error(error.message);
    if (drill.outageAt === null) throw new Error("clients have lost nothing");
    for (const [at, step] of way.steps.entries()) {
      if (step.kind === "wait") await pause(step.ms);
      else {
        const line = onLoopback(step.line);
        const run = () => drill.run(step.machine, line);
        const { status, output } = await (way.steps[at - 1]?.kind === "wait" ? onceHealthy(run) : run());
        outputText.push(`${step.machine}$ ${line}\n${output}(${status})`);
      }
    }
    const untilMs = drill.site.time.nowMs + RECOVERY_MS_MAX;
    while (drill.solvedAtMs === null && drill.site.time.nowMs < untilMs) await pause(POLL_MS);
    for (const { name, journal } of drill.site.machines) {
      outputText.push(
        [`log of ${name}`, ...journal.lines.slice(-LOG_LINES).map(({ text }) => text)].join("\n"),
      );
    }
    outputText.push(JSON.stringify([drill.site.members, drill.tallies.slice(-LOG_LINES)]));
    const { lost } = await drill.report();
    return { isSolved: drill.solvedAtMs !== null, transcript: outputText.join("\n"), gone: lost.gone };
  } finally {
    await drill.end();
  }
}

/** A way's wait is an estimate. If etcd is not ready for a membership change by then, an operator tries again. */
async function onceHealthy<T extends { readonly output: string }>(run: () => Promise<T>): Promise<T> {
  const untilMs = performance.now() + RECOVERY_MS_MAX;
  for (;; await pause(POLL_MS)) {
    const result = await run();
    const isEarly = /etcdserver: (unhealthy cluster|.*not enough started members)/.test(result.output);
    if (!isEarly || performance.now() > untilMs) return result;
  }
}

if (import.meta.main) {
  const [slug, way, programs] = JSON.parse(Deno.args[0]!);
  console.log(JSON.stringify(await playHere(readCases([slug])[0]!, way, programs)));
  Deno.exit();
}
