// What a member stores for a user: the bcrypt hash of the password. In a cluster with members of etcd 3.4 it
// is the password itself, because those write it to the log, and hash it only as they apply the entry.

import { createHash, timingSafeEqual } from "node:crypto";
import bcrypt from "bcryptjs";

const HASH = /^\$2[abxy]?\$\d\d\$[./A-Za-z0-9]{53}$/;
const COST = 10;

export function isRightPassword(password: string, stored: string): boolean {
  if (HASH.test(stored)) return bcrypt.compareSync(password, stored);
  return timingSafeEqual(digest(password), digest(stored));
}

/** For files and snapshots that an etcd reads. */
export function storedHash(stored: string): string {
  return HASH.test(stored) ? stored : bcrypt.hashSync(stored, COST);
}

function digest(text: string): Uint8Array {
  return createHash("sha256").update(text).digest();
}
