// “为什么？”的中文回答，与 `why_en.ts` 一一对应。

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
import { sentenceOf } from "#core/cluster/sentences/sentences.ts";
import { CHINESE } from "#core/cluster/sentences/sentences_zh.ts";
import type { LogPosition } from "#core/member/raft/log_position.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import { clientWhy } from "./clients_zh.ts";
import { stormWhy } from "./storm_zh.ts";
import { deciderOf, type Names, refusalOf } from "./words.ts";

const UNKNOWN = "这个集群或这份记录没有给出原因。";
const OLDER_COPIES = "旧任期的条目不能只数副本：日志末尾任期更高的成员仍可能当选，并把这些副本全部覆盖。";
const OBSTACLES: Readonly<Record<Obstacle, string>> = {
  down: "停止运行",
  starting: "还没有启动完毕",
  paused: "被暂停",
  cut: "连接中断",
  lossy: "连接丢包",
};
const REFUSALS: Readonly<Record<ReturnType<typeof refusalOf>, string>> = {
  noSpace: "数据库达到了配额。完成压缩和碎片整理，再解除告警，才能继续写入。",
  unhealthy: "这个成员无法保证变更后仍能达到法定人数：保持连接的成员太少，或者其间发生了选举。",
  noLeader: "这个请求必须经过领导者，而该成员不知道谁是领导者。",
  notLeader: "只有领导者接受这个请求。",
  memberNotEnoughStarted: "变更之后，已启动的投票成员不足以构成多数派。",
  learnerNotReady: "这个学习者落后太多，还不能获得投票权，否则提交可能要等它。",
  other: "",
};
const NO_CAMPAIGN = {
  leads: "领导者不需要再赢得选举。",
  ownVoteUnsaved: "它还没有计入自己的那一票。如果每次都重新开始，选举就永远无法完成。",
  starting: "它还没有应用成员列表，不知道该向谁请求投票。",
  noVoter: "成员只有在自己的配置里是投票成员，才会发起选举。学习者从不发起选举。",
  snapshot: "收到的快照写入磁盘之前，成员不会发起选举。",
  changeNotApplied: "已提交但尚未应用的变更，可能会改变所需的多数派。",
};

const ENDINGS = { down: "停止运行", paused: "被暂停", noQuorum: "失去多数派", stepDown: "退位" };

const position = ({ index, term }: LogPosition) => `任期 ${term} 的第 ${index} 条`;
const quorum = ({ needed, parts }: Tally) =>
  needed === null ? "新旧配置各自的多数派" : `多数派（${parts.length} 个中的 ${needed} 个）`;

