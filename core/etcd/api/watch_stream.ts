// The Watch service: each gRPC or JSON stream is one watch stream of the member.

import type { JsonObject, JsonValue, MessageInitShape } from "@bufbuild/protobuf";
import { isEtcdError } from "../../base/etcd_error.ts";
import { storedEventsOf } from "../../member/clients/watch_results.ts";
import type { WatchMessage, WatchResult } from "../../member/io.ts";
import { Event_EventType as EventType, EventSchema } from "../../member/wire/gen/kv_pb.ts";
import {
  Watch,
  WatchCreateRequest_FilterType as FilterType,
  type WatchRequest,
  WatchResponseSchema,
} from "../../member/wire/gen/rpc_pb.ts";
import { saturate } from "../../member/wire/integers.ts";
import { keyValueToWire } from "../../member/wire/kv_messages.ts";
import { eventItems } from "../../member/wire/large_answers.ts";
import { smallFields } from "../../member/wire/large_message.ts";
import { call, type CallMethod, type CallReply, jsonOf } from "../../member/wire/rpc.ts";
import { headerOf, type MemberAnswer, resultOf } from "./answers.ts";
import { encodeEventsResponse } from "./kv_responses.ts";
import type { MemberCall } from "./member_port.ts";
import { WatchIds } from "./watch_ids.ts";

export const WATCH: CallMethod<MemberCall> = call(
  Watch.method.watch,
  ({ member }: MemberCall, reply) => {
    const ids = new WatchIds();
    const requestId = member.request({ kind: "watch", requireLeader: false }, (response) => {
      if (isEtcdError(response)) reply.end(response);
      else sendResponse(reply, response, ids);
    });
    return {
      take: (message) => {
        const decoded = messageOf(message, ids);
        if (decoded) member.streamMessage(requestId, decoded);
      },
      // A client that sends no more messages still gets events. The stream ends when the client cancels it.
      halfClose: () => {},
      cancel: () => member.cancel(requestId),
      ackResponses: (count) => member.ackResponses(requestId, count),
    };
  },
);

/** Null for a message from a newer client, or about an unknown watch. etcd does not respond to those. */
function messageOf({ requestUnion }: WatchRequest, ids: WatchIds): WatchMessage | null {
  switch (requestUnion.case) {
    case "createRequest": {
      const { key, rangeEnd, startRevision, filters, watchId, prevKv, progressNotify, fragment } =
        requestUnion.value;
      return {
        kind: "create",
        create: {
          key,
          rangeEnd,
          startRevision: saturate(startRevision),
          watchId: ids.toCreate(watchId),
          prevKv,
          progressNotify,
          fragment,
          noPut: filters.includes(FilterType.NOPUT),
          noDelete: filters.includes(FilterType.NODELETE),
        },
      };
    }
    case "cancelRequest": {
      const watchId = ids.find(requestUnion.value.watchId);
      return watchId === null ? null : { kind: "cancel", watchId };
    }
    case "progressRequest":
      return { kind: "progress" };
    case undefined:
      return null;
  }
}

function sendResponse(
  reply: CallReply<MessageInitShape<typeof WatchResponseSchema>>,
  answer: MemberAnswer,
  ids: WatchIds,
): void {
  const result = resultOf(answer, "watch");
  const stored = storedEventsOf(result);
  const watchId = ids.ofResponse(result);
  if (stored === null && result.events.length > 0) {
    return reply.sendEncoded({
      toBytes: () => encodeEventsResponse(result, answer.header, watchId),
      toJson: () => ({
        ...jsonOf(WatchResponseSchema, fieldsOf(answer, result, watchId)) as JsonObject,
        events: eventsJson(result.events),
      }),
      large: null,
    });
  }
  const fields = fieldsOf(answer, result, watchId);
  if (stored === null) return reply.send(fields);
  const whole = {
    ...fields,
    get events() {
      return result.events.map(eventToWire);
    },
  };
  const items = eventItems(stored, WatchResponseSchema.field.events.number);
  reply.send(whole, [smallFields(WatchResponseSchema, fields), { kind: "items", name: "events", items }]);
}

/** All fields but the events. */
function fieldsOf(answer: MemberAnswer, result: WatchResult, watchId: bigint) {
  const { created, cancelled, cancelReason, compactRevision, fragment } = result;
  return {
    header: headerOf(answer),
    watchId,
    created,
    canceled: cancelled,
    cancelReason,
    compactRevision: BigInt(compactRevision),
    fragment,
  };
}

/** Watches of the same keys get the same list of events, and its JSON lives only as long as it does. */
const convertedEvents = new WeakMap<WatchResult["events"], JsonValue>();

function eventsJson(events: WatchResult["events"]): JsonValue {
  const json = convertedEvents.get(events) ?? events.map((event) => jsonOf(EventSchema, eventToWire(event)));
  convertedEvents.set(events, json);
  return json;
}

function eventToWire({ kind, kv, prevKv }: WatchResult["events"][number]) {
  return {
    type: kind === "put" ? EventType.PUT : EventType.DELETE,
    kv: keyValueToWire(kv),
    ...(prevKv ? { prevKv: keyValueToWire(prevKv) } : {}),
  };
}
