// How a reader can verify a lesson's step or a section of the guide.

import { FLOTILLA } from "#core/base/command_name.ts";
import { type Claim, CLAIMS, GUIDE_STEPS } from "./replayed.ts";
import { GUIDE_SOURCES, LESSON_SOURCES, type Source } from "./sources.ts";

export { CHECKED_RELEASES, type Claim, CLAIMS, FINAL_STATE } from "./replayed.ts";

export interface Evidence {
  readonly sources: readonly Source[];
  /** Replays it on etcd; null if no test does. */
  readonly command: string | null;
  /** What that replay must observe. */
  readonly claim: Claim | null;
}

/** @param slug the lesson's folder, such as `20-two-sites`. */
export function evidenceForStep(slug: string, stepId: string): Evidence {
  const name = lessonName(slug);
  return { sources: LESSON_SOURCES[name] ?? [], ...replayOf(`${name}/${stepId}`) };
}

export function evidenceForSection(anchor: string): Evidence {
  return {
    sources: GUIDE_SOURCES[anchor] ?? [],
    ...replayOf(GUIDE_STEPS[anchor] ?? `guide/${anchor}`),
  };
}

export function lessonName(slug: string): string {
  return slug.replace(/^(\d+-|challenges\/)/, "");
}

function replayOf(step: string): Omit<Evidence, "sources"> {
  const claim = CLAIMS[step] ?? null;
  return { claim, command: claim && `${FLOTILLA} run lesson:${step} --etcd etcd` };
}
