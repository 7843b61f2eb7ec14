// Compares "Will it start?" with etcd: the verdicts and corrections of generated pastes, and the table of flags.
// With --all, it runs 200 pastes.

import assert from "node:assert/strict";
import { FLAGS } from "#core/etcd/flags/flag_table.ts";
import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { type Check, checkPaste, serves } from "#core/teaching/setup/check.ts";
import { correctionOf } from "#core/teaching/setup/corrections.ts";
import { flagsOf } from "#core/teaching/setup/etcd_flags.ts";
import { REFERENCE_ETCD, referenceTest } from "../../run/reference_etcd.ts";
import { programOf, releaseTests } from "../../support/etcd_releases.ts";
import { has } from "../../support/programs.ts";
import { install, reportSkipped } from "../../support/skipped.ts";
import { type Form, FORMS, generatedPaste } from "./generated.ts";
import { type Observed, runOnEtcd } from "./real_etcd.ts";
import { existsSync } from "node:fs";

const IS_LONG = Deno.args.includes("--all");
const PASTE_COUNT = IS_LONG ? 200 : FORMS.length;
const AT_ONCE = 3;

const ETCD = existsSync(REFERENCE_ETCD) ? REFERENCE_ETCD : programOf("3.5");
const canRun = ETCD !== null && has("unshare") &&
  new Deno.Command("unshare", { args: ["-r", "-n", "-m", "-p", "--fork", "true"] }).outputSync().success;
const NAME = "etcd does what the check says of generated pastes, and gets further after each correction";
if (!canRun) reportSkipped(NAME, `${install("etcd 3.5")}, on Linux with user namespaces`);

Deno.test({ name: NAME, ignore: !canRun }, async () => {
  const failures: string[] = [], counts: Record<string, number> = {};
  const count = (what: string) => counts[what] = (counts[what] ?? 0) + 1;
  let nextSeed = 0, judgedCount = 0;

  await Promise.all(Array.from({ length: AT_ONCE }, async () => {
    while (judgedCount < PASTE_COUNT) {
      const seed = nextSeed++, { form, text, mistakes } = generatedPaste(seed), check = checkPaste(text);
      count(check.outcome);
      assert.ok(
        check.outcome !== "unknown" || mistakes.length > 0,
        `a correct paste has no verdict:\n${text}`,
      );
      if (check.outcome === "unknown") continue;
      judgedCount += 1;
      try {
        const before = await compare(form, text, check), correction = correctionOf(text, check);
        if (correction === null) continue;
        count("corrected");
        const after = await compare(form, correction.text, checkPaste(correction.text));
        assert.ok(
          check.outcome === "forms" || isProgress(before, after),
          `no progress with:\n${correction.text}`,
        );
      } catch (error) {
        failures.push(`seed ${seed}, ${form}, ${mistakes}: ${(error as Error).message}`);
      }
    }
  }));

  console.log(counts);
  assert.equal(failures.length, 0, failures.join("\n\n"));
  assert.ok((counts.unknown ?? 0) <= Math.max(3, PASTE_COUNT / 5) && counts.corrected! > 0);
});

async function compare(form: Form, text: string, check: Check): Promise<Observed[]> {
  const expected = check.members.map((one) => one.pasted.exit ? "exits" : serves(one) ? "serves" : "waits");
  const observed = await runOnEtcd(ETCD!, form, text, expected);
  const results = observed.map(({ result }) => result);
  assert.deepEqual(
    results,
    expected,
    `etcd: ${results}; check: ${expected}\n${observed.map(errorOf).join("\n")}`,
  );
  const clusterCount = new Set(observed.map(({ clusterId }) => clusterId).filter(Boolean)).size;
  assert.equal(check.outcome === "split", clusterCount > 1);
  check.members.forEach(({ pasted: { exit } }, index) => {
    assert.ok(
      observed[index]!.log.includes(exit?.log ?? ""),
      `expected "${exit?.log}", got ${errorOf(observed[index]!)}`,
    );
  });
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
  for (const { name } of IS_LONG ? others : others.slice(0, 5)) {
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
