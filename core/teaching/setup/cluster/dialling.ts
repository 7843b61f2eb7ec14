// Decides whether one member reaches another at the URLs that the list gives it.

import type { Endpoint } from "#core/etcd/flags/urls.ts";
import { isAddress } from "#core/etcd/start/member_flags.ts";
import { CannotTell } from "../cannot_tell.ts";
import { type Fault, fault } from "../fault.ts";
import { hasHost, isLocal, isWildcard, resolved } from "../member/hosts.ts";
import {
  ADVERTISE_PEER,
  INITIAL_CLUSTER,
  isolatedContainer,
  isOn,
  isSet,
  LISTEN_PEER,
  type Member,
  placeOf,
  placesOf,
} from "../member/member.ts";
import { notListening } from "../member/own_entry.ts";
import { type Machines, shareMachine } from "./machines.ts";
import { DOCKER_ADDRESS } from "./ports.ts";

interface Call {
  readonly caller: Member;
  readonly target: Member;
  readonly url: Endpoint;
  /** The URL's host, resolved as far as the paste allows. */
  readonly host: string;
  readonly machines: Machines;
}

/** Null if `caller` reaches `target`. */
export function dialFault(caller: Member, target: Member, machines: Machines): Fault | null {
  const faults = target.listedUrls.map((url) =>
    callFault({ caller, target, url, host: resolved(url.host, machines.hosts), machines })
  );
  return faults.includes(null) ? null : faults[0] ?? null;
}

function callFault(call: Call): Fault | null {
  const { caller, target, url, host, machines } = call;
  const staysWithCaller = isLocal(host) &&
    (isolatedContainer(caller) || !shareMachine(caller, target, machines));
  if (staysWithCaller) return urlFault("loopbackUrl", call);
  const port = portReached(call);
  if (typeof port !== "number") return port;
  const isHeard = target.urls[LISTEN_PEER].some((listener) =>
    listener.port === port && listener.scheme === url.scheme && hears(listener, call)
  );
  if (!isHeard) return notListening(target, url);
  if (url.scheme === "https") requireTrust(call);
  return null;
}

function urlFault(kind: "loopbackUrl" | "noRoute", { target, url }: Call): Fault {
  return fault(kind, {
    flag: ADVERTISE_PEER,
    value: url.url,
    places: placesOf(target, ADVERTISE_PEER, INITIAL_CLUSTER),
  });
}

function cannotTell(kind: "address" | "resolve", { target, host }: Call): CannotTell {
  return new CannotTell(kind, host, placeOf(target, ADVERTISE_PEER, INITIAL_CLUSTER));
}

/** The port on which the call arrives at the member, or why it does not get into the member's container. */
function portReached(call: Call): number | Fault {
  const { target, url, host } = call;
  const container = isolatedContainer(target);
  if (container === undefined) return url.port;
  if (hasHost(container, host)) return sharesNetwork(call) ? url.port : urlFault("noRoute", call);
  const published = container.ports.find((one) =>
    one.outer === url.port && (isLocal(host) || !one.host.startsWith("127."))
  );
  const mayBeContainerName = !isAddress(host) && (published === undefined || !host.includes("."));
  if (mayBeContainerName) throw cannotTell("resolve", call);
  if (published !== undefined) return published.inner;
  if (container.addresses.length > 0) return urlFault("noRoute", call);
  if (DOCKER_ADDRESS.test(host)) throw cannotTell("address", call);
  const at = container.ports[0]?.at ?? target.launch.span.from;
  return fault("notPublished", { value: `${url.port}`, places: [at] });
}

function sharesNetwork(call: Call): boolean {
  const from = isolatedContainer(call.caller);
  const to = isolatedContainer(call.target)!;
  // An overlay or external network, or the machines' own DNS, may connect containers that were started apart.
  const areTogether = from?.project === to.project && shareMachine(call.caller, call.target, call.machines);
  if (!areTogether) throw cannotTell("resolve", call);
  const resolvesNames = to.networks.some((network) =>
    network !== "bridge" && from.networks.includes(network)
  );
  if (!resolvesNames && to.ports.some(({ outer }) => outer > 0)) throw cannotTell("resolve", call);
  return resolvesNames;
}

function hears(listener: Endpoint, call: Call): boolean {
  const { host } = call;
  const bound = resolved(listener.host, call.machines.hosts);
  if (isWildcard(bound)) return true;
  if (isolatedContainer(call.target)) return !isLocal(bound);
  if (bound === host || (isWildcard(host) && bound === "127.0.0.1")) return true;
  if (isLocal(bound) || isLocal(host)) return false;
  // A name is assumed to lead to its machine. One address may be translated to another.
  if (!isAddress(host)) return true;
  throw cannotTell("address", call);
}

/** Peers accept each other if both make their own certificates and check none, or if both have an authority. */
function requireTrust({ caller, target }: Call): void {
  const isSigned = (member: Member) =>
    isSet(member, "peer-cert-file") && isSet(member, "peer-trusted-ca-file");
  const isSelfSigned = (member: Member) =>
    isOn(member, "peer-auto-tls") && !isOn(member, "peer-client-cert-auth") &&
    !isSet(member, "peer-cert-file") && !isSet(member, "peer-trusted-ca-file");
  if ([caller, target].every(isSigned) || [caller, target].every(isSelfSigned)) return;
  throw new CannotTell("certificates", target.name, placeOf(target, "peer-cert-file", "peer-auto-tls"));
}
