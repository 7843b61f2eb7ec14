// 操作的中文：成员菜单里的名称，以及操作发生后的一句话。

import { linkChanges } from "./action_amounts.ts";
import { abbreviate } from "../../base/abbreviate.ts";
import type { ActionVerb } from "../actions/action_rows.ts";
import type { LABELS_EN } from "./actions_en.ts";
import { PHRASE_BREAK as B, type Wording } from "./sentences.ts";

export const LABELS_ZH: typeof LABELS_EN = {
  crash: "崩溃",
  restart: "重启",
  pause: "暂停",
  resume: "恢复",
  isolate: "隔离",
  rejoin: "重新接入",
  elect: "发起选举",
  slowDisk: "磁盘变慢",
  soundDisk: "磁盘复原",
  slowNetwork: "网卡变慢",
  soundNetwork: "网卡复原",
  fillDisk: "写满磁盘",
  freeDisk: "腾出磁盘",
  rotDisk: "磁盘翻转一位",
  wipe: "清空磁盘",
  fastClock: "时钟加快一倍",
  soundClock: "时钟复原",
  transfer: "让它当领导者",
  promote: "给它投票权",
  remove: "移除",
};

type ActionSentence = (a: string, b: string, names: readonly string[]) => Wording;

const LINK_PHRASES = [
  (ms: number) => ms === 0 ? "延迟恢复正常" : `延迟${ms > 0 ? "增加" : "减少"} ${Math.abs(ms)} 毫秒`,
  (percent: number) => `丢包 ${percent}%`,
  (percent: number) => `重复 ${percent}% 的消息`,
  (kilobytes: number) => `限速 ${kilobytes} kB/s`,
];

