// Builds the command palette's entries: actions, views and settings. Each can be found by its name in
// both languages.

import { hashOf } from "../addresses/place.ts";
import { DRAWERS } from "../watch/state/panels.svelte.ts";
import { siteViewFor } from "../watch/drawings/sites/site_view.svelte.ts";
import type { Session } from "../watch/state/session.ts";
import { STOP_NAMES } from "../watch/state/player/run_monitor.svelte.ts";
import { type ActionRow, clusterActions, linkActions } from "../watch/drawings/menus/action_table.ts";
import { memberActions } from "../watch/drawings/menus/member_actions.ts";
import { en, type Strings } from "../text/en.ts";
import type { PaletteStrings } from "./en.ts";
import { zh } from "../text/zh.ts";
import { type Entry, entryMaker } from "./kinds.ts";
import { undoWithNotice } from "../watch/parts/actions/undo_with_notice.ts";

/** Actions and views are listed only where a stage shows their effect. */
export function entriesOf(
  session: Session,
  words: PaletteStrings,
  other: PaletteStrings,
): readonly Entry[] {
  return session.page.hasStage
    ? [...verbs(session), ...views(session, words, other), ...settings(session, words, other)]
    : settings(session, words, other);
}

function verbs(session: Session): readonly Entry[] {
  const { display: { frame }, page: { text }, operator } = session;
  const foreign = text === zh ? en : zh;
  const first = session.selection.member ?? session.display.leader;
  const entries = (name: string, own: readonly ActionRow[], foreign: readonly ActionRow[]) =>
    pairs(own, foreign).map(([row, same]): Entry => ({
      id: `${name} ${row.verb}`,
      kind: "verb",
      title: name === "" ? row.label : text.about(name, row.label),
      also: `${same.label} ${row.equivalentCommand}`,
      hint: row.equivalentCommand,
      note: row.disabledReason ?? "",
      isOff: row.disabledReason !== null,
      run: () => session.page.act(operator.perform(row)),
    }));
  const siteMenus = (text: typeof en) =>
    siteViewFor(frame)?.siteMenus(frame, { text, language: text === zh ? "zh" : "en" }) ?? [];
  // The selected member, or the leader, comes first: most searches are about it.
  const members = [...frame.members].sort((a, b) => Number(b === first) - Number(a === first));
  return [
    ...members.flatMap((member) =>
      entries(member.name, memberActions(frame, member, text), memberActions(frame, member, foreign))
    ),
    ...entries("", clusterActions(frame, text), clusterActions(frame, foreign)),
    ...pairs(siteMenus(text), siteMenus(foreign)).flatMap(([menu, same]) =>
      entries(menu.title, menu.rows, same.rows)
    ),
    // On the stage, links cannot be reached with the Tab key. Here each can be found by the names of its two
    // ends.
    ...frame.members.flatMap((a, place) =>
      frame.members.slice(place + 1).flatMap((b) =>
        entries(`${a.name}–${b.name}`, linkActions(frame, a, b, text), linkActions(frame, a, b, foreign))
      )
    ),
  ];
}

function pairs<T>(own: readonly T[], foreign: readonly T[]): readonly (readonly [T, T])[] {
  return own.map((row, place) => [row, foreign[place]!] as const);
}

/** Entries that change the view: drawers, the past, sharing the run. */
function views(session: Session, words: PaletteStrings, other: PaletteStrings): readonly Entry[] {
  const { player, sharing, operator, page, page: { text } } = session;
  const foreign: Strings = text === zh ? en : zh;
  const view = entryMaker("view");
  return [
    ...DRAWERS.map((name) =>
      view(
        name,
        text.drawers.tabs[name],
        foreign.drawers.tabs[name],
        () => session.panels.showDrawer(name),
      )
    ),
    ...(["raft", "disk", "keys", "flags"] as const).map((panel) =>
      view(
        panel,
        text.about(text.inspector.label, text.inspector.tabs[panel]),
        foreign.inspector.tabs[panel],
        () => {
          if (session.selection.member === null) {
            session.panels.inspect(session.display.leader?.name ?? session.display.members[0]?.name ?? null);
          }
          session.panels.showInspector(panel);
        },
      )
    ),
    view("branch", text.runs.branch, foreign.runs.branch, () => page.act(player.branch()), "F"),
    view("share", text.runs.share, foreign.runs.share, () => session.page.act(sharing.share())),
    view("download", text.runs.download, foreign.runs.download, () => session.page.act(sharing.download())),
    view("undo", words.undo, other.undo, () => page.act(undoWithNotice(session)), "U"),
    view("align", words.align, other.align, () => page.act(operator.setTimers("align")), "A"),
    view("spread", words.spread, other.spread, () => page.act(operator.setTimers("spread")), "T"),
    view("back", words.bringBack, other.bringBack, () => page.act(operator.bringAllBack()), "B"),
    view("help", text.top.help, foreign.top.help, () => session.panels.toggleHelp(true), "?"),
  ];
}

function settings(session: Session, words: PaletteStrings, other: PaletteStrings): readonly Entry[] {
  const { settings, text } = session.page;
  const { plan } = session.display.frame;
  const foreign: Strings = text === zh ? en : zh;
  const setting = entryMaker("setting");
  return [
    setting("en", "English", "英文 language 语言", () => session.page.act(settings.setLanguage("en"))),
    setting("zh", "中文", "Chinese language 语言", () => session.page.act(settings.setLanguage("zh"))),
    ...(["auto", "light", "dark"] as const).map((theme) =>
      setting(theme, text.top.theme[theme], foreign.top.theme[theme], () => settings.setTheme(theme))
    ),
    ...Array.from({ length: 9 }, (_, place) => place + 1).filter((size) =>
      size !== session.display.members.length
    )
      .map((size) =>
        setting(`size ${size}`, words.size(size), other.size(size), () => session.proposal.propose({ size }))
      ),
    ...(["etcd", "textbook"] as const).filter((rules) => rules !== plan.rules).map((rules) =>
      setting(
        rules,
        text.about(text.top.rules, text.top.rulesNames[rules]),
        `${foreign.top.rules} ${foreign.top.rulesNames[rules]}`,
        () => session.proposal.propose({ rules }),
      )
    ),
    ...(["teaching", "etcd"] as const).filter((profile) => profile !== plan.profile).map((profile) =>
      setting(
        `clock ${profile}`,
        text.top.clocks[profile],
        foreign.top.clocks[profile],
        () => session.proposal.propose({ profile }),
      )
    ),
    setting("timing", words.timing, other.timing, () => openTiming(session)),
    ...STOP_NAMES.map((stop) =>
      setting(
        `stop ${stop}`,
        text.about(text.runs.stopAt, text.runs.stops[stop]),
        `${foreign.runs.stopAt} ${foreign.runs.stops[stop]}`,
        () => session.monitor.setStopAt(stop),
      )
    ),
    setting("pace", words.pace, other.pace, () => session.player.setSpeed("auto"), "0"),
    setting("real time", words.realTime, other.realTime, () => session.player.setSpeed(1)),
  ];
}

/** Other pages, and clusters that keep their own timers, lead to the visitor's own. */
function openTiming({ page: { router, hasStage }, display, panels }: Session): void {
  const isInWatch = hasStage && ["playground", "run"].includes(router.place.pageName);
  if (isInWatch && display.canSetTiming) panels.showTiming();
  else router.scope.go(hashOf("playground", undefined, ["timing"]));
}
