// bcrypt is slow by design, and every client can cause it: forty wrong passwords at once would delay a
// leader's heartbeats until it loses its leadership. So it runs on its own thread. And because etcdctl
// authenticates again for every command, a correct password is recognized for a while without bcrypt.

import type { Buffer } from "node:buffer";
import { createHmac, timingSafeEqual } from "node:crypto";
import { PasswordThread } from "./password_thread.ts";

/** The default lifetime of a token. A client with a token needs no password for that time anyway. */
const REMEMBERED_MS = 300_000;
const REMEMBERED_COUNT_MAX = 1_000;

export class Passwords {
  readonly #rememberedMs: number;
  /** A random key of this process, which is never written. A tag cannot be checked without it. */
  readonly #key = crypto.getRandomValues(new Uint8Array(32));
  /** Tags of correct passwords, by their hash. A changed password has another hash, and so no tag. */
  readonly #tags = new Map<string, Buffer>();
  #forgetTimer: ReturnType<typeof setTimeout> | null = null;
  readonly #thread = new PasswordThread();

  /** @param rememberedMs how long a correct password is recognized. */
  constructor(rememberedMs = REMEMBERED_MS) {
    this.#rememberedMs = rememberedMs;
  }

  /** @param cost of bcrypt: the number of rounds is 2 to this power; 4 to 31. */
  async hash(password: string, cost: number): Promise<string> {
    return await this.#thread.run((work) => work.hash(password, cost));
  }

  /** Whether the hash belongs to this password. For a wrong one, this always takes the time of bcrypt. */
  async matches(password: string, passwordHash: string): Promise<boolean> {
    const tag = createHmac("sha256", this.#key).update(passwordHash).update("\0").update(password).digest();
    const known = this.#tags.get(passwordHash);
    if (known !== undefined && timingSafeEqual(known, tag)) return true;
    const isRight = await this.#thread.run((work) => work.compare(password, passwordHash));
    if (isRight) this.#remember(passwordHash, tag);
    return isRight;
  }

  /** Ends the thread. Its open requests get no result. */
  close(): void {
    this.#thread.close();
    this.#forget();
  }

  #remember(passwordHash: string, tag: Buffer): void {
    if (this.#tags.size >= REMEMBERED_COUNT_MAX) this.#forget();
    this.#tags.set(passwordHash, tag);
    this.#forgetTimer ??= setTimeout(() => this.#forget(), this.#rememberedMs);
  }

  #forget(): void {
    if (this.#forgetTimer !== null) clearTimeout(this.#forgetTimer);
    this.#forgetTimer = null;
    this.#tags.clear();
  }
}
