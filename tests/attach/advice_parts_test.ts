// Tests the advice computed from an attached cluster's reports. extras/incidents/tests/advice_slow_test.ts runs its
// commands.

import assert from "node:assert/strict";
import { type AppliedHistory, appliedHistory } from "#web/pages/attach/advice/availability.ts";
import { nextRounds, type Rounds } from "#web/pages/attach/advice/catching_up.ts";
import { findDamagedMembers, type Findings, NO_FINDINGS } from "#web/pages/attach/advice/corruption.ts";
import { type DataHash, hashCacheKey } from "#web/pages/attach/advice/data_hashes.ts";
import { collectAdvice } from "#web/pages/attach/advice/duties.ts";
import { mayStop, riskOfAdding, riskOfRemoving } from "#web/pages/attach/advice/may_stop.ts";
import { type Reading, type Situation, situationOf } from "#web/pages/attach/advice/situation.ts";
import type { ListedMember, Status } from "#web/pages/attach/connection/responses.ts";

interface Changes {
  readonly status?: (place: number) => Partial<Status>;
  readonly reading?: (place: number) => Partial<Reading>;
  readonly member?: (place: number) => Partial<ListedMember>;
  readonly user?: string;
}

/**
 * @param states one letter per member: a = answers, c = cut off, s = silent, n = not polled, u = unstarted. A
 * capital letter is a learner. The first member is the leader.
 */
function situation(states: string, changes: Changes = {}): Situation {
  const listed = [...states].map((letter, at): ListedMember => ({
    id: `${at + 1}`,
    name: letter === "u" ? "" : `e${at + 1}`,
    isLearner: letter !== letter.toLowerCase(),
    peerUrls: [`http://10.0.0.${at + 1}:2380`],
    clientUrls: letter === "u" ? [] : [`http://10.0.0.${at + 1}:2379`],
    ...changes.member?.(at),
  }));
  const readings = [...states.toLowerCase()].flatMap((letter, at): Reading[] => {
    const status: Status = {
      header: { clusterId: "c", memberId: `${at + 1}`, revision: 7, term: 2 },
      version: "3.5.16",
      dbBytes: 10,
      dbBytesInUse: 10,
      term: 2,
      index: 9,
      applied: 9,
      leader: letter === "c" ? null : "1",
      isLearner: listed[at]!.isLearner,
      errors: [],
      ...changes.status?.(at),
    };
    const error = letter === "s" ? { kind: "silent", why: "unreachable" } as const : null;
    return "nu".includes(letter) ? [] : [{
      endpoint: `http://10.0.0.${at + 1}:2379`,
      status,
      error,
      answers: error === null,
      figures: null,
      isBalanced: false,
      ...changes.reading?.(at),
    }];
  });
  return situationOf({ listed, readings, foreign: [], user: changes.user ?? null });
}

const CORRUPT: Changes = { status: () => ({ errors: ["alarm:CORRUPT "] }) };
const figures = (syncMs: number | null, quotaBytes: number | null = null) => ({
  figures: { quotaBytes, syncMs, syncCount: 0, syncSeconds: 0 },
});

/** @param hashes a letter for each member; "-" for none. */
function found(
  at: Situation,
  hashes: string,
  more: (place: number) => Partial<DataHash> = () => ({}),
): Findings {
  const all = [...hashes].flatMap((hash, place): DataHash[] =>
    hash === "-"
      ? []
      : [{ id: `${place + 1}`, of: "keys", hash, revision: 7, compactRevision: 0, ...more(place) }]
  );
  const findings = { hashes: { basis: hashCacheKey(at)!, hashes: all }, damaged: [] };
  return { ...findings, damaged: findDamagedMembers(at, findings) };
}

const stop = (states: string, changes?: Changes) => mayStop("1", situation(states, changes), NO_FINDINGS);
const commandsOf = (at: Situation, findings = NO_FINDINGS) =>
  collectAdvice(at, findings).flatMap(({ steps }) => steps.flatMap(({ command }) => command ?? []));
const removed = (at: Situation, findings: Findings) =>
  commandsOf(at, findings).flatMap((command) => /member remove (\w+)/.exec(command)?.[1] ?? []).join("");

