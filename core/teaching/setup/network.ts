// Works out from the addresses which members share a machine, which ports they can open, and who can dial whom.

import { type Endpoint, overlap } from "../../etcd/flags/urls.ts";
import { isAddress } from "../../etcd/start/member_flags.ts";
import { CannotTell } from "./cannot_tell.ts";
import { type Fault, fault } from "./fault.ts";
import { ADVERTISE_PEER, LIST, LISTEN_PEER, type PastedMember } from "./member.ts";
import type { Container } from "./paste/launch.ts";
import { IPV4, type Surroundings } from "./paste/surroundings.ts";
import { startOf } from "./paste/traced.ts";
import { endpointsOf } from "./settings.ts";

export const LISTEN_FLAGS = [LISTEN_PEER, "listen-client-urls", "listen-metrics-urls"];
const ADVERTISE_FLAGS = [ADVERTISE_PEER, "advertise-client-urls"];
/** Docker gives containers addresses from this range unless it is told otherwise. */
const DOCKER_ADDRESS = /^172\.(?:1[7-9]|2\d|3[01])\./;
const TRANSLATED_ADDRESS =
  /\b(?:NAT|EIP|elastic|floating|public|external)\b.{0,12}\b(?:IP|address)|\bNAT\b|公网|外网|弹性/i;

export class Network {
  readonly #members: readonly PastedMember[];
  readonly #surroundings: Surroundings;
  /** The address or name of each member's machine; empty if it uses only loopback or its container's. */
  readonly #homes: ReadonlyMap<PastedMember, string>;

  constructor(members: readonly PastedMember[], surroundings: Surroundings) {
    this.#members = members;
    this.#surroundings = surroundings;
    this.#homes = new Map(members.map((member) => [member, this.#likeliestHome(member)]));
  }

  homeOf(member: PastedMember): string {
    return this.#homes.get(member)!;
  }

  /** The host that most of its URLs name, so that one URL copied from another member does not move it. */
  #likeliestHome(member: PastedMember): string {
    const lists = [
      member.listedUrls,
      ...[...ADVERTISE_FLAGS, ...LISTEN_FLAGS].map((flag) => member.urls(flag)),
    ];
    const hosts = lists.flatMap((urls) => [...new Set(urls.map(({ host }) => this.#resolved(host)))])
      .filter((host) => !isLocal(host) && this.#containerAt(host) === undefined);
    return [...Map.groupBy(hosts, (host) => host)].sort((a, b) => b[1].length - a[1].length)[0]?.[0] ?? "";
  }

  #resolved(host: string): string {
    return host === "localhost" ? "127.0.0.1" : this.#surroundings.addresses.get(host) ?? host.toLowerCase();
  }

  #containerAt(host: string): PastedMember | undefined {
    return this.#members.find((member) => hasHost(isolated(member), host));
  }

  shareMachine(one: PastedMember, other: PastedMember): boolean {
    const [a, b] = [one.launch, other.launch];
    if (one === other || (a.container?.project && a.container.project === b.container?.project)) return true;
    if (a.host && b.host && a.host !== b.host) return false;
    return this.homeOf(one) === this.homeOf(other);
  }

  #sharePorts(one: PastedMember, other: PastedMember): boolean {
    return one === other || (this.shareMachine(one, other) && !isolated(one) && !isolated(other));
  }

  /** etcd resolves names before it compares a member's URLs with its entry. (netutil.URLStringsEqual) */
  areSameUrls(listed: readonly Endpoint[], advertised: readonly Endpoint[], member: PastedMember): boolean {
    const isSame = (one: Endpoint, other: Endpoint) => {
      const hosts = [one, other].map(({ host }) => this.#resolved(host));
      if (one.scheme !== other.scheme || one.port !== other.port) return false;
      if (hosts[0] === hosts[1] || hosts.every((host) => hasHost(isolated(member), host))) return true;
      const isAnothers = hosts.some((host) =>
        this.#members.some((one) =>
          one !== member && (this.homeOf(one) === host || hasHost(isolated(one), host))
        )
      );
      const name = hosts.find((host) => !isAddress(host));
      if (name === undefined || isAnothers || hosts.some(isLocal)) return false;
      throw new CannotTell("resolve", name, member.places(ADVERTISE_PEER)[0]);
    };
    return listed.length === advertised.length &&
      listed.every((one) =>
        advertised.some(({ url }) => url === one.url) || advertised.some((other) => isSame(one, other))
      );
  }

  /** Why a member cannot open its ports while these others hold theirs. */
  bindFault(member: PastedMember, running: readonly PastedMember[]): Fault | null {
    const taken = running.filter((other) => this.#sharePorts(member, other)).flatMap((other) =>
      LISTEN_FLAGS.flatMap((flag) => other.urls(flag).map((url) => ({ url, owner: other, flag })))
    );
    for (const flag of LISTEN_FLAGS) {
      for (const url of member.urls(flag)) {
        const details = { flag, value: `${url.host}:${url.port}`, places: member.places(flag) };
        if (this.#isForeign(member, url.host, flag)) {
          return fault("foreignAddress", { ...details, log: "bind: cannot assign requested address" });
        }
        // One client port can serve both http and https.
        const holder = taken.find((one) =>
          overlap(one.url, url) &&
          !(one.owner === member && one.flag === flag && flag !== LISTEN_PEER && one.url.host === url.host)
        );
        if (holder !== undefined) {
          this.#requireOneMachine(member, holder.owner);
          // A copied file may be meant for another machine, where the error would be another.
          if (holder.owner !== member && holder.owner.name === member.name) {
            return fault("sameName", {
              flag: "name",
              value: member.name,
              places: member.places("name", flag),
            });
          }
          return fault("portInUse", {
            ...details,
            other: holder.owner.name,
            log: "bind: address already in use",
          });
        }
        taken.push({ url, owner: member, flag });
      }
    }
    return null;
  }

  /** Members without any address of their own share a machine only if they list each other there. */
  #requireOneMachine(member: PastedMember, other: PastedMember): void {
    const isStated = member === other || this.homeOf(member) !== "" ||
      /^(?:procfile|compose)$/.test(member.launch.form);
    if (!isStated && member.entries.size < 2) {
      throw new CannotTell("machines", member.name, member.launch.span.from);
    }
  }

