// The English text of the generated deployment files. In an alert, MEMBER stands for the member's name.

import { SUPPORT_EN } from "../support.ts";
import type { Language } from "#core/base/language.ts";
import type { SetupRelease } from "../form.ts";
import { type Purposes, PURPOSES_EN } from "./purposes_en.ts";

const TOOLS: Readonly<Record<SetupRelease, string>> = {
  "3.4": "etcd and etcdctl 3.4 (3.4.27 or later)",
  "3.5": "etcd, etcdctl and etcdutl 3.5 (3.5.10 or later)",
  "3.6": "etcd, etcdctl and etcdutl 3.6",
  "3.7": "etcd, etcdctl and etcdutl 3.7",
};

export const WORDS_EN = {
  language: "en" as Language,
  purposes: PURPOSES_EN as Purposes,
  guide: {
    title: (release: SetupRelease) => `An etcd ${release} cluster`,
    opening:
      "`all/` goes to every machine, and `machines/NAME/` only to that one. Run commands that start with `./` in this folder, on a machine outside the cluster. Run the others on the members, as root. Each file starts with its purpose and what happens without it. This README lists the steps in order, and is not installed on any machine.",
    plain: "**Without TLS, anyone who can reach these ports can read, change and delete everything.**",
    support: SUPPORT_EN,
    machineColumns: ["Machine", "Site", "Address"],
    firstStart: "Bootstrap the cluster",
    programs: (release: SetupRelease) =>
      `On each machine, install the latest patch release of ${TOOLS[release]} in \`/usr/local/bin\`. ` +
      "Mount the data disk, and keep the clock in sync.",
    ports: ({ peer, client }: { peer: string; client: string }) =>
      `Open port ${peer} between the members, and port ${client} to the members and the applications.`,
    certificates:
      "Create the certificates. The CA keys in `authority/` give access to the whole cluster, so keep them secret and back them up. Give your applications `clients/ca.crt` and one pair: `json-client` for clients of the JSON gateway, such as Patroni, and `client` for gRPC. Both have full access until you add users and run `auth enable`. From then on, `client` is the user of that name, and JSON clients log in with a password.",
    send: "Install the files.",
    start: (quorum: number) =>
      "On each machine, allow one start with an empty data directory, then start etcd. The order does not matter: " +
      `the unit stays "activating" until ${quorum} ${quorum === 1 ? "member is" : "members are"} running.`,
    check: "On any machine, check that all members respond and that one is the leader.",
    endpoints: (urls: string) => `Give your applications these endpoints: \`${urls}\`.`,
    timers: "On each machine, start the timers.",
    firstSnapshot:
      "On each machine, take the first snapshot. Edit `etcd-snapshot` so that it copies snapshots off the machine.",
    cron:
      "To renew certificates daily from this folder, add this line with `crontab -e`. Watch cron's mail: you must deploy renewed certificates in `clients/` to the applications yourself.",
    nodeExporter:
      "On each machine, install node_exporter and link these files into its `--collector.textfile.directory`. The path below is Debian's.",
    monitoring: "Load `monitoring/` into Prometheus and Grafana, and open the scrape ports to Prometheus.",
    expired: "A certificate has expired",
    renewNow: "Renew and deploy it. The member keeps its data, and reconnects without a restart.",
    newMachine:
      "Give a replacement machine the lost one's address, prepare it as in bootstrap steps 1 and 2, and run `./send.sh NAME`. Once it has joined, do the bootstrap steps that follow the health check.",
    fewerMachines:
      "If you restore onto fewer machines, add the others later with “Replace a member”; its health check passes only once all are back. Or generate files without them.",
    rejoin:
      "Make sure that the old machine stays off. The script removes the old member, moves any data aside, then adds and starts the new one. If the old member raised the CORRUPT alarm, clear it afterwards with `etcd-ctl alarm disarm`.",
    backups: (folder: string) => `Scheduled snapshots are in \`${folder}\`.`,
    defragment:
      "Defragment the voters. The script takes one at a time, and the leader last. While the alarm is active, it skips a member that is down.",
    quotaFile: (path: string) =>
      `The setting is in \`all${path}\`: edit it here, and run \`./send.sh NAME\` before each restart.`,
    changes: "Making changes",
    howToChange:
      "Edit the file here and deploy it with `send.sh`. Restart one member at a time, the leader last, and continue only when `etcd-ctl endpoint health` passes for all of them. Deleting a file here does not delete it from the machines. To change the members, generate new files and unpack them over this folder. In a running cluster, a membership change also needs `member add` or `member remove`.",
    keepNear: (names: string) =>
      `A leader that stops hands over to any member, also to a far one (${names}). So before you restart the leader, run \`etcd-ctl move-leader ID\` with the ID of a near member.`,
    howToUpgrade:
      "Upgrade one minor release at a time, and only from the latest patch of the current one. Read etcd's upgrade guide for that step, and take a snapshot. Generate the files for the next release. Then, one member at a time, install its programs, deploy its files and restart it. Go on only when it has caught up, so that `etcd-ctl endpoint health` passes for all members.",
  },
  alerts: {
    EtcdNoQuorum: "No quorum reports a leader. Writes are failing, unless only scraping is broken.",
    EtcdMemberDown: "MEMBER cannot be scraped. Check journalctl -u etcd there. Do not stop other members.",
    EtcdTooFewMembers: "Prometheus sees fewer than three members. Such a cluster tolerates no failure.",
    EtcdDefragmentsAtOnce: "Several members are blocked by defragmentation. Look for a second schedule.",
    EtcdUsesMuchMemory: "etcd uses over half of the memory on MEMBER. Look for large range requests.",
    EtcdBackupLacksKeys: "The latest snapshot on MEMBER is unreadable, or has under half of the keys.",
    EtcdHashesDiffer:
      "Members have different data at the same revision. Find them with etcd-ctl endpoint hashkv. After the repair, run systemctl start etcd-snapshot to compare again.",
    EtcdMemberWithoutLeader: "MEMBER has no leader and cannot write. Check its network and certificates.",
    EtcdTwoLeaders: "There are two leaders. Compare their cluster IDs: they may be in separate clusters.",
    EtcdFarLeader: "MEMBER leads from a far site, so every write is slow. Run etcd-ctl move-leader.",
    EtcdRevisionWentBack: "The revision has decreased. After a restore, restart all clients with watches.",
    EtcdPeerUnreachable: "MEMBER cannot send to peer {{ $labels.To }}.",
    EtcdLeaderChanges: "About four or more leader changes in 15 minutes. Look for a slow disk or network.",
    EtcdProposalsFail: "Proposals keep failing on MEMBER. Look for elections, a slow disk or too much load.",
    EtcdApplyBehind: "MEMBER has over 1,000 committed entries to apply. Above 5,000 it rejects writes.",
    EtcdSlowDisk: "p99 WAL fsync latency on MEMBER exceeds the heartbeat interval. Aim for under 10 ms.",
    EtcdSlowBackend: "p99 backend commit latency on MEMBER exceeds 250 ms. Aim for under 25 ms.",
    EtcdSlowPeer: "p99 RTT from MEMBER to {{ $labels.To }} exceeds a fifth of the election timeout.",
    EtcdQuotaNearlyUsed: "MEMBER is at 80% of its quota. Compact and defragment, or find what is growing.",
    EtcdQuotaFull: "MEMBER is at 95% of its quota. At 100%, the whole cluster rejects writes.",
    EtcdQuotaSoon: "At the last hour's growth rate, MEMBER will reach its quota within 4 hours.",
    EtcdCorrupt: "The CORRUPT alarm is active. Run etcd-ctl endpoint hashkv before removing a member.",
    EtcdFileDescriptors: "MEMBER uses 80% of its file descriptors. Look for a client that leaks connections.",
    EtcdMixedVersions: "The members have run different versions for a day. Finish the upgrade.",
    EtcdMachineUnwatched: "node_exporter on MEMBER is unreachable, so that machine's alerts cannot fire.",
    EtcdDiskNearlyFull: "{{ $labels.mountpoint }} on MEMBER has under 20% free. A full disk stops etcd.",
    EtcdMemoryLow: "MEMBER has under 10% of its memory available. Look for large range requests.",
    EtcdSnapshotOld: "MEMBER has verified no snapshot in 14 hours. See journalctl -u etcd-snapshot.",
    EtcdCertificateEnds: "Certificate renewal on MEMBER is overdue, or the expiry is unknown. Run renew.sh.",
    EtcdCertificateEndsNow: "{{ $labels.certificate }}.crt on MEMBER has expired, or will within 7 days.",
  },
  panels: {
    leader: "Is the leader",
    hasLeader: "Is up and has a leader",
    elections: "Leader changes in 15 minutes",
    wal: "WAL fsync latency, p99",
    backend: "Backend commit latency, p99",
    roundTrip: "Peer round-trip time, p99",
    size: "Database size and quota",
    requests: "Requests",
    proposals: "Proposals",
    memory: "Memory",
    snapshots: "Age of the last verified snapshot",
    renewal: "Time until a certificate expires",
  },
};

export type ReviewWords = typeof WORDS_EN;
