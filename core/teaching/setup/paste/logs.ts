// Recognizes etcd's log lines in pasted text. Some of them are clues: they show a cause of failure that the settings
// cannot show, such as old data or a firewall.

import { startOf, type Traced } from "./traced.ts";

/** The most telling first: a member with the wrong data also causes failed connections. */
const CLUES = {
  otherCluster: /cluster ID mismatch/i,
  bootstrapped: /has already been bootstrapped/,
  removed: /has been permanently removed from the cluster/,
  wrongMembers: /member count is unequal|unmatched member while checking PeerURLs/,
  permission: /cannot access data directory|permission denied.*\betcd|\betcd.*permission denied/,
  portTaken: /bind: address already in use/,
  noAddress: /bind: cannot assign requested address/,
  certificate: /x509: |tls: bad certificate|tls: first record does not look like/,
  noName: /lookup \S+.*no such host/,
  blocked: /dial tcp \S+ (?:connect: no route to host|i\/o timeout)/,
  refused: /dial tcp \S+ (?:connect|getsockopt): connection refused/,
} as const;

export type ClueKind = keyof typeof CLUES;

export interface Clue {
  readonly kind: ClueKind;
  readonly at: number;
}

const LOG_SIGNS = [
  /\d\d:\d\d:\d\d/, // 09:41:07
  /\{"level"/, // {"level":"warn", …
  /\b(?:etcdmain|etcdserver|rafthttp|etcd\[\d+\]): /, // etcd[812]: …
  // Messages that were copied without the start of their line.
  /request cluster ID mismatch|request sent was ignored|error validating peerURLs|cannot access data directory/,
  /\bmember [0-9a-f]{8,16} has |the member has been permanently removed/,
  /\b(?:dial|listen) tcp[ :]|\bx509: /,
];

export function isLogLine(line: string): boolean {
  return LOG_SIGNS.some((sign) => sign.test(line));
}

export function clueIn(lines: readonly Traced[]): Clue | null {
  const logLines = lines.filter(({ text }) => isLogLine(text));
  for (const kind of Object.keys(CLUES) as ClueKind[]) {
    const line = logLines.find(({ text }) => CLUES[kind].test(text));
    if (line !== undefined) return { kind, at: startOf(line) };
  }
  return null;
}
