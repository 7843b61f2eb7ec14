// Tests each condition with a similar run that must not meet it. The lessons themselves show that each
// condition can be met.

import assert from "node:assert/strict";
import {
  conditionError,
  conditionUsages,
  parseCommand,
  parseScenario,
  ScenarioRunner,
} from "#core/teaching/lessons/mod.ts";
import { readCourse } from "#lessons/course.ts";
import { openCondition } from "#core/teaching/lessons/conditions/condition_table.ts";

/**
 * Whether these commands make the condition true. Those before `|` are the set-up, which the condition does
 * not see.
 */
function meets(condition: string, ...commands: readonly string[]): boolean {
  const words = condition.split(" ");
  assert.equal(conditionError(words), null);
  const watch = openCondition(words);
  let isSeen = !commands.includes("|");
  let isMet = false;
  const runner = new ScenarioRunner({
    onMoment: (moment) => {
      if (isSeen && !isMet) isMet = watch.next(moment).done === true;
    },
  });
  for (const command of commands) {
    if (command === "|") {
      isSeen = true;
      if (runner.cluster) runner.run(parseCommand("run for=1ms"));
    } else runner.run(parseCommand(command));
  }
  return isMet;
}

const FOUR = ["cluster members=4 seed=2", "run until=converged", "run for=100ms"];
const FIVE = ["cluster members=5 seed=2", "run until=converged", "run for=100ms"];
const THREE = ["cluster members=3 seed=3", "run until=converged", "run for=100ms"];

Deno.test("an election without a crash is not an election after one", () => {
  assert(!meets("new-leader-after-crash", ...THREE, "|", "run for=200ms", "elect n2", "run for=2s"));
  assert(!meets("new-leader-after-crash", ...THREE, "|", "run for=200ms", "crash n2", "run for=2s"));
  assert(meets("new-leader-after-crash", ...THREE, "|", "run for=200ms", "crash leader", "run for=2s"));
});

Deno.test("two candidates of different terms are not a split vote", () => {
  assert(!meets("split-vote", ...FIVE, "|", "elect n2", "run for=500ms", "elect n4", "run for=500ms"));
});

Deno.test("a partition of three and one is not a split into halves, whichever members are on each side", () => {
  assert(!meets("wall 2|2", ...FOUR, "partition n1,n2,n3 | n4", "run for=100ms"));
  assert(meets("wall 1|3", ...FOUR, "partition n4 | n1,n2,n3", "run for=100ms"));
});

Deno.test("a partition made link by link counts as the same partition", () => {
  const links = ["n1 n3", "n1 n4", "n2 n3", "n2 n4"].map((pair) => `cut ${pair}`);

  assert(meets("wall 2|2", ...FOUR, ...links, "run for=100ms"));
  assert(!meets("wall 2|2", ...FOUR, ...links.slice(1), "run for=100ms"));
});

Deno.test("two failed writes on one side do not count as one on each side", () => {
  const wall = [...FOUR, "partition n1,n2 | n3,n4"];

  assert(!meets("writes-fail-on-both-sides", ...wall, "put x 1 at=n1", "put x 2 at=n2"));
  assert(meets("writes-fail-on-both-sides", ...wall, "put x 1 at=n1", "put x 2 at=n4"));
});

Deno.test("an entry is not erased while a stopped member still has it", () => {
  const left = [...FIVE, "partition n1,n2 | n3,n4,n5", "put y 2 nowait", "run for=60ms", "crash n1", "|"];
  const overwritten = [...left, "run for=1s", "heal", "run for=1s"];

  assert(!meets("open-entry-erased", ...overwritten));
  assert(meets("open-entry-erased", ...overwritten, "restart n1", "run until=converged"));
});

Deno.test("a linearizable read, and a serializable one on the majority's side, are not stale", () => {
  const cut = [
    "cluster members=5 seed=2 rules=textbook",
    "run until=converged",
    "put x 7",
    "run for=200ms",
    "partition n1,n2 | n3,n4,n5",
    "run until=term=3",
    "run for=500ms",
    "put x 8 at=n3",
    "run for=200ms",
  ];

  assert(!meets("stale-read", ...cut, "get x serializable at=n4", "get x at=n1"));
  assert(meets("stale-read", ...cut, "get x serializable at=n2"));
});

