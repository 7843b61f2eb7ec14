// Labs name and nest their fields in many ways. What cannot be read is reported, and no cause rests on it.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { runTask } from "#tests/support/task.ts";
import { toolTest, withBench } from "#tests/support/tools.ts";
import { LAB_FOLDER } from "./variants.ts";

const leaderCampaigns = (code: string) =>
  code.replace("else if rf.role != Leader && now.After", "else if now.After");
const nextIndexStuck = (code: string) => code.replace("rf.nextIndex[peer] = reply.NextIndex", "_ = peer");

/** Runs one test of an edited copy of the lab, which also has the declarations in `extra`. */
async function report(test: string, { edit = (code: string) => code, extra = "", file = "extra.go" }) {
  let output = "";
  await withBench(async ({ root }) => {
    cpSync(LAB_FOLDER, root, { recursive: true });
    for (const name of ["raft", "election", "replication"]) {
      const path = `${root}/raft/${name}.go`;
      Deno.writeTextFileSync(path, edit(Deno.readTextFileSync(path)));
    }
    Deno.writeTextFileSync(`${root}/raft/${file}`, `package raft\n\n${extra}\n`);
    const args = ["go", "test", "./raft", "--cores", "1", "--count", "1", "-run", `${test}$`];
    const { stdout, stderr } = await runTask(args, { cwd: root });
    output = stdout + stderr;
  });
  return output;
}

toolTest(["go"], "a log topic named dLeader does not hide the roles", async () => {
  const output = await report("FlotillaElections", {
    edit: leaderCampaigns,
    extra: 'const dLeader = "LEAD"',
  });

  assert.match(output, /Likely cause: raft\.go:\d+ ticker/);
  assert.match(output, /^ +S\d +leader /m);
});

toolTest(["go"], "roles that cannot be read are reported, and not shown as followers", async () => {
  const output = await report("FlotillaElections", {
    edit: (code) => leaderCampaigns(code).replace(/\bLeader\b/g, "Boss"),
  });

  assert.match(output, /roles could not be read/);
  assert.doesNotMatch(output, /Likely cause|without progress|^ +S\d +follower /m);
});

toolTest(["go"], "the term of an RPC is read from an embedded struct", async () => {
  const output = await report("FlotillaCommands", {
    edit: (code) =>
      nextIndexStuck(code).replace(/Term, (LeaderId|CandidateId)/g, "Header; $1")
        .replaceAll("Args{rf.currentTerm,", "Args{Header{rf.currentTerm},"),
    extra: "type Header struct{ Term int }",
  });

  assert.match(output, /must move nextIndex/);
  assert.match(output, /AppendEntries \{Term:\d+ /);
});

toolTest(["go"], "RPCs that cannot be read are reported, and not blamed as missing", async () => {
  const output = await report("FlotillaCommands", {
    edit: (code) => nextIndexStuck(code).replaceAll("AppendEntries", "Sync"),
  });

  assert.match(output, /RPCs could not be read/);
  assert.doesNotMatch(output, /Likely cause/);
});

toolTest(["go"], "the tester's error is quoted from its first line", async () => {
  const output = await report("TestReason", {
    file: "reason_test.go",
    extra: `import ("fmt"; "testing")
func TestReason(t *testing.T) { fmt.Print("Fatal: the reason\\na.go:1\\nb.go:2\\nc.go:3\\n"); t.FailNow() }`,
  });

  assert.match(output, /The test reports an error\n +Fatal: the reason/);
});
