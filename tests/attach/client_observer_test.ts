// What the page may and may not conclude from the members' reports. tests/programs/watched has the real cases.

import assert from "node:assert/strict";
import { clientHarm } from "#core/cluster/clients/client_harm.ts";
import { ClientObserver } from "#core/cluster/clients/client_observer.ts";
import { summaryOf } from "#core/cluster/clients/client_rows.ts";
import { leaseOf, reportOf, watchOf } from "./client_reports.ts";

const IDS = ["a", "b", "c"];

/** a leads. A null report stands for a missing line. */
function observed() {
  const observer = new ClientObserver(), seen = { facts: [], boxes: new Map(), nowMs: 1 };
  const pass = (ms, reports = {}) => {
    for (const endMs = seen.nowMs + ms; seen.nowMs < endMs; seen.nowMs += 100) {
      for (const id of IDS.filter((id) => reports[id] !== null)) {
        const { followsGap = seen.nowMs === 1, ...fields } = reports[id] ?? {};
        const line = { glance: { id, leader: "a", applied: 5 }, clients: reportOf(fields), followsGap };
        observer.take({ ...line, sentAtMs: seen.nowMs }, seen.nowMs);
      }
      const { facts, boxes } = observer.look(IDS, seen.nowMs);
      seen.facts.push(...facts);
      seen.boxes = boxes;
    }
  };
  return { seen, pass };
}

const endOf = (how, index = 9) => ({
  endedLeases: [{ how, count: 1, keyCount: 1, index, ttl: 3, ...leaseOf("k") }],
});
const changed = (key, kind = "put") => ({
  revision: 2,
  changes: [{ key, kind, count: 1, first: 2, last: 2 }],
});

for (
  const [situation, before, cause] of [
    ["every trace is whole", {}, "noRenewal"],
    ["a renewal is stuck", { c: { leases: [leaseOf("k", "failed")], stuckLeaseCount: 1 } }, "stuck"],
    ["another lease is stuck", { c: { leases: [leaseOf("j", "failed")], stuckLeaseCount: 1 } }, "noRenewal"],
    ["a stuck renewal is not listed", { c: { stuckLeaseCount: 1 } }, "unlisted"],
    ["a stream of renewals is refused", {
      c: { requests: { renewals: { served: 0, failed: 1, abandoned: 0 } } },
    }, "unlisted"],
    ["the reader has missed a line", { b: { followsGap: true } }, "unreported"],
    ["a member was frozen", { b: null }, "unreported"],
  ]
) {
  Deno.test(`where ${situation}, the cause of an expiry is ${cause}`, () => {
    const { seen, pass } = observed();
    pass(4_000);
    pass(2_500, before);
    pass(100, { a: endOf("expired"), b: endOf("unknown") });
    pass(3_000, { c: null, b: null });
    pass(100);

    assert.deepEqual(seen.facts.filter(({ how }) => how).map(({ how, cause }) => [how, cause.kind]), [[
      "expired",
      cause,
    ]]);
  });
}

Deno.test("an end that only followers report is told once without a reason, unless it is older than the page", () => {
  const { seen, pass } = observed();
  pass(500);
  pass(100, { b: endOf("unknown", 4) });
  pass(100, { b: endOf("unknown"), c: endOf("unknown") });
  pass(5_000);

  assert.deepEqual(seen.facts.map(({ how, count, cause }) => [how, count, cause]), [["unknown", 1, null]]);
});

