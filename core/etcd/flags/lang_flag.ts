// --lang says nothing about the member, so it leaves the command line before any flag is parsed or remembered.

import { FLAGS_BY_NAME, isBoolean, SHORTHAND_FLAGS } from "./flag_table.ts";

/** @returns `lang` null without the flag, and "" if it lacks a value. */
export function splitLangFlag(argv: readonly string[]): { lang: string | null; args: string[] } {
  const args: string[] = [];
  let lang: string | null = null;
  for (let at = 0; at < argv.length; at++) {
    const { name = "", value } = /^--?(?<name>[^=]+)(?:=(?<value>.*))?$/s.exec(argv[at]!)?.groups ?? {};
    const flag = FLAGS_BY_NAME.get(name) ?? SHORTHAND_FLAGS.get(name);
    const takesNext = value === undefined && (name === "lang" || (flag !== undefined && !isBoolean(flag)));
    const words = argv.slice(at, at + (takesNext ? 2 : 1));
    if (name === "lang") lang = value ?? words[1] ?? "";
    else args.push(...words);
    if (takesNext) at += 1;
  }
  return { lang, args };
}
