// member …, move-leader, alarm … and defrag: the commands that change a cluster.

import { type MemberId, shortId } from "../../base/ids.ts";
import type { ClientRequest } from "../../member/io.ts";
import { idToUint64 } from "../../member/wire/integers.ts";
import { clusterHeaderOf, type MemberAnswer, type ResultOf } from "../api/answers.ts";
import { parseUrls } from "../flags/urls.ts";
import {
  askEndpoint,
  badArgs,
  bool,
  type CtlCall,
  type CtlCommand,
  isSet,
  memberIdArg,
  printAs,
  sendRequest,
  text,
} from "./call.ts";
import { goJson, unlessEmpty } from "./go_json.ts";
import { field, headerJson, headerLines, memberJson } from "./printing.ts";
import { CtlFailure, type CtlRun, EXIT, print, printError } from "./step.ts";
import { drawTable } from "./table.ts";

export const CLUSTER_COMMANDS: readonly CtlCommand[] = [
  {
    path: ["member", "list"],
    about: "Lists the cluster's members",
    usage: "",
    flags: [],
    *run(call) {
      const { answer, result: { members } } = yield* sendRequest(call, MEMBER_LIST, "members");
      const header = clusterHeaderOf(answer);
      const rows = members.map((member) => [
        shortId(member.id),
        member.name === "" ? "unstarted" : "started",
        member.name,
        member.peerUrls.join(","),
        member.clientUrls.join(","),
        String(member.isLearner),
      ]);
      yield* printAs(call, {
        simple: () => rows.map((row) => row.join(", ")).join("\n"),
        table: () => drawTable(["ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"], rows),
        json: () => goJson({ header: headerJson(header), members: members.map(memberJson) }),
        fields: () => [
          ...headerLines(header),
          ...members.flatMap((member) => [
            field("ID", idToUint64(member.id)),
            field("Name", member.name),
            ...member.peerUrls.map((url) => field("PeerURL", url)),
            ...member.clientUrls.map((url) => field("ClientURL", url)),
            field("IsLearner", member.isLearner),
            "",
          ]),
        ],
      });
    },
  },
  {
    path: ["member", "add"],
    about: "Adds a member to the list; start it afterwards",
    usage: "<memberName> [options]",
    flags: [
      bool("learner", "without a vote, until it is promoted"),
      text("peer-urls", "", "where its peers reach it"),
    ],
    *run(call) {
      const [name] = call.args;
      if (call.args.length < 1) throw badArgs("member name not provided");
      if (call.args.length > 1) throw badArgs("too many arguments");
      const peerUrls = peerUrlsFlag(call);
      const { answer, result } = yield* sendRequest(call, {
        kind: "memberAdd",
        peerUrls,
        isLearner: isSet(call, "learner"),
        unixSeconds: call.world.unixSeconds,
      }, "members");
      const id = result.changed?.id ?? "";
      const all = result.members.flatMap((member) =>
        member.peerUrls.map((url) => `${member.id === id ? name : member.name}=${url}`)
      );
      yield* printChange(call, answer, result, (cluster) => [
        `Member ${paddedId(id)} added to cluster ${cluster}`,
        "",
        `ETCD_NAME="${name}"`,
        `ETCD_INITIAL_CLUSTER="${all.join(",")}"`,
        `ETCD_INITIAL_ADVERTISE_PEER_URLS="${peerUrls.join(",")}"`,
        `ETCD_INITIAL_CLUSTER_STATE="existing"`,
      ]);
    },
  },
  memberVerb({
    verb: "remove",
    about: "Removes a member from the cluster",
    done: "removed from",
    request: (member) => ({ kind: "memberRemove", member }),
  }),
  memberVerb({
    verb: "promote",
    about: "Promotes a learner to a voter",
    done: "promoted in",
    request: (member) => ({ kind: "memberPromote", member }),
  }),
  memberVerb({
    verb: "update",
    about: "Changes a member's peer URLs",
    done: "updated in",
    flags: [text("peer-urls", "", "where its peers reach it from now on")],
    request: (member, call) => ({ kind: "memberUpdate", member, peerUrls: peerUrlsFlag(call) }),
  }),
  {
    path: ["move-leader"],
    about: "Transfers leadership to another member",
    usage: "<transferee-member-id>",
    flags: [],
    *run(call) {
      if (call.args.length !== 1) throw badArgs("move-leader command needs 1 argument");
      const target = memberIdArg(call.args[0]!, (why) => why);
      for (const endpoint of call.endpoints) {
        const reply = yield* askEndpoint(endpoint, { kind: "status" });
        if ("error" in reply) continue;
        const { header: { memberId }, result } = reply.answer;
        if (result.kind !== "status" || result.leader !== memberId) continue;
        yield* sendRequest({ endpoints: [endpoint] }, { kind: "moveLeader", target }, "done");
        return yield* print(`Leadership transferred from ${shortId(memberId)} to ${shortId(target)}`);
      }
      throw badArgs(`no leader endpoint given at [${call.endpoints.join(" ")}]`);
    },
  },
  alarmVerb("list", "Alarms that are on"),
  alarmVerb("disarm", "Clears all alarms"),
  {
    path: ["defrag"],
    about: "Defragments each endpoint's database, to free disk space",
    usage: "",
    flags: [bool("cluster", "at every member")],
    *run(call) {
      let exitCode: number = EXIT.success;
      for (const endpoint of yield* endpointsOf(call)) {
        const reply = yield* askEndpoint(endpoint, { kind: "defragment" });
        if ("answer" in reply) yield* print(`Finished defragmenting etcd member[${endpoint}]`);
        else {
          exitCode = EXIT.error;
          yield* printError(`Failed to defragment etcd member[${endpoint}] (${reply.error})`);
        }
      }
      return exitCode;
    },
  },
];

