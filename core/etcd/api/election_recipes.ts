// The Election service. The first in the queue is the leader, and its key's value is its proclamation.
// (clientv3/concurrency/election.go, api/v3election)

import type { MessageInitShape } from "@bufbuild/protobuf";
import { EMPTY_BYTES, toHex } from "../../base/bytes.ts";
import { otherError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import {
  compare,
  deleteRangeRequest,
  type KeyValue,
  type LeaseId,
  prefixEnd,
  putRequest,
  rangeRequest,
  type RequestOp,
  type TxnRequest,
  txnRequest,
} from "../../member/kv/requests.ts";
import { Election, type LeaderKey } from "../../member/wire/gen/v3election_pb.ts";
import { leaseFromWire, leaseToWire, saturate } from "../../member/wire/integers.ts";
import { keyValueToWire, type WireHeader } from "../../member/wire/kv_messages.ts";
import type { CallMethod } from "../../member/wire/rpc.ts";
import { headerOf, type MemberAnswer, resultOf } from "./answers.ts";
import {
  confirmTurn,
  firstCreated,
  firstOf,
  grantSession,
  keyOf,
  LOST_WATCH,
  prefixOf,
  waitForTurn,
} from "./concurrency.ts";
import type { MemberCall } from "./member_port.ts";
import { ask, nextEvents, type Recipe, recipeCall, type RecipePart } from "./recipe.ts";

const NO_LEADER = otherError("election: no leader");
const NOT_LEADER = otherError("election: not leader");
const MISSING_LEADER = otherError('"leader" field must be provided');

/** A leader's key and the revision that created it. Together they identify one leadership. */
interface Leadership {
  readonly key: Uint8Array;
  readonly revision: Revision;
  readonly lease: LeaseId;
}

type HeaderFields = { readonly header: WireHeader };
type LeaderFields = HeaderFields & { readonly kv: ReturnType<typeof keyValueToWire> };
type CampaignFields = MessageInitShape<typeof Election.method.campaign.output>;

export const ELECTION_CALLS: readonly CallMethod<MemberCall>[] = [
  recipeCall(
    Election.method.campaign,
    ({ name, lease, value }) => campaign(name, leaseFromWire(lease), value),
  ),
  recipeCall(Election.method.proclaim, ({ leader, value }) => proclaim(leader, value)),
  recipeCall(Election.method.leader, ({ name }) => leader(name)),
  recipeCall(Election.method.observe, ({ name }) => observe(name)),
  recipeCall(Election.method.resign, ({ leader }) => resign(leader)),
];

export function* campaign(name: Uint8Array, givenLease: LeaseId, value: Uint8Array): Recipe<CampaignFields> {
  const lease = givenLease === "" ? yield* grantSession() : givenLease;
  const prefix = prefixOf(name);
  const key = keyOf(prefix, lease);
  let answer = yield* ask(txnRequest({
    compare: [compare({ key, target: { kind: "create", value: 0 } })],
    success: [putRequest({ key, value, lease })],
    failure: [rangeRequest({ key })],
  }));
  const { succeeded, revision, responses } = resultOf(answer, "txn");
  const own = succeeded ? null : firstOf(responses[0])!;
  const leadership: Leadership = { key, lease, revision: own ? own.createRevision : revision };
  const leaveQueue = whileLeading(leadership, deleteRangeRequest({ key }));
  if (own && toHex(own.value) !== toHex(value)) {
    // This owner is in the queue already, with another value.
    yield { kind: "undoBy", whenCancelled: leaveQueue, whenFailed: leaveQueue };
    const proclaimed = yield* put(leadership, value);
    if (!proclaimed) return NOT_LEADER;
    answer = proclaimed;
  }
  yield { kind: "undoBy", whenCancelled: leaveQueue, whenFailed: null };
  if (!(yield* waitForTurn(prefix, leadership.revision))) return LOST_WATCH;
  // etcd lacks this check, and tells a candidate whose lease has expired that it leads.
  if (!(yield* confirmTurn(key, leadership.revision))) return NOT_LEADER;
  const rev = BigInt(leadership.revision);
  yield {
    kind: "send",
    fields: { header: headerOf(answer), leader: { name, key, rev, lease: leaseToWire(lease) } },
  };
  return null;
}

function* proclaim(leader: LeaderKey | undefined, value: Uint8Array): Recipe<HeaderFields> {
  if (!leader) return MISSING_LEADER;
  const proclaimed = yield* put(leadershipOf(leader), value);
  if (!proclaimed) return NOT_LEADER;
  yield { kind: "send", fields: { header: headerOf(proclaimed) } };
  return null;
}

function* leader(name: Uint8Array): Recipe<LeaderFields> {
  const answer = yield* ask(firstCreated(prefixOf(name)));
  const kv = resultOf(answer, "range").kvs[0];
  if (!kv) return NO_LEADER;
  yield { kind: "send", fields: { header: headerOf(answer), kv: keyValueToWire(kv) } };
  return null;
}

/** A former leader may resign too, which has no effect and is not an error. */
function* resign(leader: LeaderKey | undefined): Recipe<HeaderFields> {
  if (!leader) return MISSING_LEADER;
  const leadership = leadershipOf(leader);
  const request = whileLeading(leadership, deleteRangeRequest({ key: leadership.key }));
  const answer = yield* ask(request);
  yield { kind: "send", fields: { header: headerOf(answer) } };
  return null;
}

/**
 * Every value that leaders proclaim, from the present one on. Leaderships that end between two reads are
 * skipped.
 */
export function* observe(name: Uint8Array): Recipe<LeaderFields> {
  const prefix = prefixOf(name);
  for (;;) {
    const answer = yield* ask(firstCreated(prefix));
    const present = resultOf(answer, "range").kvs[0];
    const found = present
      ? { kv: present, header: headerOf(answer) }
      : yield* waitForLeader(prefix, resultOf(answer, "range").revision + 1);
    if (!found) return null;
    const { kv, header } = found;
    yield { kind: "send", fields: { header, kv: keyValueToWire(kv) } };

    const startRevision = Number(header.revision) + 1;
    yield { kind: "watch", key: kv.key, rangeEnd: EMPTY_BYTES, startRevision };
    for (let isGone = false; !isGone;) {
      const update = yield* nextEvents();
      if (!update) return null;
      for (const event of update.events) {
        isGone = event.kind === "delete";
        if (isGone) break;
        yield { kind: "send", fields: { header: headerOf(update.answer), kv: keyValueToWire(event.kv) } };
      }
    }
  }
}

function* waitForLeader(
  prefix: Uint8Array,
  startRevision: Revision,
): RecipePart<{ readonly kv: KeyValue; readonly header: WireHeader } | null> {
  yield { kind: "watch", key: prefix, rangeEnd: prefixEnd(prefix), startRevision };
  for (;;) {
    const update = yield* nextEvents();
    if (!update) return null;
    const put = update.events.find((event) => event.kind === "put");
    // The response may include later revisions, so the watch starts right after this one.
    if (put) {
      return { kv: put.kv, header: { ...headerOf(update.answer), revision: BigInt(put.kv.modRevision) } };
    }
  }
}

/** Null when this leadership has ended. */
function* put(leadership: Leadership, value: Uint8Array): RecipePart<MemberAnswer | null> {
  const { key, lease } = leadership;
  const request = whileLeading(leadership, putRequest({ key, value, lease }));
  const answer = yield* ask(request);
  return resultOf(answer, "txn").succeeded ? answer : null;
}

function whileLeading({ key, revision }: Leadership, op: RequestOp): TxnRequest {
  return txnRequest({
    compare: [compare({ key, target: { kind: "create", value: revision } })],
    success: [op],
  });
}

function leadershipOf({ key, rev, lease }: LeaderKey): Leadership {
  return { key, revision: saturate(rev), lease: leaseFromWire(lease) };
}
