// Reads `#/setup`. The form itself warns about what its fields hold, such as a URL without a port.

import { isSiteName, type Placement, SITE_COUNT_MAX } from "#core/cluster/sites/placement.ts";
import { parsePlacement } from "#core/cluster/sites/placement_text.ts";
import { withoutControls } from "#core/etcd/setup/controls.ts";
import { MACHINE_COUNT_MAX, type SetupForm, type SetupMachine } from "#core/etcd/setup/mod.ts";
import {
  type AddressForm,
  allValuesIn,
  oneOf,
  Refusal,
  refused,
  valuesIn,
} from "#web/addresses/address_form.ts";
import type { Place } from "#web/addresses/place.ts";
import { TUNING_PARSERS, tuningIn } from "#web/addresses/setup.ts";
import { linkIn } from "../sizing/address_form.ts";
import { FIELD_LENGTH_MAX, FIRST_FORM, inSites, machinesAt, METHODS } from "./form.ts";
import { releasedSitesOf } from "./released_sites.ts";
import { askedIn } from "./sizing_link.ts";

/** Three fields, which grow a little when the form adds TLS or numbers a machine. */
const MACHINE_LENGTH_MAX = 4 * FIELD_LENGTH_MAX;
const ORIGIN_LENGTH_MAX = 8_000;

export const SETUP_PARSERS = {
  by: oneOf(METHODS),
  program: oneOf(["etcd", "flotilla"]),
  token: fieldIn,
  discovery: fieldIn,
  domain: fieldIn,
  dir: fieldIn,
  certs: fieldIn,
  m: machineIn,
  in: (text: string) => siteNamesIn(text),
  sites: placementIn,
  show: oneOf(["production"]),
  production: oneOf(["tls"]),
  sizing: originIn,
};

export function addressForm({ query }: Place): AddressForm {
  const machineCount = query.getAll("m").length;
  const parameters = {
    ...SETUP_PARSERS,
    ...TUNING_PARSERS,
    ...(machineCount > MACHINE_COUNT_MAX && { m: refused({ kind: "tooMany", max: MACHINE_COUNT_MAX }) }),
    in: (text: string) => siteNamesIn(text, machineCount),
    ...(machineCount > 0 && { sites: refused({ kind: "conflict", other: "m" }) }),
  };
  return { partCountMax: 1, repeatable: "m", parameters };
}

/** The reverse of `formToQuery`. */
export function formFromQuery(query: URLSearchParams): SetupForm {
  const { by, program, token, discovery, domain, dir, certs, sites, sizing = "", in: stored } = valuesIn(
    query,
    SETUP_PARSERS,
  );
  const listed = allValuesIn(query, "m", machineIn);
  const machines = inSites(listed, stored ?? releasedSitesOf(listed, askedIn(sizing).placement.sites));
  return withoutControls({
    program: program ?? "etcd",
    method: by ?? FIRST_FORM.method,
    token: token ?? (by ? "" : FIRST_FORM.token),
    discoveryUrl: discovery ?? "",
    domain: domain ?? "",
    dataDir: dir ?? FIRST_FORM.dataDir,
    certificateDir: certs ?? FIRST_FORM.certificateDir,
    machines: machines.length > 0 ? machines : machinesAt(sites?.sites ?? []),
    ...tuningIn(query),
  });
}

function fieldIn(text: string): string | Refusal {
  return text.length > FIELD_LENGTH_MAX ? new Refusal({ kind: "tooLong", max: FIELD_LENGTH_MAX }) : text;
}

/** "NAME PEER-URL CLIENT-URL". URLs contain no blanks, but a name may while it is being typed. */
function machineIn(text: string): SetupMachine | Refusal {
  const words = text.split(" ");
  if (words.length < 3) {
    return new Refusal({ kind: "notLike", example: "infra0+http://10.0.1.10:2380+http://10.0.1.10:2379" });
  }
  if (text.length > MACHINE_LENGTH_MAX) return new Refusal({ kind: "tooLong", max: MACHINE_LENGTH_MAX });
  const [peerUrl = "", clientUrl = ""] = words.splice(-2);
  return { name: words.join(" "), peerUrl, clientUrl };
}

/** Each machine's site, in the order of the machines. */
function siteNamesIn(text: string, machineCount?: number): string[] | Refusal {
  if (machineCount === 0) return new Refusal({ kind: "needs", other: "m" });
  const names = text.split(" ");
  const siteCount = new Set(names).size;
  if (siteCount > SITE_COUNT_MAX) return new Refusal({ kind: "tooMany", max: SITE_COUNT_MAX });
  const areDistinct = new Set(text.toLowerCase().split(" ")).size === siteCount;
  const count = machineCount ?? names.length;
  if (names.length === count && areDistinct && names.every(isSiteName)) return names;
  const example = Array.from({ length: Math.min(count, MACHINE_COUNT_MAX) }, (_, at) => `dc${at % 3 + 1}`);
  return new Refusal({ kind: "notLike", example: example.join("+") });
}

function placementIn(text: string): Placement | Refusal {
  const parsed = parsePlacement(text);
  return parsed.ok ? parsed.placement : new Refusal({ kind: "refused", why: parsed.error });
}

/** The query of the Sizing page that led here. */
function originIn(text: string): string | Refusal {
  if (text.length > ORIGIN_LENGTH_MAX) return new Refusal({ kind: "tooLong", max: ORIGIN_LENGTH_MAX });
  const { placementText, isRead } = linkIn(new URLSearchParams(text));
  return placementText !== null && isRead ? text : new Refusal({ kind: "notLike", example: "sites=3" });
}
