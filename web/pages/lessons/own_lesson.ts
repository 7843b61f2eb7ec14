// The lesson "your-cluster", for the reader's design. Without one, it says that it shows an example.

import type { Placement } from "#core/cluster/sites/placement.ts";
import { printPlacement, printRoundTrips } from "#core/cluster/sites/placement_text.ts";
import type { Lesson } from "#core/teaching/lessons/course/lesson.ts";
import { asExample, EXAMPLE_SITES, withDesign, withTexts } from "#core/teaching/lessons/course/own_design.ts";
import { timeoutsOf } from "#core/teaching/sizing/timeouts.ts";
import { hashOf } from "#web/addresses/place.ts";
import { setupHash } from "../setup/sections.ts";
import { tuningIn, tuningQuery } from "#web/addresses/setup.ts";

export interface LessonDesign {
  /** Tells one design from another. Undefined for the example. */
  readonly sites: string | undefined;
  /** The address of its start-up files. */
  readonly filesHash: string;
}

type OwnLesson = Lesson & { readonly design?: LessonDesign };

export function ownLesson(lesson: Lesson, placement: Placement | null): OwnLesson {
  const filesHash = hashOf("setup", filesQuery(placement), ["machines"]);
  const designed = placement === null ? asExample(lesson) : withDesign(lesson, placement);
  const sites = placement ? `${printPlacement(placement)} ${printRoundTrips(placement, "all")}` : undefined;
  return {
    ...withTexts(designed, (text) => text.replaceAll(setupHash("machines"), filesHash)),
    design: { sites, filesHash },
  };
}

/** Undefined for every other lesson. */
export function designOf(lesson: OwnLesson): LessonDesign | undefined {
  return lesson.design;
}

function filesQuery(placement: Placement | null): URLSearchParams {
  const sites = placement === null ? EXAMPLE_SITES : printPlacement(placement);
  const timeouts = placement && timeoutsOf(placement);
  return new URLSearchParams([
    ["sites", sites.replaceAll("+", " ")],
    ...timeouts && !timeouts.areDefaults ? tuningQuery({ ...tuningIn(new URLSearchParams()), timeouts }) : [],
  ]);
}