const ACTION_SENTENCES: Readonly<Record<ActionVerb, ActionSentence>> = {
  crash: (a) => [`${a} 崩溃了。`, `${B}内存丢失，${B}磁盘还在。`],
  restart: (a) => [`${a} 重新启动，`, `${B}正在读取磁盘。`],
  force: (a) => [`${a} 被强制重建为单成员集群。`, `${B}它只保留${B}自己确知已提交的条目。`],
  restoreSnapshot: (a) => [`${a} 已从快照恢复为新集群。`, `${B}它只有${B}快照里的写入。`],
  pause: (a) => [`${a} 已暂停。`, `${B}它不接收消息，也不发送消息。`],
  resume: (a) => [`${a} 继续运行，`, `${B}并处理积压的消息。`],
  elect: (a) => [`${a} 的选举计时器${B}立刻到期。`, `${B}它请求投票。`],
  transfer: (a) => [`${a} 将成为领导者。`, `${B}领导者请求它立即发起选举。`],
  slowDisk: (a, ms) => ms === "0" ? `${a} 的磁盘恢复正常。` : `${a} 的磁盘${B}每次写入${B}多花 ${ms} 毫秒。`,
  slowNetwork: (a, ms) =>
    ms === "0"
      ? `${a} 的网卡恢复了原来的速度。`
      : [`${a} 的网卡变慢了。`, `${B}它发出的消息晚到 ${ms} 毫秒，${B}收到的消息不受影响。`],
  fillDisk: (a) => [`${a} 的磁盘满了。`, `${B}下一次写入会失败，它会停下。`],
  freeDisk: (a) => `${a} 的磁盘又有空间了。`,
  tightenDisk: (a) => [`${a} 的磁盘快满了。`, `${B}日志还写得下，快照写不下。`],
  corruptDisk: (a) => [`${a} 的磁盘上有一位翻转了。`, `${B}下次读取磁盘时，校验和会发现它。`],
  wipe: (a) => [`${a} 的磁盘被清空。`, `${B}投票记录已丢失，${B}必须更换成员。`],
  restoreDisk: (a) => `${a} 换回了原来的磁盘。`,
  clock: (a, percent) =>
    percent === "100" ? `${a} 的时钟恢复正常。` : `${a} 的时钟${B}以平常 ${percent}% 的速度运行。`,
  leap: (a, ms) => `${a} 的时钟向前跳了 ${ms} 毫秒。`,
  timing: (_a, _b, names) => `${timingInChinese(names).join(`，${B}`)}。`,
  pin: (a, b) => `${a} 的选举计时器${B}设为 ${b} 个 tick。`,
  alignTimers: () => ["选举计时器已对齐。", `${B}它们的超时时间相同。`],
  spreadTimers: (a) => ["选举计时器已错开。", `${B}${a} 的最先到期。`],
  add: (a) => `请求集群添加 ${a}。`,
  "add learner": (a) => `请求集群把 ${a} 添加为学习者。`,
  join: (a) => [`${a} 在空磁盘上启动，`, `${B}从领导者接收日志。`],
  voters: (_a, _b, names) => ["请求变更有投票权的成员", `：${B}${names.join("、")}。`],
  promote: (a) => `请求集群给学习者 ${a} 投票权。`,
  remove: (a) => `请求集群移除 ${a}。`,
  cut: (a, b) => [`${a} 与 ${b} 之间的${B}连接被切断。`, `${B}消息无法通过。`],
  "cut one way": (a, b) => [`${b} 收不到 ${a} 的消息。`, `${B}${a} 仍能收到 ${b} 的消息。`],
  mend: (a, b) => `${a} 与 ${b} 之间的${B}连接已恢复。`,
  "mend one way": (a, b) => `${b} 又能收到 ${a} 的消息。`,
  partition: () => ["网络已分区。", `${B}只有同组成员能互相通信。`],
  heal: () => ["所有连接都已恢复。", `${B}所有成员都能互相通信。`],
  link: (a, b, names) => {
    const changes = linkChanges(names.slice(2), LINK_PHRASES).join("，");
    return `${a} 与 ${b} 之间的连接${B}${changes || "恢复正常"}。`;
  },
  failSite: (a) => [`站点 ${a} 宕机了。`, `${B}成员全部崩溃，${B}磁盘还在。`],
  recoverSite: (a) => [`站点 ${a} 恢复了。`, `${B}成员正在读取磁盘。`],
  cutSites: (a, b) => `站点 ${a} 与 ${b} 之间的${B}链路被切断。`,
  healSites: (a, b) => `站点 ${a} 与 ${b} 之间的${B}链路已恢复。`,
  move: (a, b) => [`${a} 搬到了站点 ${b}。`, `${B}真实集群要先移除成员，${B}再重新添加。`],
  roundTrip: (a, b, names) => `站点 ${a} 与 ${b} 之间的${B}往返时延改为 ${names[2]} 毫秒。`,
  "hold message": (a, b) => `${a} 发给 ${b} 的一条消息${B}被扣住了。`,
  "drop message": (a, b) => `${a} 发给 ${b} 的一条消息丢了。`,
  "duplicate message": (a, b) => `${a} 发给 ${b} 的一条消息${B}送到了两次。`,
  "deliver message": (a, b) => `${a} 发给 ${b} 的一条消息${B}立刻送到。`,
  put: (a) => `客户端写入 ${a}。`,
  del: (a) => [`客户端删除 ${a}。`, `${B}这也是一条日志条目。`],
  get: (a) => `客户端读取 ${a}。`,
  load: () => "负载生成器开始发送请求。",
  pauseClock: (why) => why === "hidden" ? "页面在后台，时钟停住。" : "页面跟不上，时钟停住。",
  resumeClock: () => "时钟继续走。",
};

export function timingInChinese(amounts: readonly string[]): readonly string[] {
  const [roundTrip, heartbeat, min, max, loss] = amounts;
  return [
    roundTrip && `往返时延设为 ${roundTrip} 毫秒`,
    heartbeat && `心跳间隔设为 ${heartbeat} 毫秒`,
    min && (min === max ? `选举超时全部设为 ${min} 毫秒` : `选举超时设为 ${min}–${max} 毫秒`),
    loss && `丢包率设为 ${loss}%`,
  ].flatMap((setting) => setting || []);
}

export function actionInChinese(verb: ActionVerb, names: readonly string[]): Wording {
  const [a = "?", b = "?"] = names.map((name) => abbreviate(name));
  return ACTION_SENTENCES[verb](a, b, names);
}
