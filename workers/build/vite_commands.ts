// The tasks `play`, `build` and `preview`. They take Vite's usual flags. Vite's own command line would answer
// a mistake with a stack trace, and take a stray word for the folder to serve.
// For require_site.js, `refresh` updates dist/, and `supply` prints the current site. `serve` is `play`
// for a command that needs a server of its own, even if another one is running.

import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { resolve } from "node:path";
import process from "node:process";
import { setTimeout } from "node:timers/promises";
import { build, createServer, type InlineConfig, type LogLevel, type Plugin, preview } from "vite";
import { beginSiteBuild } from "../command/site/site_stamps.js";
import { type ArgumentsOf, defineCommand, readArguments } from "../tools/cli/tool.ts";
import { onEndSignal } from "../command/signals/end_signals.js";
import { pathOf, SITE } from "../command/project.js";
import { listenProblem, PORTS } from "../command/site/serve.js";
import { encodeSite, readSite, type Site, writeSite } from "../command/site/site_files.js";
import { requireSite } from "../command/site/require_site.js";
import { withCommand } from "../command/site/site_server.js";
import { IN_CLONE } from "../command/flags/typed_command.js";
import { openBrowser } from "../command/site/open_browser.js";
import { alreadyRunningText, flotillaAt, otherPortText } from "./taken_port.ts";
import { buildInMemory } from "./memory_build.ts";
import { canStoreSite, currentSite, lockSite } from "./site_store.ts";
import { isWritable, privateFolder } from "./writable.ts";

const SHARED = {
  base: { value: "PATH", help: "the site's path on its host" },
  mode: { value: "MODE", help: "Vite's mode, such as development" },
  logLevel: {
    value: "LEVEL",
    choices: ["info", "warn", "error", "silent"],
    default: "info",
    help: "what to print",
  },
} as const;
const OUT_DIR = {
  outDir: { value: "DIR", default: "../dist", help: "the build's folder, relative to web/" },
};

function serverFlags(port: number) {
  return {
    port: { value: "PORT", range: PORTS, default: port, help: "the first port to try" },
    strictPort: { help: "exit if that port is taken" },
    host: { value: "HOST", default: "localhost", help: "address to serve on; without HOST, all addresses" },
    open: { value: "PATH", help: "open a browser; PATH is optional" },
    "no-open": { help: "only print the address (the default)" },
    cors: { help: "let pages of any origin read the responses" },
    ...SHARED,
  } as const;
}

const PLAY = defineCommand({
  name: "./flotilla dev",
  usage: ["[FLAGS]"],
  about: "Serves the web UI from the sources, and applies edits as you save them, until Ctrl-C.",
  flags: { ...serverFlags(5173), force: { help: "ignore Vite's cache of dependencies" } },
});

const PREVIEW = defineCommand({
  name: "./flotilla preview",
  usage: ["[FLAGS]"],
  about: "Serves the build in dist/, until Ctrl-C.",
  flags: { ...serverFlags(4173), ...OUT_DIR },
});

const BUILD = defineCommand({
  name: "./flotilla build",
  usage: ["[FLAGS]"],
  about: "Builds the web UI into dist/.",
  flags: {
    ...OUT_DIR,
    emptyOutDir: { help: "empty that folder first (the default)" },
    sourcemap: {
      choices: ["true", "false", "inline", "hidden"],
      default: "false",
      help: "write source maps",
    },
    minify: { choices: ["true", "false"], default: "true", help: "minify the scripts" },
    watch: { help: "build again after each edit" },
    ...SHARED,
  },
});

/** Without a value, these flags mean "true". */
const OPTIONAL_VALUES = ["--host", "--open", "--sourcemap", "--minify"];
/** With one of Vite's rarer flags, its own command line does the task. */
const VITE_ONLY =
  /^(-[cdflmw]|--(no-)?(app|assetsDir|assetsInlineLimit|clearScreen|config|configLoader|debug|experimentalBundle|filter|manifest|profile|ssr|ssrManifest|target))(=|$)|^(oxc|terser|esbuild)$/;
