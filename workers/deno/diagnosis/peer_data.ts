// Probes peers, and compares their data with this member's. Flotilla members exchange their holdings in a header of
// GET /members. From etcd, only the revision and the hash of the keys can be had.

import type { Revision } from "#core/base/ids.ts";
import { compare, type Compared, needsHashes } from "#core/etcd/diagnosis/comparison.ts";
import type { PeerAnswer } from "#core/etcd/diagnosis/evidence.ts";
import { holdingsOf, matchesIn, readReport, type Report } from "#core/etcd/diagnosis/holdings.ts";
import type { Member } from "#core/member/member.ts";
import type { MemberOptions } from "#core/member/options.ts";
import { fetchPeerHash, type PeerHash } from "../peer/ask_peer.ts";
import { probe, type Prober } from "./probe.ts";

/** A hash is reused for this many times as long as it took, which bounds the load on a large store. */
const REUSE_FACTOR = 20;
const REUSE_MS_MIN = 1_000;
/** A member that finds a stranger probes it again several times within this time. */
const PROBER_RETENTION_MS = 10_000;
const PROBER_COUNT_MAX = 32;

interface Parts extends Prober {
  readonly member: Member;
  readonly options: Pick<MemberOptions, "clusterId">;
  /** When the data directory was created, by this machine's clock. */
  readonly createdAtMs?: number;
  /** Whether an injected fault keeps this member from the URL. */
  readonly isCutOff?: (url: string) => boolean;
  readonly hashAt: (revision: Revision) => Promise<Omit<PeerHash, "revision"> | null>;
}

interface Hashed {
  readonly revision: Revision | null;
  readonly hasSameKeys: boolean | null;
}

export class PeerData {
  readonly #parts: Parts;
  readonly #hashed = new Map<string, Hashed & { key: string; revisions: string; untilMs: number }>();
  /** The ages in the latest requests, by the sender's peer URL. */
  readonly #probers = new Map<string, { readonly ageMs: number; readonly atMs: number }>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Of this member's data directory. */
  get ageMs(): number | undefined {
    const { createdAtMs } = this.#parts;
    return createdAtMs === undefined ? undefined : Math.max(0, Date.now() - createdAtMs);
  }

  /** Of the member with this URL, if it has probed this one lately. */
  ageOf(peerUrl: string): number | undefined {
    const told = this.#probers.get(peerUrl), sinceMs = performance.now() - (told?.atMs ?? -Infinity);
    return sinceMs < PROBER_RETENTION_MS ? told!.ageMs + sinceMs : undefined;
  }

  /** The response to a peer's report; null if that is not one. */
  answer(json: string, peerUrl = ""): string | null {
    const { member } = this.#parts, theirs = readReport(json);
    this.#probers.delete(peerUrl);
    if (theirs?.ageMs !== undefined) {
      if (this.#probers.size >= PROBER_COUNT_MAX) this.#probers.delete(this.#probers.keys().next().value!);
      this.#probers.set(peerUrl, { ageMs: theirs.ageMs, atMs: performance.now() });
    }
    const report: Report | null = theirs &&
      { holdings: holdingsOf(member), matches: matchesIn(member, theirs.holdings), ageMs: this.ageMs };
    return report && JSON.stringify(report);
  }

  /** @param options.hashes compares the keys even if nothing is suspect. */
  async probeAll(
    urls: readonly string[],
    options: { readonly hashes?: boolean; readonly msMax?: number } = {},
  ): Promise<Map<string, PeerAnswer>> {
    return new Map(
      await Promise.all(
        [...new Set(urls)].map(async (url) => [url, await this.#probe(url, options)] as const),
      ),
    );
  }

  async #probe(
    url: string,
    { hashes = false, msMax }: { hashes?: boolean; msMax?: number },
  ): Promise<PeerAnswer> {
    const { member, options: { clusterId } } = this.#parts;
    if (this.#parts.isCutOff?.(url)) return { kind: "unreachable" };
    // Both are read before the request, so that whatever the peer has applied since cannot look like a gap.
    const holdings = holdingsOf(member), members = member.machine.members.list();
    const sent = { holdings, matches: null, ageMs: this.ageMs };
    const found = await probe(url, this.#parts, { report: sent, msMax });
    if (found.kind !== "member") return found;
    const { report, ...cluster } = found;
    const own = { clusterId, members, holdings, matches: report && matchesIn(member, report.holdings) };
    let peer: Compared = { ...cluster, ...report }, hasSameKeys: boolean | null = null;
    if (hashes || needsHashes(own, peer)) {
      const hashed = await this.#hash(url, holdings.revision, peer);
      hasSameKeys = hashed.hasSameKeys;
      if (report === null && hashed.revision !== null) {
        peer = { ...peer, holdings: { revision: hashed.revision, details: null } };
      }
    }
    const comparison = compare(own, peer, hasSameKeys);
    return { ...cluster, holdings: peer.holdings, comparison, ageMs: report?.ageMs };
  }

  async #hash(url: string, ownRevision: Revision, peer: Compared): Promise<Hashed> {
    const key = [peer.clusterId, ...peer.members.map(({ id }) => id)].join(), startMs = performance.now();
    const revisions = [ownRevision, peer.holdings?.revision].join(), last = this.#hashed.get(url);
    if (last?.key === key && startMs < last.untilMs) {
      // Later writes cannot undo a difference, but they can make one.
      const holds = last.hasSameKeys === false ||
        (peer.holdings !== undefined && last.revisions === revisions);
      return holds ? last : { ...last, hasSameKeys: null };
    }
    const { tls, hashAt } = this.#parts;
    const revision = peer.holdings?.revision ?? (await fetchPeerHash(url, 0, tls))?.revision ?? null;
    const common = Math.min(ownRevision, revision ?? 0);
    const [ours, theirs] = common <= 1
      ? []
      : await Promise.all([hashAt(common), fetchPeerHash(url, common, tls)]);
    const isComparable = ours && theirs && ours.compactRevision === theirs.compactRevision;
    const hasSameKeys = common === 1 ? true : isComparable ? ours.hash === theirs.hash : null;
    const reuseMs = REUSE_FACTOR * (performance.now() - startMs);
    if (reuseMs > REUSE_MS_MIN && (revision ?? 0) > 1) {
      this.#hashed.set(url, { key, revisions, revision, hasSameKeys, untilMs: startMs + reuseMs });
    }
    return { revision, hasSameKeys };
  }
}
