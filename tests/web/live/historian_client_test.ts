// The page asks the historian in the background too, so a visitor's question can meet a download that is
// under way.

import assert from "node:assert/strict";
import { expose } from "comlink";
import { Historian } from "#workers/browser/live/historian.ts";
import { HistorianClient } from "#workers/browser/live/historian_client.ts";

/** Creates a client with fake workers. After `end()`, each download has the next of these outcomes. */
function downloading(...outcomes: ("loads" | "fails")[]) {
  const { Worker } = globalThis;
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  let count = 0;
  globalThis.Worker = function () {
    const { port1, port2 } = new MessageChannel();
    const worker = Object.assign(port1, { terminate: () => port1.close(), onerror: (_: object) => {} });
    const outcome = outcomes[count++];
    ended.then(() => outcome === "loads" ? expose(new Historian(), port2) : worker.onerror({}));
    return worker;
  } as unknown as typeof Worker;
  const client = new HistorianClient();
  return {
    client,
    end,
    count: () => count,
    ask: () => client.ask((control) => control.span()).then(() => "answered", (error) => error.reason.kind),
    [Symbol.dispose]() {
      client.close();
      globalThis.Worker = Worker;
    },
  };
}

Deno.test("a download that began before a question does not count as its attempt", async () => {
  using page = downloading("fails", "loads");
  const answers = [page.ask(), page.ask(), page.ask()];
  page.end();

  assert.deepEqual(await Promise.all(answers), ["historyFailed", "answered", "answered"]);
  assert.equal(page.count(), 2);
});

Deno.test("while downloads keep failing, waiting questions share one more and then get the reason", async () => {
  using page = downloading("fails", "fails", "loads");
  const answers = [page.ask(), page.ask(), page.ask()];
  page.end();

  assert.deepEqual(await Promise.all(answers), ["historyFailed", "historyFailed", "historyFailed"]);
  assert.equal(page.count(), 2);
});

Deno.test("questions about a cluster that is being replaced end without another download", async () => {
  using page = downloading("loads", "loads");
  const answers = [page.ask(), page.ask()];
  page.client.rejectPending();
  page.end();

  assert.deepEqual(await Promise.all(answers), ["closed", "closed"]);
  assert.equal(page.count(), 1);
});
