// 对已连接集群的处置建议：中文。

import { inChinese } from "#core/etcd/diagnosis/sentences_zh.ts";
import { byKind } from "#core/base/by_kind.ts";
import { PROCEDURES_ZH } from "#core/etcd/procedures/zh.ts";
import type { ProcedureName } from "#core/etcd/procedures/procedures.ts";
import type { AdviceStrings } from "./en.ts";

const listed = (names: readonly string[]) => names.join("、");
const notCompared = (
  names: readonly string[],
) => (names.length === 0 ? "" : `${listed(names)} 没能参与比较。`);
const SHARED = PROCEDURES_ZH.steps;

const BY_HAND: Partial<Record<ProcedureName, string>> = {
  replace: "如果某个成员的数据已经找不回来，先移除它，再让一个新成员加入。",
  raiseQuota:
    "提高配额：依次按 Ctrl+C 停止每个成员，在它给出的命令后面加上这个参数，等它追上日志后再停止下一个。最后运行 `ctl alarm disarm`。",
  restore: "如果太多成员已经无法恢复，幸存成员的终端会说明如何恢复集群。",
  restoreBackup: "停止所有成员，用 `ctl snapshot restore` 恢复备份。备份之后的写入会丢失。",
};

export const adviceZh: AdviceStrings = {
  show: "查看处理步骤",
  none: "成员没有报告需要处理的问题。",
  otherwise: "如果做不到，或者还不够：",
  howTo: "请在能通过这些地址访问本集群的机器上，逐条运行命令。有一条失败，就不要继续。",
  tls: "请给 etcdctl 指定证书：--cacert、--cert 和 --key。",
  root: "这些命令大多需要有 root 角色的用户。",
  byHand: (name) => BY_HAND[name] ?? BY_HAND.restore!,
  head: (advice) =>
    byKind({
      corruptUnknown: () => "写入被拒绝：集群有 CORRUPT 告警。",
      corruptNoMajority: () => "写入被拒绝：成员的数据不一致，而且哪一份都不占多数。",
      corruptMembers: ({ names }) => `写入被拒绝：${listed(names)} 的数据与多数成员不同。`,
      corruptEqual: () => "写入被拒绝：CORRUPT 告警还没有解除。",
      noSpace: () => "写入被拒绝：数据库已满。",
      alarmLeft: () => "写入被拒绝：NOSPACE 告警还没有解除。",
      nearlyFull: ({ names, percent }) => `${listed(names)}：数据库配额最多已用 ${percent}%。`,
      replace: ({ name }) => `${name} 已移除，还没有补上新成员。`,
      unstarted: ({ name }) => `${name} 已添加，还没有启动。`,
      noLeader: () => "无法写入：集群没有领导者。",
      down: ({ names }) => `${listed(names)} 已宕机，或者无法访问。`,
      cutOff: ({ names }) => `${listed(names)} 收不到领导者的日志条目。`,
      slowDisk: ({ name, ms }) => `领导者 ${name} 的磁盘写入一次要 ${ms} 毫秒。`,
    }, advice),
  why: (advice) =>
    byKind({
      corruptUnknown: () =>
        "还不知道是哪个成员损坏。不要因为告警点了名就移除成员：领导者损坏时，被点名的恰恰是健康的成员。",
      corruptNoMajority: () => "不要移除成员，也不要删除数据：那可能是唯一完好的一份。",
      corruptMembers: ({ sound, uncompared }) =>
        `${listed(sound)} 的哈希相同。以哈希为准，不看告警点了谁的名。${notCompared(uncompared)}`,
      corruptEqual: ({ sound, uncompared }) =>
        (sound.length === 1 ? `只有 ${sound[0]} 这一份数据。` : `${listed(sound)} 的哈希相同。`) +
        `${notCompared(uncompared)}告警不会自动解除。`,
      noSpace: () => "只要还有法定人数，读取和删除就不受影响。",
      alarmLeft: () => "有响应的成员都已腾出空间。告警不会自动解除。",
      nearlyFull: () => "只要有一个成员用到 100%，所有成员都会拒绝写入。",
      replace: () => "补上之前，集群少一个成员。",
      unstarted: () => "只要不是学习者，计算法定人数时就已经算上它了。",
      noLeader: ({ quorum, diagnosis }) =>
        (inChinese(diagnosis) ||
          `选举需要 ${quorum} 个能互相通信的投票成员。满足这个条件，几秒内就能选出领导者。`) +
        `能修复成员就先修复。如果永久丢失的成员太多，就从数据最新的幸存磁盘恢复。`,
      down: ({ spare }) =>
        spare === null
          ? "学习者不计入法定人数。"
          : spare < 0
          ? "有响应的投票成员达不到法定人数。"
          : spare === 0
          ? "再有一个成员故障，集群就会停止服务。"
          : `集群还能容忍 ${spare} 个成员故障。`,
      cutOff: () => "在那里做串行读会读到旧数据。如果正在传输快照，等它传完即可。",
      slowDisk: () => "领导者慢，写入就慢，心跳也可能迟到。",
    }, advice),
  step: (step) =>
    byKind({
      compareHashes: () => "比较各成员的键。",
      confirmHashes: () => "自己再比较一次哈希。结果与上面一致，才能继续。",
      decideByHashes: () =>
        "如果超过半数的成员哈希相同，哈希不同的就是损坏的成员：先移除它们，再用 alarm disarm 解除告警。没有这样的多数，就不要移除任何成员。",
      seekBackup: () =>
        "哪份数据正确，只能按业务判断。检查这些快照和最近的备份，再用同一个文件恢复所有成员。",
      saveSnapshot: ({ name }) => `保存 ${name} 的数据。`,
      moveLeader: ({ name }) => `把领导权移交给 ${name}。`,
      remove: ({ name }) => `${name}：${SHARED.remove}请保留它的数据目录。`,
      disarm: () => SHARED.disarm,
      disarmWithout: () =>
        "只有确认没参与比较的成员都已停止，才可以直接解除告警。它们重新服务客户端之前，要先比较哈希。",
      keepData: ({ name }) => `${name}：${SHARED.keepData}查一查原因：磁盘、内存，或者某次恢复。`,
      add: ({ name }) => `${name}：${SHARED.add}之后这里会给出它的启动命令。`,
      bringBack: ({ names }) =>
        `让 ${listed(names)} 带着原有的数据回到集群。如果那里正在做碎片整理，等它做完即可。`,
      resume: ({ name }) =>
        `如果 ${name} 已经停止，在存放它的数据的目录里运行这条命令。如果它原本是作为服务运行的，请改为启动那个服务。`,
      checkPeers: ({ names, urls }) =>
        `检查其他成员能否通过 ${urls.join("、")} 访问 ${
          listed(names)
        }：对等地址（peer URL）、防火墙和对等证书。成员的日志里有具体的错误。`,
      askToo: ({ names }) => `先让本页面通过成员自己的客户端地址查询 ${listed(names)}。`,
      awaitCatchUp: ({ names }) => `等 ${listed(names)} 追上日志。`,
      goOnWithout: ({ names }) =>
        `实在做不到，才撇开 ${listed(names)} 继续：这样每次碎片整理期间，读取也要等待。`,
      compact: () =>
        `${SHARED.compact}如果“成员”页里“在用”的大小仍接近配额，说明是键本身占满了空间：删除一些键再压缩，或者调大配额。`,
      defragment: ({ name, pausesCluster }) =>
        `${name}：${SHARED.defragment}` + (pausesCluster ? "少了它，集群就达不到法定人数。" : ""),
      defragmentLearner: ({ name, command }) =>
        command === null
          ? `${name}：学习者运行时不能做碎片整理。加上 \`--bootstrap-defrag-threshold-megabytes=1\` 重启它。`
          : `${name}：${SHARED.defragmentLearner}请在它的机器上运行，并把 DATA_DIR 设为它的数据目录。`,
      defragmentLater: ({ names }) =>
        `漏掉的成员文件还是满的，可能再次触发告警。请尽快对 ${listed(names)} 做碎片整理。`,
      start: () =>
        "在它的机器上启动，或者把这些参数写进它的服务配置。名字和客户端地址只是建议。证书、超时、配额和压缩等参数请照其他成员补上。",
      removeUnstarted: () => "只有在加错了成员或写错了地址时，才改为移除它。",
      checkDisks: () =>
        "查一查还有什么在用这块磁盘（iostat -x 1、iotop），或者给 etcd 换一块更快的。磁盘快的成员达到法定人数时，换领导者才有用。",
    }, step),
  stop: (answer) =>
    byKind({
      learner: () => "可以。它没有投票权。",
      yes: ({ left, needed, leads, isFull }) =>
        `可以。另外 ${left} 个成员有响应，也已追上领导者，法定人数是 ${needed}。` +
        (leads ? "它是领导者：正常停止（如按 Ctrl+C）时，会先移交领导权。" : "") +
        (isFull ? "停不停它，写入都会被拒绝：数据库已满。" : "") +
        "各成员磁盘上有什么，没有上报。",
      no: ({ left, needed, apart }) =>
        `不可以。停掉后${
          left === 0 ? "就没有可用的成员了" : `只剩 ${left} 个可用的成员`
        }，而法定人数是 ${needed}。` +
        (apart.length === 0 ? "" : `${listed(apart)} 虽然响应本页面，却没有跟随领导者。`),
      notYet: ({ names }) => `暂时不可以。写入将一直等到 ${listed(names)} 追上日志。`,
      noQuorum: () => "现在不行。集群没有领导者：先恢复法定人数。",
      damaged: () => "可以。它的数据与多数成员不同，只要它还在运行，客户端就会读到这些数据。",
      corrupt: () => "现在不行。集群有 CORRUPT 告警，修复时可能要用到它的数据。",
      unknown: ({ names }) => `取决于 ${listed(names)}，本页面还没有查询过。`,
    }, answer),
  removalRisk: (risk) =>
    byKind({
      quorum: ({ left, needed }) =>
        `移除后法定人数是 ${needed}，而其余成员中确认正常的只有 ${left} 个：集群可能停摆。`,
      corrupt: () => "集群有 CORRUPT 告警，但没有证据表明是这个成员损坏：完好的数据可能就在它这里。",
    }, risk),
  additionRisk: (risk) =>
    byKind({
      quorum: ({ left, needed }) =>
        `再加一个投票成员，法定人数就是 ${needed}，而确认正常的只有 ${left} 个：新成员启动之前，集群可能停摆。请作为学习者添加。`,
      corrupt: () => "集群有 CORRUPT 告警：新成员可能复制到损坏的数据。",
    }, risk),
};
