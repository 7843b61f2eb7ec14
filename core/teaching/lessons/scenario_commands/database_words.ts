// Commands that fill a database and free it again: `overwrite x times=8 bytes=65536`, `defrag n1`, `disarm`.

import { utf8 } from "#core/base/bytes.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import type { ScriptCluster, Waits } from "../script_cluster.ts";
import { readMember } from "./action_words.ts";
import type { Arguments } from "./arguments.ts";
import { outcomeText } from "./client_words.ts";

export const DATABASE_USAGES = {
  overwrite: "overwrite <key> [times=1] [bytes=1024]",
  defrag: "defrag <member>",
  disarm: "disarm",
} as const;

const TIMES_MAX = 100;
const VALUE_BYTES_MAX = 128 * 1024;

/** A command of several requests ends at the first that fails. */
export function* runDatabaseCommand(verb: string, args: Arguments, cluster: ScriptCluster): Waits<string> {
  const member = verb === "defrag" ? readMember(args, cluster) : cluster.defaultEndpoint();
  if (member === null) return args.fail("no member is running");
  const requests = verb === "overwrite"
    ? readPuts(args)
    : verb === "defrag"
    ? [{ kind: "defragment" } as const]
    : (cluster.sim.member(member).member?.machine ?? args.fail("expected a simulated cluster")).alarms.list(
      "none",
    )
      .map((alarm) => ({ kind: "alarm", action: "deactivate", ...alarm } as const));
  args.end();
  let text = "ok";
  for (const request of requests) {
    const operation = yield* cluster.askAndWait(member, request);
    text = outcomeText(operation);
    if (operation.outcome !== "ok") break;
  }
  return text;
}

function readPuts(args: Arguments) {
  const [times, bytes] = [args.namedNumber("times", 1), args.namedNumber("bytes", 1024)];
  if (times < 1 || times > TIMES_MAX) args.fail(`expected times= from 1 to ${TIMES_MAX}`);
  if (bytes > VALUE_BYTES_MAX) args.fail(`expected bytes= up to ${VALUE_BYTES_MAX}`);
  const request = putRequest({ key: utf8(args.word("a key")), value: utf8("v".repeat(bytes)) });
  return Array.from({ length: times }, () => request);
}