const MEMBER_LIST = { kind: "memberList", linearizable: false } as const;

/** The given endpoints; with --cluster, the client URLs of all members, from a member's list. */
export function* endpointsOf(call: CtlCall): CtlRun<readonly string[]> {
  if (!isSet(call, "cluster")) return call.endpoints;
  const { result } = yield* sendRequest(
    call,
    MEMBER_LIST,
    "members",
    (message) =>
      new CtlFailure(`failed to fetch endpoints from etcd cluster member list: ${message}`, EXIT.error),
  );
  return result.members.flatMap(({ clientUrls }) => clientUrls);
}

function memberVerb({ verb, about, done, flags = [], request }: {
  readonly verb: string;
  readonly about: string;
  readonly done: string;
  readonly flags?: CtlCommand["flags"];
  readonly request: (member: MemberId, call: CtlCall) => ClientRequest;
}): CtlCommand {
  return {
    path: ["member", verb],
    about,
    usage: flags.length === 0 ? "<memberID>" : "<memberID> [options]",
    flags,
    *run(call) {
      if (call.args.length !== 1) throw badArgs("member ID is not provided");
      const member = memberIdArg(call.args[0]!);
      const { answer, result } = yield* sendRequest(call, request(member, call), "members");
      yield* printChange(call, answer, { ...result, changed: null }, (cluster) => [
        `Member ${paddedId(member)} ${done} cluster ${cluster}`,
      ]);
    },
  };
}

function alarmVerb(verb: "list" | "disarm", about: string): CtlCommand {
  return {
    path: ["alarm", verb],
    about,
    usage: "",
    flags: [],
    *run(call) {
      if (call.args.length > 0) throw badArgs(`alarm ${verb} command accepts no arguments`);
      const list = { kind: "alarm", action: "get", member: null, alarm: "none" } as const;
      const { result } = yield* sendRequest(call, list, "alarms");
      if (verb === "disarm") {
        // One request for each alarm, as etcd's client does, because a member clears only the named one.
        for (const each of result.alarms) {
          yield* sendRequest(call, { kind: "alarm", action: "deactivate", ...each }, "alarms");
        }
      }
      const alarms = result.alarms.map(({ member, alarm }) => ({
        id: idToUint64(member),
        name: alarm === "noSpace" ? "NOSPACE" : "CORRUPT",
        number: alarm === "noSpace" ? 1 : 2,
      }));
      yield* printAs(call, {
        simple: () => alarms.map(({ id, name }) => `memberID:${id} alarm:${name} `),
        json: () =>
          goJson({ alarms: unlessEmpty(alarms.map(({ id, number }) => ({ memberID: id, alarm: number }))) }),
        // etcdctl 3.4 crashes here, because this answer has no header.
        fields: () => alarms.flatMap(({ id, name }) => [field("MemberID", id), `"AlarmType" : ${name}`, ""]),
      });
    },
  };
}

function peerUrlsFlag(call: CtlCall): readonly string[] {
  const urls = call.flags.get("peer-urls") ?? "";
  if (urls === "") throw badArgs("member peer urls not provided");
  const parsed = parseUrls(urls);
  if ("why" in parsed) throw new CtlFailure(parsed.why, EXIT.error);
  return parsed.map(({ url }) => url);
}

/** Pads an id with spaces instead of zeros, as etcdctl's member commands do. (%16x) */
function paddedId(id: string): string {
  return id.replace(/^0+(?=.)/, (zeros) => " ".repeat(zeros.length));
}

function printChange(
  call: CtlCall,
  answer: MemberAnswer,
  { members, changed }: Pick<ResultOf<"members">, "members" | "changed">,
  plain: (cluster: string) => readonly string[],
): CtlRun<void> {
  return printAs(call, {
    simple: () => plain(paddedId(answer.header.clusterId)),
    json: () =>
      goJson({
        header: headerJson(clusterHeaderOf(answer)),
        member: changed === null ? undefined : memberJson(changed),
        members: members.map(memberJson),
      }),
  });
}
