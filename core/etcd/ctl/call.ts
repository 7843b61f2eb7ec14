// A command in progress: its arguments, flags and endpoints, and the functions by which commands send
// requests and print.

import { copyInto } from "../../base/bytes.ts";
import { isEtcdError } from "../../base/etcd_error.ts";
import type { MemberId } from "../../base/ids.ts";
import type { ClientRequest, ClientResult } from "../../member/io.ts";
import { saturate, uint64ToId } from "../../member/wire/integers.ts";
import { type MemberAnswer, type ResultOf, resultOf } from "../api/answers.ts";
import type { CommandSpec, FlagSpec } from "./flag_words.ts";
import { parseInteger } from "./go_text.ts";
import {
  bytesOfOutput,
  CtlFailure,
  type CtlRun,
  type CtlWorld,
  DEADLINE,
  EXIT,
  type Output,
  print,
  requestFrom,
} from "./step.ts";

export const FORMATS = ["simple", "table", "json", "fields"] as const;
export type Format = (typeof FORMATS)[number];

export interface CtlCommand extends CommandSpec {
  /** @returns the exit code; nothing for a success. */
  run(call: CtlCall): CtlRun<number | void>;
}

export interface CtlCall {
  readonly world: CtlWorld;
  /** From --endpoints, or the default ones. */
  readonly endpoints: readonly string[];
  readonly format: Format;
  readonly hex: boolean;
  readonly args: readonly string[];
  /** The given flags, by name. */
  readonly flags: ReadonlyMap<string, string>;
}

export function isSet({ flags }: Pick<CtlCall, "flags">, flag: string): boolean {
  return flags.get(flag) === "true";
}

/** The value of an int flag; 0 when it was not given. */
export function intFlag({ flags }: Pick<CtlCall, "flags">, flag: string): number {
  return saturate(BigInt(flags.get(flag) ?? 0));
}

/**
 * Sends a request to the first endpoint that answers. etcd's client also tries the next one when one is
 * unavailable.
 */
export function* sendRequest<Kind extends ClientResult["kind"]>(
  call: Pick<CtlCall, "endpoints">,
  request: ClientRequest,
  kind: Kind,
  wrap: (message: string) => CtlFailure = (message) => new CtlFailure(message, EXIT.error),
): CtlRun<{ readonly answer: MemberAnswer; readonly result: ResultOf<Kind> }> {
  for (const endpoint of call.endpoints) {
    const answer = yield* requestFrom(endpoint, request, call.endpoints);
    if (answer.kind === "unreachable") continue;
    if (isEtcdError(answer.response)) throw wrap(answer.response.message);
    return { answer: answer.response, result: resultOf(answer.response, kind) };
  }
  throw wrap(DEADLINE);
}

/** Sends a request to one endpoint, without failover. */
export function* askEndpoint(
  endpoint: string,
  request: ClientRequest,
): CtlRun<{ readonly tookMs: number } & ({ readonly answer: MemberAnswer } | { readonly error: string })> {
  const reply = yield* requestFrom(endpoint, request);
  if (reply.kind === "unreachable") return { tookMs: 0, error: DEADLINE };
  const { tookMs, response } = reply;
  return isEtcdError(response) ? { tookMs, error: response.message } : { tookMs, answer: response };
}

/** Prints lines in the format of --write-out. A format that is left out is refused. */
export function* printAs(
  { format }: Pick<CtlCall, "format">,
  forms: Readonly<Partial<Record<Format, () => string | readonly Output[]>>>,
): CtlRun<void> {
  const form = forms[format];
  if (form === undefined) throw new CtlFailure(`${format} not supported as output format`, EXIT.badFeature);
  const printed = form();
  const lines = typeof printed === "string" ? [printed] : printed;
  if (lines.length > 0) yield* print(joinLines(lines));
}

const NEWLINE = 0x0a;

function joinLines(lines: readonly Output[]): Output {
  if (lines.length === 1) return lines[0]!;
  if (lines.every((line) => typeof line === "string")) return lines.join("\n");
  const parts = lines.map(bytesOfOutput);
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length + 1, 0) - 1).fill(NEWLINE);
  let at = 0;
  for (const part of parts) at = copyInto(whole, at, part) + 1;
  return whole;
}

/** @throws CtlFailure if the argument is not a hexadecimal id. */
export function memberIdArg(
  text: string,
  formatError = (why: string) => `bad member ID arg (${why}), expecting ID in Hex`,
): MemberId {
  const id = parseInteger(text, { base: 16, signed: false });
  if (typeof id === "string") throw badArgs(formatError(id));
  return uint64ToId(id) as MemberId;
}

export function badArgs(message: string): CtlFailure {
  return new CtlFailure(message, EXIT.badArgs);
}

/** A boolean flag. */
export function bool(name: string, about: string, short?: string): FlagSpec {
  return { name, short, kind: "bool", shownDefault: "[=false]", about };
}

export function int(name: string, about: string): FlagSpec {
  return { name, kind: "int", shownDefault: "=0", about };
}

export function time(name: string, shownDefault: string, about: string): FlagSpec {
  return { name, kind: "duration", shownDefault: `=${shownDefault}`, about };
}

export function text(name: string, shownDefault: string, about: string): FlagSpec {
  return { name, kind: "string", shownDefault: `="${shownDefault}"`, about };
}
