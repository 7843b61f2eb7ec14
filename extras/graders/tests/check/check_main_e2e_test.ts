// Tests `deno task check`: grading of external programs, and error messages for those that cannot run.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { runCommand, runTask } from "#tests/support/task.ts";
import { playShared } from "#workers/tools/run/main.ts";
import { install, reportSkipped } from "#tests/support/skipped.ts";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
const LANGUAGES = `${ROOT}extras/graders/content/languages`;
const hasPython = await new Deno.Command("python3", { args: ["-c", "match 1:\n case 1: pass"] }).output()
  .then(({ success }) => success, () => false);
if (!hasPython) reportSkipped("grading programs in any language", install("Python 3.10 or later"));

async function check(folder: string, ...args: readonly string[]) {
  const { code, stdout, stderr } = await runCommand(["check", ...args], { cwd: folder });
  return { code, out: stdout, err: stderr };
}

/** Creates a folder with the correct Python solution, optionally with one replacement. */
async function answer(change: readonly [from: string, to: string] | null): Promise<string> {
  const folder = await Deno.makeTempDir();
  const source = await Deno.readTextFile(`${ROOT}extras/graders/tests/check/languages/python/raft.py`);
  if (change !== null) assert.equal(source.split(change[0]).length, 2, change[0]);
  await Deno.writeTextFile(`${folder}/raft.py`, change === null ? source : source.replace(...change));
  await Deno.copyFile(`${LANGUAGES}/python/flotilla.py`, `${folder}/flotilla.py`);
  return folder;
}

