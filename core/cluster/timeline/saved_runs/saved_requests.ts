// The fields of each client request in a saved run. A request that etcd answers with an error, such as one with an
// empty key or a negative revision, is valid here: a visitor may have sent it.

import * as v from "valibot";
import type { MemberId } from "#core/base/ids.ts";
import { COUNT, type FieldsByKind, type FieldsOf, integerIn, variantOf } from "#core/base/schema.ts";
import type { ClientRequest, WatchCreate, WatchMessage } from "#core/member/io.ts";
import { type Compare, type CompareTarget, isReadOnlyTxn, type RequestOp } from "#core/member/kv/requests.ts";

export const MEMBER_ID = v.custom<MemberId>((id) => typeof id === "string" && /^[0-9a-f]{16}$/.test(id));
export const URLS = v.array(v.string());
export const DEADLINE_TICKS = integerIn(1, Number.MAX_SAFE_INTEGER);

/** Early releases saved what was typed in the terminal, even beyond the safe integers. */
const INT64 = integerIn(-(2 ** 63), 2 ** 63);
const LEASE_ID = v.pipe(v.string(), v.regex(/^([0-9a-f]{16})?$/));
const BYTES = v.instance(Uint8Array);
const KEYS = { key: BYTES, rangeEnd: BYTES };
/** Deeper transactions would overflow the stack of this check. */
const TXN_DEPTH_MAX = 128;

export const WATCH_CREATE = v.object(
  {
    ...KEYS,
    watchId: INT64,
    startRevision: INT64,
    prevKv: v.boolean(),
    noPut: v.boolean(),
    noDelete: v.boolean(),
    progressNotify: v.boolean(),
    fragment: v.boolean(),
    withholdsEarlyProgress: v.optional(v.boolean()),
  } satisfies FieldsOf<WatchCreate>,
);

export const WATCH_MESSAGE = variantOf<WatchMessage>({
  create: { create: WATCH_CREATE },
  cancel: { watchId: INT64 },
  progress: {},
});

const COMPARE = v.object(
  {
    ...KEYS,
    result: v.picklist(["equal", "greater", "less", "notEqual"]),
    target: variantOf<CompareTarget>({
      version: { value: INT64 },
      create: { value: INT64 },
      mod: { value: INT64 },
      value: { value: BYTES },
      lease: { value: LEASE_ID },
    }),
  } satisfies FieldsOf<Compare>,
);

const SIMPLE_OPERATIONS: Omit<FieldsByKind<RequestOp>, "txn"> = {
  range: {
    ...KEYS,
    limit: INT64,
    revision: INT64,
    sortOrder: v.picklist(["none", "ascend", "descend"]),
    sortTarget: v.picklist(["key", "version", "create", "mod", "value"]),
    serializable: v.boolean(),
    keysOnly: v.boolean(),
    countOnly: v.boolean(),
    minModRevision: INT64,
    maxModRevision: INT64,
    minCreateRevision: INT64,
    maxCreateRevision: INT64,
  },
  put: {
    key: BYTES,
    value: BYTES,
    lease: LEASE_ID,
    prevKv: v.boolean(),
    ignoreValue: v.boolean(),
    ignoreLease: v.boolean(),
  },
  deleteRange: { ...KEYS, prevKv: v.boolean() },
};

function operationsAt(depth: number): FieldsByKind<RequestOp> {
  const nested = v.lazy(() => variantOf<RequestOp>(operationsAt(depth + 1)));
  const branch = v.array(depth < TXN_DEPTH_MAX ? nested : v.never());
  return { ...SIMPLE_OPERATIONS, txn: { compare: v.array(COMPARE), success: branch, failure: branch } };
}

/** Only the server sets `passwordFor34`. */
const NEW_PASSWORD = { passwordHash: v.string(), passwordFor34: v.optional(v.never()) };

export const SAVED_REQUESTS: FieldsByKind<ClientRequest> = {
  ...operationsAt(0),
  compact: { revision: INT64, physical: v.boolean(), keepsDeletions: v.optional(v.boolean()) },
  watch: { requireLeader: v.boolean() },

  leaseGrant: { id: LEASE_ID, ttl: INT64 },
  leaseRevoke: { id: LEASE_ID },
  leaseKeepAlive: { id: LEASE_ID, requireLeader: v.optional(v.literal(true)) },
  leaseTimeToLive: { id: LEASE_ID, keys: v.boolean() },
  leaseLeases: {},

  memberList: { linearizable: v.boolean() },
  memberAdd: { peerUrls: URLS, isLearner: v.boolean(), unixSeconds: COUNT },
  memberRemove: { member: MEMBER_ID },
  memberPromote: { member: MEMBER_ID },
  memberUpdate: { member: MEMBER_ID, peerUrls: URLS },
  voters: { voters: v.array(MEMBER_ID) },
  moveLeader: { target: MEMBER_ID },
  campaign: {},
  pinElection: { deadlineTicks: DEADLINE_TICKS, restarts: v.optional(v.literal(true)) },

  status: {},
  hash: {},
  hashKv: { revision: INT64 },
  defragment: {},
  alarm: {
    action: v.picklist(["get", "activate", "deactivate"]),
    member: v.nullable(MEMBER_ID),
    alarm: v.picklist(["none", "noSpace", "corrupt"]),
  },
  downgrade: { action: v.picklist(["validate", "enable", "cancel"]), version: v.string() },
  clusterVersion: { version: v.string() },

  authEnable: {},
  authDisable: {},
  authStatus: {},
  authenticate: { name: v.string(), simpleToken: v.string() },
  passwordOf: { name: v.string() },
  mayAdminister: {},
  userList: {},
  userAdd: { name: v.string(), ...NEW_PASSWORD, noPassword: v.boolean() },
  userChangePassword: { name: v.string(), ...NEW_PASSWORD },
  userGet: { name: v.string() },
  userDelete: { name: v.string() },
  userGrantRole: { name: v.string(), role: v.string() },
  userRevokeRole: { name: v.string(), role: v.string() },
  roleList: {},
  roleAdd: { name: v.string() },
  roleGet: { name: v.string() },
  roleDelete: { name: v.string() },
  roleGrantPermission: {
    name: v.string(),
    permission: v.object({ ...KEYS, type: v.picklist(["read", "write", "readWrite"]) }),
  },
  roleRevokePermission: { name: v.string(), ...KEYS },
};

export const REQUEST = v.pipe(
  variantOf<ClientRequest>(SAVED_REQUESTS),
  // No release could encode any other transaction for the log.
  v.check((request) => request.kind !== "txn" || isReadOnlyTxn(request) || hasSafeNumbers(request)),
);

function hasSafeNumbers(value: unknown): boolean {
  if (typeof value === "number") return Number.isSafeInteger(value);
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return true;
  return Object.values(value).every(hasSafeNumbers);
}
