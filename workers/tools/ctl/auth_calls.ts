// What `ctl user`, `role` and `auth` share: their calls, argument counts and output formats.

import { isEtcdError } from "#core/base/etcd_error.ts";
import { headerOf, type MemberAnswer } from "#core/etcd/api/answers.ts";
import { badArgs, type CtlCall, printAs } from "#core/etcd/ctl/call.ts";
import { type GoJson, goJson } from "#core/etcd/ctl/go_json.ts";
import type { WireCall } from "#core/etcd/ctl/grpc_calls.ts";
import { headerJson, headerLines } from "#core/etcd/ctl/printing.ts";
import { CtlFailure, EXIT } from "#core/etcd/ctl/step.ts";
import type { CtlClient } from "./client.ts";
import { show } from "./program_command.ts";

export interface AuthOutput {
  readonly simple: string | readonly string[];
  /** Beside the header. */
  readonly json?: { readonly [name: string]: GoJson | undefined };
  /** After the header; null if etcdctl refuses this format. */
  readonly fields?: readonly string[] | null;
}

/** @throws CtlFailure with the member's error. */
export async function send(client: CtlClient, { endpoints }: CtlCall, call: WireCall): Promise<MemberAnswer> {
  const response = await client.send(endpoints, call);
  if (isEtcdError(response)) throw new CtlFailure(response.message, EXIT.error);
  return response;
}

export function printAuth(
  call: CtlCall,
  answer: MemberAnswer,
  { simple, json, fields = [] }: AuthOutput,
): void {
  const header = headerOf(answer);
  show(printAs(call, {
    simple: () => simple,
    json: () => goJson({ header: headerJson(header), ...json }),
    ...fields !== null && { fields: () => [...headerLines(header), ...fields] },
  }));
}

/** @param error is etcdctl's message for another number of arguments. */
export function exactArgs({ args }: CtlCall, count: 0 | 1 | 2, error: string): readonly [string, string] {
  if (args.length !== count) throw badArgs(error);
  return [args[0] ?? "", args[1] ?? ""];
}
