// The etcdctl commands lease grant, revoke, timetolive, list and keep-alive.

import { fromUtf8 } from "../../base/bytes.ts";
import type { EtcdError } from "../../base/etcd_error.ts";
import type { LeaseId } from "../../member/kv/requests.ts";
import { int64ToId, saturate } from "../../member/wire/integers.ts";
import { headerOf, type MemberAnswer, resultOf } from "../api/answers.ts";
import { badArgs, bool, type CtlCall, type CtlCommand, isSet, printAs, sendRequest } from "./call.ts";
import { type GoJson, goJson } from "./go_json.ts";
import { parseInteger } from "./go_text.ts";
import { renew, type Renewed } from "./lease_renewal.ts";
import { field, headerJson, headerLines, leaseNumber } from "./printing.ts";
import { CtlFailure, type CtlRun, EXIT, print } from "./step.ts";

/** etcd's client renews a lease three times within its time to live. */
const RENEWALS_PER_LIFE = 3;

export const LEASE_COMMANDS: readonly CtlCommand[] = [
  {
    path: ["lease", "grant"],
    about: "Grants a lease",
    usage: "<ttl>",
    flags: [],
    *run(call) {
      const [ttlText] = call.args;
      if (ttlText === undefined || call.args.length > 1) {
        throw badArgs("lease grant command needs TTL argument");
      }
      const ttl = parseInteger(ttlText, { base: 10, signed: true });
      if (typeof ttl === "string") throw badArgs(`bad TTL (${ttl})`);
      const request = { kind: "leaseGrant", id: "", ttl: saturate(ttl) } as const;
      const { answer, result } = yield* sendRequest(call, request, "leaseGrant", failing("grant"));
      yield* printLease(call, answer, {
        plain: [`lease ${result.id} granted with TTL(${result.ttl}s)`],
        json: { ID: leaseNumber(result.id), TTL: result.ttl, Error: "" },
        lines: [field("ID", leaseNumber(result.id)), field("TTL", result.ttl)],
      });
    },
  },
  {
    path: ["lease", "revoke"],
    about: "Revokes a lease, and deletes its keys",
    usage: "<leaseID>",
    flags: [],
    *run(call) {
      const id = leaseArg(call, "lease revoke command needs 1 argument");
      const request = { kind: "leaseRevoke", id } as const;
      const { answer } = yield* sendRequest(call, request, "leaseRevoke", failing("revoke"));
      const header = headerOf(answer);
      yield* printAs(call, {
        simple: () => `lease ${id} revoked`,
        json: () => goJson({ header: headerJson(header) }),
        fields: () => headerLines(header),
      });
    },
  },
  {
    path: ["lease", "timetolive"],
    about: "Prints a lease's remaining time",
    usage: "<leaseID> [options]",
    flags: [bool("keys", "list the keys attached to it")],
    *run(call) {
      const id = leaseArg(call, "lease timetolive command needs lease ID as argument");
      const keys = isSet(call, "keys");
      const request = { kind: "leaseTimeToLive", id, keys } as const;
      const { answer, result } = yield* sendRequest(call, request, "leaseTimeToLive");
      const { ttl, grantedTtl } = result;
      const names = result.keys.map(fromUtf8);
      const attached = keys ? `, attached keys([${names.join(" ")}])` : "";
      yield* printLease(call, answer, {
        plain: [
          ttl === -1
            ? `lease ${id} already expired`
            : `lease ${id} granted with TTL(${grantedTtl}s), remaining(${ttl}s)${attached}`,
        ],
        json: {
          id: leaseNumber(id),
          ttl,
          "granted-ttl": grantedTtl,
          keys: names.length === 0 ? null : result.keys,
        },
        lines: [
          field("ID", leaseNumber(id)),
          field("TTL", ttl),
          field("GrantedTTL", grantedTtl),
          ...names.map((name) => field("Key", name)),
        ],
      });
    },
  },
  {
    path: ["lease", "list"],
    about: "Lists all leases",
    usage: "",
    flags: [],
    *run(call) {
      const { answer, result } = yield* sendRequest(call, { kind: "leaseLeases" }, "leaseLeases");
      yield* printLease(call, answer, {
        plain: [`found ${result.ids.length} leases`, ...result.ids],
        json: { leases: result.ids.map((id) => ({ id: leaseNumber(id) })) },
        lines: result.ids.map((id) => field("ID", leaseNumber(id))),
      });
    },
  },
  {
    path: ["lease", "keep-alive"],
    about: "Renews a lease until it is interrupted",
    usage: "[options] <leaseID>",
    flags: [bool("once", "renew it once and end")],
    *run(call) {
      const id = leaseArg(call, "lease keep-alive command needs lease ID as argument");
      const request = { kind: "leaseKeepAlive", id } as const;
      const { answer, result } = yield* sendRequest(call, request, "leaseKeepAlive", connectionFailure);
      if (!isSet(call, "once")) return yield* keepAlive(call, answer);
      if (result.ttl <= 0) throw connectionFailure("etcdserver: requested lease not found");
      yield* printRenewal(call, answer);
    },
  },
];

/** @param first the response to the first renewal. */
function* keepAlive(call: CtlCall, first: MemberAnswer): CtlRun<void> {
  const { id } = resultOf(first, "leaseKeepAlive");
  let last: Renewed | null = { kind: "renewed", answer: first, endpoints: call.endpoints };
  while (last !== null) {
    const lifeMs: number = 1000 * resultOf(last.answer, "leaseKeepAlive").ttl;
    if (lifeMs <= 0) break;
    yield* printRenewal(call, last.answer);
    const pauseMs = lifeMs / RENEWALS_PER_LIFE;
    yield { kind: "wait", ms: pauseMs };
    const next: Renewed | EtcdError | null = yield* renew({
      id,
      endpoints: last.endpoints,
      leftMs: lifeMs - pauseMs,
    });
    if (next?.kind === "error") throw connectionFailure(next.message);
    last = next;
  }
  yield* print(`lease ${id} expired or revoked.`);
}

function printRenewal(call: CtlCall, answer: MemberAnswer): CtlRun<void> {
  const { id, ttl } = resultOf(answer, "leaseKeepAlive");
  return printLease(call, answer, {
    plain: [`lease ${id} keepalived with TTL(${ttl})`],
    json: { ID: leaseNumber(id), TTL: ttl },
    lines: [field("ID", leaseNumber(id)), field("TTL", ttl)],
  });
}

function connectionFailure(message: string): CtlFailure {
  return new CtlFailure(message, EXIT.badConnection);
}

interface LeaseText {
  readonly plain: readonly string[];
  /** Printed beside the header's own fields. */
  readonly json: { readonly [name: string]: GoJson };
  readonly lines: readonly string[];
}

function printLease(call: CtlCall, answer: MemberAnswer, { plain, json, lines }: LeaseText): CtlRun<void> {
  const header = headerOf(answer);
  return printAs(call, {
    simple: () => plain,
    json: () => goJson({ ...headerJson(header), ...json }),
    fields: () => [...headerLines(header), ...lines],
  });
}

function failing(verb: string): (message: string) => CtlFailure {
  return (message) => new CtlFailure(`failed to ${verb} lease (${message})`, EXIT.error);
}

/**
 * Parses the single lease ID argument.
 * @param missing the error message if it is absent.
 */
function leaseArg({ args }: CtlCall, missing: string): LeaseId {
  if (args.length !== 1) throw badArgs(missing);
  const id = parseInteger(args[0]!, { base: 16, signed: true });
  if (typeof id === "string") throw badArgs(`bad lease ID arg (${id}), expecting ID in Hex`);
  return int64ToId(id);
}
