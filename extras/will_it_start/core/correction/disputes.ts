// Proposes how to settle a disagreement between a member and its entry in a list: on the side that has the typo.

import type { Check, CheckedMember } from "../check.ts";
import {
  nameTypoOf,
  type Typo,
  URL_PARTS,
  type UrlDispute,
  urlDisputeOf,
  urlTypoOf,
} from "../cluster/typo_side.ts";
import { isLocal } from "../member/hosts.ts";
import {
  ADVERTISE_CLIENT,
  ADVERTISE_PEER,
  advertisedUrls,
  INITIAL_CLUSTER,
  LISTEN_CLIENT,
  LISTEN_PEER,
  type Member,
  textOf,
  URL_FLAGS,
  type UrlFlag,
} from "../member/member.ts";
import { listedNameOf } from "../member/own_entry.ts";
import { endpointsOf } from "../member/values.ts";
import type { Evidence, Proposal } from "./proposal.ts";
import { urlOf } from "./urls.ts";

/** Changes nothing if the paste does not show which URL is wrong. */
export function urlProposal(dispute: UrlDispute, check: Check): Proposal {
  const { member, holder, advertised, listed } = dispute;
  const typo = urlTypoOf(dispute, check);
  if (typo?.side === "list") {
    const list = withEntry(holder, { from: [member.name, listed.url], to: [member.name, advertised.url] });
    return { evidence: evidenceOf(typo, "ownAddress"), values: { [INITIAL_CLUSTER]: list } };
  }
  if (typo === null || holder !== member) return { evidence: "list" };
  return { evidence: evidenceOf(typo, "list"), values: movedUrls(dispute) };
}

/** Whether the member and its list disagree about its URL, and either may be right. */
export function isUndecided(member: CheckedMember, check: Check): boolean {
  const dispute = member.fault?.kind === "urlNotListed" ? urlDisputeOf(member) : null;
  return dispute !== null && urlTypoOf(dispute, check) === null;
}

/** False if the member disagrees with its entry, and the paste does not show that the entry has the typo. */
export function mayListBeWrong(member: Member, check: Check): boolean {
  const dispute = urlDisputeOf(member);
  if (dispute !== null) return urlTypoOf(dispute, check)?.side === "list";
  const listedName = member.settings.has("name") ? listedNameOf(member) : "";
  return listedName === "" || listedName === member.name ||
    nameTypoOf(member, listedName, check)?.side === "list";
}

/** For a named member whose list gives its URL another name. */
export function nameProposal(member: Member, check: Check): Proposal {
  const listedName = listedNameOf(member);
  const typo = nameTypoOf(member, listedName, check);
  // Unlike an address, either name works.
  if (typo === null) return { evidence: "eitherName", values: { name: listedName } };
  if (typo.side === "member") return { evidence: evidenceOf(typo, "list"), values: { name: listedName } };
  const [url = ""] = advertisedUrls(member);
  const list = withEntry(member, { from: [listedName, url], to: [member.name, url] });
  return { evidence: evidenceOf(typo, "ownName"), values: { [INITIAL_CLUSTER]: list } };
}

function evidenceOf({ isByPattern }: Typo, otherwise: Evidence): Evidence {
  return isByPattern ? "pattern" : otherwise;
}

type Entry = readonly [name: string, url: string];

function withEntry({ list }: Member, { from, to }: { from: Entry; to: Entry }): string {
  return list.split(",").map((entry) => entry === from.join("=") ? to.join("=") : entry).join();
}

/** The member's URLs, with the list's scheme, host or port wherever they repeat the wrong one. */
function movedUrls({ member, advertised, listed }: UrlDispute): Record<string, string> {
  const uses = (flag: UrlFlag) => member.urls[flag].some(({ host }) => host === advertised.host);
  // Loopback and wildcard listeners are meant. So is an address on which only clients are served.
  const isHostWrong = (flag: UrlFlag) =>
    !isLocal(advertised.host) && (uses(LISTEN_PEER) || (flag === ADVERTISE_CLIENT && !uses(LISTEN_CLIENT)));
  const values: Record<string, string> = { [ADVERTISE_PEER]: listed.url };
  for (const flag of URL_FLAGS.filter((one) => one !== ADVERTISE_PEER && member.settings.has(one))) {
    const parts = URL_PARTS.filter((part) => part === "host" ? isHostWrong(flag) : flag === LISTEN_PEER);
    const urls = textOf(member, flag).split(",").map((written) => {
      const [url] = endpointsOf(written);
      const wrong = parts.filter((part) => url?.[part] === advertised[part] && url[part] !== listed[part]);
      const right = Object.fromEntries(wrong.map((part) => [part, listed[part]]));
      return url && wrong.length > 0 ? urlOf({ ...url, ...right }) : written;
    });
    values[flag] = urls.join();
  }
  return values;
}
