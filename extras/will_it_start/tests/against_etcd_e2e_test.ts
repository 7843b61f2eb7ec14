// Compares "Will it start?" with etcd: the verdicts and corrections of generated pastes, and the table of flags.
// With --all, it runs 200 pastes. FLOTILLA_FIRST_SEED picks others.

import assert from "node:assert/strict";
import { FLAGS } from "#core/etcd/flags/flag_table.ts";
import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { type Check, checkPaste } from "../core/check.ts";
import { correctionOf } from "../core/correction/correction.ts";
import { flagsOf } from "../core/member/etcd_flags.ts";
import { REFERENCE_ETCD, referenceTest } from "#tests/run/reference_etcd.ts";
import { programOf, releaseTests } from "#tests/support/etcd_releases.ts";
import { has } from "#tests/support/programs.ts";
import { install, reportSkipped } from "#tests/support/skipped.ts";
import { correctMembers, FORMS, type GeneratedPaste, generatedPaste, WRITERS } from "./generated.ts";
import { afterEdit, byMachine } from "./layout.ts";
import { plantedPaste } from "./planted.ts";
import { machinesOf } from "./styles.ts";
import { type Observed, runOnEtcd } from "./real_etcd.ts";
import { existsSync } from "node:fs";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";

const PASTE_COUNT = IS_LONG_FORM ? 200 : FORMS.length;
const FIRST_SEED = Number(Deno.env.get("FLOTILLA_FIRST_SEED") ?? 0);
const AT_ONCE = 3;

const ETCD = existsSync(REFERENCE_ETCD) ? REFERENCE_ETCD : programOf("3.5");
const canRun = ETCD !== null && has("unshare") && has("etcdctl") &&
  new Deno.Command("unshare", { args: ["-r", "-n", "-m", "-p", "--fork", "true"] }).outputSync().success;
const NAME = "etcd does what the check says of generated pastes, and no correction harms a cluster";
if (!canRun) reportSkipped(NAME, `${install("etcd 3.5")}, on Linux with user namespaces`);

Deno.test({ name: NAME, ignore: !canRun }, async () => {
  const failures: string[] = [];
  const counts: Record<string, number> = {};
  let nextSeed = FIRST_SEED;
  // The short run goes on until it has seen a member join.
  const isDone = () => nextSeed >= FIRST_SEED + PASTE_COUNT && (counts.joined! > 0 || failures.length > 0);

  await Promise.all(Array.from({ length: AT_ONCE }, async () => {
    while (!isDone()) {
      const seed = nextSeed++;
      const paste = generatedPaste(seed);
      try {
        for (const what of await tryPaste(paste)) counts[what] = (counts[what] ?? 0) + 1;
      } catch (error) {
        failures.push(`seed ${seed}, ${paste.form}, ${paste.mistakes}: ${(error as Error).message}`);
      }
    }
  }));

  console.log(counts);
  assert.equal(failures.length, 0, failures.join("\n\n"));
  assert.ok((counts.unknown ?? 0) <= Math.max(3, PASTE_COUNT / 5));
});

/** @returns what it has seen. */
async function tryPaste(paste: GeneratedPaste): Promise<string[]> {
  const check = checkPaste(paste.text);
  const correction = correctionOf(paste.text, check);
  const hasResult = check.outcome !== "unknown" || check.members.some(({ exit }) => exit !== null);
  if (!hasResult) return [check.outcome];
  const before = await compare(paste, check);
  if (correction === null) return [check.outcome];

  const corrected = checkPaste(correction.text);
  // A member that has only ever advertised localhost could not be joined before the correction either.
  const wasJoinable = check.members.every(({ settings }) => settings.has("initial-advertise-peer-urls"));
  const hasJoiner = corrected.outcome === "forms" && corrected.culprits.length === 0 && wasJoinable;
  const after = await compare({ ...paste, ...afterEdit(paste, correction.text) }, corrected, hasJoiner);
  for (const [index, { result }] of before.entries()) {
    assert.ok(result !== "serves" || after[index]!.result === "serves", `stopped by:\n${correction.text}`);
  }
  assert.ok(check.outcome === "forms" || isProgress(before, after), `no progress with:\n${correction.text}`);
  return [check.outcome, "corrected", ...hasJoiner ? ["joined"] : []];
}

async function compare(paste: GeneratedPaste, check: Check, hasJoiner = false): Promise<Observed[]> {
  assert.equal(check.members.length, paste.machineCount);
  const expected = check.members.map(({ fate, exit }) => fate?.state ?? (exit ? "exits" : "waits"));
  const early = check.members.flatMap(({ fate }, index) => fate?.fault?.kind === "joinsEarly" ? [index] : []);
  const all = await runOnEtcd(ETCD!, {
    form: paste.form,
    text: byMachine(paste),
    expected,
    hasJoiner,
    early,
  });
  const observed = all.slice(0, paste.machineCount);
  const summary = `etcd: ${all.map(({ result }) => result)}; check: ${expected}\n${
    all.map(errorOf).join("\n")
  }`;
  for (const [index, { fate, exit }] of check.members.entries()) {
    const { result, log } = observed[index]!;
    if (fate !== null || exit !== null) assert.equal(result, expected[index], summary);
    const line = (fate?.state === "exits" ? fate.fault : exit)?.log ?? "";
    assert.ok(log.includes(line), `expected "${line}"; ${summary}`);
  }
  const clusterCount = new Set(all.map(({ clusterId }) => clusterId).filter(Boolean)).size;
  if (check.outcome !== "unknown") assert.equal(check.outcome === "split", clusterCount > 1);
  if (hasJoiner) assert.equal(all.at(-1)!.result, "serves", summary);
  return observed;
}

