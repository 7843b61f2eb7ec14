// Validates the body of a request from the live view: a list of commands, or { commands, login }.

import * as v from "valibot";
import { integerIn, invalidField } from "#core/base/schema.ts";
import type { LocalCommand } from "#core/cluster/local_status.ts";
import { MEMBER_NAME, SITE_NAME } from "#core/cluster/timeline/saved_runs/saved_actions.ts";
import { ClusterError } from "../text/cluster_error.ts";
import type { CallOptions } from "../cluster.ts";

const DELAY_MS_MAX = 10_000;

/**
 * @param names of the cluster's members.
 * @throws ClusterError
 */
export function readPageRequest(
  body: unknown,
  names: readonly unknown[],
): CallOptions & { readonly commands: readonly LocalCommand[] } {
  const request = Object(Array.isArray(body) ? { commands: body } : body);
  const field = invalidField(requestSchema(names), request);
  if (field === null) return { commands: request.commands, login: request.login };
  throw new ClusterError(`these are not actions on this cluster: see the field ${JSON.stringify(field)}`);
}

function requestSchema(names: readonly unknown[]): v.GenericSchema {
  const member = v.custom((name) => names.includes(name));
  const command = v.variant("kind", [
    v.strictObject({
      kind: v.picklist(["crash", "restart", "pause", "resume", "wipe", "promote", "remove"]),
      member,
    }),
    v.strictObject({ kind: v.literal("add"), learner: v.boolean(), site: v.optional(SITE_NAME) }),
    v.strictObject({ kind: v.literal("move"), name: MEMBER_NAME, site: SITE_NAME }),
    v.strictObject({ kind: v.picklist(["cut", "mend"]), from: member, to: member }),
    v.strictObject({ kind: v.picklist(["cutBoth", "mendBoth"]), a: member, b: member }),
    v.strictObject({ kind: v.literal("heal") }),
    v.strictObject({ kind: v.literal("slowNetwork"), member, delayMs: integerIn(0, DELAY_MS_MAX) }),
  ]);
  return v.strictObject({
    commands: v.array(command),
    login: v.optional(v.strictObject({ name: v.string(), password: v.string() })),
  });
}
