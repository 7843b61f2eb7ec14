// `flotilla incident NAME`: a broken cluster of real processes on this computer, for the user's own shell and
// the real etcdctl. docs/extras/incidents.md tells how to hold a drill.

import { fileText } from "#core/base/file_text.ts";
import { nearestWord } from "#core/base/nearest_word.ts";
import type { IncidentCase } from "../core/case.ts";
import { readReportFile } from "../core/report/report_file.ts";
import { caseSlugs, readCases } from "../content/cases.ts";
import { pathOf } from "#workers/command/project.js";
import { tableLines } from "#workers/tools/cli/columns.ts";
import { paintFor } from "#workers/tools/cli/paint.ts";
import { untilInterrupted } from "#workers/tools/cli/run_page.ts";
import { DrillTerminal, pageWith, WORDS } from "./drill_terminal.ts";
import { RealDrill } from "./real_drill.ts";
import { againWithOwnMounts, canHaveOwnMounts, hasOwnMounts } from "./small_disks.ts";
import { type StandIn, standInsOf } from "./stand_ins.ts";
import { onSignal } from "#workers/deno/process/signals.ts";
import {
  type ArgumentsOf,
  defineCommand,
  expect,
  LANG_FLAG,
  runTool,
  UsageError,
} from "#workers/tools/cli/tool.ts";
import type { Language } from "#core/base/language.ts";
import { FLOTILLA } from "#core/base/command_name.ts";
import { denoArguments } from "#workers/command/deno_arguments.js";
import { MIB, readLimited } from "#workers/deno/process/read_limited.ts";

const INCIDENT = defineCommand({
  name: `${FLOTILLA} incident`,
  usage: ["[NAME] [FLAGS]", "--report FILE"],
  about:
    "Starts a broken cluster on this machine, for you to repair with the real etcdctl. Without NAME, lists the incidents.",
  operandsMax: 1,
  flags: {
    etcd: { value: "PATH", help: "run this etcd instead of Flotilla's members" },
    "new-etcd": { value: "PATH", help: 'the etcd 3.6 for the incident "upgrade"' },
    ...LANG_FLAG,
    report: { value: "FILE", help: "show the report of an earlier drill on the page" },
  },
  notes: "exit code: 0 solved, 1 not solved, 2 invalid command line",
});

const OWN_ETCD = pathOf("bin/etcd");
const EXIT = { solved: 0, notSolved: 1 } as const;
/** The exit codes of a process that a signal has ended. */
const SIGNALS = { SIGINT: 130, SIGTERM: 143, SIGHUP: 129 } as const;

interface Options {
  readonly incident: IncidentCase;
  readonly etcd: string;
  readonly newEtcd: string | undefined;
  readonly language: Language;
}

async function main({ flags, operands: [given] }: ArgumentsOf<typeof INCIDENT>): Promise<number> {
  const language = flags.lang;
  if (flags.report !== null) return await showReport(flags.report, language);
  if (given === undefined) {
    console.log(list(language));
    return 0;
  }
  const name = given.toLowerCase();
  if (!caseSlugs().includes(name)) {
    const near = nearestWord(name, caseSlugs());
    throw new UsageError(
      `there is no incident "${given}"${near === null ? "" : `; did you mean ${near}?`}\n${list(language)}`,
    );
  }
  const etcd = flags.etcd === null ? OWN_ETCD : programAt(flags.etcd);
  expect(etcd !== null, `--etcd ${flags.etcd}: there is no such program`);
  const newEtcd = flags["new-etcd"] === null ? undefined : programAt(flags["new-etcd"]);
  expect(newEtcd !== null, `--new-etcd ${flags["new-etcd"]}: there is no such program`);
  return await drill({ incident: readCases([name])[0]!, etcd, newEtcd, language });
}

