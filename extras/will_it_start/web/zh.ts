// “能启动吗？”的中文文字。形状与 `en.ts` 相同。

import { LIMITS } from "../core/cannot_tell.ts";
import type { CheckStrings } from "./en.ts";

const LIMIT_TEXTS: Readonly<Record<string, string>> = {
  log: `连同日志共 ${LIMITS.log} 个字符`,
  characters: `${LIMITS.characters} 个字符`,
  lines: `${LIMITS.lines} 行`,
  line: `每行 ${LIMITS.line} 个字符`,
  nesting: `${LIMITS.nesting} 层嵌套`,
  aliases: `${LIMITS.aliases} 个 YAML 别名`,
  expansion: `展开后 ${LIMITS.expansion} 个字符`,
  members: `${LIMITS.members} 个成员`,
};

const TYPES: Readonly<Record<string, string>> = {
  text: " `new` 或 `existing`",
  urls: "带端口、不带路径的 URL，例如 `http://10.0.1.10:2380`",
  boolean: " `true` 或 `false`",
  bool: "不带引号的 `true` 或 `false`",
  unsigned: "整数",
  integer: "整数",
  number: "不带引号和单位的数字",
  duration: "时长，例如 `5s`",
  string: "一个字符串，数字要加引号",
  list: "列表",
};

const FORMS: Readonly<Record<string, string>> = {
  Kubernetes: " Kubernetes 清单",
  Ansible: " Ansible playbook",
  "cloud-init": " cloud-init 文件",
  Dockerfile: " Dockerfile",
  JSON: " JSON",
  template: " Ansible、Helm 等模板，请粘贴它们生成的文件",
};

const BLANKS: Readonly<Record<string, string>> = {
  " ": "空格",
  "#": "空格和注释",
  "\\t": "制表符",
  "\\u00a0": "不换行空格",
  "\\u3000": "全角空格",
};

const REFUSED = "有一项设置被 etcd 拒绝";
const UNLISTED = "它的名字不在列表里";
const UNREACHABLE = "其他成员连不上它";

const summaries: CheckStrings["summaries"] = {
  spacedBackslash: "反斜杠后的空格截断了命令",
  cut: "命令提前结束了",
  container: "Docker 无法映射它的端口",
  notYaml: "文件不是合法的 YAML",
  unknownFlag: "有未知的参数",
  noValue: REFUSED,
  strayWord: "命令里有多余的词",
  badValue: REFUSED,
  fileType: REFUSED,
  setTwice: "同一项设置既是参数又是环境变量",
  bindName: "不能监听主机名",
  twoMethods: REFUSED,
  timeouts: "超时设置被 etcd 拒绝",
  noClientUrl: "没有公布客户端地址",
  noCertificate: "没有证书",
  bareVariable: "没有证书",
  badPort: "端口大于 65535",
  foreignAddress: "监听了不属于自己的地址",
  sameName: "它是另一个成员的副本",
  portInUse: "端口已被占用",
  badList: "etcd 无法解析它的列表",
  nameCommentedOut: UNLISTED,
  noName: UNLISTED,
  nameNotListed: UNLISTED,
  defaultList: "既没有名字，也没有列表",
  urlNotListed: "列表里写的是另一个地址",
  urlTwice: "列表里有重复的地址",
  walDir: "日志目录会覆盖数据",
  sharedData: "数据目录已被占用",
  noCluster: "磁盘为空时，找不到可加入的集群",
  joinsEarly: "在其他成员就绪前启动，就找不到可加入的集群",
  joinList: "它的列表与集群不符",
  noList: "会自己单独组成集群",
  notExisting: "会新建集群，而不是加入",
  token: "令牌与其他成员不同",
  misplacedPeer: "列表里另一个成员的地址写错了",
  list: "列表与其他成员不同",
  loopbackUrl: UNREACHABLE,
  notListening: UNREACHABLE,
  notPublished: UNREACHABLE,
  unservedUrl: "没有监听自己公布的某个地址",
  noRoute: UNREACHABLE,
  lostFlags: "命令提前结束了",
};

