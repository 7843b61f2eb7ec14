// The English messages of log analysis.

import type { Unread } from "./read_log.ts";
import { LEADER_LINE, logSentences } from "./sentences.ts";

const ADVICE = `To check leaders, print this when a server wins an election: ${LEADER_LINE}`;

export const LOGS_EN = logSentences({
  rules: {
    oneLeaderPerTerm: "A term has at most one leader",
    oneVotePerTerm: "A server votes once in a term",
    termsGrow: "A server's term never decreases",
    commitGrows: "A commit index never decreases",
    committedStays: "A committed entry is never lost",
    appliedAgrees: "All servers apply the same entries",
    logMatching: "Logs with the same index and term are identical up to that entry",
    leaderAppendsOnly: "A leader only appends to its log",
    newestLogLeads: "A server votes only for a candidate whose log is at least as up to date",
    leaderCompleteness: "A new leader has all committed entries",
    ownTermCommits: "A leader counts replicas only for entries of its own term",
    majorityElects: "A leader has the votes of a majority",
    majorityCommits: "A committed entry is stored on a majority",
  },
  contradictions: {
    oneLeaderPerTerm: ({ first, second, term }) => `${first} and ${second} are both leaders in term ${term}.`,
    oneVotePerTerm: ({ first, term, one, other }) =>
      `In term ${term}, ${first} votes for ${one}, and then for ${other}.`,
    termsGrow: ({ first, one, other }) => `${first}'s term decreases from ${one} to ${other}.`,
    commitGrows: ({ first, one, other }) =>
      `${first}'s commit index decreases from ${one} to ${other}, with no restart logged in between.`,
    committedStays: ({ first, second, index, one, other }) =>
      other === ""
        ? `${first} committed entry ${index} (${one}), but it is missing from the committed part of ${second}'s log.`
        : `${first} committed entry ${index} as ${one}, ${
          first === second ? "and then" : second
        } as ${other}.`,
    appliedAgrees: ({ first, second, index, one, other }) =>
      `At index ${index}, ${first} applied ${one}, and ${first === second ? "then" : second} ${other}.`,
    logMatching: ({ first, second, index, term, one, other, isBefore }) =>
      first === second
        ? (isBefore
          ? `${first} keeps entry ${index} (term ${term}), but the preceding entry changes from ${one} to ${other}.`
          : `On ${first}, entry ${index} (term ${term}) changes from ${one} to ${other}.`)
        : isBefore
        ? `${first} and ${second} have the same entry ${index} (term ${term}), but the preceding entry is ${one} in one log and ${other} in the other.`
        : `Entry ${index} (term ${term}) is ${one} on ${first}, but ${other} on ${second}.`,
    leaderAppendsOnly: ({ first, index, term }) =>
      `${first} overwrites or deletes its entry ${index} (term ${term}) while it is the leader.`,
    newestLogLeads: ({ first, second, one, other }) =>
      `${second} votes for ${first}, whose log ends at entry ${one}. ${second}'s own log ends at entry ${other}.`,
    leaderCompleteness: ({ leader, index, term, one }) =>
      `${leader} is the leader in term ${one}, but lacks committed entry ${index} (term ${term}).`,
    ownTermCommits: ({ first, index, term, one }) =>
      `${first}, the leader in term ${one}, commits entry ${index}, which is from term ${term}.`,
    majorityElects: ({ second, term, one, other }) =>
      `${second} leads term ${term}. Of ${other} servers, only ${one} voted for it in this term.`,
    majorityCommits: ({ second, index, term, one, other }) =>
      `${second} commits entry ${index} (term ${term}). Of ${other} servers, only ${one} ever had it.`,
  },
  hints: {
    oneVotePerTerm:
      "Does RequestVote check votedFor before it grants a vote, and is votedFor cleared only when the term increases?",
    termsGrow: "The term must survive a crash. Or did a killed server keep running?",
    logMatching: "Was an AppendEntries accepted although its previous entry did not match?",
    newestLogLeads:
      "Check the up-to-date comparison: the higher last term wins, and the last index decides only between equal terms.",
    leaderCompleteness: "Did a server drop the entry, or vote for a candidate that lacks it?",
    ownTermCommits:
      "Another leader can still replace that entry (Figure 8 of the paper). Check the entry's term where the leader advances commitIndex.",
    majorityElects: "Was a reply from an earlier term counted, or one server twice?",
    majorityCommits: "Was a stale reply counted, or is matchIndex higher than what the request carried?",
  },
  losses: {
    term: (server) => `${server} lost its term in a crash. currentTerm must survive a crash.`,
    vote: (server) => `${server} lost its vote in a crash. votedFor must survive a crash.`,
    entry: (server, { index }) =>
      `${server} had entry ${index}, crashed, and restarted without it. The log must survive a crash.`,
  },
  lossHint: "Was it persisted before the reply, and read back after the restart?",
  space: " ",
  line: (number) => `line ${number}`,
  times: (count) => `(${count} times in total)`,
  lost: "Elections without a winner",
  lostElections: ({ count, servers }) =>
    `${count} elections in a row have no winner: ${
      servers.join(", ")
    }. Are votes granted, sent and counted, and do the timers differ?`,
  advice: `No line could be read as naming a leader. ${ADVICE}`,
  untitled:
    "This run has no test name. If it contains several tests, they can falsely contradict each other: keep the output of go test in the file, or run one test.",
  nothing: "Nothing to compare: no recognised line contains a term, a vote, a commit index or an entry.",
  broken: "Invariant violated: ",
  unread,
  problems: {
    badExpression: ({ why }) =>
      why === ""
        ? "The regular expression matches nothing in this file."
        : `The regular expression is invalid: ${why}`,
    etcd: () =>
      "This is a log of etcd, but log analysis reads the debug output of your own Raft. To inspect a running etcd cluster, use the live view (#/attach).",
    noGroup: () => "The expression needs the group (?<server>…), or ShiViz's groups host, clock and event.",
    badClock: ({ line }) => `Line ${line} has no vector clock that includes its own host: {"host": 1, …}`,
    unknown: (reading) => {
      if (reading.hasClocks) {
        return "The events have vector clocks in a custom format. Give the regular expression that you use in ShiViz.";
      }
      return reading.lineCount === 0
        ? "The file is empty."
        : ["No line mentions a server.", ...reading.unread.slice(0, 3).map(unread), ADVICE].join(" ");
    },
  },
});

function unread({ what, name, count }: Unread): string {
  const lines = `${count} ${count === 1 ? "line" : "lines"}`;
  return {
    wording: `${lines} from ${name === "" ? "servers" : `topic ${name}`}, with unrecognised wording.`,
    field: `${lines} of JSON whose field "${name}" is missing or malformed.`,
    line: `${lines} in an unknown format.`,
  }[what];
}
