// The texts of "Will it start?" in English. `zh.ts` has the same shape.

import { type DoubtKind, LIMITS } from "#core/teaching/setup/cannot_tell.ts";
import type { Assumption } from "#core/teaching/setup/check.ts";
import type { FaultKind } from "#core/teaching/setup/fault.ts";
import type { ExampleName } from "./examples.ts";

type Facts = Readonly<Record<"name" | "flag" | "value" | "other", string>>;

const COUNTS = ["", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
const list = (items: readonly string[]) => new Intl.ListFormat("en-GB").format(items);

const LIMIT_TEXTS: Readonly<Record<string, string>> = {
  characters: `${LIMITS.characters.toLocaleString("en")} characters`,
  lines: `${LIMITS.lines.toLocaleString("en")} lines`,
  line: `${LIMITS.line.toLocaleString("en")} characters in a line`,
  nesting: `${LIMITS.nesting} levels of nesting`,
  aliases: `${LIMITS.aliases} YAML aliases`,
  expansion: `${LIMITS.expansion.toLocaleString("en")} characters after expansion`,
  members: `${LIMITS.members} members`,
};

const doubts: Record<DoubtKind, (subject: string) => string> = {
  nothing: () => "No etcd flags found.",
  limit: (limit) => `the text exceeds the limit of ${LIMIT_TEXTS[limit]}.`,
  variable: (name) => `\`${name}\` is not defined here.`,
  syntax: (what) =>
    what === "\\"
      ? "the marked line may lack its backslash, or have a space after it."
      : "the marked line has a syntax error.",
  unread: () => "the marked line may change the result, and this check does not understand it.",
  placeholder: (text) => `\`${text}\` looks like a placeholder.`,
  file: (path) => `\`${path}\` is needed, and is not in the text.`,
  pairing: () => "the text does not show which command reads which file.",
  comment: (name) => `systemd and a shell read \`${name}\` differently. Paste the unit too.`,
  image: (image) => `the result depends on how the image \`${image}\` starts etcd.`,
  release: (release) => `the text names etcd ${release}. Pick one release to check it for.`,
  setting: (flag) => `this check does not model \`${flag}\` as it is set here.`,
  resolve: (name) => `the result depends on what \`${name}\` resolves to.`,
  address: (host) =>
    `the result depends on which addresses the machine has. etcd can listen on \`${host}\` only if an interface has it.`,
  certificates: (name) => `the result depends on whether the certificates of ${name} are accepted.`,
  discovery: (source) => `the result depends on what \`${source}\` answers.`,
  join: () => "a member joins a running cluster, and the text does not show that cluster’s state.",
  timing: (name) => `${name} cannot reach every member, so the result depends on who wins the election.`,
  twice: (name) => `${name} appears twice. Keep one version of it.`,
  machines: (name) => `the result depends on whether ${name} has a machine of its own.`,
  missing: (names) => `there is no file for ${names}.`,
};

const TYPES: Readonly<Record<string, string>> = {
  text: "`new` or `existing`",
  urls: "URLs such as `http://10.0.1.10:2380`, with a port and without a path",
  boolean: "`true` or `false`",
  bool: "`true` or `false`, without quotes",
  unsigned: "a whole number",
  integer: "a whole number",
  number: "a number, without quotes or a unit",
  duration: "a duration such as `5s`",
  string: "one string. Put quotes around a number",
  list: "a list",
};

const faults: Record<FaultKind, (facts: Facts) => string> = {
  cut: () =>
    "The command ends here, so etcd never gets the flags below. Each line but the last needs a backslash.",
  container: ({ name, value, other }) =>
    `Docker cannot publish port ${value} for ${name}, because ${other} has it.`,
  unknownFlag: ({ flag, other }) => `etcd ${other} has no flag \`--${flag}\`.`,
  noValue: ({ flag }) => `\`--${flag}\` has no value.`,
  strayWord: ({ value }) =>
    value.trim() === ""
      ? "A space follows the backslash, so the command ends on this line."
      : /^[A-Z]\w+=/.test(value)
      ? `The backslash pulls \`${value}\` into the command.`
      : /^(true|false)$/.test(value)
      ? `A switch takes its value after “=”, so \`${value}\` is a stray word.`
      : `etcd finds \`${value}\` where it expects a flag.`,
  badValue: ({ flag, value, other }) => `\`${flag}\` cannot be \`${value}\`. It takes ${TYPES[other]}.`,
  fileType: ({ flag, other }) => `In the YAML file, \`${flag}\` must be ${TYPES[other]}.`,
  setTwice: ({ flag, value }) =>
    `\`--${flag}\` is also set as \`${value}\`. etcd refuses that even if the two agree.`,
  bindName: ({ flag, value }) => `\`${flag}\` needs an IP address, and \`${value}\` is a name.`,
  twoMethods: ({ flag, other }) => `\`${flag}\` and \`${other}\` are two ways to find the members. Keep one.`,
  timeouts: ({ value, other }) =>
    `The election timeout (${value} ms) must be at least five heartbeats (${other} ms each), and at most 50 seconds.`,
  noClientUrl: () => "`listen-client-urls` is set, so etcd also needs `advertise-client-urls`.",
  noCertificate: ({ value, other }) =>
    `\`${value}\` needs a certificate: set \`${other}cert-file\` and \`${other}key-file\`, or \`${other}auto-tls\`. In YAML, they belong in the \`transport-security\` sections.`,
  bareVariable: ({ value }) =>
    `\`${value}\` has no value, so it stays unset and the https port has no certificate.`,
  foreignAddress: ({ name, value }) =>
    `${name} listens on \`${value}\`, which is not an address of its machine or container.`,
  sameName: ({ value }) =>
    `This is a copy of the settings of ${value}. Each member needs its own name and addresses.`,
  portInUse: ({ name, value, other }) =>
    name === other
      ? `${name} listens on \`${value}\` twice.`
      : `${name} and ${other} both listen on \`${value}\`. Whichever starts later exits.`,
  badList: ({ value }) => `\`${value}\` is not an entry such as \`etcd0=http://10.0.1.10:2380\`.`,
  nameNotListed: ({ value, other }) =>
    other.trim() === value
      ? `The list has a space next to \`${value}\`, which becomes part of the name.`
      : `This member’s name is \`${value}\`, ${
        other
          ? `but \`initial-cluster\` calls its address \`${other}\``
          : "which `initial-cluster` does not list"
      }.` +
        (value.includes("#")
          ? " systemd keeps a comment after a value as part of it."
          : /^\{\w+\}$/.test(value)
          ? " The variable lacks its dollar sign."
          : ""),
  urlNotListed: ({ name, value, other }) =>
    `${name} advertises \`${other}\`, but \`initial-cluster\` lists it at \`${value}\`.`,
  urlTwice: ({ value }) => `\`initial-cluster\` gives \`${value}\` to two members.`,
  sharedData: ({ name, value, other }) =>
    `${name} and ${other} share the data directory \`${value}\`. Each needs its own.`,
  noCluster: () =>
    "`existing` joins a running cluster, and none runs yet. The first members start with `new`.",
  joinList: ({ name }) =>
    `The list of ${name} must be the cluster’s members and ${name} itself, as \`member add\` prints it.`,
  noList: ({ name }) => `${name} has no \`initial-cluster\`, so it founds a cluster of its own.`,
  notExisting: ({ name }) =>
    `${name} was added to a running cluster, so it needs \`initial-cluster-state\` set to \`existing\`.`,
  token: ({ name, value, other }) =>
    other
      ? `${name} has the token \`${value}\`, and the others have \`${other}\`.`
      : "The members have different tokens. Give them all the same one.",
  list: ({ name, other }) =>
    other
      ? `The \`initial-cluster\` of ${name} differs from the others’, so it derives another cluster ID.`
      : "The members have different lists. Give them all the same `initial-cluster`.",
  loopbackUrl: ({ name, value }) =>
    `${name} advertises \`${value}\`, which leads each of the others to itself.`,
  notListening: ({ name, value, other }) =>
    `The others dial ${name} at \`${value}\`, but it listens for peers on \`${other}\`.`,
  notPublished: ({ name, value }) =>
    `The others dial ${name} on the host’s port ${value}, which its container does not publish.`,
  noRoute: ({ name, value }) =>
    `\`${value}\` does not lead to the container of ${name}. Check its network, name and address.`,
};

