// `flotilla observe`: looks into a running etcd cluster. A member joins it as a learner, which has no vote,
// and the page shows the log, the messages and the timers that the learner receives. At the end the learner
// is removed again.

import process from "node:process";
import { ClusterError } from "../../deno/client/api_client.ts";
import { readClientTls, schemeOf } from "../../deno/client/client_tls.ts";
import { OBSERVE_FLAGS } from "./flags.ts";
import { observe } from "./observer.ts";
import { readEndpoints } from "../../deno/process/endpoints.ts";
import { fail, runSubcommand, type SubcommandFlags } from "../../deno/process/subcommand.ts";
import { guardConsole } from "../cli/guard_console.ts";

async function main(flags: SubcommandFlags): Promise<number> {
  const endpoints = readEndpoints(flags["endpoints"]!, schemeOf(flags));
  if ("why" in endpoints) return fail(endpoints.why, 2);
  const tls = readClientTls(flags);
  if (tls.kind === "refused") return fail(`${tls.message}; ${tls.remedy}`, 1);
  try {
    const error = await observe(flags, { endpoints, tls: tls.options });
    return error === null ? 0 : fail(error, 1);
  } catch (cause) {
    if (cause instanceof ClusterError) {
      return fail(`cannot observe the cluster: ${withRemedy(cause.message)}`, 1);
    }
    throw cause;
  }
}

function withRemedy(message: string): string {
  const needsUser = /user name is empty|permission denied|invalid auth token/.test(message);
  return needsUser ? `${message}; give --user root:PASSWORD` : message;
}

guardConsole();
process.exit(await runSubcommand("observe", Deno.args, OBSERVE_FLAGS, main));
