// A recording's digest covers its JSON text, but tools such as `jq -S` reorder an object's keys. So each object
// has one order, which the reader can restore.

/**
 * An object takes the first order that has all its keys, and otherwise the alphabet's. Saved digests depend on
 * this list: never change it.
 */
const ORDERS = [
  "members entries delays endMs digest",
  "info place bootstrap wiped removed restartedEmpty",
  "id name peerUrls clientUrls isLearner",
  "state why disk tickEveryMs wiped restartedEmpty durableIndex",
  "cuts troubles layout",
  "press refusal",
  "id isLast",
  "member summary",
  "kind values text",
  // Inputs
  "kind requestId request credentials connectedPeers",
  "kind requestId message count",
  "kind peer writeId",
  "kind from to term logTerm index entries commit reject rejectHint snapshot context",
  "index term kind data",
  // Requests
  "kind key value lease prevKv ignoreValue ignoreLease",
  "kind key rangeEnd limit revision sortOrder sortTarget serializable keysOnly countOnly " +
  "minModRevision maxModRevision minCreateRevision maxCreateRevision",
  "kind rangeEnd prevKv key",
  "kind compare success failure",
  "kind key isSerializable",
  "kind peerUrls isLearner unixSeconds",
  "kind target",
  // Actions
  "kind member keep delayMs tickEveryMs ticks deadlineTicks gesture",
  "kind info members",
  "kind a b ms",
  "kind groups",
  "kind name site",
  "kind from to settings",
  "from to delayMs delayMsMin delayMsMax lossPerMille duplicatePerMille",
  "sites roundTrips",
  "name members",
].map((keys) => keys.split(" "));

/** A copy of plain data, with the keys of each object in their order. */
export function inKeyOrder<Value>(value: Value): Value {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(inKeyOrder) as Value;
  // JSON holds these as strings and lists.
  if (value instanceof Uint8Array || value instanceof Map || value instanceof Set) return value;
  const fields = value as Record<string, unknown>;
  const keys = Object.keys(fields).filter((key) => fields[key] !== undefined);
  const order = ORDERS.find((known) => keys.every((key) => known.includes(key)));
  const ordered = order?.filter((key) => keys.includes(key)) ?? keys.sort();
  return Object.fromEntries(ordered.map((key) => [key, inKeyOrder(fields[key])])) as Value;
}