async function drill({ incident, etcd, newEtcd, language }: Options): Promise<number> {
  const standIns = standInsOf(incident.incident), missing = missingPrograms(etcd, standIns);
  if (missing !== null) return fail(missing);
  if (standIns.includes("smallDisk") && !hasOwnMounts()) {
    return canHaveOwnMounts() ? await againWithOwnMounts() : fail(
      `${incident.slug} needs disks of its own, and \`unshare --user --mount\` does not work on this computer; ` +
        `play it in the browser, at #/incidents/${incident.slug}`,
    );
  }
  const words = WORDS[language];
  const names = incident.incident.machines.filter(({ flags }) => flags !== null).map(({ name }) => name);
  const steps = { start: words.starting(names), prepare: words.preparing, ready: "" };
  const opened = RealDrill.open({
    incident,
    etcd,
    newEtcd,
    restore: etcd === OWN_ETCD ? ownRestore() : null,
    env: environmentOf(["PATH", "HOME", "TMPDIR", "DENO_DIR", "XDG_CACHE_HOME"]),
    onProgress: (step) => console.log(steps[step] === "" ? "" : `${steps[step]} …`),
    onSolved: () => terminal.solved(),
  });
  if ("message" in opened) return fail(`${opened.message}; ${opened.remedy}`);
  const terminal = new DrillTerminal(opened, { incident, language, paint: paintFor(isColoured()) });
  const interrupted = new Promise<number>((resolve) => {
    for (const [signal, code] of Object.entries(SIGNALS)) {
      onSignal([signal as keyof typeof SIGNALS], () => resolve(code));
    }
  });
  try {
    const error = await Promise.race([interrupted, opened.prepare()]);
    if (typeof error === "number") return error;
    if (error !== null) return fail(error.message);
    const code = await Promise.race([interrupted, terminal.run()]);
    if (code !== null) {
      terminal.hangUp();
      return code;
    }
    await terminal.close();
    return opened.solvedAtMs === null ? EXIT.notSolved : EXIT.solved;
  } finally {
    await opened.end();
  }
}

function ownRestore(): string[] {
  return [Deno.execPath(), "run", "--quiet", ...denoArguments("restore", Deno.execPath())];
}

async function showReport(path: string, language: Language): Promise<number> {
  const text = fileText(readLimited(path, { what: "a drill report", bytesMax: 64 * MIB }));
  const reading = readReportFile(text);
  if (reading.kind === "broken") return fail(`${path}: its field "${reading.part}" is missing or invalid`);
  if (reading.kind !== "report") return fail(`${path} is not a drill report`);
  const url = await pageWith(path, language);
  if (url === null) return fail(WORDS[language].noSite(path));
  console.log(url);
  await untilInterrupted();
  return 0;
}

function list(language: Language): string {
  const rows = tableLines(readCases().map(({ slug, text }) => [`  ${slug}`, text[language].title]));
  return [WORDS[language].incidents, ...rows, WORDS[language].begin].join("\n");
}

/** The program's whole path: the machines have folders of their own. */
function programAt(path: string): string | null {
  if (!path.includes("/")) return programOnPath(path);
  try {
    const whole = Deno.realPathSync(path);
    return Deno.statSync(whole).isFile ? whole : null;
  } catch {
    return null;
  }
}

function programOnPath(name: string): string | null {
  const folders = (Deno.env.get("PATH") ?? "").split(":").filter(Boolean);
  return folders.map((folder) => `${folder}/${name}`).find((path) => programAt(path) !== null) ?? null;
}

/** What to install before a drill; null when all is there. */
function missingPrograms(etcd: string, standIns: readonly StandIn[]): string | null {
  if (Deno.build.os === "windows") return "a drill needs Linux or macOS; on Windows, use WSL";
  const lacking = standIns.includes("memory") && ["curl", "ps"].find((name) => programOnPath(name) === null);
  if (lacking) return `this incident needs ${lacking}, which was not found`;
  if (programOnPath("etcdctl") !== null || programAt(`${etcd}ctl`) !== null) return null;
  return "a drill needs etcdctl, which was not found: apt install etcd-client, brew install etcd, or take it from " +
    "https://github.com/etcd-io/etcd/releases";
}

function environmentOf(names: readonly string[]): Readonly<Record<string, string>> {
  const known = names.map((name) => [name, Deno.env.get(name)] as const);
  const env = Object.fromEntries(known.filter((pair): pair is [string, string] => pair[1] !== undefined));
  return { ...env, DENO: Deno.execPath() };
}

function isColoured(): boolean {
  return Deno.stdout.isTerminal() && !Deno.noColor;
}

function fail(why: string): number {
  console.error(`error: ${why}`);
  return EXIT.notSolved;
}

if (import.meta.main) await runTool(INCIDENT, main);
