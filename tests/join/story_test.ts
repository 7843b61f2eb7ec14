import assert from "node:assert/strict";
import { memberId } from "#core/base/ids.ts";
import { type ClusterState, storyLines } from "#core/etcd/story.ts";

/** One word for each member, as seen by a: * leads, L is a learner, ? has not started, - is unreachable, < lags. */
function state(text: string): ClusterState {
  const words = text.split(" "), idOf = (word: string) => memberId(word[0]!.padStart(16, "0"));
  const marked = (sign: string) => words.filter((word) => word.includes(sign)).map(idOf);
  const members = words.map((word) => ({
    id: idOf(word),
    peerUrls: [],
    clientUrls: [],
    name: word.includes("?") ? "" : word[0]!,
    isLearner: word.includes("L"),
  }));
  const lagging = marked("<").map((member) => ({ member, applied: 1, committed: 9 }));
  return {
    lagging,
    self: idOf("a"),
    leader: marked("*")[0] ?? null,
    term: 2,
    members,
    unreachable: marked("-"),
  };
}

Deno.test("the story names each change once, with what the cluster then tolerates", () => {
  const steps = [
    ["a*", "a is the only voter in its cluster. a (this member) is the leader in term 2."],
    ["a* b?L", "Member b was added as a learner."],
    ["a* bL", "b is a learner: it copies the log, but has no vote."],
    ["a* bL-", "b is unreachable."],
    ["a* b", "b joined. Quorum is 2 of 2, so no member may fail. Add a third."],
    [
      "a* b c?",
      "Member c was added, but has not started. Quorum is 2 of 3 and 2 are up, so no more may fail.",
    ],
    ["a* b c", "c joined. Quorum is 2 of 3, so one member may fail if the rest can reach each other."],
    ["a* b- c-", "b is unreachable. c is unreachable. Quorum is 2 of 3, but this member counts only 1."],
    ["a b- c-", "This member has no leader. Writes wait until one is elected."],
    ["a b* c-", "b is back. Quorum is 2 of 3 and 2 are up, so no more may fail. b is the leader in term 2."],
    [
      "a b* c d",
      "c is back. d joined. Quorum is 3 of 4, so one member may fail if the rest can reach each other. That is no more than with 3.",
    ],
    ["a b* c d e", "e joined. Quorum is 3 of 5, so 2 members may fail if the rest can reach each other."],
    [
      "a b* c d e-",
      "e is unreachable. Quorum is 3 of 5 and 4 are up, so 1 more may fail if the rest can reach each other.",
    ],
    [
      "a b* c",
      "d was removed. e was removed. Quorum is 2 of 3, so one member may fail if the rest can reach each other.",
    ],
    ["a b* c-", "c is unreachable. Quorum is 2 of 3 and 2 are up, so no more may fail."],
    [
      "a b* c<",
      "c is back, and is catching up (1 of 9 entries). Quorum is 2 of 3 and 2 are up to date, so none of them may fail for now.",
    ],
    [
      "a* b- c<",
      "b is unreachable. Quorum is 2 of 3, so writes wait until 2 have caught up. a (this member) is the leader in term 2.",
    ],
    [
      "a* b c",
      "b is back. c has caught up. Quorum is 2 of 3, so one member may fail if the rest can reach each other.",
    ],
    [
      "a* b c d e<",
      "d joined. e joined, and is catching up (1 of 9 entries). Quorum is 3 of 5 and 4 are up to date, so only 1 of them may fail for now, if the rest can reach each other.",
    ],
  ] as const;

  for (const [at, [now, told]] of steps.entries()) {
    assert.equal(
      storyLines(at === 0 ? null : state(steps[at - 1]![0]), state(now)).map(({ text }) => text).join(" "),
      told,
    );
    assert.deepEqual(storyLines(state(now), state(now)), []);
  }
});
