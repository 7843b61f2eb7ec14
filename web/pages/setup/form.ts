// The form as it is filled in: by a tutorial, by hand, or from a link. Pure functions; `planSetup` derives
// the results.

import { type Site, siteLetter } from "#core/cluster/sites/placement.ts";
import {
  MACHINE_COUNT_MAX,
  type SetupForm,
  type SetupMachine,
  type SetupMethod,
  TUTORIALS,
} from "#core/etcd/setup/mod.ts";
import { machineNamesOf } from "#core/teaching/sizing/model/machine_names.ts";
import { tuningIn, tuningQuery } from "../../addresses/setup.ts";

export type TutorialName = keyof typeof TUTORIALS;
export const TUTORIAL_NAMES = Object.keys(TUTORIALS) as readonly TutorialName[];
export const METHODS = ["static", "discovery", "dns"] as const satisfies readonly SetupMethod[];

/** The initial form: the tutorial's three machines. */
export const FIRST_FORM: SetupForm = TUTORIALS.tenNet;

/** Longest text that a field takes; a URL is rarely longer than a line. */
export const FIELD_LENGTH_MAX = 200;

/**
 * The form with this many machines. New ones continue from the last: the next number in its name, and the next
 * address, or on one machine the next ports.
 * @param size 1 to 9.
 */
export function resized(form: SetupForm, size: number): SetupForm {
  const count = Math.min(MACHINE_COUNT_MAX, Math.max(1, Math.trunc(size)));
  const machines = form.machines.slice(0, count);
  while (machines.length < count) machines.push(nextMachine(machines, machines.at(-1)));
  return { ...form, machines };
}

/** The tutorial's machines, with the settings and the sites of this form: a design outlasts a change of preset. */
export function withTutorial(form: SetupForm, name: TutorialName): SetupForm {
  const tutorial = { ...TUTORIALS[name], ...tuningIn(tuningQuery(form)) };
  if (!hasSites(form)) return tutorial;
  const { machines } = resized(tutorial, form.machines.length);
  return { ...tutorial, machines: inSites(machines, form.machines.map(({ site }) => site)) };
}

/** The tutorial that this form was filled from; null when one of its fields was changed. */
export function tutorialOf(form: SetupForm): TutorialName | null {
  return TUTORIAL_NAMES.find((name) =>
    `${formToQuery(withTutorial(form, name))}` === `${formToQuery(form)}`
  ) ?? null;
}

/** Encodes a form as a URL query. */
export function formToQuery(form: SetupForm): URLSearchParams {
  const query = new URLSearchParams({ by: form.method, program: form.program, dir: form.dataDir });
  if (form.token !== "") query.set("token", form.token);
  if (form.discoveryUrl !== "") query.set("discovery", form.discoveryUrl);
  if (form.domain !== "") query.set("domain", form.domain);
  if (form.certificateDir !== FIRST_FORM.certificateDir) query.set("certs", form.certificateDir);
  for (const [name, value] of tuningQuery(form)) query.set(name, value);
  for (const { name, peerUrl, clientUrl } of form.machines) {
    query.append("m", `${name} ${peerUrl} ${clientUrl}`);
  }
  if (hasSites(form)) query.set("in", form.machines.map(({ site }) => site).join(" "));
  return query;
}

/**
 * Creates a machine for each voter of a placement. With several sites, each site gets a subnet and appears in
 * its machines' names.
 */
export function machinesAt(placed: readonly Site[]): readonly SetupMachine[] {
  const sites = placed.filter(({ voters }) => voters > 0);
  if (sites.length <= 1) return resized(FIRST_FORM, sites[0]?.voters ?? FIRST_FORM.machines.length).machines;
  return machineNamesOf(sites).flatMap((names, site) =>
    names.map((name, i) => ({
      name,
      peerUrl: `http://10.0.${site + 1}.${10 + i}:2380`,
      clientUrl: `http://10.0.${site + 1}.${10 + i}:2379`,
      site: sites[site]!.name,
    }))
  );
}

/** The sites of the form's machines, in the order in which they first appear. */
export function sitesOf({ machines }: Pick<SetupForm, "machines">): readonly Site[] {
  const bySite = Map.groupBy(machines, ({ site }) => site ?? siteLetter(0));
  return [...bySite].map(([name, own]) => ({ name, voters: own.length, learners: 0 }));
}