export const checkEn = {
  paste: "Paste each machine’s file.",
  private: "Nothing leaves this browser tab.",
  placeholder: "Shell commands, ETCD_ variables, YAML, systemd units, a Procfile, docker run or Compose",
  clear: "Clear",
  example: "Try an example",
  examples: {
    token: "Different tokens",
    name: "A name that is not listed",
    listen: "Listening on localhost",
    backslash: "One backslash too many",
  } satisfies Record<ExampleName, string>,
  empty: "Paste your files to see whether etcd forms a cluster.",
  list,
  verdict: {
    forms: (count: number, name: string) =>
      count === 1
        ? `Yes: ${name} forms a cluster of one.`
        : `Yes: ${count === 2 ? "both" : `all ${COUNTS[count]}`} form one cluster.`,
    partly: (names: string, count: number, failures: readonly string[]) =>
      `Only partly: ${names} ${count === 1 ? "forms" : "form"} a cluster, but ${list(failures)}.`,
    split: (count: number) => `No: they form ${COUNTS[count]} separate clusters.`,
    none: (failures: readonly string[]) => `No: ${failures.join(", and ")}.`,
    unknown: (why: string) => `Cannot tell: ${why}`,
    exit: (names: string, count: number) => `${names} ${count === 1 ? "fails" : "fail"} to start`,
    wait: (names: string, count: number) => `${names} ${count === 1 ? "waits" : "wait"} for a majority`,
  },
  doubts,
  faults,
  lookalike: (character: string) =>
    ` The text has \`${character}\`, which only looks like its ASCII counterpart.`,
  line: (number: number) => `Line ${number}`,
  warning: (number: number) => `Warning, line ${number}`,
  alsoLines: (numbers: string) => `Also marked: ${numbers}`,
  emptyData:
    "A member that has already run keeps its old cluster. Give it a new, empty data directory, and keep the old one.",
  correct: "Apply the correction",
  corrected: "Corrected.",
  undo: "Undo",
  copyFile: "Copy this file",
  copyAll: "Copy the corrected text",
  noFile: "no file",
  log: "What each would log, in part",
  release: "For etcd",
  named: (release: string) => `${release}, as in the text`,
  usual: (release: string) => `${release}, unless the text says otherwise`,
  assumed: (items: readonly string[]) => `Assumed, not checked: ${items.join("; ")}.`,
  assumptions: {
    data: "data directories are empty and writable",
    firewall: "firewalls are open",
    addresses: "each machine has the address that it advertises",
    oneMachine: "members without an address of their own share one machine",
    names: "host names resolve to their machines",
    certificates: "certificates exist and are valid",
    discovery: "the discovery token is unused and has room for exactly these members",
    absent: "members without a file do not run",
    rules: "this release starts as 3.5 does",
  } satisfies Record<Assumption, string>,
};

export type CheckStrings = typeof checkEn;
