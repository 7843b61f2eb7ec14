// What a page reads from its address. Each parameter has one parser. The site opens a page only if none of them
// refuses, and the page takes its values from the same parsers, so no mistake gets a default.

import type { Reason } from "#core/base/reason.ts";
import { hashOf, type LanguageCode, type Place } from "./place.ts";

export interface AddressForm {
  /** How many parts may follow the page's name. The default is none. */
  readonly partCountMax?: number;
  /** Reads the parts, unless the page itself lists what there is. */
  readonly parts?: readonly Parser<unknown>[];
  readonly parameters?: Parsers;
  /** Parameters of released links, which are read but not suggested. */
  readonly unlisted?: Parsers;
  /** The parameter that may be given several times. */
  readonly repeatable?: string;
}

export type Parser<Value> = (text: string) => Value | Refusal;
export type Parsers = Readonly<Record<string, Parser<unknown>>>;
export type Values<Given extends Parsers> = {
  readonly [Name in keyof Given]?: Exclude<ReturnType<Given[Name]>, Refusal | undefined>;
};

export class Refusal {
  readonly fault: Fault;

  constructor(fault: Fault) {
    this.fault = fault;
  }
}

export type Fault =
  | { readonly kind: "unknownPart" | "repeated" | "notTimeouts" }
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

export const anyText: Parser<string> = (text) => text;

/** Every page takes these. The language is only a preference, so an unknown one gets a notice. */
const SITE_PARAMETERS: Parsers = { lang: anyText, embed: oneOf(["1"]) };

/** Returns the first mistake, or null. */
export function mistakeIn(place: Place, form: AddressForm): Mistake | null {
  return partMistakeIn(place, form) ?? parameterMistakeIn(place, form);
}

/** The values that a query gives. A parameter that is absent or refused has none. */
export function valuesIn<Given extends Parsers>(query: URLSearchParams, parsers: Given): Values<Given> {
  const entries = Object.entries(parsers).flatMap(([name, parse]) =>
    allValuesIn(query, name, parse).slice(0, 1).map((value) => [name, value])
  );
  return Object.fromEntries(entries);
}

/** The values of a parameter that may be repeated. */
export function allValuesIn<Value>(query: URLSearchParams, name: string, parse: Parser<Value>): Value[] {
  return query.getAll(name).map(parse).filter((value) => !(value instanceof Refusal)) as Value[];
}

export function oneOf<const Choice extends string>(choices: readonly Choice[]): Parser<Choice> {
  return (text) => choices.find((choice) => choice === text) ?? new Refusal({ kind: "notOneOf", choices });
}

/** The value is the part of the text that the pattern matches. */
export function like(pattern: RegExp, example: string): Parser<string> {
  return (text) => pattern.exec(text)?.[0] ?? new Refusal({ kind: "notLike", example });
}

export function inRange(min: number, max: number): Parser<number> {
  return (text) => {
    const number = text.trim() === "" ? NaN : Number(text.normalize("NFKC"));
    const isInRange = Number.isInteger(number) && number >= min && number <= max;
    return isInRange ? number : new Refusal({ kind: "notInRange", min, max });
  };
}

/** For a parameter that the rest of the address rules out. */
export function refused(fault: Fault): Parser<never> {
  return () => new Refusal(fault);
}

function faultOf(read: unknown): Fault | null {
  return read instanceof Refusal ? read.fault : null;
}

function partMistakeIn({ pageName, path, query }: Place, form: AddressForm): Mistake | null {
  const { parts = [], partCountMax = parts.length } = form;
  for (const [at, part] of path.entries()) {
    const fault: Fault | null = at < partCountMax ? faultOf(parts[at]?.(part)) : { kind: "unknownPart" };
    if (fault === null) continue;
    const text = hashOf(pageName, undefined, path);
    return { text, fault, restHash: hashOf(pageName, query, path.slice(0, at)) };
  }
  return null;
}

function parameterMistakeIn({ pageName, path, query }: Place, form: AddressForm): Mistake | null {
  const parsers = new Map(Object.entries({ ...SITE_PARAMETERS, ...form.unlisted, ...form.parameters }));
  const pairs = [...query];
  const seen = new Set<string>();
  for (const [at, [name, value]] of pairs.entries()) {
    const parse = parsers.get(name);
    let fault: Fault | null;
    if (parse === undefined) fault = { kind: "unknownName", name, names: Object.keys(form.parameters ?? {}) };
    else if (seen.has(name) && name !== form.repeatable) fault = { kind: "repeated" };
    else fault = faultOf(parse(value));
    seen.add(name);
    if (fault === null) continue;
    const rest = new URLSearchParams(pairs.toSpliced(at, 1));
    return { text: `${name}=${value}`, fault, restHash: hashOf(pageName, rest, path) };
  }
  return null;
}
