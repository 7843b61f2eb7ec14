// The interface between a command and its host. A command is a generator: it decides what to do and what to
// print, and yields each action as a step. The host (a page, a test, a process) sends the requests, waits,
// and shows the text. So one etcdctl works with workers in a tab and with a simulated cluster, and can be
// tested without either.

import type { ClientRequest, ClientResponse, WatchCreate } from "../../member/io.ts";
import type { CommandSpec } from "./flag_words.ts";
import { bytesOfWord, hasRawBytes, withoutRawBytes, wordOfBytes } from "./words.ts";

/** What a command prints: a word of `bytesOfWord`, or stored bytes, which need no decoding on their way to a pipe. */
export type Output = string | Uint8Array;

/** One action of a command. The generator is resumed with the type in brackets. */
export type CtlStep =
  /** Prints lines; `text` has no newline at its end. [nothing] */
  | {
    readonly kind: "print";
    readonly stream: "out" | "error";
    readonly text: string;
    /** For a host that can write any bytes, if they may not be UTF-8. */
    readonly exact?: Output;
  }
  /** Sends a request to the member at an endpoint, which is written as the user gave it. [CtlAnswer] */
  | {
    readonly kind: "request";
    readonly endpoint: string;
    readonly request: ClientRequest;
    /** A host that can wait for several endpoints at once may use any of these instead. */
    readonly anyOf?: readonly string[];
  }
  /** Opens a watch. [its first WatchUpdate] */
  | { readonly kind: "watch"; readonly endpoint: string; readonly create: WatchCreate }
  /** Waits for the next update of the open watch. [WatchUpdate] */
  | { readonly kind: "watchNext" }
  /** Reads the next line of input. [string, or null at the end of input] */
  | { readonly kind: "line"; readonly prompt: string }
  /** Waits for this many milliseconds of the cluster's time. [nothing] */
  | { readonly kind: "wait"; readonly ms: number }
  /** Fetches a member's snapshot and stores it under this name. [KeptSnapshot] */
  | { readonly kind: "keepSnapshot"; readonly endpoint: string; readonly file: string }
  /** Reads the figures of a stored file. [SnapshotFigures, or null when there is no such file] */
  | { readonly kind: "snapshotFigures"; readonly file: string }
  /** Creates a data directory. Only for a `program`. [the exit code] */
  | { readonly kind: "restoreSnapshot"; readonly args: readonly string[] }
  /** Starts or stops a process of the Procfile. [null, or the reason why not] */
  | { readonly kind: "process"; readonly verb: "start" | "stop" | "restart"; readonly name: string };

export type CtlAnswer =
  | { readonly kind: "answered"; readonly response: ClientResponse; readonly tookMs: number }
  /** The request could not be delivered, or had no response in time. */
  | { readonly kind: "unreachable" };

export type WatchUpdate =
  | { readonly kind: "response"; readonly response: ClientResponse }
  | { readonly kind: "ended" };

export type KeptSnapshot = { readonly kind: "kept" } | { readonly kind: "notKept"; readonly why: string };

/** The figures of `snapshot status`. (clientv3/snapshot: Status) */
export interface SnapshotFigures {
  readonly kind: "status";
  /** CRC-32C of the content, as an unsigned number. */
  readonly hash: number;
  readonly revision: number;
  /** Number of pairs in all buckets, not only keys. */
  readonly totalKeys: number;
  readonly totalSizeBytes: number;
}

export type CtlResume =
  | CtlAnswer
  | WatchUpdate
  | KeptSnapshot
  | SnapshotFigures
  | string
  | number
  | null
  | undefined;

/** A command in progress. It returns its exit code. */
export type CtlRun<Result = number> = Generator<CtlStep, Result, CtlResume>;

/** Exit codes of etcdctl 3.4. (etcdctl/ctlv3/command/error.go) */
export const EXIT = {
  success: 0,
  error: 1,
  badConnection: 2,
  invalidInput: 3,
  badFeature: 4,
  interrupted: 5,
  badArgs: 128,
} as const;

/** What etcd's client says when it gets no answer in time. */
export const DEADLINE = "context deadline exceeded";

/** The environment of the command line. */
export interface CtlWorld {
  /** The default endpoints. */
  readonly endpoints: readonly string[];
  /** The processes of the Procfile, in order. */
  readonly processes: readonly { readonly name: string; readonly isRunning: boolean }[];
  /** Becomes part of an added member's id. Whole seconds since 1970. */
  readonly unixSeconds: number;
  /** Only where the command is a process of its own. */
  readonly program?: {
    /** What the user types for "etcdctl". */
    readonly name: string;
    /** Commands that the process carries out itself. */
    readonly commands: readonly CommandSpec[];
    variable(name: string): string | undefined;
    /** All of the standard input. */
    readInput(): Uint8Array;
  };
}

/** Ends a command with a message and an exit code. The host catches it. */
export class CtlFailure extends Error {
  override name = "CtlFailure";
  readonly exitCode: number;

  /** @param message printed after "Error: "; empty when everything was printed already. */
  constructor(message: string, exitCode: number) {
    super(message);
    this.exitCode = exitCode;
  }
}

export function* print(exact: Output): CtlRun<void> {
  if (typeof exact === "string" && !hasRawBytes(exact)) {
    yield { kind: "print", stream: "out", text: exact };
    return;
  }
  yield {
    kind: "print",
    stream: "out",
    exact,
    // A host that writes bytes never reads this.
    get text() {
      return withoutRawBytes(wordOfOutput(exact));
    },
  };
}

export function bytesOfOutput(output: Output): Uint8Array {
  return typeof output === "string" ? bytesOfWord(output) : output;
}

export function wordOfOutput(output: Output): string {
  return typeof output === "string" ? output : wordOfBytes(output);
}

export function* printError(text: string): CtlRun<void> {
  yield { kind: "print", stream: "error", text };
}

/** Reads a line of input; null at its end. */
export function* readLine(prompt: string): CtlRun<string | null> {
  return (yield { kind: "line", prompt }) as string | null;
}

/** Sends a request to one endpoint. */
export function* requestFrom(
  endpoint: string,
  request: ClientRequest,
  anyOf?: readonly string[],
): CtlRun<CtlAnswer> {
  return (yield { kind: "request", endpoint, request, anyOf }) as CtlAnswer;
}
