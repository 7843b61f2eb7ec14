// A simulated `kubectl`, for incidents whose clients act as a Kubernetes control plane. Each write is a pod,
// which is Pending until it reaches the scheduler's watch cache.

import {
  fail,
  type Options,
  print,
  printLines,
  type ProgramCall,
  type ProgramRun,
  readOptions,
  table,
} from "./program.ts";

interface Pod {
  readonly name: string;
  readonly phase: "Running" | "Pending";
  readonly node: string;
}

const AS_SERVICE =
  "the control plane runs on control as the service app: use systemctl and journalctl -u app there";
const FIXED: readonly (readonly [kinds: RegExp, rows: readonly (readonly string[])[]])[] = [
  [/^(no|nodes?)$/, [["NAME", "STATUS"], ["worker1", "Ready"], ["worker2", "Ready"]]],
  [/^(ns|namespaces?)$/, [["NAME", "STATUS"], ["kube-system", "Active"], ["shop", "Active"]]],
  [/^(cs|componentstatus(es)?)$/, [
    ["NAME", "STATUS"],
    ["scheduler", "Healthy"],
    ["controller-manager", "Healthy"],
    ["etcd-0", "Healthy"],
  ]],
];

export function* kubectl({ world: { clients, site }, args }: ProgramCall): ProgramRun {
  if (clients === null || !clients.prefix.startsWith("/registry/")) {
    return yield* fail(
      "The connection to the server localhost:8080 was refused: no Kubernetes uses this etcd",
    );
  }
  if (!clients.isRunning) {
    return yield* fail(
      "The connection to the server control:6443 was refused - did you specify the right host or port?",
    );
  }
  const options = readOptions(args, "n namespace o output raw field-selector sort-by l");
  const [verb = "", kind = "", name] = options.rest.flatMap((word) => word.split("/"));
  if (verb === "version") return yield* print("Client Version: v1.31.4\nServer Version: v1.31.4");
  if (verb === "cluster-info") {
    return yield* print("Kubernetes control plane is running at https://control:6443");
  }
  const isUp = site.members.some(({ leads, isServing }) => leads && isServing);
  if (options.has("raw")) return yield* getRaw(options.value("raw")!, isUp);
  if (!isUp) return yield* fail("Error from server: etcdserver: request timed out");
  const fixed = FIXED.find(([kinds]) => kinds.test(kind))?.[1];
  if (fixed !== undefined && verb === "get") return yield* show(fixed, options);
  if (options.value("n", "namespace") === "kube-system" || !["get", "describe"].includes(verb)) {
    return yield* fail(`error: this kubectl can get and describe the shop's pods; ${AS_SERVICE}`);
  }
  if (!/^(po|pods?|all)$/.test(kind)) {
    return yield* fail(
      `No resources found${options.has("A", "all-namespaces") ? "" : " in shop namespace."}`,
      0,
    );
  }
  const pods = [...site.keysUnder(clients.prefix)].map((key): Pod => ({
    name: `job-${key.slice(clients.prefix.length)}`,
    ...clients.isInCache(key) ? { phase: "Running", node: "worker1" } : { phase: "Pending", node: "<none>" },
  })).filter((pod) => pod.name === (name ?? pod.name));
  if (pods.length === 0 && name !== undefined) {
    return yield* fail(`Error from server (NotFound): pods "${name}" not found`);
  }
  if (verb === "get") return yield* getPods(pods, options);
  yield* print(
    pods.map(({ name, node, phase }) =>
      table([["Name:", name], ["Node:", node], ["Status:", phase], ["Events:", "<none>"]])
    ).join("\n\n"),
  );
}

function getRaw(path: string, isUp: boolean): ProgramRun {
  const [, check] = /^\/(healthz|livez|readyz)\b/.exec(path) ?? [];
  if (check === undefined) {
    return fail("error: there are /healthz, /livez and /readyz; curl gets etcd's /metrics");
  }
  if (!isUp) return fail("[-]etcd failed: reason withheld");
  return print(path.includes("verbose") ? `[+]ping ok\n[+]etcd ok\n${check} check passed` : "ok");
}

function getPods(all: readonly Pod[], options: Options): ProgramRun {
  const [, not, wanted] = /status\.phase(!?)==?(\w+)/.exec(options.value("field-selector") ?? "") ?? [];
  const pods = all.filter(({ phase }) => wanted === undefined || (phase === wanted) === (not === ""));
  const output = options.value("o", "output") ?? "";
  if (output === "name") return printLines(pods.map(({ name }) => `pod/${name}`));
  if (output === "json") {
    const items = pods.map(({ name, phase }) => ({
      metadata: { name, namespace: "shop" },
      status: { phase },
    }));
    return print(JSON.stringify(options.rest.length > 2 ? items[0] ?? {} : { items }, null, 4));
  }
  if (!["", "wide"].includes(output)) {
    return fail("error: there are -o wide, name and json; jq picks from the last");
  }
  const rows = pods.map((
    { name, phase, node },
  ) => ["shop", name, phase === "Running" ? "1/1" : "0/1", phase, node]);
  const shown = (row: readonly string[]) =>
    row.slice(options.has("A", "all-namespaces") ? 0 : 1, output === "wide" ? 5 : 4);
  return show([["NAMESPACE", "NAME", "READY", "STATUS", "NODE"], ...rows].map(shown), options);
}

function show(rows: readonly (readonly string[])[], { has }: Options): ProgramRun {
  return printLines(table(rows).split("\n").slice(Number(has("no-headers"))));
}