Deno.test("the commands for a cluster of Flotilla members need neither etcd nor etcdctl", () => {
  const programs = (...versions: (string | null)[]) => {
    const at = situation("aau", { reading: (place) => ({ release: { flotilla: versions[place]! } }) });
    return [...new Set(commandsOf(at).map((command) => /^[a-z ]+/.exec(command)![0].trim()))].sort();
  };

  assert.deepEqual(programs("0.4.0", "0.4.0"), ["flotilla ctl", "flotilla member"]);
  assert.deepEqual(programs("0.4.0", null), ["etcd", "etcdctl"]);
});

Deno.test("a member may be stopped while the others keep a quorum", () => {
  assert.partialDeepStrictEqual(stop("aaa"), { kind: "yes", left: 2, needed: 2, leads: true });
  assert.deepEqual(stop("aas"), { kind: "no", left: 1, needed: 2, apart: [] });
  assert.deepEqual(stop("aac"), { kind: "no", left: 1, needed: 2, apart: ["e3"] });
  assert.deepEqual(stop("a"), { kind: "no", left: 0, needed: 1, apart: [] });
  assert.equal(stop("aa")?.kind, "no");
  assert.equal(stop("aaaas")?.kind, "yes");
  assert.equal(stop("aaA")?.kind, "no", "a learner does not count");
  assert.equal(stop("aau")?.kind, "no", "nor does a member that has not started");
});

Deno.test("mayStop handles unpolled, stopped and lagging members, learners and a lost quorum", () => {
  const behind = (...places: number[]): Changes => ({
    status: (at) => ({ applied: places.includes(at) ? 9 : 9e4 }),
  });

  assert.deepEqual(stop("aan"), { kind: "unknown", names: ["e3"] });
  assert.equal(stop("css")?.kind, "noQuorum");
  assert.deepEqual(stop("Aaa"), { kind: "learner" });
  assert.equal(stop("saa"), null, "it does not run");
  assert.partialDeepStrictEqual(stop("aaa", behind(2)), { kind: "notYet", names: ["e3"] });
  assert.partialDeepStrictEqual(stop("aaaaa", behind(2)), { kind: "yes", left: 3 });
  assert.partialDeepStrictEqual(stop("aaaaa", behind(2, 3)), { kind: "notYet", names: ["e3", "e4"] });
});

Deno.test("under the alarm CORRUPT, only the damaged member may be stopped or removed", () => {
  const at = situation("aaa", CORRUPT), findings = found(at, "xyy");

  assert.deepEqual(["1", "2"].map((id) => mayStop(id, at, findings)?.kind), ["damaged", "corrupt"]);
  assert.deepEqual(["1", "2"].map((id) => riskOfRemoving(id, at, findings)?.kind), [undefined, "corrupt"]);
  assert.equal(mayStop("1", at, NO_FINDINGS)?.kind, "corrupt");
});

Deno.test("warns about a membership change that could lose the quorum", () => {
  assert.deepEqual(riskOfAdding(false, situation("a")), { kind: "quorum", left: 1, needed: 2 });
  assert.deepEqual(riskOfAdding(false, situation("aas")), { kind: "quorum", left: 2, needed: 3 });
  assert.equal(riskOfAdding(true, situation("a")), null);
  assert.equal(riskOfAdding(false, situation("aaa")), null);
  assert.equal(riskOfRemoving("2", situation("aas"), NO_FINDINGS)?.kind, "quorum");
  assert.equal(riskOfRemoving("3", situation("aas"), NO_FINDINGS), null);
});

Deno.test("advises removal only if a majority of all voters agrees on another hash", () => {
  const cases = [
    ["aaa", "xyy", "1"],
    ["aaa", "xyz", ""],
    ["aaa", "xxx", ""],
    ["aas", "xy-", ""],
    ["aa", "xy", ""],
    ["aaaa", "xxyy", ""],
    ["aaass", "xxy--", ""],
    ["aaann", "xxy--", ""],
    ["aaaas", "xxxy-", "4"],
    ["aaaaa", "yxxxz", "15"],
  ] as const;

  for (const [states, hashes, ids] of cases) {
    const at = situation(states, CORRUPT);
    assert.equal(removed(at, found(at, hashes)), ids, `${states} ${hashes}`);
  }
});

