// A lecture of ten minutes is rewound and shared, and its reader replays it.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { leaderOf } from "#core/cluster/frame/reading.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { hashOf, parseHash } from "#web/addresses/place.ts";
import { accountOf } from "#web/watch/model/account_feed.ts";
import { Operator } from "#web/watch/state/operator/operator.svelte.ts";
import { requestsIn } from "#web/watch/model/recorded_requests.ts";
import { Player } from "#web/watch/state/player/player.svelte.ts";
import { offerOf } from "#web/watch/state/sharing/offer.ts";
import { readRunQuery } from "#workers/share/run_link.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";
import { opened, pictureOf, storyOf } from "./seen.ts";
import { Presses } from "#web/watch/state/player/presses.ts";

const REPLAY_SECONDS_MAX = 90;

Deno.test("a lecture of ten minutes reaches its reader whole, and replays in 90 seconds", async () => {
  using tab = new SimulatedTab(5);
  const teacher = await lecture(tab), { loop } = tab;
  await loop.settle(teacher.pauseAt(Math.ceil(accountOf(teacher.lane).sections[2].atMs)));

  const urlOf = (query: URLSearchParams) => hashOf("run", query);
  const { link } = await loop.settle(offerOf(teacher, { endsAtPlayhead: false, urlOf }));
  // Markdown leaves these characters out of a link's end.
  const received = `${link.url}.`.replace(/[?!.,:*_~]+$/, "");
  const reader = opened(await readRunQuery(parseHash(received).query));
  await loop.until("the playhead's frame", () => reader.frame.past !== undefined);

  assert.deepEqual([reader.pastMs, pictureOf(reader.frame)], [teacher.pastMs, pictureOf(teacher.frame)]);
  assert.deepEqual(storyOf(reader), storyOf(teacher));
  assert.match(
    storyOf(reader).account.join(),
    /crashed.* won .*restarted.*cut off.* won .*healed.*discarded x=2/,
  );

  reader.subscribe((frame) => reader.adjustSpeed({ operations: requestsIn(frame) }));
  void reader.playFromStart();
  let seconds = 0;
  for (; reader.state !== "playing" && seconds <= REPLAY_SECONDS_MAX; seconds++) await loop.pass(1_000);

  assert(seconds > 30 && seconds <= REPLAY_SECONDS_MAX, `the replay took ${seconds} s`);
});

/** An election, a partition and a repair on "auto", with talk in between. Returns the player, paused. */
async function lecture(tab: SimulatedTab): Promise<Player> {
  await tab.load({ size: 5 });
  const player = new Player(tab.host), ignore = () => {};
  const operator = new Operator({ player, page: { report: ignore }, presses: new Presses(player) });
  player.subscribe((frame) => player.adjustSpeed({ operations: requestsIn(frame) }));
  await tab.loop.until("a leader", () => leaderOf(player.frame) !== null);
  const write = (value: string) => player.request(null, putRequest({ key: utf8("x"), value: utf8(value) }));
  const parts = [
    [60, () => Promise.resolve()],
    [60, () => write("1")],
    [90, () => operator.actOnLeader("crash")],
    [60, () => operator.bringAllBack()],
    [150, () => operator.actOnLeader("isolate").then(() => write("2"))],
    [90, () => write("3")],
    [90, () => operator.act({ kind: "heal" })],
  ] as const;
  for (const [seconds, press] of parts) {
    press().catch(ignore);
    for (let second = 0; second < seconds; second++) await tab.loop.pass(1_000);
  }
  player.pause();
  return player;
}
