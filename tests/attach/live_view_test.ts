// What the live view says of the past, and what it makes of polls, traces and the visitor's requests.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { pageTest } from "../support/in_process.ts";
import { accountOf, headlineOf } from "../support/page_parts.ts";
import { connect, pressInEditor, typeNewKey, untilWhole } from "./attach_steps.ts";
import { MockMembers } from "./mock_members.ts";

async function attach(page: Page, url: string): Promise<MockMembers> {
  const members = new MockMembers(page);
  await connect(page, url, members.endpoints);
  await untilWhole(page, 3);
  await members.polled();
  return members;
}

/** Rewinds to a moment at which n3 was down, while at present n2 is down too. */
async function rewindToOneDown(page: Page, members: MockMembers): Promise<void> {
  for (const number of [3, 2]) {
    members.stopped.add(number);
    await accountOf(page).getByText(`n${number} stopped responding.`).waitFor();
    await members.polled();
  }
  await accountOf(page).getByRole("button", { name: /n3 stopped responding/ }).click();
}

pageTest(
  "a rewound live view shows that moment's quorum, and labels what shows the present",
  "blank",
  async ({ page, url }) => {
    const members = await attach(page, url),
      labels = page.getByText(/Right now:|This panel shows the present/);
    assert.equal(await labels.count(), 0);

    await rewindToOneDown(page, members);

    await page.locator("header").getByText("2 responding, with none to spare").waitFor();
    assert.equal(await page.locator("header .pip.up").count(), 2);
    await page.getByRole("tab", { name: "Members" }).click();
    assert.equal(await labels.count(), 2);
  },
);

pageTest("a rewound live view follows a change of language", "blank", async ({ page, url }) => {
  await rewindToOneDown(page, await attach(page, url));
  await headlineOf(page).getByText(/n3/).waitFor();

  await page.getByRole("button", { name: "中", exact: true }).click();

  await page.locator("header").getByText("2 个有响应").waitFor();
  await page.locator("main").getByText(/respon|leader|follower/).first().waitFor({ state: "detached" });
});

pageTest("a paused live view keeps its moment in another language", "blank", async ({ page, url }) => {
  const members = await attach(page, url);
  await page.getByRole("button", { name: /^Pause/ }).click();
  members.stopped.add(3);
  await members.polled();

  await page.getByRole("button", { name: "中", exact: true }).click();

  await page.locator("header").getByText("3 个有响应").waitFor();
});

const cell = (index, term, label, safety = "applied") => ({ index, term, kind: "normal", label, safety });

/** Gives these members a log that ends in `log`, and sends it on their traces. */
function report(members: MockMembers, numbers: readonly number[], log, more = {}): void {
  const lastIndex = log.at(-1).index, commit = log.findLast(({ safety }) => safety === "applied").index;
  for (const number of numbers) {
    const indexes = { firstIndex: 1, lastIndex, durableIndex: lastIndex, commit, applied: commit };
    members.traced.set(number, { ...indexes, snapshotIndex: undefined, log, ...more });
    members.beat(number);
  }
}

pageTest("a real log has a snapshot only where its member reports one", "blank", async ({ page, url }) => {
  const members = await attach(page, url);
  const log = [cell(40, 2, "name=alice"), cell(41, 2, "leaseGrant")];

  report(members, [1], log);
  report(members, [2], log, { snapshotIndex: 0, setupIndex: 18 });
  report(members, [3], log, { snapshotIndex: 30 });
  await page.getByRole("button", { name: "Follow entry 40" }).click();

  const drawn = async (name) =>
    (await page.locator(`[data-log-row=${name}] .log-cell text`).allInnerTexts()).join(" ");
  assert.equal(await drawn("n1"), "setup ? (12) ? (9) 2 name=alice 2 lease");
  assert.equal(await drawn("n3"), "snapshot (30) ? (9) 2 name=alice 2 lease");
  await page.getByRole("region", { name: "Entry 40" }).getByText("name=alice").waitFor();
});

const txnOn = (key) => ({ ...cell(10, 2, "txn"), details: { kind: "txn", key } });

for (
  const [fate, successor, stored, sentence] of [
    ["lost", cell(10, 3, "no-op"), "old", /Your write k=v was lost/],
    ["committed", txnOn("k"), "v", /Your write k=v was committed after all, as entry 10/],
    ["neither, if its comparison has failed,", txnOn("k"), "old", null],
  ]
) {
  pageTest(
    `an unconfirmed write is called ${fate} once the logs show that`,
    "blank",
    async ({ page, url }) => {
      const members = await attach(page, url);
      const before = cell(9, 2, "k=v");
      report(members, [1, 2, 3], [before]);
      members.onPut = async () => {
        report(members, [1], [before, cell(10, 2, "txn", "disk")]);
        return Response.json({ message: "etcdserver: request timed out", code: 14 }, { status: 503 });
      };
      await typeNewKey(page, "k", "v");
      await pressInEditor(page, "Save");
      await accountOf(page).getByText(/did not confirm your write k=v/).waitFor();
      await members.polled();
      assert.equal(await accountOf(page).getByText(/Your write/).count(), 0);

      members.answers.set("/v3/kv/range", { kvs: [{ key: btoa("k"), value: btoa(stored) }] });
      report(members, [2, 3], [before, successor]);

      await members.polled();
      assert.equal(await accountOf(page).getByText(sentence ?? /Your write/).count(), sentence ? 1 : 0);
    },
  );
}

