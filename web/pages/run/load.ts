// The playground with a recorded run: `#/run?…` holds a run, `#/run?g=…` names a rule of the gallery, and
// `#/run?logs=…` the logs of "Can this happen?".

import { download } from "../../base/download.ts";
import type { Scope } from "#web/app/router.svelte.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { Session } from "#web/watch/state/session.ts";

export async function loadRunLink(query: URLSearchParams, session: Session): Promise<(scope: Scope) => void> {
  const acquireStage = (signal: AbortSignal) => {
    session.lastRun.start();
    return session.stageLock.acquireForLink(signal, hashOf("run", query));
  };
  const name = query.get("g");
  if (name !== null) {
    const { openRule } = await import("../gallery/open_rule.svelte.ts");
    return (scope) => {
      const isKnown = openRule(session, acquireStage(scope.signal), name);
      if (!isKnown) scope.replace(hashOf("gallery", undefined, [name]));
    };
  }
  if (query.has("logs")) {
    const { default: loadStory } = await download(() => import("../possible/play_story.ts"));
    const play = await loadStory(query, session);
    // The logs' own page says why there are no steps.
    return (scope) => play ? play(acquireStage(scope.signal)) : scope.replace(hashOf("possible", query));
  }
  const slug = query.get("m");
  const [{ loadRun }, { readRunQuery }, words, actsOf] = await Promise.all([
    import("#web/watch/state/sharing/open_run.ts"),
    import("#web/watch/state/runs/run_modules.ts"),
    query.has("m") || query.has("exam")
      ? download(() => import("../classic_scenarios/RunWords.svelte"))
      : null,
    slug === null
      ? null
      : download(() => import("../classic_scenarios/acts.ts")).then(({ default: loadActs }) =>
        loadActs(slug, session.page)
      ),
  ]);
  const stageRun = await loadRun(await readRunQuery(query));
  return ({ signal }) => {
    const { inspectorOpen } = session.panels;
    const stage = acquireStage(signal);
    // This is still the playground, so its inspector stays open.
    if (inspectorOpen) session.panels.showInspector();
    const lane = stageRun(session, stage);
    session.firstRun.touched();
    if (lane === null) return session.stageLock.wake();
    // A link without a seed or a recording only describes a cluster, so it has no moment to wait at.
    if (!["c", "j", "at", "file", "s"].some((part) => query.has(part))) session.player.resume();
    if (words !== null) {
      stage.setOverlay({
        banner: { component: words.default, props: { lane, query } },
        acts: actsOf?.(lane),
      });
    }
  };
}
