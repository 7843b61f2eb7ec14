// The Lock service. The first in the queue holds the lock. (clientv3/concurrency/mutex.go, api/v3lock)

import type { MessageInitShape } from "@bufbuild/protobuf";
import { otherError } from "../../base/etcd_error.ts";
import {
  compare,
  deleteRangeRequest,
  type LeaseId,
  putRequest,
  rangeRequest,
  txnRequest,
} from "../../member/kv/requests.ts";
import { Lock } from "../../member/wire/gen/v3lock_pb.ts";
import { leaseFromWire } from "../../member/wire/integers.ts";
import type { CallMethod } from "../../member/wire/rpc.ts";
import { headerOf, resultOf } from "./answers.ts";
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
import { ask, type Recipe, recipeCall } from "./recipe.ts";

const SESSION_EXPIRED = otherError("mutex: session is expired");

export const LOCK_CALLS: readonly CallMethod<MemberCall>[] = [
  recipeCall(Lock.method.lock, ({ name, lease }) => lock(name, leaseFromWire(lease))),
  recipeCall(Lock.method.unlock, ({ key }) => unlock(key)),
];

export function* lock(
  name: Uint8Array,
  givenLease: LeaseId,
): Recipe<MessageInitShape<typeof Lock.method.lock.output>> {
  const lease = givenLease === "" ? yield* grantSession() : givenLease;
  const prefix = prefixOf(name);
  const key = keyOf(prefix, lease);
  const answer = yield* ask(txnRequest({
    compare: [compare({ key, target: { kind: "create", value: 0 } })],
    success: [putRequest({ key, lease }), firstCreated(prefix)],
    // This owner holds the lock, or is in the queue, already.
    failure: [rangeRequest({ key }), firstCreated(prefix)],
  }));
  const { succeeded, revision, responses } = resultOf(answer, "txn");
  const ownRevision = succeeded ? revision : firstOf(responses[0])!.createRevision;
  const first = firstOf(responses[1]);
  if (!first || first.createRevision === ownRevision) {
    yield { kind: "send", fields: { header: headerOf(answer), key } };
    return null;
  }
  const leaveQueue = deleteRangeRequest({ key });
  yield { kind: "undoBy", whenCancelled: leaveQueue, whenFailed: leaveQueue };
  if (!(yield* waitForTurn(prefix, ownRevision))) return LOST_WATCH;
  const acquired = yield* confirmTurn(key, ownRevision);
  if (!acquired) return SESSION_EXPIRED;
  yield { kind: "send", fields: { header: headerOf(acquired), key } };
  return null;
}

function* unlock(key: Uint8Array): Recipe<MessageInitShape<typeof Lock.method.unlock.output>> {
  const answer = yield* ask(deleteRangeRequest({ key }));
  yield { kind: "send", fields: { header: headerOf(answer) } };
  return null;
}
