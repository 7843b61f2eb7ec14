// `deno task bench`: the package's benchmarks, and those that need a browser or the tests' tools.

import { PACKAGED_SECTIONS, runSections } from "#workers/tools/bench/sections.ts";

const { core, tcp, cold } = PACKAGED_SECTIONS;

const SECTIONS = {
  core,
  start: import.meta.resolve("./start_bench.ts"),
  page: import.meta.resolve("./page_bench.ts"),
  rooms: import.meta.resolve("./light_pages_bench.ts"),
  memory: import.meta.resolve("./memory_bench.ts"),
  recording: import.meta.resolve("./recording_bench.ts"),
  tcp,
  cold,
  failover: import.meta.resolve("./failover_bench.ts"),
  features: import.meta.resolve("./features_bench.ts"),
  watches: import.meta.resolve("./watches_bench.ts"),
  idle: import.meta.resolve("./idle_bench.ts"),
  paste: import.meta.resolve("#extras/will_it_start/tests/paste_bench.ts"),
  growth: import.meta.resolve("./growth_bench.ts"),
  large: import.meta.resolve("./large_bench.ts"),
  steps: import.meta.resolve("./steps_bench.ts"),
  scale: import.meta.resolve("./scale_bench.ts"),
  class: import.meta.resolve("#extras/game/tests/class_bench.ts"),
  "go-lab": import.meta.resolve("#extras/graders/tests/go_lab/go_lab_bench.ts"),
  observe: import.meta.resolve("./observe_bench.ts"),
};

await runSections(SECTIONS, "./flotilla");
