// The texts of "Be a member" in Chinese.

import type { BrokenInvariant } from "../core/incident_recorder.ts";
import { correctRuling, lastPosition, type Question } from "../core/question.ts";
import { type Seat, seatName } from "../core/scene.ts";
import type { PlayStrings, Wording } from "./en.ts";

const names = (seats: readonly Seat[]): string => seats.toSorted().map(seatName).join("、");
const withYou = (seats: readonly Seat[], own: Seat): string =>
  ["你", ...seats.filter((seat) => seat !== own).sort().map(seatName)].join("、");
const OTHER_LEADER = "其他成员是否已选出新的领导者";

function wording(question: Question): Wording {
  const { term, log, seat } = question;
  switch (question.kind) {
    case "vote": {
      const { votedFor } = question;
      const last = log.at(-1);
      return {
        title: `${seatName(question.from)} 请你在任期 ${term} 投票给它。`,
        facts: [
          votedFor === null
            ? `在任期 ${term}，你还没有投过票。`
            : `在任期 ${term}，你已经投票给${votedFor === seat ? "自己" : ` ${seatName(votedFor)}`}。`,
        ],
        unknown: [
          ...(last && last.safety !== "committed" ? [`${last.label} 是否已提交`] : []),
          "其他成员怎么投票",
          "哪些成员还在运行",
        ],
        yes: "同意",
        no: "拒绝",
      };
    }
    case "count":
      return {
        title: `收到 ${seatName(question.from)} 的一张同意票。算数吗？`,
        facts: [
          `你是任期 ${term} 的候选者。这张票属于任期 ${question.answerTerm}。`,
          `已计入：${withYou(question.voters, seat)}。`,
        ],
        unknown: ["是否已有别的候选者当选", "这条消息在路上走了多久"],
        yes: "计入",
        no: "忽略",
      };
    case "lead":
      return {
        title: `5 票中你有 ${question.voters.length} 票。现在就当领导者吗？`,
        facts: [`你是任期 ${term} 的候选者。`, `投票给你的：${withYou(question.voters, seat)}。`],
        unknown: ["是否还会有票到来", "是否还有别的候选者"],
        yes: "当领导者",
        no: "再等等",
      };
    case "append": {
      const { previous, entry } = question;
      const removed = log.slice(previous.index).map(({ label }) => label!);
      return {
        title: `${seatName(question.from)} 发来 ${entry.label}，作为第 ${previous.index + 1} 条。`,
        facts: [
          previous.index === 0
            ? "它是这个领导者日志里的第一条。"
            : `在这个领导者的日志里，第 ${previous.index} 条属于任期 ${previous.term}。`,
          ...(removed.length > 0 ? [`写入它，就要从你的日志里删掉 ${removed.join("、")}。`] : []),
        ],
        unknown: [`还有哪些成员有 ${entry.label}`],
        yes: "写入",
        no: "拒绝",
      };
    }
    case "disk":
      return {
        title: `${seatName(question.from)} 发来 ${question.entry.label}。你何时报告“已保存”？`,
        facts: [`${question.entry.label} 已在你的内存里。写入磁盘还需要一点时间。`],
        unknown: ["你的磁盘要写多久", "领导者是否只差你的报告"],
        yes: "马上报告",
        no: "写完再报告",
      };
    case "commit": {
      const { label, term: written } = log[question.index - 1]!;
      return {
        title: `5 块磁盘中 ${question.holders.length} 块有 ${label}。可以提交吗？`,
        facts: [
          `你是任期 ${term} 的领导者。${label} 写于任期 ${written}。`,
          `已保存它的：${withYou(question.holders, seat)}。`,
        ],
        unknown: ["其他日志里有什么", OTHER_LEADER],
        yes: "提交",
        no: "再等等",
      };
    }
    case "stepDown":
      return {
        title: `${seatName(question.from)} 发来一条任期 ${question.messageTerm} 的消息。`,
        facts: [`你是任期 ${term} 的领导者。`],
        unknown: [`有多少成员处在任期 ${question.messageTerm}`],
        yes: "退位",
        no: "继续领导",
      };
    case "read":
      return {
        title: "客户端向你读取 x。现在就响应吗？",
        facts: [
          `你是任期 ${term} 的领导者，你这里 ${
            log.findLast(({ safety }) => safety === "committed")?.label
          }。`,
          `请求到达后，确认你仍是领导者的：${withYou(question.confirmers, seat)}。`,
        ],
        unknown: [OTHER_LEADER],
        yes: "响应",
        no: "再等等",
      };
  }
}