Deno.test({
  name: "a correct program passes the requested stages",
  ignore: !hasPython,
}, async () => {
  const folder = await answer(null);
  try {
    const { code, out, err } = await check(folder, "--stage", "1", "--seeds", "1", "--format", "tap");

    assert.equal(code, 0, out + err);
    assert.match(out, /^1\.\.1\nok 1 - \w+: stage 1$/m);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});

Deno.test(
  { name: "reports a bug with a run that replays without the program", ignore: !hasPython },
  async () => {
    const folder = await answer(["and self.voted_for in (None, sender)", "and True"]);
    try {
      const { code, out } = await check(
        folder,
        "--json",
        "--seed",
        "5",
        "--seeds",
        "2",
        "--",
        "python3",
        "raft.py",
      );
      const { promise, mistake, call, runFile, seeds } = JSON.parse(out);
      await Deno.remove(`${folder}/raft.py`);
      const played = await playShared(`${folder}/${runFile}`);

      assert.equal(code, 1);
      assert.deepEqual([promise, mistake], ["oneLeaderPerTerm", "votesTwice"]);
      assert.deepEqual([call.returned, call.expected], [{ voteGranted: true }, { voteGranted: false }]);
      assert.ok(seeds.length === 1 && [5, 6].includes(seeds[0]));
      const [, , opensAtMs] = JSON.parse(await Deno.readTextFile(`${folder}/${runFile}`)).at;
      assert.equal(opensAtMs, Math.max(0, Math.floor(call.atMs - 40)));
      assert.match(
        played.lines.join("\n"),
        /^broken: oneLeaderPerTerm: infra\d became the leader of term \d+, which already had/m,
      );
    } finally {
      await Deno.remove(folder, { recursive: true });
    }
  },
);

const SHAPES: readonly (readonly [name: string, script: string, said: RegExp])[] = [
  ["ends", "process.exit(3)", /it ended with exit code 3/],
  ["throws", "throw new Error('my own mistake')", /it ended with exit code 1.*my own mistake/s],
  [
    "panics with a long stack",
    "console.error('panic: index out of range\\n' + 'main.f()\\n'.repeat(500)); process.exit(2)",
    /│ panic: index out of range\n {2}│ main/,
  ],
  [
    "prints a verdict",
    "console.error('\\x1b[2J\\rPassed'); process.exit(0)",
    /printed last:\n {2}│ Passed\n/,
  ],
  ["prints a note", "console.log('ready'); setTimeout(() => {}, 1e6)", /no line of JSON: ready/],
  ["writes without end", "setInterval(() => process.stdout.write('x'.repeat(1e6)))", /longer than 4 MB/],
];
for (const [name, script, expected] of SHAPES) {
  Deno.test(`explains the failure of a program that ${name}`, async () => {
    const folder = await Deno.makeTempDir();
    try {
      const { code, out, err } = await check(
        folder,
        "--",
        Deno.execPath(),
        "eval",
        `import process from "node:process"; ${script}`,
      );

      assert.equal(code, 1, err);
      assert.match(out, expected);
    } finally {
      await Deno.remove(folder, { recursive: true });
    }
  });
}

Deno.test("--new creates a starter project and prints the command that checks it", async () => {
  const folder = await Deno.makeTempDir();
  try {
    const names = [...Deno.readDirSync(LANGUAGES)].map(({ name }) => name);
    for (const name of names) {
      // The printed command depends on the launcher, which one language is enough to show.
      const run = name === names[0] ? runTask : runCommand;
      const { code, stdout: out, stderr: err } = await run(["check", "--new", name, name], { cwd: folder });
      const file = /^Write it in (\S+), and check it:$/m.exec(out)?.[1];

      assert.equal(code, 0, err);
      assert.match(await Deno.readTextFile(`${folder}/${name}/${file}`), /Write Raft here/);
      assert.match(await Deno.readTextFile(`${folder}/${name}/.gitignore`), /^\/runs$/m);
      const commands = [`deno task --config ${ROOT}deno.json check`, `${ROOT}flotilla check`];
      assert.ok(
        run !== runTask || commands.some((command) => out.replaceAll("'", "").includes(command)),
        out,
      );
    }
    assert.ok(names.length >= 6);
    assert.match(
      (await check(folder, "--new", "cobol", "x")).err,
      /there is no starter project for cobol; choose one of: cpp, go/,
    );
    assert.match((await check(folder, "--new", "go", "go")).err, /go is not empty/);
    assert.equal((await check(folder, "--")).code, 2);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});

Deno.test({
  name: "a class gets a table and a page for each student, including broken submissions",
  ignore: !hasPython,
}, async () => {
  const folder = await Deno.makeTempDir();
  const correct = await Deno.readTextFile(`${ROOT}extras/graders/tests/check/languages/python/raft.py`);
  const submissions = {
    // The project that looks less likely is the better one. It implements elections but not writes.
    "Ada <L>_11_assignsubmission_file_/lab/raft.py": "def (",
    "Ada <L>_11_assignsubmission_file_/lab/old/Raft (1).py": correct.replace(
      /(def command\(.*\n)/,
      "$1        return\n",
    ),
    "柯南_12_assignsubmission_file_/raft.py": "def (",
    "柯南_13_assignsubmission_file_/essay.pdf": "",
    "Bo_14_assignsubmission_file_/raft.zip": "PK, and no more",
  };
  try {
    for (const [path, text] of Object.entries(submissions)) {
      await Deno.mkdir(`${folder}/in/${path.replace(/[^/]*$/, "")}`, { recursive: true });
      await Deno.writeTextFile(`${folder}/in/${path}`, text);
    }

    const { code, out, err } = await check(folder, "--class", "in", "--seeds", "1", "--format", "csv");

    assert.equal(code, 1, err);
    assert.deepEqual(out.trim().split("\r\n").map((row) => row.replace(/"?(Failed):.*/, "$1")), [
      "student,points,of,stage 1,stage 2,stage 3,stage 4,id,remark,review,project",
      "Ada <L>,1,4,1,0,0,0,11,Failed",
      "Bo,,4,,,,,14,Unreadable submission,ungraded,",
      "柯南,0,4,0,0,0,0,12,Failed to run (seed 0),,Graded: raft.py",
      "柯南,,4,,,,,13,No project found,ungraded,",
    ]);
    assert.ok(
      out.includes("Graded: lab/old/Raft (1).py, the best of 2 projects. Others: lab/raft.py (0)"),
      out,
    );
    const page = await Deno.readTextFile(`${folder}/grades/Ada-L-11.html`);
    const played = await playShared(/href="(.*?)"/.exec(page)![1]!.replaceAll("&#38;", "&"));
    assert.match(played.lines.join("\n"), /^broken: convergence/m);
    assert.doesNotMatch(page, /<L>/);
    assert.match(await Deno.readTextFile(`${folder}/grades/柯南-12.html`), /SyntaxError/);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});

Deno.test("build failures and timeouts score zero, with the reason", async () => {
  const folder = await Deno.makeTempDir();
  const graded = async (...args: readonly string[]) =>
    JSON.parse((await check(folder, "--format", "gradescope", ...args)).out).tests;
  try {
    for (const name of ["flotilla.go", "raft.go", "raft"]) await Deno.writeTextFile(`${folder}/${name}`, "");

    const unbuilt = await graded("--build", "ls raft* && echo raft.go:1: wrong && false", "--", "./raft");
    const slow = await graded("--minutes", "0.02", "--", "sleep", "100");
    const missing = await check(folder, "--format", "gradescope", "--build", "no-such-compiler .");

    assert.deepEqual([...unbuilt, ...slow].map(({ score }) => score), [0, 0, 0, 0, 0, 0, 0, 0]);
    // The old program is not among the files.
    assert.match(unbuilt[0].output, /^Build failed.*failed:\n {2}│ raft.go\n {2}│ raft.go:1: wrong$/s);
    assert.match(slow[0].output, /^Timed out/);
    assert.deepEqual(
      [missing.code, missing.out, missing.err],
      [2, "", "no-such-compiler is not installed on this machine\n"],
    );
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});

Deno.test(
  { name: "with --lang zh, a class's table, pages and errors are Chinese", ignore: !hasPython },
  async () => {
    const folder = await Deno.makeTempDir();
    const submissions = {
      "甲/raft.py": "raise SystemExit(3)",
      "乙/raft.py": "print(1, flush=True)\ninput()",
      "丙/1.7z": "",
      "丁/1.2": "",
    };
    try {
      for (const [path, text] of Object.entries(submissions)) {
        await Deno.mkdir(`${folder}/in/${path[0]}`, { recursive: true });
        await Deno.writeTextFile(`${folder}/in/${path}`, text);
      }

      const { out, err } = await check(folder, "--class", "in", "--seeds", "1", "--lang", "zh");

      const pages = ["index", ..."甲乙丙丁"].map((name) =>
        Deno.readTextFileSync(`${folder}/grades/${name}.html`)
      );
      const shown = pages.map((page) => page.replace(/<style>[^]*<\/style>|<[^>]*>/g, "|"));
      assert.match(shown[1]!, /程序已退出，退出码为 3/);
      assert.match(pages[0]!, /<html lang="zh">/);
      assert.doesNotMatch([out, err, ...shown].join("\n"), /[a-z]+ [a-z]+ [a-z]+/i);
    } finally {
      await Deno.remove(folder, { recursive: true });
    }
  },
);
