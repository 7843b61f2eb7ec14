// 待评审文件里的文字。形状与 `words_en.ts` 相同。

import { SUPPORT_ZH } from "../support.ts";
import type { SetupRelease } from "../form.ts";
import { PURPOSES_ZH } from "./purposes_zh.ts";
import type { ReviewWords } from "./words_en.ts";

const TOOLS: Readonly<Record<SetupRelease, string>> = {
  "3.4": "3.4（不低于 3.4.27）的 etcd 和 etcdctl",
  "3.5": "3.5（不低于 3.5.10）的 etcd、etcdctl 和 etcdutl",
  "3.6": "3.6 的 etcd、etcdctl 和 etcdutl",
  "3.7": "3.7 的 etcd、etcdctl 和 etcdutl",
};

export const WORDS_ZH: ReviewWords = {
  language: "zh",
  purposes: PURPOSES_ZH,
  guide: {
    title: (release) => `etcd ${release} 集群`,
    opening:
      "`all/` 放到每台机器，`machines/NAME/` 只放到对应的那一台。以 `./` 开头的命令在本目录运行，请用一台不是成员的机器；其余命令在成员的机器上以 root 运行。每个文件开头都写明了为什么需要它、不用它会怎样。本文件说明各步骤的顺序，机器上不需要它。",
    plain: "**不用 TLS 时，只要能连上这些端口，就能读取、修改和删除全部数据。**",
    support: SUPPORT_ZH,
    machineColumns: ["机器", "站点", "地址"],
    firstStart: "首次启动",
    programs: (release) =>
      `在每台机器上，把 ${
        TOOLS[release]
      } 放到 \`/usr/local/bin\`，使用最新的补丁版本。挂载数据盘，并保持时钟同步。`,
    ports: ({ peer, client }) => `在成员之间开放端口 ${peer}；对成员和应用开放端口 ${client}。`,
    certificates:
      "签发证书。此后 `authority/` 里的私钥可以控制整个集群：请保密，并留一份备份。把 `clients/ca.crt` 和一对证书、私钥交给应用：Patroni 等 JSON 网关的客户端用 `json-client`，gRPC 客户端用 `client`。在添加用户并执行 `auth enable` 之前，两者都可以读写全部数据；之后，`client` 对应同名用户，JSON 客户端则用密码登录。",
    send: "安装文件。",
    start: (quorum) =>
      `在每台机器上，允许一次没有数据的启动，然后启动。先后顺序不限：有 ${quorum} 个成员运行之前，状态都是“activating”。`,
    check: "在任意一台机器上确认：所有成员都有响应，其中一个是领导者。",
    endpoints: (urls) => `把这些端点交给应用：\`${urls}\`。`,
    timers: "在每台机器上启动定时器。",
    firstSnapshot: "在每台机器上保存第一份快照。把复制到别处的命令加进 `etcd-snapshot`。",
    cron:
      "用 `crontab -e` 加入下面这行，每天从本目录续期。请留意它的邮件：`clients/` 里续期后的证书要由你交给应用。",
    nodeExporter:
      "在每台机器上安装 node_exporter，把这些文件链接到它的 `--collector.textfile.directory`（下面是 Debian 的目录）。",
    monitoring: "把 `monitoring/` 里的文件交给 Prometheus 和 Grafana，并对 Prometheus 开放其中的端口。",
    expired: "证书过期了",
    renewNow: "续期并传过去。成员会自己重新连上，数据还在，不需要重启。",
    newMachine:
      "替换用的机器沿用原来的地址，按首次启动的第 1、2 步准备好，再运行 `./send.sh NAME`。它加入集群后，补做首次启动中“确认”之后的各步。",
    fewerMachines:
      "如果只恢复到部分机器上，之后请按“替换成员”加入其余机器（全部加入后，其中的健康检查才会通过），或者重新生成不含它们的文件。",
    rejoin:
      "确保旧机器不会再开机。脚本会移除旧成员，把旧数据移到一旁，再添加并启动新成员。如果旧成员触发过 CORRUPT 告警，之后用 `etcd-ctl alarm disarm` 解除。",
    backups: (folder) => `定时快照保存在 \`${folder}\`。`,
    defragment: "对投票成员做碎片整理。脚本一次只处理一个，领导者最后。告警未解除时，它会跳过停机的成员。",
    quotaFile: (path) => `配额写在 \`all${path}\` 里：请在本目录修改，每次重启前先运行 \`./send.sh NAME\`。`,
    changes: "变更",
    howToChange:
      "在这里修改文件，再传过去。一次重启一个成员，领导者最后；`etcd-ctl endpoint health` 全部通过后再继续。在这里删掉的文件仍留在机器上，需要到机器上删除。更换成员时，把新文件解压到本目录覆盖。运行中的集群增减成员，还需要 `member add` 或 `member remove`。",
    keepNear: (names) =>
      `领导者停止时会把领导权交给任意一个成员，包括远端的（${names}）。所以重启领导者之前，请先用一个近处成员的 ID 运行 \`etcd-ctl move-leader ID\`。`,
    howToUpgrade:
      "升级时一次只能跨一个次版本，而且要先升到当前版本的最新补丁。请先阅读 etcd 对应的升级指南，并保存快照。生成下一个版本的文件，然后逐个成员安装程序、部署文件并重启。等它追上日志、所有成员都通过 `etcd-ctl endpoint health` 后，再处理下一个。",
  },
  alerts: {
    EtcdNoQuorum: "报告有领导者的成员不到多数。除非只是抓取失败，否则已经无法写入。",
    EtcdMemberDown: "MEMBER 不响应 Prometheus。请在该机器上查看 journalctl -u etcd，不要再停其他成员。",
    EtcdTooFewMembers: "Prometheus 知道的成员不到三个。这样的集群容忍不了任何故障。",
    EtcdDefragmentsAtOnce: "多个成员同时在做碎片整理，都不响应请求。请检查是否还有别的定时任务。",
    EtcdUsesMuchMemory: "MEMBER 上的 etcd 占用了一半以上的内存。请检查是否有很大的范围查询。",
    EtcdBackupLacksKeys: "MEMBER 最新快照里的键不到集群的一半，或者快照无法读取。",
    EtcdHashesDiffer:
      "同一修订版本下各成员的数据不一致。用 etcd-ctl endpoint hashkv 找出是哪一个；修复之后用 systemctl start etcd-snapshot 重新比较。",
    EtcdMemberWithoutLeader: "MEMBER 没有领导者，连接它的客户端无法写入。请检查网络和证书。",
    EtcdTwoLeaders: "有两个领导者。请比较它们的集群 ID：可能已经是两个集群。",
    EtcdFarLeader: "远端站点的 MEMBER 成了领导者，每次写入都会变慢。请运行 etcd-ctl move-leader。",
    EtcdRevisionWentBack: "集群的修订版本倒退了。如果刚从快照恢复，请重启所有使用监听（watch）的客户端。",
    EtcdPeerUnreachable: "MEMBER 向成员 {{ $labels.To }} 发送消息失败。",
    EtcdLeaderChanges: "15 分钟内换了约四次或更多次领导者。请检查磁盘或网络是否变慢。",
    EtcdProposalsFail: "MEMBER 上的提案持续失败。请检查选举、磁盘速度和负载。",
    EtcdApplyBehind: "MEMBER 有 1000 多个已提交的条目尚未应用。超过 5000 个时它会拒绝写入。",
    EtcdSlowDisk: "MEMBER 的 WAL 同步耗时 P99 超过了心跳间隔。好的磁盘应低于 10 ms。",
    EtcdSlowBackend: "MEMBER 的数据库提交耗时 P99 超过 250 ms。好的磁盘应低于 25 ms。",
    EtcdSlowPeer: "MEMBER 到 {{ $labels.To }} 的往返时延达到了选举超时的五分之一。",
    EtcdQuotaNearlyUsed: "MEMBER 的数据库已用配额的 80%。请压缩并做碎片整理，或找出增长的来源。",
    EtcdQuotaFull: "MEMBER 的数据库已用配额的 95%。达到 100% 时整个集群拒绝写入。",
    EtcdQuotaSoon: "按最近一小时的速度，MEMBER 的数据库将在 4 小时内达到配额。",
    EtcdCorrupt: "请求因 CORRUPT 告警而失败。移除成员之前，先用 etcd-ctl endpoint hashkv 比较。",
    EtcdFileDescriptors: "MEMBER 已用 80% 的文件描述符。请检查是否有客户端泄漏连接。",
    EtcdMixedVersions: "各成员版本不一致已有一天。请完成升级。",
    EtcdMachineUnwatched: "MEMBER 上的 node_exporter 不响应，关于这台机器的告警不会触发。",
    EtcdDiskNearlyFull: "MEMBER 上的 {{ $labels.mountpoint }} 剩余不足 20%。磁盘写满时 etcd 会退出。",
    EtcdMemoryLow: "MEMBER 的可用内存不足 10%。请检查是否有很大的范围查询。",
    EtcdSnapshotOld: "MEMBER 最近 14 小时没有报告验证过的快照。请查看 journalctl -u etcd-snapshot。",
    EtcdCertificateEnds: "MEMBER 有证书没有按时续期，或没有报告到期时间。请运行 renew.sh。",
    EtcdCertificateEndsNow: "MEMBER 上的 {{ $labels.certificate }}.crt 将在 7 天内到期，或已经过期。",
  },
  panels: {
    leader: "是否为领导者",
    hasLeader: "正在运行且有领导者",
    elections: "15 分钟内的领导者变更",
    wal: "WAL 同步耗时 P99",
    backend: "数据库提交耗时 P99",
    roundTrip: "成员间往返时延 P99",
    size: "数据库与配额",
    requests: "请求",
    proposals: "提案",
    memory: "内存",
    snapshots: "距上一份验证过的快照",
    renewal: "距证书到期",
  },
};
