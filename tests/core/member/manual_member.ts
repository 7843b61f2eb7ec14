// A member that a test controls step by step: the test acts as its disk, its peers and its clients. Raft's
// messages are only delivered when the test does it.

import assert from "node:assert/strict";
import type { Credentials } from "#core/member/auth/requests.ts";
import { addsToDraft, type DiskWrite, withoutDraft } from "#core/base/disk.ts";
import { type ClusterId, clusterId, type MemberId, memberIdOf } from "#core/base/ids.ts";
import type { ClientRequest, ClientResponse, ClientResult, Input, Output } from "#core/member/io.ts";
import { Member, type Recovery } from "#core/member/member.ts";
import { ETCD_RULES, MEMBER_DEFAULTS, type MemberOptions } from "#core/member/options.ts";
import type { Message } from "#core/member/raft/message.ts";
import { SimDisk } from "#core/cluster/sim/sim_disk.ts";

export const CLUSTER: ClusterId = clusterId("00000000000000c1");
export const [A, B, C] = [memberIdOf(1), memberIdOf(2), memberIdOf(3)] as [MemberId, MemberId, MemberId];

/** Members 1, 2, … of one new cluster; ticks of 100 ms. */
export function memberOptions(size: number, fields: Partial<MemberOptions> = {}): MemberOptions {
  const members = Array.from({ length: size }, (_, i) => ({
    id: memberIdOf(i + 1),
    name: `n${i + 1}`,
    peerUrls: [`http://n${i + 1}:2380`],
    clientUrls: [],
    isLearner: false,
  }));
  return {
    ...MEMBER_DEFAULTS,
    id: A,
    clusterId: CLUSTER,
    name: "n1",
    clientUrls: ["http://n1:2379"],
    bootstrap: { kind: "new", members },
    timing: { tickMs: 100, heartbeatTicks: 1, electionTicks: 10, requestTimeoutTicks: 70 },
    rules: ETCD_RULES,
    seed: 7,
    startId: 1,
    trace: false,
    ...fields,
  };
}

export interface RecordedResponse {
  readonly response: ClientResponse;
  readonly last: boolean;
}

export class ManualMember {
  readonly options: MemberOptions;
  readonly disk: SimDisk;
  instance: Member;
  /** All outputs so far, oldest first. */
  readonly outputs: Output[] = [];
  /** While true, writes stay in flight until `finishWrite`. */
  holdsWrites = false;
  /** While true, the disk has no room for a snapshot's next bytes. */
  isDiskTight = false;
  #write: DiskWrite | null = null;
  #discardsDraft = false;
  #nextRequestId = 1;
  readonly #responses = new Map<number, RecordedResponse[]>();

  constructor(options: MemberOptions, disk = new SimDisk()) {
    this.options = options;
    this.disk = disk;
    const recovery = Member.recover(options, disk.image());
    assert(recovery.kind === "running", JSON.stringify(recovery));
    this.instance = recovery.member;
    this.#processOutputs(recovery.outputs);
  }

  /** Starts a single-member cluster whose member is the leader and has applied all its entries. */
  static alone(fields: Partial<MemberOptions> = {}, disk = new SimDisk()): ManualMember {
    const member = new ManualMember(memberOptions(1, fields), disk);
    member.ask({ kind: "campaign" });
    member.tick(2);
    assert(member.instance.leads);
    return member;
  }

  /** Restarts from its disk, as after a crash. */
  restarted(fields: Partial<MemberOptions> = {}): ManualMember {
    return ManualMember.alone({ ...this.options, startId: this.options.startId + 1, ...fields }, this.disk);
  }

  /** Replaces the member with a copy restored from its captured state. */
  swapForCopy(): void {
    this.instance = Member.restore(this.options, this.instance.capture());
  }

  handle(...inputs: Input[]): readonly Output[] {
    const from = this.outputs.length;
    this.#processOutputs(this.instance.handle(inputs));
    return this.outputs.slice(from);
  }

