// What `cluster start` prints about its cluster, in Chinese.

import { FLOTILLA } from "#core/base/command_name.ts";
import type { CLUSTER_SENTENCES } from "./start_sentences.ts";

export const ETCD_LINE_ZH = "要有一行直接启动 etcd，并且在回环地址上有 HTTP 客户端地址";

export const CLUSTER_SENTENCES_ZH: typeof CLUSTER_SENTENCES = {
  startsMembers: (logs) => `正在启动成员。日志写入 ${logs}`,
  startsWith: (flags) => `正在启动成员，参数是 ${flags}`,
  viewAt: (url) => `实时视图：${url}`,
  hasStopped: (data) => `集群已停止。${data && `数据在 ${data} 里。`}`,

  noEtcdFound: () => `在这个 Procfile 里没有找到 etcd，所以 cluster run 只能控制它的进程：${ETCD_LINE_ZH}。`,
  isReady: () => "集群已就绪。按 Ctrl-C 停止。",
  atSite: (site) => `站点 ${site}`,
  alarmIsOn: (alarm) =>
    `存在 ${alarm} 告警：排除原因并运行 ${FLOTILLA} ctl alarm disarm 之前，写入都会失败。`,
  staysDown: (name, run) =>
    `${name} 的数据已丢失，不会启动。要替换它，请先运行 ${run} remove ${name}，再执行 add。`,
  flagsRow: (flags) => `启动参数：${flags}`,
  logsRow: (logs) => `成员日志：${logs}    （加上 --raw-logs 则在这里显示）`,
  writeRow: (command) => `写入键值：${command}`,
  breakRow: (command) => `注入故障：${command}`,
  otherFaultsRow: (verbs) => `          （还有 ${verbs.replaceAll(", ", "、")}）`,
  watchRow: (url) => `观察集群：${url}`,
  otherViewRow: () => "          （也可以在网页的实时视图里输入某个成员的地址）",

  started: (name) => `${name} 已启动。`,
  startedAsLearner: (name) => `${name} 已作为学习者启动。`,
  wentDown: (name) => `${name} 已停止。`,
  exited: (name, logLine) => `${name} 已退出。它的日志原文：${logLine}`,
  wasPaused: (name) => `${name} 已暂停。`,
  resumed: (name) => `${name} 已继续运行。`,
  promoted: (name) => `${name} 已晋升为投票成员。`,
  wasWiped: (name) => `${name} 的数据已丢失。`,
  leftCluster: (name) => `${name} 已被移出集群。`,
  becameLeader: (name) => `领导者是 ${name}。`,
  awaitsElection: () => "目前没有领导者，写入要等到选举结束。",
  oneWay: (near, far) => `从 ${near} 到 ${far} `,
  bothWays: (near, far) => `${near} 与 ${far} 之间`,
  routeCut: (route) => `${route}的网络已切断。`,
  routeHealed: (route) => `${route}的网络已恢复。`,
  routeDelayed: (ms, route) => `${route}的消息延迟 ${ms} ms。`,
  delayOver: (route) => `${route}的延迟已解除。`,
};
