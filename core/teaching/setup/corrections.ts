// Proposes corrections for a fault. Each is applied and checked again, and only one that gets further is offered.

import { nearestWord } from "../../base/nearest_word.ts";
import { isBindable } from "../../etcd/flags/urls.ts";
import type { SetupRelease } from "../../etcd/setup/form.ts";
import { listenUrl } from "../../etcd/start/member_flags.ts";
import { type Check, type CheckedMember, checkPaste, serves } from "./check.ts";
import { mostCommon } from "./disagreements.ts";
import { type Edit, edited, removal, setting } from "./edits.ts";
import { flagsOf } from "./etcd_flags.ts";
import { FAULT_KINDS } from "./fault.ts";
import { ADVERTISE_PEER, LIST, LISTEN_PEER, type PastedMember, STATE } from "./member.ts";
import { isLocal, isolated, LISTEN_FLAGS } from "./network.ts";
import { startOf } from "./paste/traced.ts";

export interface Correction {
  /** The whole paste, corrected. */
  readonly text: string;
  /** Whether a member that has already run would keep its old identity despite it. */
  readonly needsEmptyData: boolean;
}

/** New values by flag, or edits of the text. */
type Proposal = Readonly<Record<string, string | undefined>> | readonly Edit[];

const ASCII: Readonly<Record<string, string>> = {
  "“": '"',
  "”": '"',
  "‘": "'",
  "’": "'",
  "–": "--",
  "—": "--",
  "，": ",",
  "：": ":",
  "＝": "=",
  "\u00a0": " ",
  "\u3000": " ",
  "\u200b": "",
};

export function correctionOf(
  text: string,
  check: Check,
  picked: SetupRelease | null = null,
): Correction | null {
  const { culprits, members } = check;
  if (culprits.length === 0) return null;
  const proposals = culprits.map((member) => proposalsFor(text, member, check));
  const editsOf = ({ pasted }: CheckedMember, proposal: Proposal, isInPlace: boolean): readonly Edit[] =>
    Array.isArray(proposal)
      ? proposal
      : Object.entries(proposal).flatMap(([flag, value]) =>
        value === undefined ? [] : setting(text, pasted, { flag, value, isInPlace })
      );
  const listFixes = /^(?:nameNotListed|urlNotListed|urlTwice|noList)$/.test(culprits[0]!.fault!.kind)
    ? [{ [LIST]: listOf(members) }]
    : [];
  const candidates = new Set([
    edited(text, culprits.flatMap((member) => lookalikeEdits(text, member))),
    ...[false, true].flatMap((isInPlace) => [
      ...proposals[0]!.map((_, index) =>
        culprits.flatMap((member, at) => editsOf(member, proposals[at]![index] ?? [], isInPlace))
      ),
      ...listFixes.map((proposal) => members.flatMap((member) => editsOf(member, proposal, isInPlace))),
    ]).map((edits) => edited(text, edits)),
  ]);
  let best = { text, progress: progressOf(check) };
  for (const candidate of candidates) {
    if (candidate === null || candidate === text) continue;
    const after = checkPaste(candidate, picked), progress = progressOf(after);
    if (after.members.length === members.length && progress > best.progress) {
      best = { text: candidate, progress };
    }
    if (after.outcome === "forms" && after.culprits.length === 0 && best.text === candidate) break;
  }
  return best.text === text ? null : { text: best.text, needsEmptyData: changesIdentity(check) };
}

/** A member that ran with another token or list has stored another cluster. */
export function changesIdentity({ culprits }: Check): boolean {
  return culprits.some(({ fault }) =>
    /^(?:cut|noList|notExisting|token|list|loopbackUrl|noRoute|urlNotListed|urlTwice)$/.test(fault!.kind)
  );
}

