// “能启动吗？”的中文文字。形状与 `en.ts` 相同。

import { LIMITS } from "#core/teaching/setup/cannot_tell.ts";
import type { CheckStrings } from "./en.ts";

const LIMIT_TEXTS: Readonly<Record<string, string>> = {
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

export const checkZh: CheckStrings = {
  paste: "粘贴每台机器的配置。",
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
  verdict: {
    forms: (count, name) =>
      count === 1 ? `能：${name} 组成单成员集群。` : `能：${count} 个成员组成一个集群。`,
    partly: (names, _, failures) => `只有一部分能：${names} 组成集群，但 ${failures.join("，")}。`,
    split: (count) => `不能：它们会组成 ${count} 个互不相干的集群。`,
    none: (failures) => `不能：${failures.join("，")}。`,
    unknown: (why) => `无法判断：${why}`,
    exit: (names) => `${names} 启动失败`,
    wait: (names) => `${names} 一直等不到多数派`,
  },
  doubts: {
    nothing: () => "没有找到 etcd 的参数。",
    limit: (limit) => `文本超出了上限（${LIMIT_TEXTS[limit]}）。`,
    variable: (name) => `这里没有定义 \`${name}\`。`,
    syntax: (what) => what === "\\" ? "标出的行可能缺少反斜杠，或反斜杠后有空格。" : "标出的行有语法错误。",
    unread: () => "标出的行可能影响结果，而这项检查读不懂它。",
    placeholder: (text) => `\`${text}\` 像是占位符。`,
    file: (path) => `还需要 \`${path}\`，文本里没有。`,
    pairing: () => "看不出哪条命令读取哪个文件。",
    comment: (name) => `systemd 和 shell 对 \`${name}\` 的解析不同，请把 unit 文件也贴上。`,
    image: (image) => `结果取决于镜像 \`${image}\` 如何启动 etcd。`,
    release: (release) => `文本提到 etcd ${release}，请选择一个版本来检查。`,
    setting: (flag) => `这项检查不涵盖 \`${flag}\` 的这种用法。`,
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
    cut: () => "命令到这里就结束了，etcd 收不到下面的参数。除最后一行外，每行末尾都要有反斜杠。",
    container: ({ name, value, other }) =>
      `端口 ${value} 已被 ${other} 占用，Docker 无法再为 ${name} 映射它。`,
    unknownFlag: ({ flag, other }) => `etcd ${other} 没有 \`--${flag}\` 这个参数。`,
    noValue: ({ flag }) => `\`--${flag}\` 缺少值。`,
    strayWord: ({ value }) =>
      value.trim() === ""
        ? "反斜杠后面有空格，命令在这一行就结束了。"
        : /^[A-Z]\w+=/.test(value)
        ? `反斜杠把 \`${value}\` 接进了命令。`
        : /^(true|false)$/.test(value)
        ? `开关参数的值要写在等号后面，否则 \`${value}\` 就成了多余的词。`
        : `这里应该是参数，etcd 却读到了 \`${value}\`。`,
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
    foreignAddress: ({ name, value }) => `${name} 监听 \`${value}\`，但它所在的机器或容器没有这个地址。`,
    sameName: ({ value }) => `这是 ${value} 的配置的副本。每个成员都要有自己的名字和地址。`,
    portInUse: ({ name, value, other }) =>
      name === other
        ? `${name} 重复监听 \`${value}\`。`
        : `${name} 和 ${other} 都监听 \`${value}\`，后启动的会退出。`,
    badList: ({ value }) => `\`${value}\` 的格式不对，应形如 \`etcd0=http://10.0.1.10:2380\`。`,
    nameNotListed: ({ value, other }) =>
      other.trim() === value
        ? `列表里 \`${value}\` 旁边有空格，空格成了名字的一部分。`
        : `这个成员名叫 \`${value}\`，${
          other ? `但 \`initial-cluster\` 里它的地址属于 \`${other}\`` : "但 `initial-cluster` 里没有它"
        }。` +
          (value.includes("#")
            ? "systemd 会把行尾的注释当作值的一部分。"
            : /^\{\w+\}$/.test(value)
            ? "变量前少了美元符号。"
            : ""),
    urlNotListed: ({ name, value, other }) =>
      `${name} 公布的地址是 \`${other}\`，\`initial-cluster\` 里写的却是 \`${value}\`。`,
    urlTwice: ({ value }) => `\`initial-cluster\` 把 \`${value}\` 分给了两个成员。`,
    sharedData: ({ name, value, other }) => `${name} 和 ${other} 共用数据目录 \`${value}\`，应各用一个。`,
    noCluster: () => "`existing` 表示加入运行中的集群，但现在还没有集群。首批成员应使用 `new`。",
    joinList: ({ name }) =>
      `${name} 的列表必须正好是集群现有成员加上它自己，即 \`member add\` 输出的那一行。`,
    noList: ({ name }) => `${name} 没有设置 \`initial-cluster\`，会自己单独组成集群。`,
    notExisting: ({ name }) => `${name} 是后来添加的成员，\`initial-cluster-state\` 应设为 \`existing\`。`,
    token: ({ name, value, other }) =>
      other
        ? `${name} 的令牌是 \`${value}\`，其他成员的是 \`${other}\`。`
        : "各成员的令牌不同，请改成同一个。",
    list: ({ name, other }) =>
      other
        ? `${name} 的 \`initial-cluster\` 与其他成员不同，算出的集群 ID 也就不同。`
        : "各成员的列表不同，请使用同一个 `initial-cluster`。",
    loopbackUrl: ({ name, value }) => `${name} 公布的是 \`${value}\`，其他成员连这个地址只会连到自己。`,
    notListening: ({ name, value, other }) =>
      `其他成员通过 \`${value}\` 连接 ${name}，它监听的却是 \`${other}\`。`,
    notPublished: ({ name, value }) =>
      `其他成员通过宿主机的 ${value} 端口连接 ${name}，但容器没有映射这个端口。`,
    noRoute: ({ name, value }) => `通过 \`${value}\` 连不到 ${name} 的容器，请检查它的网络、名字和地址。`,
  },
  lookalike: (character) => `文本里的 \`${character}\` 不是 ASCII 字符，只是看起来像。`,
  line: (number) => `第 ${number} 行`,
  warning: (number) => `警告：第 ${number} 行`,
  alsoLines: (numbers) => `相关的行：${numbers}`,
  emptyData: "运行过的成员会记住原来的集群。请给它换一个空的数据目录，并保留旧目录。",
  correct: "应用修正",
  corrected: "已修正。",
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
    firewall: "防火墙已放行",
    addresses: "每台机器都拥有它公布的地址",
    oneMachine: "没有独立地址的成员在同一台机器上",
    names: "主机名解析到对应的机器",
    certificates: "证书存在且有效",
    discovery: "发现令牌未用过，名额正好是这些成员",
    absent: "缺少配置的成员没有运行",
    rules: "这个版本的启动规则与 3.5 相同",
  },
};
