// Tests parsing and rewriting of scenario files.

import assert from "node:assert/strict";
import { parseCommand, parseScenario, rewriteScenario } from "#core/teaching/lessons/parse.ts";
import { nearestWord } from "#core/base/nearest_word.ts";
import { ScenarioError } from "#core/teaching/lessons/scenario_error.ts";

const TEXT = `# A story
# of two lines.

cluster members=3
----
3 members

# Commentary of a step.
put x "two words"
----
ok
second line

get x
----
`;

Deno.test("a scenario is read as steps with their lines, and comments are kept", () => {
  const steps = parseScenario(TEXT);

  assert.deepEqual(steps.map(({ command }) => [command.line, command.name, command.words]), [
    [4, "cluster", ["members=3"]],
    [9, "put", ["x", "two words"]],
    [14, "get", ["x"]],
  ]);
  assert.deepEqual(steps.map(({ expected }) => expected), ["3 members", "ok\nsecond line", ""]);
});

Deno.test("rewriting replaces expected outputs of any length, and nothing else", () => {
  const rewritten = rewriteScenario(TEXT, ["one\ntwo", "", "x=1"]);

  assert.equal(
    rewritten,
    TEXT.replace("3 members", "one\ntwo").replace("ok\nsecond line\n", "").replace(
      /(get x\n----\n)$/,
      "$1x=1\n",
    ),
  );
  assert.equal(
    rewriteScenario(rewritten, ["one\ntwo", "", "x=1"]),
    rewritten,
    "a second time changes nothing",
  );
});

Deno.test("a malformed file is reported with file and line", () => {
  const cases: readonly (readonly [text: string, message: string])[] = [
    ["# a\n\nrun for=1s\nok\n", 'a.txt:4: expected ---- after the command "run for=1s"'],
    ["----\n", "a.txt:1: ---- without a command above it"],
    ['put x "open\n----\n', 'a.txt:1: a quote stays open in "put x "open"'],
  ];
  for (const [text, message] of cases) {
    assert.throws(() => parseScenario(text, "a.txt"), (error) => {
      assert(error instanceof ScenarioError);
      assert.equal(error.message, message);
      return true;
    });
  }
});

Deno.test("quoted words keep their content, and an empty value can be written", () => {
  assert.deepEqual(parseCommand('put "a key" ""').words, ["a key", ""]);
  assert.deepEqual(parseCommand("  expect   committed x=7 ").words, ["committed", "x=7"]);
});

Deno.test("a mistyped word gets a similar known one as a suggestion, and an unrelated word gets none", () => {
  const known = ["partition", "pause", "restart"];
  assert.equal(nearestWord("partiton", known), "partition");
  assert.equal(nearestWord("restrat", known), "restart");
  assert.equal(nearestWord("x", known), null);
});