Deno.test("a restart that lost nothing has no torn write", () => {
  assert(!meets("torn-tail", ...THREE, "put x 1", "run for=100ms", "crash n3", "restart n3", "run for=1s"));
  assert(meets("kept-log", ...THREE, "put x 1", "run for=100ms", "crash n3", "restart n3", "run for=1s"));
  assert(!meets("kept-log", ...THREE, "put x 1", "run for=100ms", "pause n3", "resume n3", "run for=1s"));
});

Deno.test("adding before removing is not a replacement, and neither is removing a running member", () => {
  assert(
    !meets(
      "replaced",
      ...THREE,
      "member add n4 learner",
      "start n4",
      "run until=converged",
      "crash n3",
      "run for=300ms",
      "member remove n3",
      "run for=300ms",
    ),
  );
  assert(
    !meets(
      "replaced",
      ...THREE,
      "member remove n3",
      "run for=300ms",
      "member add n4",
      "start n4",
      "run for=1s",
    ),
  );
});

Deno.test("an added learner does not block the cluster, and neither does an added voter that starts at once", () => {
  const one = ["cluster members=1 seed=3", "run until=converged"];

  assert(!meets("added-and-stuck", ...one, "member add n2 learner", "run for=3s"));
  assert(!meets("added-and-stuck", ...one, "member add n2", "start n2", "run for=3s"));
  assert(meets("added-and-stuck", ...one, "member add n2", "run for=3s"));
});

Deno.test("a key that a client deletes does not count as expired", () => {
  const service = ["lease grant 5 ttl=2s", "put /s/1 up lease=5", "watch w /s/ prefix"];

  assert(!meets("expired /s/", ...THREE, ...service, "del /s/1", "run for=1s"));
  assert(!meets("expired /s/", ...THREE, ...service, "lease revoke 5", "run for=1s"));
  assert(meets("expired /s/", ...THREE, ...service, "run for=4s"));
  // Keys that were deleted and leases that were revoked before do not matter.
  const before = ["put /t 1", "del /t", "lease grant 6 ttl=2s", "lease revoke 6"];
  assert(meets("expired /s/", ...THREE, ...before, ...service, "run for=4s"));
});

Deno.test("a watch from the current revision replays nothing, and neither does one created before the writes", () => {
  const puts = ["put k 1", "put k 2", "put k 3", "run for=100ms"];

  assert(!meets("replayed 3", ...THREE, "watch w k", ...puts));
  assert(!meets("replayed 3", ...THREE, "watch w k from=1", "run for=100ms", ...puts));
  assert(meets("replayed 3", ...THREE, ...puts, "watch w k from=2", "run for=100ms"));
});

Deno.test("a watch from the compacted revision itself is not ended", () => {
  const compacted = [...THREE, "put k 1", "put k 2", "compact 3"];

  assert(meets("watch-compacted", ...compacted, "watch w k from=2", "run for=100ms"));
  assert(!meets("watch-compacted", ...compacted, "watch w k from=3", "run for=100ms"));
});

Deno.test("an ordinary write is stored on two disks of five without waiting there", () => {
  const slow = ["n3", "n4", "n5"].map((name) => `slow-disk ${name} 200ms`);

  assert(!meets("commit-watched 2", ...FIVE, "put x 1", "put x 2", "put x 3", "run for=1s", "put x 4"));
  assert(meets("commit-watched 2", ...FIVE, ...slow, "put x 1"));
});

Deno.test("a majority that has crashed is not a running majority", () => {
  assert(
    !meets(
      "down-with-majority 10",
      ...FIVE,
      "crash n1",
      "crash n2",
      "crash n3",
      "put x 1 at=n4",
      "run for=4s",
    ),
  );
  assert(
    !meets("down-with-majority 10", ...FIVE, "partition n1,n2 | n3,n4,n5", "put x 1 at=n1", "run for=4s"),
  );
});

Deno.test("a partition that isolates only the leader is too short for the long outage", () => {
  assert(!meets("outage-by-one-cut 450", ...FIVE, "partition n1 | n2,n3,n4,n5", "run for=4s"));
  // Two partitions would make it too easy.
  assert(
    !meets(
      "outage-by-one-cut 450",
      ...FIVE,
      "partition n1,n2 | n3,n4 | n5",
      "run for=4s",
      "heal",
      "run for=2s",
    ),
  );
});

