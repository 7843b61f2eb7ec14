// Phrases an account in the page's language.

import type { MemberId } from "#core/base/ids.ts";
import type { Heading, Section } from "#core/cluster/account/lines.ts";
import { isActionVerb } from "#core/cluster/actions/action_rows.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { accountEn } from "./en.ts";
import type { AccountWords, Names } from "./words.ts";
import { accountZh } from "./zh.ts";

export interface Phrasing {
  readonly words: AccountWords;
  readonly names: Names;
  title(section: Pick<Section, "heading" | "isScripted">): string;
  chapterTitle(chapter: { readonly sections: readonly Section[]; readonly actTitle: string | null }): string;
}

export function accountWords({ language }: Pick<Page, "language">): AccountWords {
  return language === "zh" ? accountZh : accountEn;
}

export function phrasing({ language, text }: Page, one: Names["one"]): Phrasing {
  const words = accountWords({ language });
  const names = {
    one,
    all: (members: readonly MemberId[]) => text.list(members.map(one).sort()),
    reason: text.reason,
  };
  const asEvent = (heading: Heading) =>
    heading.kind === "other" && isActionVerb(heading.verb)
      ? text.sentence({ key: "action", values: { verb: heading.verb, names: heading.names } })
      : "";
  const title: Phrasing["title"] = ({ heading, isScripted }) =>
    words.heading(heading, names, isScripted) ?? asEvent(heading);
  return { words, names, title, chapterTitle: ({ sections, actTitle }) => actTitle ?? title(sections[0]!) };
}
