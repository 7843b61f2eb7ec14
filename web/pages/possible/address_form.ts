// The parameters of `#/possible`. Logs that cannot be read get the reason that the command gives.

import { readPicture } from "#core/teaching/possible/picture.ts";
import { POSSIBLE_EN } from "#core/teaching/possible/sentences_en.ts";
import { POSSIBLE_ZH } from "#core/teaching/possible/sentences_zh.ts";
import { type AddressForm, type Fault, inRange } from "#web/addresses/address_form.ts";
import { EXAM_SEED_MAX } from "#web/addresses/exam.ts";

export function addressForm(): AddressForm {
  return { parameters: { logs: faultInLogs, exam: inRange(1, EXAM_SEED_MAX) } };
}

function faultInLogs(text: string): Fault | null {
  const read = readPicture(text);
  if (!("kind" in read)) return null;
  return { kind: "explained", sentences: { en: POSSIBLE_EN.problem(read), zh: POSSIBLE_ZH.problem(read) } };
}
