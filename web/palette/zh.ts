// The texts of the list of everything, in Chinese.

import { extraLabels } from "../extras.ts";
import type { PaletteStrings } from "./en.ts";

export const paletteZh: PaletteStrings = {
  title: "查找",
  ask: "搜索：问题、报错或操作",
  loading: "正在加载…",
  none: (question) => `这里没有叫“${question}”的东西。`,
  kinds: {
    verb: "操作",
    view: "查看",
    setting: "设置",
    page: "页面",
    lesson: "课程",
    essay: "集群规模指南",
    incident: "故障演练",
    moment: "经典场景",
    word: "名词",
    flag: "启动参数",
  },
  pages: {
    playground: "实验台",
    learn: "课程：全部课程",
    lab: "集群规模计算器：容错、速度和容量",
    attach: "实时视图：连接正在运行的集群",
    gallery: "Raft 错误实现：拿掉一条规则",
    moments: "经典场景",
    possible: "这可能发生吗？考试题",
    setup: "真实集群：运行与搭建",
    snapshot: "打开 etcd 的快照",
    table: "容错表：1 到 9 个成员",
    glossary: "Raft 与 etcd 术语表",
    ...extraLabels("zh", "result"),
  },
  keywords: {
    playground: "浏览器 可视化 动画",
    election: "选主 选举过程 选举原理 候选者 投票 平票 随机超时",
    commit: "选举限制 日志落后",
    prevote: "任期增加 分区恢复",
    lab: "容量规划 估算 内存 磁盘大小 容错表 时延 机房 可用区 推荐方案 修改可用性 在线率 99.9",
    setup: "安装 部署",
    "your-turn": "练习 习题 动手设计",
    "meet-the-crew": "入门 简介 写请求转发",
    "real-thing": "伪集群 伪分布式 单机集群 单机部署 本地集群",
    "static-start": "静态配置 静态发现 静态启动 参数说明",
    discovery: "动态发现 服务发现 自发现 DNS发现",
    membership: "扩容 缩容 扩缩容 添加节点 新增节点 删除节点 移除节点 运行时重配置",
    "moving-members": "节点迁移",
    proxy: "网关 反向代理",
    "exactly-once": "重试 幂等",
  },
  contents: {
    playground:
      "在浏览器里观察 Raft 集群：选举、复制、崩溃和网络分区的动画演示。每个成员是一个 Web Worker，数据存在 IndexedDB 里。",
    lab:
      "计算和规划集群规模：三个还是五个成员、站点、数据库大小、配额、超时、内存、CPU 和磁盘空间，适用于自己的负载、Kubernetes 或 Patroni。",
    setup:
      "在本机通过 TCP 启动一个或三个成员，使用 etcdctl，打开实时视图。为自己的机器生成启动参数、配置、systemd unit 文件、TLS 证书和生产环境文件。",
  },
  size: (size) => `新的集群：${size} 个成员`,
  undo: "撤销上一次操作",
  align: "对齐所有计时器",
  spread: "错开计时器",
  bringBack: "恢复所有成员",
  pace: "自动速度",
  timing: "时间参数：设置心跳间隔、选举超时、往返时延和丢包率",
  realTime: "真实速度：和 etcd 一样快",
  keys: "↑ ↓ 选择 · Enter 执行 · Esc 关闭",
};
