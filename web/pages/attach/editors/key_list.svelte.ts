// The keys of an attached cluster: one page of them, kept fresh by a watch. The watch delivers each value with
// its time. The page itself is read again after a change, since only etcd can decide which keys belong on it.

import type { Gateway, Json, NoResponse, Refused } from "../connection/gateway.ts";
import { compareKeys, firstBytes, prefixEnd, prefixStart } from "./key_bytes.ts";
import { readLines } from "../connection/json_lines.ts";
import { Backoff, pause } from "../connection/pause.ts";
import {
  type KeyPage,
  type KeyRow,
  readKeyPage,
  readWatchResponse,
  type WatchResponse,
} from "../connection/responses.ts";

/** Rows of the page. */
export const KEY_COUNT_MAX = 100;
const VERSION_COUNT_MAX = 8;
const HISTORY_KEY_COUNT_MAX = 500;
/** Shortest time between two reads of the page: a busy cluster changes faster than a reader can follow. */
const READ_EVERY_MS = 250;
const RETRY_MS_MIN = 200;
/** After a slow read, of many keys or large values, the next one waits this many times as long. */
const READ_PAUSE_FACTOR = 4;
/** More than the page shows of a key's earlier value. */
const PAST_VALUE_BYTES_MAX = 402;
/** How long a key that is gone keeps its row. */
const GONE_MS = 6_000;

export interface GoneKey {
  readonly row: KeyRow;
  readonly goneAtMs: number;
}

/** A value that a key had. */
export interface KeyVersion {
  readonly revision: number;
  /** Its beginning, in base64; null where the key was deleted. */
  readonly value: string | null;
  /**
   * The term in which the watch delivered the value; null for a value that the key already had when the page
   * first read it.
   */
  readonly term: number | null;
}

export interface KeyHistory {
  /** The most recent versions, oldest first. */
  readonly versions: readonly KeyVersion[];
  /** Number of changes that the watch delivered; more than are kept. */
  readonly changes: number;
}

export class KeyList {
  prefix = $state("");
  page: KeyPage | null = $state.raw(null);
  /** Whether the page was read with values. All values together may be too large for one answer. */
  hasValues = $state(true);
  error: Refused | NoResponse | null = $state.raw(null);
  /** Whether the watch is open: changes show as they come. */
  isWatching = $state(false);
  /** The keys that were deleted from the page in the last seconds. */
  gone: readonly GoneKey[] = $state.raw([]);
  /** By key, since the page attached. */
  history: ReadonlyMap<string, KeyHistory> = $state.raw(new Map());
  /** Called with the keys that have just left the page, and the member that has said so. */
  onDeleted: (rows: readonly KeyRow[], gateway: Gateway) => void = () => {};
  #gatewayOf: () => Gateway | null = () => null;
  #restart = new AbortController();
  #isStale = false;
  #pagePrefix = "";
  #readMs = 0;

  /** Reads keys from the member that `gatewayOf` returns, now and after each change. */
  follow(gatewayOf: () => Gateway | null, signal: AbortSignal): void {
    this.#gatewayOf = gatewayOf;
    void this.#run(signal);
  }

  clear(): void {
    this.prefix = "";
    this.page = null;
    this.error = null;
    this.isWatching = false;
    this.gone = [];
    this.history = new Map();
  }

  /** Shows keys with this prefix from now on. */
  look(prefix: string): void {
    this.prefix = prefix;
    this.#restart.abort();
  }

