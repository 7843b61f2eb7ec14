// Finds the values that a link or a file would hold although its sender cannot see them: those that no chapter
// shows, and that no key has now. Most are from an earlier visit, and still on the members' disks.

import { keyText, valueText } from "#core/base/printed_key.ts";
import { shortText } from "#core/member/clients/request_facts.ts";
import { KvStore } from "#core/member/kv/kv_store.ts";
import { SHOWN_KEY } from "#core/member/view/view.ts";
import { equalBytes } from "#core/base/bytes.ts";
import type { Section } from "../../account/lines.ts";
import type { SimRun } from "../run.ts";
import { filterRun } from "./filter_run.ts";

export interface SendersView {
  /** The sections of "What happened". */
  readonly sections: readonly Section[];
  /** The run at the end of what is shared. */
  readonly run: SimRun;
}

/** The keys and the values that a generated load writes, such as k2 and 117. */
const [LOAD_KEY, COUNTER] = [/^k\d+$/, /^[1-9]\d*$/];

/**
 * @param shared the plain data that is about to be encoded.
 * @returns the keys as the page prints them, sorted.
 */
export function unseenKeys(shared: unknown, { sections, run }: SendersView): readonly string[] {
  const store = newestStore(run);
  const hasLoad = sections.some(({ heading }) => heading.kind === "load");
  // A heading has only the beginning of a long value, so it vouches for one value, and not for all that begin so.
  const headingCounts = new Map<string, number>();
  for (const { heading } of sections) {
    if (heading.kind !== "request" || heading.request.kind !== "put") continue;
    const shown = JSON.stringify([heading.request.key, heading.request.value]);
    headingCounts.set(shown, (headingCounts.get(shown) ?? 0) + 1);
  }

  const pairs = [...heldPairs(shared)];
  const countMax = Math.max(store?.revision ?? 0, pairs.length);
  const byHeading = Map.groupBy(
    pairs,
    ({ key, value }) => JSON.stringify([shortText(key, keyText), shortText(value)]),
  );
  const isSeenOtherwise = ({ key, value }: Pair) => {
    const present = store?.keyValueAt(key, store.revision)?.value;
    if (present !== undefined && equalBytes(present, value)) return true;
    if (!COUNTER.test(valueText(value))) return false;
    // The Write button counts 1, 2, 3, which tells no more than the revision does.
    return keyText(key) === SHOWN_KEY
      ? Number(valueText(value)) <= countMax
      : hasLoad && LOAD_KEY.test(keyText(key));
  };
  const unseen = [...byHeading].flatMap(([shown, alike]) =>
    alike.length <= (headingCounts.get(shown) ?? 0) ? [] : alike.filter((pair) => !isSeenOtherwise(pair))
  );
  return [...new Set(unseen.map(({ key }) => keyText(key)))].sort();
}

interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** Each distinct pair once. */
function heldPairs(shared: unknown): Iterable<Pair> {
  const pairs = new Map<string, Pair>();
  filterRun(shared, (key, value) => {
    if (value !== null) pairs.set(`${keyText(key)}\n${keyText(value)}`, { key, value });
    return true;
  });
  return pairs.values();
}

/** Null if no member runs. */
function newestStore({ sim }: SimRun): KvStore | null {
  const machines = sim.capture().slots.flatMap(({ member }) => member?.consensus.machine ?? []);
  const newest = machines.sort((a, b) => b.applied - a.applied)[0];
  return newest === undefined ? null : KvStore.restore(newest.kv);
}
