// What the sheet advises and says for the application that runs on the cluster. The effects on Patroni and on
// registrations are those seen on real etcd, which docs/sizing-model.md lists.

import assert from "node:assert/strict";
import { paintFor } from "#workers/tools/cli/paint.ts";
import { parseCommand } from "#workers/tools/cli/tool.ts";
import { SIZING, sizing } from "#workers/tools/sizing/main.ts";

const sheetOf = (line: string, columns = 200) =>
  sizing(parseCommand(SIZING, line.split(" ")), paintFor(false), { columns, rows: 500 });
const jsonOf = (line: string) => JSON.parse(sheetOf(`${line} --json`));

/** By the loss, the table's last column. */
function effectsOf(line: string): Record<string, string> {
  const rows = /\nNothing.*\n(?<rows>[^]*?)\n\n/.exec(sheetOf(line)).groups.rows.split("\n");
  return Object.fromEntries(rows.map((row) => row.split(/ {2,}/)).map((cells) => [cells[0], cells.at(-1)]));
}

const ROOMS = "--choose roomA,roomB,vm --rtt roomA-roomB=0.8,roomA-vm=18,roomB-vm=19";
const PATRONI = `${ROOMS} --workload patroni --scale 12`;

Deno.test("only an application that minds slower writes gets two more members, or loses its far endpoint", () => {
  const answers = ["patroni", "discovery", "kubernetes", "general"].map((preset) => {
    const { voters, endpoints } = jsonOf(`${ROOMS} --workload ${preset}`);
    return `${voters} ${endpoints.some((url) => url.includes("vm"))}`;
  });

  assert.deepEqual(answers, ["3 true", "3 true", "5 false", "5 false"]);
  assert.equal(jsonOf(`${PATRONI} --survive two-members`).voters, 5);
  assert.equal(jsonOf(`${PATRONI} --availability 99.99`).voters, 5);
  assert.equal(jsonOf(`${PATRONI} --survive member`).sites.length, 3);
});

Deno.test("a limit on latency replaces the rule about a follower's restart", () => {
  assert.equal(jsonOf(`${ROOMS} --latency 1s`).voters, 3);
  assert.equal(jsonOf(`${ROOMS} --workload kubernetes --latency 1s`).voters, 3);
});

Deno.test("named sites without round trips are zones, and a typed placement keeps its far third site", () => {
  for (const rest of ["", " --rtt local=1"]) {
    const { placement, endpoints, notices } = jsonOf(`--choose us-east-1a,us-east-1b,us-east-1c${rest}`);

    assert.deepEqual(
      [placement, endpoints.length, notices],
      ["us-east-1a=1,us-east-1b=1,us-east-1c=1", 3, []],
    );
  }
  assert.deepEqual(jsonOf("a=1,b=1,c=1").roundTrips.map(({ ms }) => ms), [2, 30, 30]);
});

Deno.test("Patroni in three sites rides out every single loss, and is demoted without a quorum", () => {
  assert.deepEqual(effectsOf(PATRONI), {
    "One follower": "no effect",
    "The leader": "rides it out",
    "Site roomA": "other sites ride it out",
    "Site roomB": "no effect elsewhere",
    "Site vm": "no effect elsewhere",
    "Any one link": "rides it out",
    "Any two members": "every primary is demoted",
  });
  assert.match(
    sheetOf(PATRONI),
    /Main risk: losing the leader pauses writes for up to 3\.1 s\n.*`retry_timeout`/,
  );
  assert.match(
    sheetOf(PATRONI),
    /etcd3:\n +protocol: https\n +hosts: etcd-rooma-1:2379,etcd-roomb-1:2379,etcd-vm-1:2379\n/,
  );
});

Deno.test("without a third site, one broken link demotes a primary, and that is the main risk", () => {
  const line = "roomA=2,roomB=1 --workload patroni";

  assert.match(
    sheetOf(line),
    /Main risk: if you lose the link roomA–roomB, a primary in roomB can be demoted\n/,
  );
  assert.deepEqual([jsonOf(line).risk, jsonOf(line).alert.name], ["application", "EtcdMemberWithoutLeader"]);
});

Deno.test("an election that outlasts Patroni's turn with the running members can demote a primary", () => {
  const line = "1+1+1 --rtt 280 --workload patroni";

  assert.equal(effectsOf(line)["The leader"], "a primary can be demoted");
  assert.match(sheetOf(line), /Raise it to 29 s, and `ttl` to 68 s/);
  assert.equal(effectsOf("1+1+1 --rtt 280 --workload kubernetes")["The leader"], "within the renew deadline");
});

Deno.test("any loss can expire registrations, and the main risk names the client's settings", () => {
  const line = `${ROOMS} --workload discovery`;

  assert.deepEqual(
    new Set(Object.values(effectsOf(line))),
    new Set(["registrations can expire", "the list freezes"]),
  );
  assert.match(sheetOf(line), /TTL of 30 s, with `DialKeepAliveTime`/);
  assert.match(sheetOf(line), /Endpoints: \[\]string\{"https:\/\/etcd-rooma-1:2379", /);
});

Deno.test("in a narrow terminal, each effect goes beneath its row", () => {
  assert.match(sheetOf(PATRONI, 80), /\nOne follower .*\n {2}→ no effect\n/);
});

Deno.test("a tiny load gets a small machine and quota together, unless its data or its own quota is larger", () => {
  const orderOf = (rest: string) => {
    const { quotaBytes, machine } = jsonOf(`3 --workload ${rest}`).advice;
    return [quotaBytes / 2 ** 30, machine.memoryGib];
  };

  assert.deepEqual(orderOf("patroni --scale 12"), [0.5, 2]);
  assert.deepEqual(orderOf("discovery --scale 100"), [0.5, 2]);
  assert.deepEqual(orderOf("patroni --quota 2GiB"), [2, 4]);
  assert.deepEqual(orderOf("patroni --retention none"), [2, 4]);
  for (
    const rest of [
      "patroni --db-size 600MB",

      "patroni --watchers 90",
      "discovery",
    ]
  ) {
    assert.deepEqual(orderOf(rest), [2, 8], rest);
  }
});

Deno.test("a note that changes no decision is not at the top", () => {
  const openingOf = (line: string) => sheetOf(line).split("\n\n")[0];

  assert.doesNotMatch(openingOf(PATRONI), /release/);
  assert.doesNotMatch(openingOf("3 --leader A"), /no effect/);
  assert.match(sheetOf("3 --leader A"), /site\shas\sno\seffect/);
  assert.match(openingOf("3 --keys 1000 --value-bytes 200KB --writes 1"), /You gave no etcd release/);
});