  #isForeign(member: PastedMember, host: string, flag: string): boolean {
    const container = isolated(member), at = member.places(flag)[0];
    if (isLocal(this.#resolved(host)) || container?.addresses.includes(host)) return false;
    if (container) {
      const isPublished = container.ports.some(({ outer }) => outer > 0) && !DOCKER_ADDRESS.test(host);
      if (container.addresses.length > 0 || isPublished) return true;
      throw new CannotTell("address", host, at);
    }
    const home = this.homeOf(member);
    if (host === home) return false;
    const isAnothers = this.#members.some((other) =>
      !this.shareMachine(member, other) && this.homeOf(other) === host
    );
    const advertised = ADVERTISE_FLAGS.flatMap((one) => member.urls(one)).map((url) =>
      this.#resolved(url.host)
    );
    if (isAnothers) return true;
    if (advertised.includes(host) || advertised.some((one) => !isAddress(one))) return false;
    throw new CannotTell("address", host, at);
  }

  /** Why Docker does not create a member's container beside these others. */
  containerFault(member: PastedMember, created: readonly PastedMember[]): Fault | null {
    const own = member.launch.container;
    for (
      const other of created.filter((one) => own && one.launch.container && this.shareMachine(member, one))
    ) {
      const theirs = other.launch.container!;
      const port = isolated(member)?.ports.find(({ outer, host }) =>
        outer > 0 &&
        theirs.ports.some((one) => one.outer === outer && (one.host === host || !one.host || !host))
      );
      const value = port?.outer ?? own!.addresses.find((one) => theirs.addresses.includes(one)) ??
        (own!.name !== "" && own!.name === theirs.name ? own!.name : undefined);
      if (value === undefined) continue;
      const at = port?.at ?? member.launch.span.from;
      // Compose then starts only some of its services, and separate commands may be for separate machines.
      if (port === undefined || (!own!.project && this.homeOf(member) === "")) {
        throw new CannotTell("machines", member.name, at);
      }
      return fault("container", { value: `${value}`, other: other.name, places: [at] });
    }
    return null;
  }

  /** The member among `running` that has this member's data directory open. */
  dataHolder(member: PastedMember, running: readonly PastedMember[]): PastedMember | undefined {
    const path = dataPathOf(member);
    const holder = running.find((other) =>
      path !== null && this.shareMachine(member, other) && dataPathOf(other) === path
    );
    if (holder === undefined) return undefined;
    this.#requireOneMachine(member, holder);
    // Commands in separate terminals may run in separate folders.
    if (!path!.startsWith("/") && !/^(?:procfile|compose)$/.test(member.launch.form)) {
      throw new CannotTell("setting", "data-dir", member.places("data-dir")[0]);
    }
    return holder;
  }

