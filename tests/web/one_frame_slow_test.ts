// The stage, the log, the headline and "What happened" draw one moment, whatever the speed and the load.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { SPEED_STOPS } from "#web/watch/model/speeds.ts";
import { pageWalk } from "../support/in_process.ts";
import { openRun } from "../support/watch_steps.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

/** Runs in the page: makes a move in every other animation frame, and reads the four parts after each frame. */
async function film({ speed, moves }) {
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];
  const text = (node) => node?.textContent.replace(/\s+/g, " ").trim() ?? "";
  const ignore = () => {};
  const act = {
    wait: ignore,
    write: () => document.querySelector("[data-tool=write]").click(),
    load: () => [1, 2, 3, 4].forEach((key) => flotilla.put(`k${key}`, "v").catch(ignore)),
    reboot: () =>
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "r", code: "KeyR", bubbles: true })),
  };
  flotilla.speed(speed);
  flotilla.resumeClock();
  const shots = [];
  for (const move of moves.flatMap((move) => [move, "wait"])) {
    act[move]();
    await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
    shots.push({
      headline: text(document.querySelector("[data-headline] h2")),
      account: text(document.querySelector(".account")),
      fates: all("[data-section] .heading").map(text),
      members: all("[data-member]").map(({ dataset }) => ({
        ...dataset,
        cells: all(`[data-log-row=${dataset.member}] [data-index]`).map((cell) => ({
          ...cell.dataset,
          command: text(all("text", cell)[1]),
        })),
      })),
    });
  }
  return shots;
}

/** @returns the number of comparisons of each kind. */
function assertOneMoment({ headline, account, fates, members }) {
  const running = members.filter(({ state }) => state === "running");
  const cells = running.flatMap((member) => member.cells.map((cell) => ({ ...cell, member })));
  for (const { index, safety, member } of cells) {
    assert.equal(safety === "applied", +index <= +member.applied, `the stage and the log, at entry ${index}`);
  }

  const led = /(?<name>infra\d) is the leader in term (?<term>\d+)/.exec(headline)?.groups;
  const named = members.find(({ member }) => member === led?.name);
  if (led) assert.deepEqual([named.role, named.term], ["leader", led.term], "the headline and the stage");

  const wonTerms = [...account.matchAll(/won term (\d+)/g)].map(([, term]) => +term);
  assert(Math.max(...wonTerms) <= Math.max(...members.map(({ term }) => +term)), "the account is ahead");
  if (led) assert(wonTerms.includes(+led.term), "the account is behind the headline");

  const written = cells.filter(({ member }) => member === named).flatMap((cell) =>
    fates.filter((fate) =>
      /^x=\d+$/.test(cell.command) && fate.includes(`wrote ${cell.command} through ${led.name}`)
    )
      .map((fate) => ({ ...cell, fate }))
  );
  for (const { fate, safety, index } of written) {
    if (safety === "applied") assert.doesNotMatch(fate, /still open/, "the account is behind the log");
    if (/committed$/.test(fate) && wonTerms.length === 1) {
      assert(+index <= +named.commit, "the log is behind");
    }
  }
  return { cells: cells.length, headlines: led ? 1 : 0, fates: written.length };
}

for (const [seed, size] of IS_LONG_FORM ? [[1, 3], [2, 5], [3, 9]] : [[2, 5]]) {
  pageWalk(`all parts of Watch draw one moment, with ${size} members`, seed, async ({ page, url }) => {
    const random = new Prng(seed), counts = [];
    await openRun(page, url, size);
    await page.getByText(/won term/).first().waitFor();

    for (const speed of ["auto", ...SPEED_STOPS]) {
      const moves = Array.from({ length: 6 }, () => random.pick(["write", "write", "load", "wait", "wait"]));
      if (speed === 1) moves.push("reboot", ...Array(20).fill("wait"), "write");
      counts.push(...(await page.evaluate(film, { speed, moves })).map(assertOneMoment));
    }

    for (const kind of ["cells", "headlines", "fates"]) {
      assert(counts.filter((one) => one[kind] > 0).length >= 10, `too few ${kind} were compared`);
    }
  });
}
