// Makes a release of the last commit: `release/` gets npm's package, the site as an archive, the changes that
// a user notices, and checksums. The same commit gives the same bytes.
//
//   deno task release 0.2.0    sets the version, gives it the changes under "Next", commits both, and makes the release
//   deno task release          makes the release of the version that is there

import { gzipSync } from "node:zlib";
import { fileURLToPath } from "node:url";

import { tar, type TarFile } from "#core/base/tar.ts";
import { packedManifest } from "./packed_manifest.js";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const USAGE = "usage: ./flotilla release [VERSION]";
const CHANGES = `${ROOT}CHANGELOG.md`;
/** Their install command names the package file, since a pattern would also match that of an older version. */
const READMES = [`${ROOT}README.md`, `${ROOT}README.zh.md`];
const OUT = `${ROOT}release`;
const SAMPLES = "tests/run/samples";

async function main([version, ...others]: readonly string[]): Promise<void> {
  if (version === "--help" || version === "-h") return console.log(USAGE);
  if (others.length > 0 || (version !== undefined && !/^\d+\.\d+\.\d+(-[\w.]+)?$/.test(version))) {
    fail(USAGE, 2);
  }
  if (await run(ROOT, "git", "status", "--porcelain", "--untracked-files=no") !== "") {
    fail("commit all changes first");
  }
  if (version !== undefined) await setVersion(version);

  const source = await Deno.makeTempDir({ prefix: "flotilla-release-" });
  try {
    await run(ROOT, "sh", "-c", 'git archive HEAD | tar x -C "$1"', "sh", source);
    await Deno.symlink(`${ROOT}node_modules`, `${source}/node_modules`);
    await release(source);
  } finally {
    await Deno.remove(source, { recursive: true });
  }
}

/**
 * Writes the samples of a new format of runs, sets the version in package.json, its lockfile and the READMEs,
 * renames the changelog's "Next" section, and commits.
 */
async function setVersion(version: string): Promise<void> {
  const path = `${ROOT}package.json`;
  const text = await Deno.readTextFile(path);
  const changes = await Deno.readTextFile(CHANGES);
  if (JSON.parse(text).version === version) return;
  if (!/^## Next\n/m.test(changes)) fail('CHANGELOG.md has no changes under "## Next"');
  await run(ROOT, Deno.execPath(), "run", "-A", `${SAMPLES}/write.ts`);
  await run(ROOT, "git", "add", `${SAMPLES}/released`);
  await Deno.writeTextFile(path, text.replace(/"version": "[^"]*"/, `"version": "${version}"`));
  const lockfile = JSON.parse(await Deno.readTextFile(`${ROOT}package-lock.json`));
  lockfile.version = version;
  lockfile.packages[""].version = version;
  await Deno.writeTextFile(`${ROOT}package-lock.json`, `${JSON.stringify(lockfile, null, 2)}\n`);
  for (const readme of READMES) {
    const before = await Deno.readTextFile(readme);
    await Deno.writeTextFile(readme, before.replace(/flotilla-\S+\.tgz/, `flotilla-${version}.tgz`));
  }
  await Deno.writeTextFile(CHANGES, changes.replace(/^## Next\n/m, `## ${version}\n`));
  await run(ROOT, "git", "commit", "-qam", `Release ${version}`);
}

async function release(source: string): Promise<void> {
  const manifest = await Deno.readTextFile(`${source}/package.json`);
  const { version } = JSON.parse(manifest);
  const notes = changesOf(await Deno.readTextFile(`${source}/CHANGELOG.md`), version);
  await run(source, "node", "workers/build/prepare.js");
  await Deno.writeTextFile(`${source}/package.json`, packedManifest(manifest));
  await Deno.remove(OUT, { recursive: true }).catch(() => {});
  await Deno.mkdir(OUT);
  await run(source, "npm", "pack", "--ignore-scripts", "--silent", "--pack-destination", OUT);
  // The package exports the site that it contains. A clone would build another.
  await run(source, "tar", "xzf", `${OUT}/flotilla-${version}.tgz`);
  await run(source, "node", "package/bin/flotilla.cjs", "site", "site");
  await Deno.writeFile(
    `${OUT}/flotilla-site-${version}.tar.gz`,
    gzipSync(tar(await filesIn(`${source}/site`))),
  );
  await Deno.writeTextFile(`${OUT}/notes.md`, notes);

  const names = [...Deno.readDirSync(OUT)].map(({ name }) => name).sort();
  const sums = await Promise.all(names.map(async (name) => {
    const sum = await crypto.subtle.digest("SHA-256", await Deno.readFile(`${OUT}/${name}`));
    return `${new Uint8Array(sum).toHex()}  ${name}\n`;
  }));
  await Deno.writeTextFile(`${OUT}/SHA256SUMS`, sums.join(""));
  console.log(`release/ has version ${version}:\n${sums.join("")}`);
}

/** The section of a version, without its heading. */
function changesOf(changelog: string, version: string): string {
  const section = changelog.split(/^## /m).find((part) => part.startsWith(`${version}\n`));
  if (section === undefined) fail(`CHANGELOG.md has no section "## ${version}"`);
  return `${section.slice(version.length).trim()}\n`;
}

async function filesIn(folder: string, under = ""): Promise<TarFile[]> {
  const files: TarFile[] = [];
  for await (const { name, isDirectory } of Deno.readDir(`${folder}/${under}`)) {
    const path = under + name;
    if (isDirectory) files.push(...await filesIn(folder, `${path}/`));
    else files.push({ name: path, bytes: await Deno.readFile(`${folder}/${path}`) });
  }
  return files;
}

/**
 * Runs a program to its end.
 * @returns its output.
 */
async function run(cwd: string, program: string, ...args: readonly string[]): Promise<string> {
  const { success, stdout } = await new Deno.Command(program, {
    args: [...args],
    cwd,
    stderr: "inherit",
  }).output();
  if (!success) fail(`${program} ${args.join(" ")} failed`);
  return new TextDecoder().decode(stdout);
}

function fail(why: string, code = 1): never {
  console.error(why);
  Deno.exit(code);
}

await main(Deno.args);
