// The answers to "Why?" in English. They state only reasons that were recorded.

import { byKind } from "#core/base/by_kind.ts";
import type {
  CatchUp,
  Commit,
  Election,
  Leaderless,
  Loss,
  Obstacle,
  Outcome,
  Part,
  Parts,
  Progress,
  Tally,
  TieBreak,
} from "#core/cluster/account/lines.ts";
import type { LogPosition } from "#core/member/raft/log_position.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import { reasonText } from "#core/member/trace_text.ts";
import { clientWhy } from "./clients_en.ts";
import { stormWhy } from "./storm_en.ts";
import { deciderOf, type Names, refusalOf } from "./words.ts";

const UNKNOWN = "This cluster or recording does not reveal the reason.";
const OLDER_COPIES =
  "Counting the copies of an older term’s entry is not enough: a member whose log ends in a later term could still be elected, and overwrite them all.";
const OBSTACLES: Readonly<Record<Obstacle, string>> = {
  down: "was down",
  starting: "had not finished starting",
  paused: "was paused",
  cut: "was behind a cut link",
  lossy: "was on a link that loses messages",
};
const REFUSALS: Readonly<Record<ReturnType<typeof refusalOf>, string>> = {
  noSpace: "The database had reached its quota. To write again, compact, defragment and disarm the alarm.",
  unhealthy:
    "The member could not be sure of a quorum after this change: too few voters were connected, or an election came in between.",
  noLeader: "The request has to go through a leader, and this member knew none.",
  notLeader: "Only the leader accepts this request.",
  memberNotEnoughStarted: "After this change, too few voters would have started to form a quorum.",
  learnerNotReady: "This learner is too far behind to vote: commits would have to wait for it.",
  other: "",
};
const NO_CAMPAIGN = {
  leads: "A leader has no election to win.",
  ownVoteUnsaved: "It had not yet counted its own vote. Starting again each time would prevent an election.",
  starting: "It had not applied the member list yet, so it did not know whom to ask for votes.",
  noVoter: "A member campaigns only if its own configuration lists it as a voter. A learner never does.",
  snapshot: "A member does not campaign until the snapshot that it has received is on its disk.",
  changeNotApplied: "A committed change that it has not applied could call for a different majority.",
};

const ENDINGS = {
  down: "went down",
  paused: "was paused",
  noQuorum: "lost its quorum",
  stepDown: "stepped down",
};

const position = ({ index, term }: LogPosition) => `entry ${index}, term ${term}`;
const quorum = ({ needed, parts }: Tally) =>
  needed === null ? "a majority of both configurations" : `${needed} of ${parts.length}`;

