// 页面的全部中文。现在时；先成员，再原因，后结果；数字用阿拉伯数字。词汇表：领导者、跟随者、候选者、预候选者、任期、
// 法定人数、成员、学习者、日志、日志条目、提交、退位、网络分区。英文词只在第一次出现时放在括号里。
// tests/web/text/chinese_terms_test.ts 列出不再使用的词。

import { extraLabels } from "../extras.ts";
import { CHINESE } from "#core/cluster/sentences/sentences_zh.ts";
import { eventText } from "./event_text.ts";
import { offlineZh } from "../offline/zh.ts";
import { runsZh } from "../watch/text/runs_zh.ts";
import type { DrawnRole } from "#core/cluster/frame/reading.ts";
import type { Strings } from "./en.ts";
import { list, quorum, quorumHolders, situation, wait } from "../watch/text/situation_zh.ts";
import { phrased } from "#core/base/reason.ts";
import { REASONS_ZH } from "./reasons_zh.ts";
import { watchZh } from "../watch/text/watch_zh.ts";
import { stageZh } from "../watch/parts/stage/zh.ts";
import { actionsZh } from "../watch/parts/actions/zh.ts";
import { logZh } from "../watch/drawings/log/zh.ts";
import { inspectorZh } from "../watch/parts/inspector/zh.ts";
import { drawersZh } from "../watch/parts/drawers/zh.ts";
import { playerZh } from "../watch/parts/playback/zh.ts";
import { introZh } from "../watch/parts/intro/zh.ts";

const roles: Record<DrawnRole, string> = {
  leader: "领导者",
  follower: "跟随者",
  candidate: "候选者",
  "pre-candidate": "预候选者",
  learner: "学习者",
  stopped: "已停止",
  paused: "已暂停",
};

export const zh: Strings = {
  htmlLang: "zh-Hans",
  title: "Flotilla：标签页里的 Raft 集群",
  ...eventText(CHINESE),
  situation,
  quorum,
  quorumHolders,
  wait,
  roles,
  quorumShort: (needed, size) => `法定人数 ${needed} / ${size}`,
  termWord: (number) => `任期 ${number}`,
  about: (whom, what) => `${whom}：${what}`,
  pair: (one, other) => `${one}，${other}`,
  list,

  nav: {
    label: "页面",
    skip: "跳过导航",
    main: { playground: "实验台", lab: "集群规模", setup: "真实集群", learn: "课程" },
    runReal: "运行真实集群",
    unknown: (address) => `没有 ${address} 这个地址，已改为打开本页。`,
    unknownLanguage: "地址指定了别的语言。Flotilla 只支持 lang=en 和 lang=zh。",
    more: "更多",
    extras: "附加功能",
    pages: {
      playground: "实验台",
      run: "实验台",
      learn: "全部课程",
      moments: "经典场景",
      possible: "这可能发生吗？",
      gallery: "Raft 错误实现",
      setup: "搭建集群",
      attach: "实时视图",
      lab: "集群规模",
      snapshot: "打开快照",
      glossary: "术语表",
      ...extraLabels("zh", "title"),
    },
    about: {
      moments: "回放选票被瓜分、图 8 等场景",
      gallery: "少了一条规则会出什么错",
      possible: "检查一组日志是否可能出现",
      glossary: "Raft 和 etcd 的术语",
      snapshot: "浏览 etcd 备份里的键",
      ...extraLabels("zh", "about"),
    },
    source: "源代码",
    manual: "手册",
    notLoaded: "这一部分没能加载。可能是网络断了，也可能是网站已经更新。",
    reload: "刷新页面",
  },

  questions: {
    lost: "它还会丢失吗？",
    lead: "能当下任领导者吗？",
    stop: "现在可以停掉它吗？",
  },
  top: {
    members: () => "个成员",
    fewer: "移除一个成员",
    more: "添加一个成员",
    remove: (name) => `移除 ${name}`,
    sites: "重新开始，或把成员部署到多个站点",
    refused: {
      add: "集群拒绝了：能确认连通的投票成员，不够扩容后的法定人数。",
      remove: "集群拒绝了：移除这个成员后，能确认连通的投票成员不够法定人数。",
    },
    notChanged: (why) => `这次变更没有得到确认（${why}）。`,
    startOverAsk: (size) => `新建 ${size} 个成员的集群？`,
    afterStartOver: {
      canUndo: "它会取代现有集群，按“撤销”可以找回。",
      kept: "它会取代这一个，你自己的集群不受影响。",
      gone: "它会取代现有集群，无法找回。",
    },
    clocks: { teaching: "教学时钟", etcd: "etcd 的时钟" },
    rulesAsk: (rules) => `按“${rules}”新建集群？`,
    startOver: "重新开始",
    keep: "保留现有的",
    rules: "规则",
    rulesAndClock: (rules, clock) => `${rules}，${clock}`,
    rulesNames: { etcd: "etcd 规则", textbook: "教科书 Raft", paper: "Raft 论文插图" },
    rulesTitle: {
      etcd: "与 etcd 一样，开启 PreVote 和 CheckQuorum",
      textbook: "没有 PreVote 和 CheckQuorum。与论文不同，旧任期的请求不会得到响应",
      paper: "与论文插图一致：新领导者在客户端写入之前什么都不写",
    },
    language: "语言",
    theme: { auto: "主题：跟随系统", light: "主题：浅色", dark: "主题：深色" },
    help: "按键与帮助",
    find: "查找操作、页面或名词",
    menu: "菜单",
  },

  reason: (reason) => phrased(reason, REASONS_ZH),
  ...stageZh,
  ...actionsZh,
  ...logZh,
  ...inspectorZh,
  ...drawersZh,
  ...playerZh,
  ...introZh,
  phone: {
    tabs: { lesson: "课程", stage: "舞台", log: "日志", member: "成员", keys: "键值", time: "时间" },
    bringBack: (name) => `让 ${name} 回来`,
    waiting: "还没有领导者",
    touch: "点一个成员或一条连接，查看可用的操作。圈住几个成员，可以一起操作。",
  },

  simulated: (problem) =>
    `这个集群是模拟的，刷新页面后不会保留：${
      {
        otherTab: "另一个标签页正在运行你保存的集群。",
        noWorkers: "浏览器不支持 Web Worker。",
        noIndexedDb: "浏览器禁用了存储（IndexedDB），隐私窗口常常如此。",
        noBroadcastChannel: "浏览器不支持 BroadcastChannel。",
        plainHttp: "只有通过 https 或 localhost 访问，浏览器才允许运行真实成员，普通 http 不行。",
        storageSilent: "浏览器的存储没有响应。请关闭本站的其他标签页，然后重新加载。",
        noLocks: "浏览器不支持 Web Locks。",
        quota: "浏览器分给本站的存储空间已满。",
      }[problem]
    }`,

  hosting: {
    disksDeleted: "浏览器删除了本站的数据，其中包括各成员的磁盘。现在是一个全新的空集群。",
    otherTabClosed: "另一个标签页已不再运行你保存的集群。这里的集群仍是模拟的，不会保存。",
    takeOver: "打开保存的集群",
  },

  error: {
    notDrawn: "Flotilla 出错，这个面板无法显示。",
    title: "集群无法在这里运行。",
    unknown: (message) => `Flotilla 出错：${message}`,
    again: "再试一次",
    memberStopped: (name, why) => `${name} 没有运行：${why}`,
    dismiss: "知道了",
  },

  offline: offlineZh,
  runs: runsZh,
  watch: watchZh,
};
