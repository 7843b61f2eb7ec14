// The long calls of etcd's API: streams, and calls that wait for an event. services.ts has the calls with a
// single, immediate response.

import type { CallMethod } from "../../member/wire/rpc.ts";
import { ELECTION_CALLS } from "./election_recipes.ts";
import { LEASE_KEEP_ALIVE } from "./keep_alive_stream.ts";
import { LOCK_CALLS } from "./lock_recipes.ts";
import type { MemberCall } from "./member_port.ts";
import { RANGE_STREAM } from "./range_stream.ts";
import { WATCH } from "./watch_stream.ts";

export { openStream } from "./leader_requirement.ts";
export { withCredentials } from "./member_port.ts";
export type { MemberCall, MemberPort } from "./member_port.ts";

export type EtcdCall = CallMethod<MemberCall>;

/** By path ("/etcdserverpb.Watch/Watch"). */
export const ETCD_CALLS: ReadonlyMap<string, EtcdCall> = new Map(
  [RANGE_STREAM, WATCH, LEASE_KEEP_ALIVE, ...LOCK_CALLS, ...ELECTION_CALLS].map((
    method,
  ) => [method.path, method]),
);
