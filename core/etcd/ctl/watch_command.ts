// watch: reports every change to a key or a range, from now or from an older revision on.

import { isEtcdError } from "../../base/etcd_error.ts";
import type { KeyValue } from "../../member/kv/requests.ts";
import type { WatchEvent } from "../../member/kv/stored_events.ts";
import { AUTO_WATCH_ID } from "../../member/kv/watch_hub.ts";
import { headerOf, type MemberAnswer, resultOf } from "../api/answers.ts";
import { badArgs, bool, type CtlCall, type CtlCommand, int, intFlag, isSet, printAs } from "./call.ts";
import { goJson } from "./go_json.ts";
import { keySpan } from "./kv_commands.ts";
import { headerJson, headerLines, kvJson, kvLines, kvPlain } from "./printing.ts";
import { CtlFailure, type CtlRun, EXIT, printError, type WatchUpdate } from "./step.ts";

export const WATCH_COMMAND: CtlCommand = {
  path: ["watch"],
  about: "Watches a key or a range for changes",
  usage: "[options] [key or prefix] [range_end]",
  flags: [
    bool("prefix", "all keys that begin so"),
    bool("prev-kv", "print the pair as it was before"),
    int("rev", "from this revision on"),
  ],
  *run(call) {
    const [key, end] = call.args;
    const prefix = isSet(call, "prefix");
    if (key === undefined || call.args.length > 2) throw badArgs("bad number of arguments");
    if (end !== undefined && prefix) throw badArgs("`range_end` and `--prefix` are mutually exclusive");
    const create = {
      ...keySpan(key, { end, prefix, fromKey: false }),
      watchId: AUTO_WATCH_ID,
      startRevision: intFlag(call, "rev"),
      prevKv: isSet(call, "prev-kv"),
      noPut: false,
      noDelete: false,
      progressNotify: false,
      fragment: false,
    };
    let update = (yield { kind: "watch", endpoint: call.endpoints[0] ?? "", create }) as WatchUpdate;
    for (;; update = (yield { kind: "watchNext" }) as WatchUpdate) {
      if (update.kind === "ended") throw cancelled();
      if (isEtcdError(update.response)) {
        yield* printError(`watch was canceled (${update.response.message})`);
        throw cancelled();
      }
      const result = resultOf(update.response, "watch");
      if (result.cancelled) {
        const why = result.compactRevision > 0
          ? "etcdserver: mvcc: required revision has been compacted"
          : result.cancelReason;
        yield* printError(`watch was canceled (${why})`);
        throw cancelled();
      }
      if (result.events.length > 0) yield* printEvents(call, update.response, result.events);
    }
  },
};

function cancelled(): CtlFailure {
  return new CtlFailure("watch is canceled by the server", EXIT.interrupted);
}

function printEvents(call: CtlCall, answer: MemberAnswer, events: readonly WatchEvent[]): CtlRun<void> {
  const header = headerOf(answer);
  const plain = (kv: KeyValue) => kvPlain(kv, { hex: call.hex, valueOnly: false });
  return printAs(call, {
    simple: () =>
      events.flatMap(({ kind, kv, prevKv }) => [
        kind === "put" ? "PUT" : "DELETE",
        ...(prevKv === null ? [] : plain(prevKv)),
        ...plain(kv),
      ]),
    json: () =>
      goJson({
        Header: headerJson(header),
        Events: events.map(({ kind, kv, prevKv }) => ({
          type: kind === "put" ? undefined : 1,
          kv: kvJson(kv),
          prev_kv: prevKv === null ? undefined : kvJson(prevKv),
        })),
        CompactRevision: 0,
        Canceled: false,
        Created: false,
      }),
    fields: () => [
      ...headerLines(header),
      ...events.flatMap(({ kind, kv, prevKv }) => [
        `"Type" : ${kind === "put" ? "PUT" : "DELETE"}`,
        ...(prevKv === null ? [] : kvLines("Prev", prevKv)),
        ...kvLines("", kv),
      ]),
    ],
  });
}
