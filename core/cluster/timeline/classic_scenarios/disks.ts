// Scripted scenarios of disk, switch and membership faults: a torn write, a flipped bit, a leader that
// removes itself.

import { moment } from "./moment.ts";

export const tornWrite = moment("torn-write", { size: 3, rules: "etcd", seed: 7 }, (builder) => {
  builder.settle(1);
  builder.act({ kind: "slowDisk", member: builder.id(3), delayMs: 60 });
  builder.hold([2, 3]);
  builder.put(1, "x", "a value long enough to be torn in two by the end of the power");
  builder.until("infra3 writes", () => builder.view(3).disk.writeInFlight);
  builder.wait(10);
  builder.crash(3);
  builder.wait(60);
  builder.act({ kind: "slowDisk", member: builder.id(3), delayMs: 2 });
  builder.restart(3);
  builder.moment();
  builder.waitForConvergence();
  builder.wait(200);
});

export const diskRot = moment("disk-rot", { size: 3, rules: "etcd", seed: 19 }, (builder) => {
  builder.settle(1);
  for (let count = 1; count <= 3; count++) builder.put(1, "x", String(count));
  builder.waitForConvergence();
  builder.hold([2, 3]);
  builder.crash(3);
  builder.act({ kind: "corruptDisk", member: builder.id(3), how: "rot", draw: 5 });
  builder.wait(30);
  builder.restart(3);
  builder.moment();
  builder.put(1, "x", "4");
  builder.wait(300);
});

export const removedLeader = moment("removed-leader", { size: 3, rules: "etcd", seed: 23 }, (builder) => {
  builder.settle(1);
  builder.hold([3]);
  const removal = { kind: "memberRemove", member: builder.id(1) } as const;
  builder.act({ kind: "request", member: builder.id(1), request: removal });
  builder.until(
    "the other two have it on disk",
    () => builder.view(1).config.voters.length === 2 && builder.leads(1),
  );
  builder.moment();
  builder.until("it is gone", () => builder.state(1) === "removed");
  builder.until("infra2 leads", () => builder.leads(2));
  builder.wait(300);
});

export const halfSwitch = moment("half-switch", { size: 5, rules: "etcd", seed: 29 }, (builder) => {
  builder.settle(1);
  builder.put(1, "x", "1");
  builder.waitForConvergence();
  builder.hold(builder.others(1));
  // A switch that forwards the leader's messages and drops every response to it.
  for (const other of builder.others(1)) builder.mute(other, [1]);
  builder.put(1, "x", "2");
  builder.until("the leader lets go", () => !builder.leads(1));
  builder.moment();
  builder.release();
  builder.until("another leads", () => builder.run.sim.leader() !== null);
  builder.wait(300);
  builder.heal();
  builder.wait(300);
});
