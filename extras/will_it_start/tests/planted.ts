// Plants one seeded mistake in the text of a valid cluster. It uses none of the check's readers.

import { Prng } from "#core/base/prng.ts";
import { type Machine, type StyleName, STYLES, TOKEN } from "./styles.ts";

interface Site {
  readonly valid: string;
  /** The member that the mistake concerns, and its number from 1. */
  readonly machine: Machine;
  readonly number: number;
  readonly prng: Prng;
}

/** Each returns the text unchanged if its style has no place for the mistake. */
const PLANTERS = {
  "host in every list": (site) => inAll(site, listedHost(site), hostTypo(site)),
  "host in one list": (site) => inOne(site, listedHost(site), hostTypo(site)),
  "host in all lists but one": (site) => inAllButOne(site, listedHost(site), hostTypo(site)),
  "port in every list": (site) => inAll(site, listedPort(site), portTypo(site)),
  "port in one list": (site) => inOne(site, listedPort(site), portTypo(site)),
  "port in all lists but one": (site) => inAllButOne(site, listedPort(site), portTypo(site)),
  "name in every list": (site) => inAll(site, listedName(site), nameTypo(site)),
  "name in one list": (site) => inOne(site, listedName(site), nameTypo(site)),
  "own name": (site) => inOne(site, ownName(site), nameTypo(site)),
  "advertised host": (site) => inOne(site, advertisedHost(site), hostTypo(site)),
  "token": (site) => inOne(site, new RegExp(TOKEN, "g"), "staging"),
  "spaces in every list": ({ valid }) =>
    valid.replace(/(?<=CLUSTER="|PEERS=")[^"]*/g, (list) => list.replaceAll(",", ", ")),
  "another member's variable": (site) =>
    inOne(site, new RegExp(`(?<=\\{(?:HOST|NAME)_)${site.number}`, "g"), site.number === 1 ? "2" : "1"),
  "space after a backslash": (site) => inOne(site, /(?<=\\)$/gm, site.prng.pick(BLANKS)),
  "space after every backslash": (site) => inAll(site, /(?<=\\)$/gm, site.prng.pick(BLANKS)),
  // These may also leave the cluster working, or leave no evidence.
  "host anywhere": (site) => inOne(site, wordPattern(site.machine.host), hostTypo(site)),
  "port anywhere": (site) => inOne(site, wordPattern(`${site.machine.peerPort}`), portTypo(site)),
  "name anywhere": (site) => inOne(site, wordPattern(site.machine.name), nameTypo(site)),
} satisfies Record<string, (site: Site) => string>;

export type Mistake = keyof typeof PLANTERS;
export const MISTAKES = Object.keys(PLANTERS) as Mistake[];

const BLANKS = [" ", " ", "   ", "\t", "\u00a0", "\u3000", " \u00a0", " # see the manual"];

interface Recipe {
  readonly style: StyleName;
  readonly mistake: Mistake;
  readonly machines: readonly Machine[];
  readonly seed: number;
}

/** Returns null if the style has no place for the mistake. */
export function plantedPaste(
  { style, mistake, machines, seed }: Recipe,
): { valid: string; text: string } | null {
  const prng = new Prng(seed);
  const valid = STYLES[style].write(machines);
  const index = prng.below(machines.length);
  const text = PLANTERS[mistake]({ valid, machine: machines[index]!, number: index + 1, prng });
  return text === valid ? null : { valid, text };
}

function inAll({ valid }: Site, pattern: RegExp, typo: string): string {
  return valid.replace(pattern, typo);
}

function inOne({ valid, prng }: Site, pattern: RegExp, typo: string): string {
  const offsets = [...valid.matchAll(pattern)].map(({ index }) => index);
  const chosen = offsets.length > 0 ? prng.pick(offsets) : -1;
  return valid.replace(pattern, (found, at) => at === chosen ? typo : found);
}

function inAllButOne({ valid, prng }: Site, pattern: RegExp, typo: string): string {
  const offsets = [...valid.matchAll(pattern)].map(({ index }) => index);
  const spared = offsets.length > 0 ? prng.pick(offsets) : -1;
  return valid.replace(pattern, (found, at) => at === spared ? found : typo);
}

const escaped = (text: string) => text.replaceAll(".", "\\.");
const wordPattern = (word: string, before = "", after = "") =>
  new RegExp(`(?<=${before})(?<![\\w.])${escaped(word)}(?![\\w.])(?=${after})`, "g");

function listedHost({ machine: { name, host }, number }: Site): RegExp {
  return wordPattern(host, `${name}=http://|HOST_${number}=`);
}

function listedPort({ machine: { name, host, peerPort }, number }: Site): RegExp {
  return wordPattern(`${peerPort}`, `${name}=http://${escaped(host)}:|=http://\\$\\{HOST_${number}\\}:`);
}

function listedName({ machine: { name }, number }: Site): RegExp {
  return new RegExp(`(?<!\\w)${name}(?==http)|(?<=NAME_${number}=)${name}`, "g");
}

function ownName({ machine: { name } }: Site): RegExp {
  return wordPattern(name, `(?:name|ETCD_NAME|THIS_NAME)(?:[ =]|: )"?`);
}

function advertisedHost({ machine: { host } }: Site): RegExp {
  return wordPattern(host, `(?:advertise-peer-urls|ADVERTISE_PEER_URLS)(?:[ =]|: )"?http://|THIS_IP=`);
}

/** A digit too many, a digit too few, another subnet, or a misspelt name. None is another member's. */
function hostTypo({ machine: { host }, prng }: Site): string {
  if (/^[a-z]/.test(host)) {
    return prng.pick([host.replace("example", "exmaple"), host.replace(/\d/, "9"), host.slice(1)]);
  }
  const octets = host.split(".");
  return prng.pick([octets.with(3, "211"), octets.with(3, "7"), octets.with(2, "10")]).join(".");
}

function portTypo({ machine: { peerPort }, prng }: Site): string {
  return `${prng.pick([peerPort + 1, peerPort + 10, peerPort + 450, Math.floor(peerPort / 10)])}`;
}

function nameTypo({ machine: { name }, prng }: Site): string {
  return prng.pick([name.slice(1), `${name}7`, `${name[1]}${name[0]}${name.slice(2)}`, `etcd-${name}`]);
}