pageTest("without a leader, no member is out of touch with the leader", "blank", async ({ page, url }) => {
  const members = await attach(page, url);

  members.stopped.add(1).add(2);
  members.leader = 0;

  await page.getByText("1 of 3; it takes 2.").waitFor();
});

pageTest("the requests of the editor are chapters", "blank", async ({ page, url }) => {
  const members = await attach(page, url);
  await typeNewKey(page, "k", "v");
  for (
    const [verb, chapter, answer = {}] of [
      ["Save", /You wrote k=v through n1/],
      ["Delete", /You deleted k through n1/],
      ["Get", /You read k from n1: there is no such key/],
      ["Get", /You read k from n1: it is empty/, { kvs: [{ key: btoa("k") }] }],
    ]
  ) {
    members.answers.set("/v3/kv/range", answer);

    await pressInEditor(page, verb);

    await accountOf(page).getByRole("button", { name: chapter }).waitFor();
  }
});

pageTest(
  "an election that a poll reveals first waits for the votes in the traces",
  "blank",
  async ({ page, url }) => {
    const members = await attach(page, url),
      won = accountOf(page).getByText(/n2 was elected in term 3/).first();
    Object.assign(members, { leader: 2, term: 3 });
    await members.polled();

    members.beat(2, [{ kind: "role", role: "candidate", term: 3 }]);
    members.beat(3, [{ kind: "vote", for: "2", term: 3, granted: true, pre: false }]);
    members.beat(1);

    await won.waitFor();
    await accountOf(page).getByRole("button", { name: /^Why\?/ }).click();
    await accountOf(page).getByText("It shows these votes").waitFor();
  },
);

pageTest("an election is listed without its votes if the traces stall", "blank", async ({ page, url }) => {
  const members = await attach(page, url);

  Object.assign(members, { leader: 2, term: 3 });

  await accountOf(page).getByText(/n2 was elected in term 3/).first().waitFor();
});

pageTest(
  "a hand-over has its own chapter, with the election that it caused",
  "blank",
  async ({ page, url }) => {
    const members = await attach(page, url), account = accountOf(page);
    Object.assign(members, { leader: 2, term: 3 });
    members.stopped.add(1);
    await members.polled();

    members.beat(3, [{ kind: "vote", for: "2", term: 3, granted: true, pre: false }]);
    members.beat(
      2,
      [{ kind: "role", role: "candidate", term: 3 }],
      [{
        kind: "timeoutNow",
        from: "1",
        to: "2",
        count: 1,
      }],
    );

    const chapter = account.locator("[data-section]", { hasText: "n1 handed over the leadership to n2." });
    await chapter.getByText(/n2 was elected in term 3/).first().waitFor();
    await chapter.getByRole("button", { name: /^Why\?/ }).click();
    await account.getByText("The leader, n1, told n2 to take over").waitFor();
  },
);

pageTest(
  "a stopped member that was started by hand gets its own commands",
  "blank",
  async ({ page, url }) => {
    const members = await attach(page, url);

    members.stopped.add(3);
    await page.getByRole("button", { name: "Show the steps" }).click();

    await page.locator("[data-steps=down]").getByText("member --join 127.0.0.1:1 --name n3").waitFor();
    await page.getByText(/ctl --endpoints=\S+ member remove 3/).waitFor();
    assert.equal(await page.locator("[data-procedure]").count(), 0, "the procedures are for systemd");
  },
);

pageTest("a member that is catching up is not one to spare", "blank", async ({ page, url }) => {
  const members = await attach(page, url);

  members.applied.set(1, 90).set(2, 90).set(3, 12);

  await headlineOf(page).getByText("n3 is catching up (12 of 90 entries).").waitFor();
  await page.locator("header").getByText("3 responding, 2 caught up").waitFor();
  members.applied.set(3, 90);
  await page.locator("header").getByText("3 responding, 1 to spare").waitFor();
});

pageTest(
  "a follower's entry waits for its leader's report, and then that row is older",
  "blank",
  async ({ page, url }) => {
    const members = await attach(page, url), before = cell(9, 2, "k=v");
    report(members, [1, 2, 3], [before]);
    await members.polled();

    report(members, [2], [before, cell(10, 2, "put", "disk")]);

    await page.locator("[data-log-row=n2] [data-index='10']").waitFor();
    assert.equal(await page.locator("[data-log-row=n1] [data-older]").count(), 1);
  },
);

