// Every scenario file agrees with the core. The runner also detects disagreement: with one rule of the core
// broken on purpose, files fail.

import assert from "node:assert/strict";
import { Progress } from "#core/member/raft/progress.ts";
import { RaftCore } from "#core/member/raft/raft_core.ts";
import { compareLogPosition, type LogPosition } from "#core/member/raft/log_position.ts";
import { RaftLog } from "#core/member/raft/raft_log.ts";
import { ProgressTracker } from "#core/member/raft/progress_tracker.ts";
import { CORRECT_RULES } from "#core/member/raft/rules.ts";
import { reportSkipped } from "../support/skipped.ts";
import { parseCases } from "./datadriven.ts";
import { playDirectory } from "./play.ts";

const DIRECTORY = Deno.env.get("FLOTILLA_ETCD_RAFT") ?? "";
const ignore = DIRECTORY === "";
if (ignore) {
  reportSkipped(
    "the scenarios of etcd-io/raft",
    "set FLOTILLA_ETCD_RAFT to a checkout of it (see CONTRIBUTING.md)",
  );
}

function failures(): readonly string[] {
  return playDirectory(DIRECTORY).filter(({ verdict }) => verdict.kind === "differs").map(({ name }) => name);
}

Deno.test({
  name: "the core agrees with every scenario file of etcd-io/raft",
  ignore,
  fn() {
    const played = playDirectory(DIRECTORY);

    assert(played.some(({ verdict }) => verdict.kind === "ok"), `no scenario in ${DIRECTORY} was played`);
    for (const { name, verdict } of played) {
      const details = verdict.kind === "differs"
        ? `line ${verdict.line}, ${verdict.command}\n${verdict.details}`
        : "";
      assert.notEqual(verdict.kind, "differs", `${name}: ${details}`);
    }
  },
});

/** Each removes one rule, by replacing one method. */
// deno-lint-ignore ban-types
const BREAKAGES: readonly { rule: string; of: object; method: string; broken: Function }[] = [
  {
    rule: "a commit needs a quorum",
    of: ProgressTracker.prototype,
    method: "quorumMatch",
    broken(this: ProgressTracker) {
      return Math.max(...[...this.progress.values()].map(({ match }) => match));
    },
  },
  {
    rule: "a vote goes to a log that is up to date",
    of: CORRECT_RULES,
    method: "isUpToDate",
    broken: (theirs: LogPosition, ours: LogPosition) => compareLogPosition(theirs, ours) > 0,
  },
  {
    rule: "an append must match the previous entry",
    of: CORRECT_RULES,
    method: "prevLogMatches",
    broken: () => true,
  },
  {
    rule: "a rejection points past terms that cannot match",
    of: RaftLog.prototype,
    method: "findConflictByTerm",
    broken: (index: number) => ({ index: Math.max(0, index - 1), term: 0 }),
  },
  {
    rule: "a leader begins with an entry of its own",
    of: RaftCore.prototype,
    method: "appendOwn",
    broken(this: RaftCore, proposals: readonly { data: Uint8Array }[]) {
      return proposals[0]!.data.length === 0 || appendOwn.call(this, proposals as never);
    },
  },
  {
    rule: "a leader in its lease keeps its followers from voting",
    of: RaftCore.prototype,
    method: "isInLease",
    broken: () => false,
  },
  {
    rule: "a pre-candidate changes nothing",
    of: RaftCore.prototype,
    method: "becomePreCandidate",
    broken(this: RaftCore) {
      this.becomeCandidate();
    },
  },
  {
    rule: "a full in-flight window pauses replication",
    of: Progress.prototype,
    method: "isPaused",
    broken: () => false,
  },
  {
    rule: "a leader that hears no quorum steps down",
    of: ProgressTracker.prototype,
    method: "isQuorumActive",
    broken: () => true,
  },
  {
    rule: "the log tracks its applied index",
    of: RaftLog.prototype,
    method: "appliedTo",
    broken: () => 0,
  },
];

const appendOwn = RaftCore.prototype.appendOwn;

Deno.test({
  name: "files fail when any one of these rules of the core is broken",
  ignore,
  fn() {
    for (const { rule, of, method, broken } of BREAKAGES) {
      const intact = Object.getOwnPropertyDescriptor(of, method)!;
      Object.defineProperty(of, method, { ...intact, value: broken });
      try {
        assert(failures().length > 0, `no file notices when "${rule}" is broken`);
      } finally {
        Object.defineProperty(of, method, intact);
      }
    }
    assert.deepEqual(failures(), []);
  },
});

Deno.test("a scenario file is read with its arguments, input and both kinds of expectation", () => {
  const text =
    '# note\nadd 2 voters=(1, 2) index=3\nv1 v2\n----\nok\n\nsay "x"\n----\n----\na\n\nb\n----\n----\n';

  const [add, say] = parseCases(text);

  assert.deepEqual(add, {
    line: 2,
    command: "add",
    args: [{ key: "2", values: [] }, { key: "voters", values: ["1", "2"] }, { key: "index", values: ["3"] }],
    input: "v1 v2",
    expected: "ok",
  });
  assert.deepEqual([say!.line, say!.args[0]!.key, say!.expected], [7, '"x"', "a\n\nb"]);
});