Deno.test("inconclusive hashes never lead to a removal", () => {
  const at = situation("aaa", CORRUPT);
  const compactedLater = found(at, "xxy", (place) => ({ compactRevision: place === 2 ? 5 : 0 }));
  const later = situation("aaa", { status: () => ({ errors: ["memberID:1 alarm:CORRUPT "] }) });

  assert.equal(removed(at, compactedLater), "");
  assert.equal(removed(later, { ...found(at, "xxy"), damaged: [] }), "", "the hashes are stale");
  assert.equal(collectAdvice(at, found(at, "xyz", () => ({ of: "database" })))[0]!.kind, "corruptUnknown");
  assert.equal(collectAdvice(at, found(at, "xyz"))[0]!.kind, "corruptNoMajority");
});

Deno.test("a damaged member is remembered while it is stopped, and forgotten when it comes back repaired", () => {
  const { damaged } = found(situation("aaa", CORRUPT), "xxy");
  const stopped = situation("aas", CORRUPT);

  assert.equal(removed(stopped, { ...found(stopped, "xx-"), damaged }), "3");
  assert.deepEqual(findDamagedMembers(situation("aaa"), { hashes: null, damaged }), []);
});

Deno.test("nothing is compacted, defragmented or started while the data is in doubt", () => {
  const at = situation("aaau", {
    status: () => ({ errors: ["alarm:CORRUPT ", "memberID:1 alarm:NOSPACE "] }),
  });

  assert.doesNotMatch(commandsOf(at).join("\n"), /compact|defrag|disarm|^etcd /m);
});

Deno.test("no command for one member goes to a load balancer", () => {
  const at = situation("aaa", {
    status: () => ({ errors: ["alarm:NOSPACE "] }),
    reading: (place) => ({ isBalanced: place === 2 }),
  });

  assert.doesNotMatch(commandsOf(at).join("\n"), /10\.0\.0\.3/);
  assert.partialDeepStrictEqual(collectAdvice(at, NO_FINDINGS)[0]!.steps[0], {
    kind: "askToo",
    names: ["e3"],
  });
});

Deno.test("a database with mostly free pages keeps its history, and a cluster without a spare member waits", () => {
  const nearly = (states: string, dbBytesInUse: number) =>
    commandsOf(
      situation(states, { status: () => ({ dbBytes: 90, dbBytesInUse }), reading: () => figures(1, 100) }),
    )
      .map((command) => /compact|defrag|move-leader/.exec(command)![0]).join(" ");

  assert.equal(nearly("aaa", 90), "compact defrag defrag move-leader defrag");
  assert.equal(nearly("aaa", 10), "defrag defrag move-leader defrag");
  assert.equal(nearly("aas", 90), "compact");
});

Deno.test("leadership moves to the fastest disk, but only if a quorum has fast disks", () => {
  const moved = (...ms: (number | null)[]) =>
    commandsOf(situation("aaa", { reading: (at) => figures(ms[at] ?? null), user: "ro ot" }));

  assert.deepEqual(moved(200, 9, 3), [
    "etcdctl --endpoints=http://10.0.0.1:2379 --user='ro ot' move-leader 3",
  ]);
  assert.deepEqual([moved(200, 150, 3), moved(200, null, null), moved(3, 200, 3)], [[], [], []]);
});

Deno.test("the start command uses free client ports, the other members' quota and shell-quoted names", () => {
  const start = (states: string, changes: Changes) => commandsOf(situation(states, changes))[0]!;
  const onOneMachine = (at: number) => ({
    peerUrls: [`http://127.0.0.1:${8221 + at}`],
    ...(at < 3 ? { clientUrls: [`http://127.0.0.1:${8211 + at}`] } : {}),
  });
  const byName = (at: number) => at === 2 ? { peerUrls: ["http://db3.example:2380"] } : {};

  assert.match(start("aau", {}), /--name=e3 [^]*--advertise-client-urls=http:\/\/10\.0\.0\.3:2379 /);
  assert.match(
    start("aaau", { member: onOneMachine }),
    /--advertise-client-urls=http:\/\/127\.0\.0\.1:8214 /,
  );
  assert.match(start("aau", { member: byName }), /--listen-client-urls=http:\/\/0\.0\.0\.0:2379 /);
  assert.match(start("aauu", {}), /=e1=\S+,e2=\S+,e3=\S+,e4=\S+ /);
  assert.match(start("aau", { reading: () => figures(1, 8e9) }), /--quota-backend-bytes=8000000000$/);
  assert.match(
    start("aau", { member: (at) => at < 2 ? { name: "default" } : {} }),
    /default=\S+,etcd1=\S+,etcd2=/,
  );
  assert.match(start("au", { member: (at) => at < 1 ? { name: "$(x)1" } : {} }), /--name='\$\(x\)2' /);
});

