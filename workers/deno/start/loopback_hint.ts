// A tutorial for several machines names addresses that one laptop lacks. All of 127.0.0.0/8 is loopback, so each
// member can keep its ports at an address of its own there.

import { FLOTILLA } from "#core/base/command_name.ts";
import { type Reason, verbatim } from "#core/base/reason.ts";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import { isLoopback, isWildcardHost } from "#core/etcd/flags/urls.ts";
import { flagText, type FlagValues, withoutSecrets } from "#core/etcd/join/remembered.ts";
import { URL_FLAGS } from "#core/etcd/join/shorthand.ts";
import { REFUSE } from "#core/etcd/refusal_sentences.ts";
import { toldList } from "#core/etcd/story.ts";

const IPV4 = /^\d+(\.\d+){3}$/;
/** The host in "etcd0=http://10.0.1.10:2380". */
const HOST_IN_URL = /(?<=\/\/)[\d.]+(?=:)/g;

interface Attempt {
  readonly config: MemberConfig;
  /** Null if the command line lacks some of the settings. */
  readonly flags: FlagValues | null;
  readonly canBind: (host: string) => boolean;
}

/** Empty if this machine has one of the cluster's addresses: then it is meant to run a member. */
export function loopbackHint({ config, flags, canBind }: Attempt): Reason[] {
  const listedHosts = config.initialCluster.match(HOST_IN_URL) ?? [];
  const ownHosts = [...config.listenPeerUrls, ...config.listenClientUrls].map(({ host }) => host);
  const hosts = [...new Set([...listedHosts, ...ownHosts])]
    .filter((host) => IPV4.test(host) && !isLoopback(host) && !isWildcardHost(host));
  if (hosts.length === 0 || hosts.some(canBind)) return [];
  const standIns = standInsOf(hosts);
  const pairs = toldList([...standIns].map(([host, standIn]) => REFUSE.standIn(standIn, host)), "and");
  // The members of a tutorial all listen at 127.0.0.1:2379 too, which only one of them can have.
  const isFirst = config.initialCluster.includes(",") && ownHosts.includes(listedHosts[0]!);
  const shared = config.listenClientUrls.filter(({ host }) => !standIns.has(host)).map(({ url }) => url);
  const dropped = isFirst || shared.length === config.listenClientUrls.length ? [] : shared;
  // macOS has only 127.0.0.1 until others are added.
  const aliases = [...standIns.values()].filter((host) => !canBind(host));
  return [
    REFUSE.useLoopback(pairs, toldList(shared, "and")),
    ...aliases.length === 0 ? [] : [REFUSE.addAliases()],
    ...aliases.map((host) => verbatim(`  sudo ifconfig lo0 alias ${host}`)),
    ...flags === null ? [] : [REFUSE.runThis(), verbatim(`  ${commandWith(flags, standIns, dropped)}`)],
  ];
}

/** 127.0.0.10 for 10.0.1.10. If the last numbers would not tell the members apart, 127.0.1.10. */
function standInsOf(hosts: readonly string[]): Map<string, string> {
  const short = hosts.map((host) => host.replace(/^.*\./, "127.0.0."));
  const areDistinct = new Set([...short, "127.0.0.1"]).size === hosts.length + 1;
  return new Map(hosts.map((host, at) => [host, areDistinct ? short[at]! : host.replace(/^\d+/, "127")]));
}

function commandWith(
  flags: FlagValues,
  standIns: ReadonlyMap<string, string>,
  dropped: readonly string[],
): string {
  const changed = { ...withoutSecrets(flags) };
  for (const name of [...URL_FLAGS, "initial-cluster"].filter((one) => one in changed)) {
    const urls = changed[name]!.split(",").filter((url) =>
      name !== "listen-client-urls" || !dropped.includes(url)
    );
    changed[name] = urls.join().replace(HOST_IN_URL, (host) => standIns.get(host) ?? host);
  }
  return `${FLOTILLA} member ${flagText(changed)}`;
}