export function why(outcome: Outcome, n: Names): string {
  return byKind({
    election: (one) => election(one, n),
    clients: ({ fact }) => clientWhy(fact, n),
    failedElections: (one) => stormWhy(one, n),
    replacedLeaders: (one) => stormWhy(one, n),
    minority: ({ member, isPreVote, tally }) =>
      "收不到心跳的成员，每次选举计时器到期都会竞选。" +
      (isPreVote
        ? "它先作为预候选者发起预投票，多数派愿意投给它时才增加任期，所以回来后不会让领导者退位。"
        : "即使不可能获胜，每次竞选也会增加任期。领导者之后看到更高的任期，就必须退位。") +
      `当选需要${quorum(tally)}。以 ${n.one(member)} 为例：`,
    leads: ({ parts, member, askedBy }) =>
      askedBy !== undefined
        ? `领导者 ${askedBy} 让 ${
          n.one(member)
        } 接任，所以不必等选举计时器到期。领导者正常停止或收到 move-leader 时都会这样做。`
        : `这个集群或这份记录没有给出选举的起因，${
          parts.length > 0 ? "只能看到下面这些选票，看不到投票理由。" : "也没有给出谁投了票。"
        }`,
    stepDown: ({ term, why }) =>
      byKind({
        higherTerm: (seen) =>
          `它是任期 ${term} 的领导者，而 ${
            n.one(seen.from)
          } 的消息带着任期 ${seen.term}。任期更高的一方总是优先。`,
        noQuorum: ({ withinMs, tally }) =>
          `领导者每 ${withinMs} 毫秒检查一次是否收到过${quorum(tally)}的响应。这次只有 ${tally.count} 个。`,
        removed: () =>
          "它已经应用了移除自己的条目。其他成员应用之后就不再响应它，所以它的下一次法定人数检查没有通过。",
        unknown: () => UNKNOWN,
      }, why),
    stillLeads: ({ tally, mayBeReplaced }) =>
      mayBeReplaced
        ? `领导者仍能连通${
          quorum(tally)
        }。但仍可能发生选举：收不到心跳的投票成员会发起选举，更高的任期会取代领导者。`
        : `不需要重新选举：领导者仍能连通${quorum(tally)}，而收得到心跳的跟随者不会发起选举。`,
    heldOff: () =>
      "心跳不断重置跟随者的计时器，它们不会发起选举。教科书式的 Raft 没有 CheckQuorum，领导者也不会退位。",
    noQuorum: ({ member, tally }) =>
      `当选和提交都需要${quorum(tally)}。` +
      (member === null
        ? "当时没有一个在运行。"
        : `任何成员最多只能凑到 ${tally.count} 个。以 ${n.one(member)} 为例：`),
    recovered: ({ lastIndex }) =>
      `任期、选票和日志（到第 ${lastIndex} 条）都保存在磁盘上。角色不保存：每个成员启动时都是跟随者。`,
    stopped: ({ member, why }) =>
      sentenceOf({ key: "stopped", values: { member: n.one(member), why } }, CHINESE),
    notStarted: ({ why }) => `它给出的原因是：${n.reason(why)}。`,
    uncommitted: (one) => progress({ ...one, kind: "replicating" }, n),
    lost: (one) => loss(one, n),
    destroyed: ({ entry, member, how, holders }) =>
      `它已作为${position(entry)}提交。Raft 能保住已提交的条目，是因为任何多数派里都有持有它的成员。` +
      (how === "wiped"
        ? `前提是磁盘不丢数据，而 ${n.one(member)} 丢失了日志和投票记录。`
        : `强制重启不经过多数派，只保留 ${n.one(member)} 确知已提交的内容。`) +
      (holders.length > 0 ? `当时 ${n.all(holders)} 上还留有副本。` : ""),
    discard: ({ member, first, conflict, isSafe, rejected }) =>
      conflict === null
        ? `领导者发给 ${n.one(member)} 的第 ${first} 条与它原有的不同，日志总是以领导者的为准。`
        : `在索引 ${first} 处，${n.one(member)} 的条目属于任期 ${conflict.oldTerm}，领导者 ${
          n.one(conflict.leader)
        } 的属于任期 ${conflict.newTerm}，以领导者的为准。` +
          (isSafe
            ? "被丢弃的条目没有提交，所以没有客户端收到过写入成功的响应。"
            : "这次运行不在 Raft 的保证范围内，这些条目可能已经提交。") +
          search({ member, rejected }, n),
    catchUp: (one) => catchUp(one, n) + search(one, n),
    membership: ({ before, after, isJoint }) =>
      `${before}` === `${after}`
        ? "有投票权的成员没有变化。学习者接收日志，但不计入法定人数。"
        : `之前需要 ${n.all(before)} 中的 ${majorityOf(before.length)} 个，之后需要 ${n.all(after)} 中的 ${
          majorityOf(after.length)
        } 个。` +
          (isJoint ? "变更期间，两个条件要同时满足。" : "有投票权的成员即使没在运行，也计入总数。"),
    waiting: (one) => progress(one.progress, n),
    failed: (one) =>
      one.how === "unreachable"
        ? "该成员没有运行，所以这个请求没有生效。"
        : (one.how !== "disconnected" ? "" : "该成员还没响应就停止了运行。") + progress(one.progress, n),
    committed: ({ commit, isLate }) =>
      commit === null ? "这份记录没有给出哪些磁盘保存了该条目。" : commitment(commit, n) +
        (isLate ? "那时客户端已经收到了错误，但报错不代表请求失败。" : "随后客户端收到了成功的响应。"),
    read: ({ member, applied, basis, revision }) =>
      revision
        ? `客户端指定了修订版本 ${revision}。${
          n.one(member)
        } 从历史中取出当时的值，之后的写入与它无关，所以这不是过期读。`
        : byKind({
          confirmed: ({ leader, tally }) =>
            tally.count < (tally.needed ?? 0)
              ? `${n.one(leader)} 没有得到多数派的确认就允许了读取，结果可能已过期。`
              : `${n.one(leader)} 先向${
                quorum(tally)
              }确认了自己仍是领导者，所以读取开始前完成的写入都已包含在结果中。`,
          local: ({ newer }) =>
            `串行读不询问其他成员。${n.one(member)} 只应用到第 ${applied} 条，` +
            (newer ? `而新值在第 ${newer.index} 条中。` : "无法知道之后是否还有提交。"),
          unknown: () => "这份记录没有给出是谁确认了领导者。",
        }, basis),
    refused: ({ member, error }) => `${n.one(member)} 返回了“${error}”。${REFUSALS[refusalOf(error)]}`,
    noCampaign: ({ why }) => NO_CAMPAIGN[why],
    transferred: ({ member, wasLeader }) =>
      wasLeader
        ? "无需移交，所以没有举行选举。"
        : `移交领导权时，领导者先补齐 ${n.one(member)} 的日志，再让它立即发起选举。`,
  }, outcome);
}

