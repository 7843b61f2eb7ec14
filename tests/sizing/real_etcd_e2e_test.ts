// A row's commands as the page prints them, and `sizing --measure`, on real etcd. The long form runs every
// row.

import assert from "node:assert/strict";
import { shellWord } from "#core/base/shell_word.ts";
import { drawBrief, FIXED_BRIEFS } from "#core/teaching/sizing/briefs/draw.ts";
import { cheapestDesigns, judge } from "#core/teaching/sizing/briefs/judge.ts";
import { lossName } from "#core/teaching/sizing/losses.ts";
import { clientRow, clientTable } from "#core/teaching/sizing/model/client_view.ts";
import { describeText } from "#core/teaching/sizing/model/description.ts";
import { realCommands } from "#core/teaching/sizing/real_commands.ts";
import { pathOf } from "#workers/command/project.js";
import { toolTest } from "../support/programs.ts";
import { runCommand } from "../support/task.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

/** Runs a script in a shell that has `flotilla` on its path. */
async function pasted(script: string): Promise<string> {
  const folder = await Deno.makeTempDir();
  try {
    const command = shellWord(pathOf("flotilla"));
    await Deno.writeTextFile(`${folder}/flotilla`, `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
    const env = { PATH: `${folder}:${Deno.env.get("PATH")}` };
    const { stdout, stderr } = await new Deno.Command("sh", { args: ["-c", script], env }).output();
    return [stdout, stderr].map((bytes) => new TextDecoder().decode(bytes)).join("\n");
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

for (const placement of IS_LONG_FORM ? ["2+2+1", "2,1L+1"] : ["1+1+1"]) {
  const description = describeText(placement, { leader: "B" });
  for (const row of clientTable(description)) {
    const loss = lossName(row.loss, (site) => "ABC"[site]!);
    if (!IS_LONG_FORM && loss !== "site:B" && loss !== "link:A-B") continue;
    toolTest(
      ["sh", "etcd", "etcdctl"],
      `the commands of ${placement}, ${loss} do what the row says`,
      async () => {
        const commands = realCommands(description, row);

        const output = await pasted(commands.row.replace(" -- ", " --etcd etcd -- "));

        const expected = commands.sites.map((site) =>
          `${"ABC"[site]}: ${typeof row.clients[site] === "string" ? "Error" : "OK"}`
        );
        assert.deepEqual(output.match(/^[ABC]: \w+/gm), expected, output);
      },
    );
  }
}

/** Each cheapest design survives its failure, and with one member fewer, the failure that is played stops it. */
const BRIEFS = IS_LONG_FORM ? [FIXED_BRIEFS[0]!, ...[2, 4, 6, 12].map(drawBrief)] : [];
for (const [at, brief] of BRIEFS.entries()) {
  const cheapest = cheapestDesigns(brief)[0]!;
  const site = cheapest.findLastIndex((count, site) => count > 0 && site !== brief.latency?.home);
  for (const design of [cheapest, cheapest.with(site, cheapest[site]! - 1)]) {
    toolTest(
      ["sh", "etcd", "etcdctl"],
      `brief ${at + 1} has the same verdict on etcd for ${design.join("+")}`,
      async () => {
        const judgement = judge(brief, design);
        assert.ok(judgement.kind === "stops" || judgement.kind === "cheapest");
        const { description, trials } = judgement;
        const { loss, outage } = trials.at(-1)!;
        const commands = realCommands(description, { ...clientRow(description, loss), outage });

        const output = await pasted(commands.row.replace(" -- ", " --etcd etcd -- "));

        const expected = commands.sites.map(() => judgement.kind === "stops" ? "Error" : "OK");
        assert.deepEqual(output.match(/(?<=^[A-D]: )\w+/gm), expected, output);
      },
    );
  }
}

toolTest(
  ["etcd"],
  "--measure fills etcd's quota, and the live size and the disk space are as estimated",
  async () => {
    const line =
      "sizing --keys 3k --value-bytes 3000 --writes 100 --retention none --quota 13.5MB --measure 2m";

    const { code, stdout, stderr } = await runCommand([...line.split(" "), "--etcd", "etcd", "--json"]);

    assert.equal(code, 0, stderr);
    const { liveBytes, peakBytes, secondsUntilQuota, diskBytes } = JSON.parse(stdout).measuredCapacity;
    assert.ok(Math.abs(liveBytes.predicted / liveBytes.measured - 1) < 0.1, JSON.stringify(liveBytes));
    assert.ok(
      diskBytes.measured <= diskBytes.predicted && diskBytes.predicted <= 2 * diskBytes.measured,
      stdout,
    );
    assert.ok(secondsUntilQuota.measured > 0 && peakBytes.measured > 13e6, stdout);
  },
);