const clues: CheckStrings["clues"] = {
  otherCluster: {
    title: "日志显示集群 ID 不一致。",
    advice:
      "成员会一直沿用首次启动时的集群 ID，之后改配置也没用。请排查旧数据：停掉 ID 不同的成员，给它换一个空的数据目录，并保留旧目录。",
  },
  bootstrapped: {
    title: "日志显示有成员丢失了数据。",
    advice:
      "集群见过这个成员，但它的数据目录现在是空的。请用原来的目录启动。如果目录已丢失，先移除该成员再重新添加，并以 `existing` 状态启动。",
  },
  removed: {
    title: "日志显示有成员已被移除。",
    advice: "它不能带着旧数据回来。请重新添加它，换一个空的数据目录，并以 `existing` 状态启动。",
  },
  wrongMembers: {
    title: "日志显示列表与运行中的集群不符。",
    advice: "先运行 `etcdctl member add`，再用它输出的列表启动新成员。",
  },
  noCluster: {
    title: "日志显示有成员没有数据，也找不到可加入的集群。",
    advice: "如果它运行过，请检查它的数据目录；否则请先启动有数据的成员。",
  },
  restarted: {
    title: "日志显示有成员已有数据。",
    advice: "它会沿用首次启动时的集群。用 `etcdctl member list` 可以查看是哪个集群。",
  },
  permission: {
    title: "日志显示 etcd 无权打开某个文件。",
    advice: "请确认运行 etcd 的用户拥有数据目录，并且能读取证书。",
  },
  portTaken: {
    title: "日志显示端口已被占用。",
    advice: "占用它的往往是安装软件包时自动启动的 etcd。用 `ss -ltnp` 可以查到是哪个进程。",
  },
  noAddress: {
    title: "日志显示机器上没有要监听的地址。",
    advice: "请监听 `ip address` 列出的地址。云主机的公网地址通常只能公布，不能监听。",
  },
  certificate: {
    title: "日志显示 TLS 握手失败。",
    advice: "请确认双方都使用 https、信任同一个 CA，且每张证书都有效并包含该成员的地址。",
  },
  noName: {
    title: "日志显示有主机名无法解析。",
    advice: "每台机器都必须能通过 DNS 或 `/etc/hosts` 解析所有成员的主机名。",
  },
  blocked: {
    title: "日志显示有机器连不上。",
    advice: "请确认它已开机，且防火墙没有拦截标出那一行里的端口。",
  },
  refused: {
    title: "日志显示连接被拒绝。",
    advice: "那个地址上没有程序监听，或者被防火墙拒绝了。对方成员启动之前这是正常现象，请查看它自己的日志。",
  },
};

const cutByOperator = (operator: string) =>
  `shell 读到 \`${operator}\` 就结束了命令，etcd 收不到后面的部分。地址之间要用逗号分隔。`;

