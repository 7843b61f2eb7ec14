// Opens an address of the hundred crashes: its results, one of its crashes in Watch, or its mistake.

import type { Experiment } from "#core/teaching/timing/experiment.ts";
import {
  type CrashChoice,
  type ExperimentAddress,
  readAddress,
} from "#core/teaching/timing/experiment_address.ts";
import { isCrashesPlace } from "#web/addresses/crashes.ts";
import { hashOf, type Place } from "#web/addresses/place.ts";
import type { Page } from "#web/app/page.svelte.ts";
import type { LoadedPage } from "#web/app/router.svelte.ts";
import { download } from "#web/base/download.ts";
import { afterIntro } from "#web/watch/layout/after_intro.svelte.ts";
import Playground from "#web/watch/layout/Playground.svelte";
import { OWN_ADDRESS } from "#web/watch/model/lane.ts";
import { resultsHash, trials } from "#web/watch/parts/timing/trials.svelte.ts";
import type { Session } from "#web/watch/state/session.ts";
import { withoutSentence } from "#workers/share/link_text.ts";
import BadAddress from "../bad_address/BadAddress.svelte";
import { mistakeOf } from "./address_mistake.ts";
import { choice } from "./choice.svelte.ts";
import CrashesPage from "./CrashesPage.svelte";

export default async function loadCrashes(place: Place, session: Session): Promise<LoadedPage> {
  const pairs = [...withoutSentence(place.query, ["v", "seed", "crash"])].filter(([name]) => name !== "lang");
  const address = readAddress(pairs);
  const loaded: LoadedPage = "kind" in address
    ? { component: BadAddress, props: { mistake: mistakeOf(address, place) } }
    : await experimentsPage(session, address);
  const clusterHash = clusterHashFrom(session.page);
  return {
    ...loaded,
    enter: (scope) => {
      choice.clusterHash = clusterHash;
      session.stageLock.keep(scope.signal);
      loaded.enter?.(scope);
    },
  };
}

/** The page on screen, if it shows a cluster. */
function clusterHashFrom({ router: { place }, hasStage }: Page): string {
  if (isCrashesPlace(place)) return choice.clusterHash;
  return hasStage ? hashOf(place.pageName, place.query, place.path) : OWN_ADDRESS;
}

async function experimentsPage(
  session: Session,
  { experiments, played }: ExperimentAddress,
): Promise<LoadedPage> {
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
