// The texts of "Will it start?" in English. `zh.ts` has the same shape.

import { type DoubtKind, LIMITS } from "../core/cannot_tell.ts";
import type { Assumption } from "../core/cluster/assumptions.ts";
import type { Evidence } from "../core/correction/proposal.ts";
import type { FaultKind } from "../core/fault.ts";
import type { ClueKind } from "../core/paste/logs.ts";
import type { ExampleName } from "./examples.ts";

type Facts = Readonly<Record<"name" | "flag" | "value" | "other", string>>;

const COUNTS = ["", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
const ORDINALS = ["", "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth"];
const list = (items: readonly string[]) => new Intl.ListFormat("en-GB").format(items);

const LIMIT_TEXTS: Readonly<Record<string, string>> = {
  log: `${LIMITS.log.toLocaleString("en")} characters, including logs`,
  characters: `${LIMITS.characters.toLocaleString("en")} characters`,
  lines: `${LIMITS.lines.toLocaleString("en")} lines`,
  line: `${LIMITS.line.toLocaleString("en")} characters in a line`,
  nesting: `${LIMITS.nesting} levels of nesting`,
  aliases: `${LIMITS.aliases} YAML aliases`,
  expansion: `${LIMITS.expansion.toLocaleString("en")} characters after expansion`,
  members: `${LIMITS.members} members`,
};

const FORMS: Readonly<Record<string, string>> = {
  Kubernetes: "Kubernetes manifests",
  Ansible: "Ansible playbooks",
  "cloud-init": "cloud-init files",
  Dockerfile: "Dockerfiles",
  JSON: "JSON",
  template: "templates, such as Ansible’s or Helm’s. Paste the files that they produce",
};

const doubts: Record<DoubtKind, (subject: string) => string> = {
  nothing: () => "No etcd flags found.",
  limit: (limit) => `the text exceeds the limit of ${LIMIT_TEXTS[limit]}.`,
  variable: (name) => `\`${name}\` is not defined here.`,
  syntax: () => "the marked line has a syntax error.",
  backslash: () => "the marked line may lack its backslash.",
  spacedBackslash: () => "a space after a backslash cuts a command short, and the rest may or may not start.",
  boundary: () => "it is unclear where one file ends and the next begins.",
  form: (form) => `this check does not read ${FORMS[form]}.`,
  outside: (flag) =>
    `the marked line sets \`${flag}\` outside every member’s file, and may be meant for one.`,
  command: (program) => `the \`${program}\` command on the marked line may change a member.`,
  unit: () =>
    "`ETCD_NAME` is not set here, but Debian’s unit sets it to the host name. Paste the unit too, or set the name.",
  data: (name) =>
    `the log shows that ${
      name || "at least one member"
    } has data. Such a member ignores the list, the token and the state.`,
  defaultRoute: () =>
    "without `initial-advertise-peer-urls`, etcd advertises the address of its default route, which is not in the text.",
  unread: () => "the marked line may change the result, and this check does not understand it.",
  placeholder: (text) => `\`${text}\` looks like a placeholder.`,
  template: (text) => `\`${text}\` is left for a template to fill in.`,
  file: (path) => `\`${path}\` is needed, and is not in the text.`,
  pairing: () => "the text does not show which command reads which file.",
  comment: (name) => `systemd and a shell read \`${name}\` differently. Paste the unit too.`,
  inherited: (name) =>
    `\`${name}\` is exported for an earlier member. On another machine, this one would lack it.`,
  image: (image) => `the result depends on how the image \`${image}\` starts etcd.`,
  release: (release) => `the text names etcd ${release}. Pick one release to check it for.`,
  setting: (flag) => `this check does not model \`${flag}\` as it is set here.`,
  port: (url) => `\`${url}\` has a port above 65535, so nothing can connect to it.`,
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

/** By the form in which `quotable` gives them. */
const BLANKS: Readonly<Record<string, string>> = {
  " ": "A space",
  "#": "A space with a comment",
  "\\t": "A tab",
  "\\u00a0": "A no-break space",
  "\\u3000": "A full-width space",
};

const cutByOperator = (operator: string) =>
  `The shell ends the command at \`${operator}\`, so etcd never gets the rest. Separate URLs with commas.`;

const faults: Record<FaultKind, (facts: Facts) => string> = {
  spacedBackslash: ({ value }) =>
    `${BLANKS[value] ?? "An invisible character"} follows the backslash, so the command ends on this line.`,
  cut: ({ value }) =>
    value
      ? cutByOperator(value)
      : "The command ends here, so etcd never gets the flags below. Each line but the last must end in a backslash, with no comment between them.",
  container: ({ name, value, other }) =>
    `Docker cannot publish port ${value} for ${name}, because ${other} has it.`,
  notYaml: ({ value }) =>
    `\`${value}\` needs an ASCII colon and then a space, so etcd cannot read the file as YAML.`,
  unknownFlag: ({ flag, other }) => `etcd ${other} has no flag \`--${flag}\`.`,
  noValue: ({ flag }) => `\`--${flag}\` has no value.`,
  strayWord({ value }) {
    if (value.trim() === "") return "A backslash before a space makes that space a word, which is no flag.";
    if (value === "=") return "The spaces around `=` split this setting into separate words. Remove them.";
    if (/^[A-Z]\w+=/.test(value)) return `The backslash pulls \`${value}\` into the command.`;
    if (/^(true|false)$/.test(value)) {
      return `A switch takes its value after “=”, so \`${value}\` is a stray word.`;
    }
    return `etcd finds \`${value}\` where it expects a flag.`;
  },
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
  badPort: ({ value }) => `etcd cannot listen on \`${value}\`: the highest port is 65535.`,
  foreignAddress: ({ name, value }) =>
    `${name} listens on \`${value}\`, which is not an address of its machine or container.`,
  sameName: ({ value }) =>
    `This is a copy of the settings of ${value}. Each member needs its own name and addresses.`,
  portInUse: ({ name, value, other }) =>
    name === other
      ? `${name} listens on \`${value}\` twice.`
      : `${name} and ${other} both listen on \`${value}\`. Whichever starts later exits.`,
  badList: ({ value }) => `\`${value}\` is not an entry such as \`etcd0=http://10.0.1.10:2380\`.`,
  nameNotListed({ value, other }) {
    if (other.trim() === value) {
      return `The list has a space next to \`${value}\`, which becomes part of the name.`;
    }
    const conflict = other
      ? `but \`initial-cluster\` calls its address \`${other}\``
      : "which `initial-cluster` does not list";
    const sentence = `This member’s name is \`${value}\`, ${conflict}.`;
    if (value.includes("#")) return `${sentence} systemd keeps a comment after a value as part of it.`;
    return /^\{\w+\}$/.test(value) ? `${sentence} The variable lacks its dollar sign.` : sentence;
  },
  nameCommentedOut: () =>
    "The name is commented out, so etcd calls this member `default`, which its list does not have.",
  noName: () => "This member has no name, so etcd calls it `default`, which its list does not have.",
  defaultList: ({ other }) =>
    `Without a name and a list, etcd lists this member at \`localhost\`, but it advertises \`${other}\`.`,
  walDir: ({ value }) =>
    `etcd empties \`${value}\` to create its log there, and so deletes its own data. \`wal-dir\` needs a directory of its own.`,
  lostFlags: ({ value }) =>
    value ? cutByOperator(value) : "The command ends here, so etcd never gets the flags below.",
  urlNotListed: ({ name, value, other }) =>
    `${name} advertises \`${other}\`, but \`initial-cluster\` lists ${
      value ? `it at \`${value}\`` : "no member there"
    }.`,
  urlTwice: ({ value }) => `\`initial-cluster\` gives \`${value}\` to two members.`,
  sharedData: ({ name, value, other }) =>
    `${name} and ${other} share the data directory \`${value}\`. Each needs its own.`,
  noCluster: () =>
    "`existing` needs the member’s data, or a running cluster to join. If the cluster has ever run, keep this state: members that have lost their data would otherwise serve an empty store.",
  joinsEarly: ({ name }) =>
    `${name} has the state \`existing\`, so without data it exits unless the others already serve. Start it after them, or start it again then, and it joins. Use \`new\` only if this cluster has never run.`,
  joinList: ({ name }) =>
    `The list of ${name} must be the cluster’s members and ${name} itself, as \`member add\` prints it.`,
  noList: ({ name }) => `${name} has no \`initial-cluster\`, so it founds a cluster of its own.`,
  notExisting: ({ name }) =>
    `${name} was added to a running cluster, so it needs \`initial-cluster-state\` set to \`existing\`.`,
  token: ({ name, value, other }) =>
    other
      ? `${name} has the token \`${value}\`, and the others have \`${other}\`.`
      : "The members have different tokens. Give them all the same one.",
  misplacedPeer: ({ name, value, other }) =>
    `The \`initial-cluster\` of ${name} has \`${value}\`, but that member advertises \`${other}\`.`,
  list: ({ name, other }) =>
    other
      ? `The \`initial-cluster\` of ${name} differs from the others’, so it derives another cluster ID.`
      : "The members have different lists. Give them all the same `initial-cluster`.",
  loopbackUrl: ({ name, value }) =>
    `${name} advertises \`${value}\`, which leads each of the others to itself.`,
  notListening: ({ name, value, other }) =>
    `Peers dial ${name} at \`${value}\`, but it listens for peers on \`${other}\`.`,
  unservedUrl: ({ name, value, other }) =>
    `${name} advertises \`${value}\`, but listens on \`${other}\`. That works only if a proxy, NAT or a published port forwards it.`,
  notPublished: ({ name, value }) =>
    `The others dial ${name} on the host’s port ${value}, which its container does not publish.`,
  noRoute: ({ name, value }) =>
    `\`${value}\` does not lead to the container of ${name}. Check its network, name and address.`,
};

const REFUSED = "etcd refuses one of its settings";
const UNLISTED = "its name is not in its list";
const UNREACHABLE = "its peers cannot dial it";

/** Each fault in a few words, for a member's line. */
const summaries: Record<FaultKind, string> = {
  spacedBackslash: "a space after a backslash ends its command",
  cut: "its command ends too early",
  container: "Docker cannot publish its port",
  notYaml: "its file is not valid YAML",
  unknownFlag: "it has an unknown flag",
  noValue: REFUSED,
  strayWord: "its command has a stray word",
  badValue: REFUSED,
  fileType: REFUSED,
  setTwice: "a setting is both a flag and a variable",
  bindName: "it cannot listen on a host name",
  twoMethods: REFUSED,
  timeouts: "etcd refuses its timeouts",
  noClientUrl: "it advertises no client URL",
  noCertificate: "it has no certificate",
  bareVariable: "it has no certificate",
  badPort: "its port is above 65535",
  foreignAddress: "it listens on an address that it does not have",
  sameName: "it is a copy of another member",
  portInUse: "its port is taken",
  badList: "etcd cannot read its list",
  nameCommentedOut: UNLISTED,
  noName: UNLISTED,
  nameNotListed: UNLISTED,
  defaultList: "it has neither a name nor a list",
  urlNotListed: "its list gives it another URL",
  urlTwice: "its list has one URL twice",
  walDir: "its log replaces its data",
  sharedData: "its data directory is in use",
  noCluster: "on an empty disk, it finds no cluster to join",
  joinsEarly: "it finds no cluster if it starts before the others serve",
  joinList: "its list is not the cluster’s",
  noList: "it founds a cluster of its own",
  notExisting: "it founds a cluster instead of joining",
  token: "its token is not the others’",
  misplacedPeer: "its list has the wrong URL for another member",
  list: "its list is not the others’",
  loopbackUrl: UNREACHABLE,
  notListening: UNREACHABLE,
  notPublished: UNREACHABLE,
  unservedUrl: "it does not listen on a URL that it advertises",
  noRoute: UNREACHABLE,
  lostFlags: "its command ends too early",
};

const clues: Record<ClueKind, { readonly title: string; readonly advice: string }> = {
  otherCluster: {
    title: "The log shows a cluster ID mismatch.",
    advice:
      "A member keeps the cluster ID of its first start, whatever its settings say now. Look for old data: stop the member whose ID differs, and give it a new, empty data directory. Keep the old one.",
  },
  bootstrapped: {
    title: "The log shows a member that has lost its data.",
    advice:
      "The cluster has seen this member before, and its data directory is now empty. Start it with its old directory. If that is gone, remove the member, add it again, and start it with the state `existing`.",
  },
  removed: {
    title: "The log shows a member that was removed.",
    advice:
      "It cannot return with its old data. Add it again, and start it with the state `existing` and a new, empty data directory.",
  },
  wrongMembers: {
    title: "The log shows a list that is not the running cluster’s.",
    advice: "Run `etcdctl member add` first, and start the new member with the list that it prints.",
  },
  noCluster: {
    title: "The log shows a member without data that finds no cluster to join.",
    advice:
      "If it has run before, check its data directory. Otherwise, start the members that have data first.",
  },
  restarted: {
    title: "The log shows a member that already has data.",
    advice: "It keeps the cluster of its first start. `etcdctl member list` shows which that is.",
  },
  permission: {
    title: "The log shows a file that etcd may not open.",
    advice: "Check that the user that runs etcd owns the data directory and can read the certificates.",
  },
  portTaken: {
    title: "The log shows a port that is taken.",
    advice: "Another process has it, often an etcd that its package has started. `ss -ltnp` shows which.",
  },
  noAddress: {
    title: "The log shows an address that the machine does not have.",
    advice: "Listen on one that `ip address` shows. A cloud’s public address can usually only be advertised.",
  },
  certificate: {
    title: "The log shows a failed TLS handshake.",
    advice:
      "Check that both sides use https and trust the same authority, and that each certificate is valid and names its member’s addresses.",
  },
  noName: {
    title: "The log shows a host name that does not resolve.",
    advice: "Every machine must resolve the name of every member, through DNS or `/etc/hosts`.",
  },
  blocked: {
    title: "The log shows a machine that cannot be reached.",
    advice: "Check that it is up, and that no firewall blocks the port on the marked line.",
  },
  refused: {
    title: "The log shows a refused connection.",
    advice:
      "Nothing listened there, or a firewall rejected the call. That is normal until the member there has started, so read its own log.",
  },
};

export const checkEn = {
  title: "Will it start?",
  paste: "Paste each machine’s file.",
  separator: "A line of --- separates two files.",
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
  bands: {
    unread: "not read",
    shared: "also read",
    unnamed: "no name",
    unclear: "unclear",
    several: (count: number) => `${count} members`,
  },
  unnamed: (place: number, count: number) => count === 1 ? "the member" : `the ${ORDINALS[place]} member`,
  members: "Members",
  results: {
    sound: "Its own settings agree.",
    flawed: (summary: string) => `It starts, but ${summary}.`,
    warned: (summary: string) => `Even if it starts, ${summary}.`,
    ifEmpty: (summary: string) => `A fault only on an empty disk: ${summary}.`,
    exits: (summary: string) => `It exits: ${summary}.`,
    repeatsName: "another member has its name",
    exitsIfEarly: "It exits if it starts before the others serve. After that, it joins.",
    unknown: "Cannot tell.",
    missing: "No file.",
  },
  summaries,
  boundary: {
    ask:
      "Where does the next file begin? Mark it with a line of ---. If this is all one file, remove the repeated setting or the text that divides it.",
    mark: (line: number) => `It begins at line ${line}`,
  },
  goTo: (line: number) => `Go to line ${line}`,
  clues,
  next: {
    title: "If it still fails, check these in order",
    data:
      "Old data. If a data directory has a `member` folder, etcd ignores the list, the token and the state.",
    firewall: (ports: string, count: number) =>
      `The firewall. Each machine must reach the others on ${count === 1 ? "port" : "ports"} ${ports}.`,
    certificates: "The certificates. Each must name its member’s addresses.",
    log: "The log. Paste it here, below the files.",
  },
  evidence: {
    writing: "The correction changes only how it is written.",
    otherFiles: "The correction takes the value on which most files agree.",
    list: "The correction takes the value that the list gives this member.",
    ownAddress: "The correction uses the address that the text gives this member.",
    ownName: "The correction gives the list this member’s own name.",
    pattern:
      "Either side could have the typo. The correction takes the value that fits the pattern of the other members, so check it.",
    eitherName:
      "The text does not show which name is meant, and either works. The correction takes the one in the list.",
    ownEntries: "The correction builds the list from each member’s own name and URL.",
    memberAdd: "The correction follows the “member add” in the text.",
  } satisfies Record<Evidence, string>,
  listensMore: (urls: string) => `etcd will then listen on ${urls}, where other machines can reach it.`,
  onlyWhenEmpty: "This matters only when the member starts without data.",
  unitMayName: " A unit that is not pasted could supply the name: Debian’s uses the host name.",
  noCorrection: "The text does not show a safe value, so there is no correction.",
  undecided:
    "The text does not show which of the two is right, so there is no correction. Change the wrong one wherever it stands.",
  ignored: (names: string, lines: string, count: number) =>
    `etcd ignores ${names} (${count === 1 ? "line" : "lines"} ${lines}).`,
  skipped: (lines: string, count: number) =>
    count === 1
      ? `Line ${lines} is outside every member, and is assumed to change none.`
      : `Lines ${lines} are outside every member, and are assumed to change none.`,
  verdict: {
    despiteLog: "The settings themselves would form one cluster, on empty disks.",
    onlyRestart: "These files restart a cluster, and cannot found one.",
    soundSoFar: (count: number, why: string) =>
      `${count === 1 ? "This file is" : "These files are"} sound. Cannot tell about the cluster: ${why}`,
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
    exitIfEarly: (names: string, count: number) =>
      count === 1
        ? `${names} exits unless it starts after that cluster serves`
        : `${names} fail unless they start one at a time after that cluster serves`,
    wait: (names: string, count: number) => `${names} ${count === 1 ? "waits" : "wait"} for a majority`,
  },
  doubts,
  faults,
  repeatedName: (name: string) => `More than one member is named \`${name}\`. Each needs a name of its own.`,
  lookalike: (character: string) =>
    ` The text has \`${character}\`, which only looks like its ASCII counterpart.`,
  line: (number: number) => `Line ${number}`,
  warning: (number: number) => `Warning, line ${number}`,
  alsoLines: (numbers: string) => `Also marked: ${numbers}`,
  emptyData:
    "A member that has already run keeps its old cluster. Give it a new, empty data directory, and keep the old one.",
  correct: "Apply the correction",
  changes: (lines: string, count: number) => `It changes ${count === 1 ? "line" : "lines"} ${lines}.`,
  corrected: "Corrected.",
  changed: (lines: string, count: number) => `Changed ${count === 1 ? "line" : "lines"} ${lines}.`,
  remains: {
    fault: "More remains to be fixed: see below.",
    warning: "A warning remains: see below.",
    missing: "The files that are not pasted may need the same change.",
    doubt: "That may not be all: see above.",
    name: "Check that this is the name that you meant.",
  },
  keepsData:
    "Members that have already run keep the old URL. Give them new, empty data directories, and keep the old ones. Or, to keep their data, set the right URL with `etcdctl member update`, and start the member that was left out on an empty directory, with the state `existing`.",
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
    otherData: "the data that the log shows is this cluster’s, and the other data directories are empty",
    firewall: "firewalls are open",
    addresses: "each machine has the address that it advertises",
    oneMachine: "members without an address of their own share one machine",
    names: "host names resolve to their machines",
    certificates: "certificates exist and are valid",
    discovery: "the discovery token is unused and has room for exactly these members",
    absent: "members without a file do not run",
    otherRelease: "each member’s result holds for the release that is picked below",
    rules: "this release starts as 3.5 does",
  } satisfies Record<Assumption, string>,
};

export type CheckStrings = typeof checkEn;
