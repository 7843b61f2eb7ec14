// Asks the other members what a member needs to know at its first start. The rules are in
// core/etcd/first_start.ts.

import type { Refusal } from "#core/base/refusal.ts";
import {
  type FirstStart,
  otherPeerUrls,
  refusalOfNewerCluster,
  releaseToAdopt,
  startInNewCluster,
  startInRunningCluster,
} from "#core/etcd/first_start.ts";
import type { MemberConfig } from "#core/etcd/flags.ts";
import type { InitialCluster } from "#core/etcd/initial_cluster.ts";
import { DEFAULT_RELEASE, type ReleaseName } from "#core/member/release.ts";
import { peerFinding } from "#core/etcd/diagnosis/peer_answers.ts";
import { inEnglish } from "#core/etcd/diagnosis/sentences.ts";
import { probeAll } from "../diagnosis/probe.ts";
import { fetchMembers, fetchVersions, LONG_RESPONSE_MS_MAX } from "../peer/ask_peer.ts";
import type { TlsSides } from "../credentials/tls_files.ts";
import { respell } from "./url_aliases.ts";

/** The start must be repeated as another release, whose defaults differ. Nothing has been written. */
export interface OtherRelease {
  readonly kind: "otherRelease";
  readonly release: ReleaseName;
  /** For the log. */
  readonly why: string;
}

/** Determines the member's id and cluster. */
export async function firstStart(
  config: MemberConfig,
  initial: InitialCluster,
  tls: TlsSides | null,
): Promise<FirstStart | OtherRelease | Refusal> {
  const urls = otherPeerUrls(config, initial);
  if (config.initialClusterState === "new") {
    return startInNewCluster(config, initial, await fetchMembers(urls, tls));
  }
  const found = await fetchMembers(urls, tls, LONG_RESPONSE_MS_MAX);
  const known = found?.members.flatMap(({ peerUrls }) => peerUrls) ?? [];
  const members = await Promise.all(
    initial.members.map(async (member) => ({ ...member, peerUrls: await respell(member.peerUrls, known) })),
  );
  const start = startInRunningCluster(config, { ...initial, members }, found);
  if (start.kind === "refused") {
    return found !== null
      ? start
      : { ...start, remedy: [`${start.remedy}.`, ...await whyNoAnswer(config, initial, tls)].join(" ") };
  }
  const versions = await fetchVersions(found!.members.filter(({ id }) => id !== start.id), tls);
  const release = config.isReleaseGiven || config.release !== DEFAULT_RELEASE
    ? null
    : releaseToAdopt(versions);
  if (release !== null && release !== config.release) {
    return { kind: "otherRelease", release, why: "like the cluster that this member joins" };
  }
  return refusalOfNewerCluster(config, versions.map(({ cluster }) => cluster)) ?? start;
}

async function whyNoAnswer(
  config: MemberConfig,
  initial: InitialCluster,
  tls: TlsSides | null,
): Promise<string[]> {
  const answers = await probeAll(otherPeerUrls(config, initial), { tls, peerUrls: config.advertisePeerUrls });
  return initial.members.flatMap((peer) =>
    peerFinding(peer, answers, { name: config.name, cluster: "joining" }) ?? []
  )
    .map(({ sentences }) => inEnglish(sentences));
}
