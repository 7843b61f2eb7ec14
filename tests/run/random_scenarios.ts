// Random scenarios made of what a visitor can do in the playground, and the shrinking of one that fails.

import { Prng } from "#core/base/prng.ts";
import { parseCommand, ScenarioRunner } from "#core/teaching/lessons/mod.ts";

const ROUND_COUNT = 4;
const SETTLE = "run for=3s";

type Choice = readonly [weight: number, isPossible: unknown, act: () => unknown];

/** Each round has a fault, a repair or a membership change, then a wait, then a request. */
export function randomScenario(seed: number): string {
  const prng = new Prng(seed), runner = new ScenarioRunner(), lines: string[] = [];
  const play = (line: string) =>
    !/^(error|nothing done)/.test(runner.run(parseCommand(line, lines.push(line))));
  const change = (line: string) => [play(line), play(SETTLE)][0];
  const choose = (choices: readonly Choice[]) =>
    prng.pick(
      choices.flatMap(([weight, isPossible, act]) => Array<Choice[2]>(isPossible ? weight : 0).fill(act)),
    )();
  const running = (role?: string) => {
    const cluster = runner.cluster!;
    return cluster.running().filter((id) => !role || cluster.sim.view(id)!.role === role).map((id) =>
      cluster.names.shown(id)
    );
  };
  const at = () => `at=${prng.pick(running())}`;
  const all = Array.from({ length: prng.pick([3, 3, 3, 4, 5]) }, (_, place) => `n${place + 1}`);
  const hasLease = prng.chance(500);

  [`cluster members=${all.length} seed=${seed}`, "run until=converged", "put x 1", "put x 2"].forEach(play);
  if (hasLease) play("lease grant 7 ttl=600s");
  play("run until=converged");
  for (let round = 0; round < ROUND_COUNT; round++) {
    const one = prng.pick(all), others = all.filter((name) => name !== one), next = `n${all.length + 1}`;
    const down = all.filter((name) => !running().includes(name)), [learner] = running("learner");
    const dead = down.length > 0 && prng.pick(down);
    choose([
      [4, running().length > 1, () => change(`crash ${prng.pick(running())}`)],
      [6, dead, () => change(`restart ${dead}`)],
      [2, dead, () => play(`wipe ${dead}`) && change(`restart ${dead}`)],
      [2, true, () => change(`partition ${one} | ${others}`)],
      [2, true, () => change(`cut ${one} ${prng.pick(others)}`)],
      [3, true, () => change(`cut ${one} ${prng.pick(others)} one-way`)],
      [3, runner.cluster!.sim.network.cuts().length, () => change("heal")],
      [2, all.length < 6, () => {
        if (!change(`member add ${next} ${prng.pick(["learner ", "learner ", ""])}${at()}`)) return;
        all.push(next);
        change(`start ${next}`);
      }],
      [5, learner, () => change(`member promote ${learner} ${at()}`)],
      [
        2,
        running().length > 1,
        () => change(`member remove ${one} at=${prng.pick(running().filter((name) => name !== one))}`),
      ],
    ]);
    if (running().length === 0) break;
    const key = prng.pick(["x", "y"]);
    choose([
      [4, true, () => play(`put ${key} v${round} ${at()}`)],
      [3, true, () => play(`get ${key} ${at()}`)],
      [3, true, () => play(`get ${key} serializable ${at()}`)],
      [1, true, () => play(`member list ${at()}`)],
      [
        4,
        hasLease,
        () => play(`lease ${prng.pick(["keepalive 7", "timetolive 7", "list", "revoke 7"])} ${at()}`),
      ],
      [1, true, () => change(`compact 3 ${at()}`) && play(`get x revision=2 ${at()}`)],
    ]);
    play("run for=100ms");
  }
  return lines.join("\n") + "\n";
}

/** Removes steps by halves, down to single ones. A step keeps its waits, or the rest would become a race. */
export async function shrinkScenario(
  text: string,
  stillFails: (text: string) => Promise<boolean>,
): Promise<string> {
  let [start, ...steps] = text.split(/^(?!run |$)/m);
  for (let count = Math.ceil(steps.length / 2); count >= 1; count >>= 1) {
    for (let end = steps.length; end > 0; end -= count) {
      const fewer = [...steps.slice(0, Math.max(0, end - count)), ...steps.slice(end)];
      if (await stillFails(start + fewer.join(""))) steps = fewer;
    }
  }
  return start + steps.join("");
}
