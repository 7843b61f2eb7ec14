// The parameters of `#/setup`. The form itself warns about what its fields hold, such as a URL without a port.

import { parsePlacement } from "#core/cluster/sites/placement_text.ts";
import { MACHINE_COUNT_MAX } from "#core/etcd/setup/mod.ts";
import { type AddressForm, type Fault, oneOf } from "#web/addresses/address_form.ts";
import type { Place } from "#web/addresses/place.ts";
import { TUNING_CHECKS, tuningIn } from "#web/addresses/setup.ts";
import { placementTextIn, statedIn } from "../sizing/link.ts";
import { setupEn } from "./en.ts";
import { FIELD_LENGTH_MAX, METHODS } from "./form.ts";
import { setupZh } from "./zh.ts";

/** etcd's limit. */
const ELECTION_MS_MAX = 50_000;
/** Three fields, which grow a little when the form adds TLS or numbers a machine. */
const MACHINE_LENGTH_MAX = 4 * FIELD_LENGTH_MAX;

export function addressForm({ query }: Place): AddressForm {
  const machineCount = query.getAll("m").length;
  return {
    partCountMax: 1,
    repeatable: "m",
    parameters: {
      by: oneOf(METHODS),
      program: oneOf(["etcd", "flotilla"]),
      token: faultInField,
      discovery: faultInField,
      domain: faultInField,
      dir: faultInField,
      certs: faultInField,
      m: machineCount > MACHINE_COUNT_MAX
        ? () => ({ kind: "tooMany", max: MACHINE_COUNT_MAX })
        : faultInMachine,
      sites: machineCount > 0 ? () => ({ kind: "conflict", other: "m" }) : faultInSites,
      production: oneOf(["tls"]),
      sizing: faultInOrigin,
      timeouts: () => faultInTimeouts(query),
      ...TUNING_CHECKS,
    },
  };
}

function faultInField(text: string): Fault | null {
  return text.length > FIELD_LENGTH_MAX ? { kind: "tooLong", max: FIELD_LENGTH_MAX } : null;
}

function faultInMachine(text: string): Fault | null {
  if (text.split(" ").length < 3) {
    return { kind: "notLike", example: "infra0+http://10.0.1.10:2380+http://10.0.1.10:2379" };
  }
  return text.length > MACHINE_LENGTH_MAX ? { kind: "tooLong", max: MACHINE_LENGTH_MAX } : null;
}

function faultInSites(text: string): Fault | null {
  const parsed = parsePlacement(text);
  return parsed.ok ? null : { kind: "refused", why: parsed.error };
}

/** The query of the Sizing page that led here. */
function faultInOrigin(text: string): Fault | null {
  const query = new URLSearchParams(text);
  return placementTextIn(query) !== null && statedIn(query).isRead
    ? null
    : { kind: "notLike", example: "sites=3" };
}

/** etcd would refuse to start with any others. */
function faultInTimeouts(query: URLSearchParams): Fault | null {
  const { timeouts } = tuningIn(query);
  const starts = timeouts && 5 * timeouts.heartbeatMs <= timeouts.electionMs &&
    timeouts.electionMs <= ELECTION_MS_MAX;
  return starts
    ? null
    : { kind: "explained", sentences: { en: setupEn.badTimeouts, zh: setupZh.badTimeouts } };
}
