// The sentences of a diagnosis that only a member's terminal shows, in Chinese. A command ends its sentence.

import { FLOTILLA } from "../../base/command_name.ts";
import { shellWord } from "../../base/shell_word.ts";
import type { LOG_SENTENCES } from "./sentences.ts";

const manual = (heading: string) => `docs/repair.zh.md 的“${heading}”`;
const LOST_MAJORITY = manual("失去多数派");

export const LOG_SENTENCES_ZH: typeof LOG_SENTENCES = {
  noLeader: (name) =>
    `${name} 能连上多数派，却没有领导者。要么领导者连不上它，要么 --election-timeout 对这个网络或磁盘来说太短。`,
  anotherMember: () => "另一个成员",
  noMembership: (name) => `${name} 还没有收到成员列表。请启动其他成员，它们的领导者会发来列表。`,

  foundedOwn: (name) => `${name} 已被加入，却有自己的集群，原因是 --initial-cluster-state new 或旧数据。`,
  neverStarted: (id, url) =>
    `成员 ${id} 已用地址 ${url} 加入，但从未启动。请在那里用 --initial-cluster-state existing 启动它。`,
  remove: (command) => `如果它的机器或数据已永久丢失，请移除它：${command}`,
  removed: (name) => `${name} 已被移出集群。`,
  addAgain: (dataDir, command) => `要让它回来，请重命名 ${dataDir}，再用这条命令输出的设置启动它：${command}`,
  joinAgain: (command) => `它的数据还在。要作为新成员加入，请在同一目录里运行：${command}`,
  checkKeys: (name) => `没有成员响应，所以 ${name} 可能存有某些写入的最后一份副本。`,
  maybeForced: (name) => `${name} 可能是用 --force-new-cluster 启动的。`,
  dropForce: (name) =>
    `请从 ${name} 的参数中去掉 --force-new-cluster：它只该用一次，而且会移除所有其他成员。`,
  lostLog: (name, dataDir) => `${name} 丢失了已确认的日志条目：${dataDir} 被清空，或被换成了较旧的副本。`,
  useLatest: () => "如果还有最新的数据，请用它启动。",
  askAgain: (name) => `否则请在其他成员运行时再次启动 ${name}，让它与它们比对数据。`,
  recheck: (name) => `如果此后换过磁盘，请重启 ${name} 以获得新的建议。`,
  lostData: (name) =>
    `${name} 以前运行过，数据目录却是新的，所以它的投票会被拒绝：它可能选出缺少已提交写入的成员。`,
  findData: (name) =>
    `如果原来的 --data-dir 还在，请用它启动 ${name}。否则其他成员需要在没有它的情况下凑齐多数派。`,

  unknownKeys: () => "数量不明的键",
  keysAt: (revision) => `截至修订版本 ${revision} 的键`,
  keyCount: (keyCount, pendingCount, hasUsers) =>
    `${keyCount} 个键${pendingCount > 0 ? `、日志中的 ${pendingCount} 次写入` : ""}${
      hasUsers ? "、用户或角色" : ""
    }`,
  keyCountAt: (keyCount, revision, pendingCount, hasUsers) =>
    `${keyCount} 个键（修订版本 ${revision}）${hasUsers ? "、用户或角色" : ""}` +
    (pendingCount > 0 ? `，外加日志中的 ${pendingCount} 次写入` : ""),
  logEnd: (dataDir, contents, term, index) =>
    `${dataDir} 中有 ${contents}，日志止于任期 ${term}、索引 ${index}`,
  bothHold: (name, ours, other, theirs) => `${name}：${ours}；${other}：${theirs}。`,
  lastCopy: (name, contents) => `请备份 ${name}（${contents}）：它可能是最后一份副本。`,
  hasAll: (name, other) => `${name} 包含 ${other} 的全部写入。`,
  bothHaveWrites: () =>
    `请把两边都备份：各自都可能存有某些写入的最后一份副本。然后选择其一（见 ${manual("两个集群")}）。`,
  otherHistory: (name, names) => `${name} 的历史与 ${names} 不同。`,
  foundedAgain: () => "有一方被清空过，或从备份恢复过。",
  fork: (name, names) =>
    `${name} 和 ${names} 是不同的集群。如果是有意的，只需改正 --initial-cluster；否则请合并它们。`,
  staysOut: (name) => `${name} 停止运行，并保留数据。`,
  restoredAlone: () => "恢复备份时不加 --initial-cluster 也会这样。",
  keepData: (dataDir, contents) => `请保留 ${dataDir}（${contents}）。`,
  grow: (names, command) => `请启动 ${names} 中有数据的成员以便比对，再逐个添加其余成员：${command}`,
  stray: (name, urls, dataDir) =>
    `另一个集群正从 ${urls} 连接 ${name}。它在这个地址上少了一个成员，但 ${dataDir} 属于一个独立的集群。`,
  leaveStray: () => "除非你想要两个集群，否则请停止本成员。",
  leaveStrayWith: (others) => `除非你想要两个集群，否则请停止本成员和 ${others}。`,
  callersAdvise: () => "之后对方会说明如何找回它们的成员。如果要保留这边的集群，请改为停止对方。",
  strayCaller: (name, urls) =>
    `一个较新的独立集群正从 ${urls} 连接 ${name}。它多半是在另一个目录里建立的，不影响本集群。除非你想要两个集群，否则请停止对方。`,
  strayMember: (name, url) =>
    `${url} 上的成员不是本集群的 ${name}：它属于一个较早的集群。本集群多半是在另一个目录里建立的。`,
  keepStray: () => "如果要保留本集群，请改为停止另一个集群的成员。",
  strayCluster: (name, url) =>
    `${url} 上的成员没有 ${name} 的数据：它属于一个独立的集群，不计入人数。那个集群多半是在另一个目录里建立的。`,
  stopStrays: (members) => `请停止 ${members}，本成员随后会给出下一步。`,
  strayFounder: (name, url) =>
    `${url} 上的成员没有 ${name} 的数据：它建立了自己的集群，不计入人数。它多半是在另一个目录里启动的。请停止它，本成员随后会给出下一步。`,
  askCaller: (dataDir, contents) =>
    `请保留 ${dataDir}（${contents}）。如果对方是 Flotilla，它的日志会比对双方并给出下一步。`,

  agrees: (name, contents) => `问题已解决：${name} 能连上集群的每个成员，而且数据一致（${contents}）。`,
  noSpace: () =>
    `出现 NOSPACE 告警：数据库已达到 --quota-backend-bytes，写入会失败。请删除一些键或提高配额，再用 ${FLOTILLA} ctl 依次执行 compact、defrag 和 alarm disarm。`,

  needsMajority: (name) => `${name} 需要先凑齐多数派。`,
  ifNoMajority: (revision) =>
    `如果多数派再也无法恢复，请保留所有磁盘，并按 ${LOST_MAJORITY}操作${
      revision > 1 ? `（修订版本 ${revision}）` : ""
    }。`,
  recover: (clusterId, revision, except) =>
    `请用${revision > 1 ? `达到修订版本 ${revision} 的` : ""}最新的磁盘恢复集群 ${clusterId}${
      except && `，不要用 ${except}`
    }（见 ${LOST_MAJORITY}）。`,

  refused: (name, url) =>
    `${url} 上没有程序在监听：${name} 没有运行，或者它的 --listen-peer-urls 是别的地址。`,
  worksWithout: () => "没有它，集群也能工作。",
  starting: (name, url) => `${name} 在 ${url} 有响应，但还在启动。它的日志会说明在等什么。`,
  closed: (name, url) =>
    `到 ${url} 的连接没有响应就被关闭：${name} 在代理后面停止了，或者另一个程序占用了该端口。`,
  silent: (name, url) =>
    `${name} 在 ${url} 没有响应。请检查它是否被暂停或过载，或者网络是否丢弃了它的数据包。`,
  maybeClientPort: () => "也请确认这是它的对等端口：在有领导者之前，客户端端口不会响应。",
  unreachable: (name, url) =>
    `无法通过 ${url} 访问 ${name}。请检查地址是否正确、机器是否开着、防火墙是否挡住了端口。`,
  unresolved: (name, url) =>
    `${name} 的对等地址 ${url} 中的主机名无法解析。请把它加入 DNS 或 /etc/hosts，或启动同名的容器。`,
  clientPort: (name, url) =>
    `${name} 的对等地址 ${url} 指向客户端端口。请检查它的 --listen-client-urls 和 --listen-peer-urls 是否写反了。`,
  notEtcd: (name, url) => `${name} 的对等地址 ${url} 指向的程序不是成员。请为 ${name} 腾出该端口。`,
  otherMember: (name, url) =>
    `${name} 的对等地址 ${url} 指向本集群的另一个成员，或不兼容的版本。请检查 ${name} 的 --data-dir、--listen-peer-urls 和版本。`,
  speaksTls: (name, url) =>
    `${name} 的对等地址是 ${url}，但该端口要求 TLS。请在 --listen-peer-urls 中用 http:// 启动 ${name}。`,
  speaksHttp: (name, url) =>
    `${name} 的对等地址是 ${url}，但该端口是明文 HTTP。请在 --listen-peer-urls 中用 https://，并加上 --peer-cert-file 和 --peer-key-file 启动 ${name}。`,
  correctFlag: () => "如果错的是地址，请改正 --initial-cluster。",
  correctList: () =>
    "如果错的是地址，请改正所有含有该地址的 --initial-cluster。数据目录会记住它，所以日志显示没有键的成员还要重命名数据目录。",
  updateUrl: (command) => `如果错的是地址：${command}`,

  refuses: (checker, name, cause) => `${checker} 拒绝了 ${name}：${cause}。`,
  rejected: (checker, name) =>
    `${checker} 拒绝了 ${name} 的 TLS 连接，原因见它的日志。请对照 ${checker} 的 --peer-trusted-ca-file、--peer-cert-allowed-cn、--peer-cert-allowed-hostname 和 --peer-crl-file，检查 ${name} 的 --peer-cert-file。`,
  ownCertificate: (name, file, cause) =>
    `其他成员无法接受使用 --peer-cert-file ${file} 的 ${name}：${cause}。`,

  ownClientPort: (name, url, listening) =>
    `其他成员通过 ${url} 连接 ${name}，但那是它的客户端端口；它在 ${listening} 等待它们。`,
  swapPorts: (name) => `请对调 --listen-client-urls 和 --listen-peer-urls 后重启 ${name}。`,
  listensElsewhere: (name, url, listening) => `其他成员通过 ${url} 连接 ${name}，但它监听的是 ${listening}。`,
  listenAt: (name, url) => `请用 --listen-peer-urls ${shellWord(url)} 重启 ${name}。`,
  maybeElsewhere: (name, url, listening) =>
    `${name} 无法通过 ${url} 访问自己。其他机器能访问就没关系；否则请把该地址与它的 --listen-peer-urls（${listening}）对照。`,
  storedUrl: (name, url, dataDir, listening) =>
    `其他成员通过 ${url} 连接 ${name}，但它监听的是 ${listening}。${dataDir} 中保存的地址优先于参数。`,
  storedPeerUrl: (name, url, dataDir, listed) =>
    `${name} 不在 ${url}。该地址保存在 ${dataDir} 中，优先于 --initial-cluster 里的 ${listed}。`,
  loopbackUrl: (name, url) =>
    `集群里 ${name} 的地址是 ${url}，其他机器无法访问。请给 ${name} 一个它们能访问的 --listen-peer-urls，并用 ${FLOTILLA} ctl member update 保存该地址。如果添加成员已使它失去多数派，请先用 --force-new-cluster 启动一次，之后再添加那个成员。`,
  moveUrl: (name, command) => `要迁移 ${name}，请在多数派运行时执行：${command}`,
  moveBack: (name, url) => `要保留原地址，请用 --listen-peer-urls ${shellWord(url)} 重启 ${name}。`,
  useHost: (name, command) => `请停止 ${name}，再在那个地址上启动它：${command}`,
  tellsMove: (name, command) => `${name} 凑齐多数派后会保存新地址。请在各自的目录里重启其他成员：${command}`,
  orNewCluster: (dataDir) => `如果想新建集群，请重命名 ${dataDir}。`,
};
