// How entries are applied under the paper's literal rules, and under students' rules. A real member has neither,
// and gets `applyEntry` itself.

import type { MemberOptions } from "../options.ts";
import type { RaftRules } from "../raft/rules.ts";
import { confChangeCodec } from "../wire/conf_change_codec.ts";
import { decodeLogCommand } from "../wire/request_codec.ts";
import { isLongTxnEntry } from "../wire/write_codec.ts";
import { type Applier, applyEntry } from "./applier.ts";
import { isRepeated } from "./numbered_command.ts";

export function applierOf({ rules, raft }: MemberOptions): Applier {
  const apply = rules.literal ? applyLiterally : applyEntry;
  const serves = raft?.rules?.servesCommand;
  return serves === undefined ? apply : skippingRepeats(apply, serves);
}

/** In the paper, a configuration change only gives or takes votes. */
const applyLiterally: Applier = (entry, target, isRecent) => {
  if (entry.kind === "normal") return applyEntry(entry, target, isRecent);
  const { machine, raft } = target;
  const confChange = confChangeCodec.decode(entry.kind, entry.data);
  machine.applyNothing(entry.index);
  machine.members.setLearners(raft.applyConfChange(confChange).learners);
  return null;
};

/** A student's rule decides whether a numbered command is executed. A skipped one is still answered. */
function skippingRepeats(apply: Applier, serves: NonNullable<RaftRules["servesCommand"]>): Applier {
  return (entry, target, isRecent = true) => {
    const { index, kind, data } = entry;
    const { machine, proposals, listener } = target;
    const mayBePut = kind === "normal" && data.length > 0 && !isLongTxnEntry(data);
    const command = mayBePut ? decodeLogCommand(data) : null;
    if (command === null || command.kind === "malformed" || !isRepeated(command.request, machine, serves)) {
      return apply(entry, target, isRecent);
    }
    if (isRecent) proposals.addSeen(command.id);
    machine.applyNothing(index);
    const answer = { kind: "put", revision: machine.kv.revision, prevKv: null } as const;
    listener.onApplied({ index, entryId: command.id, request: command.request, answer, changes: null });
    return null;
  };
}
