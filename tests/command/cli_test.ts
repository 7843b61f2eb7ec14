// The table of flags that gives each command its parser and its help.

import assert from "node:assert/strict";
import { defineCommand, helpOf, LANG_FLAG, parseCommand, UsageError } from "#workers/command/flags/flags.js";
import { shortOverview } from "#workers/command/flags/overview.js";

const COMMAND = defineCommand({
  name: "deno task demo",
  usage: ["FILE [FLAGS]"],
  about: "Shows a table.",
  operandsMax: 1,
  takesProgram: true,
  flags: {
    seed: { value: "N", range: [1, 9], default: 3, help: "first seed" },
    minutes: { value: "N", range: [0.1, 60], fractions: true, help: "time limit" },
    out: { value: "FOLDER", help: "word ".repeat(30).trim() },
    json: { help: "print JSON" },
    f: { value: "FILE", help: "a file" },
    ...LANG_FLAG,
  },
});
const parse = (line: string) => parseCommand(COMMAND, line.split(" ").filter(Boolean));

Deno.test("flags that are left out have their defaults, and the others their types", () => {
  assert.deepEqual(parse("").flags, { seed: 3, minutes: null, out: null, json: false, f: null, lang: "en" });
  assert.deepEqual(parse("a.log --seed=9 --minutes 0.5 --json -f x --lang ZH --out=--odd -- go --json"), {
    flags: { seed: 9, minutes: 0.5, out: "--odd", json: true, f: "x", lang: "zh" },
    operands: ["a.log"],
    program: ["go", "--json"],
  });
});

Deno.test("an invalid command line is refused with its cause", () => {
  const causes = {
    "--sede 1": "unknown flag --sede; did you mean --seed?",
    "-seed=1": "unknown flag -seed; did you mean --seed?",
    "--constructor": "unknown flag --constructor",
    "--seed 10": '--seed must be a whole number from 1 to 9, not "10"',
    "--seed 1e0": '--seed must be a whole number from 1 to 9, not "1e0"',
    "--out": "--out needs a value",
    "--out --json": "--out needs a value",
    "--json=no": "--json takes no value",
    "--lang de": '--lang must be one of en, zh, not "de"',
    "a b": 'unexpected argument "b"',
  };

  for (const [line, cause] of Object.entries(causes)) assert.throws(() => parse(line), new UsageError(cause));
});

Deno.test("the help explains every flag, with its default, in lines that fit a terminal", () => {
  const help = helpOf(COMMAND);

  assert.match(
    help,
    /^usage: deno task demo FILE \[FLAGS\]\n\nShows a table\.\n\n {2}--seed N +first seed \(default: 3\)\n/,
  );
  assert.match(help, /^ {2}--lang en\|zh +language/m);
  assert.equal(help.match(/\bword\b/g)!.length, 30);
  assert.ok(help.split("\n").every((line) => line.length <= 100));
});

Deno.test("--help shows five subcommands and three examples in 24 rows, however the command was typed", () => {
  const farAway = `deno run --no-config -A '${"/a long folder".repeat(11)}/bin/without_node.js'`;
  for (const command of ["./flotilla", "flotilla", "deno task", farAway]) {
    const help = shortOverview(command);

    const lines = help.split("\n");
    const rowCount = lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / 80)), 0);
    const examples = lines.filter((line) => line.startsWith(`  ${command} `));
    assert.ok(rowCount <= 24, `${rowCount} rows for ${command}`);
    assert.deepEqual(help.match(/(?<=^ {2})\w+(?= {2})/gm), ["play", "sizing", "member", "cluster", "ctl"]);
    assert.equal(examples.length, 3);
  }
});
