// The entry point for `?embed=1`. It runs one simulated cluster and never opens the visitor's own, so that
// several embeds on a page share no storage.

import { mount } from "svelte";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { SimulatedCluster } from "#workers/browser/simulated/simulated_cluster.ts";
import { installConsole } from "../watch/layout/console/console.ts";
import { type LanguageCode, languageIn } from "../addresses/place.ts";
import { Page } from "../app/page.svelte.ts";
import { createSession } from "../watch/state/session.ts";
import { Settings } from "../app/settings.svelte.ts";
import { faultSentence, shortText } from "../pages/bad_address/sentences.ts";
import { optionsIn, sideMistakeIn, subjectPlace } from "./addresses.ts";
import { embedEn } from "./en.ts";
import { embedZh } from "./zh.ts";
import EmbedPage from "./EmbedPage.svelte";
import { openSubject, playSubject, type Subject } from "./subject.ts";
import "../kit/style/kit.css";
import { asClause } from "#core/base/sentence.ts";
import { reasonOf } from "#core/base/reason.ts";

export async function startEmbed(): Promise<void> {
  const address = new URL(location.href);
  const settings = await readerSettings(address);
  const text = settings.language === "zh" ? embedZh : embedEn;
  // The subject replaces this cluster, which is never seen.
  const first = SimulatedCluster.of(
    new SimRun({ plan: { size: 1, profile: "teaching", rules: "etcd", seed: 1 } }),
  );
  first.pauseClock();
  const session = createSession(new Page(settings), { cluster: first });
  installConsole(session);
  let subject: Subject | null = null;
  let error: string | null = null;
  try {
    subject = await openSubject(session, subjectPlace(address), text);
  } catch (cause) {
    error = text.failed(asClause(settings.text.reason(reasonOf(cause))));
  }
  // Readers cannot correct the embed, so they still get its subject.
  const mistake = sideMistakeIn(address);
  const { page } = session;
  if (mistake) page.notice = () => page.text.about(shortText(mistake), faultSentence(mistake.fault, page));
  session.player.runs.compare(null);
  const starts = optionsIn(address).play === "1";
  if (starts) page.act(playSubject(session, subject));
  else session.player.pause();
  const target = document.getElementById("app")!;
  target.replaceChildren();
  mount(EmbedPage, { target, props: { session, subject, error, starts, text } });
}

/** The address's language and theme for this page alone: the visitor's own settings stay as they are. */
async function readerSettings(address: URL): Promise<Settings> {
  const plain = new URL(address.pathname, address);
  const settings = new Settings(plain, navigator.languages);
  const language: LanguageCode | null = languageIn(address);
  await settings.ready;
  if (language !== null) await settings.use(language);
  // Without a theme parameter, follow the host page rather than the visitor's saved theme.
  settings.theme = optionsIn(address).theme ?? "auto";
  const root = document.documentElement;
  root.lang = settings.text.htmlLang;
  if (settings.theme === "auto") delete root.dataset["theme"];
  else root.dataset["theme"] = settings.theme;
  return settings;
}
