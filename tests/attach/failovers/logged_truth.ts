// Judges a sentence of the live view by the members' own logs. It shares no code with the page.

import type { Recording } from "./recording.ts";

interface Logged {
  readonly name: string;
  readonly state: "running" | "paused" | "down";
  readonly leads: boolean;
  readonly term: number;
  /** Whether it knows of a leader, and of which term. */
  readonly followedTerm: number | null;
}

type Claim = (members: readonly Logged[]) => boolean;

/** The state of all members after each line of their logs. */
export function loggedStates({ logs }: Recording): readonly { atMs: number; members: readonly Logged[] }[] {
  const members = new Map<string, Logged>();
  return logs.toSorted(([a], [b]) => a - b).map(([atMs, name, message]) => {
    const before = members.get(name) ?? { name, state: "running", leads: false, term: 0, followedTerm: null };
    members.set(name, { ...before, ...changeBy(message, before) });
    return { atMs, members: [...members.values()] };
  });
}

function changeBy(message: string, before: Logged): Partial<Logged> {
  if (message === "crash" || message === "stop") return { state: "down", leads: false, followedTerm: null };
  if (message === "pause") return { state: "paused" };
  if (message === "restart" || message === "resume") return { state: "running" };
  const term = Number(/at term (\d+)/.exec(message)![1]);
  if (message.includes("became leader")) return { leads: true, term, followedTerm: term };
  if (message.includes("became")) {
    const keepsLeader = message.includes("follower") && term === before.term && !before.leads;
    return { leads: false, term, followedTerm: keepsLeader ? before.followedTerm : null };
  }
  return { term, followedTerm: message.includes("lost leader") ? null : term };
}

const namesIn = (text: string) => text.match(/infra\d/g) ?? [];
const running = (members: readonly Logged[]) => members.filter(({ state }) => state === "running");
const leadsIn = (name: string, term: string): Claim => (members) =>
  members.some((one) => one.name === name && one.leads && one.term === +term);
const isNewest = (term: string): Claim => (members) => !members.some((one) => one.leads && one.term > +term);
const isAway = (names: string): Claim => (members) =>
  !running(members).some(({ name }) => namesIn(names).includes(name));
const hasNoLeader: Claim = (members) => !running(members).some(({ leads }) => leads);
const hasNoQuorum: Claim = (members) => running(members).length < 2;
const follows = (members: readonly Logged[], name: string) =>
  members.find((one) => one.name === name)!.followedTerm ===
  Math.max(...members.map(({ leads, term }) => leads ? term : 0));

/** Each sentence that claims something about leaders or the quorum, and what the logs must then show. */
const CLAIMS: readonly [RegExp, (...parts: string[]) => readonly Claim[]][] = [
  [/(infra\d) is the leader in term (\d+)/, (name, term) => [leadsIn(name, term), isNewest(term)]],
  [/(infra\d) is still the leader in term (\d+)/, (name, term) => [leadsIn(name, term)]],
  [/(infra\d) (?:still )?leads term (\d+)/, (name, term) => [leadsIn(name, term)]],
  [
    /Two leaders: (infra\d) and (infra\d)/,
    (...names) => names.map((name) => (members) => members.some((one) => one.name === name && one.leads)),
  ],
  [/(infra\d) still leads[^.]* has not heard of term (\d+)/, (name, term) => [
    (members) => members.some((one) => one.name === name && one.term < +term),
  ]],
  [
    /((?:infra\d,? )+)(?:is|are) reachable, but do(?:es)? not follow it/,
    (names) => namesIn(names).map((name) => (members) => !follows(members, name)),
  ],
  [/No leader\.|responding, no leader/, () => [hasNoLeader]],
  [/No quorum|Too few voters|Too few respond/, () => [hasNoQuorum]],
  [/^(infra\d) does not respond\./, (name) => [isAway(name)]],
  [/Leadership is changing/, () => [(members) => !members.every(({ name }) => follows(members, name))]],
  [/will time out next|A candidate is waiting/, () => [() => false]],
];

/** All that a text claims. The claims must hold together, at one moment. */
export function claimsOf(text: string): readonly Claim[] {
  return CLAIMS.flatMap(([pattern, claims]) => {
    const match = pattern.exec(text);
    return match ? claims(...match.slice(1)) : [];
  });
}
