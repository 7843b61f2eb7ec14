// A token at a discovery service with etcd's v2 keys, as etcd has used them since its second version.
//
//   GET  TOKEN/_config/size                     the size of the cluster
//   GET  TOKEN                                  the members registered so far
//   PUT  TOKEN/<member id>?prevExist=false      name=peer-url: registers a member
//   GET  TOKEN?wait=true&waitIndex=N            until there is another member

import { ClusterError } from "../client/api_client.ts";
import { describeRefusal, V2Client, type V2Reply } from "../discovery/v2_client.ts";
import type { Log } from "../process/log.ts";
import { BadToken, type Registry } from "./discovery.ts";

/**
 * @param url of the service, with the token.
 * @param proxy an HTTP proxy for the requests; "" for none.
 */
export function v2Registry(
  { url, proxy }: { readonly url: string; readonly proxy: string },
  log: Log,
): Registry {
  if (proxy !== "") log.info("discovery", `using proxy "${URL.parse(proxy)?.origin}"`);
  const client = new V2Client(url, proxy);
  return {
    token: url,
    service: new URL(url).origin,
    remedy:
      "make a new token (curl SERVICE/new?size=3, or PUT TOKEN/_config/size) and try to bootstrap again",
    async readSize() {
      const reply = await client.get("/_config/size");
      return reply.kind === "error" && reply.code === 100 ? null : nodeIn(reply).node.value;
    },
    async readMembers() {
      const { nodes, index } = nodeIn(await client.get(""));
      const members = nodes.toSorted((a, b) => a.createdIndex - b.createdIndex)
        .map(({ key, value }) => ({ id: key.slice(key.lastIndexOf("/") + 1), entry: value }));
      return { members: members.filter(({ id }) => id !== "_config"), index };
    },
    async register({ id, entry }) {
      const reply = await client.create(`/${id}`, entry);
      if (reply.kind === "error" && reply.code === 105) return false;
      // Do not retry: the key may have been created.
      if (reply.kind !== "node") throw new BadToken(describeRefusal(reply));
      return true;
    },
    async waitForChange(index) {
      const reply = await client.next("", index + 1);
      if (reply.kind === "nonsense" || reply.kind === "down") nodeIn(reply);
      return reply.kind === "node";
    },
    close: () => client.close(),
  };
}

/** @throws ClusterError or BadToken */
function nodeIn(reply: V2Reply): V2Reply & { readonly kind: "node" } {
  if (reply.kind === "node") return reply;
  if (reply.kind === "down") throw new ClusterError(reply.why);
  throw new BadToken(`discovery: bad discovery endpoint (${describeRefusal(reply)})`);
}
