// The paste is read with one shell, but its commands may be typed on separate machines. An exported variable then
// reaches a later member here, and not there.

import { doubt } from "../cannot_tell.ts";
import { isEtcdVariable, type Launch } from "./launch.ts";
import { startOf } from "./traced.ts";

/** A variable that is exported once is meant for all. One that some members export anew is not. */
export function withInheritanceDoubt(launch: Launch, all: readonly Launch[]): Launch {
  if (launch.form !== "shell" || launch.doubt !== undefined) return launch;
  const earlier = all.filter(({ span }) => span.to <= launch.span.from);
  const inherited = [...launch.env.keys()].filter(isEtcdVariable).find((name) => {
    const isInherited = earlier.some((other) => assignmentOf(name, other) === assignmentOf(name, launch));
    const assignments = new Set(all.flatMap((one) => assignmentOf(name, one) ?? []));
    return isInherited && assignments.size > 1;
  });
  return inherited ? { ...launch, doubt: doubt("inherited", inherited, launch.span.from) } : launch;
}

/** Where the launch's value of the variable is set. */
function assignmentOf(name: string, { env }: Launch): number | undefined {
  const variable = env.get(name);
  return variable && startOf(variable.name);
}
