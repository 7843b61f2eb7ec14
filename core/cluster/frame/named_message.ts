import { initialMembers } from "../identity.ts";
import type { ClusterPlan } from "../plan.ts";
import type { RunViolation } from "../violation.ts";

/** The violation's message, with member names instead of IDs and without the invariant's name. */
export function namedMessage(
  { invariant, message }: Pick<RunViolation, "invariant" | "message">,
  { size, addresses }: ClusterPlan,
): string {
  const text = message.startsWith(`${invariant}: `) ? message.slice(invariant.length + 2) : message;
  return initialMembers(size, addresses).reduce((text, { id, name }) => text.replaceAll(id, name), text);
}
