// Tests the runner's selection and scheduling.

import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import recorded from "./durations.json" with { type: "json" };
import { secondsOf } from "./durations.ts";
import { jobsOf } from "./jobs.ts";
import { nextJob } from "./next_job.ts";
import { opensPages, runsPage, select, tierOf } from "./selection.ts";
import { ALL_FILES } from "../support/source_files.ts";

const filesOf = (...words: string[]) => select(words).runs.map(({ file }) => file);

Deno.test("every test file but the soak tests is either quick or in the gate", () => {
  const files = ALL_FILES.map(({ path }) => path).filter((path) => /(?<!_soak)_test\.ts$/.test(path));

  assert.deepEqual([...filesOf(), ...filesOf("gate")].sort(), files.sort());
});

Deno.test("every slow or end-to-end file has been timed (./flotilla test FILE --record)", () => {
  assert.deepEqual(filesOf("slow", "e2e").filter((file) => !(file in recorded)), []);
});

/** Lower this when tests get cheaper. CI would fit into 45 minutes on two cores at about 3,800. */
const PROCESSOR_SECONDS_MAX = 5_400;

Deno.test("the tests of each change keep to their budget, so a new one is paid for by another", () => {
  const seconds = filesOf("all").reduce((sum, file) => sum + secondsOf(file), 0);

  assert(seconds <= PROCESSOR_SECONDS_MAX, `they are recorded with ${Math.round(seconds)} s`);
});

Deno.test("a feature runs its page tests, including those that the quick tier leaves to the gate", () => {
  const pageTests = filesOf("sizing").filter(runsPage);

  assert.deepEqual(pageTests.filter((file) => filesOf().includes(file)), [
    "tests/sizing/sizing_page_test.ts",
  ]);
  assert.ok(pageTests.some((file) => tierOf(file) === "page"));
});

Deno.test("no test reads the flag of the long form by itself, which soak would not notice", () => {
  const readers = filesOf("all").filter((file) =>
    /args\.includes\("--all"\)/.test(Deno.readTextFileSync(file))
  );

  assert.deepEqual(readers, []);
});

Deno.test("the gate passes through every extra", () => {
  const extras = existsSync("extras") ? readdirSync("extras").filter((name) => !name.includes(".")) : [];

  assert.deepEqual(
    extras.filter((name) => !filesOf("gate").some((file) => file.startsWith(`extras/${name}/`))),
    [],
  );
});

Deno.test("only smoke tests start a browser or a member in the default run", () => {
  const starting = filesOf().filter((file) =>
    /support\/browser\.ts"|local_members\/member_process\.ts"|support\/(tools|task|etcdctl)\.ts"|new Deno\.Command\(/
      .test(Deno.readTextFileSync(file))
  );

  assert.deepEqual(starting, filesOf("smoke"));
});

Deno.test("the groups together are all tests, each file in one process", () => {
  const jobs = jobsOf(select(["core", "tcp", "vopr", "web"]), { filter: null, isolated: false });

  assert.deepEqual(jobs.flatMap(({ files }) => files).sort(), filesOf("all"));
  assert.ok(filesOf("all").every((file) => tierOf(file) !== "soak"));
});

Deno.test("a feature is selected by its command's name too, and soak adds its long forms", () => {
  assert.deepEqual(filesOf("write-raft"), filesOf(".\\extras\\write_raft\\"));
  assert.ok(filesOf("incident").includes("extras/incidents/tests/real_incidents_e2e_test.ts"));
  assert.deepEqual(select(["soak", "tests/storm/storm_e2e_test.ts"]).runs.at(-1).args, ["--all"]);
  assert.deepEqual(select(["soak", "tests/tcp/peer"]).runs.at(-1).args, ["--rounds", "50"]);
  assert.ok(select(["soak"]).runs.every(({ file }) => Deno.statSync(file).isFile));
  assert.deepEqual(select(["incidentz", "types"]).unknown, ["incidentz"]);
});

const JOB = { args: [], files: [], minutesMax: 1 };
const BROWSER = { ...JOB, name: "browser", waits: true, needs: ["sites"] } as const;
const MEMBERS = { ...JOB, name: "members", waits: true, needs: [] } as const;
const SEARCH = { ...JOB, name: "search", waits: false, needs: [] } as const;

function nextOnTwoCores(running, queue, { ready = queue, load = 0 } = {}) {
  return nextJob({ queue, ready, running, cores: 2, load })?.name;
}

Deno.test("small jobs leave slots free for a browser job that is ready", () => {
  const queue = [MEMBERS, BROWSER];

  assert.equal(nextOnTwoCores([MEMBERS, MEMBERS, MEMBERS], queue), undefined);
  assert.equal(nextOnTwoCores([MEMBERS, MEMBERS], queue), "browser");
  assert.equal(nextOnTwoCores([BROWSER, MEMBERS, SEARCH], queue), undefined);
  assert.equal(nextOnTwoCores([BROWSER, BROWSER, SEARCH], queue), undefined);
  assert.equal(nextOnTwoCores([MEMBERS, MEMBERS, MEMBERS], queue, { ready: [MEMBERS] }), "members");
});

Deno.test("search jobs use one core while mostly idle jobs run, and all cores afterwards", () => {
  assert.equal(nextOnTwoCores([BROWSER, BROWSER], [BROWSER, SEARCH]), "search");
  assert.equal(nextOnTwoCores([BROWSER, BROWSER, SEARCH], [BROWSER, SEARCH]), undefined);
  assert.equal(nextOnTwoCores([BROWSER, SEARCH], [SEARCH]), "search");
  assert.equal(nextOnTwoCores([SEARCH, SEARCH], [SEARCH]), undefined);
});

Deno.test("a third browser starts only when no search jobs remain and a core is idle", () => {
  assert.equal(nextOnTwoCores([BROWSER, BROWSER], [BROWSER], { load: 2 }), undefined);
  assert.equal(nextOnTwoCores([BROWSER, BROWSER, SEARCH], [BROWSER]), undefined);
  assert.equal(nextOnTwoCores([BROWSER, BROWSER], [BROWSER]), "browser");
  assert.equal(nextOnTwoCores([BROWSER, BROWSER, BROWSER], [BROWSER]), undefined);
});

Deno.test("a busy machine runs one browser at a time", () => {
  assert.equal(nextOnTwoCores([BROWSER], [BROWSER], { load: 11 }), undefined);
  assert.equal(nextOnTwoCores([], [BROWSER], { load: 11 }), "browser");
});

Deno.test("every test that reaches the browser through a helper is scheduled as a browser test", () => {
  const helpers = ALL_FILES.filter(({ imports }) =>
    imports.some((one) => one.startsWith("tests/support/browser."))
  ).map((
    { path },
  ) => path);
  const users = ALL_FILES.filter(({ path, imports }) =>
    path.endsWith("_e2e_test.ts") && imports.some((one) => helpers.includes(one))
  ).map(({ path }) => path);

  assert.ok(users.length > 0);
  assert.deepEqual(users.filter((path) => !opensPages(path)), []);
});
