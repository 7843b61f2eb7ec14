// Each disaster breaks a cluster, has the reader follow a manual, and checks the outcome.

import assert from "node:assert/strict";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { type Machine, refused, succeeded } from "../machines.ts";
import type { Manual } from "./printed.ts";
import { follow, Reader } from "./reader.ts";
import { ask, assertServes, QUOTA_BYTES, type RepairedCluster, write } from "./repaired_cluster.ts";

/** Three voters and a learner. */
export interface FourMembers extends RepairedCluster {
  readonly voters: readonly [Machine, Machine, Machine];
  readonly members: readonly [Machine, Machine, Machine, Machine];
}

export const DISASTERS = {
  "the quorum is lost twice": async (cluster, manual) => {
    const [first, second, survivor] = cluster.voters;
    await write("early", { via: first, witness: first });
    await replaceMachines(first);
    await write("last", { via: survivor, witness: survivor });
    await replaceMachines(second);

    await follow(cluster, await manual("Lost quorum"));

    await assertServes(cluster, ["early", "last"]);
    await assertRevisionRaised(cluster);
    await assertCannotRejoin(cluster.members[3], survivor);

    // The second time, one machine is only switched off, and returns with the data of the first restore.
    await second.stop();
    await write("between", { via: survivor, witness: survivor });
    await replaceMachines(first);
    await follow(cluster, await manual("Lost quorum"), { away: [second] });

    assert.deepEqual((await ask(first, "get / --prefix --keys-only")).match(/\w+/g), [
      "between",
      "early",
      "last",
    ]);
    await assertCannotRejoin(second, first);
  },

  "only the learner survives": async (cluster, manual) => {
    await write("last", { via: cluster.voters[0], witness: cluster.members[3] });
    await replaceMachines(...cluster.voters);

    await follow(cluster, await manual("Lost quorum"));

    await assertServes(cluster, ["last"]);
    await assertRevisionRaised(cluster);
    await assertCannotRejoin(cluster.members[3], cluster.voters[0]);
  },

  "one machine has another file": async (cluster, manual) => {
    const [survivor, older, lost] = cluster.voters;
    await older.stop("SIGTERM");
    await write("last", { via: survivor, witness: survivor });
    await replaceMachines(lost);
    const procedure = await manual("Lost quorum"), { steps } = procedure;
    const at = steps.findIndex(({ text }) => text.includes("Copy the same file here"));
    const reader = new Reader(cluster, procedure, { newVoters: [older] });
    for (const step of steps.slice(0, at)) await reader.take(step);
    Deno.copyFileSync(`${older.dataDir}/member/snap/db`, `${older.home}/snapshot.db`);

    const withoutCopying = { ...steps[at]!, text: steps[at]!.text.replace("Copy the same file here", "") };
    await assert.rejects(reader.take(withoutCopying), /\nThe token was made for another file/);
    await assert.rejects(reader.take(steps[at + 1]!), /\nThis member was not restored/);

    for (const step of steps.slice(at)) await reader.take(step);
    await assertServes({ ...cluster, voters: [older] }, ["last"]);
  },

  "the survivor is restored alone, and the others rejoin": async (cluster, manual) => {
    const [first, second, survivor] = cluster.voters;
    await write("last", { via: survivor, witness: survivor });
    await replaceMachines(first, second);

    await follow(cluster, await manual("Lost quorum"), { newVoters: [survivor] });

    await assertServes({ ...cluster, voters: [survivor] }, ["last"]);
    const replace = await manual("Replace a member");
    assert.match((await manual("Lost quorum")).opening, /health check passes only once all are back/);
    await follow(cluster, { ...replace, steps: replace.steps.slice(0, -1) }, { subject: first });
    await follow(cluster, replace, { subject: second });
    await assertServes(cluster, ["last"]);
  },

  "one backup is restored twice": async (cluster, manual) => {
    const [first, , third] = cluster.voters;
    await write("saved", { via: first, witness: first });
    await succeeded(first.ctl("snapshot save backup.db"));
    await write("wrong", { via: first, witness: first });

    await follow(cluster, await manual("restore a backup"));
    await assertServes(cluster, ["saved"]);
    await write("wrong", { via: first, witness: third });
    await third.stop();
    await follow(cluster, await manual("restore a backup"), { away: [third] });

    assert.equal(await ask(first, "get / --prefix --keys-only"), "/saved");
    await assertCannotRejoin(third, first);
  },

  "a survivor is forced and the cluster regrown": async (cluster, manual) => {
    const [first, second, survivor] = cluster.voters;
    await write("last", { via: survivor, witness: survivor });
    await replaceMachines(first, second);

    await follow(cluster, await manual("force a new cluster"));
    for (const subject of [first, second]) await follow(cluster, await manual("Add a member"), { subject });

    await survivor.stop("SIGTERM");
    await survivor.start();
    await assertServes(cluster, ["last"]);
  },

  "a member is lost": async (cluster, manual) => {
    const [first, subject] = cluster.voters;
    await subject.stop();
    await write("meanwhile", { via: first, witness: first });

    await follow(cluster, await manual("Replace a member"), { subject });

    await assertServes(cluster, ["meanwhile"]);
    await subject.stop();
    await succeeded(subject.run("cd $ROOT/var/lib/etcd; rm -r member; mv member.* member"));
    subject.launch();
    // It is told that it was removed, unless a heartbeat for its replacement makes it panic first.
    await subject.process!.printed(/permanently removed|tocommit.* is out of range/);
    await subject.process!.ended;
  },

  "history fills the database": async (cluster, manual) => {
    await fill(cluster);

    await follow(cluster, await manual("Free a full database"));

    await assertHasRoom(cluster);
    await assertServes(cluster, ["kept"]);
  },

  "the database fills while a member is down": async (cluster, manual) => {
    const [first, , down] = cluster.voters;
    await fill(cluster);
    await ask(down, "get any");
    await down.stop();
    await ask(first, "get any");
    const procedure = await manual("Free a full database");

    await follow(cluster, procedure, { away: [down] });

    await assertHasRoom(cluster);
    assert.match(procedure.steps[0]!.text, /when it returns: repeat these steps/);
    await down.start();
    await ask(down, "get any");
    await follow(cluster, procedure);
    await assertHasRoom(cluster);
    await assertServes(cluster, ["kept"]);
  },

  "the quota is too small": async (cluster, manual) => {
    await fill(cluster);

    await follow(cluster, await manual("Raise the quota"));

    await assertHasRoom(cluster);
    await assertServes(cluster, ["kept"], 2 * QUOTA_BYTES);
  },
} satisfies Record<string, (cluster: FourMembers, manual: Manual) => Promise<void>>;

