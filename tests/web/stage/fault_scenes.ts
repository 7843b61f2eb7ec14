// Runs that end at a moment with one cause, for tests in process and in a browser.

import type { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { runQuery } from "#workers/share/run_link.ts";
import { frameOf, get, newRun, put } from "./staged_runs.ts";

export const addressOf = async (run: SimRun) => `#/run?${await runQuery(fileOf(run))}`;

/** A settled cluster that has written x=1. */
export function settled(sites: readonly number[], plan = {}) {
  const run = newRun(sites, plan);
  const leader = run.sim.leader();
  const followers = frameOf(run).members.map(({ id }) => id).filter((id) => id !== leader);
  const wait = (ms: number) => run.advanceTo(run.nowMs + ms);
  const ask = (member, request) => run.act({ kind: "request", member, request });
  const until = (holds) => {
    for (let ms = 0; !holds(frameOf(run)); ms++) {
      if (ms > 3_000) throw new Error("the scene does not reach its moment");
      wait(1);
    }
  };
  ask(leader, put("x", "1"));
  wait(100);
  return { run, leader, followers, wait, ask, until };
}

export const SCENES = {
  faults(sites = [5]) {
    const { run, followers, wait } = settled(sites);
    run.act({ kind: "slowDisk", member: followers[0], delayMs: 200 });
    run.act({ kind: "clock", member: followers[1], tickEveryMs: run.sim.plan.timing.tickMs / 2 });
    run.act({ kind: "corruptDisk", member: followers[2], how: "rot", draw: 1 });
    run.act({ kind: "fillDisk", member: followers.at(-1) });
    wait(20);
    return run;
  },
  deafLeader(sites = [3]) {
    const { run, leader, followers, wait, ask } = settled(sites);
    for (const from of followers) run.act({ kind: "cut", from, to: leader });
    ask(leader, put("x", "2"));
    wait(22);
    return run;
  },
  links(sites = [5]) {
    const { run, leader, followers: [a, b, c, d = a], wait } = settled(sites);
    run.act({ kind: "cutBoth", a: leader, b: a });
    run.act({ kind: "cut", from: b, to: c });
    run.act({ kind: "link", from: leader, to: c, settings: { lossPerMille: 300 } });
    run.act({ kind: "slowNetwork", member: d, delayMs: 100 });
    wait(20);
    return run;
  },
  splitVote(sites = [5]) {
    const { run, leader, followers, until } = settled(sites, { rules: "textbook" });
    run.act({ kind: "crash", member: leader });
    for (const member of followers.slice(0, 3)) run.act({ kind: "elect", member });
    until(({ flights }) => flights.some(({ kind, reject }) => kind === "voteReply" && reject));
    return run;
  },
  refusedVote(sites = [3]) {
    const { run, leader, followers: [behind, ...others], wait, ask, until } = settled(sites, {
      rules: "textbook",
    });
    run.act({ kind: "crash", member: behind });
    ask(leader, put("x", "2"));
    wait(100);
    run.act({ kind: "crash", member: leader });
    run.act({ kind: "restart", member: behind });
    wait(5);
    run.act({ kind: "elect", member: behind });
    until(({ flights }) => flights.some(({ kind, from }) => kind === "voteReply" && from === others[0]));
    return run;
  },
  staleRead(sites = [3]) {
    const { run, leader, followers: [alone, ...others], wait, ask } = settled(sites);
    run.act({ kind: "partition", groups: [[alone], [leader, ...others]] });
    ask(leader, put("x", "2"));
    wait(80);
    ask(alone, get("x", true));
    wait(5);
    return run;
  },
  election(sites = [9]) {
    const { run, leader, followers, ask, until } = settled(sites);
    const minority = frameOf(run).members.map(({ id }) => id).slice(0, Math.floor(followers.length / 2));
    const side = minority.includes(leader) ? minority : [leader];
    run.act({ kind: "partition", groups: [side, followers.filter((id) => !side.includes(id))] });
    ask(leader, put("/registry/pods/default/web-1", "小明"));
    until(({ flights }) => flights.some(({ kind }) => kind === "voteReply"));
    return run;
  },
  write(sites = [3]) {
    const { run, leader, wait, ask } = settled(sites);
    ask(leader, put("x", "2"));
    wait(6);
    return run;
  },
};