export const checkZh: CheckStrings = {
  title: "能启动吗？",
  paste: "粘贴每台机器的配置。",
  separator: "用一行 --- 分隔两个文件。",
  private: "内容不会离开这个标签页。",
  placeholder: "shell 命令、ETCD_ 环境变量、YAML、systemd unit 文件、Procfile、docker run 或 Compose",
  clear: "清空",
  example: "试一个例子",
  examples: {
    token: "令牌不一致",
    name: "名字不在列表里",
    listen: "只监听 localhost",
    backslash: "多了一个反斜杠",
  },
  empty: "粘贴配置，看看 etcd 能否组成集群。",
  list: (items) => items.join("、"),
  bands: {
    unread: "未读取",
    shared: "一并读取",
    unnamed: "未命名",
    unclear: "不明确",
    several: (count) => `${count} 个成员`,
  },
  unnamed: (place, count) => count === 1 ? "该成员" : `第 ${place} 个成员`,
  members: "成员",
  results: {
    sound: "它自己的配置没有矛盾。",
    flawed: (summary) => `能启动，但${summary}。`,
    warned: (summary) => `即使能启动，也有问题：${summary}。`,
    ifEmpty: (summary) => `仅在磁盘为空时有问题：${summary}。`,
    exits: (summary) => `会退出：${summary}。`,
    repeatsName: "它和另一个成员重名",
    exitsIfEarly: "在其他成员就绪前启动会退出，之后启动则能加入。",
    unknown: "无法判断。",
    missing: "缺少配置。",
  },
  summaries,
  boundary: {
    ask:
      "下一个文件从哪一行开始？请用一行 --- 标出。如果这其实是同一个文件，请删掉重复的设置或夹在中间的文字。",
    mark: (line) => `从第 ${line} 行开始`,
  },
  goTo: (line) => `转到第 ${line} 行`,
  clues,
  next: {
    title: "如果仍然失败，请依次检查",
    data: "旧数据。数据目录里若已有 `member` 文件夹，etcd 会忽略列表、令牌和状态。",
    firewall: (ports) => `防火墙。每台机器都要能连上其他机器的 ${ports} 端口。`,
    certificates: "证书。每张证书都要包含该成员的地址。",
    log: "日志。把它粘贴到配置下面。",
  },
  evidence: {
    writing: "修正只改变写法。",
    otherFiles: "修正采用多数文件一致的值。",
    list: "修正采用列表里给这个成员的值。",
    ownAddress: "修正使用文本里给这个成员的地址。",
    ownName: "修正把列表里的名字改成这个成员自己的名字。",
    pattern: "两边都可能是笔误。修正采用符合其他成员规律的值，请核对。",
    eitherName: "从文本看不出哪个名字才是本意，两个都能用。修正采用列表里的名字。",
    ownEntries: "修正用各成员自己的名字和地址生成列表。",
    memberAdd: "修正依据的是文本里的 member add。",
  },
  listensMore: (urls) => `修正后 etcd 会监听 ${urls}，其他机器可以访问。`,
  onlyWhenEmpty: "只有成员在没有数据时启动，这才有影响。",
  unitMayName: "没有贴出的 unit 文件也可能提供名字，例如 Debian 的 unit 文件会使用主机名。",
  noCorrection: "文本里找不到可靠的值，因此不提供修正。",
  undecided: "从文本看不出哪一个是对的，因此不提供修正。请把错的那个在所有出现的地方都改掉。",
  ignored: (names, lines) => `etcd 会忽略 ${names}（第 ${lines} 行）。`,
  skipped: (lines) => `第 ${lines} 行不属于任何成员，这里假设不影响结果。`,
  verdict: {
    despiteLog: "如果磁盘是空的，这些配置本身能组成一个集群。",
    onlyRestart: "这些配置能重启已有的集群，但不能新建集群。",
    soundSoFar: (count, why) => `${count === 1 ? "这份" : "这几份"}配置没有问题。整个集群还无法判断：${why}`,
    forms: (count, name) =>
      count === 1 ? `能：${name} 组成单成员集群。` : `能：${count} 个成员组成一个集群。`,
    partly: (names, _, failures) => `只有一部分能：${names} 组成集群，但 ${failures.join("，")}。`,
    split: (count) => `不能：它们会组成 ${count} 个互不相干的集群。`,
    none: (failures) => `不能：${failures.join("，")}。`,
    unknown: (why) => `无法判断：${why}`,
    exit: (names) => `${names} 启动失败`,
    exitIfEarly: (names, count) =>
      `${names} 要等该集群就绪后再${count === 1 ? "启动，否则会退出" : "逐个启动，否则会失败"}`,
    wait: (names) => `${names} 一直等不到多数派`,
  },
  doubts: {
    nothing: () => "没有找到 etcd 的参数。",
    limit: (limit) => `文本超出了上限（${LIMIT_TEXTS[limit]}）。`,
    variable: (name) => `这里没有定义 \`${name}\`。`,
    syntax: () => "标出的行有语法错误。",
    backslash: () => "标出的行可能缺少反斜杠。",
    spacedBackslash: () => "反斜杠后的空格截断了命令，剩下的部分不一定能启动。",
    boundary: () => "看不出文件在哪里分界。",
    form: (form) => `这项检查不读取${FORMS[form]}。`,
    outside: (flag) => `标出的行设置了 \`${flag}\`。它不在任何成员的文件里，但可能属于某个成员。`,
    command: (program) => `标出的 \`${program}\` 命令可能改变某个成员。`,
    unit: () =>
      "这里没有设置 `ETCD_NAME`，但 Debian 的 unit 文件会把它设为主机名。请把 unit 文件也贴上，或写明名字。",
    data: (name) =>
      `日志显示${name ? ` ${name} ` : "至少有一个成员"}已有数据。有数据的成员会忽略列表、令牌和状态。`,
    defaultRoute: () =>
      "没有设置 `initial-advertise-peer-urls` 时，etcd 会公布默认路由的地址，而文本里没有这个地址。",
    unread: () => "标出的行可能影响结果，而这项检查读不懂它。",
    placeholder: (text) => `\`${text}\` 像是占位符。`,
    template: (text) => `\`${text}\` 的值要由模板填入。`,
    file: (path) => `还需要 \`${path}\`，文本里没有。`,
    pairing: () => "看不出哪条命令读取哪个文件。",
    comment: (name) => `systemd 和 shell 对 \`${name}\` 的解析不同，请把 unit 文件也贴上。`,
    inherited: (name) => `\`${name}\` 是为前面的成员导出的。如果这个成员在另一台机器上，就没有这个变量。`,
    image: (image) => `结果取决于镜像 \`${image}\` 如何启动 etcd。`,
    release: (release) => `文本提到 etcd ${release}，请选择一个版本来检查。`,
    setting: (flag) => `这项检查不涵盖 \`${flag}\` 的这种用法。`,
    port: (url) => `\`${url}\` 的端口大于 65535，无法连接。`,
    resolve: (name) => `结果取决于 \`${name}\` 解析到哪个地址。`,
    address: (host) => `结果取决于机器有哪些地址。只有网卡上有 \`${host}\`，etcd 才能监听它。`,
    certificates: (name) => `结果取决于 ${name} 的证书能否通过验证。`,
    discovery: (source) => `结果取决于 \`${source}\` 的响应。`,
    join: () => "有成员要加入运行中的集群，而文本看不出该集群的状态。",
    timing: (name) => `${name} 连不上部分成员，结果取决于谁当选。`,
    twice: (name) => `${name} 出现了两次，请只保留一份。`,
    machines: (name) => `结果取决于 ${name} 是否独占一台机器。`,
    missing: (names) => `缺少 ${names} 的配置。`,
  },
  faults: {
    spacedBackslash: ({ value }) => `反斜杠后面有${BLANKS[value] ?? "不可见字符"}，命令在这一行就结束了。`,
    cut: ({ value }) =>
      value
        ? cutByOperator(value)
        : "命令到这里就结束了，etcd 收不到下面的参数。除最后一行外，每行末尾都要有反斜杠，中间也不能夹注释。",
    container: ({ name, value, other }) =>
      `端口 ${value} 已被 ${other} 占用，Docker 无法再为 ${name} 映射它。`,
    notYaml: ({ value }) => `\`${value}\` 需要半角冒号，后面还要有空格，否则文件不是合法的 YAML。`,
    unknownFlag: ({ flag, other }) => `etcd ${other} 没有 \`--${flag}\` 这个参数。`,
    noValue: ({ flag }) => `\`--${flag}\` 缺少值。`,
    strayWord({ value }) {
      if (value.trim() === "") return "反斜杠让它后面的空格成了一个词，而这不是参数。";
      if (value === "=") return "`=` 两边的空格让这项配置变成了几个词，请去掉空格。";
      if (/^[A-Z]\w+=/.test(value)) return `反斜杠把 \`${value}\` 接进了命令。`;
      if (/^(true|false)$/.test(value)) {
        return `开关参数的值要写在等号后面，否则 \`${value}\` 就成了多余的词。`;
      }
      return `这里应该是参数，etcd 却读到了 \`${value}\`。`;
    },
    badValue: ({ flag, value, other }) => `\`${flag}\` 不能是 \`${value}\`，应为${TYPES[other]}。`,
    fileType: ({ flag, other }) => `在 YAML 文件里，\`${flag}\` 必须是${TYPES[other]}。`,
    setTwice: ({ flag, value }) =>
      `\`--${flag}\` 又通过 \`${value}\` 设置了一次。即使两者相同，etcd 也会拒绝启动。`,
    bindName: ({ flag, value }) => `\`${flag}\` 需要 IP 地址，而 \`${value}\` 是主机名。`,
    twoMethods: ({ flag, other }) => `\`${flag}\` 和 \`${other}\` 是两种查找成员的方式，只能保留一种。`,
    timeouts: ({ value, other }) =>
      `选举超时（${value} 毫秒）至少要是心跳间隔（${other} 毫秒）的 5 倍，且不超过 50 秒。`,
    noClientUrl: () => "设置了 `listen-client-urls`，就必须同时设置 `advertise-client-urls`。",
    noCertificate: ({ value, other }) =>
      `\`${value}\` 需要证书：请设置 \`${other}cert-file\` 和 \`${other}key-file\`，或 \`${other}auto-tls\`。在 YAML 里，它们要写在 \`transport-security\` 小节下。`,
    bareVariable: ({ value }) => `\`${value}\` 没有值，等于没有设置，https 端口因此没有证书。`,
    badPort: ({ value }) => `etcd 无法监听 \`${value}\`：端口最大是 65535。`,
    foreignAddress: ({ name, value }) => `${name} 监听 \`${value}\`，但它所在的机器或容器没有这个地址。`,
    sameName: ({ value }) => `这是 ${value} 的配置的副本。每个成员都要有自己的名字和地址。`,
    portInUse: ({ name, value, other }) =>
      name === other
        ? `${name} 重复监听 \`${value}\`。`
        : `${name} 和 ${other} 都监听 \`${value}\`，后启动的会退出。`,
    badList: ({ value }) => `\`${value}\` 的格式不对，应形如 \`etcd0=http://10.0.1.10:2380\`。`,
    nameNotListed({ value, other }) {
      if (other.trim() === value) return `列表里 \`${value}\` 旁边有空格，空格成了名字的一部分。`;
      const conflict = other ? `里它的地址属于 \`${other}\`` : "里没有它";
      const sentence = `这个成员名叫 \`${value}\`，但 \`initial-cluster\` ${conflict}。`;
      if (value.includes("#")) return `${sentence}systemd 会把行尾的注释当作值的一部分。`;
      return /^\{\w+\}$/.test(value) ? `${sentence}变量前少了美元符号。` : sentence;
    },
    nameCommentedOut: () => "名字被注释掉了，etcd 会把这个成员叫作 `default`，而列表里没有它。",
    noName: () => "这个成员没有名字，etcd 会把它叫作 `default`，而列表里没有它。",
    defaultList: ({ other }) =>
      `没有名字和列表时，etcd 认为这个成员在 \`localhost\`，它公布的却是 \`${other}\`。`,
    walDir: ({ value }) =>
      `etcd 创建日志时会清空 \`${value}\`，连自己的数据也一起删掉。\`wal-dir\` 需要单独的目录。`,
    lostFlags: ({ value }) => value ? cutByOperator(value) : "命令到这里就结束了，etcd 收不到下面的参数。",
    urlNotListed: ({ name, value, other }) =>
      `${name} 公布的地址是 \`${other}\`，\`initial-cluster\` 里${
        value ? `写的却是 \`${value}\`` : "却没有成员用这个地址"
      }。`,
    urlTwice: ({ value }) => `\`initial-cluster\` 把 \`${value}\` 分给了两个成员。`,
    sharedData: ({ name, value, other }) => `${name} 和 ${other} 共用数据目录 \`${value}\`，应各用一个。`,
    noCluster: () =>
      "`existing` 要求成员已有数据，或有运行中的集群可以加入。只要集群运行过，就不要改它，否则丢了数据的成员会用空的存储对外服务。",
    joinsEarly: ({ name }) =>
      `${name} 的状态是 \`existing\`，没有数据时，除非其他成员已在提供服务，否则它会退出。等它们就绪后再启动或重启它，它就能加入。只有集群从未运行过，才可以改成 \`new\`。`,
    joinList: ({ name }) =>
      `${name} 的列表必须正好是集群现有成员加上它自己，即 \`member add\` 输出的那一行。`,
    noList: ({ name }) => `${name} 没有设置 \`initial-cluster\`，会自己单独组成集群。`,
    notExisting: ({ name }) => `${name} 是后来添加的成员，\`initial-cluster-state\` 应设为 \`existing\`。`,
    token: ({ name, value, other }) =>
      other
        ? `${name} 的令牌是 \`${value}\`，其他成员的是 \`${other}\`。`
        : "各成员的令牌不同，请改成同一个。",
    misplacedPeer: ({ name, value, other }) =>
      `${name} 的 \`initial-cluster\` 里写的是 \`${value}\`，那个成员公布的却是 \`${other}\`。`,
    list: ({ name, other }) =>
      other
        ? `${name} 的 \`initial-cluster\` 与其他成员不同，算出的集群 ID 也就不同。`
        : "各成员的列表不同，请使用同一个 `initial-cluster`。",
    loopbackUrl: ({ name, value }) => `${name} 公布的是 \`${value}\`，其他成员连这个地址只会连到自己。`,
    notListening: ({ name, value, other }) =>
      `其他成员通过 \`${value}\` 连接 ${name}，它监听的却是 \`${other}\`。`,
    unservedUrl: ({ name, value, other }) =>
      `${name} 公布的是 \`${value}\`，监听的却是 \`${other}\`。只有经过代理、NAT 或端口映射转发才能连上。`,
    notPublished: ({ name, value }) =>
      `其他成员通过宿主机的 ${value} 端口连接 ${name}，但容器没有映射这个端口。`,
    noRoute: ({ name, value }) => `通过 \`${value}\` 连不到 ${name} 的容器，请检查它的网络、名字和地址。`,
  },
  repeatedName: (name) => `不止一个成员叫 \`${name}\`。每个成员都要有自己的名字。`,
  lookalike: (character) => `文本里的 \`${character}\` 不是 ASCII 字符，只是看起来像。`,
  line: (number) => `第 ${number} 行`,
  warning: (number) => `警告：第 ${number} 行`,
  alsoLines: (numbers) => `相关的行：${numbers}`,
  emptyData: "运行过的成员会记住原来的集群。请给它换一个空的数据目录，并保留旧目录。",
  correct: "应用修正",
  changes: (lines) => `会改动第 ${lines} 行。`,
  corrected: "已修正。",
  changed: (lines) => `已改动第 ${lines} 行。`,
  remains: {
    fault: "还有问题没有解决，见下文。",
    warning: "还有一条警告，见下文。",
    missing: "没有贴出的配置可能也要做同样的改动。",
    doubt: "可能还有别的问题，见上文。",
    name: "请确认这是你想要的名字。",
  },
  keepsData:
    "运行过的成员会沿用旧地址，请给它们换上空的数据目录，并保留旧目录。如果要继续使用这些数据，就改用 `etcdctl member update` 设置正确的地址，再用空目录、以 `existing` 状态启动没能加入的那个成员。",
  undo: "撤销",
  copyFile: "复制这个文件",
  copyAll: "复制修正后的文本",
  noFile: "缺少配置",
  log: "各成员的日志（节选）",
  release: "etcd 版本",
  named: (release) => `${release}（来自文本）`,
  usual: (release) => `${release}（文本未指明时）`,
  assumed: (items) => `以下是假设，未经检查：${items.join("；")}。`,
  assumptions: {
    data: "数据目录为空且可写",
    otherData: "日志显示的数据属于这个集群，其余数据目录为空",
    firewall: "防火墙已放行",
    addresses: "每台机器都拥有它公布的地址",
    oneMachine: "没有独立地址的成员在同一台机器上",
    names: "主机名解析到对应的机器",
    certificates: "证书存在且有效",
    discovery: "发现令牌未用过，名额正好是这些成员",
    absent: "缺少配置的成员没有运行",
    otherRelease: "各成员的结果按下面所选的版本得出",
    rules: "这个版本的启动规则与 3.5 相同",
  },
};
