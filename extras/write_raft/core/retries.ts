// Runs in which clients number their commands and retry on timeout, so that a command reaches the log twice,
// either back to back or after later commands.

import { Prng } from "#core/base/prng.ts";
import type { ClusterAction, TimedAction } from "#core/cluster/actions/actions.ts";
import { initialMembers } from "#core/cluster/identity.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { utf8 } from "#core/base/bytes.ts";
import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import type { Trap } from "./traps.ts";

const PLAN = { size: 3, profile: "teaching", rules: "textbook", seed: 1 } as const;
/** Long enough for a command to replicate to all members. */
const SERVED_MS = 80;
/** A link that is this slow delivers after several later commands. */
const SLOW = { delayMsMin: 400, delayMsMax: 400 } as const;
const ANN = "@ann";

/** One run for each usual mistake. */
export function scriptedRetries(): readonly Trap[] {
  return [asked(1, 2, 3), triedAgain(), lateTry(), oneGivenUp()];
}

/** Nothing fails: each command is new. */
function asked(...numbers: readonly number[]): Trap {
  const builder = new RunBuilder(PLAN);
  builder.settle(1);
  for (const number of numbers) {
    builder.put(1, ANN, String(number));
    builder.wait(SERVED_MS);
  }
  return endOf(builder);
}

/**
 * The leader crashes before it answers. Its entry survives, and the client tries again at the next leader.
 */
function triedAgain(): Trap {
  const builder = new RunBuilder(PLAN);
  builder.settle(1);
  builder.put(1, ANN, "1");
  builder.until("the entry is on infra2", () => builder.view(2).lastIndex === builder.view(1).lastIndex);
  builder.crash(1);
  builder.elect(2);
  builder.until("infra2 leads", () => builder.leads(2));
  builder.put(2, ANN, "1");
  return endOf(builder);
}

/** The first try hangs on a slow link, and arrives after the client's next command. */
function lateTry(): Trap {
  const builder = new RunBuilder(PLAN);
  builder.settle(1);
  builder.act({ kind: "link", from: builder.id(3), to: builder.id(1), settings: SLOW });
  builder.put(3, ANN, "1");
  builder.wait(20);
  builder.put(1, ANN, "1");
  builder.wait(SERVED_MS);
  builder.put(1, ANN, "2");
  builder.wait(SLOW.delayMsMax);
  return endOf(builder);
}

/**
 * A command is lost on its way, and the client gives it up. The next one has a higher number all the same.
 */
function oneGivenUp(): Trap {
  const builder = new RunBuilder(PLAN);
  builder.settle(1);
  builder.put(1, ANN, "1");
  builder.wait(SERVED_MS);
  builder.mute(3, [1]);
  builder.put(3, ANN, "2");
  builder.wait(SERVED_MS);
  builder.heal();
  builder.put(1, ANN, "3");
  return endOf(builder);
}

function endOf(builder: RunBuilder): Trap {
  builder.wait(2 * SERVED_MS);
  const { plan, actions, nowMs } = builder.run;
  return { plan, actions, endMs: nowMs };
}

const CLIENTS = [ANN, "@bob"] as const;
const COMMANDS = 6;
/** By then the cluster has its first leader. */
const FROM_MS = 700;

/** Two clients that try some commands two or three times, and members that crash or lose links meanwhile. */
export function drawnRetries(seed: number): Trap {
  const prng = new Prng(seed);
  const size = prng.pick([3, 3, 5]);
  const plan: ClusterPlan = {
    ...PLAN,
    size,
    seed,
    limits: { delayMsMin: 1, delayMsMax: prng.between(10, 120) },
  };
  const ids = initialMembers(size).map(({ id }) => id);
  const actions: TimedAction[] = [];
  const add = (atMs: number, action: ClusterAction): void => void actions.push({ atMs, action });
  for (const client of CLIENTS) {
    let atMs = FROM_MS + prng.below(200);
    for (let number = 1; number <= COMMANDS; number++) {
      const request = putRequest({ key: utf8(client), value: utf8(String(number)) });
      const tries = prng.between(1, 3);
      for (let again = 0; again < tries; again++) {
        add(atMs + again * prng.between(20, 300), { kind: "request", member: prng.pick(ids), request });
      }
      atMs += prng.between(60, 300);
    }
  }
  const fallen = prng.pick(ids);
  const fallsMs = FROM_MS + prng.below(1_200);
  add(fallsMs, { kind: "crash", member: fallen });
  add(fallsMs + prng.between(50, 400), { kind: "restart", member: fallen });
  actions.sort((a, b) => a.atMs - b.atMs);
  return { plan, actions, endMs: actions.at(-1)!.atMs + 800 };
}
