// The log entries that set a password. They have two fields for it, which the programs read differently:
//
//                       password    hashedPassword
//   etcd 3.4            hashes it   does not know the field
//   etcd since 3.5      hashes it   takes it, and then ignores `password`
//   Flotilla            keeps it    takes it, and then ignores `password`
//
// (UserAdd, UserChangePassword and selectPassword in etcd's auth/store.go)

import { fromBinary, toBinary } from "@bufbuild/protobuf";
import { base64Encode, BinaryReader } from "@bufbuild/protobuf/wire";
import { utf8 } from "../../base/bytes.ts";
import { isPasswordHash } from "../auth/requests.ts";
import { type InternalRaftRequest, InternalRaftRequestSchema } from "./gen/raft_internal_pb.ts";

/**
 * Begins the `password` of an entry that has only a hash to offer. A random text follows. If the field were empty,
 * an etcd 3.4 that got the entry from another etcd would let everyone in with an empty password.
 */
export const PLACEHOLDER_PREFIX = "flotilla-placeholder-";

export type PasswordForm =
  /** Every program reads it correctly. */
  | "plain"
  /** etcd 3.4 cannot learn the password from it. */
  | "hashOnly"
  /** Every etcd takes the hash for the password. Flotilla wrote this up to 0.12.0, at cluster version 3.4. */
  | "hashAsPassword";

const { authUserAdd, authUserChangePassword } = InternalRaftRequestSchema.field;

/** Null for the data of any other entry. */
export function passwordFormOf(data: Uint8Array): PasswordForm | null {
  const request = passwordRequestIn(data);
  const fields = request?.authUserAdd ?? request?.authUserChangePassword;
  if (fields === undefined || request?.authUserAdd?.options?.noPassword) return null;
  const { password, hashedPassword } = fields;
  if (hashedPassword === "") return isPasswordHash(password) ? "hashAsPassword" : "plain";
  return password === "" || password.startsWith(PLACEHOLDER_PREFIX) ? "hashOnly" : "plain";
}

/**
 * The same request with its hash in `hashedPassword`, and a placeholder as `password`. To Flotilla, it means the same.
 * @param data of an entry whose form is not "plain".
 */
export function withPlaceholder(data: Uint8Array, placeholder: string): Uint8Array {
  const request = fromBinary(InternalRaftRequestSchema, data);
  const fields = (request.authUserAdd ?? request.authUserChangePassword)!;
  if (fields.password.startsWith(PLACEHOLDER_PREFIX)) return data;
  fields.hashedPassword ||= base64Encode(utf8(fields.password));
  fields.password = placeholder;
  return toBinary(InternalRaftRequestSchema, request);
}

/** Looks at the field numbers first, because nearly all entries are something else, and some are large. */
function passwordRequestIn(data: Uint8Array): InternalRaftRequest | null {
  try {
    const reader = new BinaryReader(data);
    while (reader.pos < reader.len) {
      const [field, wireType] = reader.tag();
      const setsPassword = field === authUserAdd.number || field === authUserChangePassword.number;
      if (setsPassword) return fromBinary(InternalRaftRequestSchema, data);
      reader.skip(wireType, field);
    }
    return null;
  } catch {
    // No program can apply it.
    return null;
  }
}