/** More members serve together, or fewer exit, or one exits for another reason. */
function isProgress(before: readonly Observed[], after: readonly Observed[]): boolean {
  const [[servedBefore, ranBefore], [served, ran]] = [before, after].map((members) => [
    Math.max(
      0,
      ...members.map((one) =>
        members.filter(({ clusterId }) => clusterId && clusterId === one.clusterId).length
      ),
    ),
    members.filter(({ result }) => result !== "exits").length,
  ]) as [[number, number], [number, number]];
  if (served !== servedBefore) return served > servedBefore;
  return ran !== ranBefore
    ? ran > ranBefore
    : before.some((one, index) => errorOf(one) !== errorOf(after[index]!));
}

function errorOf({ result, log }: Observed): string {
  if (result !== "exits") return "";
  const fatal = log.split("\n").findLast((line) =>
    /"level":"fatal"|failed to verify flags|failed to start etcd/.test(line)
  );
  return (fatal ?? log.split("\n")[0]!).replace(/"ts":"[^"]*"|"stacktrace".*/g, "");
}

const PLANTED_NAME =
  "a planted mistake stops a member of etcd, and after its correction all serve as one cluster";
if (!canRun) reportSkipped(PLANTED_NAME, `${install("etcd 3.5")}, on Linux with user namespaces`);

Deno.test({ name: PLANTED_NAME, ignore: !canRun }, async () => {
  const samples = [
    ["continued", "shell", "host in every list"],
    ["host variables", "shell", "host in every list"],
    ["shared variables", "shell", "port in every list"],
    ["yaml", "yaml", "name in every list"],
    ["continued", "shell", "space after a backslash"],
  ] as const;
  for (const [seed, [style, form, mistake]] of samples.entries()) {
    const { text } = plantedPaste({ style, mistake, machines: machinesOf("consecutive", 3), seed })!;
    const check = checkPaste(text);
    const expected = check.members.map(({ fate }) => fate!.state);
    const corrected = correctionOf(text, check)!.text;

    const [before, after] = await Promise.all([
      runOnEtcd(ETCD!, { form, text, expected }),
      runOnEtcd(ETCD!, { form, text: corrected, expected: ALL_SERVE }),
    ]);

    assert.deepEqual(before.map(({ result }) => result), expected, text);
    assert.ok(before.every(({ log }, index) => log.includes(check.members[index]!.fault?.log ?? "")), text);
    assert.ok(expected.includes("exits"), text);
    assert.deepEqual(after.map(({ result }) => result), ALL_SERVE, corrected);
    assert.equal(new Set(after.map(({ clusterId }) => clusterId)).size, 1, corrected);
  }
});

const ALL_SERVE = ["serves", "serves", "serves"];
const EXISTING_NAME =
  "a founder with the state existing exits if it starts first, and joins if it starts last";
if (!canRun) reportSkipped(EXISTING_NAME, `${install("etcd 3.5")}, on Linux with user namespaces`);

Deno.test({ name: EXISTING_NAME, ignore: !canRun }, async () => {
  const members = correctMembers("shell", 3);
  members[1]!["initial-cluster-state"] = "existing";
  const text = WRITERS.shell(members);
  const fates = checkPaste(text).members.map(({ fate }) => fate!);
  const expected = fates.map(({ state }) => state);

  const [first, last] = await Promise.all([
    runOnEtcd(ETCD!, { form: "shell", text, expected, early: [1] }),
    runOnEtcd(ETCD!, { form: "shell", text, expected: ALL_SERVE, late: [1] }),
  ]);

  assert.deepEqual(first.map(({ result }) => result), expected);
  assert.ok(first[1]!.log.includes(fates[1]!.fault!.log));
  assert.deepEqual(last.map(({ result }) => result), ALL_SERVE);
});

/** With --version last, etcd parses the flags and exits. */
async function checkFlagTable(program: string, release: SetupRelease): Promise<void> {
  const firstError = async (args: string[]) =>
    new TextDecoder().decode(
      (await new Deno.Command(program, { args: [...args, "--version"] }).output()).stderr,
    ).split("\n")[0]!;
  const values = {
    text: "",
    urls: "http://127.0.0.1:1",
    boolean: "false",
    unsigned: "1",
    integer: "-1",
    duration: "1s",
  };
  const choices = /^(cors|initial-cluster-state|proxy|discovery-fallback|v2-deprecation)$/;
  const known = [...flagsOf(release)].filter(([flag]) => !choices.test(flag));

  assert.equal(await firstError(known.map(([flag, type]) => `--${flag}=${values[type]}`)), "");
  const others = FLAGS.filter(({ name }) => !flagsOf(release).has(name));
  for (const { name } of IS_LONG_FORM ? others : others.slice(0, 5)) {
    assert.equal(await firstError([`--${name}=1`]), `flag provided but not defined: -${name}`);
  }
}

releaseTests(
  "etcd RELEASE has the flags of the check's table, and no others",
  ({ program }) => checkFlagTable(program, "3.4"),
  ["3.4"],
);
referenceTest(
  "etcd 3.5.30 has the flags of the check's table, and no others",
  () => checkFlagTable(REFERENCE_ETCD, "3.5"),
);
