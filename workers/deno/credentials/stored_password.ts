// What a member stores for a user: the bcrypt hash of the password. After an entry of etcd 3.4 it is the password
// itself, until plain_passwords.ts has hashed it.

import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import bcrypt from "bcryptjs";
import { isPasswordHash } from "#core/member/auth/requests.ts";
import { PLACEHOLDER_PREFIX } from "#core/member/wire/password_entry.ts";

const COST = 10;

export function isRightPassword(password: string, stored: string): boolean {
  if (isPasswordHash(stored)) return bcrypt.compareSync(password, stored);
  return timingSafeEqual(digest(password), digest(stored));
}

/** For files and snapshots that an etcd reads. */
export function storedHash(stored: string): string {
  return isPasswordHash(stored) ? stored : bcrypt.hashSync(stored, COST);
}

/** See `PLACEHOLDER_PREFIX`. It is shorter than the 72 bytes that bcrypt reads. */
export function placeholderPassword(): string {
  return PLACEHOLDER_PREFIX + randomBytes(16).toString("hex");
}

function digest(text: string): Uint8Array {
  return createHash("sha256").update(text).digest();
}