export function why(outcome: Outcome, n: Names): string {
  return byKind({
    election: (one) => election(one, n),
    clients: ({ fact }) => clientWhy(fact, n),
    failedElections: (one) => stormWhy(one, n),
    replacedLeaders: (one) => stormWhy(one, n),
    minority: ({ member, isPreVote, tally }) =>
      "A member that gets no heartbeats campaigns each time its election timer runs out. " +
      (isPreVote
        ? "As a pre-candidate, it first asks for pre-votes, and raises its term only if a quorum would vote for it. So it cannot unseat the leader when it returns."
        : "Each campaign raises its term, even if it cannot be won. A leader that later sees the higher term has to step down.") +
      ` A quorum is ${quorum(tally)}. Seen from ${n.one(member)}:`,
    leads: ({ parts, member, askedBy }) =>
      askedBy !== undefined
        ? `The leader, ${askedBy}, told ${
          n.one(member)
        } to take over, so no election timer had to run out. A leader does that when it is stopped cleanly, or after move-leader.`
        : `This cluster or recording does not reveal what started the election${
          parts.length > 0 ? ". It shows these votes, but not their reasons." : ", or who voted."
        }`,
    stepDown: ({ term, why }) =>
      byKind({
        higherTerm: (seen) =>
          `It led term ${term}, and a message from ${
            n.one(seen.from)
          } carried term ${seen.term}. A higher term always wins.`,
        noQuorum: ({ withinMs, tally }) =>
          `Every ${withinMs} ms, a leader checks that it has heard from a quorum (${
            quorum(tally)
          }). It counted ${tally.count}.`,
        removed: () =>
          "It had applied its own removal. Members that apply it too stop responding to it, so its next quorum check failed.",
        unknown: () => UNKNOWN,
      }, why),
    stillLeads: ({ tally, mayBeReplaced }) =>
      mayBeReplaced
        ? `A quorum is ${
          quorum(tally)
        }. An election can still follow: a voter that misses heartbeats campaigns, and a higher term replaces the leader.`
        : `No election was needed. A quorum is ${
          quorum(tally)
        }, and followers that get heartbeats do not campaign.`,
    heldOff: () =>
      "Heartbeats keep resetting the followers’ timers, so they do not campaign. Textbook Raft has no CheckQuorum, so the leader does not step down either.",
    noQuorum: ({ member, tally }) =>
      `Winning an election or committing a write takes ${quorum(tally)} voters. ` +
      (member === null
        ? "None was running."
        : `No member had more than ${tally.count}. Seen from ${n.one(member)}:`),
    recovered: ({ lastIndex }) =>
      `Its term, its vote and its log, up to entry ${lastIndex}, were on disk. Its role was not: every member starts as a follower.`,
    stopped: ({ why }) => `It reported: ${reasonText(why)}.`,
    notStarted: ({ why }) => `It reported: ${n.reason(why)}.`,
    uncommitted: (one) => progress({ ...one, kind: "replicating" }, n),
    lost: (one) => loss(one, n),
    destroyed: ({ entry, member, how, holders }) =>
      `It was committed as ${
        position(entry)
      }. Raft keeps such an entry because every quorum includes a member that has it. ` +
      (how === "wiped"
        ? `That holds only while disks keep their data, and ${n.one(member)} had lost its log and its votes.`
        : `A forced restart asks no quorum: it keeps only what ${n.one(member)} knew to be committed.`) +
      (holders.length > 0 ? ` A copy remained on ${n.all(holders)}.` : ""),
    discard: ({ member, first, conflict, isSafe, rejected }) =>
      conflict === null
        ? `A leader sent ${n.one(member)} another entry for index ${first}, and the leader’s log always wins.`
        : `At index ${first}, ${n.one(member)} had an entry of term ${conflict.oldTerm}, and the leader, ${
          n.one(conflict.leader)
        }, had one of term ${conflict.newTerm}. The leader’s log wins. ` +
          (isSafe
            ? "The discarded entries were not committed, so no client had been told that they were stored."
            : "Raft’s guarantees do not cover this run, so they may have been committed.") +
          search({ member, rejected }, n),
    catchUp: (one) => catchUp(one, n) + search(one, n),
    membership: ({ before, after, isJoint }) =>
      `${before}` === `${after}`
        ? "The voters were the same as before. A learner receives the log, but does not count towards the quorum."
        : `Before: ${majorityOf(before.length)} of ${n.all(before)}. After: ${majorityOf(after.length)} of ${
          n.all(after)
        }. ` +
          (isJoint
            ? "During the change, every decision needs both."
            : "A voter counts even while it is not running."),
    waiting: (one) => progress(one.progress, n),
    failed: (one) =>
      one.how === "unreachable"
        ? "The member was not running, so the request had no effect."
        : (one.how !== "disconnected" ? "" : "The member went down before it responded. ") +
          progress(one.progress, n),
    committed: ({ commit, isLate }) =>
      commit === null ? "This recording does not reveal which disks held the entry." : commitment(commit, n) +
        (isLate
          ? " Its client had already got an error, which does not mean that a request failed."
          : " Then the client was told that it had succeeded."),
    read: ({ member, applied, basis, revision }) =>
      revision
        ? `The client asked for revision ${revision}. ${
          n.one(member)
        } answered from its history, so later writes do not count, and the value is not stale.`
        : byKind({
          confirmed: ({ leader, tally }) =>
            tally.count < (tally.needed ?? 0)
              ? `${n.one(leader)} allowed the read without hearing from a quorum, so the value may be stale.`
              : `${n.one(leader)} first confirmed with a quorum (${
                quorum(tally)
              }) that it was still the leader. So the value includes every write that finished before the read began.`,
          local: ({ newer }) =>
            `A serializable read asks no other member. ${
              n.one(member)
            } had applied the log up to entry ${applied}` +
            (newer
              ? `, and the newer value was in entry ${newer.index}.`
              : ", and could not know whether more was committed."),
          unknown: () => "This recording does not reveal who confirmed the leader.",
        }, basis),
    refused: ({ member, error }) => `${n.one(member)} answered “${error}”. ${REFUSALS[refusalOf(error)]}`,
    noCampaign: ({ why }) => NO_CAMPAIGN[why],
    transferred: ({ member, wasLeader }) =>
      wasLeader
        ? "There was nothing to hand over, so no election was held."
        : `In a transfer, the leader brings ${
          n.one(member)
        }’s log up to date, then tells it to campaign at once.`,
  }, outcome);
}

