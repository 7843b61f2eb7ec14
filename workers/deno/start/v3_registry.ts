// A token at a discovery service of etcd 3.6, which is an etcd cluster.
//
//   /_etcd/registry/TOKEN/_config/size     the size of the cluster, put by whoever starts it
//   /_etcd/registry/TOKEN/members/ID       name=peer-url

import { FLOTILLA } from "#core/base/command_name.ts";
import { create, toBinary } from "@bufbuild/protobuf";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import type { Refusal } from "#core/base/refusal.ts";
import type { V3Discovery } from "#core/etcd/flags/v3_discovery_flags.ts";
import { prefixEnd } from "#core/member/kv/requests.ts";
import { KV, Watch, WatchRequestSchema } from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import { ApiClient, ClusterError } from "../client/api_client.ts";
import { readClientTls } from "../client/client_tls.ts";
import type { Registry } from "./discovery.ts";

const PREFIX = "/_etcd/registry";

export function v3Registry(source: V3Discovery): Registry | Refusal {
  const tls = readClientTls({
    cacert: source.caFile,
    cert: source.certFile,
    key: source.keyFile,
    "insecure-skip-tls-verify": String(source.skipsVerification),
  });
  if (tls.kind === "refused") return tls;
  const { token, endpoints, user: login, requestMs: timeoutMs } = source;
  const client = new ApiClient(endpoints, { tls: tls.options, login, timeoutMs });
  const folder = `${PREFIX}/${token}/members/`;
  const members = { key: utf8(folder), rangeEnd: prefixEnd(utf8(folder)) };
  return {
    token,
    service: endpoints.join(","),
    remedy: `use a new token: ${FLOTILLA} ctl put ${PREFIX}/TOKEN/_config/size 3 at the discovery service`,
    async readSize() {
      const key = utf8(`${PREFIX}/${token}/_config/size`);
      const { kvs: [size] } = await client.call(KV.method.range, { key }, true);
      return size === undefined ? null : fromUtf8(size.value);
    },
    async readMembers() {
      const { kvs, header } = await client.call(KV.method.range, members, true);
      return {
        members: kvs.toSorted((a, b) => Number(a.createRevision - b.createRevision))
          .map(({ key, value }) => ({
            id: fromUtf8(key).slice(folder.length),
            entry: fromUtf8(value).trim(),
          })),
        index: Number(header?.revision ?? 0),
      };
    },
    async register({ id, entry }) {
      await client.call(KV.method.put, { key: utf8(folder + id), value: utf8(entry) }, true);
      return true;
    },
    waitForChange: (index) =>
      new Promise((resolve, reject) => {
        let answerCount = 0;
        const call = client.channel.open(pathOf(Watch.method.watch), {
          onMessage: () => {
            // The first answer says that the watch was created.
            if (++answerCount < 2) return;
            call.cancel();
            resolve(true);
          },
          onStatus: (_code, message) => reject(new ClusterError(message)),
        }, client.metadata);
        const value = { ...members, startRevision: BigInt(index + 1) };
        const request = create(WatchRequestSchema, { requestUnion: { case: "createRequest", value } });
        call.send(toBinary(WatchRequestSchema, request));
      }),
    close: () => client.close(),
  };
}
