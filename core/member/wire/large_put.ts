// The response to a put that returns a large previous value. The value is sent from where it is stored.

import { EMPTY_BYTES } from "../../base/bytes.ts";
import type { PutResponse } from "../kv/requests.ts";
import { KeyValueSchema } from "./gen/kv_pb.ts";
import { PutResponseSchema } from "./gen/rpc_pb.ts";
import { leaseToWire } from "./integers.ts";
import { keyValueToWire, type WireHeader } from "./kv_messages.ts";
import { fieldHead, type LargeMessage, smallFields } from "./large_message.ts";

/** Smaller values are copied. */
const STORED_BYTES_MIN = 16 * 1024;

/** Null for a small response. */
export function largePut({ prevKv }: PutResponse, header: () => WireHeader): LargeMessage | null {
  if (prevKv === null || prevKv.value.length < STORED_BYTES_MIN) return null;
  const { value } = prevKv;
  const before = keyValueToWire({ ...prevKv, value: EMPTY_BYTES, lease: "" });
  const { number, name } = PutResponseSchema.field.prevKv;
  const message: LargeMessage = [
    smallFields(KeyValueSchema, before),
    { kind: "small", bytes: fieldHead(KeyValueSchema.field.value.number, value.length), json: () => ({}) },
    { kind: "small", bytes: value, json: () => ({ value: value.toBase64() }) },
    smallFields(KeyValueSchema, { lease: leaseToWire(prevKv.lease) }),
  ];
  return [smallFields(PutResponseSchema, { header: header() }), { kind: "message", number, name, message }];
}
