// What a member tells a person at its terminal, in Chinese. A line that starts with two spaces holds a command.

import type { STORY_SENTENCES } from "./story_sentences.ts";

const IF_LINKED = "只要其余成员能互相连通";

export const STORY_SENTENCES_ZH: typeof STORY_SENTENCES = {
  followedBy: (first, next) => first + next,
  listComma: (first, next) => `${first}、${next}`,
  listAnd: (first, last) => `${first} 和 ${last}`,
  listOr: (first, last) => `${first} 或 ${last}`,
  unnamed: (id) => `成员 ${id}`,

  onlyVoter: (name) => `${name} 是集群里唯一的投票成员。`,
  voters: (names) => `投票成员是 ${names}。`,
  leaderless: () => "本成员目前没有领导者。写入要等到选出领导者。",
  dependents: (leases, watches) =>
    `在此之前，${
      [leases && `${leases} 个租约无法在这里续期`, watches && `${watches} 个监听收不到变更`].filter(Boolean)
        .join("，")
    }。`,
  leasesExpired: (count, keys, moreCount) =>
    keys === ""
      ? `${count} 个租约过期了。`
      : count === 1
      ? `${keys} 的租约过期了。`
      : `${count} 个租约过期了，${moreCount > 0 ? "其中有" : "它们是"} ${keys} 的租约。`,
  leads: (name, term) => `${name} 是任期 ${term} 的领导者。`,
  leadsHere: (name, term) => `${name}（本成员）是任期 ${term} 的领导者。`,
  handedOver: (from, to) => `${from} 把领导权移交给了 ${to}。`,
  handedOverLast: (from, to) => `${from} 在停止前把领导权移交给了 ${to}。`,
  catchingUp: (applied, committed) =>
    applied < 0 ? "正在追赶日志" : `正在追赶日志（共 ${committed} 条，已有 ${applied} 条）`,
  isBehind: (name, catchingUp) => `${name} ${catchingUp}。`,
  caughtUp: (name) => `${name} 已追上日志。`,
  wasRemoved: (name) => `${name} 已被移除。`,
  addedAsLearner: (name) => `${name} 作为学习者被加入集群。`,
  addedUnstarted: (name) => `${name} 已被加入集群，但还没有启动。`,
  isLearner: (name) => `${name} 是学习者：它复制日志，但不投票。`,
  joined: (name, catchingUp) => `${name} 已加入${catchingUp && `，${catchingUp}`}。`,
  isBack: (name, catchingUp) => `${name} 已恢复${catchingUp && `，${catchingUp}`}。`,
  isUnreachable: (name) => `${name} 无法访问。`,

  quorum: (needed, all) => `法定人数是 ${all} 个中的 ${needed} 个`,
  tooFewUp: (quorum, up) => `${quorum}，但本成员只数到 ${up} 个。`,
  tooFewReady: (quorum, needed) => `${quorum}，所以写入要等到有 ${needed} 个追上日志。`,
  someBehind: (quorum, ready, spare) =>
    `${quorum}，有 ${ready} 个日志是最新的，所以${
      spare === 0 ? "它们暂时都不能出故障" : `${IF_LINKED}，其中暂时可以有 ${spare} 个出故障`
    }。`,
  someDown: (quorum, up, spare) =>
    `${quorum}，有 ${up} 个在运行，所以${
      spare === 0 ? "不能再有成员出故障" : `${IF_LINKED}，还可以有 ${spare} 个出故障`
    }。`,
  allUp: (quorum, spare) =>
    `${quorum}，所以${
      spare === 0 ? "任何成员都不能出故障" : `${IF_LINKED}，就可以有 ${spare} 个成员出故障`
    }。`,
  addThird: () => "请再添加第三个。",
  noGain: (count) => `这与 ${count} 个成员时一样。`,

  toPeers: (names) => `发往 ${names} 的`,
  fromPeers: (names) => `来自 ${names} 的`,
  toAndFromPeers: (names) => `与 ${names} 之间的`,
  drops: (peers) => `注入的故障：本成员丢弃${peers}所有消息。`,
  delays: (peers, ms) => `注入的故障：本成员把${peers}消息延迟 ${ms} ms。`,
  endFault: () => "要结束故障，请重启本成员，或在它的目录里运行：",
  faultsOver: () => "注入的故障已结束：本成员的链路恢复正常。",

  servesAt: (urls) => `本成员在 ${urls} 上服务客户端。按 Ctrl-C 停止。`,
  crashOnWindows: (pid) => `要让它崩溃，请运行“taskkill /F /PID ${pid}”。`,
  crashOrFreeze: (pid) => `要让它崩溃，请运行“kill -9 ${pid}”。“kill -STOP ${pid}”会冻结它，-CONT 让它继续。`,
  thenFg: () => "如果 shell 因此把它放到了后台，用 fg 调回前台。",
  inAnotherTerminal: () => "在另一个终端里：",
  addMember: (command) => `  添加成员：${command}`,
  writeKey: (command) => `  写入键值：${command}`,
  readIt: (command) => `  读取键值：${command}`,
  watchIt: (command) => `  观察集群：${command}`,
  tryRead: (command) => `  试着读取：${command}`,
  orThree: (command) => `也可以停止它，在一个终端里运行三个成员的新集群：${command}`,
  onlyThisMachine: () => "只有本机能访问这个成员。",
  anyAddress: () => "本机任一地址",
  openToAll: (where, ports) =>
    `凡是能访问 ${where} 的 ${ports} 端口的人，都能读取和修改所有键。请使用你信任的网络。`,

  withEtcd: () => "用 etcd 的话，你要运行：",
  joinsAsLearner: (name) => `${name} 先作为学习者加入，追上日志后成为投票成员。用 etcd 的话，你要运行：`,
  joinCancelled: (name) => `已取消加入，学习者 ${name} 已被移除。`,
  joinsAnew: (name, dataDir) =>
    `${name} 曾被移出集群，所以重新加入。${dataDir && `它原来的数据在 ${dataDir}。`}`,
  hasMoved: (name, urls) => `${name} 已从 ${urls} 迁到新地址。用 etcd 的话，你要运行：`,
  stillListed: (name, urls) => `集群里 ${name} 的地址仍是 ${urls}。再启动一次会重试这条命令：`,
  isNext: (where) => `另一个成员正在 ${where} 加入，之后轮到本成员。`,
  abandoned: (where, name) => `${where} 的加入已中断。正在移除它的学习者 ${name}。`,
  awaitsJoin: (where) => `正在等待 ${where} 完成加入。在它的终端里按 Ctrl-C 可以取消。`,
  awaitsPromotion: (name, error) => `正在等待 ${name} 晋升：${error}。`,
  awaitsLeader: (urls) => `正在等待领导者，它必须能访问 ${urls}。`,
  awaitsEntries: (name, count) => `正在等待 ${name} 追上日志：已有 ${count} 条。`,
  cancelsJoin: () => "按 Ctrl-C 取消加入。",

  resuming: (name, dataDir, flags) => `从 ${dataDir} 恢复 ${name}${flags && `，沿用 ${flags}`}。`,
  startAgain: (names, folder, count) =>
    `要再次启动 ${names}，请在 ${folder} 里运行${count > 1 ? "对应的命令" : ""}：`,
  runIn: (names, folder, count) =>
    `${names && `要启动 ${names}，`}请在 ${folder} 里运行${count > 1 ? "对应的命令" : ""}：`,
  runByItsData: (name, host) =>
    `${name && `要启动 ${name}，`}请在${host && ` ${host} 上`}存放它的数据的目录里运行：`,
  startAsBefore: (names) => `请用上次的命令和设置启动 ${names}。`,
  folderGone: (name) => `启动 ${name} 时所在的目录已不存在。`,
  strayData: (dataDir) => `${dataDir} 里是那个独立的集群。不需要其中的键就可以删除它。`,
  resumeStray: (command) => `如果要保留那个集群，请在这里恢复它：${command}`,
  startOver: (dataDirs) =>
    `要清空所有键重新开始，请停止本集群的全部成员，并删除它们的数据：这里是 ${dataDirs}。`,
  foundsBeside: (name, dataDir, others) =>
    `${name} 在 ${dataDir} 里新建了一个空集群，而旁边还有已停止的 ${others}。如果你本想恢复它们，请按 Ctrl-C 停止。`,
  startAsFirst: (names) => `请用首次启动时的命令启动 ${names}。`,
};
