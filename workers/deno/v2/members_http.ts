// The cluster's members over HTTP: /v2/members and /v2/machines. (v2http/client.go: membersHandler,
// machinesHandler)

import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { type MemberId, shortId } from "#core/base/ids.ts";
import { parseUrls } from "#core/etcd/flags/urls.ts";
import type { ClientRequest, MemberInfo } from "#core/member/io.ts";
import type { Member } from "#core/member/member.ts";
import { afterIo } from "../turns.ts";
import { V2Refusal } from "./errors.ts";
import type { V2Member } from "./key_store.ts";
import type { V2Reply, V2Request } from "./reply.ts";

export interface V2MembersParts {
  readonly ground: Pick<V2Member, "ask">;
  readonly member: Pick<Member, "leader" | "isRemoved">;
}

/**
 * @param asked its path is below /v2/members: "", "leader" or an id.
 * @throws V2Refusal
 */
export async function answerMembers(
  parts: V2MembersParts,
  { method, path, body }: V2Request,
): Promise<V2Reply> {
  switch (method) {
    case "GET":
      return await show(parts, path);
    case "POST": {
      const peerUrls = peerUrlsIn(body);
      const unixSeconds = Math.floor(Date.now() / 1000);
      const { changed } = await ask(parts, { kind: "memberAdd", peerUrls, isLearner: false, unixSeconds });
      return { status: 201, json: shown(changed!) };
    }
    case "PUT":
    case "DELETE": {
      if (path === "") return { status: 405, allow: "GET,POST,DELETE,PUT" };
      const member = memberIdIn(path);
      await ask(
        parts,
        method === "DELETE"
          ? { kind: "memberRemove", member }
          : { kind: "memberUpdate", member, peerUrls: peerUrlsIn(body) },
      );
      return { status: 204 };
    }
    default:
      return { status: 405, allow: "GET,POST,DELETE,PUT" };
  }
}

/** The client URLs of all members, separated by commas. */
export async function answerMachines(parts: V2MembersParts): Promise<V2Reply> {
  return {
    status: 200,
    text: (await listMembers(parts)).flatMap(({ clientUrls }) => clientUrls).sort().join(", "),
  };
}

async function show(parts: V2MembersParts, path: string): Promise<V2Reply> {
  if (path !== "" && path !== "leader") throw new V2Refusal(404, "Not found");
  const members = await listMembers(parts);
  if (path === "") return { status: 200, json: { members: members.map(shown) } };
  const leader = members.find(({ id }) => id === parts.member.leader);
  if (leader === undefined) throw new V2Refusal(503, "During election");
  return { status: 200, json: shown(leader) };
}

async function listMembers(parts: V2MembersParts): Promise<readonly MemberInfo[]> {
  return (await ask(parts, { kind: "memberList", linearizable: false })).members;
}

async function ask({ ground, member }: V2MembersParts, request: ClientRequest) {
  // As in `ApiHost.request`, so that a peer that has just crashed does not count as connected.
  await new Promise<void>(afterIo);
  const answer = await ground.ask(request);
  if (answer.kind === "ok" && answer.result.kind === "members") return answer.result;
  const why = answer.kind === "ok" ? answer.result.kind : answer.message;
  if (why === ETCD_ERRORS.peerUrlExists.message) throw new V2Refusal(409, "membership: peerURL exists");
  if (why !== ETCD_ERRORS.memberNotFound.message || !("member" in request)) throw new V2Refusal(500, why);
  const id = request.member as MemberId;
  throw member.isRemoved(id)
    ? new V2Refusal(410, `Member permanently removed: ${shortId(id)}`)
    : new V2Refusal(404, `No such member: ${shortId(id)}`);
}

function shown({ id, name, peerUrls, clientUrls }: MemberInfo) {
  return { id: shortId(id), name, peerURLs: peerUrls, clientURLs: clientUrls };
}

function memberIdIn(path: string): MemberId {
  if (!/^[0-9a-f]{1,16}$/i.test(path) || /^0+$/.test(path)) {
    throw new V2Refusal(404, `No such member: ${path}`);
  }
  return path.toLowerCase().padStart(16, "0") as MemberId;
}

/** @throws V2Refusal */
function peerUrlsIn(body: string): readonly string[] {
  let given: unknown;
  try {
    given = JSON.parse(body)?.peerURLs;
  } catch (error) {
    throw new V2Refusal(400, (error as Error).message);
  }
  if (!Array.isArray(given) || given.length === 0) throw new V2Refusal(400, "no valid URLs given");
  const urls = parseUrls(given.join(","));
  if ("why" in urls) throw new V2Refusal(400, urls.why);
  return urls.map(({ url }) => url);
}