/** Greater for more members in one cluster, then for fewer that exit, then for a later first fault. */
function progressOf({ members, culprits }: Check): number {
  const clusters = Map.groupBy(members.filter(serves), ({ view }) => view.stored!.clusterId);
  const servingCount = Math.max(0, ...[...clusters.values()].map(({ length }) => length));
  const runningCount = members.filter(({ pasted }) => pasted.exit === null).length;
  const first = culprits[0], isExit = first?.pasted.exit;
  const stage = first === undefined ? 99 : isExit ? FAULT_KINDS.indexOf(first.pasted.exit!.kind) : 98;
  return servingCount * 10_000 + runningCount * 100 + stage;
}

// Long: one case for each kind of fault.
function proposalsFor(text: string, member: CheckedMember, { members, release }: Check): Proposal[] {
  const { pasted, home } = member, { kind, flag, value, other, places: [at = 0] } = member.fault!;
  const given = pasted.settings.get(flag), listed = pasted.listedUrls.map(({ url }) => url);
  const withHost = (one: string, host: string, isWrong: (host: string) => boolean) =>
    pasted.urls(one).map((url) => isWrong(url.host) ? `${url.scheme}://${host}:${url.port}` : url.url).join();
  const commonList = mostCommon(members.map((one) => one.pasted.list));
  switch (kind) {
    case "cut": {
      const end = /^[ \t]*\\?\s*/.exec(text.slice(at + 1))![0],
        backslash = /\\\\$/m.test(text) ? "\\\\" : "\\";
      return [[{ from: at + 1, to: at + 1 + end.lastIndexOf("\n"), text: ` ${backslash}` }]];
    }
    case "unknownFlag": {
      const meant = flag.length < 100
        ? nearestWord(flag.replaceAll("_", "-"), [...flagsOf(release).keys()])
        : null;
      const from = text.indexOf(flag, at);
      return meant === null || from < 0 ? [] : [[{ from, to: from + flag.length, text: meant }]];
    }
    case "strayWord":
      return [strayWordEdits(text, pasted)];
    case "badValue":
      return [{
        [flag]: other === "urls" ? repairedUrls(value) : value.replace(/\s*#.*/, "").trim().toLowerCase(),
      }];
    case "badList":
      return [{ [LIST]: repairedUrls(pasted.list.replace(/[;\s]+(?=[\w-]+=)/g, ",").replace(/,+/g, ",")) }, {
        [LIST]: commonList,
      }];
    case "fileType": {
      const written = given?.value.written;
      return written ? [[{ ...written, text: other === "string" ? `"${value}"` : value }]] : [];
    }
    case "setTwice":
      return [pasted.readingFaults.flatMap((one) => {
        const { whole, value } = pasted.settings.get(one.flag) ?? {};
        const isSame = one.kind === "setTwice" &&
          value?.text === pasted.launch.env.get(one.value)?.value.text;
        return whole && isSame ? [removal(text, whole)] : [];
      })];
    case "bindName": {
      const named = LISTEN_FLAGS.filter((one) => !pasted.urls(one).every(isBindable));
      const everywhere = (one: string) =>
        [...new Set(pasted.urls(one).map(({ scheme, port }) => `${scheme}://0.0.0.0:${port}`))].join();
      return [Object.fromEntries(named.map((one) => [one, everywhere(one)]))];
    }
    case "timeouts":
      return [{ "election-timeout": `${Math.min(10 * Number(other), 50_000)}` }];
    case "noClientUrl":
      return [{
        [flag]:
          withHost("listen-client-urls", pasted.urls(ADVERTISE_PEER)[0]?.host ?? "", isLocal).split(",")[0],
      }];
    case "bareVariable":
      return [[{
        from: at + value.length,
        to: at + value.length + Number(text[at + value.length] === ":"),
        text: text[at + value.length] === ":" ? ': "true"' : "=true",
      }]];
    case "foreignAddress":
      return [{ [flag]: withHost(flag, isolated(pasted) ? "0.0.0.0" : home, (host) => !isLocal(host)) }];
    case "nameNotListed":
      return [
        /^\{\w+\}$/.test(value)
          ? [{
            from: pasted.settings.get("name")!.value.at[0]!,
            to: pasted.settings.get("name")!.value.at[0]!,
            text: "$",
          }]
          : [],
        { [LIST]: pasted.list.replace(/\s/g, "") },
        { name: members.some((one) => one.pasted.name === other) ? undefined : other },
      ];
    case "urlNotListed":
    case "urlTwice": {
      const own = `${pasted.name}=${pasted.text(ADVERTISE_PEER)}`;
      const list = pasted.list.split(",").filter(Boolean).map((entry) =>
        entry.startsWith(`${pasted.name}=`) ? own : entry
      );
      const name = [...pasted.entries].find(([, urls]) => urls.join() === pasted.text(ADVERTISE_PEER))?.[0];
      return [{ [LIST]: commonList }, { [ADVERTISE_PEER]: listed.join() }, { name }, { [LIST]: list.join() }];
    }
    case "noCluster":
      return [{ [STATE]: "new" }];
    case "notExisting":
      return [{ [STATE]: "existing" }];
    case "noList":
      return [{ [LIST]: commonList }];
    case "token":
    case "list":
      return [{ [flag]: other }];
    case "notListening":
      return [{
        [LISTEN_PEER]: listed.map((url) =>
          isolated(pasted) ? url.replace(/\/\/.*:/, "//0.0.0.0:") : listenUrl(url)
        ).join(),
      }];
    default:
      return [];
  }
}

/** The list that the members' own names and URLs make, if it is as long as the lists that they have. */
function listOf(members: readonly CheckedMember[]): string | undefined {
  const all = members.map(({ pasted }) => pasted);
  const fits = all.every((one) =>
    !one.settings.has(LIST) || [...one.entries.values()].flat().length === all.length
  );
  return fits
    ? all.flatMap((one) => one.urls(ADVERTISE_PEER).map(({ url }) => `${one.name}=${url}`)).join()
    : undefined;
}

/** Adds a missing scheme, and removes a final slash or comma. */
function repairedUrls(list: string): string {
  return list.split(",").filter((one) => one.trim() !== "")
    .map((one) => one.trim().replace(/\/$/, "").replace(/^([\w.-]+=)?(?=[\w.-]+:\d+$)/, "$1http://")).join();
}

/** Mends the gap before each word that is no flag. */
function strayWordEdits(text: string, { launch: { args }, readingFaults }: PastedMember): Edit[] {
  return readingFaults.filter(({ kind }) => kind === "strayWord").flatMap(({ value, other, places }) => {
    const index = args.findIndex((word) => startOf(word) === places[1]);
    const from = args[index - 1]?.written?.to, to = places[1]!;
    if (from === undefined || to < from) return [];
    if (value === " ") {
      return [{ from: to + 1, to: to + 1 + /^[ \t]*/.exec(text.slice(to + 1))![0].length, text: "" }];
    }
    if (/^(?:true|false)$/.test(value)) return [{ from, to, text: "=" }];
    if (/[,=]$/.test(other) || value.startsWith(",")) return [{ from, to, text: "" }];
    return /^[A-Z]\w+=/.test(value)
      ? [{ from, to, text: text.slice(from, to).replace(/[ \t]*\\+/, "") }]
      : [];
  });
}

/** Replaces the typographic characters that a blog or an input method has put into the member's settings. */
function lookalikeEdits(text: string, { pasted: { launch } }: CheckedMember): Edit[] {
  const fileValues = [...launch.file?.entries.values() ?? []].flatMap(({ node }) =>
    "text" in node ? [node.text] : []
  );
  const values = [...launch.args, ...[...launch.env.values()].map(({ value }) => value), ...fileValues];
  return values.flatMap(({ at }) =>
    at.flatMap((from) => {
      const ascii = ASCII[text[from] ?? ""];
      return ascii === undefined ? [] : [{ from, to: from + 1, text: ascii }];
    })
  );
}
