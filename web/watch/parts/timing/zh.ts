// The texts of the Timing panel in Chinese.

import { duration } from "#web/watch/text/account/storm_zh.ts";
import type { TimingStrings } from "./en.ts";

const range = (min: number, max: number) => min === max ? `${min} 毫秒` : `${min} 到 ${max} 毫秒`;
const PARTS = { disks: "磁盘", clocks: "时钟", links: "链路" };

export const timingZh: TimingStrings = {
  space: "",
  close: "关闭时间参数",
  roundTrip: "往返时延",
  longestRoundTrip: "最长往返时延",
  setSites: "在站点中设置",
  heartbeat: "心跳间隔",
  timeout: "选举超时",
  timeoutEnds: ["最短选举超时", "最长选举超时"],
  to: "到",
  loss: "丢包率",
  lessLoss: "降低丢包率",
  moreLoss: "提高丢包率",
  units: { ms: "毫秒", "%": "%" },
  ms: (ms) => `${ms} 毫秒`,
  inUnit: (label, unit) => `${label}（${unit === "ms" ? "毫秒" : "百分比"}）`,
  refused: (typed, { min, max }, unit) =>
    `请输入 ${min} 到 ${max} ${unit}之间的数${typed.trim() && `，“${typed}”不行`}。`,
  rounded: (label, { typed, value, grain, unit }) =>
    `${label}以 ${grain} ${unit}为一档，所以“${typed}”已取为 ${value} ${unit}。`,
  nowEqual: "现在所有超时都相同。",

  presets: "预设",
  presetNames: { teaching: "较短的超时，便于观看。", etcd: "etcd 的超时。" },
  presetNote: ({ heartbeatMs, electionMs }, isNewCluster) =>
    `心跳 ${heartbeatMs} 毫秒，超时 ${range(...electionMs)}。${isNewCluster ? "需要新建集群。" : ""}`,
  reset: "恢复这个集群原来的值",

  start: (count) => `让领导者崩溃 ${count} 次`,
  fromHealthy: "每次都用一个健康的副本，不带当前的故障。",
  withReplaced: (parts) =>
    `每次都用一个健康的集群，${parts.map((part) => PARTS[part]).join("、")}采用预设的值，与当前的集群不同。`,
  quietMinute: ({ electionCount, leaderlessMs }) =>
    `没有崩溃的一分钟里：${electionCount} 次选举${
      leaderlessMs === 0 ? "" : `，有${duration(leaderlessMs)}没有领导者`
    }。`,
  lastResults: "查看上次的结果",

  etcd: {
    flags: "在 etcd 中：",
    tooFewHeartbeats: "etcd 不接受这组值：它的选举超时至少是心跳间隔的五倍。",
    otherSpread: "etcd 设不出这个范围：它总是等待一到两倍的选举超时。",
  },
};
