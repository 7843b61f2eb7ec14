// The addresses under `#/learn`. The list of lessons names an unknown lesson or step itself.

import { course } from "virtual:lessons";
import { OWN_CLUSTER } from "#core/teaching/lessons/course/lesson.ts";
import { type AddressForm, oneOf, refused } from "#web/addresses/address_form.ts";
import { EXAM_SLUG, examSeed } from "#web/addresses/exam.ts";
import { lessonNamed } from "#web/addresses/lessons.ts";
import type { Place } from "#web/addresses/place.ts";
import { SHEET_SLUG } from "#web/addresses/revise.ts";
import { YOUR_TURN } from "#web/addresses/your_turn.ts";
import { BRIEF_PARSERS } from "./your_turn/brief_parameters.ts";

export const LIST_PARSERS = { part: oneOf(["sizing"]) };

export function addressForm({ path: [name, step], query }: Place): AddressForm {
  if (name === undefined) return { parameters: LIST_PARSERS };
  if (name === EXAM_SLUG) return { partCountMax: 1, parameters: { seed: examSeed } };
  if (name === SHEET_SLUG) return { partCountMax: 1 };
  const takesBrief = step === YOUR_TURN || lessonNamed(course.lessons, name)?.slug === OWN_CLUSTER;
  if (!takesBrief) return { partCountMax: 2 };
  const conflict = query.has("seed") && { brief: refused({ kind: "conflict", other: "seed" }) };
  return { partCountMax: 2, parameters: { ...BRIEF_PARSERS, ...conflict } };
}
