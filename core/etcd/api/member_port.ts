// The part of a member that the services use. `MemberDriver` implements it.

import type { Credentials } from "../../member/auth/requests.ts";
import type { OnResponse } from "../../member/driver.ts";
import type { ClientRequest, WatchMessage } from "../../member/io.ts";

export interface MemberPort {
  request(request: ClientRequest, onResponse: OnResponse, credentials?: Credentials): number;
  streamMessage(requestId: number, message: WatchMessage): void;
  ackResponses(requestId: number, count?: number): void;
  cancel(requestId: number): void;
}

/** The context of a long call. */
export interface MemberCall {
  readonly member: MemberPort;
  /** The client refuses responses from a member without a leader. (metadata "hasleader": "true") */
  readonly requireLeader: boolean;
}

/** The member with these credentials on every request. */
export function withCredentials(member: MemberPort, credentials: Credentials | undefined): MemberPort {
  if (credentials === undefined) return member;
  return {
    request: (request, onResponse) => member.request(request, onResponse, credentials),
    streamMessage: (requestId, message) => member.streamMessage(requestId, message),
    ackResponses: (requestId, count) => member.ackResponses(requestId, count),
    cancel: (requestId) => member.cancel(requestId),
  };
}
