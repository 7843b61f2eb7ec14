// Opens an address of the hundred crashes: its results, one of its crashes in Watch, or its mistake.

import type { Experiment } from "#core/teaching/timing/experiment.ts";
import { type CrashChoice, readAddress } from "#core/teaching/timing/experiment_address.ts";
import { isCrashesPlace } from "#web/addresses/crashes.ts";
import type { Place } from "#web/addresses/place.ts";
import type { LoadedPage } from "#web/app/router.svelte.ts";
import { download } from "#web/base/download.ts";
import { afterIntro } from "#web/watch/layout/after_intro.svelte.ts";
import Playground from "#web/watch/layout/Playground.svelte";
import { departure } from "#web/watch/parts/timing/departure.ts";
import { resultsHash, trials } from "#web/watch/parts/timing/trials.svelte.ts";
import type { Session } from "#web/watch/state/session.ts";
import { withoutSentence } from "#workers/share/link_text.ts";
import BadAddress from "./BadAddress.svelte";
import { choice } from "./choice.svelte.ts";
import CrashesPage from "./CrashesPage.svelte";

export default async function loadCrashes({ query }: Place, session: Session): Promise<LoadedPage> {
  const { router } = session.page;
  const pairs = [...withoutSentence(query, ["v", "seed", "crash"])].filter(([name]) => name !== "lang");
  const address = readAddress(pairs);
  if ("kind" in address) return { component: BadAddress, props: { fault: address } };
  const { experiments, played } = address;
  const loaded = played === null ? resultsPage(session) : await playedPage(session, { experiments, played });
  return {
    ...loaded,
    enter: (scope) => {
      const isSame = trials.experiments.length > 0 &&
        resultsHash(trials.experiments) === resultsHash(experiments);
      trials.show(experiments);
      if (played !== null) choice.select(played.resultIndex, played.crashIndex);
      else if (!isSame) choice.select(experiments.length - 1);
      loaded.enter?.(scope);
      scope.signal.addEventListener("abort", () => isCrashesPlace(router.place) || departure.end(session));
    },
  };
}

function resultsPage({ page }: Session): LoadedPage {
  return { component: CrashesPage, enter: ({ signal }) => page.act(trials.complete(signal)) };
}

async function playedPage(
  session: Session,
  { experiments, played }: { readonly experiments: readonly Experiment[]; readonly played: CrashChoice },
): Promise<LoadedPage> {
  const [{ default: loadCrash }] = await Promise.all([
    download(() => import("./play_crash.ts")),
    afterIntro.load(),
  ]);
  return {
    component: Playground,
    enter: loadCrash(session, experiments[played.resultIndex]!, played.crashIndex),
  };
}
