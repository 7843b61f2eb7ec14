// endpoint status, health and hashkv, which send a request to each member separately.

import { ETCD_ERRORS } from "../../base/etcd_error.ts";
import { shortId } from "../../base/ids.ts";
import { utf8 } from "../../base/bytes.ts";
import { rangeRequest } from "../../member/kv/requests.ts";
import { idToUint64 } from "../../member/wire/integers.ts";
import { headerOf, type MemberAnswer, resultOf } from "../api/answers.ts";
import { askEndpoint, bool, type CtlCall, type CtlCommand, int, intFlag, printAs } from "./call.ts";
import { endpointsOf } from "./cluster_commands.ts";
import { type GoJson, goJson, unlessEmpty } from "./go_json.ts";
import { duration, humanBytes } from "./go_text.ts";
import { field, headerJson, headerLines } from "./printing.ts";
import { CtlFailure, type CtlRun, EXIT, print, printError } from "./step.ts";
import { drawTable } from "./table.ts";

const CLUSTER_FLAG = bool("cluster", "use all endpoints from the cluster member list");

/** One endpoint's answer in all forms. */
interface EndpointText {
  readonly plain: string;
  readonly cells: readonly string[];
  readonly json: GoJson;
  readonly lines: readonly string[];
}

export const ENDPOINT_COMMANDS: readonly CtlCommand[] = [
  {
    path: ["endpoint", "status"],
    about: "Prints the status of each endpoint",
    usage: "",
    flags: [CLUSTER_FLAG],
    *run(call) {
      const texts: EndpointText[] = [];
      const endpoints = yield* endpointsOf(call);
      for (const endpoint of endpoints) {
        const reply = yield* askEndpoint(endpoint, { kind: "status" });
        if ("answer" in reply) texts.push(statusText(endpoint, reply.answer));
        else yield* printError(`Failed to get the status of endpoint ${endpoint} (${reply.error})`);
      }
      yield* printAll(call, STATUS_HEADS, texts);
      return texts.length < endpoints.length ? EXIT.error : EXIT.success;
    },
  },
  {
    path: ["endpoint", "health"],
    about: "Checks whether each endpoint is healthy",
    usage: "",
    flags: [CLUSTER_FLAG],
    *run(call) {
      const texts: (EndpointText & { readonly error: string })[] = [];
      for (const endpoint of yield* endpointsOf(call)) {
        // Alarms do not count: for etcdctl 3.4 a member with a full database is healthy.
        const reply = yield* askEndpoint(endpoint, rangeRequest({ key: utf8("health") }));
        // Permissions are checked after the quorum has answered.
        const error = "error" in reply && reply.error !== ETCD_ERRORS.permissionDenied.message
          ? reply.error
          : "";
        const isHealthy = error === "";
        const took = duration(reply.tookMs);
        texts.push({
          error,
          plain: isHealthy
            ? `${endpoint} is healthy: successfully committed proposal: took = ${took}`
            : `${endpoint} is unhealthy: failed to commit proposal: ${error}`,
          cells: [endpoint, String(isHealthy), took, error],
          json: { endpoint, health: isHealthy, took, error: unlessEmpty(error) },
          // etcdctl quotes only the first of these.
          lines: [
            field("Endpoint", endpoint),
            field("Health", isHealthy),
            `"Took" : ${took}`,
            `"Error" : ${error}`,
          ],
        });
      }
      if (call.format === "simple") {
        for (const { plain, error } of texts) yield* error === "" ? print(plain) : printError(plain);
      } else yield* printAll(call, ["ENDPOINT", "HEALTH", "TOOK", "ERROR"], texts);
      if (texts.some(({ error }) => error !== "")) throw new CtlFailure("unhealthy cluster", EXIT.error);
    },
  },
  {
    path: ["endpoint", "hashkv"],
    about: "Prints a hash of each endpoint's keys and their history",
    usage: "",
    flags: [CLUSTER_FLAG, int("rev", "up to this revision (default: all)")],
    *run(call) {
      const texts: EndpointText[] = [];
      for (const endpoint of yield* endpointsOf(call)) {
        const reply = yield* askEndpoint(endpoint, { kind: "hashKv", revision: intFlag(call, "rev") });
        if ("error" in reply) {
          yield* printError(`Failed to get the hash of endpoint ${endpoint} (${reply.error})`);
          throw new CtlFailure(reply.error, EXIT.error);
        }
        const header = headerOf(reply.answer);
        const { hash, compactRevision } = resultOf(reply.answer, "hashKv");
        texts.push({
          plain: `${endpoint}, ${hash}`,
          cells: [endpoint, String(hash)],
          json: {
            Endpoint: endpoint,
            HashKV: {
              header: headerJson(header),
              hash: unlessEmpty(hash),
              compact_revision: unlessEmpty(compactRevision),
            },
          },
          lines: [...headerLines(header), field("Endpoint", endpoint), field("Hash", hash)],
        });
      }
      yield* printAll(call, ["ENDPOINT", "HASH"], texts);
    },
  },
];

const STATUS_HEADS = [
  ...["ENDPOINT", "ID", "VERSION", "DB SIZE", "IS LEADER", "IS LEARNER"],
  ...["RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX", "ERRORS"],
];

function statusText(endpoint: string, answer: MemberAnswer): EndpointText {
  const header = headerOf(answer);
  const status = resultOf(answer, "status");
  const { memberId } = answer.header;
  const { raftTerm, raftIndex, raftAppliedIndex } = status;
  const cells = [
    ...[endpoint, shortId(memberId), status.version, humanBytes(status.dbSizeBytes)],
    ...[status.leader === memberId, status.isLearner, raftTerm, raftIndex, raftAppliedIndex],
    status.errors.join(", "),
  ].map(String);
  const leader = status.leader === null ? 0n : idToUint64(status.leader);
  return {
    plain: cells.join(", "),
    cells,
    json: {
      Endpoint: endpoint,
      Status: {
        header: headerJson(header),
        version: status.version,
        dbSize: unlessEmpty(status.dbSizeBytes),
        leader: unlessEmpty(leader),
        raftIndex: unlessEmpty(raftIndex),
        raftTerm: unlessEmpty(raftTerm),
        raftAppliedIndex: unlessEmpty(raftAppliedIndex),
        errors: unlessEmpty(status.errors),
        dbSizeInUse: unlessEmpty(status.dbSizeInUseBytes),
        isLearner: unlessEmpty(status.isLearner),
      },
    },
    lines: [
      ...headerLines(header),
      field("Version", status.version),
      field("DBSize", status.dbSizeBytes),
      field("Leader", leader),
      field("IsLearner", status.isLearner),
      field("RaftIndex", raftIndex),
      field("RaftTerm", raftTerm),
      field("RaftAppliedIndex", raftAppliedIndex),
      `"Errors" : [${status.errors.join(" ")}]`,
      field("Endpoint", endpoint),
    ],
  };
}

function printAll(call: CtlCall, heads: readonly string[], texts: readonly EndpointText[]): CtlRun<void> {
  return printAs(call, {
    simple: () => texts.map(({ plain }) => plain),
    table: () => drawTable(heads, texts.map(({ cells }) => cells)),
    json: () => goJson(texts.map(({ json }) => json)),
    fields: () => texts.flatMap(({ lines }) => [...lines, ""]),
  });
}
