// One key in the editor. Each write is a transaction on the revision that the reader has seen, so it neither
// overwrites an unseen change nor brings back a key that is gone, and it keeps the key's lease.

import { base64Encode } from "@bufbuild/protobuf/wire";
import type { Json, NoResponse, Refused, RequestResult } from "../connection/gateway.ts";
import { type KeyRow, readKeyPage, readTxnOutcome } from "../connection/responses.ts";
import { bytesOf, encodeKey, shownKey } from "./key_bytes.ts";
import { AS_TYPED, type Notation, textOfValue, valueOfText } from "./value_text.ts";

const BYTE = /\\x[0-9a-f]{2}/i;

/** Keys and values are base64. */
export interface KeyAction {
  readonly verb: "get" | "put" | "delete";
  readonly key: string;
  readonly value?: string;
}

export interface AskedMember {
  readonly name: string;
  readonly endpoint: string;
}

/** Sends a request, and lists it in "What happened". Returns null if no member responds at present. */
export type SendKeyRequest = (
  what: KeyAction,
  body: Json,
) => { readonly member: AskedMember; readonly answer: Promise<RequestResult<Json>> } | null;

export type Outcome =
  | { readonly kind: "waiting" | "needKey" | "notSent" | "notJson" | "missing" | "deleted" }
  | { readonly kind: "saved" | "got"; readonly revision: number }
  | { readonly kind: "failed"; readonly error: Refused | NoResponse; readonly member: AskedMember }
  /** The key is not as the reader saw it. `present` is null if it is gone. */
  | { readonly kind: "conflict"; readonly verb: "put" | "delete"; readonly present: KeyRow | null };

export class KeyForm {
  /** As keys are shown: \x01 is one byte. */
  key = $state("");
  text = $state("");
  notation: Notation = $state.raw(AS_TYPED);
  /** The version that the text is based on; null for a new key. */
  seen: KeyRow | null = $state.raw(null);
  outcome: Outcome | null = $state.raw(null);
  #seenText = "";
  readonly #send: SendKeyRequest;

  constructor(send: SendKeyRequest) {
    this.#send = send;
  }

  /** The key in base64; empty when there is none. */
  get keyBytes(): string {
    return this.seen?.key ?? encodeKey(this.key);
  }

  /** An escaped byte (\x01) from a field in which it is read as one byte; null when there is none. */
  get byteExample(): string | null {
    return BYTE.exec(this.notation.kind === "bytes" ? `${this.key} ${this.text}` : this.key)?.[0] ?? null;
  }

  /** Whether the reader has typed something that is not saved. */
  get isEdited(): boolean {
    return this.text !== this.#seenText;
  }

  /** Replaces the text with this version's. */
  show(row: KeyRow): void {
    const { text, notation } = textOfValue(bytesOf(row.value));
    this.key = shownKey(row.key, Infinity);
    this.seen = row;
    this.text = this.#seenText = text;
    this.notation = notation;
    this.outcome = null;
  }

  /** Takes a newer version from the list, unless the reader has changed the text or has a question to answer. */
  follow(rows: readonly KeyRow[]): void {
    const { seen, outcome } = this;
    const row = rows.find(({ key }) => key === seen?.key);
    const isIdle = !this.isEdited && outcome?.kind !== "waiting" &&
      outcome?.kind !== "conflict";
    if (isIdle && row !== undefined && row.modRevision > seen!.modRevision) this.show(row);
  }

  async get(): Promise<void> {
    const key = this.keyBytes;
    const page = await this.#ask({ verb: "get", key }, { key }, readKeyPage);
    if (page === null) return;
    const [present] = page.rows;
    if (present === undefined) {
      this.outcome = { kind: "missing" };
      return;
    }
    if (!this.isEdited) this.show(present);
    this.outcome = present.modRevision === this.seen?.modRevision
      ? { kind: "got", revision: present.modRevision }
      : { kind: "conflict", verb: "put", present };
  }

  /** @param over the version to replace; null to create the key. */
  async save(over = this.seen): Promise<void> {
    const { keyBytes: key, text } = this;
    const bytes = valueOfText(text, this.notation);
    if (bytes === null) {
      this.outcome = { kind: "notJson" };
      return;
    }
    const value = base64Encode(bytes);
    const put = { request_put: { key, value, ignore_lease: over !== null } };
    const revision = await this.#write({ verb: "put", key, value }, over, put);
    if (revision === null) return;
    this.seen = {
      key,
      value,
      modRevision: revision,
      version: (over?.version ?? 0) + 1,
      lease: over?.lease ?? null,
    };
    this.#seenText = text;
    this.outcome = { kind: "saved", revision };
  }

  saveAsTyped(): Promise<void> {
    this.notation = AS_TYPED;
    return this.save();
  }

  async delete(over = this.seen): Promise<void> {
    const key = this.keyBytes;
    const revision = await this.#write({ verb: "delete", key }, over, { request_delete_range: { key } });
    if (revision !== null) this.outcome = { kind: "deleted" };
  }

  /** @returns the revision of the write; null if `outcome` says why there is none. */
  async #write(
    what: KeyAction & { readonly verb: "put" | "delete" },
    over: KeyRow | null,
    operation: Json,
  ): Promise<number | null> {
    const { key, verb } = what;
    // A key that does not exist has revision 0.
    const compare = [{ key, target: "MOD", result: "EQUAL", mod_revision: String(over?.modRevision ?? 0) }];
    const txn = { compare, success: [operation], failure: [{ request_range: { key } }] };
    const result = await this.#ask(what, txn, readTxnOutcome);
    if (result?.succeeded === false) {
      this.outcome = { kind: "conflict", verb, present: result.rows[0] ?? null };
    }
    return result?.succeeded ? result.header.revision : null;
  }

  /** One request at a time: the second half of a double click would conflict with the first. */
  async #ask<T>(what: KeyAction, body: Json, read: (json: Json) => T | null): Promise<T | null> {
    if (this.outcome?.kind === "waiting") return null;
    const sent = what.key === "" ? null : this.#send(what, body);
    if (sent === null) {
      this.outcome = { kind: what.key === "" ? "needKey" : "notSent" };
      return null;
    }
    this.outcome = { kind: "waiting" };
    const answer = await sent.answer;
    const result = answer.kind === "ok" ? read(answer.value) : null;
    if (result === null) {
      this.outcome = {
        kind: "failed",
        member: sent.member,
        error: answer.kind === "ok" ? { kind: "silent", why: "foreign" } : answer,
      };
    }
    return result;
  }
}
