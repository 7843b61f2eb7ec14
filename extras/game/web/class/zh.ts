// The texts of a class in Chinese.

import type { SafetyViolation } from "../../core/incident_recorder.ts";
import type { ClassStrings } from "./en.ts";

function harmed(harm: SafetyViolation, isOne = false): string {
  if (harm.kind === "broken") return "违反了保证";
  return harm.kind === "stale" ? "返回了旧值" : isOne ? `丢失了 ${harm.write}` : "丢失了已确认的写入";
}

const outcome = (harm: SafetyViolation | null): string =>
  harm === null ? "守住了所有保证" : harmed(harm, true);

export const classZh: ClassStrings = {
  title: "全班一起演 Raft",
  open: { title: "自由进行", lede: "计时器自行到期，客户端不断写入。故障由老师制造。" },
  link: {
    connecting: "正在连接课堂……",
    noClass: "本页显示由 flotilla class 启动的课堂。请运行该命令，再打开它打印的地址。",
    lost: "与 flotilla class 的连接断了，各集群暂停。如果命令已经结束，请重新运行并打开新的地址。",
    replaced: "这堂课现在显示在另一个窗口里。",
    takeOver: "在这里显示",
  },
  join: "用手机加入",
  joinHow: "扫描二维码，或打开网址并输入数字。",
  localOnly: "现在只有这台电脑能加入。要让手机加入，请运行 flotilla class --lan。",
  qr: "加入用的二维码。点击可全屏显示。",
  phones: (phoneCount, raftCount) =>
    `${phoneCount} 部手机${raftCount > 0 ? ` · Raft 扮演 ${raftCount} 个座位` : ""}`,
  planned: "本节课",
  more: "更多轮次",
  fullScreen: "全屏",
  cluster: (letter) => `集群 ${letter}`,
  headline: (harm, clusterCount, all) => `${all} 个集群中有 ${clusterCount} 个${harmed(harm)}。`,
  otherHarms: (clusterCount) => `另有 ${clusterCount} 个违反了别的保证。`,
  allKept: (all) => all === 1 ? "集群守住了所有保证。" : `${all} 个集群都守住了所有保证。`,
  answered: (done, all) => `${all} 人中 ${done} 人已作答。`,
  stopWaiting: "不再等待",
  startingPoint: (lede) => `开局：${lede}`,
  over: "本轮结束。",
  status: {
    lost: "丢失了写入",
    stale: "返回了旧值",
    broken: "违反了保证",
    thinking: (phoneCount) => `${phoneCount} 人在想`,
    leads: (name) => `${name} 领导`,
    electing: "选举中",
    noLeader: "没有领导者",
  },
  seat: { thinks: "正在想", answered: "已作答", raft: "Raft 扮演" },
  rounds: "选择轮次",
  cut: "左右分区",
  heal: "恢复网络",
  stopPhones: (phoneCount) => `停掉 ${phoneCount} 部手机`,
  stopLeaders: "停掉领导者",
  slow: "放慢网络",
  normal: "恢复速度",
  pause: "暂停并讨论",
  discuss: "讨论",
  again: "再来一遍",
  next: (title) => `下一轮：${title}`,

  talk: {
    none: "还没有已结束的问题。",
    had: (phoneCount) =>
      phoneCount === null ? "有成员遇到了这个问题：" : `${phoneCount} 部手机遇到了这个问题：`,
    of: (number, all) => `${number} / ${all}`,
    previous: "上一个问题",
    following: "下一个问题",
    said: (phoneCount, answer) => `${phoneCount} 人选“${answer}”`,
    few: "遇到这个问题的手机不足五部，所以不显示人数。",
    right: "正确",
    secondTime: (phoneCount) => `再问一次：${phoneCount} 人`,
    fewAgain: "再问一次：作答不足五人。",
    askAgain: "再问全班一次",
    closePoll: (done, all) => `结束：${all} 人中 ${done} 人已作答`,
    showNumbers: "显示人数",
    showAnswer: "显示后果",
    followed: (clusterCount, harm) => `${clusterCount} 个集群${outcome(harm)}。`,
    wouldFollow: (harm) => `我们用这个选择另跑了一个集群，它${outcome(harm)}。`,
    others: (clusterCount) => `另有 ${clusterCount} 个这样选的集群结果不同。`,
    soFar: "这是到目前为止的情况：本轮还没结束。",
    lucky: "这次侥幸没出事，但仍然不安全。",
    careful: "安全，但可能让客户端白等。",
    watch: (letter) => letter === null ? "看事情的经过" : `集群 ${letter} 的经过`,
    toDecision: "回到问题",
    back: "回到所有集群",
  },

  phone: {
    youAre: (name) => `你是 ${name}`,
    everyone: "全班作答",
    suppose: (name) => `假设你是 ${name}`,
    cannotKnow: (what) => `你无法知道：${what}。`,
    tooLate: "来不及的话，由正确的 Raft 替你作答。",
    sent: "已发送。其他人还在想。",
    lobby: "你已入座。",
    lobbyNote: "请保持本页打开、屏幕常亮。马上开始。",
    paused: "请看投影。",
    full: "座位都满了。",
    watch: (letter) => `先看集群 ${letter}。一有空位就轮到你。`,
    missed: (answer) => `Raft 替你选了“${answer}”。`,
    restarts: "倒计时结束后，你会重新启动。",
    idle: "Raft 正在替你扮演。",
    idleNote: "连续两个问题没有作答。",
    resume: "继续参加",
  },

  plan: {
    lede:
      "45 分钟，从第一次投票讲到图 8，最多 120 部手机。每部手机是五成员集群中的一个成员。学生不需要事先了解 Raft。",
    before: "课前准备",
    steps: [
      "自己先把各轮玩一遍，大约十分钟。",
      "到教室后，在连接投影的电脑上运行下面的命令。它会打开投影页面。",
      "先用一部手机试着加入。有些校园网会隔离设备：这时请开热点或自带路由器，再重新运行命令。",
    ],
    rehearse: "不加 --lan 时，只有这台电脑上的浏览器标签页能加入，用来排练已经足够。",
    minutes: (from, to) => `第 ${from}–${to} 分钟`,
    labels: { happens: "会发生什么", pause: "何时暂停", ask: "提问", answer: "参考答案" },
    play: "自己玩这一轮",
    print: "打印教案",
    opening: {
      title: "加入",
      text:
        "展示二维码，请大家保持屏幕常亮。只需说明：五台服务器保存同一份写入列表；领导者由选举产生，任期依次编号；已向客户端确认的写入绝不能丢失。",
    },
    parts: {
      "first-vote": {
        happens: "infra1 当选并写入 x=1。它停机后，infra2 在任期 2 当选。这一轮只选错一次还不会出事。",
        pause: "本轮结束时。翻到“5 票中你有 2 票”。",
        ask: "为什么是三票，而不是两票或全部五票？",
        answer: "任意两个三人组必有共同的成员，两人组则不一定。如果要五票，一个成员停机就会让全体停摆。",
      },
      "two-candidates": {
        happens:
          "infra1 和 infra5 在同一任期请求投票，只有 infra3 两边都能收到。它再投一票，就会出现两个领导者，x=1 随之丢失。",
        pause: "本轮结束时。翻到 infra3 收到的第二个请求。",
        ask: "两个候选者一样好。为什么 infra3 必须拒绝第二个？",
        answer: "挡住第二个多数的正是那个共同的成员，前提是它每个任期只投一票。",
      },
      "missing-write": {
        happens:
          "x=7 已确认，保存在 infra1、infra4 和 infra5 上。infra1 停机，没有 x=7 的 infra2 请求投票。infra4 或 infra5 只要有一个同意，x=7 就会丢失。",
        pause: "本轮结束时。先显示人数，让邻座讨论两分钟，再问全班一次，最后才显示后果。",
        ask: "你无法知道 x=7 是否已确认。怎样假设才安全？",
        answer:
          "假设它已确认。任意一个多数派里，都至少有一个成员存有这一条，这个成员的反对票让缺少它的日志无法当选。",
      },
      "confirm": {
        happens:
          "infra5 和 infra4 一起被隔开，x=7 只写到两块磁盘。另外三个成员选出 infra2。如果 infra5 提交了 x=7，它就会丢失。",
        pause: "本轮结束时。翻到“5 块磁盘中 2 块有 x=7”。",
        ask: "在 infra5 选择等待的集群里，x=7 同样被删掉了。为什么那里没有违反保证？",
        answer: "没有客户端被告知它已安全。保证从确认的那一刻才开始。",
      },
      "open": {
        happens: "等第一次写入完成。按“停掉领导者”，等新的领导者选出，再按“左右分区”。一分钟后恢复网络。",
        pause: "分区期间。",
        ask: "你这一侧还能确认写入的，请举手。谁那一侧有领导者，却确认不了？",
        answer: "只有三个成员都在运行的一侧才可以。少数一侧的领导者仍自认为是领导者，但什么也提交不了。",
      },
      "figure-8": {
        happens:
          "infra1 成为任期 3 的领导者，把任期 1 的 x=2 复制到第三块磁盘，然后停机。infra5 的最后一条是任期 2 的 x=3，它当选并覆盖了 x=2。",
        pause: "本轮结束时。翻到“5 块磁盘中 3 块有 x=2”，再问全班一次：这个问题只有 infra1 遇到过。",
        ask: "多数成员都有 x=2，投给 infra5 的每一票也都没错。怎样才能让 x=2 安全？",
        answer: "让多数成员在它后面再保存一个任期 3 的条目。这些日志就比 infra5 的新，infra5 便无法当选。",
      },
    },
    closing: {
      title: "收尾",
      text:
        "请每个人写下一条拒绝投票的理由。课后作业：玩完其余五轮，再到“自己写 Raft”里把同样的规则写成代码。",
    },
    notesTitle: "须知",
    notes: [
      "每一轮所有集群都从同一状态开始，差别只来自各自的选择。除自由进行外，谁的计时器到期由我们安排。",
      "每个问题有 20 秒作答时间。空座位、锁屏的手机和超时的问题由 Raft 代答，不计入人数。",
      "作答不足五人时不显示人数。班级较小时，可用“再问全班一次”把问题发给每部手机。",
      "你一制造故障，本轮的脚本就结束，各集群转入自由进行。",
    ],
  },
};
