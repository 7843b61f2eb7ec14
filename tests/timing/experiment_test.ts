// The hundred crashes: their address, their figures and the places of their dots.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { isClusterPlan } from "#core/cluster/plan.ts";
import { settingsOf } from "#core/cluster/sim/sim_settings.ts";
import { experimentOn, trialClusterOf } from "#core/teaching/timing/experiment.ts";
import { printAddress, readAddress } from "#core/teaching/timing/experiment_address.ts";
import { figuresOf } from "#core/teaching/timing/failover_figures.ts";
import { crashLeader } from "#core/teaching/timing/failover_trials.ts";
import { isCrashesPlace } from "#web/addresses/crashes.ts";
import { parseHash } from "#web/addresses/place.ts";
import { nextPages } from "#web/pages/lessons/next_pages.ts";
import { dotNear, dotsOf, rulerFor } from "#web/pages/timing/plot.ts";
import { frameOf, newRun } from "../web/stage/staged_runs.ts";

const read = (query: string) => readAddress(new URLSearchParams(query));

Deno.test("an address is read as people write it", () => {
  const printed = "n=5&timeouts=150-180,150-300&seed=1&v=6";
  const spellings = [
    printed,
    "timeouts=150-180,150-300&n=5",
    "N=5&Timeouts=150–180;150—300&RULES=Etcd",
    "n= 5 &timeouts=150 - 180 ms, 150 to 300ms&loss=0%",
    "n=５&timeouts=１５０～１８０，150到300毫秒",
    "n=5,5&timeouts=0.15s-0.18s|150..300&heartbeat=60&rtt=24&preset=teaching",
  ];

  for (const query of spellings) assert.equal(printAddress(read(query)), printed, query);
  for (const sizes of ["3, 5 nodes", "3 nodes,5 nodes", "3节点，5节点", "三、五"]) {
    assert.equal(printAddress(read(`n=${sizes}`)), "n=3,5&seed=1&v=6", sizes);
  }
  assert.equal(
    printAddress(read("n=London 2, Paris 1&rtt=9")),
    "n=London=2,Paris=1&rtt=London-Paris=9&seed=1&v=6",
  );
});

Deno.test("a full-width question mark, as a Chinese keyboard types it, begins the query", () => {
  for (const hash of ["#/watch/crashes？n=5", "#/watch/crashes%EF%BC%9Fn=5"]) {
    const place = parseHash(hash);
    assert.deepEqual([isCrashesPlace(place), place.query.get("n")], [true, "5"], hash);
  }
  assert.equal(parseHash("#/possible?q=会吗？").query.get("q"), "会吗？");
});

Deno.test("lesson 2 ends with an experiment on two ranges of timeouts", () => {
  const [{ hash }] = nextPages({ number: 2 }, []);

  const { experiments } = read(hash.replace("#/watch/crashes?", ""));

  assert.deepEqual(experiments.map(({ electionMs }) => electionMs), [[150, 180], [150, 300]]);
});

Deno.test("a mistake in an address is named, and gives no experiment", () => {
  const mistakes = {
    "n=10": "impossible n=10",
    "timeouts=150-180,150-155": "impossible timeouts=150-155",
    "timeouts=300-150": "impossible timeouts=300-150",
    "timeouts=90-150-300": "unreadable timeouts=90-150-300",
    "timeouts=": "unreadable timeouts=",
    "preset=etcd&heartbeat=60": "impossible heartbeat=60",
    "without=randomTimeouts&timeouts=150-300": "impossible timeouts=150-300",
    "rtt=1,000": "unreadable rtt=1,000",
    "n=2+1&rtt=A-B=2,local=40": "unreadable rtt=A-B=2,local=40",
    "n=2+1&rtt=A-A=40": "unreadable rtt=A-A=40",
    "loss=0.25": "impossible loss=0.25",
    "loss=91": "impossible loss=91",
    "rules=raft": "unreadable rules=raft",
    "seed=-1": "unreadable seed=-1",
    [`v=${BEHAVIOUR + 1}`]: `unreadable v=${BEHAVIOUR + 1}`,
    "timeout=150-300": "unknownName timeout=150-300",
    "n=3&n=5": "repeated n=5",
    "n=3,5,7,9": "tooMany n=3,5,7,9",
    "n=3,5&loss=0,5,10": "otherLength loss=0,5,10",
    "n=3,5&result=3&crash=1": "unreadable result=3",
    "crash=101": "unreadable crash=101",
  };

  for (const [query, named] of Object.entries(mistakes)) {
    const { kind, name, value } = read(query);
    assert.equal(`${kind} ${name}=${value}`, named);
  }
});

