// etcd 3.4 writes passwords to the log as they are, and each member hashes them itself. bcrypt is too slow for a
// member's step, so the member keeps such a password until this has hashed it, and takes no snapshot meanwhile.
// No entry is proposed, so tokens stay valid.

import type { AuthStore } from "#core/member/auth/auth_store.ts";
import type { Member } from "#core/member/member.ts";
import { Passwords } from "./passwords.ts";
import { storedHash } from "./stored_password.ts";

export class PlainPasswords {
  readonly #member: Pick<Member, "machine">;
  readonly #cost: number;
  readonly #passwords = new Passwords();
  /** The users that were last searched. A snapshot from the leader replaces the store. */
  #searched: { readonly store: AuthStore; readonly revision: number } | null = null;
  #isHashing = false;

  /** @param cost of bcrypt. */
  constructor(member: Pick<Member, "machine">, cost: number) {
    this.#member = member;
    this.#cost = cost;
  }

  /** Call this after each step of the member. */
  onStep(): void {
    const store = this.#member.machine.auth, { revision } = store;
    if (this.#isHashing || (this.#searched?.store === store && this.#searched.revision === revision)) return;
    this.#searched = { store, revision };
    void this.#hashAll(store);
  }

  close(): void {
    this.#passwords.close();
  }

  async #hashAll(store: AuthStore): Promise<void> {
    this.#isHashing = true;
    for (const { name, passwordHash: plain } of store.usersWithPlainPassword()) {
      // Without the thread, a pause is better than a log that is never compacted.
      const hash = await this.#passwords.hash(plain, this.#cost).catch(() => storedHash(plain));
      store.replacePlainPassword(name, { plain, hash });
    }
    this.#isHashing = false;
  }
}
