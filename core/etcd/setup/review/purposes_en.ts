// The opening comment of each file for review: why it is there, and what happens without it.

export const PURPOSES_EN = {
  certificates: [
    "Makes what is missing or ends within 45 days. Peers have an authority of their own, so a client's certificate cannot pose as a member. The machines' certificates end at least two weeks apart, so a forgotten renewal costs one member at first.",
    "Without it: put the same files there from your own authorities.",
  ],
  send: [
    "Takes one machine's files to it and installs them. It needs ssh, and sudo without a password.",
    "Without it: copy install.sh, all/ and machines/NAME/ there, and run install.sh NAME as root.",
  ],
  install: [
    "Puts the files in their places on a machine, and makes the user etcd and its folders. It starts and restarts nothing.",
    "Without it: let your configuration management do the same.",
  ],
  renew: [
    "Renews certificates 45 days before they end, and takes them to the machines. Run it daily. etcd reads its certificate for each new connection, so it needs no restart.",
    "Without it: run certificates.sh and send.sh yourself, in time.",
  ],
  settings: [
    "The member's name, addresses and files. etcd reads ETCD_INITIAL_* only when it has no data.",
    "Without it: the member does not start.",
  ],
  user: [
    "A user for etcd alone, so that a fault in etcd does not act as root.",
    "Without it: make the user and the group etcd yourself, and take systemd-sysusers out of install.sh.",
  ],
  unit: [
    "Starts the member with the machine, and again when it ends. Each file in etcd.service.d adds one thing.",
    "Without it: nothing starts the member.",
  ],
  sandbox: [
    "etcd can write only to its data directory, and gains no privileges.",
    "Without it: etcd can do all that its user can.",
  ],
  emptyData: [
    "A member without data starts only when it is told to. It has forgotten its votes and its log, so it must not return under its old id.",
    "Without it: after a wiped or unmounted disk, the member fails again and again; a majority of such members can start an empty cluster.",
  ],
  compaction: [
    "Drops history that is older than an hour. A watcher that is further behind has to read again.",
    "Without it: every old value stays, until the quota stops all writes. Kubernetes' API server compacts by itself.",
  ],
  quota: [
    "Above 4 GiB the alarm NOSPACE stops writes. That leaves room to raise it on a bad day: etcd advises 8 GiB at most. Give the machine 8 GiB of memory or more, and the disk three times the quota.",
    "Without it: the quota is 2 GiB.",
  ],
  corruption: [
    "Compares the members' data at each start and every 6 hours; from etcd 3.5 on, also after compactions. A member that differs does not start, or raises the alarm CORRUPT, which stops all writes. The names changed in 3.6, and 3.7 ignores the old ones: replace this file when you upgrade.",
    "Without it: members can give different answers, unnoticed.",
  ],
  ctl: [
    "etcdctl with this cluster's addresses and certificates, for root and the user etcd. For one member: ENDPOINTS=URL etcd-ctl ...",
    "Without it: the scripts for snapshots, defragmentation and rejoining do not work.",
  ],
  service: [
    "Runs the script as the user etcd, with its output in the journal.",
    "Without it: the timer of the same name has nothing to start.",
  ],
  certificateCheck: [
    "Writes down for Prometheus when this machine's certificates end, and fails when a renewal is two weeks late.",
    "Without it: a failed renewal shows only when connections fail.",
  ],
  certificateTimer: [
    "Checks the certificates every hour.",
    "Without it: the alerts do not learn of a renewal.",
  ],
  snapshot: [
    "Saves a snapshot, restores it, and starts an etcd from it. Only then does it count, and the last 12 are kept. It also compares the members' hashes, for an alert. The trial needs as much memory as a member at its start. Snapshots hold every secret, and are lost with the machine: give them a disk of their own, and copy them elsewhere.",
    "Without it: nothing brings back deleted keys, or a cluster that has lost all its disks.",
  ],
  snapshotTimer: [
    "A snapshot every 6 hours, on each machine at a random minute. A restore loses the writes since then.",
    "Without it: snapshots are taken only by hand.",
  ],
  defrag: [
    "Gives back the space that compaction has freed. A member answers nothing meanwhile, so it takes one at a time, and only while all answer. The leader is last, and hands over first. --all includes members with little to free.",
    "Without it: etcd uses the free space again, but its file never shrinks.",
  ],
  defragTimer: [
    "Once a week on all machines at the same moment; only the leader's machine acts. Choose a quiet hour, the same everywhere. A missed run is not made up.",
    "Without it: run etcd-defrag by hand.",
  ],
  rejoin: [
    "For a member whose data is lost or damaged, while the others have a majority. Run it as root on that member's machine. It removes the member, adds it as a learner, starts it and promotes it.",
    "Without it: do these steps with etcdctl.",
  ],
  restore: [
    "Makes this member's data from a snapshot, for a new cluster. Writes after the snapshot are lost. Stop all members, then run it as root on every machine with the same file.",
    "Without it: run snapshot restore on each machine, with that member's flags.",
  ],
  scrape: [
    "Two jobs for your Prometheus: etcd, and node_exporter on its machines. The rules and the dashboard use their names, for one cluster.",
    "Without it: give your own jobs these names.",
  ],
  rules: [
    "Alerts for what stops a cluster, most of them before it does. Prometheus needs an Alertmanager to send them.",
    "Without it: the applications notice first.",
  ],
  dashboard: [
    "Leader, disks, network, size and backups of the cluster on one screen.",
    "Without it: the alerts work all the same.",
  ],
} as const satisfies Record<string, readonly [why: string, without: string]>;

export type Purpose = keyof typeof PURPOSES_EN;
export type Purposes = Readonly<Record<Purpose, readonly [why: string, without: string]>>;
