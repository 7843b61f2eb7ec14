// npm and Deno each install from their own lockfile, and must get the same packages.

import assert from "node:assert/strict";
import { pathOf } from "#workers/command/project.js";

const read = (path: string) => Deno.readTextFileSync(pathOf(path));
const { packages } = JSON.parse(read("package-lock.json"));
const HOW = "CONTRIBUTING.md says how to update a package";

Deno.test("both lockfiles have the same versions and checksums", () => {
  const ofNpm = Object.entries(packages)
    .filter(([, { integrity }]) => integrity !== undefined)
    .map(([path, { name = path.split("node_modules/").at(-1), version, integrity }]) =>
      `${name}@${version} ${integrity}`
    );
  // Deno appends "_peer@version" for each peer.
  const ofDeno = Object.entries(JSON.parse(read("deno.lock")).npm)
    .map(([id, { integrity }]) => `${/^@?[^@]+@[^_]+/.exec(id)![0]} ${integrity}`);
  // Deno does not install itself.
  const comparable = (lines: string[]) =>
    [...new Set(lines)].filter((line) => !line.startsWith("@deno/")).sort();

  assert.ok(ofNpm.length > 100);
  assert.deepEqual(comparable(ofDeno), comparable(ofNpm), HOW);
});

Deno.test("package-lock.json has the versions that the two package.json files pin", () => {
  for (const folder of ["", ".ci/test_tools"]) {
    const manifest = JSON.parse(read(`${folder || "."}/package.json`));
    const pinned = {
      ...manifest.dependencies,
      ...manifest.devDependencies,
      ...manifest.optionalDependencies,
    };

    assert.equal(packages[folder].version, manifest.version);
    for (const [name, version] of Object.entries(pinned)) {
      // An alias is written as npm:NAME@VERSION.
      assert.equal(packages[`node_modules/${name}`]?.version, version.split("@").at(-1), `${name}: ${HOW}`);
    }
  }
});

Deno.test("no lockfile names a registry", () => {
  assert.doesNotMatch(read("package-lock.json"), /"resolved": "\w+:/);
  assert.doesNotMatch(read("deno.lock"), /"tarball"/);
});

// Deno can pick the native compiler as this peer, which svelte-check refuses.
Deno.test("under Deno, svelte-check gets the TypeScript that it gets from npm", () => {
  const resolved = Object.keys(JSON.parse(read("deno.lock")).npm).find((id) =>
    id.startsWith("svelte-check@")
  )!;

  assert(
    resolved.endsWith(`_typescript@${packages["node_modules/typescript"].version}`),
    `${resolved}: ${HOW}`,
  );
});
