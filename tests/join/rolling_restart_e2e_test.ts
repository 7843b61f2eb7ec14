// Seeded rolling restarts under load. As soon as any member says that one may fail, another one is killed, and
// writes must go on after the election.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { statfsSync } from "node:fs";
import { utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { fetchPeerHash } from "#workers/deno/peer/ask_peer.ts";
import { ExternalCluster } from "#workers/tools/local_cluster/external/external_cluster.ts";
import { performOnMembers } from "#workers/tools/local_cluster/run/member_request.ts";
import { eventually, withClient } from "#workers/tools/local_members/member_process.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import type { Bench } from "../support/tools.ts";
import { startThrottlingProxy } from "../tcp/peer/throttling_proxy.ts";
import { assertNoWritesLost, putMany, Writers } from "../tcp/write_load.ts";
import { privateCases } from "./private_cases.ts";
import { put, Terminal } from "./terminal.ts";

const PLACES = [0, 1, 2];
const ALL_CLEAR = /one\s+member\s+may\s+fail|problem\s+is\s+over/;
const VALUE_BYTES = 80_000;
const SEED = Number(Deno.env.get("SEED") ?? 1);
const clientPortOf = (place: number) => 2379 + 10 * place;
const endpoints = PLACES.map((place) => `127.0.0.1:${clientPortOf(place)}`);

/** Keeps a member from catching up quickly. */
interface Obstacle {
  /** Before it returns. */
  raise(place: number, through: string): Promise<void> | void;
  /** After the others have said that it is catching up. */
  ease?(place: number, member: Terminal): Promise<void>;
}

function start(bench: Bench, place: number): Terminal {
  const port = clientPortOf(place);
  const flags = [
    place === 0 ? "--host=127.0.0.1" : `--join=${endpoints.filter((_, at) => at !== place)}`,
    `--name=m${place} --data-dir=${bench.root}/disk${place}/data --snapshot-count=300`,
    "--snapshot-catchup-entries=150",
    `--listen-client-urls=http://127.0.0.1:${port} --listen-peer-urls=http://127.0.0.1:${port + 1}`,
    `--initial-advertise-peer-urls=http://127.0.0.1:${port + 2}`,
  ];
  return new Terminal(bench, `flotilla member ${flags.join(" ")}`);
}

async function startProxies(bench: Bench) {
  const line = { receiverPort: 0, bytesPerSecond: 400_000, busyUntilMs: 0 };
  for (const port of PLACES.map(clientPortOf)) {
    bench.keep({ kill: await startThrottlingProxy(port + 2, port + 1, line) });
  }
  return line;
}

/** Asks at the peer port, which is open while a member catches up. */
async function revisionAt(place: number): Promise<number> {
  return (await fetchPeerHash(`http://127.0.0.1:${clientPortOf(place) + 1}`, 0, null))!.revision;
}

async function statusText(): Promise<string> {
  const cluster = new ExternalCluster(endpoints.map((endpoint) => `http://${endpoint}`));
  await cluster.refresh();
  return (await performOnMembers(cluster, ["status"], {})).map(({ text }) => text).join("\n");
}

/** One restart for each obstacle. The first member gets Ctrl-C, and the later ones are killed. */
async function restartInTurn(bench: Bench, obstacles: readonly Obstacle[]): Promise<void> {
  const prng = new Prng(SEED);
  const members: Terminal[] = [];
  for (const place of PLACES) members.push(await start(bench, place).serving());
  const writers = new Writers({ endpoints }, 500);
  writers.start();
  let down = prng.pick(PLACES);
  await members[down]!.signal("SIGINT");
  for (const obstacle of obstacles) {
    const others = PLACES.filter((place) => place !== down);
    const through = endpoints[others[0]!]!;
    await eventually("a leader", async () => await put(clientPortOf(others[0]!), "ready") || null);
    await withClient(through, async (client) => {
      for (let count = 50 + prng.below(12); count > 0; count--) {
        await client.call(KV.method.put, { key: utf8(`large/${count}`), value: new Uint8Array(VALUE_BYTES) });
      }
    });
    await obstacle.raise(down, through);
    const missed = await revisionAt(others[0]!);
    members[down] = start(bench, down);
    const marks = members.map(({ text }) => text.length);
    const anySays = (pattern: RegExp) => Promise.any(members.map((one, at) => one.says(pattern, marks[at])));
    const allClear = anySays(ALL_CLEAR);

    const first = await Promise.race([allClear, anySays(/m\d is (back, and is )?catching up/)]);
    assert.doesNotMatch(first[0], ALL_CLEAR);
    assert.match(await statusText(), new RegExp(`m${down} +running, catching up`));
    await Promise.race([allClear, obstacle.ease?.(down, members[down]!)]);
    await allClear;
    const returned = down;
    down = prng.pick(others);
    await members[down]!.signal("SIGKILL");

    const beganMs = performance.now();
    assert(await revisionAt(returned) >= missed, "it had not caught up");
    await eventually("a write", async () => await put(clientPortOf(returned), "after", 1_000) || null);
    console.log(
      `m${returned} returned, m${down} was killed; a write took ${
        Math.round(performance.now() - beganMs)
      } ms`,
    );
  }
  await writers.stop();
  await assertNoWritesLost({ endpoints: endpoints.filter((_, at) => at !== down) }, writers.acknowledged);
}

await privateCases(import.meta, {
  async "without room for a snapshot, or behind a slow link, a member is catching up until another one may fail"(
    bench,
  ) {
    const line = await startProxies(bench);
    const disks = PLACES.map((place) => `${bench.root}/disk${place}`);
    for (const disk of disks) {
      Deno.mkdirSync(disk);
      execFileSync("mount", ["-t", "tmpfs", "-o", "size=100m", "none", disk]);
      bench.keep({ kill: async () => execFileSync("umount", ["-l", disk]) });
    }

    const slowLink: Obstacle = { raise: (place) => void (line.receiverPort = clientPortOf(place) + 2) };
    const fullDisk: Obstacle = {
      async raise(place, through) {
        line.receiverPort = 0;
        await putMany(through, 500);
        const { bavail, bsize } = statfsSync(disks[place]!);
        Deno.writeFileSync(`${disks[place]}/filler`, new Uint8Array(bavail * bsize - 2 ** 20));
      },
      async ease(place, member) {
        await member.says(/no space left[^]*m\d is catching up \(\d+ of \d+ entries\)/);
        Deno.removeSync(`${disks[place]}/filler`);
      },
    };

    await restartInTurn(bench, [fullDisk, slowLink, ...IS_LONG_FORM ? [slowLink, fullDisk] : []]);
  },
});
