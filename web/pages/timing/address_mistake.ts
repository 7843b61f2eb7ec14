// The fault in an address of the hundred crashes, as every page shows such a mistake.

import type { AddressFault, Parameter } from "#core/teaching/timing/experiment_address.ts";
import type { Fault, Mistake } from "#web/addresses/address_form.ts";
import { crashesHash } from "#web/addresses/crashes.ts";
import type { Place } from "#web/addresses/place.ts";
import { crashesEn, type CrashesStrings } from "./en.ts";
import { crashesZh } from "./zh.ts";

export function mistakeOf(fault: AddressFault, { query }: Place): Mistake {
  const rest = [...query].filter(([name]) => name.trim().toLowerCase() !== fault.name.trim().toLowerCase());
  return {
    text: `${fault.name}=${fault.value}`,
    fault: explained(fault),
    restHash: crashesHash(`${new URLSearchParams(rest)}`),
  };
}

function explained(fault: AddressFault): Fault {
  if (fault.kind === "impossible") return { kind: "refused", why: fault.why };
  const sentenceIn = ({ expected, faults }: CrashesStrings) => {
    if (fault.kind === "unreadable") return expected[fault.name as Parameter];
    return fault.kind === "otherLength" ? faults.otherLength(fault.count) : faults[fault.kind];
  };
  return { kind: "explained", sentences: { en: sentenceIn(crashesEn), zh: sentenceIn(crashesZh) } };
}
