// "Require a leader" (metadata "hasleader": "true"), for every call that streams. Such a call ends with "no leader"
// once its member has been without one for too long, so that the client moves to another member. A unary call is
// only refused on arrival: a lock that waits keeps its place in the queue. (v3rpc/interceptor.go)

import { isEtcdError } from "../../base/etcd_error.ts";
import type { CallMethod, CallSink, OpenCall } from "../../member/wire/rpc.ts";
import type { MemberCall } from "./member_port.ts";

/** Opens a call that streams. Hosts use this instead of `method.open`, so that no stream escapes the rule. */
export function openStream(
  method: CallMethod<MemberCall>,
  context: MemberCall,
  sink: CallSink,
): OpenCall {
  const { member, requireLeader } = context;
  if (!requireLeader) return method.open(context, sink);
  // The member decides when its leader is lost. A stream without watches gets that error, and nothing else.
  const sentinel = member.request({ kind: "watch", requireLeader }, (response) => {
    if (!isEtcdError(response)) return;
    call.cancel();
    sink.end(response);
  });
  const call = method.open(context, {
    send: (response) => sink.send(response),
    end: (error) => {
      member.cancel(sentinel);
      sink.end(error);
    },
  });
  return {
    ...call,
    cancel: () => {
      member.cancel(sentinel);
      call.cancel();
    },
  };
}
