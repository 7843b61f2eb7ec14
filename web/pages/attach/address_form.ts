// The parameters of `#/attach`. The form shows `at` in its field, and names a mistake there.

import { type AddressForm, anyText, type Parser, Refusal } from "#web/addresses/address_form.ts";
import { isLocalCommand } from "./connection/local_command.ts";

const SECRET = /^[0-9a-f]{32}$/;

export const ATTACH_PARSERS = {
  at: anyText,
  secret: printedBy("flotilla observe", (text) => SECRET.test(text)),
  control: printedBy("flotilla cluster start", isLocalCommand),
  view: printedBy("flotilla cluster view", isLocalCommand),
};

export function addressForm(): AddressForm {
  return { parameters: ATTACH_PARSERS };
}

function printedBy(command: string, isValid: (text: string) => boolean): Parser<string> {
  return (text) => isValid(text) ? text : new Refusal({ kind: "notPrinted", command });
}