function commitment({ leader, entry, laterTerm, decider, tally }: Commit, n: Names): string {
  const name = n.one(leader);
  if (laterTerm === null) {
    return `领导者 ${name} 得知${quorum(tally)}已写入磁盘后，提交了第 ${entry.index} 条。`;
  }
  return `第 ${entry.index} 条属于任期 ${entry.term}，而 ${name} 是任期 ${laterTerm} 的领导者。${OLDER_COPIES}` +
    (decider === null
      ? `${name} 仍然按副本数提交了它，这是 Raft 不允许的。`
      : `所以 ${name} 等到${quorum(tally)}写入了它自己任期的第 ${decider.index} 条，之前的条目才随之提交。`);
}

function loss({ entry, leader, decider }: Omit<Loss, "member" | "how">, n: Names): string {
  return `它曾是${position(entry)}，但 ${n.one(leader)} 提交到${
    position(decider)
  }的日志里没有它。之后的领导者都有这段日志，所以它不可能再被提交。`;
}

function tieBreak(tie: TieBreak, winner: string, n: Names): string {
  const voter = n.one(tie.voter);
  return tie.kind === "headStart"
    ? `超时虽然相同，但 ${voter} 的计时器上次重置比 ${winner} 晚了 ${tie.ms} 毫秒。计时器按整 tick 计数，它因此至少落后一个 tick，于是分出了先后。`
    : `${voter} 的计时器同时到期，但它还没通过自己的预投票，${winner} 的投票请求就到了，于是分出了先后。`;
}

function election(
  { member, followsBootstrap, cause, isPreVote, preVoters, last, tally, result }: Election,
  n: Names,
): string {
  const start = cause.kind === "timer"
    ? `${n.one(member)} 连续${
      cause.isEstimate ? "约" : ""
    } ${cause.waitedMs} 毫秒没有收到心跳，选举计时器到期。`
    : cause.kind === "transfer"
    ? `领导者 ${n.one(cause.from)} 让 ${n.one(member)} 接任。`
    : cause.kind === "operator"
    ? `你让 ${n.one(member)} 发起了选举。`
    : "";
  return [
    start,
    result.kind === "won" && result.tieBreak && tieBreak(result.tieBreak, n.one(member), n),
    isPreVote && "预投票只试探能否当选，不增加任期。",
    preVoters.length > 0 && `${n.all(preVoters)} 在预投票中同意了这次选举。`,
    `它需要${quorum(tally)}的支持。它的日志止于${position(last)}。`,
    followsBootstrap &&
    "任期 1 没有领导者：和 etcd 一样，每个成员启动时先以任期 1 把成员列表写入自己的日志，所以第一次选举是任期 2。",
    result.kind === "split" &&
    `${n.all(result.rivals)} 也在竞选，而每个成员在一个任期内只有一票。已经没有候选者能得到多数票。`,
    result.kind === "won" && since(result.leaderless, n),
    result.kind === "won" && result.former &&
    `${
      n.one(result.former.member)
    } 还不知道新任期，所以同时有两个领导者。这是安全的：多数派已离开任期 ${result.former.term}，旧领导者无法再提交新的写入。`,
    result.kind === "yielded" &&
    `随后它收到了${result.isLeader ? "领导者" : ""} ${n.one(result.to)} 的消息。`,
  ].filter(Boolean).join("");
}

function since(leaderless: Leaderless | null, n: Names): string {
  if (leaderless === null || leaderless.kind === "observed") return "";
  return `没有领导者的时间从 ${n.one(leaderless.member)} ${ENDINGS[leaderless.kind]}时算起。`;
}

function search({ member, rejected }: Pick<CatchUp, "member" | "rejected">, n: Names): string {
  if (rejected === undefined) return "";
  return `在此之前，${n.one(member)} 的日志在索引 ${
    rejected.join("、")
  } 处与领导者不一致，它拒绝了追加，领导者于是向前回退。`;
}

function catchUp({ leader, first, last, absence, leaderFirst }: CatchUp, n: Names): string {
  const missed = absence === "new"
    ? "它加入时日志是空的。"
    : absence === null
    ? ""
    : `它${OBSTACLES[absence]}期间，集群提交了新的条目。`;
  if (leader === null || (first === null && leaderFirst === null)) return missed || UNKNOWN;
  return `${missed}领导者 ${n.one(leader)} ` +
    (first === null
      ? `已压缩掉第 ${leaderFirst} 条之前的日志，所以发送了截至第 ${last} 条的完整状态。`
      : "的日志里还有它缺少的条目，所以不需要快照。");
}

