// The cluster is judged on empty disks. If a pasted log shows data, the results that this data could change are
// withdrawn. What one member logs about its own disk says nothing about the others' disks.

import { memberIdFor } from "#core/member/wire/etcd_ids.ts";
import { doubt } from "./cannot_tell.ts";
import type { Assumption } from "./cluster/assumptions.ts";
import type { CheckedMember, ClusterVerdict } from "./cluster/judge_cluster.ts";
import { type Fault, type FaultKind, needsEmptyDisk } from "./fault.ts";
import { advertisedUrls, CLUSTER_TOKEN, type Member, textOf } from "./member/member.ts";
import type { Clue, ClueKind, Log } from "./paste/logs.ts";

interface Verdict extends Omit<ClusterVerdict, "fates"> {
  readonly members: readonly CheckedMember[];
}

/** Only a member without data logs these, about a cluster that has some. */
const SHOW_OTHERS_DATA: readonly ClueKind[] = ["bootstrapped", "wrongMembers"];
const SHOW_DATA: readonly ClueKind[] = ["restarted", "otherCluster", "removed", ...SHOW_OTHERS_DATA];
/** These lie in what the other members answer, so any member's data can change them. */
const IN_JOINING: readonly FaultKind[] = ["noCluster", "joinsEarly", "joinList"];
/** These say only that no cluster has answered yet. */
const FOUND_NO_CLUSTER: readonly FaultKind[] = ["noCluster", "joinsEarly"];
/** These explain a cluster ID mismatch without any older data. */
const FOUND_OTHER_CLUSTER: readonly FaultKind[] = ["token", "misplacedPeer", "list", "noList", "notExisting"];

export function withLoggedData(verdict: Verdict, log: Log): Verdict {
  const isDivided = verdict.members.some(({ fault }) => fault && FOUND_OTHER_CLUSTER.includes(fault.kind));
  const unexplained = log.clues.filter(({ kind }) => kind !== "otherCluster" || !isDivided);
  const evidence = unexplained.filter(({ kind }) => SHOW_DATA.includes(kind));
  if (evidence.length === 0) return verdict;

  const writerOf = writerFinder(verdict.members, log);
  const mayShowData = (member: Member, { kind, line }: Clue) => {
    if (kind === "restarted") return (writerOf(line) ?? member) === member;
    return !SHOW_OTHERS_DATA.includes(kind) || writerOf(line) !== member;
  };
  const clueAbout = (member: Member) => evidence.find((clue) => mayShowData(member, clue));
  const withdrawn = verdict.members.filter((member) => {
    const found = member.fate?.fault ?? member.fault;
    if (found === null || !needsEmptyDisk(found)) return false;
    const isConfirmed = errorLines(found, log).some((line) => (writerOf(line) ?? member) === member);
    return !isConfirmed && (IN_JOINING.includes(found.kind) || clueAbout(member) !== undefined);
  });
  const assumptions: Assumption[] = verdict.assumptions.filter((one) => one !== "data");
  if (!verdict.members.every(clueAbout)) assumptions.unshift("otherData");
  if (withdrawn.length === 0) return { ...verdict, assumptions };

  const { kind, line, at } = clueAbout(withdrawn[0]!) ?? evidence[0]!;
  const why = doubt("data", kind === "restarted" ? writerOf(line)?.name : "", at);
  const members = verdict.members.map((member): CheckedMember => {
    const { fate, fault, warning } = member;
    if (!withdrawn.includes(member)) return fate?.state === "exits" ? member : { ...member, fate: null };
    // `existing` is right beside a cluster that has data. Any other such fault returns if the data is lost.
    const remaining = FOUND_NO_CLUSTER.includes(fault!.kind) ? { fault: warning } : { doubt: why };
    return { ...member, fate: null, exit: null, ...remaining };
  });
  return { ...verdict, outcome: "unknown", doubt: why, assumptions, members };
}

/** The lines with the fault's own error. That of a member that finds no cluster may only mean that the others were down. */
function errorLines({ kind, log: error }: Fault, { lines }: Log): string[] {
  if (error === "" || FOUND_NO_CLUSTER.includes(kind)) return [];
  const inJson = error.replaceAll('"', '\\"');
  return lines.filter((line) => line.includes(error) || line.includes(inJson));
}

const OWN_NAME = /(?:"name": ?"|"local-member-attributes": ?"\{Name:)([^"\s]+)/;
const OWN_ID = /(?:"local-member-id": ?"|\bmember )([0-9a-f]{8,16})\b/;
/** The host in the journal's `09:41:07 db1 etcd[812]:`. */
const JOURNAL_HOST = /:\d\d\S{0,16} (\S+) [\w.-]+(?:\[\d+\])?: /;
/** The service in Compose's `db1-1  | `. */
const COMPOSE_SERVICE = /^(\S+?)(?:[-_]1)? +\| /;

/** Returns a function that gives the member that wrote a line, if the line identifies exactly one. */
function writerFinder(members: readonly Member[], log: Log): (line: string) => Member | undefined {
  // A member keeps the ID of its first start, when it may have had the others' token.
  const tokens = members.map((member) => textOf(member, CLUSTER_TOKEN));
  const labels = members.map((member) => {
    const ids = tokens.map((token) => memberIdFor(advertisedUrls(member), token).replace(/^0+/, ""));
    const namingLines = log.lines.filter((line) => OWN_NAME.exec(line)?.[1] === member.name);
    const loggedIds = namingLines.map((line) => OWN_ID.exec(line)?.[1]);
    const hosts = member.listedUrls.map(({ host }) => host);
    return new Set([member.name, member.launch.host, ...hosts, ...ids, ...loggedIds]);
  });
  return (line) => {
    for (const pattern of [OWN_NAME, OWN_ID, JOURNAL_HOST, COMPOSE_SERVICE]) {
      const label = pattern.exec(line)?.[1];
      const labelled = members.filter((_, index) => label && labels[index]!.has(label));
      if (labelled.length === 1) return labelled[0];
    }
  };
}