Deno.test("a random address is refused, or gives valid clusters that its printed form gives again", () => {
  const values = {
    n: ["1", "4", "9", "2+2+1", "3,1L", "fra=2,北京=1", "B=1,A=2", "x=3"],
    rules: ["etcd", "textbook", "paper", "literal"],
    without: ["", "randomTimeouts", "moreThanHalf"],
    preset: ["teaching", "etcd"],
    timeouts: ["300", "300-600", "900-3000"],
    heartbeat: ["300", "600"],
    rtt: ["0", "24", "81", "A-B=2.5"],
    loss: ["0", "0.3", "29", "90"],
    seed: ["0", "101"],
    v: ["1", "3", "6"],
    crash: ["7"],
  };
  const prng = new Prng(1);
  const clustersOf = ({ experiments, played }) => [experiments.map(trialClusterOf), played];
  let validCount = 0;

  for (let count = 0; count < 2_000; count++) {
    const length = prng.between(1, 3);
    const query = Object.entries(values).filter(() => prng.chance(400)).map(([name, some]) =>
      `${name}=${Array.from({ length: prng.pick([1, length]) }, () => prng.pick(some)).join(";")}`
    ).join("&");
    const at = prng.below(query.length + 1);
    const typed = prng.chance(300)
      ? query.slice(0, at) + prng.pick([..."0,;-=&% .L秒"]) + query.slice(at + 1)
      : query;
    const address = read(typed);
    if ("kind" in address) continue;
    validCount += 1;
    assert(address.experiments.every((one) => isClusterPlan(trialClusterOf(one).plan)), typed);
    const again = read(printAddress(address));
    assert(!("kind" in again), `${typed} was printed as ${printAddress(address)}`);
    assert.deepEqual(clustersOf(again), clustersOf(address), typed);
  }

  assert(validCount > 500, `${validCount} valid`);
});

Deno.test("the experiment has the present members, sites and timing, and none of the faults", () => {
  const run = newRun([2, 2, 1], { nonVoters: ["infra2"] });
  const [removed, crashed] = ["infra5", "infra3"].map((name) => run.sim.idOf(name));
  run.act({
    kind: "request",
    member: run.sim.idOf("infra1"),
    request: { kind: "memberRemove", member: removed },
  });
  run.advanceTo(2_000);
  run.act({ kind: "timing", settings: { heartbeatTicks: 1 } });
  run.act({ kind: "crash", member: crashed });

  const query = printAddress({ experiments: [experimentOn(frameOf(run))], played: null });
  const { plan, change } = trialClusterOf(read(query).experiments[0]);

  assert.deepEqual([plan.size, plan.nonVoters, change], [4, ["infra2"], { heartbeatTicks: 1 }]);
  assert.deepEqual(plan.layout.sites.map(({ members }) => members.join()), [
    "infra1,infra2",
    "infra3,infra4",
  ]);
  assert.notEqual(crashLeader({ settings: settingsOf(plan), change }, 1), null);
});

Deno.test("crashes that found no leader count as the slowest", () => {
  const withNone = (count: number) =>
    figuresOf(
      Array.from({ length: 100 }, (_, at) => at < count ? null : { ms: 1_000 - at, termCount: 1 + at % 2 }),
    );

  assert.deepEqual(withNone(0), { medianMs: 951, slowTenthMs: 991, moreTermsCount: 50, noLeaderCount: 0 });
  assert.deepEqual([withNone(9).slowTenthMs, withNone(10).slowTenthMs], [991, Infinity]);
  assert.deepEqual([withNone(49).medianMs, withNone(50).medianMs], [951, Infinity]);
});

Deno.test("each dot has a place of its own in the plot, within one width of its time or under 'later'", () => {
  const prng = new Prng(1);

  for (let count = 0; count < 200; count++) {
    const [spreadMs, nonePerMille] = [prng.pick([1, 30, 400, 9_000]), prng.pick([0, 50, 600, 1_000])];
    const failovers = Array.from(
      { length: 100 },
      () =>
        prng.chance(nonePerMille)
          ? null
          : { ms: prng.pick([1, 150]) + prng.below(spreadMs) ** prng.pick([1, 1, 1.2]), termCount: 1 },
    );
    const [width, dotWidth, height] = prng.pick([[1_000, 15, 130], [290, 9, 44]]);
    const ruler = rulerFor([failovers], { width, dotWidth, emptyMs: 660 });

    const dots = dotsOf(failovers, ruler, height);

    assert.equal(new Set(dots.map(({ x, y }) => `${x} ${y}`)).size, 100);
    for (const dot of dots) {
      const ms = failovers[dot.crashIndex]?.ms ?? Infinity;
      assert(dot.x >= 0 && dot.x < width && dot.y > 0 && dot.y < height);
      assert(ruler.isBeyond(ms) ? dot.x > ruler.laterFromX : Math.abs(dot.x - ruler.xOf(ms)) <= dotWidth);
    }
    assert.equal(dotNear(dots, dots[40]), dots[40]);
    assert.equal(dotNear(dots, { x: dots[0].x, y: -22 }), undefined);
  }
});
