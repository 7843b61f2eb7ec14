// The sentences of a brief's board: what is being played, why a need got its mark, and what the verdict means.

import { placedMembers, voterCountOf } from "#core/cluster/sites/placement.ts";
import type { Brief } from "#core/teaching/sizing/briefs/brief.ts";
import { type Judgement, worstLeader } from "#core/teaching/sizing/briefs/judge.ts";
import type { Trial } from "#core/teaching/sizing/briefs/trials.ts";
import { quorumOf } from "#core/teaching/sizing/losses.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import type { Scene } from "./brief_play.svelte.ts";
import type { YourTurnStrings } from "./en.ts";

export function sceneCaption({ description: { placement }, trial }: Scene, text: YourTurnStrings): string {
  const { loss, upgraded, failed } = trial;
  const hasUpgrade = upgraded !== null;
  if ("site" in loss) return text.scenes.site(placement.sites[loss.site]!.name, hasUpgrade);
  if (failed.length > 0) return text.scenes.member(hasUpgrade);
  if (upgraded === null) return text.scenes.healthy;
  return text.scenes.upgrade(placement.sites[placedMembers(placement)[upgraded]!.site]!.name);
}

export function whyMarked({ placement }: Description, trial: Trial, text: YourTurnStrings): string {
  const { requirement, result, writeMs, upgraded, outage } = trial;
  if (requirement === "none") return text.alone;
  if (writeMs !== null) return (result === "holds" ? text.fast : text.slow)(writeMs, upgraded !== null);
  const size = voterCountOf(placement);
  const counts = { left: size - outage.down.length, size, quorum: quorumOf(placement) };
  return result === "holds" ? text.enough(counts) : text.tooFew(counts);
}

/** The line under the verdict. Text between backticks is code. */
export function whyText(
  judgement: Judgement,
  { brief, text }: { brief: Brief; text: YourTurnStrings },
): string {
  switch (judgement.kind) {
    case "possible":
    case "stops":
    case "slow":
      return text.advice[judgement.kind];
    case "impossible":
      return text.obstacles[judgement.obstacle];
    case "wasteful":
      return text.wasteful(voterCountOf(judgement.description.placement));
    case "cheapest": {
      if (brief.latency === null || judgement.description.placement.sites.length === 1) return "";
      const { site, writeMs } = worstLeader(judgement.description);
      return text.leaderMoves(site, { ms: writeMs, isTooSlow: writeMs > brief.latency.writeMsMax });
    }
  }
}
