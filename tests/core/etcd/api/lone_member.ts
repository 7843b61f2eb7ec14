import assert from "node:assert/strict";
import { SimDisk } from "#core/cluster/sim/sim_disk.ts";
import { MemberDriver } from "#core/member/driver.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import { Member } from "#core/member/member.ts";
import { memberOptions } from "../../member/manual_member.ts";

/** A member that leads alone, behind the driver that every host uses. */
export class LoneMember {
  readonly driver: MemberDriver;
  readonly member: Member;
  readonly #pendingTasks: (() => void)[] = [];

  /** @param size above 1, the others never answer, and it has no leader. */
  constructor(size = 1) {
    const disk = new SimDisk();
    const recovery = Member.recover(memberOptions(size), disk.image());
    assert(recovery.kind === "running");
    this.member = recovery.member;
    this.driver = new MemberDriver({
      member: recovery.member,
      disk: {
        write: (write, onWritten) => {
          disk.begin(write);
          this.#pendingTasks.push(() => {
            disk.complete(write.writeId);
            onWritten();
          });
        },
        close: () => {},
      },
      network: { send: () => {}, setPeers: () => {}, close: () => {} },
      schedule: (flush) => this.#pendingTasks.push(flush),
      onTrace: () => {},
      onStopped: ({ kind }) => assert.fail(kind),
    }, recovery.outputs);
    this.settle();
    this.driver.request({ kind: "campaign" }, () => {});
    this.tick();
    this.tick();
  }

  /** Carries out everything that is pending. */
  settle(): void {
    for (let work = this.#pendingTasks.shift(); work; work = this.#pendingTasks.shift()) work();
  }

  tick(): void {
    this.driver.tick();
    this.settle();
  }

  ask(request: ClientRequest): ClientResponse {
    let answer: ClientResponse | null = null;
    this.driver.request(request, (response) => answer = response);
    this.settle();
    return answer!;
  }
}