export function hasSites({ machines }: SetupForm): boolean {
  return machines.some(({ site }) => site !== undefined);
}

/** These machines, each in the site at its place in the list. */
export function inSites(
  machines: readonly SetupMachine[],
  sites: readonly (string | undefined)[],
): SetupMachine[] {
  return machines.map(({ site: _, ...machine }, at) =>
    sites[at] === undefined ? machine : { ...machine, site: sites[at] }
  );
}

/** Whether any URL of this form needs certificates. */
export function isEncrypted({ machines }: SetupForm): boolean {
  return machines.some(({ peerUrl, clientUrl }) => /^https:/i.test(peerUrl) || /^https:/i.test(clientUrl));
}

/** The form with https in all URLs, or with http. */
export function encrypted(form: SetupForm, wanted: boolean): SetupForm {
  const change = (url: string) => url.replace(/^https?:/i, wanted ? "https:" : "http:");
  const machines = form.machines.map((machine) => ({
    ...machine,
    peerUrl: change(machine.peerUrl),
    clientUrl: change(machine.clientUrl),
  }));
  return { ...form, machines };
}

/** The machine after `last`, with a name and an address that none of `machines` has. */
export function nextMachine(machines: readonly SetupMachine[], last: SetupMachine | undefined): SetupMachine {
  if (last === undefined) return FIRST_FORM.machines[0]!;
  // Members on one machine differ by port, members on several machines by address.
  const isShared = machines.some((other) =>
    other.peerUrl !== last.peerUrl && hostIn(other.peerUrl) === hostIn(last.peerUrl)
  );
  const onward = (url: string) => (isShared ? nextPort(url) : nextHost(url));
  let { name, peerUrl, clientUrl } = last;
  for (let tries = 0; tries < machines.length; tries++) {
    if (machines.some((other) => other.name === name)) {
      name = /\d$/.test(name) ? nextNumber(name) : `${name}2`;
    }
    if (machines.some((other) => other.peerUrl === peerUrl)) {
      [peerUrl, clientUrl] = [onward(peerUrl), onward(clientUrl)];
    }
  }
  return { ...last, name, peerUrl, clientUrl };
}

/** The scheme, the host and the port of a URL. An IPv6 address has brackets, and colons between them. */
const URL_PARTS = /^(https?:\/\/)(\[[^\]]*\]|[^/:]+)(?::(\d+))?/i;

function hostIn(url: string): string {
  return URL_PARTS.exec(url)?.[2] ?? url;
}

/** "etcd2" → "etcd3" */
function nextNumber(text: string): string {
  return text.replace(/\d+$/, (digits) => String(Number(digits) + 1));
}

/** The next address of the same network; a name gets the next number. */
function nextHost(url: string): string {
  return url.replace(URL_PARTS, (_, scheme: string, host: string, port?: string) => {
    const end = port === undefined ? "" : `:${port}`;
    if (host.startsWith("[")) return scheme + nextIpv6(host) + end;
    const parts = /^(\d+\.\d+\.\d+\.)(\d+)$/.exec(host);
    if (parts) return `${scheme}${parts[1]}${Math.min(254, Number(parts[2]) + 1)}${end}`;
    const [first = "", ...domain] = host.split(".");
    return scheme + [/\d$/.test(first) ? nextNumber(first) : `${first}2`, ...domain].join(".") + end;
  });
}

/** "[fd00::9]" → "[fd00::a]" */
function nextIpv6(host: string): string {
  return host.replace(
    /[\da-f]*\]$/i,
    (last) => `${(((parseInt(last, 16) || 0) + 1) & 0xffff).toString(16)}]`,
  );
}

/**
 * Ports higher by ten thousand, as in the tutorials; past 65535, the pair after the first member's. macOS has no second
 * loopback address.
 */
function nextPort(url: string): string {
  return url.replace(URL_PARTS, (whole, scheme: string, host: string, digits?: string) => {
    if (digits === undefined) return whole;
    const port = Number(digits) + 10_000;
    if (port <= 65_535) return `${scheme}${host}:${port}`;
    return `${scheme}${host}:${10_002 + Number(digits) % 10_000}`;
  });
}
