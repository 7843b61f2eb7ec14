// The lines about a real cluster's clients in Chinese, and their answers to "Why?".

import { byKind } from "#core/base/by_kind.ts";
import type { ClientFact, ExpiryCause, LeasesEnded } from "#core/cluster/clients/client_facts.ts";
import { bold, PHRASE_BREAK, type Rich } from "#web/text/rich.ts";
import { amountOf, type Names } from "./words.ts";

type Counted = Pick<ClientFact, "count" | "names">;

const REQUESTS = { renewals: "续期", watches: "监听请求", reads: "读取", writes: "写入" };

const REQUIRE_LEADER = "要求有领导者（Go 客户端的 WithRequireLeader）";
const PINGS = "发送 keepalive 探测（Go 客户端的 DialKeepAliveTime）";
const REGISTER_AGAIN = "租约一旦结束，程序就必须重新注册。";

function examples({ names, count }: Counted): string {
  return names.join(`、${PHRASE_BREAK}`) + (names.length === 3 && count > 3 ? " 等" : "");
}

function leases(fact: Counted & Partial<Pick<LeasesEnded, "namedBy">>): string {
  if (fact.namedBy === "id") return `${fact.count} 个没有键的租约（${examples(fact)}）`;
  if (fact.namedBy === "formerKey") return `${examples(fact)} 先前的 ${fact.count} 个租约`;
  if (fact.names.length === 0) return `${fact.count} 个租约`;
  return fact.count === 1 ? `${fact.names[0]} 的租约` : `${fact.count} 个租约（${examples(fact)}）`;
}

function watches(fact: Counted): string {
  return `${fact.count} 个监听${fact.names.length === 0 ? "" : `（${examples(fact)}）`}`;
}

export function clientLine(fact: ClientFact, n: Names): Rich {
  return byKind<ClientFact, [], Rich>({
    leasesEnded: (one) => leasesEnded(one, n),
    registered: (
      one,
    ) => [
      one.count === 1 ? `${one.names[0]} 重新注册了。` : `${examples(one)} 重新注册了，共 ${one.count} 次。`,
    ],
    moved: ({ from, to, isPartial, ...one }) => [
      `${isPartial ? `至少 ${one.count} 个租约（${examples(one)}）` : leases(one)}不再通过 ${
        n.one(from)
      } 续期，改用 ${n.one(to)}。`,
    ],
    silent: ({ member, evidence, revisionCount, ...one }) => [
      bold(`${watches(one)}${evidence === "changed" ? "" : "可能"}收不到变更。`),
      {
        changed: `${n.one(member)} 还没有应用被监听的变更。`,
        unresponsive: `${n.one(member)} 停止响应之后，被监听的键变了。`,
        behind: `${n.one(member)} 落后了 ${revisionCount} 个修订版本。`,
      }[evidence],
    ],
    resumed: (one) => [`${n.one(one.member)} 上的 ${watches(one)}追上了。`],
    watchesEnded: (one) => [
      `${n.one(one.member)} 结束了 ${watches(one)}，因为${
        one.why === "compacted" ? "所需的变更已被压缩" : "监听要求有领导者"
      }。`,
    ],
    failed: ({ member, activity, count, abandonedCount }) => {
      const requests = `${n.one(member)} 上的 ${count} 次${REQUESTS[activity]}`;
      return [abandonedCount === count ? `客户端放弃了 ${requests}。` : `${requests}失败了。`];
    },
  }, fact);
}

function leasesEnded(fact: Counted & LeasesEnded, n: Names): Rich {
  const { how, keyCount, cause } = fact;
  const keys = keyCount === 0 ? "。" : `，${keyCount} 个键随之被删除。`;
  if (how !== "expired") return [`${leases(fact)}${how === "revoked" ? "被撤销了" : "结束了"}${keys}`];
  const because = cause?.kind === "noRenewal"
    ? "没有及时收到续期。"
    : cause?.kind !== "stuck"
    ? ""
    : `续期发给了 ${n.one(cause.member)}，而它${cause.wasLeaderless ? "没有领导者" : "没能确认"}。`;
  const what = `${leases(fact)}过期了`;
  return [fact.namedBy === "id" ? what : bold(what), keys + because];
}

