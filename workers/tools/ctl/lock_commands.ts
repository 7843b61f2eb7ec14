// `ctl lock` and `ctl elect`: wait for a turn in a queue of keys, and hold it until interrupted.

import { create } from "@bufbuild/protobuf";
import { errorText } from "#core/base/refusal.ts";
import { resultOf } from "#core/etcd/api/answers.ts";
import { keyOf, prefixOf, SESSION_TTL } from "#core/etcd/api/concurrency.ts";
import { campaign, observe } from "#core/etcd/api/election_recipes.ts";
import { lock } from "#core/etcd/api/lock_recipes.ts";
import type { Recipe } from "#core/etcd/api/recipe.ts";
import { badArgs, bool, type CtlCall, int, intFlag, isSet } from "#core/etcd/ctl/call.ts";
import { keyValue, responseHeader } from "#core/etcd/ctl/grpc_results.ts";
import { printKv } from "#core/etcd/ctl/kv_commands.ts";
import { CtlFailure, EXIT } from "#core/etcd/ctl/step.ts";
import { bytesOfWord, wordOfBytes } from "#core/etcd/ctl/words.ts";
import { type LeaseId, rangeRequest } from "#core/member/kv/requests.ts";
import { KeyValueSchema } from "#core/member/wire/gen/kv_pb.ts";
import { type ProgramCommand, show } from "./program_command.ts";
import { Session } from "./session.ts";
import { printLine } from "./standard_streams.ts";

const LOCK_TTL = 10;

export const LOCK_COMMAND: ProgramCommand = {
  path: ["lock"],
  about: "Acquires a lock, and holds it until interrupted or while a command runs",
  usage: "<lockname> [exec-command arg1 arg2 ...]",
  flags: [{
    ...int("ttl", "seconds for which the lock outlives this process"),
    shownDefault: `=${LOCK_TTL}`,
  }],
  async execute(call, client) {
    const [name, ...command] = call.args;
    if (name === undefined) {
      throw badArgs("lock takes a lock name argument and an optional command to execute");
    }
    const ttl = call.flags.has("ttl") ? intFlag(call, "ttl") : LOCK_TTL;
    await takeTurn(new Session(client(), call.endpoints), call, {
      ttl: ttl > 0 ? ttl : SESSION_TTL,
      recipe: (lease) => lock(bytesOfWord(name), lease),
      expiry: "session expired",
      command,
    });
  },
};

export const ELECT_COMMAND: ProgramCommand = {
  path: ["elect"],
  about: "Campaigns in an election among clients, or observes it",
  usage: "<election-name> [proposal]",
  flags: [bool("listen", "print each leader's proposal", "l")],
  async execute(call, client) {
    const [name, proposal] = call.args, listens = isSet(call, "listen");
    if (name === undefined || call.args.length > 2) {
      throw badArgs("elect takes one election name argument and an optional proposal argument");
    }
    if (listens && proposal !== undefined) throw badArgs("proposal given but -l is set");
    if (!listens && proposal === undefined) throw badArgs("no proposal argument but -l not set");
    const session = new Session(client(), call.endpoints);
    if (proposal === undefined) return await Promise.race([printLeaders(session, call), interruption()]);
    await takeTurn(session, call, {
      ttl: SESSION_TTL,
      recipe: (lease) => campaign(bytesOfWord(name), lease, bytesOfWord(proposal)),
      expiry: "elect: session expired",
      command: [],
    });
  },
};

interface Turn {
  readonly ttl: number;
  /** Ends when it is this lease's turn. */
  readonly recipe: (lease: LeaseId) => Recipe<unknown>;
  /** The error when the lease is lost. */
  readonly expiry: string;
  /** Runs during the turn. Without one, the turn lasts until a signal. */
  readonly command: readonly string[];
}

async function takeTurn(
  session: Session,
  call: CtlCall,
  { ttl, recipe, expiry, command }: Turn,
): Promise<void> {
  const lease = await session.lease(ttl), interrupted = interruption();
  const key = keyOf(prefixOf(bytesOfWord(call.args[0]!)), lease.id);
  const release = () => session.ask({ kind: "leaseRevoke", id: lease.id });
  let isExpired = false;
  const lost = lease.expired.then(() => (isExpired = true, fail(expiry)));
  try {
    await Promise.race([
      session.run(recipe(lease.id), () => {}),
      lost,
      interrupted.then(() => fail("context canceled")),
    ]);
    // The key can have been deleted while it stood in the queue.
    const answer = await session.ask(rangeRequest({ key })), own = resultOf(answer, "range");
    if (own.kvs.length === 0) fail(expiry);
    if (command.length === 0) {
      show(printKv(call, answer, own));
      await Promise.race([interrupted, lost]);
    } else {
      lost.catch(() =>
        printLine("error", "The lock's lease has expired, so the command is no longer protected.")
      );
      await runProgram(command, { ETCD_LOCK_KEY: wordOfBytes(key), ETCD_LOCK_REV: String(own.revision) });
      if (isExpired) fail(expiry);
    }
  } catch (error) {
    if (!isExpired) await release().catch(() => {});
    throw error;
  }
  await release();
}

async function printLeaders(session: Session, call: CtlCall): Promise<void> {
  await session.run(observe(bytesOfWord(call.args[0]!)), (fields) => {
    const header = responseHeader(fields.header), kvs = [keyValue(create(KeyValueSchema, fields.kv))];
    const result = { kind: "range", revision: header.revision, kvs, more: false, count: 0 } as const;
    show(printKv(call, { header, result }, result));
  });
  fail("elect: observer lost");
}

async function runProgram([program, ...args]: readonly string[], env: Record<string, string>): Promise<void> {
  let status: Deno.CommandStatus;
  try {
    status = await new Deno.Command(program!, { args, env, stdin: "null" }).spawn().status;
  } catch (error) {
    const why = error instanceof Deno.errors.NotFound
      ? "executable file not found in $PATH"
      : errorText(error);
    fail(`exec: "${program}": ${why}`);
  }
  if (!status.success) {
    fail(status.signal === null ? `exit status ${status.code}` : `signal: ${status.signal}`);
  }
}

/** From this call on, these signals do not end the process. */
function interruption(): Promise<void> {
  return new Promise((resolve) => {
    Deno.addSignalListener("SIGINT", resolve);
    Deno.addSignalListener(Deno.build.os === "windows" ? "SIGBREAK" : "SIGTERM", resolve);
  });
}

function fail(message: string): never {
  throw new CtlFailure(message, EXIT.error);
}