const BUNDLE_CHECK_MS = 20;

const [task, ...typed] = Deno.args;
const args = typed.map((word, at) =>
  OPTIONAL_VALUES.includes(word) && (typed[at + 1] ?? "-").startsWith("-") ? `${word}=true` : word
);
onEndSignal(() => process.exit(task === "play" || task === "serve" || task === "preview" ? 0 : 1));
// Not `runTool`, which would escape Vite's colours.
if (typed.some((word) => VITE_ONLY.test(word))) await runVite();
else if (task === "play" || task === "serve") await serveSources(readArguments(PLAY, args));
else if (task === "preview") await serveBuild(readArguments(PREVIEW, args));
else if (task === "refresh") await refreshSite();
else if (task === "supply") await supplySite();
else await buildSite(readArguments(BUILD, args));

type ServerFlags = Omit<ArgumentsOf<typeof PLAY>["flags"], "force">;

async function runVite(): Promise<void> {
  const hasFlag = (flag: RegExp) => typed.some((word) => flag.test(word));
  if (task === "build" && !hasFlag(/^--outDir/)) {
    requireWritable(SITE);
    // Vite's command line does not tell when it is done, so the lock lasts as long as this process.
    if (!hasFlag(/^(-w|--watch)/)) await lockSite();
  }
  process.argv = [
    ...process.argv.slice(0, 2),
    task === "play" ? "dev" : task!,
    "--configLoader",
    "native",
    ...typed,
  ];
  await import(new URL("bin/vite.js", import.meta.resolve("vite/package.json")).href);
}

async function serveSources({ flags }: ArgumentsOf<typeof PLAY>): Promise<void> {
  if (task === "play") await pointToRunningSite(flags);
  let hasFailed = false;
  const failures: Plugin = {
    name: "note-failures",
    buildEnd: (error) => void (hasFailed = error !== undefined),
    renderError: () => void (hasFailed = true),
  };
  const server = await createServer({
    ...configOf(flags),
    server: serverOptions(flags),
    forceOptimizeDeps: flags.force,
    plugins: [failures],
  });
  await server.listen().catch((error) => cannotListen(error, flags));
  server.config.logger.info("Bundling the page…");
  // Print the URL only after bundling: Vite's waiting page is animated, and takes CPU from the bundler. After a
  // failure, the page shows the error.
  const bundle = server.environments.client.bundledDev;
  while (bundle?.hasBuildOutput === false && !hasFailed) await setTimeout(BUNDLE_CHECK_MS);
  server.printUrls();
  explainOtherPort(server.httpServer?.address(), flags.port);
  // A job that reads the terminal from the background is suspended, and the page would stop loading.
  if (!Deno.stdin.isTerminal() || isInBackground()) return;
  // This comes first, because the job may be suspended as soon as the shortcuts are printed.
  if (Deno.build.os !== "windows") {
    process.on("SIGCONT", () => isInBackground() ? process.stdin.pause() : process.stdin.resume());
  }
  server.bindCLIShortcuts({ print: true });
}

/** ps marks the foreground job with a plus sign. */
function isInBackground(): boolean {
  const { status, stdout } = spawnSync("ps", ["-o", "stat=", "-p", String(Deno.pid)], { encoding: "utf8" });
  return status === 0 && !stdout.includes("+");
}

async function serveBuild({ flags }: ArgumentsOf<typeof PREVIEW>): Promise<void> {
  await pointToRunningSite(flags);
  const site = await siteToPreview(resolve(pathOf("web"), flags.outDir));
  // Vite reads each file when it is requested, so it gets a copy that no build replaces.
  const outDir = privateFolder();
  writeSite(outDir, withCommand(site, IN_CLONE));
  const server = await preview({ ...configOf(flags), preview: serverOptions(flags), build: { outDir } })
    .catch((error) => cannotListen(error, flags));
  server.printUrls();
  explainOtherPort(server.httpServer.address(), flags.port);
}