function progress(progress: Progress, n: Names): string {
  return byKind({
    noLeader: ({ member, tally }) =>
      `${n.one(member)} 不知道谁是领导者，只能暂存请求，没有写入任何内容。选出领导者需要${quorum(tally)}。`,
    forwarded: ({ member, leader, obstacle }) =>
      `${n.one(member)} 把请求转发给了它所知的领导者 ${n.one(leader)}，` +
      (obstacle ? `但对方当时${OBSTACLES[obstacle]}。` : "但还没有领导者把它写入日志。"),
    unconfirmed: ({ leader, tally }) =>
      `线性一致读之前，${n.one(leader)} 必须向${quorum(tally)}确认自己仍是领导者。`,
    undecided: ({ leader, tally }) => `请求交给了 ${n.one(leader)}，它需要${quorum(tally)}才能执行。`,
    handover: ({ leader, target, holdUp }) =>
      `移交分两步：领导者先等继任者拥有完整的日志，再让它发起选举。${
        byKind({
          unreachable: ({ obstacle }) => `当时 ${n.one(target)} ${OBSTACLES[obstacle]}。`,
          behind: ({ match, last }) =>
            `${n.one(target)} 落后了：收到请求时，它只确认到第 ${match} 条，而 ${
              n.one(leader)
            } 的日志止于第 ${last} 条。`,
          untold: () => `${n.one(target)} 的日志是完整的，但这条消息还没有送到。`,
          told: () => `${n.one(target)} 收到了通知，但还没有赢得选举。`,
        }, holdUp)
      }过了一个选举超时，领导者就放弃移交。`,
    replicating: ({ leader, entry, laterTerm, tally, overtaken }) =>
      overtaken ? loss({ entry, ...overtaken }, n) : `${n.one(leader)} 把它追加为${position(entry)}。` +
        (laterTerm === null
          ? `${n.one(leader)} 得知${quorum(tally)}已写入磁盘后才能提交它。`
          : `此后任期 ${laterTerm} 选出了领导者。${OLDER_COPIES}新领导者只能让它随自己任期的条目一起提交。`) +
        "在此之前它仍可能被丢弃。",
    unapplied: (commit) =>
      `${commitment(commit, n)}请求是有效的，但收到请求的成员要等自己应用该条目后才响应。`,
    discarded: (one) => `${loss(one, n)}客户端不会得知这一点。`,
    passedOn: ({ member }) => `${n.one(member)} 得知领导者后转发了请求，但没有任何领导者把它写入日志。`,
    unreceived: ({ member }) => `${n.one(member)} 还没有读到这个请求。`,
    unknown: () => UNKNOWN,
  }, progress);
}

export function part(part: Parts[number], of: Outcome, n: Names): string {
  const outcome = of.kind === "failedElections" ? of.latest ?? of : of;
  const voted = outcome.kind === "election" && outcome.isPreVote ? "愿意投给" : "投给了";
  const decider = deciderOf(outcome), it = decider ? `第 ${decider.index} 条` : "";
  return byKind<Part, [], string>({
    down: () => "已停止运行。",
    starting: () => "还没有启动完毕。",
    paused: () => "被暂停了。",
    cut: () => outcome.kind === "election" ? "没有收到请求：连接已切断。" : "联系不上：连接已切断。",
    lossy: () => "没有响应；它的连接会丢包。",
    ownVote: () => `${voted}自己。`,
    ownVoteUnsaved: () => "还在把自己的选票写入磁盘。",
    unanswered: () => "还没有响应。",
    rejected: () => "拒绝了，原因没有记录。",
    rejectedEarlier: () => "拒绝了更早的一次请求。",
    replyLost: () => "同意了，但连接已切断，响应丢失。",
    replyLate: () => "同意了，但响应还没送达。",
    granted: ({ last }) =>
      `${voted}它` +
      (last === null ? "。" : `：该任期没投给过别人，自己的日志也不比它新（${position(last)}）。`),
    newerLog: ({ last }) => `拒绝：自己的日志更新（${position(last)}）。`,
    newerTerm: ({ term }) => `已进入任期 ${term}。`,
    votedFor: ({ other }) => `拒绝：已经投给了 ${n.one(other)}。`,
    hasLeader: ({ other }) =>
      `忽略了请求：它${
        other === part.member ? "就是领导者" : `不久前还收到过领导者 ${n.one(other)} 的消息`
      }。`,
    follows: ({ other }) => `拒绝：${n.one(other)} 已在该任期当选。`,
    stored: () => `已${it && `把${it}`}写入磁盘。`,
    notCounted: () => `还没有确认${it}。`,
    unacknowledged: () => "也已写入磁盘，但领导者还不知道。",
    writing: () => "还在写入磁盘。",
    notReceived: () => "没有这个条目。",
    itself: () => "自己算一个。",
    reachable: () => "可以连通。",
    replied: () => "响应了。",
  }, part);
}
