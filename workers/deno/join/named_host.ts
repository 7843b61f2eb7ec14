// Where a member listens if --host or --join advertises it under a name: at that name's addresses on this machine,
// and on no other network.

import { lookup } from "node:dns/promises";
import { FLOTILLA } from "#core/base/command_name.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { addressOf, hostIn, isLoopback, portIn, urlOf } from "#core/etcd/flags/urls.ts";
import { isAddress } from "#core/etcd/flags/member_flags.ts";
import { flagsOf, flagText } from "#core/etcd/join/remembered.ts";
import { readAddress, type Shorthand, type UrlFlags } from "#core/etcd/join/shorthand.ts";
import type { StartRecord } from "../restart/start_file.ts";
import { canBind, ownAddressAdvice } from "./own_address.ts";

const PAIRS = [
  ["listen-client-urls", "advertise-client-urls"],
  ["listen-peer-urls", "initial-advertise-peer-urls"],
] as const;

/**
 * @param urls as `urlFlagsFor` gives them.
 * @param earlier the record of the member's last start, if it had one.
 */
export async function withNamesBound(
  urls: UrlFlags,
  shorthand: Shorthand,
  earlier: StartRecord | null,
): Promise<UrlFlags | Refusal> {
  const chosen = PAIRS.filter(([listen]) =>
    !shorthand.given.has(listen) && hostIn(urls[listen]) === "0.0.0.0"
  );
  const bound = { ...urls };
  for (const [listen, advertise] of chosen) {
    const name = urls[advertise].split(",").map(hostIn).find((host) => !isAddress(host));
    if (name === undefined || listenedEverywhereAs(name, earlier)) continue;
    const found = (await lookup(name, { all: true }).catch(() => [])).map(({ address }) => address);
    const own = found.filter(canBind);
    if (own.every(isLoopback) && !name.endsWith(".localhost")) {
      const flags = chosen.map(([flag]) => `--${flag}=${urls[flag]}`);
      return refusalOfName(name, { found, command: commandWith(shorthand, flags) });
    }
    // Clients on this machine still expect loopback.
    const needsLoopback = listen === "listen-client-urls" || own.length === 0;
    const hosts = new Set([...own, ...(needsLoopback ? ["127.0.0.1"] : [])]);
    bound[listen] = [...hosts].map((host) => urlOf(host, portIn(urls[listen]))).join();
  }
  return bound;
}

/** Other machines may rely on the addresses that such a member had. */
function listenedEverywhereAs(name: string, earlier: StartRecord | null): boolean {
  if (!earlier?.listensEverywhere || PAIRS.some(([listen]) => listen in earlier.flags)) return false;
  const advertised = [...earlier.clientUrls, ...earlier.peerUrls].map(hostIn);
  return advertised.includes(name) || readAddress(earlier.flags.host ?? "")?.host === name;
}

function refusalOfName(
  name: string,
  { found, command }: { readonly found: readonly string[]; readonly command: string },
): Refusal {
  const list = [...new Set(found)].join(", ");
  const why = found.length === 0
    ? "cannot be resolved"
    : found.every(isLoopback)
    ? `is ${list} here, which only this machine can reach`
    : `is ${list}, which is not an address of this machine`;
  return refusal(
    `the name ${name} ${why}`,
    `${ownAddressAdvice()}. To listen on every network under that name, run:\n  ${command}`,
  );
}

function commandWith({ join, host, rest }: Shorthand, listenFlags: readonly string[]): string {
  const own = host && (host.port === null ? host.host : addressOf(urlOf(host.host, host.port)));
  return [
    `${FLOTILLA} member`,
    ...(join.length > 0 ? [`--join ${shellWord(join.map(addressOf).join())}`] : []),
    ...(own === null ? [] : [`--host ${shellWord(own)}`]),
    flagText(flagsOf([...rest, ...listenFlags])),
  ].join(" ");
}
