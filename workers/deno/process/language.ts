// The language of what a command prints. Programs read pipes and journals, so only a terminal follows the locale.

import { type Language, LANGUAGES } from "#core/base/language.ts";

/** A value of --lang, or a locale such as zh_CN.UTF-8. Null for other languages. */
export function languageNamed(name: string): Language | null {
  const [code] = name.toLowerCase().split(/[^a-z]/);
  return LANGUAGES.find((language) => language === code) ?? null;
}

export function localeLanguage(env: Pick<Deno.Env, "get"> = Deno.env): Language {
  // Windows sets none of these variables.
  const locale = env.get("LC_ALL") || env.get("LC_MESSAGES") || env.get("LANG") || navigator.language;
  return languageNamed(locale) ?? "en";
}

export function languageAt(stream: { isTerminal(): boolean }): Language {
  return stream.isTerminal() ? localeLanguage() : "en";
}
