// Finds a stopped member that an earlier --join left in this folder.

import { type MemberId, shortId } from "#core/base/ids.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { initialClusterWith } from "#core/etcd/start/initial_cluster.ts";
import { CANNOT_JOIN } from "#core/etcd/join/refusals.ts";
import {
  hostIn,
  pinsMember,
  portIn,
  shareUrl,
  type Shorthand,
  typedPart,
  URL_FLAGS,
  urlFlagsFor,
} from "#core/etcd/join/shorthand.ts";
import { shownName } from "#core/etcd/story.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { ApiClient } from "../client/api_client.ts";
import { ClusterAdmin, printedId } from "../client/cluster_admin.ts";
import { askPeer } from "../peer/ask_peer.ts";
import { membersInFolder } from "../restart/folder.ts";
import type { Join, Joiner } from "./join.ts";
import { JoinedDir, type JoinRecord } from "./joined_dir.ts";
import { refusalOfHost } from "./own_address.ts";
import { findContact } from "./survey.ts";

/** A member that waits for a quorum does not answer, and may be waiting for this one. */
const ANSWER_MS_MAX = 2_000;
const GONE = 410;

/** Null if a new member must be added. */
export async function resume(join: Join): Promise<Joiner | Refusal | null> {
  const { shorthand } = join, dataDir = shorthand.given.get("data-dir");
  const admin = new ClusterAdmin(new ApiClient(shorthand.join, { timeoutMs: ANSWER_MS_MAX }));
  try {
    for await (const dir of dataDir ? [new JoinedDir(dataDir)] : meantDirs(shorthand)) {
      // Locking another member's directory, even briefly, would hide it from its own command.
      const found = dir.read();
      if (found === null) continue;
      if ("kind" in found) return found;
      if (!dir.lock()) continue;
      const record = dir.read();
      if (record !== null && !("kind" in record)) {
        const resumed = await resumeFrom(dir, { record, members: await currentMembers(admin), admin }, join);
        if (resumed !== null) return resumed;
      }
      dir.unlock();
    }
    return null;
  } finally {
    admin.close();
  }
}

/** The directories in this folder that the command may mean, the likeliest first. */
async function* meantDirs(shorthand: Shorthand): AsyncGenerator<JoinedDir> {
  const others: { readonly dir: JoinedDir; readonly record: JoinRecord }[] = [];
  for (const dir of joinedDirs()) {
    const record = dir.read();
    if (record === null) continue;
    if ("kind" in record) yield dir;
    else if (pinsMember(shorthand) && !fitsFlags(record, shorthand)) continue;
    else if (shareUrl(record.cluster, shorthand.join) && (pinsMember(shorthand) || !record.isPinned)) {
      yield dir;
    } else others.push({ dir, record });
  }
  if (others.length === 0) return;
  // The address may be a new one of a member that waits for these. No other member can be added there anyway.
  const listed = await listedAt(shorthand.join) ??
    (typeof await findContact(shorthand.join) === "string" ? await listedAt(shorthand.join) ?? [] : null);
  for (const { dir, record } of others) {
    if (listed?.some(({ id }) => id === record.added?.id) ?? dir.hasMember) yield dir;
  }
}

function joinedDirs(): JoinedDir[] {
  return membersInFolder().filter(({ cluster, damage }) => cluster !== null || damage !== null)
    .map(({ dataDir }) => new JoinedDir(dataDir));
}

/** The member list at these client URLs; null without an answer. */
export async function listedAt(urls: readonly string[]): Promise<readonly MemberInfo[] | null> {
  const admin = new ClusterAdmin(new ApiClient(urls, { timeoutMs: ANSWER_MS_MAX }));
  return await admin.list().catch(() => null).finally(() => admin.close());
}

/** Null unless a quorum confirms the list. */
async function currentMembers(admin: ClusterAdmin): Promise<readonly MemberInfo[] | null> {
  try {
    return await admin.hasQuorum() ? await admin.list() : null;
  } catch {
    return null;
  }
}

