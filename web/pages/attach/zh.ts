// 连接正在运行的集群：中文。

import type { AttachStrings } from "./en.ts";
import { adviceZh } from "./advice/zh.ts";

const figure = new Intl.NumberFormat("zh-CN").format;

export const attachZh: AttachStrings = {
  title: "连接正在运行的集群",
  lede:
    "可以是 Flotilla 成员，也可以是真正的 etcd（3.4 及以上）。页面通过它们自己的 HTTP 接口查询，只画它们报告的内容。",
  endpoints: "客户端地址",
  endpointsHint: "一个或多个，用逗号分隔；不写协议就是 http。留空则使用框中的地址，其他成员会自动找到",
  connect: "连接",
  hasUsers: "集群启用了用户认证",
  user: "用户",
  password: "密码",
  whoHint: "断开前只留在内存里；地址不是 https 时，就以明文发送",
  gives: ["谁是领导者，谁有响应", "每个成员进展到哪里", "键、租约和告警的实时变化"],
  nothingYet: "按下“连接”之前不发送请求。之后的写入和删除会改变你真正的集群。",
  permission: {
    asks: "之后浏览器会询问是否允许本页面访问本地网络中的设备。请选择允许：页面只访问上面填写的地址。",
    denied: "浏览器禁止本页面访问本地网络。请在地址栏旁的网站设置中允许，或者在自己的电脑上打开 Flotilla。",
  },
  example: "127.0.0.1:2379",
  otherwise: { lead: "手边没有集群？", snapshot: "打开一个快照", setup: "搭建一个" },
  needs: "需要什么",
  needItems: [
    "一个运行中的集群：本机上的三个 Flotilla 成员，或者你自己的 etcd。",
    "成员接受这个页面。Flotilla 默认只接受 localhost 上的页面，etcd 则全部接受。对其他页面，Flotilla 需要这个参数：",
    "浏览器能够到达的地址。在有些浏览器里，HTTPS 页面只能向你自己的机器发 http:// 请求。",
    "前面有负载均衡也可以：所有成员共用一个地址，页面一次只显示其中一个成员。",
  ],
  traceNeed: "Flotilla 成员还会报告投票、消息、计时器和日志。启用认证时，需要加上这个参数：",

  errors: {
    none: () => "请至少写出一个成员的客户端地址。",
    tooMany: (max) => `最多 ${max} 个地址。`,
    notUrl: (text) => `“${text}”不是地址。请写成 127.0.0.1:2379 或 http://10.0.1.10:2379。`,
    scheme: (text) => `“${text}”：页面只能查询 http:// 和 https:// 地址。`,
    secret: (host) => `${host} 的地址里有用户名或密码，请去掉。`,
    path: (text) => `“${text}”：客户端地址到端口为止。`,
  },
  error(error) {
    switch (error.kind) {
      case "none":
        return attachZh.errors.none();
      case "tooMany":
        return attachZh.errors.tooMany(error.max);
      default:
        return attachZh.errors[error.kind](error.text);
    }
  },

  silence: (why, host, origin) => {
    return {
      unreachable: `${host} 没有响应。它可能停了，也可能是浏览器从这里连不上。`,
      timeout: `${host} 接受了连接，但没有响应。`,
      cors: `${host} 有响应，但不允许这个页面读取。请用 --cors '${origin}' 启动该成员。`,
      origin: `${host} 有响应，但不接受这个页面。请用 --cors 'local,${origin}' 启动该成员。`,
      host: `${host} 不认识这个主机名。请改用它的 IP 地址，或用 --host-whitelist 'local,${
        host.replace(/:\d+$/, "")
      }' 启动该成员。`,
      mixed:
        `${host} 没有响应，可能已经停止。有些浏览器也不允许 HTTPS 页面使用明文 HTTP：这时请从 http://localhost 打开 Flotilla，或给成员启用 TLS。`,
      foreign: `${host} 上的服务不是 etcd，或者它的 JSON 网关没有打开（--enable-grpc-gateway）。`,
      tooLarge: `${host} 的响应太大，页面装不下。`,
    }[why];
  },
  sayWho: "。请先登录。",
  certificate: (url) => `浏览器信任它的证书吗？在新标签页打开 ${url}/version 看看。`,
  foreignCluster: (host) => `${host} 属于另一个集群，不计入。`,
  retry: "重试",
  newEndpoint: (host) => `同时查询 ${host}`,

  attachedTo: (host) => `已连接 · ${host}`,
  commandGone: "打开这个视图的命令已经结束，本页面现在只能观察。要恢复控制，请重新运行它，再打开新的地址。",
  forFaults: "要使用写入和切断链路的按钮，请打开 `cluster start` 或 `cluster view` 打印的地址。",
  local: {
    healBy: "要恢复网络，请在成员所在的机器上运行：",
    faults: {
      paused: (names) => `${names.join("、")} 已暂停。`,
      stopped: (names) => `${names.join("、")} 已停止。`,
      wiped: (names) => `${names.join("、")} 的数据已清空，无法重新加入。`,
      isolated: (names) => `${names.join("、")} 已被隔离。`,
      cut: (_names) => "部分链路已切断。",
      delayed: (names) => `${names.join("、")} 发出的消息有额外延迟。`,
    },
    repairs: {
      paused: "继续运行",
      stopped: "重启",
      wiped: "替换",
      isolated: "恢复连接",
      cut: "恢复连接",
      delayed: "取消延迟",
    },
    states: { paused: "已暂停", stopped: "已停止", wiped: "数据已清空" },
    changing: "正在变更成员，可能需要几秒。",
    unmanaged: (names) => `${names.join("、")} 是手动添加的，流量不经过中继，因此无法注入分区和延迟。`,
    site: "站点",
  },
  login: {
    title: "集群已启用认证。",
    missing: "登录后才能读取。",
    wrong: "用户名或密码错误。",
    notRoot: "这个版本的 etcd 只允许拥有 root 角色的用户查看状态。",
    submit: "登录",
  },
  detach: "断开",
  quorum: (needed, voters) => `${voters} 个成员，法定人数为 ${needed}。`,
  answersWithoutLeader: (answering) => `${answering} 个有响应，没有领导者。`,
  answersApart: (answering, apart) => `${answering} 个有响应，其中 ${apart} 个与领导者失联。`,
  answersCaughtUp: (answering, caughtUp) => `${answering} 个有响应，其中 ${caughtUp} 个已追上日志。`,
  quorumAnswers: (answering, needed) =>
    `${answering} 个有响应，${
      answering === needed ? "不能再有故障" : `可容忍 ${answering - needed} 个故障`
    }。`,
  tooFew: "有响应的成员不够法定人数。",
  tooFewAnswers: (answering, needed, voters) => `${voters} 个中有 ${answering} 个，需要 ${needed} 个。`,

  roles: {
    leader: "领导者",
    follower: "跟随者",
    learner: "学习者",
    candidate: "候选者",
    preCandidate: "预候选者",
    silent: "没有响应",
    needsLogin: "需要登录",
    asking: "正在查询",
    notAsked: "未查询",
    unstarted: "未启动",
    unlisted: "不在成员列表中",
  },
  release: ({ etcd, flotilla }) => (flotilla === null ? `etcd ${etcd}` : `Flotilla ${flotilla}`),
  askedEvery: "每 0.5 秒查询一次",
  live: "实时报告全部状态",
  silentFor: (seconds) => `${figure(seconds)} 秒没有响应`,

  slowDisks: (names, ms, limitMs) =>
    `${names.join("、")} 落盘太慢：P99 达到约 ${ms} 毫秒，etcd 建议低于 ${limitMs} 毫秒。`,
  measureDisk: "测量你的磁盘",
  words: {
    asking: ["正在查询。", "收到第一个响应后，就能画出集群。"],
    awaited: ["正在查询。", "还有成员尚未响应。"],
    nobody: ["没有成员响应。", "页面会继续查询。只要有一个成员响应，就显示集群。"],
    refused: ["这个页面被拒绝了。", "成员有响应，但需要加一个参数才会接受这个页面。"],
    login: ["需要登录。", "成员有响应，但登录之后才能查看。"],
    harm: (members, { leaseCount, watchCount, hasFailures }) => [
      `使用 ${members.join("、")} 的程序出了问题。`,
      [
        leaseCount > 0 && `${leaseCount} 个租约丢了。`,
        watchCount > 0 && `${watchCount} 个监听落后了。`,
        hasFailures && "有请求失败。",
      ].filter(Boolean).join(""),
    ],
    noMajority: "达不到法定人数。",
    noQuorum: (absent, { needed, voters }) => [
      "达不到法定人数。",
      `${absent.join("、")} 没有响应，其余成员凑不够 ${needed} 票（共 ${voters} 票），无法提交写入。`,
    ],
    noLeader: ["现在没有领导者。", "成员有响应，但都不是领导者。写入会等待。"],
    changing: ["领导者正在更替。", "各成员的响应还不一致。"],
    silentLeader: (
      leader,
      term,
    ) => [`${leader} 没有响应。`, `它在任期 ${term} 当选，现在已停止，或者从这里连不上。`],
    whole: (leader, term, answering, count) => [
      `${leader} 是任期 ${term} 的领导者。`,
      count === 1
        ? "它是唯一的成员，响应正常。"
        : answering < count
        ? `${count} 个成员中有 ${answering} 个响应。`
        : `${count} 个成员都有响应。`,
    ],
    apart: (leader, term, apart) => [
      `${leader} 是任期 ${term} 的领导者。`,
      `${apart.join("、")} 虽然响应本页面，却没有跟随它。`,
    ],
    stalled: (leader, term, stalled) => [
      `${leader} 是任期 ${term} 的领导者。`,
      `${stalled.join("、")} 已经落后，而且没有在追赶。`,
    ],
    catchingUp: (leader, term, lagging) => [
      `${leader} 是任期 ${term} 的领导者。`,
      lagging.map(({ member, applied, committed }) =>
        `${member} 正在追赶日志（${applied}/${committed} 条）。`
      ).join(""),
    ],
    partly: (leader, term, silent) => [
      `${leader} 是任期 ${term} 的领导者。`,
      `${silent.join("、")} 没有响应：已停止，或者从这里无法到达。`,
    ],
  },
  duties: adviceZh,
  messageRate: (count, what) => `${what} ${count}/秒`,
  counted: {
    vote: "投票请求",
    preVote: "预投票",
    snapshot: "快照",
    append: "追加",
    heartbeat: "心跳",
    readIndex: "读取",
    propose: "提案",
  },
  log: {
    notDrawn: "没有画出的内容",
    upTo: (index) => `≤ ${figure(index)}`,
    applied: (index) => `已应用到 ${figure(index)}，etcd 不提供条目内容`,
    appliedShort: (index) => `已应用到 ${figure(index)}`,
    more: "还有吗？未报告",
    lastAnswer: (seconds, applied, term) =>
      `最后一次响应在 ${figure(seconds)} 秒前：已应用到 ${figure(applied)}，任期 ${term}`,
    neverAnswered: "还没有响应",
    notAsked: "未查询",
    unstarted: "已加入成员列表，还没有启动",
    reports: (name) => `${name} 报告：任期、领导者、已应用索引、修订版本、数据库大小、成员、告警。`,
    never: "etcd 不报告计时器、投票、消息、日志条目、客户端和磁盘内容，所以这里不画。",
    untraced:
      "启动 Flotilla 成员时加上 `--experimental-flotilla-trace`，就还能看到计时器、投票、消息、日志条目和客户端。",
  },

  present: { notes: "当前情况：", panel: "此面板显示的是当前状态，而不是画面中的那一刻。" },
  panes: {
    label: "显示什么",
    logOrKeys: "日志或键",
    log: "日志",
    keys: "键",
    members: "成员",
    duties: "待处理",
  },
  from: "读自",
  whoeverLeads: (name) => (name === "" ? "当前领导者" : `领导者 ${name}`),
  readFrom: (revision) => `修订版本 ${figure(revision)}`,
  keys: {
    prefix: "以此开头的键",
    head: { key: "键", value: "值", revision: "修订版本", lease: "租约" },
    shown: (
      shown,
      count,
    ) => (shown === count ? `${figure(count)} 个键` : `${figure(count)} 个键中的 ${figure(shown)} 个`),
    none: "这里没有键。",
    live: "一有变化就会显示。",
    notLive: "监听断开了，正在重新打开。",
    version: (version) => `第 ${figure(version)} 版`,
    changes: (changes) =>
      changes === 0
        ? "连接以来没有变化。它写于哪个任期，没有报告。"
        : `连接以来变化了 ${figure(changes)} 次。`,
    deleted: "已删除",
    ended: { expired: "租约已过期", revoked: "租约已撤销", unknown: "租约已不存在" },
    keepsLease: (id) => `保存时会保留它的租约 ${id}`,
    name: "键",
    value: "值",
    editor: "键编辑器",
    newKey: "新建键",
    get: "读取",
    save: "保存",
    delete: "删除",
    close: "关闭编辑器",
    warning: "保存和删除会修改真实的集群。",
    indented: "缩进只为方便阅读，保存时仍是一行。",
    byte: (example) => `${example} 表示一个字节。`,
    outcomes: {
      waiting: () => "正在等待响应。",
      needKey: () => "请先写出键。",
      notSent: () => "请求没有发出：没有成员响应，或者需要登录。",
      notJson: () => "没有保存：原来的值是 JSON，这段文本不是。",
      missing: (key) => `没有键 ${key}。`,
      deleted: (key) => `已删除 ${key}。`,
      saved: (key, revision) => `已保存 ${key}，修订版本 ${figure(revision)}。`,
      got: (key, revision) => `${key} 自修订版本 ${figure(revision)} 起没有变化。`,
    },
    conflict: {
      put: (why) => `你输入的内容没有保存。${why}`,
      delete: (why) => `没有删除任何内容。${why}`,
      changed: (revision) => `这个键已在修订版本 ${figure(revision)} 被改为：`,
      exists: (revision) => `这个键已经存在。自修订版本 ${figure(revision)} 起，它的值是：`,
      gone: "这个键已被删除。",
      goneWithLease: "这个键已不存在。如果不带租约重新创建，它就永远不会过期。",
      present: "当前的值",
    },
    anyway: { put: "覆盖它", delete: "仍然删除" },
    takePresent: "改为编辑这个值",
    createAgain: "重新创建",
    saveAsTyped: "按原样保存",
  },
  leases: {
    left: (left, granted) => `剩 ${figure(left)}/${figure(granted)} 秒`,
    answer: (id, age) => `租约 ${id}，${figure(age)} 秒前的报告`,
    keys: (count) => `${figure(count)} 个键`,
    count: (count) => `${figure(count)} 个租约`,
    keyless: "没有键的租约",
    notReported: "未报告",
  },
  members: {
    term: "任期",
    index: "已提交索引",
    applied: "已应用索引",
    revision: "修订版本",
    db: "数据库",
    dbValue: (total, used) => (used === null ? total : `${total}，其中 ${used} 在用`),
    health: "状态",
    healthy: "正常",
    unhealthy: "异常",
    notReported: "未报告",
    quota: "配额",
    quotaValue: (quota, percent) => `${quota}，已用 ${percent}%`,
    answerTime: "响应时间",
    syncTime: "磁盘落盘",
    ms: (value) => `${value < 10 ? value.toFixed(1) : value.toFixed(0)} 毫秒`,
    mayStop: "现在可以停掉它吗？",
    remove: "移除",
    promote: "提升",
    removeAsk: (name) => `真的要把 ${name} 从你的集群移除吗？`,
    wipeAsk: (name) => `真的要清空 ${name} 的磁盘吗？`,
    deletesData: "这会停止这个真实的成员并删除它的数据，无法撤销。",
    wipeYes: "清空",
    removeYes: "移除",
    keep: "保留",
    add: "添加成员",
    peerUrl: "它的 peer 地址",
    asLearner: "作为学习者",
    addDo: "添加",
    added: (id) => `成员 ${id} 已在成员列表里。现在用 --initial-cluster-state existing 启动它。`,
    addedLearner: (id) =>
      `学习者 ${id} 已在成员列表里。现在用 --initial-cluster-state existing 启动它；追上进度后再提升。`,
    removed: (name) => `${name} 已从成员列表移除。`,
    promoted: (name) => `${name} 从现在起有投票权。`,
    needUrl: "请写出新成员将使用的 peer 地址，例如 http://127.0.0.1:42380。",
    machine: "要让成员崩溃、暂停或重启，请到它的机器上操作：客户端端口不提供这些。",
  },
  refused: (name, says) => `${name} 拒绝：${says}`,
};
