// Reads what peers say about their data, which may be anything.

import assert from "node:assert/strict";
import { BLANK_REPORT, readReport } from "#core/etcd/diagnosis/holdings.ts";

function reportWith(fields: object): string {
  const { revision, details } = BLANK_REPORT.holdings;
  return JSON.stringify({ holdings: { revision, details: { ...details, ...fields } } });
}

Deno.test("a report is read, also with fields of a later release", () => {
  assert.deepEqual(readReport(JSON.stringify(BLANK_REPORT)), BLANK_REPORT);
  assert.equal(readReport(reportWith({ keyCount: 3, later: true }))?.holdings.details?.keyCount, 3);
});

Deno.test("a missing, malformed or oversized report counts as none", () => {
  const faults = [
    ...[{ keyCount: -1 }, { lastIndex: 1.5 }, { applied: "1" }, { lastTerm: 2 ** 53 }, { id: 1 }],
    ...[{ hasLeader: "no" }, { committed: {} }, { lastWrite: 7 }, { later: "x".repeat(2_048) }],
    ...[{ committed: { index: 1.5 } }, { lastWrite: undefined }, { loaded: null }, { loaded: { index: 3 } }],
  ];
  for (
    const text of [
      "",
      "undefined",
      "null",
      "[]",
      "{",
      '{"holdings":7}',
      '{"holdings":{"revision":2}}',
      ...faults.map(reportWith),
    ]
  ) {
    assert.equal(readReport(text), null, text);
  }
});