/** Another name or port asks for another member. Another address alone means that this machine has moved. */
function fitsFlags({ name, urls }: JoinRecord, shorthand: Shorthand): boolean {
  const { given, host } = shorthand, typed = typedPart(shorthand).given;
  if (given.has("name")) return given.get("name") === name;
  return URL_FLAGS.every((flag) => (typed.get(flag) ?? urls[flag]) === urls[flag]) &&
    (!host?.port || host.port === portIn(urls["advertise-client-urls"]));
}

/** The stored URLs, as far as the flags do not change them. */
function urlsFor({ name, urls }: JoinRecord, { host, given }: Shorthand): JoinRecord["urls"] | Refusal {
  const [peerUrl = ""] = urls["initial-advertise-peer-urls"].split(",");
  if (host?.port) return urlFlagsFor({ host: host.host, port: host.port }, given);
  if (host !== null || URL_FLAGS.some((flag) => given.has(flag))) {
    const ports = { port: portIn(urls["advertise-client-urls"]), peerPort: portIn(peerUrl) };
    return urlFlagsFor({ host: host?.host ?? hostIn(peerUrl), ...ports }, given);
  }
  const moved = refusalOfHost(hostIn(peerUrl));
  return moved
    ? refusal(`this machine no longer has ${name}'s address, ${hostIn(peerUrl)}`, moved.remedy)
    : urls;
}

async function resumeFrom(dir: JoinedDir, { record, members, admin }: {
  readonly record: JoinRecord;
  readonly members: readonly MemberInfo[] | null;
  readonly admin: ClusterAdmin;
}, { shorthand, tell }: Join): Promise<Joiner | Refusal | null> {
  const { name } = record, urls = urlsFor(record, shorthand);
  const peerUrls = [record.urls, urls].flatMap((one) =>
    "kind" in one ? [] : one["initial-advertise-peer-urls"].split(",")
  );
  // The cluster may have added the learner after the last run was killed.
  const own = members?.find((one) =>
    record.added
      ? one.id === record.added.id
      : one.isLearner && one.name === "" && shareUrl(one.peerUrls, peerUrls)
  );
  const added = own
    ? { id: own.id, initialCluster: initialClusterWith(members!, { name, peerUrls: own.peerUrls }) }
    : record.added;
  if (added === null || (own === undefined && members !== null && !dir.hasMember)) {
    dir.release();
    return null;
  }
  if (members !== null && own === undefined) {
    if (!await wasRemoved(added.id, members, admin)) {
      const old = joinedDirs().filter((one) => {
        const other = one.read();
        return other !== null && "name" in other && shareUrl(other.cluster, record.cluster) &&
          !members.some(({ id }) => id === other.added?.id);
      });
      const all = new Set([dir, ...old].map(({ path }) => path));
      return CANNOT_JOIN.otherCluster(shorthand.join[0]!, dir.path, [...all]);
    }
    tell(
      `${shownName(name)} was removed from the cluster, so it joins anew. Its old data is in ${
        dir.setAside(added.id)
      }.`,
    );
    return null;
  }
  if ("kind" in urls) return urls;
  const typedUrls = urlsFor(record, typedPart(shorthand));
  const known = members?.flatMap((one) => one === own ? [] : one.clientUrls) ?? [];
  const cluster = [...new Set([...record.cluster, ...(own ? shorthand.join : []), ...known])];
  const updated = { ...record, urls: "kind" in typedUrls ? record.urls : typedUrls, cluster, added };
  if (JSON.stringify(updated) !== JSON.stringify(record)) dir.write(updated);
  return { kind: "joiner", dir, record: updated, urls, isNew: false };
}

/**
 * Every bare member founds a cluster with the same ID, so a list without this member proves nothing. A cluster that
 * has removed it says so when it asks for its stream. (rafthttp: streamHandler)
 */
async function wasRemoved(
  id: MemberId,
  members: readonly MemberInfo[],
  admin: ClusterAdmin,
): Promise<boolean> {
  const headers = { "X-Etcd-Cluster-ID": printedId((await admin.status()).header!.clusterId) };
  const question = {
    path: `/raft/stream/message/${shortId(id)}`,
    tls: null,
    headers,
    msMax: ANSWER_MS_MAX,
  };
  const answers = await Promise.all(
    members.flatMap(({ peerUrls }) => peerUrls).map((url) => askPeer(url, question)),
  );
  return answers.some((answer) => answer.kind === "response" && answer.status === GONE);
}
