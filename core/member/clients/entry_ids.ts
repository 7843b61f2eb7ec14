// Ids for log entries, unique in the cluster and across restarts (etcd's idutil). The first two bytes come
// from the member id. The other six begin with the member's start id and count up.
//
//   | 2 bytes of member id | 5 bytes of start id | 1 byte and more of counter |

import { hexOfUint64 } from "../../base/bytes.ts";
import type { MemberId } from "../../base/ids.ts";

const SUFFIX_VALUES = 2 ** 48;

export class EntryIds {
  readonly #prefix: number;
  #suffix: number;

  /** @param startId differs from that of every earlier start. */
  constructor(member: MemberId, startId: number) {
    this.#prefix = Number.parseInt(member.slice(-4), 16);
    this.#suffix = ((startId % 2 ** 40) * 256) % SUFFIX_VALUES;
  }

  static restore(state: { readonly member: MemberId; readonly suffix: number }): EntryIds {
    const ids = new EntryIds(state.member, 0);
    ids.#suffix = state.suffix;
    return ids;
  }

  /** The suffix that `next` counted to. */
  capture(): number {
    return this.#suffix;
  }

  /** The ID that `next` will return. */
  peek(): string {
    const suffix = this.#suffix, id = this.next();
    this.#suffix = suffix;
    return id;
  }

  /** 16 hex digits, never all zero (zero means "no request" in an entry). */
  next(): string {
    this.#suffix = (this.#suffix + 1) % SUFFIX_VALUES;
    if (this.#suffix === 0) this.#suffix = 1;
    const high = (this.#prefix << 16) | Math.floor(this.#suffix / 2 ** 32);
    return hexOfUint64(high, this.#suffix >>> 0);
  }
}
