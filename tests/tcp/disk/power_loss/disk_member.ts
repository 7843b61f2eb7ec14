// A member on the real `FileDisk`, with a record of what it has promised to clients and peers.

import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { MemberDriver } from "#core/member/driver.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import { Member } from "#core/member/member.ts";
import type { MemberOptions } from "#core/member/options.ts";
import type { Message } from "#core/member/raft/message.ts";
import type { DiskPaths } from "#workers/deno/disk/data_dir.ts";
import { type OpenedDisk, openFileDisk } from "#workers/deno/disk/file_disk.ts";

export interface Promises {
  /** The size of each acknowledged value. */
  readonly keys: Map<string, number>;
  vote?: { readonly term: number; readonly candidate: MemberId };
  /** The last entry that was acknowledged to a leader. */
  index?: number;
}

export class DiskMember {
  readonly #member: Member;
  readonly #driver: MemberDriver;
  readonly #filler: number;
  readonly #promises: Promises;
  /** Why the member has stopped. */
  failure: string | null = null;

  /** @returns the member, or the message with which its disk was refused. */
  static start(paths: DiskPaths, options: MemberOptions, promises: Promises): DiskMember | string {
    const opened = openFileDisk(paths);
    return opened.kind === "refused" ? opened.message : new DiskMember(opened, options, promises);
  }

  private constructor({ disk, files }: OpenedDisk, options: MemberOptions, promises: Promises) {
    const recovery = Member.recover(options, files);
    if (recovery.kind !== "running") assert.fail(recovery.message);
    this.#member = recovery.member;
    this.#promises = promises;
    this.#filler = 1 + options.startId % 255;
    const ignore = () => {};
    const sendMessage = ({ kind, reject, term, to, index }: Message): void => {
      if (kind === "voteReply" && !reject) promises.vote = { term, candidate: to };
      if (kind === "appendReply" && !reject) promises.index = Math.max(promises.index ?? 0, index);
    };
    this.#driver = new MemberDriver({
      member: recovery.member,
      disk,
      network: { sendMessage, send: ignore, setPeers: ignore, close: ignore },
      schedule: queueMicrotask.bind(globalThis),
      onTrace: ignore,
      onStopped: (reason) => this.failure = reason.kind === "diskFailed" ? reason.why.text : reason.kind,
    }, recovery.outputs);
  }

  /** The volume completes its work in microtasks, so all of it is done after one turn of the event loop. */
  async receive(message: Message): Promise<void> {
    this.#driver.receive(message);
    await setImmediate();
  }

  async ask(request: ClientRequest): Promise<ClientResponse | undefined> {
    await setImmediate();
    let response: ClientResponse | undefined;
    this.#driver.request(request, (given) => response = given);
    await setImmediate();
    return response;
  }

  async put(key: string, sizeBytes: number): Promise<void> {
    this.#putInARow([key], sizeBytes);
    await setImmediate();
  }

  /** Puts these keys one after the other, while a defragmentation writes its snapshot. */
  async defragmentUnderLoad(keys: readonly string[], sizeBytes: number): Promise<void> {
    this.#driver.request({ kind: "defragment" }, () => {});
    this.#putInARow(keys, sizeBytes);
    await setImmediate();
  }

  #putInARow([key, ...later]: readonly string[], sizeBytes: number): void {
    if (key === undefined) return;
    const value = new Uint8Array(sizeBytes).fill(this.#filler);
    this.#driver.request(putRequest({ key: utf8(key), value }), ({ kind }) => {
      if (kind === "ok") this.#promises.keys.set(key, sizeBytes);
      this.#putInARow(later, sizeBytes);
    });
  }

  async assertPromisesKept(): Promise<void> {
    const { keys, vote, index = 0 } = this.#promises;
    const { term, votedFor, lastIndex } = this.#member.view();
    assert(lastIndex >= index, `the log ends at ${lastIndex}, but entry ${index} was acknowledged`);
    if (vote !== undefined && term <= vote.term) assert.deepEqual({ term, candidate: votedFor }, vote);
    if (keys.size > 0) await this.ask({ kind: "campaign" });
    for (const [key, sizeBytes] of keys) {
      const { kvs } = this.#member.machine.kv.range(rangeRequest({ key: utf8(key) })) as {
        kvs: readonly { value: Uint8Array }[];
      };
      assert.equal(kvs[0]?.value.length, sizeBytes, `the acknowledged key ${key} is lost`);
    }
  }

  async stop(): Promise<void> {
    await setImmediate();
    this.#driver.stop();
    await setImmediate();
  }
}
