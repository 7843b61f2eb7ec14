// Plants one mistake in a valid cluster, in each way that people write one, and applies the correction.

import assert from "node:assert/strict";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";
import { checkPaste } from "../core/check.ts";
import { correctionOf } from "../core/correction/correction.ts";
import { checkEn } from "../web/en.ts";
import { afterCorrection } from "../web/verdict.ts";
import { type Mistake, MISTAKES, plantedPaste } from "./planted.ts";
import { machinesOf, type Naming, namingsOf, type StyleName, STYLES } from "./styles.ts";

const SIZES = [3, 5, 3];
/** FLOTILLA_FIRST_SEED picks other mistakes. */
const FIRST_SEED = Number(Deno.env.get("FLOTILLA_FIRST_SEED") ?? 0);

/** Whether the text shows what was meant, so that the mistake must be corrected. */
function hasEvidence(mistake: Mistake, { style, naming }: { style: StyleName; naming: Naming }): boolean {
  if (mistake.endsWith("anywhere")) return false;
  // Without a pattern, two values that are each written once are equally likely.
  const isWrittenOnce = mistake.includes("name") || (style === "host variables" && mistake.includes("host"));
  return naming !== "irregular" || !isWrittenOnce;
}

for (const [shift, style] of (Object.keys(STYLES) as StyleName[]).entries()) {
  Deno.test(`a mistake in "${style}" is corrected to the valid text, or is not called corrected`, () => {
    const failures: string[] = [];
    let restoredCount = 0;
    let seed = FIRST_SEED;
    const namings = namingsOf(style);
    for (const [turn, naming] of namings.entries()) {
      assert.equal(checkPaste(STYLES[style].write(machinesOf(naming, 3))).outcome, "forms", naming);
      for (const [at, mistake] of MISTAKES.entries()) {
        seed += 1;
        // The short form plants each mistake with one naming, in turns.
        if (!IS_LONG_FORM && (at + shift) % namings.length !== turn) continue;
        const machines = machinesOf(
          naming,
          SIZES[(seed + Math.floor(seed / MISTAKES.length)) % SIZES.length]!,
        );
        const planted = plantedPaste({ style, mistake, machines, seed });
        if (planted === null) continue;
        const { valid, text } = planted;

        const check = checkPaste(text);
        const correction = correctionOf(text, check);
        const said = correction && afterCorrection(correction, checkPaste(correction.text), checkEn).done;

        const isRestored = correction?.text === valid;
        const isHarmless = check.outcome === "forms" && check.culprits.length === 0;
        const fail = (what: string) => failures.push(`${naming}, ${mistake}, seed ${seed}: ${what}`);
        if (said === "Corrected." && !isRestored) fail("called corrected, but is not the valid text");
        const mustBeRestored = !isHarmless && hasEvidence(mistake, { style, naming });
        if (mustBeRestored && !(isRestored && said === "Corrected.")) {
          fail(`the page says ${said ?? "nothing"}`);
        }
        restoredCount += Number(isRestored);
      }
    }
    assert.deepEqual(failures, []);
    assert.ok(restoredCount >= 4 * (IS_LONG_FORM ? namings.length : 1), `${restoredCount}`);
  });
}
