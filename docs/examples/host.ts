// The smallest host: a disk, a network and a clock around three members. One crashes, and recovers from its WAL.
// Run it with: deno run docs/examples/host.ts

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { type DiskImage, withOps } from "#core/base/disk.ts";
import { defaultOptions } from "#core/cluster/default_options.ts";
import { initialMembers } from "#core/cluster/identity.ts";
import { MemberDriver, type StopReason } from "#core/member/driver.ts";
import type { ClientRequest, ClientResponse, MemberInfo } from "#core/member/io.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import { Member } from "#core/member/member.ts";
import { ETCD_TIMING } from "#core/member/options.ts";
import type { Disk, Network } from "#core/member/ports.ts";

const members = initialMembers(3);
const drivers = new Map<string, MemberDriver>();
const files = new Map<string, DiskImage>(members.map(({ id }) => [id, new Map()]));
let startCount = 0;

const clock = setInterval(() => drivers.forEach((driver) => driver.tick()), ETCD_TIMING.tickMs);

const network: Network = {
  send: (to, frame) => queueMicrotask(() => drivers.get(to)?.deliver(frame)),
  setPeers() {},
  close() {},
};

function onStopped(reason: StopReason): never {
  throw new Error("a member stopped", { cause: reason });
}

function start(info: MemberInfo): Member {
  const disk: Disk = {
    write({ ops }, onWritten) {
      files.set(info.id, withOps(files.get(info.id)!, ops));
      queueMicrotask(onWritten);
    },
    close() {},
  };
  // A first start is a recovery from an empty disk.
  const recovery = Member.recover(defaultOptions(info, members, ++startCount), files.get(info.id)!);
  if (recovery.kind === "refused") throw new Error(recovery.message);
  const { member, outputs } = recovery;
  const schedule = (flush: () => void) => queueMicrotask(flush);
  const host = { member, disk, network, schedule, onTrace() {}, onStopped };
  drivers.set(info.id, new MemberDriver(host, outputs));
  return member;
}

async function call({ id }: MemberInfo, request: ClientRequest) {
  const response = await new Promise<ClientResponse>((resolve) => drivers.get(id)!.request(request, resolve));
  if (response.kind === "error") throw new Error(response.message);
  return response.result;
}

const started = members.map(start);
const key = utf8("x");

// The first request waits for the election.
await call(members[0]!, putRequest({ key, value: utf8("1") }));
const leader = members.find(({ id }) => id === started[0]!.leader)!;
const follower = members.find((info) => info !== leader)!;
console.log(`${leader.name} leads, and has committed x=1`);

drivers.get(follower.id)!.stop();
await call(leader, putRequest({ key, value: utf8("2") }));
console.log(`${follower.name} crashed, and the other two committed x=2`);

const recovered = start(follower);
console.log(
  `${follower.name} recovered term ${recovered.term} and ${recovered.lastIndex} entries from its WAL`,
);

// A linearizable read waits until the member has caught up.
const result = await call(follower, rangeRequest({ key }));
if (result.kind === "range") console.log(`${follower.name} reads x=${fromUtf8(result.kvs[0]!.value)}`);

clearInterval(clock);
