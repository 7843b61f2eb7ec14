// Three client libraries end up with the same keys, locks and events on Flotilla as on etcd. Each fault outlasts
// the leases, so that no outcome depends on when a renewal was due.

import assert from "node:assert/strict";
import { REFERENCE_ETCD, referenceTest } from "../run/reference_etcd.ts";
import { withBench } from "../support/tools.ts";
import { buildGoPrograms, ETCD3_PROGRAMS, ETCD3GW_PROGRAMS, play } from "./play.ts";

const TIMING = { electionMs: 1_000, ttl: 10, lastsMs: 20_000 };
const CASES = [
  ...["isolate", "deafen", "crash", "stop", "pause"].flatMap((
    fault,
  ) => [[fault, "follower"], [fault, "leader"]]),
  ["isolate", "followers"],
  ["crash", "followers"],
];

/** Which error a renewal gets depends on its moment, and npm's etcd3 resumes a watch after a random pause. */
function comparable({ go, etcd3, etcd3gw }) {
  const keysOf = ({ registered, queued }) => ({ registered, queued });
  const watchesOf = (seen) => Object.entries(seen).filter(([what]) => what.includes("watch"));
  return [go.registered, watchesOf(go), keysOf(etcd3), keysOf(etcd3gw), watchesOf(etcd3gw)];
}

referenceTest("programs end up with the same on Flotilla and on etcd", (test) =>
  withBench(async (bench) => {
    const libraries = { go: await buildGoPrograms(bench), etcd3: ETCD3_PROGRAMS, etcd3gw: ETCD3GW_PROGRAMS };
    for (const [fault, target] of CASES) {
      await test.step(`${fault} ${target}`, async () => {
        const [ours, theirs] = await Promise.all(
          [null, REFERENCE_ETCD].map((etcd) => play({ etcd, libraries, fault, target, ...TIMING })),
        );

        console.log({ ours, theirs });
        assert.deepEqual(comparable(ours), comparable(theirs));
      });
    }
  }));
