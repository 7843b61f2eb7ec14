// Looks in the prose for signs that an address or a name does not lead where the settings assume.

import { CannotTell } from "../cannot_tell.ts";
import { type Hosts, isLocal, resolved } from "../member/hosts.ts";
import { isolatedContainer, type Member, URL_FLAGS } from "../member/member.ts";
import { listenersOf } from "../member/refusals.ts";
import type { Surroundings } from "../paste/surroundings.ts";
import { startOf } from "../paste/traced.ts";

const IPV4 = /(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?!\w|\.\d)/g;
/** Such as "public IP", "behind NAT" or "公网". */
const TRANSLATED_ADDRESS =
  /\b(?:EIP|elastic|floating|public|external)\b.{0,12}\b(?:IP|address)|\bNAT\b|公网|外网|弹性/i;
/** A line of `ip addr` or `ifconfig`. */
const INTERFACE = /\binet (?:addr:)?\d/;
/** A netmask, a network or a broadcast address. */
const NO_MACHINE = /^255\.|\.(?:0|255)$/;

/** @throws CannotTell if an address to listen on may not be the machine's own. */
export function requireOwnAddresses(
  members: readonly Member[],
  { remarks }: Surroundings,
  hosts: Hosts,
): void {
  const listeners = members.filter((member) => !isolatedContainer(member)).flatMap(listenersOf);
  const bound = listeners.map(({ url }) => url.host).filter((host) => !isLocal(host));
  if (bound.length === 0) return;
  const used = new Set(members.flatMap((member) => [
    ...[...member.settings.values()].flatMap(({ value }) => addressesIn(value.text)),
    ...hostsIn(member).map((host) => resolved(host, hosts)),
  ]));
  const interfaces = remarks.filter(({ text }) => INTERFACE.test(text)).flatMap(({ text }) =>
    addressesIn(text)
  );
  const isOnInterface = bound.some((host) => interfaces.includes(host));
  for (const remark of remarks) {
    const addresses = addressesIn(remark.text);
    const own = bound.find((host) => addresses.includes(host));
    const others = addresses.filter((one) => !used.has(one) && !isLocal(one) && !NO_MACHINE.test(one));
    // Another host's address is harmless. A second address for a member's machine is not.
    const isOneOfTwo = own !== undefined && others.length > 0 && new Set(addresses).size === 2;
    const isOtherInterface = INTERFACE.test(remark.text) && others.length > 0 && !isOnInterface;
    if (isOneOfTwo || isOtherInterface || TRANSLATED_ADDRESS.test(remark.text)) {
      throw new CannotTell("address", own ?? bound[0], startOf(remark));
    }
  }
}

/** @throws CannotTell if the paste gives several addresses for a name that a member uses. */
export function requireOneAddressEach(
  members: readonly Member[],
  surroundings: Surroundings,
  hosts: Hosts,
): void {
  const used = new Set(members.flatMap(hostsIn));
  const unclear = surroundings.hosts.findLast(({ name }) =>
    name !== "localhost" && used.has(name) && !hosts.has(name)
  );
  if (unclear) throw new CannotTell("resolve", unclear.name, unclear.at);
}

function addressesIn(text: string): string[] {
  return text.match(IPV4) ?? [];
}

function hostsIn(member: Member): string[] {
  return [...member.listedUrls, ...URL_FLAGS.flatMap((flag) => member.urls[flag])].map(({ host }) => host);
}
