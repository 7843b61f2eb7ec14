// What the live view says about programs, checked against their own logs and the store's history.

import assert from "node:assert/strict";
import { isTroubled } from "#core/cluster/clients/client_rows.ts";
import { RECORDINGS, replay } from "./replay.ts";

const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
const sorted = (names) => [...new Set(names)].sort();
const rangeOf = ({ key }) => key.endsWith("/") ? key : `${key}*`;

for (const recording of RECORDINGS) {
  const { fault, target, victims, killed, logs, history, times: { faultMs, healMs, endMs } } = recording;

  Deno.test(`${fault} ${target}: the lines and boxes agree with the programs' logs`, () => {
    const { facts: all, pictures } = replay(recording);
    const facts = (kind) => all.filter((fact) => fact.kind === kind && fact.atMs > faultMs);
    const logged = (program, event, untilMs = endMs) =>
      program.log.filter((entry) => entry.event === event && entry.atMs > faultMs && entry.atMs < untilMs);
    const services = logs.filter(({ role }) => role === "service");
    const gateways = logs.filter(({ role }) => role !== "service");

    // Leases: every deleted key and every lease that a program has lost is counted, and no other key is named.
    const ends = facts("leasesEnded"), withKeys = ends.filter(({ keyCount }) => keyCount > 0);
    assert.ok(ends.every(({ how }) => how === "expired"));
    assert.equal(sum(ends.map(({ keyCount }) => keyCount)), history.length);
    assert.deepEqual(sorted(withKeys.flatMap(({ names }) => names)), sorted(history));
    assert.ok(sum(ends.map(({ count }) => count)) >= sum(services.map((one) => logged(one, "lost").length)));
    const losers = services.filter((one) => logged(one, "lost").length > 0).map(({ key }) => key);
    const named = ends.filter(({ namedBy }) => namedBy !== "id");
    assert.deepEqual(
      sorted([...named.flatMap(({ names }) => names), ...losers]),
      sorted([...losers, ...killed]),
    );
    assert.ok(sum(named.map(({ count }) => count)) >= losers.length + killed.length);
    for (const { cause, names } of withKeys) {
      assert.equal(cause.kind, { isolate: "stuck", pause: "unreported", kill: "noRenewal" }[fault]);
      if (cause.kind === "noRenewal") assert.ok(names.every((name) => killed.includes(name)));
      else assert.deepEqual(cause.members ?? [cause.member], victims);
    }
    const returned = services.filter((one) =>
      history.includes(one.key) && logged(one, "registered").length > 0
    );
    assert.deepEqual(
      sorted(facts("registered").flatMap(({ names }) => names)),
      sorted(returned.map(({ key }) => key)),
    );
    for (const { from, to } of facts("moved")) {
      assert.ok(target === "followers" || (victims.includes(from) && !victims.includes(to)));
    }
    if (fault === "crash") assert.ok(facts("moved").length > 0);

    // Watches: one is silent if it has not ended, and lacks the write that was made during the fault.
    const ended = gateways.filter((one) => logged(one, "ended").length > 0);
    const lacksWrite = (one) => !logged(one, "put", healMs).some(({ key }) => key === "/services/new");
    const silent = target === "followers"
      ? []
      : gateways.filter((one) => !ended.includes(one) && lacksWrite(one));
    for (const [kind, programs] of [["silent", silent], ["resumed", silent], ["watchesEnded", ended]]) {
      assert.deepEqual(
        sorted(facts(kind).flatMap(({ names }) => names)),
        sorted(programs.map(rangeOf)),
        kind,
      );
      assert.equal(sum(facts(kind).map(({ count }) => count)), programs.length, kind);
    }

    // Reads: the members count at least the failures of Go's programs. etcd3 fails some without sending them.
    const failedReads = sum(facts("failed").map(({ activity, count }) => activity === "reads" ? count : 0));
    const loggedReads = sum(
      gateways.filter(({ library }) => library === "go").map((one) =>
        logged(one, "readFailed", healMs).length
      ),
    );
    if (fault === "isolate") assert.ok(failedReads >= loggedReads, `${failedReads} of ${loggedReads}`);
    if (fault === "kill") assert.deepEqual(facts("failed"), []);

    const troubledAt = (ms) =>
      sorted(
        [...pictures.findLast(({ atMs }) => atMs <= ms).boxes].flatMap(([name, { rows }]) =>
          rows.some(isTroubled) ? [name] : []
        ),
      );
    const troubled = target === "followers"
      ? ["infra1", "infra2", "infra3"]
      : ["kill", "crash"].includes(fault)
      ? []
      : victims;
    assert.deepEqual([faultMs, healMs, endMs].map(troubledAt), [[], troubled, []]);
  });
}
