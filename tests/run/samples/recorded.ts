// Recordings of a tab's live cluster.

import type { MemberId } from "#core/base/ids.ts";
import type { ClusterCommand } from "#core/cluster/actions/actions.ts";
import type { RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { Player } from "#web/watch/state/player/player.svelte.ts";
import { sharedRun } from "#web/watch/state/sharing/shared_run.ts";
import { SimulatedTab } from "../../support/simulated_tab/tab.ts";
import { AUTH_REQUESTS, clusterRequests, PUT, STORE_REQUESTS, WATCH } from "./requests.ts";

export async function recordedRequests(): Promise<RunFile> {
  using tab = new SimulatedTab(1);
  const { player, leader, follower } = await started(tab);
  tab.host.watch(follower.name, WATCH, () => {}, () => {});
  for (const request of [...STORE_REQUESTS, ...clusterRequests(follower.id), ...AUTH_REQUESTS]) {
    await tab.loop.settle(player.request(leader.name, request));
  }
  return (await tab.loop.settle(sharedRun(player))).file;
}

/** It goes on in the simulator, and opens before its end. */
export async function recordedFaults(): Promise<RunFile> {
  using tab = new SimulatedTab(2);
  const { player, leader, follower } = await started(tab);
  for (const command of liveFaults(leader.id, follower.id)) {
    await tab.loop.settle(player.act(command));
    await tab.loop.settle(player.request(leader.name, PUT));
  }
  await tab.loop.settle(player.branch());
  await tab.loop.settle(player.act({ kind: "crash", member: leader.id }));
  await tab.loop.settle(player.step(1));
  const { file } = await tab.loop.settle(sharedRun(player));
  return { ...file, playheadMs: 500 };
}

async function started(tab: SimulatedTab) {
  await tab.load();
  await tab.untilLed();
  await tab.loop.pass(1_000);
  const player = new Player(tab.host);
  const { members } = player.frame;
  const leader = members.find(({ view }) => view?.role === "leader")!;
  return { player, leader, follower: members.find((member) => member !== leader)! };
}

function liveFaults(leader: MemberId, member: MemberId): readonly ClusterCommand[] {
  return [
    { kind: "add", learner: true },
    { kind: "pause", member },
    { kind: "resume", member },
    { kind: "slowDisk", member, delayMs: 20 },
    { kind: "slowNetwork", member, delayMs: 20 },
    { kind: "cut", from: leader, to: member },
    { kind: "mend", from: leader, to: member },
    { kind: "cutBoth", a: leader, b: member },
    { kind: "mendBoth", a: leader, b: member },
    { kind: "link", from: leader, to: member, settings: { lossPerMille: 300, duplicatePerMille: 300 } },
    { kind: "heal" },
    { kind: "pin", member, deadlineTicks: 20 },
    { kind: "pin", member, deadlineTicks: 20, gesture: "align", alignsTicks: true },
    { kind: "move", name: "infra4", site: "B" },
    { kind: "roundTrip", a: "A", b: "B", ms: 10 },
    { kind: "crash", member },
    { kind: "restart", member },
    { kind: "crash", member },
    { kind: "fillDisk", member },
    { kind: "freeDisk", member },
    { kind: "wipe", member },
    { kind: "restart", member },
    { kind: "remove", member },
  ];
}