  /** Null if `caller` reaches `target` at one of the URLs that the list gives it. */
  dialFault(caller: PastedMember, target: PastedMember): Fault | null {
    const faults = target.listedUrls.map((url) => this.#dial(caller, target, url));
    return faults.includes(null) ? null : faults[0] ?? null;
  }

  #dial(caller: PastedMember, target: PastedMember, url: Endpoint): Fault | null {
    const host = this.#resolved(url.host), container = isolated(target);
    const details = { value: url.url, places: target.places(ADVERTISE_PEER, LIST), flag: ADVERTISE_PEER };
    let { port } = url;
    if (isLocal(host) && (isolated(caller) || !this.shareMachine(caller, target))) {
      return fault("loopbackUrl", details);
    }
    if (container && hasHost(container, host)) {
      if (!this.#sharesNetwork(caller, target, host)) return fault("noRoute", details);
    } else if (container) {
      const published = container.ports.find((one) =>
        one.outer === port && (isLocal(host) || !one.host.startsWith("127."))
      );
      if (
        published === undefined &&
        (!isAddress(host) || (DOCKER_ADDRESS.test(host) && container.addresses.length === 0))
      ) {
        throw new CannotTell(isAddress(host) ? "address" : "resolve", host, details.places[0]);
      }
      if (published === undefined && container.addresses.length > 0) return fault("noRoute", details);
      if (published === undefined) {
        return fault("notPublished", {
          value: `${port}`,
          places: [container.ports[0]?.at ?? target.launch.span.from],
        });
      }
      if (!isAddress(host) && !host.includes(".")) throw new CannotTell("resolve", host, details.places[0]);
      port = published.inner;
    }
    const isHeard = target.urls(LISTEN_PEER).some((listener) => {
      const bound = this.#resolved(listener.host);
      if (listener.port !== port || listener.scheme !== url.scheme) return false;
      if (
        isWildcard(bound) || (!container && (bound === host || (isWildcard(host) && bound === "127.0.0.1")))
      ) return true;
      if (isLocal(bound) || (isLocal(host) && !container)) return false;
      if (container || !isAddress(host)) return true;
      throw new CannotTell("address", host, details.places[0]);
    });
    if (isHeard && url.scheme === "https") requireTrust(caller, target);
    const listening = {
      flag: LISTEN_PEER,
      other: target.text(LISTEN_PEER),
      places: target.places(LISTEN_PEER),
    };
    return isHeard ? null : fault("notListening", { ...details, ...listening });
  }

  #sharesNetwork(caller: PastedMember, target: PastedMember, host: string): boolean {
    const [from, to] = [isolated(caller), isolated(target)!];
    // An overlay or external network, or the machines' own DNS, may connect containers that were started apart.
    if (!from || from.project !== to.project || !this.shareMachine(caller, target)) {
      throw new CannotTell("resolve", host, target.places(ADVERTISE_PEER)[0]);
    }
    const shared = to.networks.filter((network) => from.networks.includes(network));
    if (shared.every((network) => network === "bridge") && to.ports.some(({ outer }) => outer > 0)) {
      throw new CannotTell("resolve", host, target.places(ADVERTISE_PEER)[0]);
    }
    return shared.some((network) => network !== "bridge");
  }

  /** @throws CannotTell if the prose suggests that an address to listen on is not the machine's own. */
  requireOwnAddresses(): void {
    const bound = this.#members.flatMap((member) =>
      LISTEN_FLAGS.flatMap((flag) =>
        member.urls(flag).filter(({ host }) => !isLocal(host) && !isolated(member))
      )
    );
    if (bound.length === 0) return;
    const used = new Set(this.#members.flatMap((member) => [
      ...[...member.settings.values()].flatMap(({ value }) => value.text.match(IPV4) ?? []),
      ...endpointsOf([...member.entries.values()].join()).map(({ host }) => this.#resolved(host)),
    ]));
    for (const remark of this.#surroundings.remarks) {
      const addresses: readonly string[] = remark.text.match(IPV4) ?? [];
      const hasOther = addresses.some((one) =>
        !used.has(one) && !isLocal(one) && !/^255\.|\.(?:0|255)$/.test(one)
      );
      if (!hasOther && !TRANSLATED_ADDRESS.test(remark.text)) continue;
      const { host } = bound.find((url) => addresses.includes(url.host)) ?? bound[0]!;
      throw new CannotTell("address", host, startOf(remark));
    }
  }
}

/** The container of a member that has a network of its own. */
export function isolated({ launch: { container } }: PastedMember): Container | undefined {
  return container?.networks.includes("host") ? undefined : container;
}

function hasHost(container: Container | undefined, host: string): boolean {
  return container !== undefined &&
    [...container.names, ...container.addresses].some((one) => one.toLowerCase() === host);
}

function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "::";
}

/** Dialling such a host reaches the caller's own machine. */
export function isLocal(host: string): boolean {
  return isWildcard(host) || host.startsWith("127.") || host === "::1" || host === "localhost";
}

/** Null for a directory inside a container. */
function dataPathOf(member: PastedMember): string | null {
  const path = (member.text("data-dir") || `${member.name}.etcd`).replace(/\/$/, ""),
    { container } = member.launch;
  if (container === undefined) return path;
  const volume = container.volumes.find(({ target }) => `${path}/`.startsWith(target.replace(/\/?$/, "/")));
  return volume?.source ? volume.source + path.slice(volume.target.replace(/\/$/, "").length) : null;
}

/** Peers accept each other if both make their own certificates and check none, or if both have an authority. */
function requireTrust(...members: readonly PastedMember[]): void {
  const has = (member: PastedMember, file: string) => member.text(`peer-${file}-file`) !== "";
  const areSigned = members.every((one) => has(one, "cert") && has(one, "trusted-ca"));
  const areSelfSigned = members.every((one) =>
    one.isOn("peer-auto-tls") && !has(one, "cert") && !has(one, "trusted-ca") &&
    !one.isOn("peer-client-cert-auth")
  );
  if (areSigned || areSelfSigned) return;
  throw new CannotTell(
    "certificates",
    members[1]!.name,
    members[1]!.places("peer-cert-file", "peer-auto-tls")[0],
  );
}
