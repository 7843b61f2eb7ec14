// 报告末尾的告警：中文。

import { isInTime } from "../alerts.ts";
import type { ALERTS_EN } from "./alerts_en.ts";

const seconds = (ms: number) => `${Math.round(Math.abs(ms) / 1_000)} 秒`;

export const ALERTS_ZH: typeof ALERTS_EN = {
  head: "能发现它的告警",
  about: {
    down: "Prometheus 抓取不到的成员数。每少一个成员，集群可容忍的故障就少一个。",
    few: "成员数。不到三个时，任何一个故障都会让集群停摆。",
    leaders: "领导者的个数。持续出现两个，就是有两个集群。",
    leaderless: "是否每个成员都有领导者。选举只需要片刻。",
    quota: "最大的数据库用掉了配额的几成。",
    fsync: "日志落盘最慢要多少秒。etcd 要求低于 0.01。",
    revision: "当前修订版本减去一分钟前为止的最高值。只有恢复才会让它变成负数。",
    defrag: "正在做碎片整理的成员数。etcd 从 3.5 起提供这个指标。",
    disk: "最满的那块磁盘的使用率，来自 node exporter。",
    memory: "最大的 etcd 进程占机器内存的比例。",
    certificate: "最早到期的证书还剩多少天。etcd 不提供这个指标，由定时任务读取证书文件。",
    hashes: "同一修订版本下，etcdctl endpoint hashkv 有几种不同的结果。etcd 不提供这个指标，由快照任务上报。",
    backup: "最新备份里的键数与集群键数之比。由快照任务上报，文件读不出来就报 0。",
  },
  outcome: {
    notMeasured: () => "这次演练没有采集这个指标，页面里的演练会采集。",
    silent: ({ worst }) => `这次演练中它不会触发：最接近阈值时是 ${worst}。`,
    fires: ({ atMs, forMinutes, value, earlyMs, isFromStart, worstBefore }, clock) => {
      if (isFromStart) return `演练开始之前它的条件就已成立，值为 ${value}。`;
      const firesMs = atMs + 60_000 * forMinutes;
      const crossing = `这次演练中，指标在 ${clock(atMs)} 越过阈值，值为 ${value}，` +
        (earlyMs > 0
          ? `比故障开始早 ${seconds(earlyMs)}。故障开始时已达到 ${worstBefore}。`
          : `比故障开始晚 ${seconds(earlyMs)}。`);
      const firing = forMinutes === 0 ? "规则立即触发" : `如果持续下去，规则会在 ${clock(firesMs)} 触发`;
      const use = isInTime({ earlyMs, forMinutes }) ? "，来得及预警。" : "：在这里来不及预警，但能指出原因。";
      return crossing + firing + use;
    },
  },
  legend: "虚线：阈值。圆点：条件开始成立。竖线：故障开始。",
  note:
    "这条规则就在“真实集群”页为生产环境生成的文件里。这里每秒采集一次；Prometheus 还会再晚一个抓取间隔，由定时任务上报的指标则更晚。",
};
