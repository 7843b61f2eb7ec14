// The advice for a command that was mistyped, or changed on its way from a web page.

import assert from "node:assert/strict";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import { readInitialCluster } from "#core/etcd/flags/initial_cluster.ts";

const PEER_URL = "http://127.0.0.1:2380";

const list = (between: string, name = "n0") =>
  `--initial-cluster=${name}=http://127.0.0.1:2390${between}n1=${PEER_URL}`;

Deno.test("the advice for a refused start fits the input", () => {
  const cases: [string[], RegExp, Record<string, string>?][] = [
    [[list(", ")], /which has " n1"; remove the space/],
    [list(", ").split(" "), /remove the space next to the comma/],
    [[list("，")], /replace "，" \(U\+FF0C\) with the ASCII ","/],
    [[list(";")], /separate the members with commas/],
    [[list(",\u200b")], /remove the invisible character \\u200b/],
    [[list(",", "n1")], /make the two agree; if two members are called n1/],
    [["--client-cert-auth", "true"], /write --client-cert-auth=true/],
    [["—debug"], /replace "—" .* "--"/],
    [[], /invalid value "new\\r".*Windows line ending/, { ETCD_INITIAL_CLUSTER_STATE: "new\r" }],
  ];

  for (const [flags, advice, env = {}] of cases) {
    const argv = ["--name=n1", `--initial-advertise-peer-urls=${PEER_URL}`, ...flags];
    const config = parseCommandLine(argv, new Map(Object.entries(env)));
    const read = config.kind === "config" ? readInitialCluster(config) : config;

    assert(read.kind === "errors", flags.join(" "));
    assert.match(read.errors.join("\n"), advice);
  }
});