  tick(count = 1): void {
    for (let i = 0; i < count; i++) this.handle({ kind: "tick" });
  }

  receive(message: Message): void {
    this.handle({ kind: "receive", message });
  }

  /**
   * Sends a request and returns its number.
   * @param credentials those of the client, if any.
   */
  send(request: ClientRequest, credentials?: Credentials): number {
    const requestId = this.#nextRequestId++;
    this.handle({ kind: "request", requestId, request, ...(credentials && { credentials }) });
    return requestId;
  }

  /** Sends several requests in one step. */
  sendTogether(requests: readonly ClientRequest[]): number[] {
    const inputs = requests.map((request): Input => ({
      kind: "request",
      requestId: this.#nextRequestId++,
      request,
    }));
    this.handle(...inputs);
    return inputs.map((input) => (input.kind === "request" ? input.requestId : 0));
  }

  /** Sends a request, and expects the answer at once. */
  ask(request: ClientRequest, credentials?: Credentials): ClientResponse {
    const responses = this.responsesTo(this.send(request, credentials));
    assert.equal(responses.length, 1, `${request.kind} was answered ${responses.length} times`);
    return responses[0]!.response;
  }

  /** As `ask`, for requests that may take several steps. */
  askInSteps(request: ClientRequest): ClientResponse {
    const requestId = this.send(request);
    this.settle();
    return this.responsesTo(requestId)[0]!.response;
  }

  /** As `ask`, for requests that must succeed. */
  result<Kind extends ClientResult["kind"]>(
    request: ClientRequest,
    kind: Kind,
  ): Extract<ClientResult, { kind: Kind }> {
    const response = this.ask(request);
    assert(response.kind === "ok" && response.result.kind === kind, JSON.stringify(response));
    return response.result as Extract<ClientResult, { kind: Kind }>;
  }

  /** The responses to a request so far. */
  responsesTo(requestId: number): readonly RecordedResponse[] {
    return this.#responses.get(requestId) ?? [];
  }

  /** Like `responsesTo`, but returns each response only once. */
  drainResponsesTo(requestId: number): readonly RecordedResponse[] {
    const responses = this.responsesTo(requestId);
    this.#responses.delete(requestId);
    return responses;
  }

  get isWriting(): boolean {
    return this.#write !== null;
  }

  finishWrite(): void {
    const write = this.#write;
    assert(write, "no write is in flight");
    this.#write = null;
    this.disk.complete(write.writeId);
    const discarded: Input[] = this.#discardsDraft ? [{ kind: "snapshotDiscarded" }] : [];
    this.handle(...discarded, { kind: "written", writeId: write.writeId });
  }

  /** Gives `continue` for as long as the member asks for it. Takes out the outputs. */
  settle(): void {
    while (this.outputs.splice(0).some(({ kind }) => kind === "continue")) this.handle({ kind: "continue" });
  }

  /** Messages sent to one peer since the last call. */
  sentTo(peer: MemberId): Message[] {
    const messages: Message[] = [];
    for (const output of this.outputs.splice(0)) {
      if (output.kind === "send" && output.message.to === peer) messages.push(output.message);
    }
    return messages;
  }

  #processOutputs(outputs: readonly Output[]): void {
    this.outputs.push(...outputs);
    for (const output of outputs) {
      if (output.kind === "respond") {
        const { requestId, response, last } = output;
        const responses = this.#responses.get(requestId);
        if (responses === undefined) this.#responses.set(requestId, [{ response, last }]);
        else responses.push({ response, last });
      }
      if (output.kind !== "write") continue;
      this.#discardsDraft = this.isDiskTight && addsToDraft(output.write);
      this.disk.begin(this.#discardsDraft ? withoutDraft(output.write) : output.write);
      this.#write = output.write;
    }
    if (this.#write && !this.holdsWrites) this.finishWrite();
  }
}

export function recoverMember(options: MemberOptions, disk: SimDisk): Recovery {
  return Member.recover(options, disk.image());
}
