// Gives the members that use discovery the list that they would find.

import type { SetupRelease } from "../../etcd/setup/form.ts";
import { CannotTell } from "./cannot_tell.ts";
import { ADVERTISE_PEER, type PastedMember } from "./member.ts";
import type { Surroundings } from "./paste/surroundings.ts";

/** Without a stated size, fewer members than this are more likely a part of the cluster than all of it. */
const ASSUMED_SIZE_MIN = 3;

/** @throws CannotTell unless the paste shows what the service or DNS answers. */
export function discover(
  members: readonly PastedMember[],
  surroundings: Surroundings,
  release: SetupRelease,
): void {
  for (const member of members.filter(({ usesDiscovery, exit }) => usesDiscovery && exit === null)) {
    const token = member.text("discovery"), domain = member.text("discovery-srv").replace(/\.$/, "");
    const doubt = new CannotTell(
      "discovery",
      token || domain,
      member.places("discovery", "discovery-srv")[0],
    );
    if (member.isJoining) throw doubt;
    if (token !== "") {
      const registered = members.filter((one) => one.text("discovery") === token && one.exit === null);
      const size = surroundings.discoverySize ?? Math.max(ASSUMED_SIZE_MIN, members.length);
      if (registered.length !== size || !/^https?:\/\/\S+\/\w/.test(token)) throw doubt;
      member.list = registered.flatMap((one) => urlsOf(one).map((url) => `${one.name}=${url}`)).join();
      if (member.entries.size !== size) throw doubt;
    } else {
      const urls = [...surroundings.records.get(domain) ?? []];
      // etcd 3.4 finds members only by the records for TLS. (embed.Config.GetDNSClusterNames)
      const isIgnored = release === "3.4" && urls.some((url) => url.startsWith("http:"));
      if (isIgnored || !urlsOf(member).every((url) => urls.includes(url))) throw doubt;
      member.list = urls.map((url, index) => `${urlsOf(member).includes(url) ? member.name : index}=${url}`)
        .join();
    }
  }
}

function urlsOf(member: PastedMember): string[] {
  return member.urls(ADVERTISE_PEER).map(({ url }) => url);
}