export function clientWhy(fact: ClientFact, n: Names): string {
  return byKind({
    leasesEnded: ({ how, ttl, cause }) =>
      how === "revoked"
        ? "这是客户端要求的。撤销租约会立即删除它的键。"
        : how === "unknown"
        ? "只有领导者知道租约是过期还是被撤销，而它没有报告这一次。"
        : `整个 TTL${ttl > 0 ? `（这里是 ${ttl} 秒）` : " "}内没有确认过续期，领导者就撤销租约。${
          expiryWhy(cause!, n)
        }`,
    registered: () => "租约过期之后，客户端用新的租约再次写入了这个键。",
    moved: ({ from, to }) =>
      `${n.one(from)} 无法再确认续期，客户端在租约过期之前把续期改发给了 ${n.one(to)}。`,
    silent: ({ member, ahead, revisionCount, evidence }) =>
      `成员用自己的存储服务监听，存储落后时也不报错。${n.one(ahead)} 比 ${
        n.one(member)
      } 多 ${revisionCount} 个修订版本，差距持续了 2 秒以上。` +
      {
        changed: `要得知网络分区，请让监听${REQUIRE_LEADER}，并换一个成员重新监听。`,
        unresponsive: `冻结的成员无法结束监听。要发现它，客户端必须${PINGS}。`,
        behind: `从成员的报告看不出被监听的键是否变过。监听应当${REQUIRE_LEADER}。`,
      }[evidence],
    resumed: ({ member }) => `${n.one(member)} 应用了错过的变更，并按顺序发给了客户端。`,
    watchesEnded: ({ member, why }) =>
      why === "compacted"
        ? "监听还没收到的历史被压缩掉了。请重新读取这些键，再从那次读取的下一个修订版本开始监听。"
        : `${
          n.one(member)
        } 有两到三个选举超时没有领导者。客户端应当换一个成员，从上一个事件的下一个修订版本重新监听。`,
    failed: ({ member, activity, count, abandonedCount, wasLeaderless }) =>
      [
        abandonedCount < count && `${n.one(member)} 对 ${count - abandonedCount} 次返回了错误。`,
        abandonedCount > 0 && `有 ${abandonedCount} 次在客户端超时，或者客户端已断开。`,
        wasLeaderless
          ? `当时 ${
            n.one(member)
          } 没有领导者。请给客户端配置全部地址和超时时间，并让请求${REQUIRE_LEADER}，这样请求会很快失败，再改用其他成员。`
          : `当时 ${n.one(member)} 有领导者。`,
        activity === "writes" && "没有收到响应的写入仍可能生效。",
      ].filter(Boolean).join(""),
  }, fact);
}

function expiryWhy(cause: ExpiryCause, n: Names): string {
  return byKind({
    stuck: ({ member, stuckForMs }) =>
      `第一个租约过期前 ${amountOf(stuckForMs, true).number} 秒，续期到达了 ${
        n.one(member)
      }，但没有领导者确认它。要及时改用其他成员，续期必须${REQUIRE_LEADER}。${REGISTER_AGAIN}`,
    noRenewal: () =>
      `这段时间里没有哪个成员有等待中的续期，说明程序已停止、连不上，或者已经放弃。${REGISTER_AGAIN}`,
    unreported: ({ members, lastAt }) =>
      `页面没有 ${n.all(members)} 在这段时间的完整报告，所以不给出原因。${
        lastAt === null ? "" : `已知的最后一次续期经过 ${n.one(lastAt)}。`
      }要发现冻结的成员，客户端必须${PINGS}。${REGISTER_AGAIN}`,
    unlisted: () => `有续期卡住或被拒绝，但成员没有报告是哪些租约，所以页面不给出原因。${REGISTER_AGAIN}`,
  }, cause);
}
