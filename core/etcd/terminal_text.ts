// Phrases a member's story and its diagnoses for its terminal.

import type { Language } from "../base/language.ts";
import { singleLine } from "../base/plain_text.ts";
import { phrased, type Reason } from "../base/reason.ts";
import { LOG_SENTENCES_ZH } from "./diagnosis/log_sentences_zh.ts";
import { SHARED_SENTENCES_ZH } from "./diagnosis/sentences_zh.ts";
import { STORY_SENTENCES_ZH } from "./story_sentences_zh.ts";

const CHINESE = { ...SHARED_SENTENCES_ZH, ...LOG_SENTENCES_ZH, ...STORY_SENTENCES_ZH };

/** On one line, so that no name can pass for a command. */
export function lineIn(language: Language, sentence: Reason): string {
  return singleLine(language === "zh" ? phrased(sentence, CHINESE) : sentence.text);
}

/** A terminal does not wrap an indented line, so a command that ends the sentence gets one. */
export function withCommandLines(sentence: Reason, language: Language = "en"): string {
  const last = sentence.values.at(-1), text = lineIn(language, sentence);
  if (typeof last !== "object" || last.kind !== "command") return text.trim();
  const command = lineIn(language, last);
  return `${text.slice(0, -command.length).trim()}\n  ${command.trim()}`;
}
