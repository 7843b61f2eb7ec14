// 修复步骤的中文。结构与 en.ts 相同。

import type { ProcedureWords } from "./en.ts";

const RESTORE =
  "把同一个文件复制到本机，命名为 `snapshot.db`，然后恢复。旧数据会保留在新数据旁边。恢复时会调高修订版本，让 Kubernetes 控制器等监听者重新读取。";

export const PROCEDURES_ZH: ProcedureWords = {
  space: "",
  assumptions:
    "以下命令假设你在 Linux 上以 root 操作，etcd 由 systemd 管理；如果不是，请按你的方式启停。如果单独设置了 `--wal-dir`，要把它和数据一起移开，恢复时也要带上这个参数。`etcdctl` 的证书和用户参数照常加上。",
  procedures: {
    restore: {
      title: "失去法定人数：从仍在运行的投票成员恢复",
      purpose:
        "如果有足够多的成员能带着数据回来，直接启动它们即可，不会丢数据。下面的步骤能保住幸存成员已提交的全部写入。",
    },
    restoreCopy: {
      title: "失去法定人数：从数据库文件恢复",
      purpose:
        "适用于无法从幸存成员保存快照的情况：它是学习者、已经停止或重启过，或者需要密码登录（登录需要法定人数）。",
    },
    restoreBackup: {
      title: "数据丢失或有误：从备份恢复",
      purpose:
        "备份之后的写入都会丢失。如果这份备份以前恢复过，而且客户端连接过那个集群，完成后请重启客户端。",
    },
    force: {
      title: "最后手段：用一个投票成员强制组建新集群",
      purpose: "完成后集群只有一个成员，其余成员需要逐个添加。",
    },
    grow: { title: "添加成员", purpose: "新成员先以学习者身份加入，即使配置有误也不会失去法定人数。" },
    replace: {
      title: "替换成员",
      purpose: "适用于机器或数据已经丢失的成员。其余成员必须仍有法定人数，其间它们照常服务。",
    },
    freeSpace: {
      title: "为写满的数据库腾出空间",
      purpose: "适用于“database space exceeded”。请先停掉写满数据库的程序，并删除不需要的键。",
    },
    raiseQuota: {
      title: "调大配额",
      purpose: "请先确认每台机器的内存和磁盘空间都够用。投票成员不少于三个时，集群全程可用。",
    },
  },
  setVariables: "请设置以下变量，或直接替换成实际的值：",
  variable: (name, meaning) => `\`${name}\`：${meaning}`,
  variables: {
    VOTERS: "全部投票成员的客户端地址，用逗号分隔",
    SURVIVOR: "所选幸存成员的客户端地址",
    MEMBERS: "新集群的全部投票成员，格式为“名称=peer URL”，用逗号分隔",
    NAME: "该成员的名称",
    PEER_URL: "该成员对外公布的 peer URL",
    CLIENT_URL: "该成员的客户端地址",
    DATA_DIR: "该成员的数据目录",
    ID: "etcdctl 输出的成员 ID",
    QUOTA: "新配额的字节数，例如 8 GiB 是 8589934592",
  },
  places: {
    anywhere: "在任意一台机器上：",
    survivor: "在幸存成员上：",
    oldMembers: "在每个旧成员上：",
    newVoters: "在新集群的每个投票成员上：",
    newMember: "在新成员的机器上：",
    eachVoter: "逐个处理投票成员，领导者最后：",
    eachLearner: "在每个学习者上（如果有）：",
    eachMember: "逐个处理所有成员，领导者最后：",
  },
  steps: {
    choose:
      "先不要停止或重启幸存成员：没有法定人数时，它重启后不会再响应。选出 RAFT INDEX 最大的一个，这一列就是它的提交索引。已丢失的成员报错是正常的。",
    save: "保存它的快照，这一步不需要法定人数。如果失败，请改为从它的数据库文件恢复。",
    stopAll:
      "停止 etcd，学习者也不例外。确保连不上的机器保持关机，否则它们可能作为另一个集群继续运行。如果是 Kubernetes，恢复完成前也请停掉 API server。",
    copy:
      "复制它的数据库文件。如果有多个幸存成员，选 `etcdutl snapshot status`（3.4 用 `etcdctl`）显示的修订版本最大的一个。如果成员是崩溃退出的，文件里可能缺少最后几次写入。",
    token:
      "生成一个令牌，把输出的那一行粘贴到每台机器上执行。每次恢复都要换新令牌：它会改变集群 ID，带着其他数据的成员就无法加入。",
    restore: RESTORE,
    restoreCopy: `${RESTORE}直接复制的数据库文件没有校验和，所以要跳过校验。`,
    startAll:
      "全部恢复完成后，用平时的完整配置启动 etcd。如果漏掉配额，较大的数据库会拒绝写入。学习者需要作为新成员重新添加。",
    check: "确认每个投票成员都健康，可能要等几秒。",
    backUp: "备份它的数据，因为下一步无法撤销。",
    force: "在平时的配置里加上这个参数，然后启动。",
    unforce: "等它能响应请求后，关掉这个参数，否则下次重启时它会再次移除其他成员。",
    list: "查出旧成员的 ID。",
    remove: "先移除旧成员，再添加新成员，否则法定人数会变大。旧成员如果还在运行，会自行退出。",
    keepData: "停止 etcd，把旧数据移到一旁。新成员启动时不能带有数据。",
    add:
      "添加新成员。法定人数只是回到原来的值，所以它可以直接参与投票；替换学习者时请加上 `--learner`。如果报“unhealthy cluster”，请检查其他成员，过五秒再试。",
    addLearner:
      "以学习者身份添加它。etcd 默认同时只允许一个学习者。如果报“unhealthy cluster”，请检查其他成员，过五秒再试。",
    join:
      "配额、压缩、超时和 TLS 配置要与其他成员一致。设置下面两个参数，成员列表取自上一步的输出，然后启动。",
    promote: "把它提升为投票成员；如果只想要学习者，跳过这一步。它追平日志之前 etcd 会拒绝，重试即可。",
    compact: "压缩历史。旧值会被丢弃，落后的监听者必须重新读取。如果提示该修订版本已被压缩，继续下一步即可。",
    defragment: "做碎片整理，让文件变小。其间它不响应请求，请等它恢复后再继续。",
    defragmentLearner: "离线做碎片整理。学习者运行时会拒绝整理，而它写满的文件会再次触发告警。",
    disarm: "如有告警，将其解除。解除之前，写入都会被拒绝。",
    findLeader: "确认每个成员都有响应，并记下哪个是领导者。",
    raiseQuota:
      "把这一项写进它的配置，然后重启。所有成员都恢复响应后再继续。不要漏掉学习者：最小的那个配额会让整个集群停止写入。",
  },
  withoutEtcdutl: "etcd 3.4 请把 `etcdutl` 换成 `etcdctl`。",
  withoutBump:
    "3.4.27 和 3.5.10 之前的版本请去掉 `--bump-revision` 和 `--mark-compacted`，改为重启这些客户端。",
};
