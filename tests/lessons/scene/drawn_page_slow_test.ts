/// <reference lib="dom" />
// Plays every step on the page, and again on a bare simulator. Before and after each press, the words in the
// picture must be that simulator's requests, entries and values.

import assert from "node:assert/strict";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { rangeRequest } from "#core/member/kv/requests.ts";
import { withLogOnDisk } from "#core/member/view/stopped_view.ts";
import { RecordedRun, ScenarioRunner } from "#core/teaching/lessons/mod.ts";
import { pageTest } from "../../support/in_process.ts";
import { PlayedGoal } from "../moves/played_goal.ts";
import { answer } from "../page_steps.ts";
import { DRAWN_STEPS, setUp } from "./drawn_steps.ts";

pageTest("every step draws the requests, entries and values of its run", {
  opens: "blank",
  reducedMotion: "reduce",
}, async ({ page, url }) => {
  for (const { lesson, step, index, name } of DRAWN_STEPS) {
    const goal = step.moves && new PlayedGoal(name);
    const runner = goal?.runner ?? setUp(new ScenarioRunner({ carry: RecordedRun.carry }), lesson, index);
    const earlierCount = runner.cluster.journal.history.operations.length;
    const check = async () => {
      await page.waitForSelector(
        `[data-lesson="${lesson.slug}"][data-step="${step.id}"][data-playing=false]`,
      );
      await page.waitForSelector(".picture:has([data-scene]) [aria-busy=false]", { state: "attached" });
      const drawn = await page.evaluate(readPicture);
      try {
        checkLogs(drawn, step, runner.cluster);
        checkStores(drawn, step, runner.cluster);
        if (step.shows.hasPrograms) checkPrograms(drawn, runner.cluster);
        else if (step.shows.clients) checkClients(drawn, runner.cluster, { ...step, earlierCount });
        assert.equal(drawn.isKeyInTheWay, false, "the key stands between the drawing and a pointer");
        if (!step.showsTimes) assert.doesNotMatch(drawn.results, /(?:in|OK,) [\d.]+ ms/);
      } catch (cause) {
        throw new Error(`${name}: ${cause.message}\n${JSON.stringify(drawn)}`);
      }
    };

    await page.goto(`${url}#/learn/${name}`);
    await check();
    for (const [at, { id, commands }] of step.goals.entries()) {
      if (at === 0 && step.predictions.length > 0) await answer(page, step);
      else await page.locator(`[data-goal=${id}]`).click();
      commands.forEach((command) => runner.run(command));
      await page.locator(`[data-goal=${step.goals[at + 1]?.id}], [data-act=next]`).waitFor();
      await check();
    }
    if (goal) await page.locator("[data-act=hint]").click();
    while (goal?.state.advice) {
      await page.locator("[data-act=show], [data-act=continue]").click();
      goal.attempt.take(goal.state.advice);
      // A vote is drawn with the logs that the voters compared, which moves/oracle.ts judges.
      if (goal.state.stage !== "vote") await check();
    }
  }
});

function readPicture() {
  const all = (selector: string, within: ParentNode = document) => [...within.querySelectorAll(selector)];
  const words = (element: Element) => element.textContent!.replace(/\s+/g, " ").trim();
  return {
    results: all("[data-caption], footer li b").map(words).join(" "),
    isKeyInTheWay: all(".key, .pointer").slice(0, -1).some((one) => one.matches(".key")),
    clients: all("[data-client]").map((
      one,
    ) => [one.getAttribute("data-client"), ...all("p", one).map(words)]),
    stores: all("[data-store]").map((one) => [one.getAttribute("data-store"), words(one)]),
    slots: all("[data-slot]").map((
      one,
    ) => [one.getAttribute("data-slot"), words(one.parentElement!.firstElementChild!), words(one)]),
  };
}

