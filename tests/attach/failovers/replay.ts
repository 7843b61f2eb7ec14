// Shows a recording in the live view, and compares what the page says with the members' logs.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { pageWalk } from "../../support/in_process.ts";
import { connect } from "../attach_steps.ts";
import { claimsOf, loggedStates } from "./logged_truth.ts";
import { RecordedMembers } from "./recorded_members.ts";
import { readRecording } from "./recording.ts";

/** A sentence may be this old: one poll, the wait for a frozen member, and the delays of their replies. */
const LAG_MS_MAX = 1_200;
/** A member logs a change a little after it first reports it. */
const LOG_DELAY_MS = 30;
/** The headline, the top bar and the advice. */
const PLACES = ["[data-headline]", "header", "[data-duty]"];

export interface Replay {
  readonly program: "flotilla" | "etcd";
  /** Whether the page also hears from `cluster start`, which knows the faults. */
  readonly hasRunner: boolean;
  /** The refused addition comes before failover 0. */
  readonly failovers: readonly [from: number | "addition", until: number];
}

export function replayTest({ program, hasRunner, failovers: [from, until] }: Replay): void {
  const name =
    `the live view of ${program} ${hasRunner ? "with" : "without"} its runner says only what the logs ` +
    `confirm, from ${from} to failover ${until}`;
  pageWalk(name, until, async ({ page, url }) => {
    const recording = readRecording(program), states = loggedStates(recording);
    const listedMs = recording.replies.find(([, source]) => source === "list")![0];
    const fromMs = from === "addition" ? listedMs + 500 : recording.failoversMs[from]! - 600;
    const members = new RecordedMembers(page, recording, { random: new Prng(until), fromMs });
    if (hasRunner) await page.goto(`${url}#/attach?control=${members.controlUrl}`);
    else await connect(page, url, members.listed.map(({ clientURLs }) => clientURLs[0]));
    const { document } = page.tab.window;
    const contradicted = new Map<string, number>(), namedTerms = new Set<number>();

    while (members.nowMs < recording.failoversMs[until]!) {
      await members.step();
      const first = states.findLastIndex(({ atMs }) => atMs <= members.nowMs - LAG_MS_MAX);
      const recent = states.slice(first).filter(({ atMs }) => atMs <= members.nowMs + LOG_DELAY_MS);
      for (const place of document.querySelectorAll(PLACES.join())) {
        const text = place.textContent.replace(/\s+/g, " ").trim(), claims = claimsOf(text);
        const isConfirmed = recent.some(({ members }) => claims.every((holds) => holds(members)));
        if (!isConfirmed && !contradicted.has(text)) contradicted.set(text, members.nowMs);
        for (const [, term] of text.matchAll(/is the leader in term (\d+)/g)) namedTerms.add(+term);
      }
    }

    assert.deepEqual([...contradicted], []);
    // A page that says nothing is never wrong.
    const endsMs = recording.failoversMs.slice(from === "addition" ? 0 : from + 1, until + 1);
    const ledTerms = endsMs.map((ms) =>
      states.findLast(({ atMs }) => atMs < ms)!.members.find(({ leads }) => leads)!.term
    );
    assert.deepEqual(ledTerms.filter((term) => !namedTerms.has(term)), []);
  });
}
