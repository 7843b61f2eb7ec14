// The parameters of `#/attach`. The form shows `at` in its field, and names a mistake there.

import { type AddressForm, anyText, type Check } from "#web/addresses/address_form.ts";
import { isLocalCommand } from "./connection/local_command.ts";

const SECRET = /^[0-9a-f]{32}$/;

export function addressForm(): AddressForm {
  return {
    parameters: {
      at: anyText,
      secret: printedBy("flotilla observe", (text) => SECRET.test(text)),
      control: printedBy("flotilla cluster start", isLocalCommand),
      view: printedBy("flotilla cluster view", isLocalCommand),
    },
  };
}

function printedBy(command: string, isValid: (text: string) => boolean): Check {
  return (text) => isValid(text) ? null : { kind: "notPrinted", command };
}
