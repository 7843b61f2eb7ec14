// The bootstrap lessons on real processes: their steps, and the commands that they end with.

import { readCourse } from "#lessons/course.ts";
import { realCommandsOf } from "#web/pages/lessons/start/real_commands.ts";
import { eventually, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { releaseTests } from "../../support/etcd_releases.ts";
import { toolTest, withBench } from "../../support/tools.ts";
import { portMap, StartReplay } from "./start_replay.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

const { lessons } = readCourse(["10-static-start", "11-discovery"]);

const RELEASES = IS_LONG_FORM ? ["3.4", "3.5"] : ["3.5"];
/** The steps of each cluster, and the releases of etcd to try. etcd cannot be given a name server of its own. */
const CLUSTERS = [
  { name: "a static list", ids: lessons[0]!.steps.map(({ id }) => id), releases: RELEASES },
  { name: "v3 discovery", ids: ["slots", "today"], releases: [] },
  { name: "DNS", ids: ["dns", "record"], releases: [] },
  { name: "v2 discovery", ids: ["token"], releases: RELEASES },
];

for (const { name, ids, releases } of CLUSTERS) {
  const replay = (etcd: string | null) =>
    withBench(async (bench) => {
      const real = new StartReplay(bench, etcd);
      for (const id of ids) {
        await real.play(lessons.flatMap(({ steps }) => steps).find((step) => step.id === id)!);
      }
    });

  toolTest(
    [name === "DNS" ? "dnsmasq" : "etcdctl"],
    `with ${name}, real members do and log what the lesson shows`,
    () => replay(null),
  );
  releaseTests(
    `with ${name}, etcd RELEASE does what the lesson shows`,
    ({ program }) => replay(program),
    releases,
  );
}

for (const { slug } of lessons) {
  Deno.test(
    `${slug}: the closing commands print what the page says, in their order`,
    () =>
      withBench(async (bench) => {
        const portOf = portMap();
        for (const { command, prints } of realCommandsOf(slug)!.steps) {
          const [program, ...words] = command
            .replace(/(?<=127\.0\.0\.1:)\d+/g, (port) => `${portOf(port)}`)
            .split(" ").map((word) => word.replace("--data-dir=", `$&${bench.root}/`));
          const expected = new RegExp(RegExp.escape(prints));
          if (words[0] !== "ctl") {
            const task = new MemberProcess(program!, words);
            // The launcher passes this signal on to the member.
            bench.keep({ kill: () => task.kill("SIGTERM") });
            await task.printed(expected);
          } else {
            // On a busy machine, a request can time out during an election.
            await eventually(command, () => bench.run(program!, words).printed(expected));
          }
        }
      }),
  );
}
