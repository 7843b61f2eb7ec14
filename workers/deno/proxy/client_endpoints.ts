// Finds the endpoints for the gateway and the gRPC proxy, from --endpoints or from a domain's SRV records.
// (etcdmain/util.go: discoverEndpoints)

import { findClientUrls } from "../start/dns_discovery.ts";
import { readEndpoints } from "../process/endpoints.ts";
import { type SubcommandFlag, type SubcommandFlags } from "../process/subcommand.ts";

export const DISCOVERY_FLAGS: readonly SubcommandFlag[] = [
  { name: "discovery-srv", default: "", help: "Domain whose _etcd-client records name the members." },
  { name: "discovery-srv-name", default: "", help: "Suffix of the records' name." },
  {
    name: "insecure-discovery",
    default: false,
    help: "Takes members without TLS, too (_etcd-client beside _etcd-client-ssl).",
  },
];

/** @param scheme of endpoints that name none; see `readEndpoints`. */
export async function clientEndpoints(
  flags: SubcommandFlags,
  scheme: "http" | "https" | null = null,
): Promise<readonly string[] | { readonly why: string }> {
  const domain = flags["discovery-srv"]!;
  if (domain === "") return readEndpoints(flags["endpoints"]!, scheme);
  const found = await findClientUrls({ domain, serviceName: flags["discovery-srv-name"]! });
  if ("why" in found) return found;
  const isInsecure = flags["insecure-discovery"] !== "";
  const urls = found.filter((url) => isInsecure || url.startsWith("https:"));
  if (urls.length > 0) return urls;
  return { why: `${domain} names no member that speaks TLS; --insecure-discovery takes the others` };
}
