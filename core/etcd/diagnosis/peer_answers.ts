// Explains why one peer is not connected, from what was found at its URL.

import { shortId } from "../../base/ids.ts";
import type { MemberInfo } from "../../member/io.ts";
import { explainTls } from "./certificates.ts";
import { type Evidence, type Finding, hasServed, mistake, nameOrId, notice } from "./evidence.ts";
import { SAY } from "./sentences.ts";
import { ctl, memberUpdate, wayOf } from "./step_sentences.ts";

interface Asker {
  readonly name: string;
  /** Decides how a wrong URL can be corrected. A "new" cluster has never had a majority; a "stalled" one has none now. */
  readonly cluster: "joining" | "new" | "working" | "stalled";
  /** Of its cluster, once it is a member. */
  readonly endpoint?: string;
  /** The peer's URL in the flags, where the data directory has another. */
  readonly ignored?: { readonly url: string; readonly dataDir: string };
}

/**
 * Null if a member answers there, of whichever cluster.
 * Long: a table in the form of a switch.
 */
export function peerFinding(
  peer: MemberInfo,
  answers: Evidence["answers"],
  { name: self, cluster, ignored, endpoint = "" }: Asker,
): Finding | null {
  // Of several URLs, one at which something listens says the most.
  const url = peer.peerUrls.find((one) => answers.get(one)?.kind !== "refused") ?? peer.peerUrls[0] ?? "";
  const answer = answers.get(url), name = nameOrId(peer), id = shortId(peer.id);
  const ifWrongUrl = {
    joining: [SAY.correctFlag()],
    new: [SAY.correctList()],
    working: [SAY.updateUrl(ctl(endpoint, memberUpdate(peer.id, ["URL"])))],
    stalled: [],
  }[cluster];
  const remove = wayOf({ kind: "remove", id: peer.id, endpoint });
  const isAbsent = ["refused", "unresolved", "unreachable"].includes(answer?.kind ?? "");
  if (isAbsent && peer.name === "") {
    return notice("neverStarted", SAY.neverStarted(id, url), ...cluster === "working" ? [remove] : []);
  }
  if (isAbsent && ignored !== undefined) {
    const move = wayOf({ kind: "updateUrl", endpoint, name, id: peer.id, peerUrls: [ignored.url] });
    return notice("storedPeerUrl", SAY.storedPeerUrl(name, url, ignored.dataDir, ignored.url), move);
  }
  switch (answer?.kind) {
    case undefined:
    case "member":
      return null;
    case "refused":
      return notice(
        "notStarted",
        SAY.refused(name, url),
        ...(cluster !== "working" ? [] : [
          SAY.worksWithout(),
          wayOf({ kind: "start", names: [name], count: 1 }),
          ...(hasServed(peer) ? [remove] : []),
        ]),
      );
    case "starting":
    case "closed":
    case "silent":
    case "unreachable":
      return notice(
        answer.kind,
        SAY[answer.kind](name, url),
        ...(answer.kind === "silent" && !hasServed(peer) ? [SAY.maybeClientPort()] : []),
        ...(answer.kind === "unreachable" && cluster === "working" ? [remove] : []),
      );
    // A container's name resolves only while it runs.
    case "unresolved":
      return notice(answer.kind, SAY.unresolved(name, url), ...ifWrongUrl);
    case "clientPort":
    case "notEtcd":
    case "otherMember":
    case "speaksTls":
    case "speaksHttp":
      return mistake(answer.kind, SAY[answer.kind](name, url), ...ifWrongUrl);
    case "badCertificate": {
      const { cause, remedy } = explainTls(answer.problem, { port: "peer", checker: self });
      return mistake(answer.kind, SAY.refuses(self, name, cause), remedy);
    }
    case "rejected": {
      if (answer.problem === null) return mistake(answer.kind, SAY.rejected(name, self));
      const { cause, remedy } = explainTls(answer.problem, { port: "peer", checker: name });
      return mistake(answer.kind, SAY.refuses(name, self, cause), remedy);
    }
  }
}