function commitment({ leader, entry, laterTerm, decider, tally }: Commit, n: Names): string {
  const [name, enough] = [n.one(leader), `a quorum (${quorum(tally)})`];
  if (laterTerm === null) {
    return `The leader, ${name}, committed entry ${entry.index} once it knew that ${enough} had it on disk.`;
  }
  return `Entry ${entry.index} was from term ${entry.term}, and ${name} led term ${laterTerm}. ${OLDER_COPIES} ` +
    (decider === null
      ? `${name} counted them anyway, which Raft forbids.`
      : `So ${name} waited until ${enough} had entry ${decider.index}, from its own term. That committed every entry before it.`);
}

function loss({ entry, leader, decider }: Omit<Loss, "member" | "how">, n: Names): string {
  return `It was appended as ${position(entry)}, but ${n.one(leader)} committed a log without it, up to ${
    position(decider)
  }. Every later leader has that log, so the entry can never be committed.`;
}

function tieBreak(tie: TieBreak, winner: string, n: Names): string {
  const voter = n.one(tie.voter);
  return tie.kind === "headStart"
    ? `The timeouts were equal, but ${voter}’s timer had last restarted ${tie.ms} ms after ${winner}’s. Timers count whole ticks, so that put it at least a tick behind, and broke the tie.`
    : `${voter}’s timer ran out at the same moment, but ${winner}’s request reached it before it had won its own pre-vote. That broke the tie.`;
}

function election(
  { member, followsBootstrap, cause, isPreVote, preVoters, last, tally, result }: Election,
  n: Names,
): string {
  const start = cause.kind === "timer"
    ? `${n.one(member)}’s election timer ran out after ${
      cause.isEstimate ? "about " : ""
    }${cause.waitedMs} ms without a heartbeat.`
    : cause.kind === "transfer"
    ? `The leader, ${n.one(cause.from)}, told ${n.one(member)} to take over.`
    : cause.kind === "operator"
    ? `You made ${n.one(member)} campaign.`
    : "";
  return [
    start,
    result.kind === "won" && result.tieBreak && tieBreak(result.tieBreak, n.one(member), n),
    isPreVote && "A pre-vote asks whether it could win, without raising its term.",
    preVoters.length > 0 && `In a pre-vote, ${n.all(preVoters)} had agreed to an election.`,
    `It needed ${quorum(tally)}${tally.needed === null ? "" : " votes"}. Its log ended at ${position(last)}.`,
    followsBootstrap &&
    "Term 1 has no leader: as in etcd, each member starts by writing the member list into its own log in that term. So the first election is for term 2.",
    result.kind === "split" &&
    `${
      n.all(result.rivals)
    } campaigned too, and each member has one vote per term. No candidate could get a majority any more.`,
    result.kind === "won" && since(result.leaderless, n),
    result.kind === "won" && result.former &&
    `${
      n.one(result.former.member)
    } had not heard of the new term, so there were two leaders. That is safe: a quorum has left term ${result.former.term}, so its leader can commit no new write.`,
    result.kind === "yielded" &&
    `Then it heard from ${n.one(result.to)}${
      result.isLeader ? ", the leader" : `, whose message carried term ${result.term}`
    }.`,
  ].filter(Boolean).join(" ");
}

function since(leaderless: Leaderless | null, n: Names): string {
  if (leaderless === null || leaderless.kind === "observed") return "";
  return `The time without a leader began when ${n.one(leaderless.member)} ${ENDINGS[leaderless.kind]}.`;
}

function search({ member, rejected }: Pick<CatchUp, "member" | "rejected">, n: Names): string {
  if (rejected === undefined) return "";
  return ` Before that, ${n.one(member)} rejected ${
    rejected.length === 1 ? "an append" : "appends"
  }, because its log did not match the leader’s at index ${
    rejected.join(", then ")
  }. So the leader went further back.`;
}

function catchUp({ leader, first, last, absence, leaderFirst }: CatchUp, n: Names): string {
  const missed = absence === "new"
    ? "It joined with an empty log. "
    : absence === null
    ? ""
    : `Entries were committed while it ${OBSTACLES[absence]}. `;
  if (leader === null || (first === null && leaderFirst === null)) return missed || UNKNOWN;
  return `${missed}The leader, ${n.one(leader)}, ` +
    (first === null
      ? `had compacted its log before entry ${leaderFirst}, so it sent its whole state as of entry ${last}.`
      : "still had the missing entries in its log, so no snapshot was needed.");
}

