// What a member suggests when a tutorial's addresses are not this machine's.

import assert from "node:assert/strict";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import { flagsOf } from "#core/etcd/join/remembered.ts";
import { loopbackHint } from "#workers/deno/start/loopback_hint.ts";

function hintFor(
  hosts: readonly string[],
  own: number,
  canBind = (host: string) => host.startsWith("127."),
): string {
  const url = `http://${hosts[own]}`;
  const args = [
    ...[`--name=m${own}`, `--listen-peer-urls=${url}:2380`, `--initial-advertise-peer-urls=${url}:2380`],
    ...[`--listen-client-urls=${url}:2379,http://127.0.0.1:2379`, `--advertise-client-urls=${url}:2379`],
    `--initial-cluster=${hosts.map((host, at) => `m${at}=http://${host}:2380`)}`,
  ];
  return loopbackHint({ config: parseCommandLine(args, new Map()), flags: flagsOf(args), canBind }).map((
    { text },
  ) => text).join(
    "\n",
  );
}

const HOSTS = ["10.0.1.10", "10.0.1.11"];

Deno.test("each member gets a loopback address, and only the first keeps 127.0.0.1:2379", () => {
  assert.match(hintFor(HOSTS, 0), /--listen-client-urls=http:\/\/127.0.0.10:2379,http:\/\/127.0.0.1:2379 /);
  assert.match(
    hintFor(HOSTS, 1),
    /--listen-client-urls=http:\/\/127.0.0.11:2379 .*m0=http:\/\/127.0.0.10:2380/,
  );
  assert.match(hintFor(["10.0.1.5", "10.0.2.5"], 0), /127.0.1.5 for 10.0.1.5 and 127.0.2.5 for 10.0.2.5/);
});

Deno.test("a system with one loopback address is told to add the others", () => {
  assert.match(hintFor(HOSTS, 0, (host) => host === "127.0.0.1"), /ifconfig lo0 alias 127.0.0.11/);
});

Deno.test("a machine that has another member's address gets no such hint", () => {
  assert.equal(hintFor(HOSTS, 0, (host) => host === "10.0.1.11"), "");
});
