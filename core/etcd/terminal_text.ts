// Phrases a member's story, its diagnoses and its refusals for its terminal.

import type { Language } from "../base/language.ts";
import { singleLine } from "../base/plain_text.ts";
import { phrased, type Reason } from "../base/reason.ts";
import type { Refusal } from "../base/refusal.ts";
import { LOG_SENTENCES_ZH } from "./diagnosis/log_sentences_zh.ts";
import { SHARED_SENTENCES_ZH } from "./diagnosis/sentences_zh.ts";
import { TLS_SENTENCES_ZH } from "./diagnosis/tls_sentences_zh.ts";
import { REFUSAL_SENTENCES_ZH } from "./refusal_sentences_zh.ts";
import { STORY_SENTENCES_ZH } from "./story_sentences_zh.ts";

const CHINESE = {
  ...SHARED_SENTENCES_ZH,
  ...LOG_SENTENCES_ZH,
  ...TLS_SENTENCES_ZH,
  ...REFUSAL_SENTENCES_ZH,
  ...STORY_SENTENCES_ZH,
};

/** On one line, so that no name can pass for a command. */
export function lineIn(language: Language, sentence: Reason): string {
  return singleLine(language === "zh" ? phrased(sentence, CHINESE) : sentence.text);
}

/** The cause and the remedy in Chinese. Null if the cause exists only in English. */
export function refusalInChinese({ reasons }: Refusal): string | null {
  if (reasons === undefined || !Object.hasOwn(CHINESE, reasons.cause.kind)) return null;
  return phrased(reasons.cause, CHINESE) + phrased(reasons.remedy, CHINESE);
}

/** A terminal does not wrap an indented line, so a command that ends the sentence gets one. */
export function withCommandLines(sentence: Reason, language: Language = "en"): string {
  const last = sentence.values.at(-1), text = lineIn(language, sentence);
  if (typeof last !== "object" || last.kind !== "command") return text.trim();
  const command = lineIn(language, last);
  return `${text.slice(0, -command.length).trim()}\n  ${command.trim()}`;
}
