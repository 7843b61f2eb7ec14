// 配置页的文字，随该页一起加载。形状与 `en.ts` 相同。

import { SUPPORT_ZH } from "#core/etcd/setup/support.ts";
import type { SetupStrings } from "./en.ts";
import { FLOTILLA } from "#core/base/command_name.ts";

export const setupZh: SetupStrings = {
  title: "运行真实集群",
  sections: {
    quick: { title: "在本机运行", note: "几条命令即可上手" },
    machines: { title: "在自己的机器上", note: "生成每台机器的文件" },
    view: { title: "实时视图", note: "观察正在运行的集群" },
    check: { title: "能启动吗？", note: "检查你现有的配置" },
  },
  checkFiles: "能启动吗？",
  quick: {
    one: {
      title: "启动一个成员",
      text: "它在 2379 端口提供 etcd 的 API，并给出接下来可以尝试的命令。",
    },
    three: {
      title: "再加入两个成员",
      text: "另开两个终端，各运行一次。新成员先复制日志，再获得投票权。",
    },
    designed: {
      title: "启动方案单里的集群",
      text: "它在本机运行全部成员，使用方案单里的参数，并模拟站点之间的时延。",
    },
    write: {
      title: "写入一个键",
      text: "另开一个终端运行。`ctl` 的命令与 etcdctl 相同，用 `get hello` 可以读回这个键。",
    },
    view: {
      title: "在实时视图里观察",
      text: "然后在那里隔离领导者，或按 Ctrl+C 停掉它，看其他成员选出新的领导者。",
    },
    withDeno: (before) => `${before}装有 Deno 2.9 或更新版本时，也可以运行 \`deno task member\`。`,
    otherwise: (flotilla) => `\`${flotilla} cluster start\` 可以在一个终端里运行整个集群。已经有 etcd 了？`,
    attach: "连接已在运行的集群",
  },
  deploy: "部署到自己的机器上",
  subtitle: "填写下表，即可得到每台机器的命令。同样的参数，既能启动 Flotilla，也能启动 etcd。",
  votersOnly: "这些文件只启动投票成员。学习者要等集群运行后才能加入。",
  load: { full: "这个集群装不下你的负载。", tight: "这个集群只能勉强装下你的负载。" },
  far: (names, areEndpoints) =>
    `按你在“集群规模”里的描述，${names.join("、")} 离其他成员很远：${
      areEndpoints
        ? "脚本不会把领导权交给远端成员。"
        : "客户端的端点不含远端成员，领导者落到那里时会触发告警。"
    }`,
  addLearner: "怎样添加成员",
  settings: {
    title: "参数",
    release: "etcd 版本",
    endOfLife: (release) => `${release}（已停止维护）`,
    support: SUPPORT_ZH,
    general: "每个成员都会带上这些参数。",
    advised: "每个成员都会带上这些参数，它们是根据你描述的集群算出的。",
    change: "按你的负载调整",
  },
  quorum: (needed, size) => `${size} 个成员，法定人数为 ${needed}。`,
  survives: (placement) =>
    /^\d$/.test(placement) ? "这个规模能容忍哪些故障？" : `${placement} 能容忍哪些故障？`,
  tolerates: (lost) => (lost === 0 ? "不能容忍故障。" : `可容忍 ${lost} 个故障。`),
  filledFrom: "内容来自",
  ownForm: "你自己的表单",
  tutorials: {
    local: "单机三节点",
    tenNet: "三台机器，10.0.1.x",
    virtual: "三台虚拟机，192.168.10.x",
    service: "三个系统服务，172.31.x",
  },

  members: "成员",
  sizeUnit: () => " 个成员，",
  canFail: (count) => `容错 ${count}`,

  find: "怎样找到彼此",
  methods: { static: "固定列表", discovery: "发现服务", dns: "DNS" },
  methodNotes: {
    static: (size) =>
      size === 1
        ? "启动时只需要它自己的名字和 peer 地址，不需要别的服务。"
        : `每个成员启动时都有全部 ${size} 个名字和 peer 地址，不需要别的服务。`,
    discovery: (size) => `发现服务用一个令牌收集 ${size} 个 peer 地址。一个令牌只能用于一个集群。`,
    dns: () => "成员从 SRV 记录里读出彼此的 peer 地址。启动之前记录就要存在。",
  },
  token: "令牌",
  clusterId: "集群 ID 是",
  noClusterId: "还有问题，集群 ID 未定",
  discoveryUrl: "服务地址和令牌",
  discoveryHow: (size) =>
    `先运行 ${FLOTILLA} discovery start，再用 curl 'http://127.0.0.1:8087/new?size=${size}' 领取令牌`,
  domain: "域名",

  program: "启动的程序",
  programs: { etcd: "etcd", flotilla: "Flotilla" },
  encryption: "连接",
  withoutTls: "不加密",
  withTls: "TLS",
  certificateDir: "证书目录",
  dataDir: "数据目录",

  machines: "机器",
  columns: {
    site: "站点",
    name: "名字",
    peer: "peer 地址（成员间通信）",
    client: "客户端地址",
    id: "将得到的 ID",
  },
  field: (column, place) => `${column}，第 ${place} 台`,
  noId: "还不能确定",
  idByToken: "由令牌决定",
  use: (host) => `改用 ${host}`,

  start: (size) => `在实验台试用 ${size} 个成员`,
  startNote: "在浏览器中启动同样规模的集群，使用默认设置。",
  ask: "这会替换标签页里现有的集群。",
  startOver: "启动",
  keep: "保留现有的",

  kinds: {
    certificates: "证书",
    commands: "命令",
    units: "systemd unit 文件",
    procfile: "Procfile",
    records: "SRV 记录",
    checks: "启动之后",
    kubernetes: "Kubernetes",
    review: "生产环境",
  },
  kindNotes: {
    certificates: "在任意一台机器上运行一次。它会建一个开发用的证书机构，再给每个成员和客户端各发一张证书。",
    commands: "每台机器上运行自己那一条。",
    units: "放到各自机器的 /etc/systemd/system/etcd.service，再执行 systemctl enable --now etcd。",
    procfile: `全部成员在一台机器上：goreman -f Procfile start，或 ${FLOTILLA} cluster start。`,
    records: "加到这个域名的区域文件里。",
    checks: "是不是一个集群，有没有响应？",
    kubernetes:
      "让 Kubernetes 把数据存进这个集群：一份用于 kubeadm init --config，一份用于自己启动的 API server。",
    review: "长期运行的集群所需的全部文件，可直接提交评审。每个文件都写明了为什么需要它、不用它会怎样。",
  },
  review: {
    included: "包含",
    parts: {
      sandbox: "沙箱",
      emptyData: "无数据不启动",
      compaction: "自动压缩",
      quota: "配额",
      corruption: "数据损坏检查",
      renewal: "证书续期",
      snapshots: "快照与试恢复",
      defragmentation: "碎片整理",
      repair: "重新加入与恢复",
      metrics: "监控指标",
      alerts: "告警规则",
      dashboard: "仪表盘",
    },
    file: "文件",
    previous: "上一个文件",
    next: "下一个文件",
    places: {
      here: "在你自己的机器上",
      all: "在每个成员的机器上",
      machines: "在对应的一台机器上",
      monitoring: "给 Prometheus 和 Grafana",
    },
    plain: "能连上这些端口，就能修改全部数据。连接没有加密。",
    obstacles: {
      program: "这些文件用于 etcd 本身。Flotilla 用于学习和测试。",
      method: "这些文件需要固定列表。从快照恢复时要列出每个成员。",
      mistake: "还不能生成文件。请先改正表单里的警告和端口。",
      sharedHost: "这些文件要求每个成员独占一台机器。请各用一个地址。",
      mixedSchemes: "这些文件要求所有地址都用 TLS，或者都不用。表单里两种都有。",
      words: "有名字、主机名或令牌不能写进这些文件。请用字母、数字、点和连字符；名字和令牌最多 60 个字符。",
      folders:
        "有目录不能写进这些文件。请用彼此独立、不含空格的绝对路径，例如 /var/lib/etcd；不要放在 /home、/root、/run、/tmp 或 /var/tmp 下。",
    },
    useTls: "改用 TLS",
    useEtcd: "改用 etcd",
    useList: "改用固定列表",
    save: (files) => `保存全部 ${files} 个文件（.tar）`,
    copy: "复制此文件",
    saved: "已保存。用 tar -xf etcd-setup.tar 解压。",
  },
  output: "文件",
  all: "全部",
  on: (host) => `# 在 ${host} 上`,
  copy: "复制",
  copied: "已复制。",
  byHand: "浏览器不让页面复制，请手动选中文字。",
  save: (files) => (files === 1 ? "保存文件" : `保存 ${files} 个文件`),
  saved: (files) => `已保存 ${files} 个文件。`,
  link: "复制链接",
  underlined: "下划线：警告所指的地方。",
};
