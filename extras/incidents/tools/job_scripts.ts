// The programs of the services beside etcd, on real processes. They run in the machine's folder, with the
// variables of their units.

import type { JobName } from "../core/machines/jobs.ts";
import type { RealMachine } from "./real_machine.ts";

export function jobScript(name: JobName, here: RealMachine, all: readonly RealMachine[]): string {
  const members = all.filter(({ hasEtcd }) => hasEtcd).map(({ clientUrl }) => clientUrl);
  const bodies = {
    // The first time, the disk is full within seconds. After that there are minutes to repair it.
    proxy: `mkdir -p var/log/proxy
[ -e var/log/proxy/proxy.log ] && bytes=400000 || bytes=16000000
exec >>var/log/proxy/proxy.log 2>/dev/null
while sleep 1; do
  [ "$LOG_LEVEL" != debug ] || yes 'DEBUG upstream request, with its body' | head -c $bytes || bytes=400000
done`,
    // It reads slowly, so a member holds each answer for a while. The JSON gateway is off, so it speaks gRPC: a
    // frame of 11 bytes, with the range of all keys and the limit as a varint of four bytes.
    export: String.raw`limit=
for shift in 0 7 14 21; do
  limit="$limit\\$(printf %o $(((PAGE_SIZE >> shift & 127) + (shift < 21 ? 128 : 0))))"
done
while sleep 1; do
  for member in ${members.join(" ")}; do
    printf "\0\0\0\0\13\12\1\0\22\1\0\30$limit" |
      curl -s --noproxy '*' --interface ${here.address} -m 20 --http2-prior-knowledge --data-binary @- \
        -H content-type:application/grpc "$member/etcdserverpb.KV/Range" | sleep 20 &
  done
done`,
    // The drill runs the lines of the crontab, by the clock of the incident.
    cron: "while sleep 60; do :; done",
  };
  return `#!/bin/sh\n${bodies[name]}\n`;
}
