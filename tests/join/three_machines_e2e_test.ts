// `--host` and `--join` across machines, each a network namespace with etcd's default ports.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { pathOf } from "#workers/command/project.js";
import { IN_PRIVATE_NETWORK } from "../support/private_network.ts";
import { LINUX, toolTest, withBench } from "../support/tools.ts";

toolTest(
  [LINUX, "ip", "nsenter", "node"],
  "three machines form a cluster, and each joiner finds its own address",
  () =>
    withBench(async (bench) => {
      // Not `deno task member`, which keeps its data in the clone.
      const script = ["bash", pathOf("tests/join/three_machines.sh"), pathOf("flotilla")];

      const { code, output } = await bench.run("env", ["-C", bench.root, ...IN_PRIVATE_NETWORK, ...script])
        .ended;

      assert.equal(code, 0, output);
      assert.match(output, /default {2}running\ninfra2 {2}running\ninfra3 {2}running\nafter healing/);
      for (const machine of ["m1", "m2", "m3"]) {
        const dataDirs = readdirSync(`${bench.root}/${machine}`).filter((name) => name.endsWith(".etcd"));
        assert.equal(dataDirs.length, 1, `${machine} has its own data directory`);
      }
      assert.match(output, /nothing listens there; .* member --host 10\.9\.0\.1\n/);
      assert.match(output, /10\.9\.0\.2 is not an address of this machine; use --host 10\.9\.0\.1\n/);
      for (const host of ["10.9.0.1", "10.9.0.2", "10.9.0.3"]) {
        assert(output.includes(`Anyone who can reach ${host} on port 2379 or 2380`), output);
        assert(output.includes(`, http://${host}:2380, http://${host}:2379, false`), output);
      }
      assert.deepEqual(output.match(/(?<=started, )\w+/g)!.sort(), ["default", "infra2", "infra3"]);
      assert.match(output, /no longer has infra\d's address, 10\.9\.0\.3; use --host 10\.9\.0\.4\n/);
      assert.match(output, /neither default nor infra\d answers on this machine/);
      assert.match(output, /faults from another machine: ECONNREFUSED/);
      assert.match(output, /the isolated member takes no write[^]*after healing: yes/);
      assert.match(output, /without the first: world[^]*after the move: world/);
    }),
);
