// What a run says about itself, wherever it is opened, if its members are not correct Raft.

import { brokenRuleOf } from "../broken_rules.ts";
import type { ClusterPlan } from "../plan.ts";
import type { AlteredRaftPhrases } from "./altered_raft_en.ts";

export interface Alteration {
  readonly label: string;
  readonly detail: string;
}

/** Empty for correct Raft. */
export function alterationsOf(
  { broken, learner }: Pick<ClusterPlan, "broken" | "learner">,
  text: AlteredRaftPhrases,
): readonly Alteration[] {
  const alterations: Alteration[] = [];
  if (broken !== undefined) {
    const { number } = brokenRuleOf(broken)!;
    alterations.push({ label: text.ruleOff(number), detail: text.quoted(text.titles[broken]) });
  }
  if (learner !== undefined) {
    const detail = learner.kind === "rule" ? text.replacesRule(learner.functionName) : text.replacesAll;
    alterations.push({ label: text.studentCode, detail });
  }
  return alterations;
}
