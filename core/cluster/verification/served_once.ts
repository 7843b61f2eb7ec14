// Checks exactly-once semantics: a client's command takes effect only once, however often it is retried, and
// no new command is dropped. (Thesis §6.3)

import { fromUtf8, utf8 } from "../../base/bytes.ts";
import { isEtcdError } from "../../base/etcd_error.ts";
import type { LogIndex, MemberId } from "../../base/ids.ts";
import { Violation } from "../violation.ts";
import { rangeRequest } from "../../member/kv/requests.ts";
import type { Member } from "../../member/member.ts";
import { type NumberedCommand, numberedCommand } from "../../member/replication/numbered_command.ts";
import type { SimObserver, Simulator } from "../sim/simulator.ts";
import { decodeLogCommand } from "../../member/wire/request_codec.ts";

export class ServedOnce implements SimObserver {
  /** What each member had applied at its last check. */
  readonly #checked = new Map<MemberId, LogIndex>();
  /** By the entry's data, which members share. */
  readonly #commands = new WeakMap<Uint8Array, NumberedCommand | "other">();

  afterStep(sim: Simulator, id: MemberId, { member } = sim.member(id)): void {
    if (!member || this.#checked.get(id) === member.applied || member.firstIndex > 1) return;
    this.#checked.set(id, member.applied);
    for (const [client, numbers] of this.#asked(member)) this.#check(member, id, client, numbers);
  }

  /** The numbers of each client's commands, in the order of the log. */
  #asked(member: Member): ReadonlyMap<string, readonly number[]> {
    const asked = new Map<string, number[]>();
    for (let index = member.firstIndex; index <= member.applied; index++) {
      const command = this.#commandOf(member.entryAt(index).data);
      if (command === "other") continue;
      const numbers = asked.get(command.client);
      if (numbers === undefined) asked.set(command.client, [command.number]);
      else numbers.push(command.number);
    }
    return asked;
  }

  #commandOf(data: Uint8Array): NumberedCommand | "other" {
    let command = this.#commands.get(data);
    if (command === undefined) {
      const entry = data.length === 0 ? null : decodeLogCommand(data);
      command = entry === null || entry.kind === "malformed"
        ? "other"
        : numberedCommand(entry.request) ?? "other";
      this.#commands.set(data, command);
    }
    return command;
  }

  #check(member: Member, id: MemberId, client: string, asked: readonly number[]): void {
    const served = servedOf(member, client);
    const twice = served.find((number, at) => served.indexOf(number) < at);
    const name = client.slice(1);
    if (twice !== undefined) {
      throw new Violation("servedOnce", [id], `command ${twice} of client ${name} took effect twice`);
    }
    const isNew = (number: number, at: number) => asked.slice(0, at).every((other) => other < number);
    const lost = asked.find((number, at) => isNew(number, at) && !served.includes(number));
    if (lost === undefined) return;
    throw new Violation(
      "acknowledgedStays",
      [id],
      `command ${lost} of client ${name} was answered and took no effect`,
    );
  }
}

/** The commands that took effect: each value that the client's key has had. */
function servedOf(member: Member, client: string): readonly number[] {
  const served: number[] = [];
  for (let revision = member.machine.kv.revision; revision > 0;) {
    const answer = member.read(rangeRequest({ key: utf8(client), revision }));
    const [pair] = isEtcdError(answer) ? [] : answer.kvs;
    if (pair === undefined) break;
    served.unshift(Number(fromUtf8(pair.value)));
    revision = pair.modRevision - 1;
  }
  return served;
}
