// The texts of the snapshot page in English, loaded with it. `zh.ts` has the same shape.

import { FLOTILLA } from "#core/base/command_name.ts";

const number = (value: number) => value.toLocaleString("en");

export const snapshotEn = {
  title: "Open a snapshot",
  lede:
    "Open a file from `etcdctl snapshot save`, from a real etcd or from Flotilla, or a copy of a member's `member/snap/db`. It is read in this tab and never uploaded.",
  gives: [
    "Its revision, members and leases",
    "Every key, with its history",
    "A cluster in this tab that starts from it",
  ],
  choose: "Choose a file",
  another: "Another file",
  drop: "or drop it here",
  how: "To get one:",
  noFile: "No etcd at hand?",
  own: "Inspect this tab’s cluster",
  reading: (name: string) => `Reading ${name} …`,
  tooLarge: (name: string, size: string, max: string) =>
    `${name} is ${size}, more than a tab can hold at once (${max}). \`${FLOTILLA} restore\` reads files of any size.`,
  notOpened: (name: string, says: string) => `${name} was not opened: ${says}.`,
  noHash: "it does not end with a SHA-256: it was truncated, or copied from a data directory",
  save: "Save it",
  readAnyway: "Read it anyway",
  broken: (why: string) => `The file could not be read: ${why}. Reload the page and try again.`,
  hash: {
    matches: "SHA-256 matches: the file is as it was saved",
    missing: "No SHA-256: a copy of a data directory's database",
    differs: "SHA-256 differs: the file was changed after it was saved",
  },
  statusTitle: "Output of etcdctl snapshot status",
  figures: {
    hash: "Hash",
    revision: "Revision",
    totalKeys: "Total keys",
    totalSize: "Total size",
    keys: "Keys now",
    changes: "Versions kept",
    compacted: "Compacted up to",
    applied: "Applied index",
    version: "Cluster version",
    auth: "Auth",
  },
  never: "never",
  notAgreed: "not agreed on",
  auth: (enabled: boolean, users: number, roles: number) =>
    `${enabled ? "on" : "off"}, ${number(users)} ${users === 1 ? "user" : "users"}, ${number(roles)} ${
      roles === 1 ? "role" : "roles"
    }`,
  authLost: "Users and roles are not carried over into a restored cluster.",
  members: "Members at snapshot time",
  removed: (count: number) => `${number(count)} removed earlier`,
  noMembers: "none",
  learner: "learner",
  leases: "Leases",
  lease: (ttl: number, keys: number) => `${number(ttl)} s, ${number(keys)} ${keys === 1 ? "key" : "keys"}`,
  alarms: "Alarms",
  alarm: { noSpace: "NOSPACE", corrupt: "CORRUPT" } as Readonly<Record<string, string>>,
  keysTitle: "Keys",
  search: "Keys that contain",
  found: (shown: number, total: number) => `${number(shown)} of ${number(total)}`,
  noKeys: "It holds no keys.",
  noneFound: "No key contains that.",
  more: (count: number) => `Show ${number(count)} more`,
  columns: { key: "Key", value: "Value", mod: "Mod revision", version: "Version", lease: "Lease" },
  history: (key: string) => `History of ${key}`,
  noHistory: "Only the newest version is left.",
  deleted: "deleted",
  hex: "hex",
  rest: (size: string) => `… Show all ${size}`,
  cutKey: (size: string, checksum: string) => `… ${size} in all, checksum ${checksum}`,
  restoreTitle: "Start a cluster from it",
  restoreHere: (size: number) => `Start ${size} ${size === 1 ? "member" : "members"} here with these keys`,
  restoreAsk: (size: number) =>
    `A cluster of ${size} with these keys? The one in the playground and its disks are deleted.`,
  restore: "Start it",
  keep: "Keep the old one",
  tooLargeHere: (max: string) =>
    `A database above ${max} is too large for the playground; use the commands below.`,
  restoreReal: "Or restore real members, with one command each:",
  program: "Restore with",
  programs: { etcd: "etcd", flotilla: "Flotilla" },
  size: "Members",
};

export type SnapshotStrings = typeof snapshotEn;
