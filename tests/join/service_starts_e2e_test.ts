// A service gets exactly its present settings. Seeded sequences of starts add, change and delete flags, variables and
// configuration files. After each start, Flotilla and etcd must show a client the same ports, TLS and limits.

import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { Prng } from "#core/base/prng.ts";
import { envNameOf } from "#core/etcd/flags/flag_table.ts";
import { type MemberProcess, taskArguments } from "#workers/tools/local_members/member_process.ts";
import { REFERENCE_ETCD, referenceTest } from "../run/reference_etcd.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import type { Bench } from "../support/tools.ts";
import { Authority } from "../tcp/credentials/certificates.ts";
import { privateCases } from "./private_cases.ts";

type Settings = Record<string, string>;

/** A setting, or several that only work together. */
interface Choice {
  readonly settings: Settings;
  readonly source: "flag" | "variable";
}

const PORTS = [2379, 2380, 2381, 2479, 2480];
/** The second one reaches only a port that is open on every address. */
const HOSTS = ["127.0.0.1", "127.0.0.2"];
const ORIGIN = "http://listed.example:8080";
const PROBES = {
  largeValue: ["kv/put", { key: "YQ==", value: btoa("v".repeat(5_000)) }],
  threeOperations: ["kv/txn", { success: Array(3).fill({ request_range: { key: "YQ==" } }) }],
} as const;

function optionsWith({ cert, key }: { cert: string; key: string }): Settings[][] {
  const clients = (url: string) => ({ "listen-client-urls": url, "advertise-client-urls": url });
  return [
    [
      clients("http://0.0.0.0:2379"),
      clients("http://127.0.0.1:2479"),
      { ...clients("https://127.0.0.1:2379"), "cert-file": cert, "key-file": key },
    ],
    [{ "listen-peer-urls": "http://0.0.0.0:2380" }, { "listen-peer-urls": "http://127.0.0.1:2480" }],
    [{ "listen-metrics-urls": "http://0.0.0.0:2381" }, { "listen-metrics-urls": "http://127.0.0.1:2381" }],
    [{ "max-request-bytes": "2000" }, { "max-request-bytes": "20000" }],
    [{ "max-txn-ops": "2" }],
    [{ cors: ORIGIN }],
    [{ "host-whitelist": HOSTS.join() }],
  ];
}

/** Each start changes some options. Every third has none of the URL flags, as after a reset to the defaults. */
function* startsOf(prng: Prng, options: Settings[][], count: number) {
  const chosen: (Choice | null)[] = options.map(() => null);
  for (let number = 0; number < count; number++) {
    for (const [at, values] of options.entries()) {
      const choice = { settings: prng.pick(values), source: prng.pick(["flag", "variable"] as const) };
      chosen[at] = prng.pick([chosen[at]!, choice, null]);
    }
    if (number % 3 === 2) chosen.fill(null, 0, 2);
    yield { choices: chosen.filter((one) => one !== null), usesFile: prng.below(4) === 0 };
  }
}

function start(bench: Bench, program: string[], folder: string, { choices, usesFile }): MemberProcess {
  const from = (source: string): Settings =>
    Object.assign({}, ...choices.filter((one) => one.source === source).map(({ settings }) => settings));
  const flags = Object.entries(from("flag")).map(([name, value]) => `--${name}=${value}`);
  const env = Object.fromEntries(
    Object.entries(from("variable")).map(([name, one]) => [envNameOf(name), one]),
  );
  Deno.mkdirSync(folder, { recursive: true });
  if (!usesFile) return bench.run("env", ["-C", folder, ...program, ...flags], env);
  // The variables stay set, and must be ignored.
  Deno.writeTextFileSync(`${folder}/etcd.yml`, yamlOf(from("flag")));
  return bench.run("env", ["-C", folder, ...program, "--config-file=etcd.yml"], env);
}

function yamlOf({ "cert-file": cert, "key-file": key, ...plain }: Settings): string {
  const lines = Object.entries({ name: "default", ...plain }).map(([name, value]) => `${name}: ${value}`);
  if (cert) lines.push("client-transport-security:", `  cert-file: ${cert}`, `  key-file: ${key}`);
  return lines.join("\n") + "\n";
}

/** Null if nothing there speaks that scheme. */
async function ask(url: string, headers: Settings = {}, body?: object): Promise<http.IncomingMessage | null> {
  const options = { method: body ? "POST" : "GET", headers, agent: false, rejectUnauthorized: false };
  const request = (url.startsWith("https") ? https : http).request(url, options).on("error", () => {});
  const [response = null] = await once(request.end(body && JSON.stringify(body)), "response").catch(() => []);
  await response?.toArray();
  return response;
}

/** What a client can find out. */
async function observe(): Promise<Record<string, unknown>> {
  const seen: Record<string, unknown> = {};
  for (
    const url of PORTS.flatMap((port) =>
      HOSTS.flatMap((host) => ["http", "https"].map((scheme) => `${scheme}://${host}:${port}`))
    )
  ) {
    const response = await ask(url + (url.endsWith("2381") ? "/metrics" : "/version"));
    if (response?.statusCode === 200) seen[url] = "open";
  }
  const client = Object.keys(seen).find((url) => url.endsWith("79"))!;
  for (const [name, [path, body]] of Object.entries(PROBES)) {
    seen[name] = (await ask(`${client}/v3/${path}`, {}, body))?.statusCode;
  }
  // Both admit a page on localhost unless --cors is given. Only etcd admits other sites by default.
  const fromPage = await ask(`${client}/version`, { origin: "http://localhost:3000" });
  seen.admitsLocalPage = fromPage?.headers["access-control-allow-origin"] !== undefined;
  if (client.startsWith("http:")) {
    seen.otherHost = (await ask(`${client}/version`, { host: "other.example" }))?.statusCode;
  }
  return seen;
}

async function compare(bench: Bench, seed: number): Promise<void> {
  const certificate = await (await Authority.create(bench.root, "ca")).sign("member");
  const programs = { etcd: [REFERENCE_ETCD], flotilla: [Deno.execPath(), ...taskArguments()] };
  const history: unknown[] = [];
  for (const next of startsOf(new Prng(seed), optionsWith(certificate), IS_LONG_FORM ? 18 : 6)) {
    history.push(next);
    const seen = [];
    for (const [name, program] of Object.entries(programs)) {
      const server = start(bench, program, `${bench.root}/${name}`, next);
      await server.printed(/published (\{Name:|local member)/);
      await server.printed(/serving (insecure )?client (requests|traffic)/);
      seen.push(await observe());
      await server.kill("SIGTERM");
    }
    const context = JSON.stringify({ history, seen }, null, 1);
    assert.deepEqual(seen[1], seen[0], context);
  }
}

const SEEDS = IS_LONG_FORM ? [2, 3, 4, 5] : [1];

await privateCases(
  import.meta,
  Object.fromEntries(SEEDS.map((seed) => [
    `a sequence of service starts agrees with etcd's, seed ${seed}`,
    (bench: Bench) => compare(bench, seed),
  ])),
  referenceTest,
);
