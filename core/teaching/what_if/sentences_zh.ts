import type { MemberId } from "../../base/ids.ts";
import type { Ballot, Election, Missing } from "./question.ts";
import { answerSentences, type NameOf, tally } from "./sentences.ts";
import { listed } from "../../base/language.ts";

export const ANSWERS_ZH = answerSentences({
  questions: {
    lost: ({ index, term, hasRival }) => `${hasRival ? `任期 ${term} 的` : ""}第 ${index} 条还会丢失吗？`,
    lead: ({ member }, nameOf) => `${nameOf(member)} 能成为下一个领导者吗？`,
    stop: ({ member }, nameOf) => `现在可以停掉 ${nameOf(member)} 吗？`,
    read: ({ member, serializable }, nameOf) =>
      `从 ${nameOf(member)} ${serializable ? "串行读" : "线性一致读"}，会读到旧值吗？`,
  },
  word: ({ answer }, { kind }) => {
    if (answer === "undecided") return "尚无定论。";
    const word = { lost: "会", lead: "能", stop: "可以", read: "会" }[kind];
    return `${answer === "yes" ? "" : "不"}${word}。`;
  },
  because: {
    gone: ({ replacedBy }, nameOf) =>
      replacedBy === null
        ? "它已经丢失：没有磁盘保存着它。"
        : `它已经丢失：${nameOf(replacedBy.member)} 在这个位置上是任期 ${replacedBy.term} 的条目。`,
    otherCanLead: ({ election, holders, leaderTerm }, nameOf, question) => {
      const { own, granting, grantingDown } = tally(election);
      const name = nameOf(own.member);
      const without = granting.filter((id) => !holders.includes(id));
      const outvoted = granting.filter((id) => holders.includes(id));
      const disks = `${holders.length} 块磁盘上有这一条，但它还没有提交`;
      return [
        `${name} 缺少这一条也能当选，并把它覆盖掉。`,
        sentences(
          leaderTerm === null || question.kind !== "lost"
            ? `${disks}。`
            : `${disks}：领导者的任期是 ${leaderTerm}，而这一条属于任期 ${question.term}。`,
          without.length >= election.needed
            ? `${list(without, nameOf)} 都没有这一条，它们已是多数派，可以选出 ${name}。`
            : `${name} 最后一条的任期是 ${own.lastTerm}，所以连存有这一条的 ${
              list(outvoted, nameOf)
            } 也会投票给它：先比最后一条的任期，再比长度。`,
          grantingDown.length > 0 && `${list(grantingDown, nameOf)} 随时可能恢复运行。`,
        ),
      ];
    },
    everyMajorityHasIt: ({ holders, anchor, othersLastTerm, committed }, nameOf, question) => {
      const isLater = question.kind === "lost" && anchor.index > question.index;
      return [
        "任意一个多数派里，都至少有一个成员存有这一条。",
        sentences(
          committed && "它已经提交。",
          `新领导者需要多数派的投票，其中必有 ${list(holders, nameOf, "或")}。`,
          isLater && `它们在这一条之后还存有任期 ${anchor.term} 的第 ${anchor.index} 条。`,
          othersLastTerm === null
            ? "它们会拒绝缺少这一条的候选者。"
            : `其他日志最后一条的任期都不超过 ${anchor.term}，所以缺少这一条的候选者都会被它们拒绝。`,
          "只要磁盘上的数据不丢，这就成立。",
        ),
      ];
    },
    leadsAlready: () => "它已经是领导者。",
    noVote: () => "它没有投票权，不能成为领导者。",
    hasVotes: ({ election, needsLinks, leadsAloneIn, hasRivals }, nameOf) => {
      const { own, grantingUp, grantingDown, longerButOlder } = tally(election);
      return [
        `${needsLinks ? "网络恢复之后，" : ""}${grantingUp.length} 个成员会投票给它。`,
        sentences(
          leadsAloneIn !== null &&
            `它仍自认为是任期 ${leadsAloneIn} 的领导者，但已失去多数，什么也提交不了。`,
          logEnd(own),
          `它需要 ${election.ballots.length} 票中的 ${election.needed} 票，能得到 ${
            list(grantingUp, nameOf)
          } 的票。`,
          longerButOlder.length > 0 &&
            `${list(longerButOlder, nameOf)} 的日志更长，但最后一条的任期更小，而任期先于长度。`,
          refusals(election, nameOf),
          grantingDown.length > 0 && `${list(grantingDown, nameOf)} 没有在运行。`,
          hasRivals && "这还要看运气：别的成员可能先超时并当选。",
        ),
      ];
    },
    votesTooLate: ({ timeoutMs }) => [
      "选票来得太晚。",
      `到多数派的往返时间比最长的选举超时（${timeoutMs} ms）还长。选票还没回来，候选者就重新发起选举了。`,
    ],
    staysDown: ({ election }, nameOf) => {
      const { own, granting, grantingUp, grantingDown } = tally(election);
      return [
        `只要${own.isDown ? "它" : ` ${list(grantingDown, nameOf)} `}不恢复运行，就选不上。`,
        sentences(
          `它需要 ${election.ballots.length} 票中的 ${election.needed} 票。`,
          !own.isDown && `运行中的成员里，它只能得到 ${list(grantingUp, nameOf)} 的票。`,
          refusals(election, nameOf),
          `如果全部恢复运行，它可以靠 ${list(granting, nameOf)} 的票当选。`,
        ),
      ];
    },
    refused: ({ election, mayCatchUp }, nameOf) => {
      const { own, granting, laterTerm, sameTermLonger } = tally(election);
      return [
        `${list([...laterTerm, ...sameTermLonger], nameOf)} 的日志比它新，会拒绝它。`,
        sentences(
          logEnd(own),
          refusals(election, nameOf),
          `它需要 ${election.ballots.length} 票中的 ${election.needed} 票，最多只能得到 ${granting.length} 票。`,
          mayCatchUp && "要等领导者把它的日志补齐，情况才会改变。",
        ),
      ];
    },
    runsNot: () => "它没有在运行，停不停都一样。",
    noVoteToMiss: () => "它没有投票权，其他成员照常工作。",
    majorityStays: ({ left, needed, voterCount, needsElection }, nameOf) => [
      needsElection
        ? `写入会暂停，直到 ${list(left, nameOf)} 中的一个当选。它们构成多数。`
        : `${list(left, nameOf)} 构成多数，照常工作。`,
      `${voterCount} 个成员需要 ${needed} 个，还有 ${left.length} 个能一起工作。已提交的内容不会丢。`,
    ],
    majorityEnds: ({ left, missing, needed, voterCount, wasThere }, nameOf) => [
      wasThere ? "集群将无法再写入。" : "现在就已经不足多数。",
      sentences(
        `${voterCount} 个成员需要 ${needed} 个，`,
        left.length === 0
          ? "而一个也不剩。"
          : `而${left.length > 1 ? "能一起工作的" : ""}只剩 ${list(left, nameOf)}。`,
        missingVoters(missing, nameOf),
      ),
    ],
    noneElected: ({ left }, nameOf) => [
      "写入将得不到响应。",
      `${list(left, nameOf)} 数量够了，但靠现有的连接，它们谁也选不上。`,
    ],
    asksMajority: () => "领导者会先向多数成员确认自己仍是领导者。",
    answersAlone: () => "它只读自己的磁盘，不问其他成员。",
    alone: () => "没有它，就没有成员能写入更新的值。",
    laterElections: () => "下一次选举不会让它丢失，之后的选举没有全部试完。",
    inSnapshot: () => "有的成员只在快照里存有这个位置，而快照看不出这一条的任期。",
    membersChange: () => "成员列表正在变更。",
    otherRules: () => "没有找到这样的情形。这些成员没有遵守 Raft 的全部规则，所以无法证明。",
    notElected: () => "它的票数够，但按这个集群的时间参数，它在模拟中没有当选。",
    trials: ({ left, resumedCount, trialCount, withinMs }, nameOf) => [
      resumedCount > 0 ? "这要看运气。" : "多数派还在，但模拟中写入没能继续。",
      sentences(
        `${list(left, nameOf)} 构成多数。`,
        `按这个集群的时间参数模拟 ${trialCount} 次，有 ${resumedCount} 次写入得以继续。`,
        `${withinMs / 1000} 秒内没有提交，这次模拟就会放弃。`,
      ),
    ],
    notPlayed: () => "从日志看有可能，但模拟器没有演示出来。",
  },
  steps: {
    stops: ({ member }, nameOf) => `${nameOf(member)} 停止运行。`,
    starts: ({ member }, nameOf) => `${nameOf(member)} 重新启动。`,
    resumes: ({ member }, nameOf) => `${nameOf(member)} 继续运行。`,
    linksHeal: () => "网络恢复。",
    cutOff: ({ member }, nameOf) => `网络把 ${nameOf(member)} 隔离开。`,
    appendsLost: ({ to }, nameOf) => `发往 ${list(to, nameOf)} 的条目在途中丢失。`,
    campaignsInVain: ({ members }, nameOf) => `${list(members, nameOf)} 发起选举，但消息丢失了。`,
    campaigns: ({ member, term }, nameOf) => `${nameOf(member)} 选举超时，请求任期 ${term} 的投票。`,
    votes: ({ voters }, nameOf) => `${list(voters, nameOf)} 投票给它。`,
    leads: ({ member, term }, nameOf) => `${nameOf(member)} 成为任期 ${term} 的领导者。`,
    replaces: ({ member, index }, nameOf) => `${nameOf(member)} 当选，它的条目替换了第 ${index} 条。`,
    giveUp: ({ members, index }, nameOf) =>
      `${list(members, nameOf)} 恢复运行，日志里的第 ${index} 条被替换。`,
    writes: ({ member, index }, nameOf) => `客户端写入，${nameOf(member)} 提交第 ${index} 条。`,
    waits: () => "客户端写入，得不到响应。",
    readsOld: ({ member }, nameOf) => `${nameOf(member)} 仍然返回旧值。`,
  },
});

