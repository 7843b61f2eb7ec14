// An entry's command as data, for the words of its cell and its card.

import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { entryLabel } from "#core/cluster/frame/reading.ts";
import type { EntryDetails } from "#core/member/facts/entry_details.ts";
import type { EntryCaption, InternalEntry } from "#core/member/facts/entry_labels.ts";

type MemberChange = Extract<EntryDetails, { member: string }>;

export type Command =
  | InternalEntry
  | Exclude<EntryDetails, MemberChange>
  | { readonly kind: MemberChange["kind"]; readonly name: string }
  /** Only its label is known: students' Rafts report no details. */
  | { readonly kind: "label"; readonly label: string };

export type NamedMembers = Parameters<typeof entryLabel>[0] & Pick<ClusterFrame, "former">;

export function commandOf({ label, internal, details }: EntryCaption, frame: NamedMembers): Command {
  if (internal) return internal;
  const named = entryLabel(frame, label);
  if (details) return "member" in details ? { kind: details.kind, name: withoutSign(named) } : details;
  // For example: name=alice
  const put = /^(?<key>[^=]+)=(?<value>.*)$/s.exec(label)?.groups;
  return put ? { kind: "put", key: put.key!, value: put.value! } : { kind: "label", label: named };
}

/** "+L infra4" becomes "infra4". */
function withoutSign(label: string): string {
  return label.replace(/^(?:\+L |[+−~])/u, "");
}
