// Tools print names, values and messages from links, files and other programs. This keeps all of them text.

import { terminalText } from "#core/base/plain_text.ts";

/** The styles of paint.ts, on a terminal only: bold, faint and red, and their ends. */
// deno-lint-ignore no-control-regex -- they begin with a control character
const OWN_STYLE = /(\x1b\[(?:1|2|22|31|39)m)/;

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