const PUT_LARGE = "yes | head -c 200000 | etcd-ctl put large";

async function replaceMachines(...machines: readonly Machine[]): Promise<void> {
  await Promise.all(machines.map((machine) => machine.lose()));
  for (const machine of machines) await machine.install();
}

async function fill({ voters: [first] }: FourMembers): Promise<void> {
  await write("kept", { via: first, witness: first });
  await eventually(
    "NOSPACE",
    () => refused(first.run(`while :; do ${PUT_LARGE}; done`), /database space exceeded/),
  );
}

/** A member that is still full raises the alarm only after it has applied a write. */
async function assertHasRoom({ voters: [first], members }: FourMembers): Promise<void> {
  const last = members.findLast(({ isActive }) => isActive)!;
  for (let round = 0; round < 4; round++) {
    await eventually("a large put", () => succeeded(first.run(PUT_LARGE)));
  }
  await ask(first, "put marker yes");
  await eventually(last.name, async () => await ask(last, "get marker --consistency=s") || null);
  assert.equal(await ask(first, "alarm list"), "");
}

async function assertRevisionRaised({ voters, release }: FourMembers): Promise<void> {
  if (release !== "3.4") assert(JSON.parse(await ask(voters[0], "get any -w json")).header.revision > 1e9);
}

async function assertCannotRejoin(old: Machine, restored: Machine): Promise<void> {
  old.launch();
  await Promise.any([old, restored].map(({ process }) => process!.printed(/cluster ID mismatch/i)));
  await refused(old.ctl("--command-timeout=2s get any"), /deadline exceeded|not supported for learner/);
  await old.stop();
}