/** Ends this process if Flotilla is already served on the port. */
async function pointToRunningSite(
  { port, host, base, strictPort, open, "no-open": noOpen }: ServerFlags,
): Promise<void> {
  const url = strictPort ? null : await flotillaAt({ host, port, base });
  if (url === null) return;
  console.log(alreadyRunningText(url));
  if (open !== null && open !== "false" && !noOpen) {
    openBrowser(open === "true" ? url : new URL(open, url).href);
  }
  process.exit(0);
}

function explainOtherPort(address: AddressInfo | string | null | undefined, wanted: number): void {
  const port = typeof address === "object" ? address?.port : undefined;
  if (wanted !== 0 && port !== undefined && port !== wanted) console.log(otherPortText(wanted, port));
}

/** The last build, whatever its flags were. */
async function siteToPreview(outDir: string): Promise<Site> {
  const site = await readFinishedBuild(outDir);
  if (site !== null) return site;
  if (outDir === SITE) return requireSite();
  fail(`there is no build in ${outDir}; run ./flotilla build with that --outDir first`);
}

async function readFinishedBuild(outDir: string): Promise<Site | null> {
  using _lock = await lockSite();
  // An interrupted build leaves the public files without the page.
  return existsSync(resolve(outDir, "index.html")) ? readSite(outDir) : null;
}

async function buildSite({ flags }: ArgumentsOf<typeof BUILD>): Promise<void> {
  requireWritable(resolve(pathOf("web"), flags.outDir));
  // Other commands must not take a build with special settings for theirs.
  const isStandard = args.length === 0 && (process.env.NODE_ENV ?? "production") === "production";
  using _lock = await lockSite();
  const record = beginSiteBuild();
  await buildWith(flags);
  if (isStandard && canStoreSite()) record();
  if (!flags.watch) process.exit(0);
}

function requireWritable(outDir: string): void {
  if (isWritable(outDir)) return;
  const remedy = "run ./flotilla to serve the site, or ./flotilla site DIR to write it to another folder";
  fail(`cannot write to ${outDir}; ${remedy}`);
}

async function refreshSite(): Promise<void> {
  if (!canStoreSite()) {
    fail("this command cannot show the page, because the clone is read-only and its site is not up to date");
  }
  await currentSite(buildQuietly);
  process.exit(0);
}

async function supplySite(): Promise<void> {
  const site = await currentSite(buildQuietly);
  process.stdout.write(`\n${encodeSite(site)}`, () => process.exit(0));
}

function buildQuietly(): Promise<Site> {
  const config = configOf({ base: null, mode: null, logLevel: "error" });
  return buildInMemory(config).catch(cannotBuild);
}

async function buildWith(flags: ArgumentsOf<typeof BUILD>["flags"]): Promise<void> {
  const { outDir, sourcemap, minify, watch } = flags;
  await build({
    ...configOf(flags),
    build: { outDir, sourcemap: orBoolean(sourcemap), minify: minify === "true", watch: watch ? {} : null },
  }).catch(cannotBuild);
}

function configOf(flags: { base: string | null; mode: string | null; logLevel: LogLevel }): InlineConfig {
  if (flags.mode === "local") fail('Vite reserves the mode "local"');
  return {
    configLoader: "native",
    clearScreen: false,
    logLevel: flags.logLevel,
    base: flags.base ?? undefined,
    mode: flags.mode ?? undefined,
  };
}

function serverOptions({ port, strictPort, host, open, cors, "no-open": noOpen }: ServerFlags) {
  return { port, strictPort, cors, host: orBoolean(host), open: !noOpen && orBoolean(open ?? "false") };
}

function orBoolean<Word extends string>(word: Word) {
  return word === "true" || (word !== "false" && word as Exclude<Word, "true" | "false">);
}

function cannotBuild(error: Error): never {
  fail(`the site could not be built: ${error.message}`);
}

function cannotListen(error: Error, { port, host }: ServerFlags): never {
  fail(listenProblem(error, port, host));
}

function fail(problem: string): never {
  console.error(`flotilla: ${problem}`);
  process.exit(1);
}
