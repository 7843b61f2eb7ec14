// etcd's flags as search results, each with its meaning and the place that says more about it.

import { envNameOf, helpText } from "#core/etcd/flags/flag_table.ts";
import { plainText, proseOf } from "#core/teaching/lessons/course/lesson_prose.ts";
import { lessonHash } from "../addresses/lessons.ts";
import { ESSAY_PATH, plainPath } from "../addresses/plain.ts";
import type { LanguageCode } from "../addresses/place.ts";
import { setupHash } from "../pages/setup/sections.ts";
import type { Sources } from "./documents.ts";
import { FLAG_MEANINGS_ZH } from "./flags_zh.ts";
import type { Entry } from "./kinds.ts";
import { sentencesIn } from "./search_terms.ts";

/** A row of a table that explains one flag, or a sentence. */
interface Passage {
  readonly text: string;
  readonly address: string;
  readonly flag?: string;
}

const FLAG = /--[a-z][a-z\d-]*/g;
const HELP = new Map(
  [...helpText().matchAll(/^ {2}(--\S+) '.*'\n {4}(.+)$/gm)].map(([, flag, help]) => [flag!, help!]),
);

/** The flags in a question: with their dashes, as variables such as ETCD_DATA_DIR, or alone without dashes. */
export function flagEntries(question: string, sources: Sources, language: LanguageCode): readonly Entry[] {
  const words = question.trim();
  const named = new Set([
    ...words.match(FLAG) ?? [],
    ...[...HELP.keys()].filter((flag) => words.split(/\W+/).includes(envNameOf(flag.slice(2)))),
    ...words.includes("-") && HELP.has(`--${words}`) ? [`--${words}`] : [],
  ]);
  const passages = named.size === 0 ? [] : passagesOf(sources, language);
  return [...named].flatMap((flag): Entry[] => {
    const row = passages.find((one) => one.flag === flag);
    const sentence = passages.find(({ text }) => text.match(FLAG)?.includes(flag));
    const meaning = language === "en" ? HELP.get(flag) : FLAG_MEANINGS_ZH[flag];
    const note = meaning ?? (row ?? sentence)?.text;
    const address = (row ?? sentence)?.address ?? setupHash("machines");
    return note === undefined ? [] : [{ kind: "flag", id: flag, title: flag, also: "", note, address }];
  });
}

function passagesOf({ lessons, questions }: Sources, language: LanguageCode): readonly Passage[] {
  const sentences = (text: string, address: string) =>
    sentencesIn(text).map((one) => ({ text: one, address }));
  const inLessons = lessons.flatMap((lesson) =>
    lesson.steps.flatMap(({ id, texts }): Passage[] => {
      const { before, background, after } = texts[language];
      const blocks = [...after, ...background, ...before], address = lessonHash(lesson, id);
      const rows = blocks.flatMap((block) => block.kind === "table" ? block.rows : []);
      return [
        ...rows.map(([flag = [], text = []]) => ({ flag: plainText(flag), text: plainText(text), address })),
        ...proseOf(blocks).flatMap((text) => sentences(plainText(text), address)),
      ];
    })
  );
  const guide = plainPath(ESSAY_PATH, language);
  return [
    ...inLessons,
    ...questions[language].flatMap(({ id, paragraphs }) => sentences(paragraphs.join(" "), `${guide}#${id}`)),
  ];
}
