// Tests the drill's worker side: state updates, tab completion and rewinding.

import assert from "node:assert/strict";
import { readIncident } from "../core/incident.ts";
import { DrillHost } from "../jobs/drill_host.ts";
import type { DrillUpdate } from "../jobs/drill_protocol.ts";

const DAY = "2026-01-31";
const INCIDENT = readIncident(`
machines infra1 infra2 infra3
app shop
wait 2 s
infra1$ etcdctl put alpha 1
`);

type UpdateOfKind<Kind extends DrillUpdate["kind"]> = Extract<DrillUpdate, { readonly kind: Kind }>;

function begun() {
  const updates: DrillUpdate[] = [];
  const host = new DrillHost((update) => updates.push(update));
  host.handle({ kind: "begin", incident: INCIDENT, day: DAY, inputs: [], untilMs: null });
  const last = <Kind extends DrillUpdate["kind"]>(kind: Kind) =>
    updates.findLast((update): update is UpdateOfKind<Kind> => update.kind === kind)!;
  return { host, updates, last };
}

Deno.test("words are completed as a shell and etcdctl complete them", () => {
  const { host, last } = begun();
  const offered = (line: string): string => {
    host.handle({ kind: "complete", line });
    const { completion: { from, suggestions } } = last("completion");
    return suggestions.map(({ text }) => line.slice(0, from) + text).join(" | ");
  };

  assert.equal(offered("etcdctl get al"), "etcdctl get alpha");
  assert.equal(offered("etcdctl alarm d"), "etcdctl alarm disarm");
  assert.equal(offered("journ"), "journalctl");
  assert.equal(offered("ssh "), "ssh infra2 | ssh infra3 | ssh shop");
  assert.equal(offered("ssh infra2 systemctl resta"), "ssh infra2 systemctl restart");
  assert.equal(offered("cat e"), "cat etcd.service");
  assert.equal(offered("ls data/me"), "ls data/member/");
  assert.equal(
    offered("hostname && sudo etcdctl comp"),
    "hostname && sudo etcdctl compaction",
  );
  assert.equal(offered("nothing of the kind x"), "");
});

Deno.test("each line of the terminal and of the logs is sent once", () => {
  const { host, updates } = begun();
  host.handle({ kind: "act", action: { kind: "line", text: "etcdctl get alpha" } });
  host.advance(100);
  host.handle({ kind: "act", action: { kind: "line", text: "systemctl restart etcd" } });
  for (let step = 0; step < 40; step++) host.advance(50);

  const states = updates.filter((update) => update.kind === "state");
  const lines = states.flatMap(({ lines }) => lines.map(({ text }) => text));
  const ids = states.flatMap(({ journals }) => journals["infra1"]!.map(({ id }) => id));
  assert.deepEqual(lines, ["etcdctl get alpha", "alpha\n1", "systemctl restart etcd"]);
  assert.deepEqual(ids, ids.map((_, at) => at));
  assert.ok(ids.length > 8);
});

Deno.test("rewinding to a command restores the state before it, even if the command was queued", () => {
  const { host, last } = begun();
  for (const text of ["ssh infra2", "sleep 1", "etcdctl del alpha", "etcdctl get alpha"]) {
    host.handle({ kind: "act", action: { kind: "line", text } });
  }
  host.advance(3_000);
  const { nowMs } = last("state").state;

  host.handle({ kind: "goBack", command: 2 });

  const { state, lines, isNew } = last("state");
  assert.deepEqual(
    [isNew, state.machine, lines.map(({ text }) => text)],
    [true, "infra2", [
      "ssh infra2",
      "sleep 1",
    ]],
  );
  assert.ok(state.nowMs < nowMs - 1_000);
  host.handle({ kind: "act", action: { kind: "line", text: "etcdctl get alpha" } });
  host.advance(100);
  assert.equal(last("state").lines.at(-1)?.text, "alpha\n1");
});

Deno.test("the ring has the members and no other machine, and only when it is shown", () => {
  const { host, last } = begun();
  assert.equal(last("state").state.ring, null);

  host.handle({ kind: "act", action: { kind: "line", text: "systemctl stop etcd" } });
  host.handle({ kind: "showRing", isShown: true });
  host.advance(5_000);

  const ring = last("state").state.ring!;
  assert.ok(ring.every(({ term }) => term !== null), "a stopped member keeps its term");
  assert.deepEqual(ring.map(({ name, view }) => [name, view !== null]), [
    ["infra1", false],
    ["infra2", true],
    ["infra3", true],
  ]);
});

Deno.test("a paused drill does not advance, but still completes words", () => {
  const { host, last } = begun();
  const { nowMs } = last("state").state;

  host.handle({ kind: "hold", isHeld: true });
  host.advance(1_000);
  host.handle({ kind: "complete", line: "hostn" });
  assert.equal(last("completion").completion.suggestions[0]?.text, "hostname");
  assert.equal(last("state").state.nowMs, nowMs);

  host.handle({ kind: "hold", isHeld: false });
  host.advance(50);
  assert.equal(last("state").state.nowMs, nowMs + 50);
});
