// Opens what an embed's URL names: a new cluster, a shared run, a classic scenario, a gallery bug or a lesson
// step. The page that owns it puts it on the stage, paused.

import { brokenRuleOf } from "#core/cluster/broken_rules.ts";
import { isAction } from "#core/cluster/events.ts";
import type { Place } from "../addresses/place.ts";
import type { Session } from "../watch/state/session.ts";
import type { EmbedStrings } from "./en.ts";
import { Failure } from "#core/base/reason.ts";
import { TAB_REASONS } from "#workers/browser/reasons.ts";
import { loadRun } from "../watch/state/sharing/open_run.ts";
import { readRunQuery } from "#workers/share/run_link.ts";

export interface Subject {
  readonly title: string;
  /** One or two sentences. */
  readonly message: string;
  /** A lesson's step may ask a question that needs no cluster. */
  readonly hasCluster: boolean;
  /** A recording with actions that was shared at its end, so that all there is to see lies in its past. */
  readonly isAtEnd?: boolean;
}

export function playSubject({ player }: Session, subject: Subject | null): Promise<void> {
  return subject?.isAtEnd && !player.isPast ? player.playFromStart() : player.play();
}

/**
 * Puts the address's subject on the stage.
 * @throws Error with a clause that says why it cannot be shown.
 */
export async function openSubject(session: Session, place: Place, text: EmbedStrings): Promise<Subject> {
  const [name = "", step] = place.path;
  const rule = place.pageName === "run" ? place.query.get("g") : place.pageName === "gallery" ? name : null;
  if (rule !== null) return await openRuleOf(session, rule, text);
  if (place.pageName === "moments") return await openMoment(session, name, text);
  if (place.pageName === "learn") return await openStep(session, name, step ?? null);
  if (place.pageName !== "run") throw new Failure(TAB_REASONS.nothingToEmbed());
  await openQuery(session, place.query, text);
  const moment = place.query.get("m");
  if (moment !== null) return await describeMoment(session, moment);
  const isFresh = !["c", "j", "at"].some((part) => place.query.has(part));
  if (isFresh) {
    return {
      title: text.cluster(session.display.members.length),
      message: text.clusterSays,
      hasCluster: true,
    };
  }
  const { player } = session;
  const isAtEnd = !player.isPast && !player.lane.cluster.hasFuture && player.archive.some(isAction);
  return { title: text.shared, message: text.sharedSays, hasCluster: true, isAtEnd };
}

async function openQuery(session: Session, query: URLSearchParams, text: EmbedStrings): Promise<void> {
  const reading = await readRunQuery(query);
  // The site's own notice speaks of a sender, and of the visitor's cluster.
  if (reading.kind === "broken") throw new Failure(reading.why);
  const stageRun = await loadRun(reading);
  stageRun(session, session.stageLock.handle);
  // Running somebody's code needs consent, which only the full site asks for.
  if (session.sharing.awaitsConsent !== null) throw new Error(text.holdsCode);
  const { notice } = session.page;
  session.page.notice = null;
  if (notice !== null) throw new Error(notice());
}

async function openMoment(session: Session, slug: string, text: EmbedStrings): Promise<Subject> {
  const { classicScenarioQuery } = await import("../pages/classic_scenarios/open_moment.ts");
  const query = await classicScenarioQuery(slug);
  if (query === null) throw new Failure(TAB_REASONS.noMoment(slug));
  await openQuery(session, query, text);
  return await describeMoment(session, slug);
}

async function describeMoment({ page, player, stageLock }: Session, slug: string): Promise<Subject> {
  const { default: loadActs } = await import("../pages/classic_scenarios/acts.ts");
  stageLock.handle.setOverlay({ acts: (await loadActs(slug, page))(player.lane) });
  const { moments } = page.language === "zh"
    ? (await import("../pages/classic_scenarios/zh.ts")).momentsZh
    : (await import("../pages/classic_scenarios/en.ts")).momentsEn;
  const words = moments[slug];
  if (words === undefined) throw new Failure(TAB_REASONS.noMoment(slug));
  return { title: words.title, message: words.sentence, hasCluster: true };
}

async function openRuleOf(session: Session, name: string, text: EmbedStrings): Promise<Subject> {
  const rule = brokenRuleOf(name);
  if (rule === null) throw new Failure(TAB_REASONS.noRule(name));
  const { openRule } = await import("../pages/gallery/open_rule.svelte.ts");
  openRule(session, session.stageLock.handle, name);
  const { rules } = session.page.language === "zh"
    ? (await import("../pages/gallery/zh.ts")).galleryZh
    : (await import("../pages/gallery/en.ts")).galleryEn;
  const words = rules[rule.key];
  return { title: words.title, message: `${text.withoutRule} ${words.ask}`, hasCluster: true };
}

async function openStep(session: Session, name: string, step: string | null): Promise<Subject> {
  const [
    { plainText },
    { course },
    { embedStepOf, lessonNamed, stepIndexOf },
    { LessonSession },
  ] = await Promise
    .all([
      import("#core/teaching/lessons/mod.ts"),
      import("virtual:lessons"),
      import("../addresses/lessons.ts"),
      import("../pages/lessons/lesson_session.svelte.ts"),
    ]);
  const lesson = lessonNamed(course.lessons, name);
  if (lesson === null) throw new Failure(TAB_REASONS.noLesson(name));
  const stepIndex = stepIndexOf(lesson, step ?? embedStepOf(lesson));
  if (stepIndex === null) throw new Failure(TAB_REASONS.noLesson(`${name}/${step}`));
  const lessonSession = new LessonSession(lesson, session, null);
  lessonSession.enter(session.page.router.scope.signal);
  lessonSession.begin(stepIndex);
  const { language } = session.page;
  const { question } = lesson.texts[language];
  const words = lessonSession.view.step?.texts[language];
  const [ask] = Object.values(words?.predictions ?? {});
  return {
    title: question,
    message: ask === undefined ? words?.title ?? "" : plainText(ask.ask),
    hasCluster: lessonSession.view.hasCluster,
  };
}
