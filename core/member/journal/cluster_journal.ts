// The journals of a cluster: one per "life" of a member, from a start to the next stop. Entries and key
// history that several members hold are stored once. When the total exceeds a limit, the oldest parts are
// dropped.

import type { MemberId } from "../../base/ids.ts";
import { sharePages } from "../kv/shared_pages.ts";
import type { KvStoreState } from "../kv/tables.ts";
import { type JournalPart, MemberJournal, type RecordedStart } from "./member_journal.ts";
import type { JournalStep } from "./member_recorder.ts";
import { SharedInputs } from "./shared_inputs.ts";
import { sizeOfBuffers, sizeOfHeld } from "./step_size.ts";

export interface JournalLimits {
  /** Steps of one member. */
  readonly stepsMax: number;
  /** Size of all journals in memory. */
  readonly bytesMax: number;
}

/**
 * An idle cluster reaches the step limit first, after 15 minutes. With a full database, the keys take half of
 * the bytes and the last few minutes of steps take the rest.
 */
export const JOURNAL_LIMITS: JournalLimits = { stepsMax: 60_000, bytesMax: 128_000_000 };
/** Deduplication runs whenever the journals have grown by this fraction of the limit. */
const SHARE_PART = 1 / 32;
/** Journals kept for one member. The oldest is dropped first, the current one never. */
const LIFE_COUNT_MAX = 16;

interface MemberPart extends JournalPart {
  readonly member: MemberId;
  /** Infinity for the present, which is never forgotten. */
  readonly untilMs: number;
}

export class ClusterJournal {
  readonly #limits: JournalLimits;
  readonly #inputs = new SharedInputs();
  /** The journals of every member, oldest first. */
  readonly #lives = new Map<MemberId, MemberJournal[]>();
  readonly #orders = new WeakMap<MemberJournal, number>();
  /** Members with dropped journals. */
  readonly #shortened = new Set<MemberId>();
  /** The total size at the last measurement. */
  #measuredBytes = 0;
  #addedBytes = 0;

  constructor(limits: Partial<JournalLimits> = {}) {
    this.#limits = { ...JOURNAL_LIMITS, ...limits };
  }

  /** @param order sorts the starts of a member, if they can be reported out of order. */
  begin(member: MemberId, start: RecordedStart, order = 0): MemberJournal {
    const life = new MemberJournal(start, this.#limits.stepsMax, this.#inputs);
    this.#orders.set(life, order);
    const lives = [...this.#lives.get(member) ?? [], life];
    lives.sort((a, b) => this.#orders.get(a)! - this.#orders.get(b)!);
    this.#lives.set(member, lives);
    const stepCount = () => lives.reduce((sum, life) => sum + life.stepCount, 0);
    while (lives.length > LIFE_COUNT_MAX || (lives.length > 1 && stepCount() > this.#limits.stepsMax)) {
      this.#dropLife(member);
    }
    this.#share();
    return life;
  }

  /** Steps must be added in order. */
  add(life: MemberJournal, steps: readonly JournalStep[]): void {
    const { addedBytes } = life;
    life.add(steps);
    this.#addedBytes += life.addedBytes - addedBytes;
    if (this.#addedBytes >= this.#limits.bytesMax * SHARE_PART) this.#share();
  }

  /** Whether nothing has been dropped. */
  get isWhole(): boolean {
    return this.#shortened.size === 0 && [...this.lives()].every(([, life]) => life.isWhole);
  }

  /** Approximate size in memory. */
  get bytes(): number {
    return this.#measuredBytes + this.#addedBytes;
  }

  /** The journal of the start that was current then, or of the last one before. */
  lifeAt(member: MemberId, ms: number): MemberJournal | undefined {
    return this.#lives.get(member)?.findLast(({ fromMs }) => fromMs <= ms);
  }

  /** Every start of every member. */
  *lives(): Generator<readonly [MemberId, MemberJournal]> {
    for (const [member, lives] of this.#lives) for (const life of lives) yield [member, life];
  }

  get members(): Iterable<MemberId> {
    return this.#lives.keys();
  }

  /** Virtual times between which moments can be replayed; null before the first member started. */
  span(): { readonly fromMs: number; readonly toMs: number } | null {
    const lives = [...this.#lives.values()];
    if (lives.length === 0) return null;
    // A member with dropped data limits how far back the whole cluster can be rebuilt. A member that was
    // added later does not.
    const fromMs = Math.max(
      Math.min(...lives.map((journals) => journals[0]!.fromMs)),
      ...[...this.#lives].map(([member, journals]) => this.#forgottenUntilMs(member, journals)),
    );
    const toMs = Math.max(...lives.map((journals) => journals[journals.length - 1]!.toMs));
    return { fromMs, toMs };
  }

  /**
   * Start of the newest incomplete journal. Before that time, missing data cannot be distinguished from a
   * member that did not run.
   */
  #forgottenUntilMs(member: MemberId, journals: readonly MemberJournal[]): number {
    const torn = journals.findLast(({ isWhole }) => !isWhole) ??
      (this.#shortened.has(member) ? journals[0] : undefined);
    return torn?.fromMs ?? -Infinity;
  }

  #share(): void {
    const parts = this.#parts();
    const lives = [...this.#lives.values()].flat();
    const heads = lives.map(({ head }) => head.machine.kv.capture());
    const snapshots = lives.flatMap((life) => [...life.snapshotStores()]);
    this.#inputs.settle(sharePages([...parts.map(({ store }) => store), ...heads, ...snapshots]));
    this.#addedBytes = 0;
    this.#measuredBytes = this.#forgetOldest(parts, heads);
  }

  /** The parts of all journals in the order in which they are forgotten. */
  #parts(): readonly MemberPart[] {
    const parts: MemberPart[] = [];
    for (const [member, lives] of this.#lives) {
      for (const [i, life] of lives.entries()) {
        for (const part of life.parts()) {
          parts.push({ ...part, member, untilMs: part.untilMs ?? lives[i + 1]?.fromMs ?? Infinity });
        }
      }
    }
    return parts.sort((a, b) => (a.untilMs < b.untilMs ? -1 : Number(a.untilMs > b.untilMs)));
  }

  /**
   * Forgets the parts that end first, of whichever member, until the others are within the limit.
   * @returns their size.
   */
  #forgetOldest(parts: readonly MemberPart[], heads: readonly KvStoreState[]): number {
    const seen = new Set<unknown>();
    let sizeBytes = sizeOfBuffers(heads.flatMap(buffersOf), seen);
    // Forgetting a part frees only what no newer one holds.
    const freed = parts.toReversed().map((part) => {
      const steps = part.held.reduce((sum, held) => sum + sizeOfHeld(held, seen), part.sizeBytes);
      return steps + sizeOfBuffers(buffersOf(part.store), seen);
    }).reverse();
    for (const part of freed) sizeBytes += part;
    for (const [i, { member, untilMs }] of parts.entries()) {
      if (sizeBytes <= this.#limits.bytesMax || untilMs === Infinity) break;
      if (!this.#lives.get(member)![0]!.dropOldest()) this.#dropLife(member);
      sizeBytes -= freed[i]!;
    }
    return sizeBytes;
  }

  #dropLife(member: MemberId): void {
    this.#lives.get(member)!.shift();
    this.#shortened.add(member);
  }
}

function buffersOf({ log: { pages } }: KvStoreState): readonly ArrayBufferLike[] {
  return pages.map(({ bytes }) => bytes.buffer);
}