function logEnd({ lastIndex, lastTerm }: Ballot): string {
  return lastIndex === 0 ? "它的日志是空的。" : `它的最后一条是任期 ${lastTerm} 的第 ${lastIndex} 条。`;
}

function refusals(election: Election, nameOf: NameOf): string {
  const { laterTerm, sameTermLonger } = tally(election);
  return sentences(
    laterTerm.length > 0 && `${list(laterTerm, nameOf)} 会拒绝：最后一条的任期更大。`,
    sameTermLonger.length > 0 && `${list(sameTermLonger, nameOf)} 会拒绝：最后一条的任期相同，日志更长。`,
  );
}

function missingVoters({ down, cutOff, fullDisks }: Missing, nameOf: NameOf): string {
  return sentences(
    down.length > 0 && `${list(down, nameOf)} 没有在运行。`,
    cutOff.length > 0 && `${list(cutOff, nameOf)} 虽在运行，却连不上。`,
    fullDisks.length > 0 && `${list(fullDisks, nameOf)} 的磁盘已满。`,
  );
}

function sentences(...parts: readonly (string | false)[]): string {
  return parts.filter((part) => part !== false).join("");
}

function list(members: readonly MemberId[], nameOf: NameOf, last: "和" | "或" = "和"): string {
  return listed(members.map(nameOf).sort(), last, "、");
}
