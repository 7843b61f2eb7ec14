// Compares the relays' partitions with packet filters. Needs Linux, iptables and user namespaces.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { IN_PRIVATE_NETWORK } from "../support/private_network.ts";
import { EXPERIMENTS } from "./packets/experiments.ts";
import { REFERENCE_ETCD, referenceTest } from "./reference_etcd.ts";

const PROGRAM = fileURLToPath(new URL("./packets/experiments.ts", import.meta.url));

for (const [name, { expected, behindRelays = expected }] of Object.entries(EXPERIMENTS)) {
  referenceTest(`behind relays and packet filters: ${name}`, async () => {
    const [filters, relays] = await Promise.all([observe("filters", name), observe("relays", name)]);

    assert.deepEqual({ filters, relays }, { filters: expected, relays: behindRelays });
  });
}

async function observe(kind: "filters" | "relays", name: string): Promise<unknown> {
  const TMPDIR = Deno.makeTempDirSync();
  const [program, ...prefix] = IN_PRIVATE_NETWORK;
  const args = [...prefix, Deno.execPath(), "run", "-A", "--no-check", PROGRAM, REFERENCE_ETCD, kind, name];
  const { success, stdout, stderr } = await new Deno.Command(program!, { args, env: { TMPDIR } }).output();
  Deno.removeSync(TMPDIR, { recursive: true });
  return success ? JSON.parse(new TextDecoder().decode(stdout)) : new TextDecoder().decode(stderr);
}
