// Lints the code that Deno cannot read: the shell scripts and the Go.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { toolTest } from "./support/programs.ts";

const FILES = [".ci", "bin", "core", "extras", "tests", "workers"]
  .flatMap((root) => readdirSync(root, { recursive: true, withFileTypes: true }))
  .filter((entry) => entry.isFile()).map(({ parentPath, name }) => `${parentPath}/${name}`)
  .filter((path) => !path.startsWith("tests/out/") && !path.includes("/node_modules/")).concat("flotilla");
const GO_FILES = FILES.filter((path) => path.endsWith(".go"));

async function assertSilent(program: string, args: readonly string[], options: Deno.CommandOptions = {}) {
  const { code, stdout, stderr } = await new Deno.Command(program, { ...options, args: [...args] }).output();
  const output = [stdout, stderr].map((bytes) => new TextDecoder().decode(bytes)).join("");
  assert.deepEqual(
    { code, output },
    { code: 0, output: "" },
    `${program} in ${options.cwd ?? "."}:\n${output}`,
  );
}

toolTest(["shellcheck"], "shellcheck has no remark on the project's scripts", async () => {
  const scripts = FILES.filter((path) =>
    /(^|\/)([^./]+|.*\.sh)$/.test(path) && /^#!.*sh\b/.test(Deno.readTextFileSync(path))
  );

  assert.ok(scripts.includes(".ci/run") && scripts.includes("flotilla"));
  await assertSilent("shellcheck", scripts);
});

toolTest(["go"], "the Go is formatted", async () => {
  assert.ok(GO_FILES.length > 20);
  await assertSilent("gofmt", ["-d", ...GO_FILES]);
});

// The other Go files compile only inside a student's lab, or with etcd's client. Their tests build them.
toolTest(["go"], "go vet has no remark on the starter that students get", async () => {
  await assertSilent("go", ["vet", "./..."], {
    cwd: "extras/graders/content/languages/go",
    env: { GOPROXY: "off" },
  });
});
