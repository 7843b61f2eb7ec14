// Which replies the live view may combine. tests/attach/failovers replays real ones through the page.

import assert from "node:assert/strict";
import { AgreedReplies } from "#web/pages/attach/connection/agreed_replies.ts";

/** @param said "LEADER TERM", with "-" for no leader; null for a poll that failed. */
function reply(endpoint: string, said: string | null, askedAtMs: number, changedAtMs = askedAtMs + 1) {
  const [leader, term] = said?.split(" ") ?? [];
  const status = said === null ? null : { leader: leader === "-" ? null : leader, term: Number(term) };
  return {
    endpoint,
    status,
    error: said === null ? {} : null,
    answers: said !== null,
    askedAtMs,
    changedAtMs,
  };
}

const endpointsOf = (replies) => replies.map(({ endpoint }) => endpoint).join("");

Deno.test("a disagreement counts only after the others have repeated themselves", () => {
  const agreement = new AgreedReplies(), news = reply("c", "- 2", 1_000);

  const before = agreement.take([reply("a", "a 2", 700, 0), reply("b", null, 800, 0), news], 1_001);
  const after = agreement.take([reply("a", "a 2", 1_001, 0), reply("b", null, 1_001, 0), news], 1_005);

  assert.deepEqual([before.agreed, endpointsOf(before.outdated)], [null, "ab"]);
  assert.deepEqual([endpointsOf(after.agreed), after.outdated], ["abc", []]);
});

Deno.test("a frozen member delays the news by less than half a second, and its old reply is left out", () => {
  const replies = [reply("a", "a 2", 0), reply("b", "b 3", 1_000), reply("c", "b 3", 1_010)];

  const { agreed } = new AgreedReplies().take(replies, 1_500);

  assert.equal(endpointsOf(agreed.filter(({ answers }) => answers)), "bc");
});

Deno.test("news that never ends does not keep the old sentences for ever", () => {
  const agreement = new AgreedReplies();

  const sets = [0, 100, 200, 300, 400, 500].map((ms) =>
    agreement.take([reply("a", "a 2", -500), reply("b", `b ${3 + ms}`, ms - 1)], ms).agreed
  );

  assert(sets.some((agreed) => agreed !== null));
});

Deno.test("a new leader in the old term is not believed at once, since etcd reports its term late", () => {
  const agreement = new AgreedReplies();
  agreement.take([reply("a", "a 2", 0), reply("b", "a 2", 0)], 10);

  const { agreed } = agreement.take([reply("a", "b 2", 1_000), reply("b", "b 2", 1_000)], 1_010);

  assert.equal(agreed, null);
});
