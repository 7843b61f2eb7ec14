// Phrases a mistake in an address.

import { nearestWord } from "#core/base/nearest_word.ts";
import { asSentence } from "#core/base/sentence.ts";
import type { Fault, Mistake } from "#web/addresses/address_form.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { badAddressEn, type BadAddressStrings } from "./en.ts";
import { badAddressZh } from "./zh.ts";

const TEXT_LENGTH_MAX = 200;

export function badAddressText({ language }: Page): BadAddressStrings {
  return language === "zh" ? badAddressZh : badAddressEn;
}

export function shortText({ text }: Mistake): string {
  return text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text;
}

export function faultSentence(fault: Fault, page: Page): string {
  const text = badAddressText(page);
  switch (fault.kind) {
    case "unknownPart":
    case "repeated":
    case "notTimeouts":
      return text[fault.kind];
    case "unknownName":
      return unknownNameSentence(fault, text);
    case "notOneOf":
      return text.notOneOf(fault.choices);
    case "notInRange":
      return text.notInRange(fault.min, fault.max);
    case "notLike":
      return text.notLike(fault.example);
    case "tooLong":
    case "tooMany":
      return text[fault.kind](fault.max);
    case "conflict":
    case "needs":
      return text[fault.kind](fault.other);
    case "notPrinted":
      return text.notPrinted(fault.command);
    case "refused":
      return asSentence(page.text.reason(fault.why));
    case "explained":
      return asSentence(fault.sentences[page.language]);
  }
}

function unknownNameSentence(
  { name, names }: Extract<Fault, { kind: "unknownName" }>,
  text: BadAddressStrings,
): string {
  // Any two short names are close to each other.
  const near = nearestWord(
    name.slice(0, TEXT_LENGTH_MAX).toLowerCase(),
    names.filter(({ length }) => length > 3),
  );
  if (near) return text.misspelt(near);
  return names.length === 0 ? text.noNames : text.unknownName(names);
}