pageTest(
  "an open card follows its entry, and a deposed leader keeps its longer log",
  "blank",
  async ({ page, url }) => {
    const members = await attach(page, url), card = page.locator("[data-followed]");
    const before = cell(9, 2, "k=v"),
      [first, second] = [10, 11].map((index) => cell(index, 2, "put", "disk"));
    report(members, [1, 2, 3], [before, first]);
    report(members, [1], [before, first, second]);
    await page.getByRole("button", { name: "Follow entry 10" }).click();
    await card.getByText("reveals a key only once").waitFor();

    Object.assign(members, { leader: 2, term: 3 });
    const repaired = [before, cell(10, 2, "名字=小明"), cell(11, 3, "no-op")];
    report(members, [2, 3], repaired);
    await card.getByText("名字=小明").waitFor();
    assert.equal(await page.locator("[data-older]").count(), 0);

    await page.locator("[data-log-row=n1] [data-index='11']").click();
    report(members, [1], repaired);
    await card.getByText("Discarded").waitFor();
    await accountOf(page).getByText("n1 discarded entry 11.").waitFor();
  },
);

pageTest(
  "a vote proves that its voter runs, even if the page cannot reach it",
  "blank",
  async ({ page, url }) => {
    const members = await attach(page, url);
    members.stopped.add(1).add(3);
    await accountOf(page).getByText("n3 stopped responding.").waitFor();

    Object.assign(members, { leader: 2, term: 3 });
    members.beat(
      2,
      [{ kind: "role", role: "leader", term: 3 }],
      [{
        kind: "voteReply",
        from: "3",
        to: "2",
        count: 1,
      }],
    );

    const chapter = accountOf(page).locator("[data-section]", { hasText: "n3 took part in an election" });
    await chapter.getByText(/n2 was elected in term 3/).waitFor();
  },
);

pageTest(
  "a page that hangs blames no member, but one that hangs itself is named",
  "blank",
  async ({ page, url }) => {
    const members = await attach(page, url), { tab } = page, { loop, onFetch: answer } = tab;
    const frozen = new Set<string>();
    const turn = () => new Promise((resolve) => loop.after(5, resolve, loop.page));
    let hangCount = 3;
    // A response takes several turns of the page's event loop.
    tab.onFetch = (address, init) =>
      new Promise((resolve, reject) => {
        init.signal?.addEventListener("abort", () => reject(init.signal.reason));
        if (address.endsWith("/status") && hangCount-- > 0) loop.page.stalledUntilMs = loop.nowMs + 4_000;
        if (!frozen.has(new URL(address).port)) turn().then(turn).then(() => resolve(answer(address, init)));
      });

    await members.polled();
    await members.polled();
    assert.equal(await accountOf(page).getByText("stopped responding").count(), 0);

    const frozenAtMs = loop.nowMs;
    frozen.add("3");
    await accountOf(page).getByText("n3 stopped responding.").waitFor();
    assert(loop.nowMs - frozenAtMs < 3_500);
  },
);

pageTest(
  "real terms that pass without a leader are one line, without a cause",
  "blank",
  async ({ page, url }) => {
    const members = await attach(page, url);

    for (members.leader = 0; members.term < 8; members.term++) await members.polled();

    await accountOf(page).getByText(/^Elections have been failing for about [\d.]+ s, in terms 3 to 7\.$/)
      .waitFor();
    Object.assign(members, { leader: 2, term: 9 });
    await accountOf(page).getByText(/n2 was elected in term 9/).waitFor();
    await accountOf(page).getByText(/^Elections failed for about/).waitFor();
  },
);

pageTest("a leader's removal is told before the election that it causes", "blank", async ({ page, url }) => {
  const members = await attach(page, url);
  const removal = { ...cell(10, 2, "−1", "disk"), details: { kind: "remove", member: "0000000000000001" } };
  report(members, [1, 2, 3], [cell(9, 2, "k=v"), removal]);

  members.stopped.add(1);
  await members.polled();
  Object.assign(members, { leader: 2, term: 3, listed: [2, 3] });
  for (const number of [2, 3]) members.beat(number);

  await accountOf(page).getByText(/n2 was elected/).waitFor();
  const told = await accountOf(page).innerText();
  assert.match(told, /n1 was removed[^]*n2 was elected/);
  assert.doesNotMatch(told, /stopped responding/);
});

pageTest("a follower that exits on its removal is not told as silent", "blank", async ({ page, url }) => {
  const members = await attach(page, url);
  // The next poll of its status then comes before the next of the list.
  members.requests.length = 0;
  await page.until("a list", () => members.requests.some((request) => request.endsWith("member/list")));

  members.stopped.add(3);
  members.listed = [1, 2];

  await accountOf(page).getByText("n3 was removed").waitFor();
  assert.doesNotMatch(await accountOf(page).innerText(), /stopped responding/);
});
