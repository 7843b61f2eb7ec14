// What a leader must finish, and what it must forget, when its leadership ends.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { TestCluster, touching } from "./cluster.ts";

Deno.test("a read that a deposed leader could not confirm is not released in its next term", () => {
  const cluster = new TestCluster({ size: 3 });
  cluster.elect(1).requestRead(utf8("old"));
  cluster.settle(touching(1));
  cluster.elect(2);

  cluster.elect(1).requestRead(utf8("new"));
  cluster.settle();

  assert.deepEqual(cluster.node(1).reads.map(({ context }) => context), ["new"]);
});

Deno.test("leadership is transferred only when the target has the uncommitted entries too", () => {
  const cluster = new TestCluster({ size: 3 }), leader = cluster.elect(1), target = cluster.node(2).id;
  for (const text of ["a", "b"]) {
    leader.propose([utf8(text)]);
    cluster.work();
  }
  const appends = cluster.bag.splice(0).filter(({ to }) => to === target);
  leader.transferLeadership(target);

  const isToldAfter = appends.map((append) => {
    cluster.deliver(append);
    for (const reply of cluster.node(2).work()) cluster.deliver(reply);
    return cluster.node(1).work().some(({ kind }) => kind === "timeoutNow");
  });

  assert.deepEqual(isToldAfter, [false, true]);
});