function progress(progress: Progress, n: Names): string {
  return byKind({
    noLeader: ({ member, tally }) =>
      `${
        n.one(member)
      } knew no leader, so it held the request and nothing was stored. Electing a leader takes ${
        quorum(tally)
      } voters.`,
    forwarded: ({ member, leader, obstacle }) =>
      `${n.one(member)} passed the request to ${n.one(leader)}, the last leader it knew` +
      (obstacle ? `, which ${OBSTACLES[obstacle]}.` : ". No leader had put it in its log."),
    unconfirmed: ({ leader, tally }) =>
      `Before a linearizable read, ${n.one(leader)} must confirm with a quorum (${
        quorum(tally)
      }) that it is still the leader.`,
    undecided: ({ leader, tally }) =>
      `The request was with ${n.one(leader)}, which needs a quorum (${quorum(tally)}) to carry it out.`,
    handover: ({ leader, target, holdUp }) =>
      `A leader hands over in two steps: it waits until its successor has the whole log, and then tells it to campaign. ${
        byKind({
          unreachable: ({ obstacle }) => `${n.one(target)} ${OBSTACLES[obstacle]}.`,
          behind: ({ match, last }) =>
            `${n.one(target)} was behind: at the request, it had acknowledged entry ${match}, and ${
              n.one(leader)
            }’s log ended at ${last}.`,
          untold: () => `${n.one(target)} had the whole log, but that message had not reached it.`,
          told: () => `${n.one(target)} was told, but had not won an election.`,
        }, holdUp)
      } After one election timeout, the leader abandons the handover.`,
    replicating: ({ leader, entry, laterTerm, tally, overtaken }) =>
      overtaken ? loss({ entry, ...overtaken }, n) : `${n.one(leader)} appended it as ${position(entry)}. ` +
        (laterTerm === null
          ? `${n.one(leader)} can commit it once it knows that a quorum (${quorum(tally)}) has it on disk.`
          : `Since then, term ${laterTerm} has had a leader. ${OLDER_COPIES} A new leader commits it only together with an entry of its own term.`) +
        " Until then, it can still be discarded.",
    unapplied: (commit) =>
      `${
        commitment(commit, n)
      } So the request counts, but a member responds only after it has applied the entry itself.`,
    discarded: (one) => `${loss(one, n)} The client is not told of that.`,
    passedOn: ({ member }) =>
      `${n.one(member)} passed the request on once it knew a leader. No leader had put it in its log.`,
    unreceived: ({ member }) => `${n.one(member)} had not read the request.`,
    unknown: () => UNKNOWN,
  }, progress);
}

export function part(part: Parts[number], of: Outcome, n: Names): string {
  const outcome = of.kind === "failedElections" ? of.latest ?? of : of;
  const [voted, inTerm] = outcome.kind !== "election"
    ? ["voted", ""]
    : [outcome.isPreVote ? "would vote" : "voted", ` in term ${outcome.term}`];
  const decider = deciderOf(outcome), it = decider ? `entry ${decider.index}` : "it";
  return byKind<Part, [], string>({
    down: () => "was down.",
    starting: () => "had not finished starting.",
    paused: () => "was paused.",
    cut: () =>
      outcome.kind === "election"
        ? "never got the request: the link was cut."
        : "was unreachable: the link was cut.",
    lossy: () => "had not answered; its link loses messages.",
    ownVote: () => `${voted} for itself.`,
    ownVoteUnsaved: () => "was still writing its own vote to disk.",
    unanswered: () => "had not answered.",
    rejected: () => "refused, for a reason that was not recorded.",
    rejectedEarlier: () => "refused an earlier request.",
    replyLost: () => "said yes, but its reply was lost: the link was cut.",
    replyLate: () => "said yes, but its reply had not arrived.",
    granted: ({ last }) =>
      `${voted} for ${"member" in outcome ? n.one(outcome.member!) : "it"}` +
      (last === null
        ? "."
        : `: it had not yet voted${inTerm}, and its own log was no newer (${position(last)}).`),
    newerLog: ({ last }) => `refused: its own log was newer (${position(last)}).`,
    newerTerm: ({ term }) => `was already in term ${term}.`,
    votedFor: ({ other }) => `refused: it had already voted for ${n.one(other)}.`,
    hasLeader: ({ other }) =>
      `ignored the request: it ${
        other === part.member ? "was the leader" : `had recently heard from the leader, ${n.one(other)}`
      }.`,
    follows: ({ other }) => `refused: ${n.one(other)} had already won this term.`,
    stored: () => `had ${it} on disk.`,
    notCounted: () => `had not acknowledged ${it} yet.`,
    unacknowledged: () => "had it on disk too, but the leader did not know yet.",
    writing: () => "was still writing it to disk.",
    notReceived: () => "did not have it.",
    itself: () => "counts itself.",
    reachable: () => "was reachable.",
    replied: () => "replied.",
  }, part);
}
