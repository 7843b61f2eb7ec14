// The English phrases that explain whether a set of logs is possible.

import { listed } from "../../base/language.ts";
import { abbreviate } from "../../base/abbreviate.ts";
import type { SheetWords } from "./exam_files.ts";
import { ENTRIES_MAX, MEMBERS_MAX, MEMBERS_MIN, TERM_MAX } from "./picture.ts";
import { possibleSentences, reachOf, termAt } from "./sentences.ts";

export const POSSIBLE_EN = possibleSentences({
  possible: (count) => `Possible, in ${count === 1 ? "one step" : `${count} steps`}`,
  oldLeader: (old, newest, named) =>
    `${named(old.leader)} is a stale leader from term ${old.term}, and cannot commit anything new. ` +
    `It has not heard that ${named(newest.leader)} was elected in term ${newest.term}.`,
  impossible: (rule) => `Impossible: ${rule}`,
  undecided: (seconds) => `Inconclusive: the search timed out after ${seconds} seconds.`,
  nearest: (changes) => `Possible if ${changes.join(", and ")}:`,
  reasons: {
    hole: ({ at }, _, named) => ({
      rule: "A log has no gaps",
      facts: [`Entry ${at.index} of ${named(at.member)} is missing.`, "The log has entries after it."],
      why: "A leader only appends, and a follower rejects an append if it lacks the preceding entry.",
    }),
    termFalls: ({ before, at }, logs, named) => ({
      rule: "Terms never decrease",
      facts: [
        `Entry ${before.index} of ${named(before.member)} is from term ${termAt(logs, before)}.`,
        `Entry ${at.index} comes after it, but is from term ${termAt(logs, at)}.`,
      ],
      why: "A leader appends entries with its current term, and no term in its log is higher.",
    }),
    logMatching: ({ same: [a, b], differ }, logs, named) => ({
      rule: "Log Matching",
      facts: [
        `${named(a.member)} and ${named(b.member)} have the same entry ${a.index}, from term ${
          termAt(logs, a)
        }.`,
        `So all earlier entries must match too, but entry ${differ[0].index} differs.`,
      ],
      why: "A follower rejects an append unless the preceding entry matches the leader's.",
    }),
    electionSafety: ({ term, begin: [a, b] }, _, named) => ({
      rule: "Election Safety",
      facts: [
        `Term ${term} begins with entry ${a.index} of ${named(a.member)}.`,
        `It also begins with entry ${b.index} of ${named(b.member)}. That would need two leaders.`,
      ],
      why: "Each member votes once per term, so a term has at most one leader, which only appends.",
    }),
    electionRestriction: ({ term, elected, newer }, _, named) => {
      const holders = [...new Set(newer.map(({ member }) => member))];
      return {
        rule: "The election restriction",
        facts: [
          elected === 0
            ? `The leader of term ${term} was elected with an empty log.`
            : `The leader of term ${term} was elected with a log that ended at entry ${elected}.`,
          `With newer entries on ${listed(holders.map(named))}, no order of elections gives it enough votes.`,
        ],
        why: "A member votes only for a candidate whose log is at least as up to date as its own.",
      };
    },
    cannotLead: ({ members }, _, named) => ({
      rule: "The election restriction",
      facts: [
        "These logs are possible.",
        members.length === 1
          ? `${listed(members.map(named))} cannot be the leader in this state.`
          : `${listed(members.map(named))} cannot all be leaders in this state.`,
      ],
      why: "A leader needs votes from a majority, and a log at least as up to date as theirs.",
    }),
  },
  step: (act, memberCount, named) => {
    const { leader, term, elected, log } = act;
    const first = elected.length + 1;
    const written = log.length - elected.length;
    const appended = written === 0 ? "nothing" : entries(first, log.length);
    const wrote = `${named(leader)} is elected in term ${term} and appends ${appended}.`;
    const reach = reachOf(act);
    if (reach.length === 0) {
      return written === 0 ? wrote : `${wrote} No other member receives ${written === 1 ? "it" : "them"}.`;
    }
    const got = reach.map(({ members, length }, at) => {
      const others = memberCount === 2 ? "The other member" : "All others";
      const who = members.length === memberCount - 1 ? others : listed(members.map(named));
      const what = length === log.length ? "its whole log" : `its log up to entry ${length}`;
      const verb = members.length === 1 ? "receives" : "receive";
      return at === 0 ? `${who} ${verb} ${what}` : `${who} up to entry ${length}`;
    });
    return `${wrote} ${got.join(", ")}.`;
  },
  nextElection: (winners, { stopped, hidden }, named) => {
    const down = stopped.length === 0
      ? "With these logs"
      : `While ${listed(stopped.map(named))} ${stopped.length === 1 ? "stays" : "stay"} down`;
    const shown = hidden === undefined ? "" : " This ignores members whose logs are unknown.";
    const who = winners.length === 0 ? "no member" : listed(winners.map(named), "or");
    return `${down}, ${who} can win the next election.${shown}`;
  },
  change: (change, named) => {
    if ("follows" in change) return `${named(change.member)} is not the leader`;
    const { member, index, term } = change;
    return term === null
      ? `the log of ${named(member)} ${index === 1 ? "is empty" : `ends with entry ${index - 1}`}`
      : `entry ${index} of ${named(member)} is from term ${term}`;
  },
  problems: {
    memberCount: ({ count }) =>
      `Enter ${MEMBERS_MIN} to ${MEMBERS_MAX} logs separated by /. You entered ${count}.`,
    entryCount: ({ member, count }) => `Log ${member + 1} has ${count} entries; the limit is ${ENTRIES_MAX}.`,
    term: ({ member, entry, word }) =>
      `Entry ${entry} of log ${member + 1} is “${
        abbreviate(word)
      }”, which is not a term from 1 to ${TERM_MAX}.`,
  },
});

export const SHEET_EN: SheetWords = {
  title: "Can this happen?",
  task:
    "Each row is the log of one member of a Raft cluster, written as the terms of its entries. Members may crash, and messages may be lost, but no disk loses data. Can these logs exist at the same time? (True means yes.)",
  question: (number) => `Question ${number}`,
  solutions: "Solutions",
  yes: "Possible",
  no: "Impossible",
  sentences: POSSIBLE_EN,
  named: (member) => `infra${member + 1}`,
};

function entries(first: number, last: number): string {
  if (first === last) return `entry ${first}`;
  return last === first + 1 ? `entries ${first} and ${last}` : `entries ${first} to ${last}`;
}