const short = (text: string) => text.replace(/\/(?:config|services)\//, "");
const pair = ({ key, value }) => `${short(fromUtf8(key))}=${value.length > 14 ? "…" : fromUtf8(value)}`;
const idOf = (sim, name: string) => sim.ids.find((id) => sim.member(id).info.name === name);

function checkLogs({ slots }, { shows }, { sim }): void {
  assert.equal(slots.length > 0, shows.logs !== null);
  for (const [name, heading, drawn] of slots) {
    const id = idOf(sim, name);
    const onDisk = () => withLogOnDisk({ log: [], members: [], commit: 0 }, sim.member(id).disk.image());
    const { log, snapshotIndex } = id === undefined ? { log: [] } : sim.view(id) ?? onDisk();
    const [first, last = first] = heading.match(/\d+/g).map(Number);
    const entries = log.filter(({ index }) => first <= index && index <= last);
    if (drawn.startsWith("snap")) assert.ok(last <= snapshotIndex);
    else if (entries.length === 0) assert.equal(drawn, "");
    else if (first < last) assert.ok(drawn.endsWith(`${entries.at(-1).term} (${entries.length})`), drawn);
    else checkEntry(/^t(?:erm )?(\d+) ?(.*)/.exec(drawn).slice(1).join(""), entries[0]);
  }
}

function checkEntry(drawn: string, { term, kind, label, safety }): void {
  const whole = `${term}${label === "no-op" ? "empty" : short(label)}`;
  if (drawn === `${term}saving…`) assert.equal(safety, "memory");
  // Only the page knows the names of removed and unstarted members.
  else if (kind !== "normal") assert.equal(drawn.slice(0, 2), whole.slice(0, 2));
  else if (drawn.endsWith("…")) assert.ok(whole.startsWith(drawn.slice(0, -1)), drawn);
  else assert.equal(drawn, whole);
}

function checkStores({ stores }, { shows, showsVersion }, { sim }): void {
  for (const id of sim.ids) {
    const { info, member } = sim.member(id);
    const expected = (member ? shows.keys : []).map((key, row) => {
      const [found] = member.read(rangeRequest({ key: utf8(key) })).kvs;
      if (!found) return `no ${short(key)}`;
      return pair(found).replace("=", " is ") + (showsVersion && row === 0 ? ` ×${found.version}` : "");
    });
    if (shows.gauge === "lease" && member?.leads) {
      expected.push(member.leaseViews().map(({ secondsLeft }) => `${secondsLeft} s left`)[0] ?? "no lease");
    }
    const drawn = stores.filter(([name]) => name === info.name).map(([, words]) => words);
    if (shows.gauge === "revisions") {
      const isKept = (revision) => member.read(rangeRequest({ key: utf8("x"), revision })).kind !== "error";
      const [first, last = first] = drawn.pop().match(/\d+/g).map(Number);
      assert.ok(isKept(first) && isKept(last) && !isKept(last + 1) && (first === 1 || !isKept(first - 1)));
    }
    assert.deepEqual(drawn, expected, info.name);
  }
}

/** Every client stands for a request or a watch of the run, and the step's newest request has a client. */
function checkClients(
  { clients },
  { sim, journal: { history: { operations }, streams } },
  { earlierCount, showsTimes },
): void {
  const shows = ([name, request, response], operation) =>
    operation.member === idOf(sim, name) && isRequest(request, operation.request) &&
    isResponse(response, operation, showsTimes);
  for (const client of clients) {
    const [name, request, response] = client;
    if (request.startsWith("watch")) {
      const { received } = streams.all.findLast(({ member }) => member === idOf(sim, name));
      assert.equal(response, watchResponse(received));
    } else if (request !== "") {
      assert.ok(operations.some((operation) => shows(client, operation)), `${client}`);
    }
  }
  const newest = operations.slice(earlierCount).at(-1);
  assert.ok(!newest || clients.some((client) => shows(client, newest)), "the newest request");
}

/** A gateway lists the keys of its member's store, and a service shows the response to a request at its member. */
function checkPrograms({ clients }, { sim, journal: { history: { operations }, abandonedLeases } }): void {
  assert.equal(clients.length, 2);
  for (const [name, request, response] of clients) {
    const id = idOf(sim, name);
    const listed = /lists (.+)/.exec(response)?.[1];
    if (listed !== undefined) {
      const { kvs } = sim.member(id).member.read(rangeRequest({ key: utf8("/"), rangeEnd: utf8("0") }));
      assert.equal(listed, kvs.map(({ key }) => short(fromUtf8(key))).join(", ") || "nothing");
      assert.equal(response.startsWith("silent"), sim.view(id).revision < sim.view(sim.leader()).revision);
    } else if (response === "✕ no leader") assert.equal(sim.view(id).leader, null);
    else if (response === "✕ crashed") assert.equal(abandonedLeases.size, 1);
    else {
      const kind = request.startsWith("renews") ? "leaseKeepAlive" : "put";
      const latest = operations.findLast((one) => one.member === id && one.request.kind === kind).response;
      assert.equal(
        response,
        latest === null ? "waiting…" : latest.result.ttl === 0 ? "✕ lease expired" : "✓ OK",
      );
    }
  }
}

function isRequest(drawn: string, request): boolean {
  if (request.kind === "put") return drawn === `put ${pair(request)}`;
  if (request.kind === "txn") return drawn.startsWith(`${pair(request.success[0])} if `);
  if (request.kind !== "range") return request.kind.toLowerCase().includes(drawn.split(" ")[0]);
  return drawn === `${request.serializable ? "serializable " : ""}get ${short(fromUtf8(request.key))}`;
}

function isResponse(drawn: string, { response, invokedAtMs, returnedAtMs }, showsTimes): boolean {
  if (response === null) return drawn === "waiting…";
  if (response.kind === "error") {
    const message = response.message.replace("in sync", "it has not caught up").replace(
      "deadline",
      "timed out",
    );
    return drawn.startsWith("✕") && message.includes(drawn.slice(2));
  }
  const { kind, kvs, succeeded, ttl } = response.result;
  if (kind === "put" && showsTimes) return drawn === `✓ OK in ${Math.round(returnedAtMs - invokedAtMs)} ms`;
  if (kind === "leaseTimeToLive") return drawn === `✓ ${ttl} s left`;
  if (kind !== "range") return drawn === (succeeded === false ? "✕ not written" : "✓ OK");
  if (kvs.length === 0) return drawn === "✓ no such key";
  return drawn === `✓ got ${pair(kvs[0])}` || drawn === `got ${pair(kvs[0])}, stale`;
}

/** @param lines such as "2: put x=1". */
function watchResponse(lines: readonly string[]): string {
  if (lines.length === 0) return "waiting…";
  if (lines.at(-1).startsWith("ended")) return "✕ revision compacted";
  return lines.at(-1).includes("delete")
    ? "✓ key deleted"
    : `✓ ${lines.map((line) => line.split("=")[1]).join(", ")}`;
}
