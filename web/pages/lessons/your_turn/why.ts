// The one sentence that explains a judgement.

import { placedMembers, voterCountOf } from "#core/cluster/sites/placement.ts";
import type { Brief } from "#core/teaching/sizing/briefs/brief.ts";
import type { Judgement } from "#core/teaching/sizing/briefs/judge.ts";
import { quorumOf } from "#core/teaching/sizing/losses.ts";
import type { YourTurnStrings } from "./en.ts";

export function whyText(
  judgement: Judgement,
  { brief, text }: { brief: Brief; text: YourTurnStrings },
): string {
  if (judgement.kind === "possible") return text.possible;
  if (judgement.kind === "impossible") return text.obstacles[judgement.obstacle];
  const { description: { placement }, trial: { loss, outage: { down }, writeMs } } = judgement;
  const names = placement.sites.map(({ name }) => name), size = voterCountOf(placement);
  switch (judgement.kind) {
    case "wasteful":
      return text.wasteful(size);
    case "slow": {
      const upgraded = down.length > 0 ? names[placedMembers(placement)[down[0]!]!.site]! : null;
      return text.slow(upgraded, { ms: writeMs!, msMax: brief.latency!.writeMsMax });
    }
    case "stops":
    case "cheapest":
      if (brief.needs.length === 0) return text.alone;
      if (writeMs !== null) return text.fast(writeMs, down.length > 0);
      return text.left(text.without(loss, names), {
        left: size - down.length,
        size,
        quorum: quorumOf(placement),
      });
  }
}
