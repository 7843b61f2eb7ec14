// An etcd that contradicts the simulator must fail the replay.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { shellWord } from "#core/base/shell_word.ts";
import { loadScenario } from "#workers/tools/run/scenario_source.ts";
import { releaseTests } from "../support/etcd_releases.ts";
import { played } from "./played.ts";
import { REFERENCE_ETCD, referenceTest } from "./reference_etcd.ts";

const pathOf = (name: string) => fileURLToPath(new URL(name, import.meta.url));

const CASES = [
  [
    "takes its leadership back",
    `${shellWord(pathOf("rigged/takes_leadership_back"))} "$@"`,
    pathOf("scenarios/leader_returns.txt"),
    /leader: n3 +≠ leader: n1/,
  ],
  [
    "lacks PreVote",
    '"$REAL_ETCD" "$@" --pre-vote=false',
    pathOf("scenarios/rejoin.txt"),
    /after a new election/,
  ],
  [
    "accepts any new member",
    '"$REAL_ETCD" "$@" --strict-reconfig-check=false',
    "lesson:membership/replace",
    /unhealthy cluster +≠ members/,
  ],
] as const;

for (const [fault, command, scenario, difference] of CASES) {
  referenceTest(`an etcd that ${fault} differs`, async () => {
    const etcd = Deno.makeTempFileSync();
    Deno.writeTextFileSync(
      etcd,
      `#!/bin/sh\nexport REAL_ETCD=${shellWord(REFERENCE_ETCD)}\nexec ${command}\n`,
      { mode: 0o700 },
    );

    const { code, output } = await played(loadScenario(scenario)!, { etcd }).finally(() => Deno.remove(etcd));

    assert.equal(code, 1, output);
    assert.match(output, difference);
  });
}

releaseTests(
  "where etcd RELEASE differs, the replay says why, and names the flags that it adds",
  async ({ program }) => {
    const { code, output } = await played(loadScenario(pathOf("scenarios/add_to_five.txt"))!, {
      etcd: program,
    });

    assert.equal(code, 1, output);
    assert.match(output, /--pre-vote=true \(off by default in 3.4\)/);
    assert.match(
      output,
      /follows etcd 3.5.30, and this is etcd 3.4.*\n.*only while every voter is connected/,
    );
  },
  ["3.4"],
);
