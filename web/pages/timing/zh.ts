// The texts of the hundred crashes in Chinese.

import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { CRASH_COUNT } from "#core/teaching/timing/experiment.ts";
import { PARAMETERS } from "#core/teaching/timing/experiment_address.ts";
import { duration } from "#web/watch/text/account/storm_zh.ts";
import type { CrashesStrings } from "./en.ts";

const time = (ms: number) => Number.isFinite(ms) ? duration(ms).trim() : "没有领导者";
const orMore = (ms: number) => Number.isFinite(ms) ? `至少 ${time(ms)}` : time(ms);

export const crashesZh: CrashesStrings = {
  title: `领导者崩溃 ${CRASH_COUNT} 次`,
  progress: (count) => `已崩溃 ${count} 次，共 ${CRASH_COUNT} 次……`,
  headline: (medianMs, slowTenthMs) =>
    `${time(medianMs)}选出新领导者（中位数）。最慢的一成：${orMore(slowTenthMs)}。`,
  noLeader: (count, limitMs) => `${CRASH_COUNT} 次里有 ${count} 次过了 ${limitMs / 1000} 秒仍没有领导者。`,
  moreTerms: (count) => `${CRASH_COUNT} 次崩溃里有 ${count} 次用了不止一个任期。`,
  stalling: "正在让领导者卡顿……",
  stall: (ms) =>
    ms === null
      ? "即使没有卡顿，领导者也未必保得住。"
      : Number.isFinite(ms)
      ? `领导者卡顿 ${time(ms)}以内不会引发选举。`
      : "领导者卡顿多久都不会引发选举。",
  whyASecond: "慢磁盘和繁忙的机器都会让领导者卡顿，所以 etcd 默认的选举超时长达 1 秒。",
  noQuorum: "这个集群少了领导者就凑不够法定人数。",

  sentence: (words) => `${words}。`,
  setting: (name, value) => `${name}：${value}`,
  names: {
    timeouts: "选举超时",
    n: "成员数",
    rules: "规则",
    rtt: "往返时延",
    heartbeat: "心跳间隔",
    loss: "丢包率",
    disk: "写盘耗时",
    drift: "时钟漂移",
    preset: "预设",
    seed: "随机种子",
    v: "行为版本",
  },
  ms: (amount) => `${amount} 毫秒`,
  size: (counts, learnerCount) => learnerCount === 0 ? counts : `${counts}（${learnerCount} 个不投票）`,
  rules: { etcd: "etcd", textbook: "教科书", paper: "论文", literal: "严格按论文" },
  withoutRule: (key) => `（去掉 ${key}）`,
  presets: { teaching: "较短的超时", etcd: "etcd" },

  moreTermsKey: "次不止一个任期",
  noLeaderKey: "次没有领导者",
  stallKey: "可卡顿",
  stallFigure: (ms) => ms === null ? time(0) : Number.isFinite(ms) ? time(ms) : "任意久",
  median: "中位数",
  slowTenth: "最慢的一成",
  time,
  orMore,
  axis: "时间（毫秒）",
  later: "更久",
  hint: "每个点是一次崩溃。点击一个点，或使用方向键。",
  keys: "左右方向键按耗时逐个选择。End 键选中最慢的一次，Enter 键播放。",
  crash: (number, failover) =>
    `第 ${number} 次：${
      failover === null ? "没有领导者" : `${time(failover.ms)}，${failover.termCount} 个任期`
    }`,
  play: "在实验台播放",
  playSlowest: "播放最慢的一次",
  playBrief: "播放",
  previous: "上一次崩溃",
  next: "下一次崩溃",

  settings: "设置",
  stop: "停止",
  copy: { copy: "复制链接", copied: "已复制", byHand: "请从地址栏复制。" },
  backToCluster: "回到集群",
  backToCrashes: `回到 ${CRASH_COUNT} 次崩溃`,
  neverLed: "第一任领导者始终没有选出，所以没有领导者可以崩溃。",
  steppedDown: (leaderlessMs) => `这从崩溃算起；从此前的退位算起是${duration(leaderlessMs)}。`,
  cutShort: "在那之前不变式已被破坏，播放到此为止。",

  faults: {
    unknownName: `没有这项设置。可用的设置有 ${PARAMETERS.join("、")}。`,
    repeated: "这项设置出现了两次。要比较多个值，请用逗号分隔。",
    tooMany: "最多可以比较三个值。",
    otherLength: (count) => `请给出一个值，或者和另一个列表一样给出 ${count} 个。`,
  },
  expected: {
    n: "请给出成员数（如 5）或分布（如 2+2+1）。",
    rules: "规则可以是 etcd、textbook、paper 或 literal。",
    without: "请给出“Raft 错误实现”里一条规则的名字，如 randomTimeouts。",
    preset: "预设可以是 teaching 或 etcd。",
    timeouts: "请给出以毫秒为单位的范围，如 150-300。",
    heartbeat: "请给出毫秒数，如 60。",
    rtt: "请给出毫秒数，如 24。有多个站点时，只能给出站点之间的时延，如 A-B=2。",
    loss: "请给出百分数，如 10。",
    seed: "请给出不超过九位的整数。",
    v: `这个版本支持行为版本 1 到 ${BEHAVIOUR}，更高的需要更新 Flotilla。`,
    result: "请给出其中一个结果的序号，从 1 开始。",
    crash: `请给出 1 到 ${CRASH_COUNT} 之间的数。`,
  },
};
