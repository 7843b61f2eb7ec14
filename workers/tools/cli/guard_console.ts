// Tools print names, values and messages from links, files and other programs. This keeps all of them text.

import { terminalText } from "#core/base/plain_text.ts";

/** Those of paint.ts and of a Procfile's process names, on a terminal only: bold, faint, six colours and their ends. */
// deno-lint-ignore no-control-regex -- they begin with a control character
const OWN_STYLE = /(\x1b\[(?:1|2|22|3[1-69])m)/;

export function guardConsole(): void {
  for (const [method, stream] of [["log", Deno.stdout], ["error", Deno.stderr]] as const) {
    const print = console[method], isTerminal = stream.isTerminal();
    const guarded = (text: string) =>
      isTerminal
        ? text.split(OWN_STYLE).map((part, at) => at % 2 === 0 ? terminalText(part) : part).join("")
        : terminalText(text);
    console[method] = (...values) =>
      print(...values.map((one) => typeof one === "string" ? guarded(one) : one));
  }
}
