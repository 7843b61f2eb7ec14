// `flotilla discovery start`: a public discovery service on top of a running cluster.
//
//   flotilla discovery start --etcd http://127.0.0.1:2379 --host http://127.0.0.1:8087 --addr 127.0.0.1:8087
//   curl http://127.0.0.1:8087/new?size=3

import process from "node:process";
import { readPageLists } from "#core/etcd/flags/page_lists.ts";
import { parseUrl } from "#core/etcd/flags/urls.ts";
import { createDiscoveryService } from "./discovery_service.ts";
import { listenOn } from "../../deno/net/listen.ts";
import { Log } from "../../deno/process/log.ts";
import { waitForSignal } from "../../deno/process/signals.ts";
import { readEndpoints } from "../../deno/process/endpoints.ts";
import {
  fail,
  runSubcommand,
  type SubcommandFlag,
  type SubcommandFlags,
} from "../../deno/process/subcommand.ts";

const FLAGS: readonly SubcommandFlag[] = [
  {
    name: "etcd",
    default: "http://127.0.0.1:2379",
    help: "Client URLs of the cluster that stores the tokens.",
  },
  { name: "host", default: "", help: "Prefix of the discovery URLs (default: http:// and --addr)." },
  { name: "addr", default: "127.0.0.1:8087", help: "Address to listen on." },
  { name: "cors", default: "local", help: "Origins whose pages may use a token, as for a member." },
  { name: "host-whitelist", default: "local", help: "Host names that requests may use, as for a member." },
];

async function main(flags: SubcommandFlags): Promise<number> {
  const { etcd = "", host = "", addr = "" } = flags;
  const list = (name: string) => flags[name]!.split(",").map((item) => item.trim()).filter(Boolean);
  const etcdUrls = readEndpoints(etcd);
  if ("why" in etcdUrls) return fail(etcdUrls.why, 2);
  const address = parseUrl(`http://${addr}`);
  if ("why" in address) return fail(`--addr: ${address.why}; write it as 127.0.0.1:8087`, 2);
  const { pageListMistakes, ...pageFlags } = readPageLists(list);
  if (pageListMistakes.length > 0) return fail(pageListMistakes.map(({ text }) => text).join("; "), 2);
  const hostUrl = host === "" ? address.url : host;

  const log = new Log("info");
  const server = createDiscoveryService({ etcdUrls, hostUrl, log, ...pageFlags });
  const error = await listenOn(server, { endpoint: address, flag: "addr" });
  if (error !== null) return fail(`${error.message}; ${error.remedy}`, 1);
  log.info("discovery", `discovery serving on ${addr}, tokens in [${etcdUrls.join(" ")}]`);
  await waitForSignal(log);
  return 0;
}

const args = Deno.args.length === 0 ? ["start"] : Deno.args;
process.exit(await runSubcommand("discovery start", args, FLAGS, main));
