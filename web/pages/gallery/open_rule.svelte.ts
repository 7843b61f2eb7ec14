// Opens a rule of the gallery: Raft without the rule on the stage, and correct Raft with the same seed beside
// it. The checker stops the first run at its violation. Without one, time stops where the recording ends.

import { brokenRuleOf } from "#core/cluster/broken_rules.ts";
import { galleryRecord, galleryRuns } from "#core/cluster/timeline/gallery/mod.ts";
import type { Session } from "#web/watch/state/session.ts";
import type { StageHandle } from "#web/watch/state/stage_lock.svelte.ts";
import { paused } from "#web/watch/state/sharing/open_run.ts";
import { pressesOf } from "#web/watch/state/runs/visitor_work.ts";
import { galleryEn, type GalleryStrings } from "./en.ts";
import { galleryZh } from "./zh.ts";
import RuleOutcome from "./RuleOutcome.svelte";

/**
 * @returns false when there is no such rule.
 * @throws Error when its recording cannot be played.
 */
export function openRule({ display, player, page }: Session, stage: StageHandle, name: string): boolean {
  const key = brokenRuleOf(name)?.key;
  if (key === undefined) return false;
  const { broken, sound } = galleryRuns(key);
  const { endMs, invariant } = galleryRecord(key)!;
  const withRule = stage.open(paused(sound));
  const without = stage.open(paused(broken));
  player.runs.compare(withRule);
  let hasEnded = $state(false);
  /** The texts describe the recorded run, and may be wrong once the visitor has acted in it. */
  const isAsRecorded = $derived.by(() => {
    void display.frame;
    return player.lane === without && pressesOf(without).length === 0;
  });
  stage.setOverlay({
    get outcome() {
      if (!isAsRecorded) return null;
      const { rules }: GalleryStrings = page.language === "zh" ? galleryZh : galleryEn;
      const ending = hasEnded ? rules[key].ending ?? null : null;
      return { component: RuleOutcome, props: { key }, name: key, ending };
    },
    laneName: (lane) =>
      lane === without ? page.text.runs.withoutRule : lane === withRule ? page.text.runs.withRule : undefined,
  });
  stage.playUntil(invariant === null ? endMs : Infinity, () => hasEnded = true);
  return true;
}