function reason(question: Question): string {
  const { term, log } = question;
  const { right } = correctRuling(question);
  const ofFive = (count: number) => `5 个中的 ${count} 个${count >= 3 ? "已是" : "还不是"}多数。`;
  switch (question.kind) {
    case "vote": {
      const [mine, theirs, name] = [lastPosition(log), question.last, seatName(question.from)];
      if (question.votedFor !== null && question.votedFor !== question.from) {
        return `任期 ${term} 的票，你已经投出去了。`;
      }
      const lacks = right ? "" : `${name} 缺少你的一个条目，而它可能已经提交。`;
      if (mine.term === theirs.term) {
        if (mine.index === theirs.index) return `你在任期 ${term} 还没投过票，两份日志也一样。`;
        return `两份日志的最后一条都属于任期 ${mine.term}，而${right ? ` ${name} ` : "你"}的更长。${lacks}`;
      }
      if (mine.index === 0) return `你的日志是空的，所以 ${name} 的更新。`;
      if (theirs.index === 0) return `${name} 的日志是空的，你的不是。${lacks}`;
      return `${name} 的最后一条属于任期 ${theirs.term}，你的属于任期 ${mine.term}。任期大的更新，与长度无关。${lacks}`;
    }
    case "count":
      return question.answerTerm === term
        ? `${seatName(question.from)} 已经计入过了：网络把它的票送来了两次。`
        : `这张票属于任期 ${question.answerTerm}。在任期 ${term}，${
          seatName(question.from)
        } 可能投给了别的候选者。`;
    case "lead":
      return ofFive(question.voters.length);
    case "append": {
      const { index, term: theirs } = question.previous;
      if (!right) return `你的第 ${index} 条属于任期 ${log[index - 1]!.term}，领导者的属于任期 ${theirs}。`;
      const fits = index === 0 ? "第一条总是接得上。" : `两份日志的第 ${index} 条都属于任期 ${theirs}。`;
      return log.length > index ? `${fits}此后不一致的地方，以领导者为准。` : fits;
    }
    case "disk":
      return "领导者把你的报告算作一块磁盘，而断电会清空你的内存。";
    case "commit": {
      const written = log[question.index - 1]!.term;
      return question.holders.length >= 3 && !right
        ? `这个条目属于任期 ${written}，而你的任期是 ${term}。最后一条的任期介于两者之间的成员仍可能当选，并覆盖它。`
        : ofFive(question.holders.length);
    }
    case "stepDown":
      return right
        ? `任期 ${question.messageTerm} 比你的新，你从未在这个任期当选。`
        : `任期 ${question.messageTerm} 比你的旧：落后的是发送方。`;
    case "read":
      return right
        ? `5 个中有 ${question.confirmers.length} 个仍在你的任期，所以在读请求之前不会有更新的领导者确认过写入。`
        : `${ofFive(question.confirmers.length)}其他成员可能已有新的领导者和新的 x。`;
  }
}

function deed(question: Question, yes: boolean, name: string): string {
  switch (question.kind) {
    case "vote":
      return `${name} 在任期 ${question.term} ${yes ? "" : "拒绝"}投票给 ${seatName(question.from)}。`;
    case "count":
      return `${name} ${yes ? "计入" : "忽略"}了 ${seatName(question.from)} ${
        question.answerTerm === question.term ? "重复的票" : `在任期 ${question.answerTerm} 投的票`
      }。`;
    case "lead":
      return `${name} 得到 5 票中的 ${question.voters.length} 票，${yes ? "就当了领导者" : "继续等待"}。`;
    case "append":
      return `${name} ${yes ? "" : "拒绝"}把 ${question.entry.label} 写为第 ${
        question.previous.index + 1
      } 条。`;
    case "disk":
      return `${name} 在 ${question.entry.label} 写入磁盘${yes ? "之前就" : "之后才"}报告“已保存”。`;
    case "commit": {
      const { label, term } = question.log[question.index - 1]!;
      return `任期 ${term} 的 ${label} 在 ${question.holders.length} 块磁盘上，${name} ${
        yes ? "提交了它" : "没有提交它"
      }。`;
    }
    case "stepDown":
      return `${name} 看到任期 ${question.messageTerm}，${yes ? "于是退位" : "仍继续领导"}。`;
    case "read":
      return `${name} 得到 5 个中 ${question.confirmers.length} 个的确认，${
        yes ? "就响应了读请求" : "暂不响应读请求"
      }。`;
  }
}

