// Finds a member that serves requests, after the default endpoint has failed. It only reads, and sends no password.

import type tls from "node:tls";
import { parsedJson } from "#core/base/json.ts";
import { resultOf } from "#core/etcd/api/answers.ts";
import { callOf } from "#core/etcd/ctl/grpc_calls.ts";
import { portIn, shareUrl } from "#core/etcd/join/shorthand.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { channelTo } from "../../deno/client/grpc_channel.ts";
import { Responses } from "../../deno/client/responses.ts";
import { askPeer } from "../../deno/peer/ask_peer.ts";
import { membersInFolder, USUAL_CLIENT_URLS } from "../../deno/restart/folder.ts";

const ANSWER_MS_MAX = 3_000;
const URL_COUNT_MAX = 32;

export interface WorkingMember {
  readonly name: string;
  readonly url: string;
}

interface Report extends WorkingMember {
  readonly members: readonly MemberInfo[];
  readonly isWorking: boolean;
}

/**
 * Asks the peers that the failed member lists. If it is silent, asks the members of this folder, and then those at
 * the usual ports whose cluster has a member at the failed port.
 * @param isAnswering whether the failed member still answers.
 */
export async function findWorkingMember(
  failedUrl: string,
  { isAnswering, options }: { readonly isAnswering: boolean; readonly options: tls.ConnectionOptions },
): Promise<WorkingMember | null> {
  const firstAmong = async (urls: readonly string[], isMeant = (_: Report) => true) => {
    const others = [...new Set(urls)].filter((url) => /^https?:/.test(url) && !shareUrl([url], [failedUrl]));
    const reports = others.slice(0, URL_COUNT_MAX).map((url) => reportAt(url, options));
    // In their order, so that the same member is named each time.
    for await (const report of reports) if (report.isWorking && isMeant(report)) return report;
    return null;
  };
  const failed = isAnswering ? await reportAt(failedUrl, options) : null;
  // Then the request was only slow.
  if (failed?.isWorking) return null;
  if (failed?.members.length) {
    return await firstAmong(failed.members.flatMap(({ clientUrls }) => clientUrls).sort());
  }
  const held = membersInFolder().filter(({ isRemoved, start }) => !isRemoved && !start?.isStray);
  const urls = [
    ...held.flatMap(({ clientUrls }) => clientUrls),
    ...held.flatMap(({ cluster }) => cluster ?? []),
  ];
  const listsFailed = ({ members }: Report) =>
    members.some(({ clientUrls }) => clientUrls.map(portIn).includes(portIn(failedUrl)));
  return await firstAmong(urls) ?? await firstAmong(USUAL_CLIENT_URLS, listsFailed);
}

async function reportAt(url: string, options: tls.ConnectionOptions): Promise<Report> {
  const [members, isHealthy] = await Promise.all([membersAt(url, options), isHealthyAt(url, options)]);
  const isAt = ({ clientUrls }: Pick<MemberInfo, "clientUrls">) => shareUrl(clientUrls, [url]);
  const listed = members.find(isAt);
  const name = (listed ?? membersInFolder().find((one) => !one.isRemoved && isAt(one)))?.name ?? url;
  return { name, url, members, isWorking: isHealthy && !listed?.isLearner };
}

/** Empty if no member answers there, or if it requires a login. */
async function membersAt(url: string, options: tls.ConnectionOptions): Promise<readonly MemberInfo[]> {
  const channel = channelTo(url, options), call = callOf({ kind: "memberList", linearizable: false });
  const list = await new Responses(channel, call).only(performance.now() + ANSWER_MS_MAX);
  channel.close();
  return list.kind === "answer" ? resultOf(list.answer, "members").members : [];
}

/** A health check reads through a quorum, and needs no login. */
async function isHealthyAt(url: string, options: tls.ConnectionOptions): Promise<boolean> {
  const answer = await askPeer(url, { path: "/health", tls: { client: options }, msMax: ANSWER_MS_MAX });
  return answer.kind === "response" && Object(parsedJson(answer.text)).health === "true";
}
