// Finds the other members by DNS SRV records. A member recognizes itself by its advertised peer URL.
//
//   _etcd-server-ssl._tcp.DOMAIN   peers at https://target:port
//   _etcd-server._tcp.DOMAIN       peers at http://target:port
//
// etcd 3.4 queries both names but fails when the first has no records. Here either is enough, as its manual
// describes. (pkg/srv/srv.go, embed.Config.GetDNSClusterNames)

import { lookup } from "node:dns/promises";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import { parseUrl } from "#core/etcd/flags/urls.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";

export interface DnsCluster {
  readonly kind: "cluster";
  /** In the format of --initial-cluster. Members without a known name are called 0, 1, 2, … */
  readonly initialCluster: string;
  /** This member's URLs in it; none when this member is missing. */
  readonly ownUrls: readonly string[];
}

/**
 * A name server instead of the system's, as "127.0.0.1:5300", for testing records before they are public. It
 * is used only for SRV records; connections resolve names by the system.
 */
export const NAME_SERVER_VARIABLE = "FLOTILLA_NAME_SERVER";

export async function findByDns(
  config: MemberConfig,
  dns: { readonly domain: string; readonly serviceName: string },
): Promise<DnsCluster | Refusal> {
  const resolver = nameServer();
  if (resolver.kind === "refused") return resolver;
  const suffix = dns.serviceName === "" ? "" : `-${dns.serviceName}`;
  const own = new Set<string>();
  for (const url of config.advertisePeerUrls) {
    for (const place of await resolveHostPorts(url, resolver)) own.add(place);
  }
  const entries: string[] = [], ownUrls: string[] = [], errors: string[] = [];
  let nameless = 0;
  const services = [["etcd-server-ssl", "https"], ["etcd-server", "http"]] as const;
  const answers = await Promise.all(
    services.map(([service]) => querySrv(`_${service}${suffix}._tcp.${dns.domain}`, resolver)),
  );
  for (const [i, [service, scheme]] of services.entries()) {
    const records = answers[i]!;
    if (typeof records === "string") {
      errors.push(`error querying DNS SRV records for _${service}${suffix} ${records}`);
      continue;
    }
    for (const { target, port } of records) {
      const url = `${scheme}://${target.replace(/\.$/, "")}:${port}`;
      const isSelf = (await resolveHostPorts(url, resolver)).some((place) => own.has(place));
      if (isSelf) ownUrls.push(url);
      entries.push(`${isSelf ? config.name : nameless++}=${url}`);
    }
  }
  if (entries.length === 0) {
    return refusal(
      `couldn't resolve during SRV discovery (${errors.join("; ")})`,
      `let _etcd-server._tcp.${dns.domain} have an SRV record for each member, or list them in --initial-cluster`,
    );
  }
  return { kind: "cluster", initialCluster: entries.join(","), ownUrls };
}

/** The client URLs from the records _etcd-client-ssl._tcp and _etcd-client._tcp of a domain. */
export async function findClientUrls(
  { domain, serviceName }: { readonly domain: string; readonly serviceName: string },
): Promise<readonly string[] | { readonly why: string }> {
  const resolver = nameServer();
  if (resolver.kind === "refused") return { why: `${resolver.message}; ${resolver.remedy}` };
  const suffix = serviceName === "" ? "" : `-${serviceName}`;
  const services = [["etcd-client-ssl", "https"], ["etcd-client", "http"]] as const;
  const answers = await Promise.all(services.map(async ([service, scheme]) => {
    const records = await querySrv(`_${service}${suffix}._tcp.${domain}`, resolver);
    if (typeof records === "string") return records;
    return records.map(({ target, port }) => `${scheme}://${target.replace(/\.$/, "")}:${port}`);
  }));
  const errors = answers.filter((answer) => typeof answer === "string");
  if (errors.length < answers.length) {
    return answers.flatMap((answer) => typeof answer === "string" ? [] : answer);
  }
  return { why: `no endpoints found for ${domain} (${errors.join("; ")}); name some with --endpoints` };
}

/** Timeout of a name server. */
const RESPONSE_MS_MAX = 5_000;

interface Resolver {
  readonly kind: "resolver";
  /** Null for the system's. */
  readonly nameServer: { readonly ipAddr: string; readonly port: number } | null;
}

function nameServer(): Resolver | Refusal {
  const text = Deno.env.get(NAME_SERVER_VARIABLE) ?? "";
  if (text === "") return { kind: "resolver", nameServer: null };
  const [, ipAddr, port] = /^([0-9.]+):(\d{1,5})$/.exec(text) ?? [];
  if (ipAddr === undefined || port === undefined) {
    return refusal(`invalid value "${text}" for ${NAME_SERVER_VARIABLE}`, "write it as 127.0.0.1:53");
  }
  return { kind: "resolver", nameServer: { ipAddr, port: Number(port) } };
}

/** In order of priority, or the reason why there are none, with Go's text. */
async function querySrv(name: string, { nameServer }: Resolver): Promise<Deno.SrvRecord[] | string> {
  try {
    const found = await Deno.resolveDns(name, "SRV", {
      ...(nameServer === null ? {} : { nameServer }),
      signal: AbortSignal.timeout(RESPONSE_MS_MAX),
    });
    // The target "." says that there is no such service. (RFC 2782)
    const records = found.filter(({ target }) => target !== ".");
    if (records.length === 0) return `lookup ${name}: no such host`;
    return records.sort((a, b) => a.priority - b.priority || b.weight - a.weight);
  } catch (error) {
    const isSlow = error instanceof DOMException && error.name === "TimeoutError";
    const why = error instanceof Deno.errors.NotFound
      ? "no such host"
      : isSlow
      ? `no answer within ${RESPONSE_MS_MAX} ms`
      : errorText(error);
    return `lookup ${name}: ${why}`;
  }
}

/** "address:port" for every address of the URL's host; none when it cannot be resolved. */
async function resolveHostPorts(url: string, resolver: Resolver): Promise<string[]> {
  const endpoint = parseUrl(url);
  if ("why" in endpoint) return [];
  const { host, port } = endpoint;
  return (await addressesOf(host, resolver)).map((address) => `${address}:${port}`);
}

async function addressesOf(host: string, { nameServer }: Resolver): Promise<string[]> {
  if (/^[0-9.]+$/.test(host) || host.includes(":")) return [host];
  if (host === "localhost") return ["127.0.0.1"];
  try {
    if (nameServer !== null) {
      const options = { nameServer, signal: AbortSignal.timeout(RESPONSE_MS_MAX) };
      const ask = (type: "A" | "AAAA") => Deno.resolveDns(host, type, options).catch(() => []);
      return (await Promise.all([ask("A"), ask("AAAA")])).flat();
    }
    return (await lookup(host, { all: true })).map(({ address }) => address);
  } catch {
    return [];
  }
}
