// The relay of `flotilla class` with the projector's own code and small clients, without a browser.

import assert from "node:assert/strict";
import { parse } from "acorn";
import { readSite } from "#workers/command/site/site_files.js";
import { Projector } from "../web/class/projector.ts";
import { main as runClass, openClass } from "../tools/main.js";
import { lanAddresses } from "../tools/lan_address.js";
import { FakePhone, post } from "./class_phones.ts";

async function withClass(
  run: (
    opened: Awaited<ReturnType<typeof openClass>>,
    show: () => ReturnType<typeof watched>,
  ) => Promise<void>,
): Promise<void> {
  const opened = await openClass({ site: readSite("web/public"), host: "127.0.0.1", port: 0 });
  const projectors: Projector[] = [];
  try {
    await run(opened, () => {
      const shown = watched({ url: opened.projectorUrl, key: opened.relay.key });
      projectors.push(shown.projector);
      return shown;
    });
  } finally {
    for (const projector of projectors) projector.close();
    opened.close();
  }
}

/** Starts a projector. `until` rechecks its condition on every update. */
function watched(relay: { url: string; key: string }) {
  let look = () => {};
  const projector = new Projector(relay, () => look());
  const until = (holds: () => unknown) =>
    new Promise<void>((resolve) => (look = () => void (holds() && resolve()))());
  return { projector, classroom: projector.classroom, until };
}

const OPEN = { sanitizeOps: false, sanitizeResources: false };

Deno.test(
  "without the code, the phones' port gives the join page and nothing else",
  OPEN,
  () =>
    withClass(async ({ relay, projectorUrl }) => {
      const { address, code, key } = relay;
      const statusOf = async (url: string | URL, init?: RequestInit) => {
        const response = await fetch(url, init);
        await response.body?.cancel();
        return response.status;
      };
      const asProjector = (word: string) => ({
        method: "POST",
        headers: { Authorization: `Bearer ${word}` },
      });

      assert.doesNotMatch(
        await (await fetch(`${address}?from=scanner`)).text(),
        new RegExp(`${code}|${key}`),
      );
      assert.equal(await statusOf(`${address}embed.js`), 404);
      assert.equal(await statusOf(`${address}relay/events`, asProjector(key)), 404);
      assert.equal(await statusOf(new URL("/relay/events", projectorUrl), asProjector(code)), 401);
      assert.equal((await post(address, "screen", `${"0".repeat(32)} 0`)).status, 401);
      for (
        const line of ["", `${code} middle`, `${code} left\n`, `{"code":${code}}`, `${code} left`.padEnd(65)]
      ) {
        assert.equal((await post(address, "join", line)).status, 400, line);
      }
    }),
);

Deno.test(
  "after ten wrong codes an address must wait, also with the right one",
  OPEN,
  () =>
    withClass(async ({ relay: { address, code } }) => {
      const statuses: number[] = [];

      for (let tries = 0; tries < 11; tries++) {
        statuses.push((await post(address, "join", "0000 left")).status);
      }

      assert.deepEqual(statuses, [...Array(10).fill(403), 429]);
      assert.equal((await post(address, "join", `${code} left`)).status, 429);
    }),
);

Deno.test(
  "60 phones play a round to its end, although one is locked and one is out of reach",
  OPEN,
  () =>
    withClass(async ({ relay }, show) => {
      const { classroom, until } = show();
      const phones: FakePhone[] = [];
      for (let at = 0; at < 60; at++) {
        phones.push(await FakePhone.join(relay, at % 2 === 0 ? "left" : "right"));
      }
      await until(() => phones.every(({ screen }) => screen !== null));
      const [locked, vanishing] = phones.filter(({ screen }) => screen!.seat === 3);
      for (const phone of phones) phone.onQuestion = () => void phone.answer(true);
      locked!.onQuestion = () => void locked!.lock();
      vanishing!.onQuestion = () => vanishing!.vanish();

      classroom.start("missing-write");
      await until(() => classroom.isOver);

      const answers = classroom.tables.flatMap(({ game }) => game.answers);
      assert.deepEqual([answers.length, answers.filter(({ isPlayers }) => !isPlayers).length], [36, 2]);
      assert.deepEqual(classroom.tables.map(({ game }) => game.harm?.kind), Array(12).fill("lost"));
      assert.equal(classroom.present.length, 58);
      locked!.comeBack();
      await until(() => locked!.screen?.isHarmed);
      assert.equal(locked!.screen!.seat, 3);
    }),
);

Deno.test(
  "a second projector takes the class over, with its phones",
  OPEN,
  () =>
    withClass(async ({ relay }, show) => {
      const first = show();
      const phone = await FakePhone.join(relay, "left");
      await first.until(() => phone.screen);

      const second = show();
      await first.until(() => first.projector.link === "replaced");
      await second.until(() => second.classroom.present.length === 1);
      second.classroom.start("first-vote");

      await second.until(() => phone.screen?.ticket);
      assert.equal(phone.screen!.words.zh.title, "infra1 请你在任期 1 投票给它。");
    }),
);

Deno.test("--lan prefers the wireless adapter to those of containers, and takes no public address", () => {
  const adapters = {
    lo: [{ address: "127.0.0.1" }],
    docker0: [{ address: "172.17.0.1" }],
    eth0: [{ address: "203.0.113.9" }, { address: "10.1.2.3" }],
    wlan0: [{ address: "fe80::1" }, { address: "192.168.1.20" }],
  };

  assert.deepEqual(lanAddresses(adapters).map(({ name }) => name), ["wlan0", "eth0", "docker0"]);
});

Deno.test("rejects conflicting or invalid arguments before listening", async () => {
  await assert.rejects(runClass(["--lan", "--host", "127.0.0.1"]), /not both/);
  await assert.rejects(runClass(["--port", "70000"]), /--port must be a whole number from 0 to 65535/);
  await assert.rejects(runClass(["4729"]), /unexpected argument "4729"/);
});

Deno.test("the phone's page is ES5, and its colours are the site's", async () => {
  const read = (path: string) => Deno.readTextFile(new URL(`../../../${path}`, import.meta.url));
  const [style, tokens] = [
    await read("extras/game/tools/phone/phone.css"),
    await read("web/kit/style/tokens.css"),
  ];

  parse(await read("extras/game/tools/phone/phone.js"), { ecmaVersion: 5 });

  assert.deepEqual(
    style.match(/#[0-9a-f]{6}\b/g)!.filter((colour) => !tokens.toLowerCase().includes(colour)),
    [],
  );
  assert.doesNotMatch(style, /var\(|light-dark|display: grid|\bgap:/);
});
