// Validates the body of a request from the live view: a list of commands, or { commands, login }.

import { placeOfName } from "#core/cluster/identity.ts";
import type { LocalCommand } from "#core/cluster/local_status.ts";
import { isSiteName } from "#core/cluster/sites/placement.ts";
import { ClusterError } from "./cluster_error.ts";
import type { CallOptions } from "./membership_calls.ts";

type Check = (value: unknown) => boolean;

/**
 * @param names of the cluster's members.
 * @throws ClusterError
 */
export function readPageRequest(
  body: unknown,
  names: readonly unknown[],
): CallOptions & { readonly commands: readonly LocalCommand[] } {
  const { commands, login } = Object(Array.isArray(body) ? { commands: body } : body);
  const shapes = commandShapes((value) => names.includes(value));
  const isCommand = (command: unknown) => {
    const { kind, ...fields } = Object(command);
    return typeof kind === "string" && Object.hasOwn(shapes, kind) && matchesShape(fields, shapes[kind]!);
  };
  const isText = (value: unknown) => typeof value === "string";
  const hasValidLogin = login === undefined ||
    matchesShape(Object(login), { name: isText, password: isText });
  if (Array.isArray(commands) && commands.every(isCommand) && hasValidLogin) return { commands, login };
  throw new ClusterError("these are not actions on this cluster");
}

function commandShapes(member: Check): Readonly<Record<string, Readonly<Record<string, Check>>>> {
  const site: Check = (value) => typeof value === "string" && isSiteName(value);
  return {
    crash: { member },
    restart: { member },
    pause: { member },
    resume: { member },
    wipe: { member },
    promote: { member },
    remove: { member },
    add: {
      learner: (value) => typeof value === "boolean",
      site: (value) => value === undefined || site(value),
    },
    move: { name: (value) => typeof value === "string" && placeOfName(value) !== null, site },
    cut: { from: member, to: member },
    mend: { from: member, to: member },
    cutBoth: { a: member, b: member },
    mendBoth: { a: member, b: member },
    heal: {},
    slowNetwork: { member, delayMs: (ms) => Number.isInteger(ms) && Number(ms) >= 0 && Number(ms) <= 10_000 },
  };
}

function matchesShape(
  fields: Readonly<Record<string, unknown>>,
  shape: Readonly<Record<string, Check>>,
): boolean {
  return Object.keys(fields).every((name) => Object.hasOwn(shape, name)) &&
    Object.entries(shape).every(([name, isValid]) => isValid(fields[name]));
}
