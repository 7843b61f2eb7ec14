// What a diagnosis is made from, and what it yields.

import { type ClusterId, type MemberId, shortId } from "../../base/ids.ts";
import type { Reason } from "../../base/reason.ts";
import type { MemberInfo } from "../../member/io.ts";
import type { ClusterAnswer } from "../first_start.ts";
import type { MemberConfig } from "../flags.ts";
import type { TlsProblem } from "./certificates.ts";

/** What one member knows about itself and its peers. */
export interface Evidence {
  readonly flags: MemberConfig;
  readonly id: MemberId;
  readonly stored: ClusterAnswer & { readonly hasRemovals: boolean };
  readonly isRestart: boolean;
  /** "lost" since this start; "overdue" if a majority has been up for several election timeouts. */
  readonly leader: "known" | "awaited" | "lost" | "overdue";
  /** By peer URL. It has the member's own URL only while no peer has connected to that. */
  readonly answers: ReadonlyMap<string, PeerAnswer>;
  /** The members of other clusters that have dialled this one lately. */
  readonly callers: readonly Caller[];
}

export interface Caller {
  readonly clusterId: ClusterId;
  readonly peerUrl: string;
}

/** What was found at a peer URL. */
export type PeerAnswer =
  | { readonly kind: "member" } & ClusterAnswer
  /** No connection: nothing listens, the name does not resolve, or packets do not get through. */
  | { readonly kind: "refused" | "unresolved" | "unreachable" }
  /** A connection, but no response. */
  | { readonly kind: "silent" | "closed" }
  /** A response, but not from the expected member's peer port. */
  | { readonly kind: "starting" | "clientPort" | "notEtcd" | "otherMember" }
  /** The port's protocol is not the URL's. */
  | { readonly kind: "speaksTls" | "speaksHttp" }
  /** The asker refuses the peer's certificate. */
  | { readonly kind: "badCertificate"; readonly problem: TlsProblem }
  /** The peer refuses the asker, which may see the reason in its own certificate. */
  | { readonly kind: "rejected"; readonly problem: TlsProblem | null };

export interface Finding {
  /** A name for programs that read a JSON log. */
  readonly kind: string;
  /** False for what a healthy cluster goes through while its members start and stop. */
  readonly isMistake: boolean;
  /** The state or its cause, then the next step. */
  readonly sentences: readonly Reason[];
}

export const mistake = (kind: string, ...sentences: Reason[]): Finding => ({
  kind,
  isMistake: true,
  sentences,
});
export const notice = (kind: string, ...sentences: Reason[]): Finding => ({
  kind,
  isMistake: false,
  sentences,
});

/** A member has no name until it has started, and only a number if it was found in DNS. */
export function nameOrId({ id, name, peerUrls: [url], clientUrls }: MemberInfo): string {
  if (/^\d+$/.test(name) && clientUrls.length === 0 && url !== undefined) return url.replace(/^\w+:\/\//, "");
  return name || `member ${shortId(id)}`;
}

/** A member publishes its client URLs through the log, so only with a majority. */
export function hasServed({ clientUrls }: MemberInfo): boolean {
  return clientUrls.length > 0;
}

export function urlsOf(members: readonly MemberInfo[]): string[] {
  return members.flatMap(({ peerUrls }) => peerUrls).sort();
}

/** In the form of --initial-cluster. */
export function listOf(members: readonly MemberInfo[]): string {
  return members.flatMap(({ id, name, peerUrls }) => peerUrls.map((url) => `${name || shortId(id)}=${url}`))
    .sort().join();
}

/** Whether this member has answered as a member of that cluster. */
export function answersFor(clusterId: ClusterId, { peerUrls }: MemberInfo, { answers }: Evidence): boolean {
  return peerUrls.some((url) => {
    const answer = answers.get(url);
    return answer?.kind === "member" && answer.clusterId === clusterId;
  });
}
