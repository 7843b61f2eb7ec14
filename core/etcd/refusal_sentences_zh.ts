// Why a member does not start, and the next step, in Chinese. Unlike in English, each sentence has its full stop.

import { FLOTILLA } from "../base/command_name.ts";
import { REFUSAL_SENTENCES } from "./refusal_sentences.ts";

export const REFUSAL_SENTENCES_ZH: typeof REFUSAL_SENTENCES = {
  above: REFUSAL_SENTENCES.above,
  fullStop: (remedy) => remedy,
  alsoWrong: (first, next) => `${first}\n${next}`,

  cannotListen: (url, flag, why) => `无法监听 ${url}（--${flag}）：${why}`,
  portTaken: () => "端口已被占用。",
  freePort: () => "请停止占用它的进程，或换一个端口。",
  ifMemberThere: () => "如果那里运行的是一个成员，可以给它的集群再添加一个成员：",
  orOwnCluster: () => "也可以停止它，在一个终端里运行三个成员的新集群：",
  overlaps: (url, flag) => `它与本成员自己的 ${url}（--${flag}）冲突。`,
  keepOne: () => "请只保留其中一个。",
  separatePorts: () => "请让这两个参数使用不同的端口。",
  portDenied: () => "当前用户无权监听该端口。",
  useHighPort: () => "请改用大于 1023 的端口，或以足够的权限运行。",
  foreignAddress: () => "本机没有这个地址。",
  useOwnAddress: () => "请改用本机的地址，或用 0.0.0.0 监听所有地址。",

  standIn: (standIn, host) => `${standIn}（代替 ${host}）`,
  useLoopback: (pairs, shared) =>
    `要在本机运行全部成员，请在每个成员的参数里改用 ${pairs}。${
      shared && `只有一个成员能同时监听 ${shared}。`
    }`,
  addAliases: () => "请先添加这些地址：",
  runThis: () => "本成员的命令是：",

  alreadyRuns: (name) => `${name} 已经在运行。`,
  useItsTerminal: () => "请使用它所在的终端，或先停止它。",
  severalMembers: (count) => `当前目录里有 ${count} 个成员，无法确定要启动哪一个。`,
  orNewName: () => "如果想新建一个空集群，请用 --name 指定一个新名字。",
  otherOwner: (dataDir, owner, id, clusterId, urls, name) =>
    `数据目录 ${dataDir} 不属于 ${name}，而属于集群 ${clusterId} 的成员 ${owner}（${id}，地址 ${urls}）。`,
  useOwnDataDir: () => "请给本成员单独的 --data-dir，或改用那个成员的参数启动。",

  bootstrapped: (id) => `成员 ${id} 已经在这个集群里运行过，数据目录却是空的。`,
  startedOnce: (id) => `成员 ${id} 已经启动过，数据目录却是空的。`,
  useEarlierData: (name, ifLost) => `请用原来的 --data-dir 启动 ${name}。如果数据已经丢失，${ifLost}`,
  majorityGone: (advice) => `多数派就无法恢复了。${advice}`,
  addOnceMore: (command) => `请等其他成员凑齐多数派，再用这条命令输出的设置启动它：\n  ${command}`,

  noClusterInfo: (urls) => urls ? `无法从 ${urls} 获取集群信息。` : "没有可以询问集群信息的成员。",
  checkList: () =>
    "请确认 --initial-cluster 列出了正在运行的成员，并且能访问它们；如果想新建集群，请改用 --initial-cluster-state new。",
  countUnequal: (_urls, count, listedCount) =>
    `成员数量不一致：集群有 ${count} 个，--initial-cluster 列出了 ${listedCount} 个。`,
  unmatched: (_urls, unmatched) => `--initial-cluster 里的 ${unmatched} 与集群的任何成员都对不上。`,
  listExactly: () =>
    `请先执行 member add，再照它的输出填写 --initial-cluster：列表必须包含本成员，并与 ${FLOTILLA} ctl member list 的结果完全一致。`,

  halfPair: () => "证书和私钥必须同时提供。",
  nameBoth: (prefix) => `请同时指定 --${prefix}cert-file 和 --${prefix}key-file。`,
  badPair: (certFile, keyFile) => `无法使用 ${certFile} 和 ${keyFile}，原因见上一行。`,
  useLongerKey: () => "RSA 密钥至少需要 2048 位，请用更长的密钥重新签发证书。",
  namePair: () => "请指定 PEM 格式的证书，以及与它配对的私钥。",
  badFile: (path, flag) => `无法读取 ${path}（--${flag}），原因见上一行。`,
  namePem: () => "请指定一个 PEM 格式的文件。",

  cannotJoin: (address, why) => `无法加入 ${address}：${why}`,
  nothingListens: () => "那里没有程序在监听。",
  startFirstMember: () => "请指定一个正在运行的成员，或先启动第一个成员（运行过的话，要在它原来的目录里）：",
  startWithHost: () => "成员只有加上 --host 才接受其他机器的连接，请在那台机器上这样启动它：",
  nameUnresolved: () => "主机名无法解析。",
  checkName: () => "请检查主机名，或改用 IP 地址。",
  machineSilent: () => "那台机器没有响应。",
  checkNetwork: () => "请检查地址、网络和它的防火墙。",
  memberSilent: () => "它接受连接却不响应，像是没有凑齐多数派的成员。",
  startItsPeers: () => "请先启动该集群的其他成员，命令见它的终端。",
  otherProgram: () => "在那里监听的是别的程序。",
  giveClientPort: () => "请指定成员的客户端端口，默认是 2379。",
  isPeerPort: () => "这是成员的对等端口。",
  useClientPort: () => "请改用它的客户端端口：",
  peerPortClosed: (name, urls) => `本机无法通过 ${urls} 访问 ${name}。`,
  openPeerPort: () => "请用 --host 加上它现在的地址重启它，或在它的防火墙上放行该端口。",
  needsTls: () => "集群启用了 TLS，而 --join 无法签发证书。",
  needsPassword: () => "集群需要密码。",
  addByHand: () => "请手动添加成员，再用这条命令输出的设置启动它（见 docs/tcp.zh.md）：",
  hasEtcd: () => "集群里有真正的 etcd 成员，而 --join 只能给 Flotilla 集群添加投票成员。",
  observeIt: () => "可以作为学习者观察它：",
  orSeparateCluster: () => "也可以在其他端口上另建一个集群：",
  listedAtLoopback: (name, urls) => `集群里 ${name} 的地址是 ${urls}，只有它所在的机器能访问。`,
  restartWithHost: (host) => `请在那台机器上用 --host ${host} 重启它。`,
  ownLoopback: () => "集群的成员无法访问本机的回环地址。",
  omitHost: () => "请去掉 --host 和各个地址参数。",
  noQuorum: () => "集群没有凑齐多数派。",
  startThemFirst: (names) => `请先启动 ${names}。`,
  terminalsSayWhy: () => "原因见各成员的终端。",
  removedBefore: (name) => `${name} 已被移除，集群要凑齐多数派才能重新添加它。`,
  startOthersFirst: () => "请先启动其他成员，或指定一个正在运行的成员的地址。",
  voterDown: (name, urls) => `${name} 在 ${urls} 没有响应。`,
  startVoter: () => "请启动它，或在它的防火墙上放行该端口。",
  ifGone: () => "如果它再也不会恢复，请移除它：",
  hasLearner: (name) => `集群里已有一个不是通过 --join 添加的学习者：${name}。`,
  promoteOrRemove: () => "请等它追上日志后晋升它，或者移除它：",
  askedLearner: () => "该成员是学习者。",
  giveVoter: () => "请指定投票成员的地址。",
  nameTaken: (name) => `集群里已有名为 ${name} 的成员。`,
  chooseName: () => "请换一个 --name，或在存放该成员数据的目录里运行这条命令。",
  urlTaken: () => "本成员的地址已被另一个成员使用。",
  choosePorts: () => "请换用其他端口，或让 --join 自动选择。",
  joinedOther: (dataDir) => `它不是 ${dataDir} 当初加入的集群，而该目录可能存有旧集群数据的最后一份副本。`,
  resumeOrMove: (address, dataDirs) =>
    `要恢复旧集群，请先停止 ${address} 上的成员。要加入新集群，请把 ${dataDirs} 移到别的目录。`,
};
