import { abbreviate } from "../../base/abbreviate.ts";
import type { SheetWords } from "./exam_files.ts";
import { ENTRIES_MAX, MEMBERS_MAX, MEMBERS_MIN, TERM_MAX } from "./picture.ts";
import { type Named, possibleSentences, reachOf, termAt } from "./sentences.ts";
import { listed } from "../../base/language.ts";

export const POSSIBLE_ZH = possibleSentences({
  possible: (count) => `可能，只需 ${count} 步`,
  oldLeader: (old, newest, named) =>
    `这里的 ${
      named(old.leader)
    } 是旧任期 ${old.term} 的领导者。它还不知道多数派已在任期 ${newest.term} 选出了 ${
      named(newest.leader)
    }，也无法再提交新的条目。`,
  impossible: (rule) => `不可能：${rule}`,
  undecided: (seconds) => `尚无定论：${seconds} 秒内没有试完所有选举。`,
  nearest: (changes) => `如果 ${changes.join("，并且")}，就有可能：`,
  reasons: {
    hole: ({ at }, _, named) => ({
      rule: "日志不能有空缺",
      facts: [`${named(at.member)} 缺少第 ${at.index} 条。`, "它后面却还有条目。"],
      why: "领导者只在日志末尾写入。每次追加都会指明前一个条目，缺少该条目的成员会拒绝。",
    }),
    termFalls: ({ before, at }, logs, named) => ({
      rule: "任期只增不减",
      facts: [
        `${named(before.member)} 的第 ${before.index} 条属于任期 ${termAt(logs, before)}。`,
        `排在它后面的第 ${at.index} 条却属于任期 ${termAt(logs, at)}。`,
      ],
      why: "领导者只在自己日志的末尾写入本任期的条目，而它的任期总是最新的。",
    }),
    logMatching: ({ same: [a, b], differ }, logs, named) => ({
      rule: "日志匹配（Log Matching）",
      facts: [
        `${named(a.member)} 和 ${named(b.member)} 的第 ${a.index} 条相同，都属于任期 ${termAt(logs, a)}。`,
        `那么它之前的条目也应全部相同，第 ${differ[0].index} 条却不同。`,
      ],
      why: "追加请求会带上前一条的索引和任期；成员在那里有别的条目，就会拒绝。",
    }),
    electionSafety: ({ term, begin: [a, b] }, _, named) => ({
      rule: "选举安全（Election Safety）",
      facts: [
        `在 ${named(a.member)} 上，任期 ${term} 从第 ${a.index} 条开始。`,
        `在 ${named(b.member)} 上，它却从第 ${b.index} 条开始。这需要两个领导者。`,
      ],
      why: "每个成员在一个任期内只有一票，所以一个任期最多只有一个领导者，而它只在自己的日志末尾追加。",
    }),
    electionRestriction: ({ term, elected, newer }, _, named) => {
      const holders = [...new Set(newer.map(({ member }) => member))];
      return {
        rule: "选举限制（election restriction）",
        facts: [
          elected === 0
            ? `任期 ${term} 的领导者当选时，日志是空的。`
            : `任期 ${term} 的领导者当选时，日志只到第 ${elected} 条。`,
          `${list(holders, named)} 上有比它新的条目。无论选举的顺序如何，能投票给它的成员都不够。`,
        ],
        why: "候选者的日志至少要和自己的一样新，成员才会投票给它。",
      };
    },
    cannotLead: ({ members }, _, named) => ({
      rule: "选举限制（election restriction）",
      facts: [
        "这些日志本身是可能的。",
        members.length === 1
          ? `但此时 ${list(members, named)} 不可能是领导者。`
          : `但此时 ${list(members, named)} 不可能同时是领导者。`,
      ],
      why: "领导者得到过多数成员的投票，日志至少和它们的一样新。",
    }),
  },
  step: (act, memberCount, named) => {
    const { leader, term, elected, log } = act;
    const first = elected.length + 1;
    const written = log.length - elected.length;
    const wrote = `${named(leader)} 成为任期 ${term} 的领导者，${
      written === 0 ? "没有写入" : `写入${entries(first, log.length)}`
    }`;
    const reach = reachOf(act);
    if (reach.length === 0) return written === 0 ? `${wrote}。` : `${wrote}，其他成员都没有收到。`;
    const got = reach.map(({ members, length }) => {
      const who = members.length === memberCount - 1 ? "其他成员" : list(members, named);
      return `${who}${members.length === memberCount - 1 ? "" : " "}的${
        length === log.length ? "日志" : `前 ${length} 条`
      }与它一致`;
    });
    return `${wrote}；${got.join("，")}。`;
  },
  nextElection: (winners, { stopped, hidden }, named) => {
    const down = stopped.length === 0 ? "按这些日志" : `如果 ${stopped.map(named).join("、")} 一直停机`;
    const who = winners.length === 0
      ? "没有成员能赢得下一次选举"
      : `能赢得下一次选举的是 ${winners.map(named).join("、")}`;
    return `${down}，${who}。${hidden === undefined ? "" : "未给出日志的成员不在此列。"}`;
  },
  change: (change, named) => {
    if ("follows" in change) return `${named(change.member)} 不是领导者`;
    const { member, index, term } = change;
    return term === null
      ? (index === 1 ? `${named(member)} 的日志为空` : `${named(member)} 的日志只到第 ${index - 1} 条`)
      : `${named(member)} 的第 ${index} 条属于任期 ${term}`;
  },
  problems: {
    memberCount: ({ count }) =>
      `一张图包含 ${MEMBERS_MIN} 到 ${MEMBERS_MAX} 个成员的日志，这里有 ${count} 个。请用 / 分隔各日志。`,
    entryCount: ({ member, count }) => `第 ${member + 1} 份日志有 ${count} 条，最多 ${ENTRIES_MAX} 条。`,
    term: ({ member, entry, word }) =>
      `第 ${member + 1} 份日志的第 ${entry} 条是“${abbreviate(word)}”，不是 1 到 ${TERM_MAX} 的任期。`,
  },
});

export const SHEET_ZH: SheetWords = {
  title: "这可能发生吗？",
  task:
    "每一行是 Raft 集群中一个成员的日志，写的是各条目的任期。成员可能崩溃，消息可能丢失，但磁盘上的数据不会丢。这些日志可能同时出现吗？（“对”表示可能。）",
  question: (number) => `第 ${number} 题`,
  solutions: "答案",
  yes: "可能",
  no: "不可能",
  sentences: POSSIBLE_ZH,
  named: (member) => `infra${member + 1}`,
};

function entries(first: number, last: number): string {
  return first === last ? `第 ${first} 条` : `第 ${first} 至 ${last} 条`;
}

function list(members: readonly number[], named: Named): string {
  return listed(members.map(named), "和", "、");
}
