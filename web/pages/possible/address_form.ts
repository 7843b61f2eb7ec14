// The parameters of `#/possible`. Logs that cannot be read get the reason that the command gives.

import { type Picture, readPicture } from "#core/teaching/possible/picture.ts";
import { POSSIBLE_EN } from "#core/teaching/possible/sentences_en.ts";
import { POSSIBLE_ZH } from "#core/teaching/possible/sentences_zh.ts";
import { type AddressForm, Refusal } from "#web/addresses/address_form.ts";
import { examSeed } from "#web/addresses/exam.ts";

export const POSSIBLE_PARSERS = { logs: pictureIn, exam: examSeed };

export function addressForm(): AddressForm {
  return { parameters: POSSIBLE_PARSERS };
}

function pictureIn(text: string): Picture | Refusal {
  const read = readPicture(text);
  if (!("kind" in read)) return read;
  const sentences = { en: POSSIBLE_EN.problem(read), zh: POSSIBLE_ZH.problem(read) };
  return new Refusal({ kind: "explained", sentences });
}
