// The programs of a simulated machine by name, and what to use in place of those that it lacks.

import { nearestWord } from "#core/base/nearest_word.ts";
import { COPY_PROGRAMS } from "./copy_programs.ts";
import { DISK_PROGRAMS } from "./disk_programs.ts";
import { etcd, etcdTool } from "./etcd_programs.ts";
import { FILE_PROGRAMS } from "./file_programs.ts";
import { kubectl } from "./kubectl.ts";
import { NETWORK_PROGRAMS } from "./network_programs.ts";
import { openssl } from "./openssl.ts";
import { fail, pathIn, type Program, type ShellRun } from "./program.ts";
import { journalctl, systemctl, systemdAnalyze } from "./service_programs.ts";
import { SYSTEM_PROGRAMS } from "./system_programs.ts";
import { TEXT_PROGRAMS } from "./text_programs.ts";

const NOT_FOUND = 127;

/** Editors open the same panel of the page. */
const editor: Program = function* ({ world, machine, args }) {
  yield { kind: "edit", machine: machine.name, path: pathIn(world, args.at(-1) ?? "") };
};

export const PROGRAMS: Readonly<Record<string, Program>> = {
  ...FILE_PROGRAMS,
  ...COPY_PROGRAMS,
  ...TEXT_PROGRAMS,
  ...NETWORK_PROGRAMS,
  ...SYSTEM_PROGRAMS,
  ...DISK_PROGRAMS,

  etcd,
  etcdctl: etcdTool("etcdctl"),
  etcdutl: etcdTool("etcdutl"),
  systemctl,
  "systemd-analyze": systemdAnalyze,
  journalctl,
  openssl,
  kubectl,
  vi: editor,
  vim: editor,
  nano: editor,
  emacs: editor,
  ed: editor,
  service: ({ args: [name = "", verb = "status"], run }) => run(["systemctl", verb, name]),
};

/** Programs that are missing, and what does the same here. */
const INSTEAD: readonly (readonly [names: string, instead: string])[] = [
  ["python python3 perl ruby node yq", "jq, awk, sed or $((…))"],
  [
    "docker podman crictl ctr nerdctl kubeadm supervisorctl",
    "systemctl and journalctl: etcd runs as a service",
  ],
  ["sar dstat smartctl nvme hdparm ioping pidstat mpstat", "iostat, vmstat, fio and etcdctl check perf"],
  ["atop btop glances nmon systemd-cgtop lscpu", "top, free and nproc"],
  ["coredumpctl systemd-delta systemd-cgls", "journalctl, systemctl cat and ps"],
  ["systemd-run at", "COMMAND &, or crontab -e"],
  ["sysctl ionice renice", "iostat and top: the kernel has no settings here"],
  [
    "tcpdump nmap ethtool route iftop nethogs nload iperf iperf3 arping socat conntrack tc",
    "ip, ping, nc -z and ss",
  ],
  ["nft ufw firewall-cmd", "nc -z HOST PORT: there is no firewall"],
  ["ncdu locate fdisk blkid resize2fs lvextend growpart", "df -h, du -sh and find"],
  ["strace ltrace perf gdb pstree", "ps, lsof and journalctl"],
  ["apt apt-get yum dnf dpkg rpm snap", "help: nothing can be installed"],
  ["man info tldr", "help, and etcdctl help COMMAND"],
  ["cfssl cfssljson certtool", "openssl"],
  ["gzip gunzip zcat zip unzip xz zstd", "tar czf, tar tf and tar xf"],
  ["bbolt bolt auger etcd-dump-db etcd-dump-logs", "etcdctl snapshot status data/member/snap/db"],
  ["ansible pssh pdsh parallel tmux screen", "for h in infra1 infra2; do ssh $h COMMAND; done"],
  ["reboot shutdown poweroff", "systemctl restart etcd"],
  ["logrotate", "truncate -s 0 FILE"],
  ["ln", "cp"],
  ["sha1sum sha512sum cksum", "sha256sum"],
  ["xxd od hexdump strings file", "head, stat, or etcdutl snapshot status for a database"],
  ["comm join", "diff, or sort and uniq -d"],
  ["rg ag", "grep -r"],
  ["chronyc ntpq ntpdate", "timedatectl: all clocks agree"],
];

export function notFound(name: string): ShellRun {
  const instead = INSTEAD.find(([names]) => names.split(" ").includes(name))?.[1] ??
    (name.length > 2 ? nearestWord(name, Object.keys(PROGRAMS)) : null);
  const hint = instead ? `Use ${instead}` : "help lists the commands of this machine";
  return fail(`bash: ${name}: command not found\n${hint}`, NOT_FOUND);
}
