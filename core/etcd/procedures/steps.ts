// The steps of the repair procedures: where each one runs, and its command for a POSIX shell.
// Sources: etcd's op-guide/recovery, op-guide/maintenance and op-guide/runtime-configuration.

/** What a command needs to know. Where the value is unknown, the reader sets a variable of this name. */
export const VARIABLES = [
  "VOTERS",
  "SURVIVOR",
  "MEMBERS",
  "NAME",
  "PEER_URL",
  "CLIENT_URL",
  "DATA_DIR",
  "ID",
  "QUOTA",
] as const;
export type Variable = (typeof VARIABLES)[number];

export type Place =
  | "anywhere"
  | "survivor"
  | "oldMembers"
  | "newVoters"
  | "newMember"
  | "eachVoter"
  | "eachLearner"
  | "eachMember";

/** Every value is one word of a shell command, quoted if need be. */
export interface CommandContext extends Readonly<Record<Variable, string>> {
  etcdctl(endpoints: string, words: string): string;
  /** The program that works on files. */
  readonly etcdutl: string;
  /** The current revision; null if the command has to ask for it. */
  readonly revision: number | null;
}

export interface StepDefinition {
  readonly place: Place;
  /** To put into the member's configuration before the command runs. */
  settings?(context: CommandContext): string;
  command(context: CommandContext): string;
}

/** By default etcdctl gives up after 5 s while the member keeps working, so the next step starts too early. */
export const LONG_TIMEOUT = "--command-timeout=10m";

/** Keeps revisions from going back, and makes watchers such as Kubernetes' controllers list their keys again. */
export const REVISION_BUMP = "--bump-revision 1000000000 --mark-compacted";

// No step spells out etcd's command line. A member always starts from its usual configuration, so it keeps
// its quota, compaction, certificates and listen addresses.
const START = "systemctl start etcd";
const STOP = "systemctl stop etcd";

export const STEPS = {
  choose: {
    place: "anywhere",
    command: ({ etcdctl, VOTERS }) => etcdctl(VOTERS, "endpoint status -w table"),
  },
  save: {
    place: "anywhere",
    command: ({ etcdctl, SURVIVOR }) => etcdctl(SURVIVOR, "snapshot save snapshot.db"),
  },
  stopAll: { place: "oldMembers", command: () => STOP },
  copy: { place: "survivor", command: ({ DATA_DIR }) => `cp ${DATA_DIR}/member/snap/db snapshot.db` },
  token: { place: "anywhere", command: () => `echo "TOKEN=restored-$(date +%s)"` },
  restore: {
    place: "newVoters",
    command: (context) => restoreCommand(context, "snapshot.db", REVISION_BUMP),
  },
  restoreCopy: {
    place: "newVoters",
    command: (context) => restoreCommand(context, "snapshot.db --skip-hash-check", REVISION_BUMP),
  },
  // A member is ready only once it has a quorum, so the first start must not wait.
  startAll: { place: "newVoters", command: () => "systemctl enable --now --no-block etcd" },
  check: { place: "anywhere", command: ({ etcdctl, VOTERS }) => etcdctl(VOTERS, "endpoint health") },

  backUp: {
    place: "survivor",
    command: ({ DATA_DIR }) => `cp -a ${DATA_DIR}/member ${datedFolder(DATA_DIR)}`,
  },
  force: { place: "survivor", settings: () => "--force-new-cluster=true", command: () => START },
  unforce: {
    place: "survivor",
    settings: () => "--force-new-cluster=false",
    command: () => "systemctl restart etcd",
  },

  list: { place: "anywhere", command: ({ etcdctl, VOTERS }) => etcdctl(VOTERS, "member list -w table") },
  remove: { place: "anywhere", command: ({ etcdctl, VOTERS, ID }) => etcdctl(VOTERS, `member remove ${ID}`) },
  keepData: { place: "newMember", command: (context) => `${STOP}\n${keepDataCommand(context)}` },
  add: {
    place: "anywhere",
    command: ({ etcdctl, VOTERS, NAME, PEER_URL }) =>
      etcdctl(VOTERS, `member add ${NAME} --peer-urls=${PEER_URL}`),
  },
  addLearner: {
    place: "anywhere",
    command: ({ etcdctl, VOTERS, NAME, PEER_URL }) =>
      etcdctl(VOTERS, `member add ${NAME} --peer-urls=${PEER_URL} --learner`),
  },
  join: {
    place: "newMember",
    settings: () => "--initial-cluster=$ETCD_INITIAL_CLUSTER\n--initial-cluster-state=existing",
    command: () => "systemctl enable --now etcd",
  },
  promote: {
    place: "anywhere",
    command: ({ etcdctl, VOTERS, ID }) => etcdctl(VOTERS, `member promote ${ID}`),
  },

  compact: { place: "anywhere", command: compactCommand },
  defragment: {
    place: "eachVoter",
    command: ({ etcdctl, CLIENT_URL }) => etcdctl(CLIENT_URL, `${LONG_TIMEOUT} defrag`),
  },
  defragmentLearner: {
    place: "eachLearner",
    command: ({ etcdutl, DATA_DIR }) =>
      [STOP, `${etcdutl} defrag --data-dir ${DATA_DIR}`, chownCommand(DATA_DIR), START].join("\n"),
  },
  disarm: { place: "anywhere", command: ({ etcdctl, VOTERS }) => etcdctl(VOTERS, "alarm disarm") },

  findLeader: {
    place: "anywhere",
    command: ({ etcdctl, VOTERS }) => etcdctl(VOTERS, "endpoint status --cluster -w table"),
  },
  raiseQuota: {
    place: "eachMember",
    settings: ({ QUOTA }) => `--quota-backend-bytes=${QUOTA}`,
    // Not `endpoint health`, which fails while the NOSPACE alarm is active.
    command: ({ etcdctl, VOTERS }) =>
      `systemctl restart etcd\n${etcdctl(VOTERS, "endpoint status --cluster -w table")}`,
  },
} as const satisfies Record<string, StepDefinition>;