Deno.test("a leader that has stepped down does not lead, though a learner still names it", () => {
  const full = situation("cssA", { status: () => ({ errors: ["alarm:NOSPACE "] }) });

  assert.equal(full.leader, null);
  assert.equal(situation("scsA").leader, null, "nor does one that is gone");
  assert.equal(situation("acaA").leader, "1");
  assert.deepEqual(collectAdvice(full, NO_FINDINGS), [
    { kind: "noSpace", steps: [{ kind: "bringBack", names: ["e2", "e3"], command: null }] },
  ]);
});

Deno.test("a member that is down or cut off produces advice", () => {
  const duties = (states: string) => collectAdvice(situation(states), NO_FINDINGS);

  assert.partialDeepStrictEqual(duties("aas"), [{
    kind: "down",
    spare: 0,
    steps: [{ kind: "bringBack", names: ["e3"] }],
  }]);
  assert.partialDeepStrictEqual(duties("aaans"), [{ kind: "down", spare: 1 }]);
  assert.partialDeepStrictEqual(duties("aaaS"), [{ kind: "down", spare: null }]);
  assert.partialDeepStrictEqual(duties("aac"), [{
    kind: "cutOff",
    steps: [{ urls: ["http://10.0.0.3:2380"] }],
  }]);
  assert.partialDeepStrictEqual(duties("css"), [{ kind: "noLeader", steps: [{ names: ["e2", "e3"] }] }]);
  assert.match(JSON.stringify(duties("css")), /1 of 3 members is reachable, and 2 are needed/);
  assert.doesNotMatch(JSON.stringify(duties("ccc")), /waiting for a majority/);
  assert.partialDeepStrictEqual(duties("ccc"), [{ kind: "noLeader", steps: [{ kind: "checkPeers" }] }]);
  for (const states of ["aaa", "aan", "aaaA", "sss"]) assert.deepEqual(duties(states), [], states);
});

Deno.test("a learner that is far behind is reported when it stalls, and not while it catches up", () => {
  const kindsAfter = (learnerApplied: readonly number[]) => {
    let applied: AppliedHistory = new Map();
    return learnerApplied.map((index) => {
      const at = situation("aaaA", { status: (place) => ({ applied: place === 3 ? index : 700 }) });
      applied = appliedHistory(at, applied, 1_500);
      return collectAdvice(at, { ...NO_FINDINGS, applied }).map(({ kind }) => kind).join();
    });
  };

  assert.deepEqual(kindsAfter([100, 100, 100, 101]), ["", "", "cutOff", ""]);
  assert.deepEqual(kindsAfter([100, 200, 300, 400]), ["", "", "", ""]);
});

Deno.test("a member that follows a steady load has caught up, and one that lacks a single old entry has not", () => {
  const answers = (polls: readonly (readonly [leader: number, third: number | null])[]) => {
    let rounds: Rounds | undefined;
    return polls.map(([leader, third]) => {
      const at = situation(third === null ? "aas" : "aaa", {
        status: (place) => ({ applied: place === 2 ? third : leader }),
      });
      rounds = nextRounds(at, rounds, 500);
      return mayStop("1", at, { ...NO_FINDINGS, rounds })!.kind;
    }).join(" ");
  };

  assert.equal(answers([[1e4, 1e3], [2e4, 11e3], [3e4, 19e3], [4e4, 31e3]]), "notYet yes yes yes");
  assert.equal(answers([[9, 9], [10, null], [10, 9], [10, 9], [10, 10]]), "yes no notYet notYet yes");
  assert.match(answers([[9, 9], [99, 10], [99, 11], [99, 12], [99, 13]]), /notYet$/);
});
