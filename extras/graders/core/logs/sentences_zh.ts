import type { Unread } from "./read_log.ts";
import { LEADER_LINE, logSentences } from "./sentences.ts";

const ADVICE = `要比较各任期的领导者，请在当选处打印：${LEADER_LINE}`;

export const LOGS_ZH = logSentences({
  rules: {
    oneLeaderPerTerm: "一个任期只能有一个领导者",
    oneVotePerTerm: "一台服务器在一个任期内只能投一票",
    termsGrow: "服务器的任期不能变小",
    commitGrows: "提交索引不能变小",
    committedStays: "已提交的条目不能改变",
    appliedAgrees: "所有服务器必须应用相同的条目",
    logMatching: "索引和任期相同的条目必须内容相同，之前的条目也必须相同",
    leaderAppendsOnly: "领导者只能向自己的日志追加条目",
    newestLogLeads: "只能投票给日志至少同样新的候选者",
    leaderCompleteness: "新领导者必须拥有所有已提交的条目",
    ownTermCommits: "领导者只能通过统计副本来提交自己任期内的条目",
    majorityElects: "领导者必须获得多数票",
    majorityCommits: "已提交的条目必须存在于多数服务器上",
  },
  contradictions: {
    oneLeaderPerTerm: ({ first, second, term }) => `${first} 和 ${second} 都是任期 ${term} 的领导者。`,
    oneVotePerTerm: ({ first, term, one, other }) =>
      `在任期 ${term}，${first} 先投票给 ${one}，又投票给 ${other}。`,
    termsGrow: ({ first, one, other }) => `${first} 的任期从 ${one} 变小为 ${other}。`,
    commitGrows: ({ first, one, other }) =>
      `${first} 的提交索引从 ${one} 变小为 ${other}，而两行之间没有 ${first} 重新启动的记录。`,
    committedStays: ({ first, second, index, one, other }) =>
      other === ""
        ? `${first} 提交了第 ${index} 条（${one}），${second} 也已提交到这里，它的日志里却没有这个条目。`
        : `第 ${index} 条在 ${first} 上提交为 ${one}，${
          first === second ? "之后" : `在 ${second} 上`
        }却是 ${other}。`,
    appliedAgrees: ({ first, second, index, one, other }) =>
      `在索引 ${index}，${first} 应用了 ${one}，${first === second ? "之后" : second} 却应用了 ${other}。`,
    logMatching: ({ first, second, index, term, one, other, isBefore }) =>
      first === second
        ? (isBefore
          ? `${first} 的第 ${index} 条（任期 ${term}）没有变，前一个条目却从 ${one} 变成了 ${other}。`
          : `${first} 的第 ${index} 条（任期 ${term}）从 ${one} 变成了 ${other}。`)
        : isBefore
        ? `${first} 和 ${second} 的第 ${index} 条相同，任期都是 ${term}，前一个条目却不同：一个是 ${one}，另一个是 ${other}。`
        : `任期 ${term} 的第 ${index} 条在 ${first} 上是 ${one}，在 ${second} 上是 ${other}。`,
    leaderAppendsOnly: ({ first, index, term }) =>
      `${first} 是领导者，它自己的第 ${index} 条（任期 ${term}）却被替换或删除了。`,
    newestLogLeads: ({ first, second, one, other }) =>
      `${second} 投票给 ${first}，后者的日志到第 ${one} 条为止，${second} 自己的日志却到第 ${other} 条。`,
    leaderCompleteness: ({ leader, index, term, one }) =>
      `${leader} 是任期 ${one} 的领导者，却没有此前已提交的第 ${index} 条（任期 ${term}）。`,
    ownTermCommits: ({ first, index, term, one }) =>
      `${first} 是任期 ${one} 的领导者，提交了任期 ${term} 的第 ${index} 条。`,
    majorityElects: ({ second, term, one, other }) =>
      `${second} 成为任期 ${term} 的领导者，但 ${other} 台服务器中只有 ${one} 在这个任期投票给它。`,
    majorityCommits: ({ second, index, term, one, other }) =>
      `${second} 提交了任期 ${term} 的第 ${index} 条，但 ${other} 台服务器中只有 ${one} 有过这个条目。`,
  },
  hints: {
    oneVotePerTerm: "RequestVote 投票前是否检查了 votedFor？votedFor 是否只在任期变大时才清空？",
    termsGrow: "任期必须在崩溃后保留。也可能是已被终止的服务器仍在运行。",
    logMatching: "是否接受了前一个条目不匹配的 AppendEntries？",
    newestLogLeads: "请检查日志新旧的比较：先比最后一个条目的任期，任期相同时才比索引。",
    leaderCompleteness: "是否有服务器删除了这个条目，或投票给了缺少它的候选者？",
    ownTermCommits:
      "其他领导者仍可能替换这个条目（论文图 8）。请在领导者推进 commitIndex 的地方检查条目的任期。",
    majorityElects: "是否计入了更早任期的响应，或把同一台服务器计了两次？",
    majorityCommits: "是否计入了过期的响应，或 matchIndex 超出了请求实际携带的条目？",
  },
  losses: {
    term: (server) => `${server} 在崩溃中丢失了任期。currentTerm 必须持久化。`,
    vote: (server) => `${server} 在崩溃中丢失了投票记录。votedFor 必须持久化。`,
    entry: (server, { index }) => `${server} 原本有第 ${index} 条，崩溃重启后却没有了。日志必须持久化。`,
  },
  lossHint: "它是否在响应之前已经持久化，并在重启后读了回来？",
  space: "",
  line: (number) => `第 ${number} 行`,
  times: (count) => `（共 ${count} 次）`,
  lost: "没有赢家的选举",
  lostElections: ({ count, servers }) =>
    `连续 ${count} 次选举都没有选出领导者：${
      servers.join("、")
    }。请检查选票是否投出、送达并计入，以及各计时器是否不同。`,
  advice: `没有读到指明领导者的行。${ADVICE}`,
  untitled:
    "这次运行没有 go test 输出的测试名。如果其中包含多个测试，即使程序没有错，它们的行也会互相矛盾：请在文件中保留 go test 的输出，或者只运行一个测试。",
  nothing: "没有可比较的内容：读懂的行都没有给出任期、投票、提交索引或条目。",
  broken: "违反不变式：",
  unread,
  problems: {
    badExpression: ({ why }) =>
      why === "" ? "正则表达式在这个文件里没有匹配到事件。" : `正则表达式有误：${why}`,
    etcd: () =>
      "这是 etcd 的日志，而日志分析读取的是你自己的 Raft 的调试输出。要查看运行中的 etcd 集群，请使用实时视图（#/attach）。",
    noGroup: () => "正则表达式需要分组 (?<server>…)，或者 ShiViz 的 host、clock 和 event 三个分组。",
    badClock: ({ line }) => `第 ${line} 行没有包含本机计数的向量时钟：{"host": 1, …}`,
    unknown: (reading) => {
      if (reading.hasClocks) {
        return "事件带有向量时钟，但格式特殊。请给出在 ShiViz 中匹配事件的正则表达式。";
      }
      return reading.lineCount === 0
        ? "文件是空的。"
        : ["没有一行提到服务器。", ...reading.unread.slice(0, 3).map(unread), ADVICE].join("");
    },
  },
});

function unread({ what, name, count }: Unread): string {
  return {
    wording: `${count} 行${name === "" ? "来自服务器" : `的主题是 ${name}`}，措辞无法识别。`,
    field: `${count} 行 JSON 缺少字段 “${name}”，或其格式不对。`,
    line: `${count} 行的格式无法识别。`,
  }[what];
}