export type StepName = keyof typeof STEPS;

/** Works inside the data directory, which may be a mount point. A file that is refused changes nothing. */
export function restoreCommand(context: CommandContext, source: string, bump: string): string {
  const { etcdutl, NAME, MEMBERS, PEER_URL, DATA_DIR } = context;
  const scratch = `${DATA_DIR}/member.restoring`;
  return [
    `rm -rf ${scratch}`,
    [
      `${etcdutl} snapshot restore ${source}`,
      `--name ${NAME} --data-dir ${scratch}`,
      `--initial-cluster ${MEMBERS}`,
      '--initial-cluster-token "${TOKEN:?}"',
      `--initial-advertise-peer-urls ${PEER_URL}`,
      bump,
    ].join(" \\\n  "),
    keepDataCommand(context),
    `mv ${scratch}/member ${DATA_DIR}`,
    chownCommand(DATA_DIR),
  ].join(" &&\n");
}

export function keepDataCommand({ DATA_DIR }: CommandContext): string {
  return `if [ -d ${DATA_DIR}/member ]; then\n  mv ${DATA_DIR}/member ${datedFolder(DATA_DIR)}\nfi`;
}

function datedFolder(dataDir: string): string {
  return `${dataDir}/member."$(date +%s)"`;
}

/** Files that root has written must belong to the user that runs etcd. */
function chownCommand(dataDir: string): string {
  return `chown -R --reference=${dataDir} ${dataDir}/member`;
}

/** Without --physical the command returns before the pages are free, and defragmentation would copy them. */
function compactCommand({ etcdctl, VOTERS, revision }: CommandContext): string {
  const compact = etcdctl(VOTERS, `${LONG_TIMEOUT} compact ${revision ?? '"$revision"'} --physical`);
  if (revision !== null) return compact;
  return `revision=$(${
    etcdctl(VOTERS, "get any -w fields")
  } |\n  awk '/"Revision"/ { print $3 }')\n${compact}`;
}
