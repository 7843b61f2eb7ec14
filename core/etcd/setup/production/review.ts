// Generates the files for a production deployment, as a folder that an engineer can review and then install.
// Each file begins with why it is there, and what happens without it.

import type { Language } from "#core/base/language.ts";
import type { SetupForm } from "../form.ts";
import { planSetup } from "../plan.ts";
import { certificateFiles } from "./authorities.ts";
import { deliveryFiles } from "./delivery.ts";
import type { Draft } from "./draft.ts";
import { guideText } from "./guide.ts";
import { memberFiles } from "./member.ts";
import { dashboardText, prometheusFiles } from "./monitoring.ts";
import { repairFiles } from "./repair.ts";
import { type Obstacle, validateDeployment } from "./deployment.ts";
import { timerFiles } from "./timers.ts";
import { type ReviewWords, WORDS_EN } from "./words_en.ts";
import { WORDS_ZH } from "./words_zh.ts";

export interface ReviewFile {
  readonly path: string;
  readonly text: string;
  readonly isExecutable: boolean;
}

export type Review =
  | { readonly kind: "files"; readonly files: readonly ReviewFile[] }
  | { readonly kind: "obstacle"; readonly obstacle: Obstacle };

/**
 * @param language of the README, the opening comments and the alerts. The files do the same in both.
 * @param note for the top of the README: where the settings depart from what was asked for.
 */
export function reviewOf(form: SetupForm, language: Language, note: string | null = null): Review {
  const deployment = validateDeployment(form, planSetup(form).warnings);
  if (typeof deployment === "string") return { kind: "obstacle", obstacle: deployment };
  const words = language === "en" ? WORDS_EN : WORDS_ZH;
  const drafts = [
    ...certificateFiles(deployment),
    ...deliveryFiles(deployment),
    ...memberFiles(deployment),
    ...timerFiles(deployment),
    ...repairFiles(deployment),
    ...prometheusFiles(deployment, words),
  ].filter(({ part }) => part === null || deployment.parts.has(part));
  const dashboard = {
    path: "monitoring/grafana.json",
    text: dashboardText(deployment, words),
    isExecutable: false,
  };
  const files = [
    { path: "README.md", text: guideText(deployment, words, note), isExecutable: false },
    ...drafts.map((draft) => fileOf(draft, words)),
    ...(deployment.parts.has("dashboard") ? [dashboard] : []),
  ];
  return { kind: "files", files };
}

function fileOf({ path, purpose, format, body }: Draft, words: ReviewWords): ReviewFile {
  const comment = words.purposes[purpose].flatMap(wrapText).map((line) => `# ${line}\n`).join("");
  return format === "script"
    ? { path, text: `#!/bin/sh\n${comment}set -eu\n${body}`, isExecutable: true }
    : { path, text: comment + body, isExecutable: false };
}

/** Wraps text at 86 characters, or after each Chinese sentence. */
function wrapText(text: string): readonly string[] {
  if (text.includes("。")) return text.split(/(?<=。)/);
  return text.match(/\S.{0,85}(?= |$)/g) ?? [];
}
