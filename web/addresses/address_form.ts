// What a page reads from its address. The site opens a page only for an address of its form, so that no
// mistake gets a default.

import type { Reason } from "#core/base/reason.ts";
import { hashOf, type LanguageCode, type Place } from "./place.ts";

export interface AddressForm {
  /** How many parts may follow the page's name. The default is none. */
  readonly partCountMax?: number;
  /** Checks the parts, unless the page itself lists what there is. */
  readonly parts?: readonly Check[];
  readonly parameters?: Readonly<Record<string, Check>>;
  /** Parameters of released links, which are read but not suggested. */
  readonly unlisted?: Readonly<Record<string, Check>>;
  /** The parameter that may be given several times. */
  readonly repeatable?: string;
}

/** Returns null for a value that the page can use. */
export type Check = (value: string) => Fault | null;

export type Fault =
  | { readonly kind: "unknownPart" | "repeated" }
  | { readonly kind: "unknownName"; readonly name: string; readonly names: readonly string[] }
  | { readonly kind: "notOneOf"; readonly choices: readonly string[] }
  | { readonly kind: "notInRange"; readonly min: number; readonly max: number }
  | { readonly kind: "notLike"; readonly example: string }
  | { readonly kind: "tooLong" | "tooMany"; readonly max: number }
  | { readonly kind: "conflict" | "needs"; readonly other: string }
  | { readonly kind: "notPrinted"; readonly command: string }
  | { readonly kind: "refused"; readonly why: Reason }
  | { readonly kind: "explained"; readonly sentences: Readonly<Record<LanguageCode, string>> };

export interface Mistake {
  /** As it stands in the address: `seed=x`, or `#/play/round-9`. */
  readonly text: string;
  readonly fault: Fault;
  /** The address without it. */
  readonly restHash: string;
}

export const anyText: Check = () => null;

/** Every page takes these. The language is only a preference, so an unknown one gets a notice. */
const SITE_PARAMETERS: Readonly<Record<string, Check>> = { lang: anyText, embed: oneOf(["1"]) };

/** Returns the first mistake, or null. */
export function mistakeIn(place: Place, form: AddressForm): Mistake | null {
  return partMistakeIn(place, form) ?? parameterMistakeIn(place, form);
}

export function oneOf(choices: readonly string[]): Check {
  return (value) => choices.includes(value) ? null : { kind: "notOneOf", choices };
}

export function like(pattern: RegExp, example: string): Check {
  return (value) => pattern.test(value) ? null : { kind: "notLike", example };
}

export function inRange(min: number, max: number): Check {
  return (value) => {
    const number = value.trim() === "" ? NaN : Number(value);
    return Number.isInteger(number) && number >= min && number <= max
      ? null
      : { kind: "notInRange", min, max };
  };
}

function partMistakeIn({ pageName, path, query }: Place, form: AddressForm): Mistake | null {
  const { parts = [], partCountMax = parts.length } = form;
  for (const [at, part] of path.entries()) {
    const fault: Fault | null = at < partCountMax ? parts[at]?.(part) ?? null : { kind: "unknownPart" };
    if (fault === null) continue;
    const text = hashOf(pageName, undefined, path);
    return { text, fault, restHash: hashOf(pageName, query, path.slice(0, at)) };
  }
  return null;
}

function parameterMistakeIn({ pageName, path, query }: Place, form: AddressForm): Mistake | null {
  const checks = new Map(Object.entries({ ...SITE_PARAMETERS, ...form.unlisted, ...form.parameters }));
  const pairs = [...query];
  const seen = new Set<string>();
  for (const [at, [name, value]] of pairs.entries()) {
    const check = checks.get(name);
    let fault: Fault | null;
    if (check === undefined) fault = { kind: "unknownName", name, names: Object.keys(form.parameters ?? {}) };
    else if (seen.has(name) && name !== form.repeatable) fault = { kind: "repeated" };
    else fault = check(value);
    seen.add(name);
    if (fault === null) continue;
    const rest = new URLSearchParams(pairs.toSpliced(at, 1));
    return { text: `${name}=${value}`, fault, restHash: hashOf(pageName, rest, path) };
  }
  return null;
}
