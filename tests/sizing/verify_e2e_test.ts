// `sizing --verify` on real processes. The long form tries the usual placements, with Flotilla's members and
// with etcd.

import assert from "node:assert/strict";
import { newer, newerEtcdTest } from "../support/newer_etcd.ts";
import { toolTest } from "../support/programs.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

interface Row {
  readonly loss: string;
  readonly writes: boolean;
  readonly clients: Record<string, { readonly measured: number | null } | null>;
  readonly latencyMs: Record<string, { readonly measured: number; readonly predicted: number } | null>;
}

async function verify(placement: string, ...flags: string[]): Promise<void> {
  const { code, stdout, stderr } = await new Deno.Command(Deno.execPath(), {
    args: ["task", "--quiet", "sizing", placement, "--verify", "--json", ...flags],
  }).output();

  assert.equal(code, 0, new TextDecoder().decode(stderr));
  const { rows, measured }: Record<"rows" | "measured", Row[]> = JSON.parse(new TextDecoder().decode(stdout));
  const { name, version } = JSON.parse(new TextDecoder().decode(stdout)).server;
  assert.match(
    `${name} ${version}`,
    flags.includes("--etcd") ? /^etcd 3\.\d\.\d+$/ : /^Flotilla 0\.\d+\.\d+$/,
  );
  const outcome = ({ loss, writes }: Row) => `${loss} ${writes}`;
  assert.deepEqual(measured.map(outcome), rows.map(outcome));
  for (const [at, { loss, clients }] of measured.entries()) {
    for (const [site, timing] of Object.entries(clients)) {
      if (timing) assert.equal(timing.measured !== null, rows[at]!.clients[site] !== null, `${loss} ${site}`);
    }
  }
  assert.ok(measured[0]!.clients["A"]!.measured! > 0);
  // A busy machine can make a write slower than its round trips, but never faster.
  for (
    const latency of measured.flatMap(({ latencyMs }) => Object.values(latencyMs).filter((ms) => ms !== null))
  ) {
    assert.ok(latency.measured >= latency.predicted - 2, JSON.stringify(latency));
  }
}

for (const placement of IS_LONG_FORM ? ["1+1+1", "2+1", "2+2", "3+2", "2+2+1", "3+1L"] : []) {
  Deno.test(`Flotilla's members do what the table says of ${placement}`, () => verify(placement));
  toolTest(
    ["etcd"],
    `etcd 3.4 does what the table says of ${placement}`,
    () => verify(placement, "--etcd", "etcd"),
  );
  newerEtcdTest(
    `etcd 3.5 does what the table says of ${placement}`,
    () => verify(placement, "--etcd", newer("etcd")),
  );
}

Deno.test("a voter with a learner in another site writes until the voter is lost", () => verify("1+1L"));
