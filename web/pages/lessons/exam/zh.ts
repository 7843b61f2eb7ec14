// 结业测验的中文文本，随页面一起加载；结构与 `en.ts` 相同。

import type { ExamStrings } from "./en.ts";

export const examZh: ExamStrings = {
  title: "没见过的集群，你能判断吗？",
  lede: (count) => `${count} 道题，都是新生成的。不限时间。`,
  making: "正在生成集群……",
  questionOf: (number, all) => `第 ${number} 题，共 ${all} 题`,
  rows: "每一行是一个成员的日志，写的是各条目的任期。",
  asPossible: "成员可能崩溃过，消息可能丢失过，但磁盘上的数据没有丢。",
  asFuture: "这是当前的状态：还没有领导者，所有连接都正常。",
  stopped: (names) => `${names} 已停止。`,
  possible: "这些日志可能同时出现吗？",
  lost: (index, term) => `带框的条目（第 ${index} 条，任期 ${term}）还会丢失吗？`,
  options: {
    possible: { yes: "可能", no: "不可能" },
    lost: { yes: "会", no: "不会" },
    lead: { yes: "能", no: "不能" },
    stop: { yes: "可以", no: "不可以" },
    read: { yes: "会", no: "不会" },
    linearizable: { yes: "是", no: "不是" },
    oneAtATime: { yes: "会", no: "不会" },
    joint: { yes: "能", no: "不能" },
    exactlyOnce: { yes: "会", no: "不会" },
    snapshot: { yes: "需要", no: "不需要" },
    preVote: { yes: "会", no: "不会" },
  },
  cases: {
    linearizable: {
      given: "x 起初是 0。每个横条从客户端发出请求开始，到收到响应结束。",
      question: "这段历史是线性一致的吗？",
      order: (steps) => `这个顺序解释得通：${steps.join("，")}。`,
    },
    oneAtATime: {
      given: (old, next) => `现有成员是 ${old}。不用联合共识，只用一个条目把列表改成 ${next}。`,
      question: "这次变更会不会让同一任期出现两个领导者？",
      split: (old, next) => `${old} 是旧列表的多数派，${next} 是新列表的多数派，两者没有共同成员。`,
      overlap: (old, next, all) =>
        `旧列表需要 ${old} 票，新列表需要 ${next} 票。可一共只有 ${all} 个成员，每个只有一票。`,
    },
    joint: {
      given: (old, next, votes) =>
        `正处于联合共识。旧列表是 ${old}，新列表是 ${next}。一个候选者得到了 ${votes} 的票（含它自己的）。`,
      question: "它能当选吗？",
      reason: (old, next) =>
        `两份列表都要过半。旧列表里它有 ${old.count} 票，需要 ${old.needed} 票；新列表里它有 ${next.count} 票，需要 ${next.needed} 票。`,
    },
    exactlyOnce: {
      given: ({ copies, snapshotIndex, hasTable }) =>
        `客户端重试过：同一编号的命令作为第 ${copies[0]} 条和第 ${
          copies[1]
        } 条都已提交。成员会跳过去重表里已有编号的命令。infra3 安装了截至第 ${snapshotIndex} 条的快照（${
          hasTable ? "包含" : "不含"
        }去重表），再应用之后的所有条目。`,
      question: "这条命令在 infra3 上会生效两次吗？",
      steps: {
        snapshot: (index) => `快照，到第 ${index} 条为止`,
        carriedOut: (index) => `→ 执行第 ${index} 条`,
        skipped: (index) => `→ 跳过第 ${index} 条`,
        effect: (count) => ["还没有生效", "已生效一次", "已生效两次"][count]!,
        known: "表里有它的编号",
        unknown: "表里没有它的编号",
      },
      forgotten: ({ copies }) =>
        `快照里有第 ${copies[0]} 条的效果，却没有它的编号，所以第 ${copies[1]} 条看起来是新命令。`,
      inTable: ({ copies }) => `快照的去重表里有第 ${copies[0]} 条的编号，所以第 ${copies[1]} 条会被跳过。`,
      bothInLog: ({ copies }) =>
        `两条都在快照之后。infra3 应用第 ${copies[0]} 条时记下编号，于是跳过第 ${copies[1]} 条。`,
    },
    snapshot: {
      given: ({ firstIndex, lastIndex }) =>
        `领导者有截至第 ${
          firstIndex - 1
        } 条的快照，日志从第 ${firstIndex} 条开始。一个跟随者回来了，它有前 ${lastIndex} 条，且都已提交。`,
      question: "这个跟随者需要快照吗？",
      gone: ({ lastIndex }) => `它接下来需要第 ${lastIndex + 1} 条，而领导者的日志里已经没有了。`,
      kept: ({ firstIndex, lastIndex }) =>
        `它只缺第 ${lastIndex + 1} 条及以后的，而领导者的日志从第 ${firstIndex} 条起都在。${
          lastIndex < firstIndex ? `追加时要核对的第 ${lastIndex} 条的任期，快照里记着。` : ""
        }`,
    },
    preVote: {
      given: ({ hasPreVote, term, timeouts }) =>
        `五个成员${
          hasPreVote ? "开启了" : "没有开启"
        }预投票，任期 ${term} 的领导者是 infra1。infra5 被隔离，计时器到期了 ${timeouts} 次，然后网络恢复。`,
      question: "infra1 会被迫退位吗？",
      stepsDown: ({ term, timeouts }) =>
        `没有预投票，infra5 的任期已经涨到 ${term + timeouts}。领导者见到更大的任期就退位。`,
      stays: ({ term }) =>
        `infra5 只是询问自己能否当选，没有得到多数同意。它的任期仍是 ${term}，回来后继续跟随 infra1。`,
    },
  },
  sizing: {
    never: "永远无法提交",
    spare: ({ voters, off, quorum }) => ({
      given: `集群有 ${voters} 个投票成员和 1 个学习者。其中 ${off} 个投票成员被直接关机，没有从集群中移除。`,
      question: "还能再坏几个投票成员，写入仍不中断？",
      reason: `法定人数仍是 ${voters} 票中的 ${quorum} 票，目前有 ${
        voters - off
      } 个投票成员在运行。学习者不计入。`,
    }),
    placement: (right) => ({
      given: "3+2 表示一个站点有三个投票成员，另一个站点有两个。",
      question: "哪种部署在任意一个站点宕机后仍能写入？",
      reason: `只有 ${right} 的每个站点都不到一半的票数。`,
    }),
    wait: ({ placement, nearMs, farMs, lost, other, left, quorum }) => ({
      given:
        `集群按 ${placement} 部署在站点 A、B、C，领导者在 A。A 到 B 往返 ${nearMs} ms，到 C 往返 ${farMs} ms。现在站点 ${lost} 宕机了。`,
      question: "一次写入在网络上要等多久？",
      reason: left < quorum
        ? `法定人数是 ${quorum}，只剩下 ${left} 票。`
        : `法定人数是 ${quorum}，站点 A 自己凑不够，领导者要等一次到站点 ${other} 的往返。`,
    }),
  },
  list: (names) => names.join("、"),
  sentence: (word) => `${word}。`,
  back: "回到上一题",
  result: (right, all) => `${all} 题答对 ${right} 题`,
  allRight: "没见过的集群，你也能判断了。",
  again: "这几课可以再看一看",
  lessonOf: (number) => `第 ${number} 课`,
  missed: (count) => `错 ${count} 题`,
  right: "正确",
  wrong: "错误",
  said: (answer) => `你答的是“${answer}”。`,
  show: "看看会怎样",
  rule: "看看是哪条规则",
  sameAgain: "重做这套题",
  another: "换一套题",
  seed: (seed) => `第 ${seed} 套。同一个编号，题目相同。`,
  toExam: "回到测验",
  isPossible: "可能。",
  isImpossible: (rule) => `不可能：${rule}。`,
  and: " 和 ",
  space: "",
};
