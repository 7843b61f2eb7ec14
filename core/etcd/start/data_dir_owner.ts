// Detects a data directory that belongs to another member.

import { shortId } from "../../base/ids.ts";
import type { MemberConfig } from "../flags/flags.ts";
import type { MemberView } from "../../member/view/view.ts";
import type { WalIdentity } from "../../member/wal/segment.ts";
import { type Refusal, refusalFor } from "../../base/refusal.ts";
import { REFUSE } from "../refusal_sentences.ts";

/**
 * A restart ignores the initial-* flags. But if the member in this directory has another name *and* other
 * peer URLs than the given ones, the directory was written for another member, probably of another cluster.
 * Starting it would make that member appear here.
 */
export function refusalOfOwner(
  config: MemberConfig,
  identity: WalIdentity,
  view: MemberView,
): Refusal | null {
  const written = view.members.find((member) => member.id === identity.memberId);
  // A snapshot that is restored without --name gives the name "default".
  if (written === undefined || ["", "default", config.name].includes(written.name)) return null;
  if (!config.initialFlagsGiven.includes("initial-advertise-peer-urls")) return null;
  if (written.peerUrls.some((url) => config.advertisePeerUrls.includes(url))) return null;
  const id = shortId(identity.memberId), clusterId = shortId(identity.clusterId);
  return refusalFor(
    REFUSE.otherOwner(config.dataDir, written.name, id, clusterId, written.peerUrls.join(), config.name),
    REFUSE.useOwnDataDir(),
  );
}
