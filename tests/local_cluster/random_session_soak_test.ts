// Random sessions with `cluster start`, on Flotilla's members and on etcd.

import { releaseTests } from "../support/etcd_releases.ts";
import { playSession } from "./random_session.ts";

const STEP_COUNT = 12;

for (const seed of [1, 2, 3, 4, 5, 6]) {
  Deno.test(`random session ${seed}`, async () => void await playSession(seed, STEP_COUNT));
}
for (const seed of [7, 8]) {
  releaseTests(`random session ${seed} on etcd RELEASE`, async ({ program }) => {
    await playSession(seed, STEP_COUNT, ["--etcd", program]);
  });
}