Deno.test("no crash, partition or restart removes a committed entry", () => {
  assert(
    !meets(
      "committed-gone",
      ...FIVE,
      "put x 1",
      "crash n1",
      "crash n2",
      "run until=new-leader",
      "restart n1",
      "partition n1,n2,n3 | n4,n5",
      "put x 2 at=n1",
      "run for=2s",
      "heal",
      "run for=2s",
    ),
  );
});

Deno.test("unknown arguments of a condition are refused with its usage", () => {
  assert.equal(conditionError(["wal", "2|2"]), 'there is no condition "wal"; did you mean wall?');
  assert.equal(conditionError(["wall", "two"]), "usage: wall <count>|<count>");
  assert.match(conditionError(["years", "3"])!, /^usage: years <size> <hours> <percent>/);
  assert.match(conditionError(["healed", "now"])!, /^usage: healed/);
  assert(conditionUsages().every((usage) => usage.length > 3));
});

Deno.test("bootstrap flags can be fixed in any order, even after a member with another token has started", () => {
  const flags = (name: string, place: number, token: string, list: string) =>
    `etcd --name ${name} --data-dir /d/${name} --initial-advertise-peer-urls http://10.0.1.${place}:2380 ` +
    `--listen-peer-urls http://10.0.1.${place}:2380 --initial-cluster-token ${token} --initial-cluster ${list}`;
  const list = [0, 1, 2].map((place) => `etcd${place}=http://10.0.1.1${place}:2380`).join(",");
  const wrong = [flags("etcd0", 10, "t", list.slice(30)), flags("etcd1", 99, "t", list)];
  const otherToken = flags("etcd2", 12, "third", list);
  const fixed = [flags("etcd0", 10, "t", list), flags("etcd1", 11, "t", list)];

  for (const order of [[...wrong, otherToken, ...fixed], [...wrong, ...fixed, otherToken]]) {
    assert(meets("cured 2", ...order));
    assert(meets("refusal cluster ID mismatch", ...order));
  }
  assert(!meets("cured 2", ...wrong, otherToken, fixed[0]!));
});

/** A lesson's set-up as commands. */
function setUpOf(slug: string, step: string): readonly string[] {
  const { setUp } = readCourse([slug]).lessons[0]!.steps.find(({ id }) => id === step)!;
  return parseScenario(setUp).map(({ command }) => command.text);
}

Deno.test("an entry counts as replaced when the last running disk has another one", () => {
  const open = setUpOf("03-commit", "ends");
  const kept = [...open, "crash n1", "run until=new-leader", "run for=300ms"];
  const paused = [...open, "pause n2", "crash n1", "run until=new-leader", "run for=300ms"];

  assert(!meets("open-entry replaced", ...kept));
  assert(!meets("open-entry replaced", ...paused));
  assert(meets("open-entry replaced", ...paused, "resume n2", "run for=300ms"));
});

Deno.test("old-entry-replaced counts only the Figure 8 entry that was on a majority", () => {
  const third = setUpOf("16-figure-8", "replaced");

  // infra1 stays the leader, and its old entry overwrites infra5's.
  assert(!meets("old-entry-replaced", ...third, "|", "restart n5", "run for=300ms"));
  assert(
    meets(
      "old-entry-replaced",
      ...third,
      "|",
      "run for=60ms",
      "crash n1",
      "restart n5",
      "run until=leader",
      "run for=300ms",
    ),
  );
});

Deno.test("outlives counts only leader changes that follow a reader's action", () => {
  const disturbed = setUpOf("15-shared-member", "refuse");

  assert(!meets("outlives 1", ...disturbed, "|", "run for=3s"));
  assert(!meets("behind-refused", ...disturbed, "|", "run for=3s"));
  assert(meets("outlives 1", ...disturbed, "|", "run for=60ms", "crash n1", "run for=3s"));
});

Deno.test("returned-under needs an isolation that outlasts the election timeout", () => {
  const apart = "partition n5 | n1,n2,n3,n4";
  const textbook = ["cluster members=5 seed=2 rules=textbook", "run until=converged"];

  assert(!meets("returned-under textbook", ...textbook, "|", apart, "run for=50ms", "heal", "run for=1s"));
  assert(meets("returned-under textbook", ...textbook, "|", apart, "run for=1s", "heal", "run for=1s"));
  assert(!meets("returned-under textbook", ...FIVE, "|", apart, "run for=1s", "heal", "run for=1s"));
  assert(meets("returned-under etcd", ...FIVE, "|", apart, "run for=1s", "heal", "run for=1s"));
});