const BROKEN: Readonly<Record<BrokenInvariant, string>> = {
  oneLeaderPerTerm: "同一个任期出现了两个领导者。",
  leaderCompleteness: "新的领导者缺少一个已提交的条目。",
  committedNeverChanges: "两个成员对一个已提交的条目说法不一。",
  logMatching: "两份日志有索引和任期都相同的条目，到此为止的内容却不一样。",
  assertion: "一个成员发现自己的日志自相矛盾，停止了运行。",
};

export const playZh: PlayStrings = {
  title: "当一回成员",
  youAre: (name) => `你是 ${name}，五个成员之一。其他成员由正确的 Raft 扮演。`,
  primer: [
    "五台服务器（成员）保存同一份写入列表：日志（log）。它们为每个任期（term）选出一个领导者，任期依次编号。",
    "领导者把每次写入发给其他成员，提交后向客户端确认。Raft 保证：已确认的写入永不丢失。",
    "你替其中一个成员做决定。不知道就猜：每一轮结束时，你会看到后果和原因。",
  ],
  rounds: {
    "first-vote": { title: "第一次投票", lede: "集群刚刚启动。所有日志都是空的，还没有领导者。" },
    "two-candidates": { title: "两个候选者", lede: "一个新的集群。这一次，有两个成员同时想当领导者。" },
    "missing-write": {
      title: "领导者没了消息",
      lede: "infra1 是任期 1 的领导者，发出过两次写入。现在它再也没有消息了。",
    },
    "longer-log": {
      title: "更长的日志",
      lede: "任期 1 的领导者是 infra5，任期 2 的是 infra1。现在 infra1 再也没有消息了。",
    },
    "count-votes": {
      title: "计票",
      lede: "infra1 想当领导者。它在任期 1 试过一次，没有收到任何响应。网络可能延迟消息，也可能重复消息。",
    },
    "confirm": {
      title: "写入何时才算安全？",
      lede: "infra5 是任期 1 的领导者。它一提交某次写入，客户端就会得知写入已经安全。",
    },
    "fit": { title: "失联之后", lede: "从任期 1 起，infra2 就没再收到消息。其他成员没有等它。" },
    "power": {
      title: "很慢的磁盘",
      lede: "infra1 是任期 1 的领导者，客户端正等着写入的结果。infra5 的磁盘今天很慢。",
    },
    "old-leader": { title: "还是领导者吗？", lede: "infra3 是任期 1 的领导者，已确认 x=1。客户端想读取 x。" },
    "figure-8": {
      title: "图 8",
      lede: "infra1 在任期 1 写下 x=2，还没提交就失去了领导权。现在它竞选任期 3。客户端还在等。",
    },
  },
  roundOf: (number, count) => `第 ${number} 轮，共 ${count} 轮`,
  start: "开始计时",
  stopped: "时钟已停下",
  takeTime: "慢慢想。",
  running: "时钟在走",
  nothing: "暂时不用做决定。",
  know: "你知道",
  cannotKnow: "你无法知道",
  you: "你",
  yourLog: "你的日志",
  logOf: (name) => `${name} 的日志`,
  emptyLog: "空",
  cell: (index, term, label) =>
    term === null ? `第 ${index} 条：未告知` : `第 ${index} 条：任期 ${term}${label ? `，${label}` : ""}`,
  cellKey: "一格是一个条目，数字是写下它时的任期。实线边框：已知已提交。",
  showRule: "看看规则",
  wording,
  reason,
  deed,
  rules: {
    vote: "每个任期只投一个候选者：第一个日志不比你旧的。",
    newerLog: "只投票给不比你旧的日志：先比最后一条的任期，再比长度。",
    quorum: "当选和提交都需要多数，即 5 个中的 3 个。任何两个多数都有共同的成员。",
    ballot: "数的是成员，不是消息。",
    lateAnswer: "响应只在它所属的任期里算数。",
    stepDown: "看到更新的任期就退位，也只在这时退位。",
    append: "只有前一条在两份日志里任期相同，才写入新条目。",
    leaderCommit: "只能靠统计副本数，提交当前任期的条目。更早的条目随它一起提交。",
    disk: "条目写入磁盘之后，才能报告。",
    read: "响应读请求之前，先让多数成员确认你仍是领导者。",
  },
  own: ({ role, term, leader }) => {
    if (role === "stopped") return "你已停机。只有磁盘上的内容还在。";
    if (role === "leader") return `你是任期 ${term} 的领导者。`;
    if (role === "candidate") return `你正在任期 ${term} 请求投票。`;
    return leader === null ? "你不知道谁是领导者。" : `你在任期 ${term} 跟随 ${seatName(leader)}。`;
  },
  roles: { follower: "跟随者", candidate: "候选者", leader: "领导者", stopped: "已停机" },
  heard: ({ kind, reject }) => {
    if (kind === "vote") return "向你请求过投票";
    if (kind === "voteReply") return reject ? "投了反对票" : "投了同意票";
    return kind.endsWith("Reply") ? "响应过你" : "以领导者身份发来消息";
  },
  asksNow: "正发来消息",
  silent: (seconds) => `已 ${seconds} 秒没有消息`,
  unheard: "没有它的消息",
  onlyKnown: (name) => `你只能看到 ${name} 知道的事。结束时会看到全部五份日志。`,
  ring: "五个成员",
  outcome: (harm) => {
    if (harm === null) return "所有保证都守住了。";
    if (harm.kind === "broken") return "有一条保证被违反了。";
    return harm.kind === "lost" ? `已确认的写入 ${harm.write} 丢失了。` : "客户端读到了旧值。";
  },
  slower: "但和 Raft 的做法相比，得到响应的客户端更少。",
  lucky: "有一个不安全的选择，这次侥幸没出事。",
  story: {
    title: "事情的经过",
    marked: (name) => `${name}（你）`,
    connect: (cuts) =>
      `网络分区：${cuts.map(([some, others]) => `${names(some)} 连不上 ${names(others)}`).join("；")}。`,
    confirmed: (name, write, holders) => `${name} 向客户端确认了 ${write}。它在 ${names(holders)} 的磁盘上。`,
    stop: (stopped) => `${stopped.join("、")} 停机。`,
    leads: (name, term, voters) => `${name} 计入 ${names(voters)} 的票，成为任期 ${term} 的领导者。`,
    harm: (harm) => {
      if (harm.kind === "broken") return BROKEN[harm.invariant];
      return harm.kind === "lost"
        ? `领导者 ${
          seatName(harm.seat)
        } 提交的第 ${harm.index} 条是任期 ${harm.term} 的 ${harm.other}，而不是 ${harm.write}。`
        : `${seatName(harm.seat)} 返回 ${harm.value}，而 ${harm.write} 在此之前已经确认。`;
    },
    yours: "你的选择",
  },
  answersTitle: "你的选择",
  grades: { right: "正确", careful: "安全，但不是 Raft 的做法", unsafe: "不安全" },
  otherAnswer: (answer, outcome) => `如果选“${answer}”：${outcome}`,
  takeBack: "撤回",
  tryOther: "重新选择",
  exercise: "写出这条规则",
  next: "下一轮",
  undo: "撤回",
  copy: "复制这局游戏的链接",
  copied: "已复制",
  byHand: "浏览器不允许页面复制。本页的地址就是链接。",
  clusterTime: (seconds) => `集群时间 ${seconds} 秒`,
  roundList: "各轮",
  states: { open: "未完成", kept: "所有保证都守住了", harmed: "有保证被违反" },
  summary: (kept, count, right, answers) =>
    `游戏结束：${count} 轮中有 ${kept} 轮守住了所有保证，${answers} 个选择中有 ${right} 个正确。`,
  toWrite: "自己写 Raft",
  toClass: "和全班一起玩",
};