  async #run(signal: AbortSignal): Promise<void> {
    const backoff = new Backoff(RETRY_MS_MIN, 4_000);
    while (!signal.aborted) {
      const gateway = this.#gatewayOf();
      this.#restart = new AbortController();
      const round = AbortSignal.any([signal, this.#restart.signal]);
      if (gateway !== null && await this.#read(gateway, round)) {
        backoff.reset();
        await this.#watch(gateway, round);
      }
      if (signal.aborted) return;
      this.isWatching = false;
      if (!this.#restart.signal.aborted) await pause(backoff.next(), round);
    }
  }

  async #read(gateway: Gateway, round: AbortSignal): Promise<boolean> {
    const range = {
      key: prefixStart(this.prefix),
      range_end: prefixEnd(this.prefix),
      limit: KEY_COUNT_MAX,
      serializable: true,
    };
    const beganMs = Date.now();
    let asked = await gateway.ask("/v3/kv/range", range);
    const hasValues = asked.kind !== "silent" || asked.why !== "tooLarge";
    // The answer with all values may be too large: without them, names and revisions can still be read.
    if (!hasValues) {
      asked = await gateway.ask("/v3/kv/range", { ...range, keys_only: true });
    }
    this.#readMs = Date.now() - beganMs;
    if (round.aborted) return false;
    const page = asked.kind === "ok" ? readKeyPage(asked.value) : null;
    if (page === null) {
      this.error = asked.kind === "ok" ? { kind: "silent", why: "foreign" } : asked;
      return false;
    }
    this.error = null;
    this.hasValues = hasValues;
    this.#noteGone(page, gateway);
    this.page = page;
    this.#pagePrefix = this.prefix;
    return true;
  }

  /** Compares the pages, because a watch misses what happens while it reconnects. */
  #noteGone({ header, rows, count }: KeyPage, gateway: Gateway): void {
    // A member that is behind lacks keys that were never deleted.
    const isLater = this.#pagePrefix === this.prefix &&
      header.revision >= (this.page?.header.revision ?? Infinity);
    const keys = new Set(rows.map(({ key }) => key));
    const last = count > rows.length ? rows.at(-1) : undefined;
    const isGone = ({ key }: KeyRow) => !keys.has(key) && (!last || compareKeys(key, last.key) < 0);
    const deleted = (isLater ? this.page!.rows : []).filter(isGone).map((row) => ({
      row: { ...row, value: firstBytes(row.value, PAST_VALUE_BYTES_MAX) },
      goneAtMs: Date.now(),
    }));
    const earlier = isLater ? this.gone.filter(({ row }) => !keys.has(row.key)) : [];
    this.gone = [...earlier, ...deleted].slice(-KEY_COUNT_MAX);
    if (deleted.length === 0) return;
    this.onDeleted(deleted.map(({ row }) => row), gateway);
    setTimeout(() => this.gone = this.gone.filter((one) => !deleted.includes(one)), GONE_MS);
  }

  /** Watches until the stream ends, the source of keys changes, or the round is over. */
  async #watch(gateway: Gateway, round: AbortSignal): Promise<void> {
    const over = new AbortController();
    const ended = AbortSignal.any([round, over.signal]);
    const create_request = {
      key: prefixStart(this.prefix),
      range_end: prefixEnd(this.prefix),
      start_revision: String(this.page!.header.revision + 1),
    };
    const init = { method: "POST", body: JSON.stringify({ create_request }) };
    const opened = await gateway.open("/v3/watch", init, ended);
    if (opened.kind !== "ok") {
      if (!round.aborted) this.error = opened;
      return;
    }
    this.isWatching = true;
    const refreshing = this.#refresh(gateway, ended, () => over.abort());
    await readLines(opened.value, (line) => {
      const result = line["result"];
      const answer = typeof result === "object" && result !== null ? readWatchResponse(result as Json) : null;
      if (answer === null || answer.canceled || ended.aborted) return false;
      if (answer.events.length > 0) this.#remember(answer);
      return true;
    });
    over.abort();
    await refreshing;
  }

  /**
   * Reads the page again where a change made it stale, and ends the watch when keys come from another member.
   */
  async #refresh(gateway: Gateway, ended: AbortSignal, end: () => void): Promise<void> {
    while (!ended.aborted) {
      await pause(Math.max(READ_EVERY_MS, READ_PAUSE_FACTOR * this.#readMs), ended);
      this.#readMs = 0;
      if (ended.aborted) return;
      if (this.#gatewayOf() !== gateway) return end();
      if (!this.#isStale) continue;
      this.#isStale = false;
      if (!await this.#read(gateway, ended)) this.#isStale = true;
    }
  }

  #remember({ events, header }: WatchResponse): void {
    const history = new Map(this.history);
    for (const { isDelete, row } of events) {
      const { versions, changes } = history.get(row.key) ?? this.#known(row.key);
      if (versions.some(({ revision }) => revision >= row.modRevision)) continue;
      const version = { ...versionOf(row), ...isDelete && { value: null }, term: header.term };
      history.delete(row.key);
      history.set(row.key, {
        versions: [...versions, version].slice(-VERSION_COUNT_MAX),
        changes: changes + 1,
      });
    }
    for (const key of history.keys()) {
      if (history.size <= HISTORY_KEY_COUNT_MAX) break;
      history.delete(key);
    }
    this.history = history;
    this.#isStale = true;
  }

  /** The version of a key that the page showed before the key's first change. */
  #known(key: string): KeyHistory {
    const row = this.page?.rows.find((one) => one.key === key);
    return { versions: row === undefined ? [] : [versionOf(row)], changes: 0 };
  }

  /** The versions of a key that the page has seen. */
  pastOf(row: KeyRow): KeyHistory {
    return this.history.get(row.key) ?? { versions: [versionOf(row)], changes: 0 };
  }
}

function versionOf(row: KeyRow): KeyVersion {
  return { revision: row.modRevision, value: firstBytes(row.value, PAST_VALUE_BYTES_MAX), term: null };
}