for (
  const [situation, watch, change, state] of [
    ["its range has changed", {}, changed("/s/1"), "behind"],
    ["another range has changed", {}, changed("/t/1"), "current"],
    ["it filters the change out", { noPut: true }, changed("/s/1"), "current"],
    ["it starts at a later revision", { position: 7 }, changed("/s/1"), "current"],
    ["the change is not listed", {}, { revision: 2, untoldChangeCount: 1 }, "mayBeBehind"],
  ]
) {
  Deno.test(`a watch at a lagging member is ${state} if ${situation}`, () => {
    const { seen, pass } = observed(), c = { watches: [watchOf("/s/", watch)], watchCount: 1 };
    pass(500, { c });
    pass(100, { a: change, c });
    pass(1_500, { a: { revision: 2 }, c });
    assert.deepEqual(seen.facts, [], "a short lag is none");
    pass(6_000, { a: { revision: 2 }, c });

    assert.equal(seen.boxes.get("c").rows[0].state.kind, state);
    const evidence = { behind: ["changed"], mayBeBehind: ["behind"], current: [] }[state];
    assert.deepEqual(seen.facts.map((fact) => fact.evidence), evidence);
    assert.equal(clientHarm(seen.boxes) !== null, state === "behind");
  });
}

Deno.test("a frozen member's watch may be behind, until its range is watched at another member", () => {
  const { seen, pass } = observed();
  const watching = (revision) => ({
    revision,
    watches: [watchOf("/s/", { position: revision })],
    watchCount: 1,
  });
  pass(3_000, { c: watching(1) });
  pass(100, { a: changed("/s/1"), b: { revision: 2 }, c: null });
  pass(4_000, { a: { revision: 2 }, b: { revision: 2 }, c: null });
  assert.equal(seen.boxes.get("c").rows[0].state.kind, "mayBeBehind");
  assert.equal(clientHarm(seen.boxes), null);

  pass(1_000, { a: { revision: 2 }, b: watching(2), c: null });
  assert.deepEqual([...seen.boxes.keys()], ["b"]);
  pass(300, { a: { revision: 2 }, b: watching(2), c: watching(1) });
  pass(3_000, { a: { revision: 2 }, b: watching(2), c: { revision: 2 } });

  assert.deepEqual(seen.facts.map(({ evidence }) => evidence), ["unresponsive"]);
});

Deno.test("a stall of the page is not taken for a silent watch", () => {
  const { seen, pass } = observed();
  const c = (revision) => ({ revision, watches: [watchOf("/s/", { position: revision })], watchCount: 1 });
  pass(500, { c: c(1) });
  pass(100, { a: changed("/s/1"), c: c(1) });
  seen.nowMs += 3_000;
  pass(100, { a: { revision: 2 }, c: null });
  pass(3_000, { a: { revision: 2 }, c: c(2) });

  assert.deepEqual(seen.facts, []);
});

Deno.test("hundreds of watches and leases share three rows, and the unlisted ones are counted", () => {
  const { seen, pass } = observed();
  const watches = Array.from({ length: 24 }, (_, at) => watchOf(`/${at}/`));
  const c = { watches, watchCount: 300, leases: [leaseOf("k"), leaseOf("j")], leaseCount: 200 };
  pass(500, { c });
  pass(100, { a: changed("/3/x"), c });
  pass(6_000, { a: { revision: 2 }, c });

  const { shown, moreCount } = summaryOf(seen.boxes.get("c").rows);
  assert.deepEqual(shown.map(({ name, count, state }) => [name, count, state.kind]), [
    ["/3/", 1, "behind"],
    [null, 276, "mayBeBehind"],
    [null, 200, "renewed"],
  ]);
  assert.equal(moreCount, 23);
  assert.deepEqual(seen.facts.map(({ count }) => count), [1, 276]);
});

Deno.test("a command typed by hand, or a client that takes healthy members in turn, makes no news", () => {
  const { seen, pass } = observed(), requests = { writes: { served: 2, failed: 0, abandoned: 0 } };
  pass(3_000);
  pass(1_000, { a: { requests } });
  assert.equal(seen.boxes.size, 0);
  for (const id of ["b", "c"]) {
    pass(1_000, { a: { requests }, [id]: { leases: [leaseOf("k")], leaseCount: 1 } });
  }

  assert.deepEqual(seen.facts, []);
});
