// Generates `web/public/pictures`, the fallback images for embeds on pages without scripts. They come from
// the simulator, so a change in core can change them. Regenerate them with this command, and review them
// before committing:
//
// deno run --allow-read --allow-write tests/core/cluster/timeline/embed_pictures.ts

import { BROKEN_RULES } from "#core/cluster/broken_rules.ts";
import { parseScenario, ScenarioRunner } from "#core/teaching/lessons/mod.ts";
import { RecordedRun, RunReporter } from "#core/teaching/lessons/script_runs.ts";
import { planOf } from "#core/cluster/sim/sim_settings.ts";
import { galleryFile, galleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { readCourse } from "#lessons/course.ts";
import { MOMENTS, scriptedRun, stillOf } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import { embedStepOf, lessonNameOf, stepIndexOf } from "#web/addresses/lessons.ts";
import { stillSvg } from "#web/watch/parts/share/embed/still_svg.ts";

/** The gallery shows a rule this long before the end of its run. */
const BEFORE_MS = 40;

const FOLDER = new URL("../../../../web/public/pictures/", import.meta.url);

/** Returns the SVG of each picture, keyed by file name without the extension. */
export function renderPictures(moments: ReadonlyMap<string, SimRun>): ReadonlyMap<string, string> {
  const clusters = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((size) => {
    const builder = new RunBuilder({ size, profile: "teaching", rules: "etcd", seed: 1 });
    builder.settle(1);
    for (const value of ["1", "2", "3"]) builder.put(1, "x", value);
    builder.moment();
    return [`cluster-${size}`, builder.build()] as const;
  });
  return new Map(
    [...moments, ...clusters, ...rules(), ...lessons(clusters[2]![1])].map((
      [name, run],
    ) => [name, stillSvg(stillOf(run))]),
  );
}

/** Each rule of the gallery, just before it breaks. */
function rules(): readonly (readonly [string, SimRun])[] {
  return BROKEN_RULES.map(({ key }) => {
    const record = galleryRecord(key)!;
    const run = new SimRun(galleryFile(record));
    run.advanceTo(Math.max(0, record.endMs - BEFORE_MS));
    return [`rule-${key}`, run] as const;
  });
}

/** The initial cluster of each lesson, or `usual` if the reader starts it. */
function lessons(usual: SimRun): readonly (readonly [string, SimRun])[] {
  return readCourse().lessons.flatMap((lesson) => {
    let run: SimRun | null = null;
    const runner = new ScenarioRunner({
      carry: (plan, journal) => {
        const reporter = new RunReporter(journal, () => run!);
        run = new SimRun({ plan: planOf(plan) }, reporter);
        return new RecordedRun(run, reporter);
      },
    });
    for (const { setUp } of lesson.steps.slice(stepIndexOf(lesson, embedStepOf(lesson))!)) {
      if (run === null) { for (const { command } of parseScenario(setUp)) runner.run(command); }
    }
    return lesson.number === null ? [] : [[`lesson-${lessonNameOf(lesson)}`, run ?? usual] as const];
  });
}

export async function storedPicture(name: string): Promise<string> {
  return await Deno.readTextFile(new URL(`${name}.svg`, FOLDER));
}

if (import.meta.main) {
  await Deno.mkdir(FOLDER, { recursive: true });
  const moments = new Map(MOMENTS.map((moment) => [moment.slug, scriptedRun(moment)]));
  for (const [name, text] of renderPictures(moments)) {
    await Deno.writeTextFile(new URL(`${name}.svg`, FOLDER), text);
  }
}
