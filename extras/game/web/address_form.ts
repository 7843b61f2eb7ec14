// The addresses under `#/play`. The projector explains a missing or wrong key itself.

import { type AddressForm, anyText, oneOf, Refusal } from "#web/addresses/address_form.ts";
import type { Place } from "#web/addresses/place.ts";
import { ROUND_NAMES } from "../core/rounds.ts";
import { CLASSROOM_PATH, PLAN } from "./addresses.ts";
import { answersText, readAnswers } from "./member_game.svelte.ts";

export const GAME_PARSERS = { a: answersIn };

export function addressForm({ path: [name] }: Place): AddressForm {
  if (name === CLASSROOM_PATH) return { partCountMax: 1, parameters: { key: anyText } };
  if (name === PLAN) return { partCountMax: 1 };
  return { parts: [oneOf(ROUND_NAMES)], parameters: GAME_PARSERS };
}

function answersIn(text: string) {
  const answers = readAnswers(text);
  const isWhole = answersText(answers) === text.toLowerCase().replace(/\.+$/, "");
  return isWhole ? answers : new Refusal({ kind: "notLike", example: "yyy.yny.y" });
}
