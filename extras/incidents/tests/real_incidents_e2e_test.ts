// Incidents on real processes, solved with the real etcdctl. A way takes most of a minute, so a usual run
// plays one with our members, and types one into a shell with etcd. `./flotilla test soak` plays every way
// through every case, with both.

import assert from "node:assert/strict";
import denoJson from "../../../deno.json" with { type: "json" };
import { readReportFile } from "../core/report/report_file.ts";
import { readCases } from "../content/cases.ts";
import { canHaveOwnMounts } from "../tools/small_disks.ts";
import { standInsOf } from "../tools/stand_ins.ts";
import { releaseTests } from "#tests/support/etcd_releases.ts";
import { utf8 } from "#core/base/bytes.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { jobScript } from "../tools/job_scripts.ts";
import { RealDrill } from "../tools/real_drill.ts";
import { eventually, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { newer, newerEtcdTest } from "#tests/support/newer_etcd.ts";
import { LINUX, toolTest } from "#tests/support/tools.ts";
import { drillsEnded, playHere } from "./incident_way.ts";
import { denoArguments } from "#workers/command/deno_arguments.js";
import { reportSkipped } from "#tests/support/skipped.ts";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";

/** Before the prompt, a drill starts its members, fills them, and waits half a minute in real time. */
const PREPARATION_MS_MAX = 300_000;
const MEMBERS = ["our members", "etcd"] as const;

for (const incident of readCases()) {
  for (const members of MEMBERS) {
    for (const way of incident.ways) {
      const isUsual = incident.slug === "two-members" && members === "our members" && way.kind === "shortest";
      if (!IS_LONG_FORM && !isUsual) continue;
      const { needs } = incident.incident;
      if (needs === "etcd" && members !== "etcd") continue;
      const standIns = standInsOf(incident.incident);
      if (standIns.includes("smallDisk") && !canHaveOwnMounts()) continue;
      const name = `${incident.slug} with ${members}: ${way.kind} ${way.name}`;
      const play = async (...programs: string[]): Promise<void> => {
        await drillsEnded();
        const { isSolved, transcript } = await playHere(incident, way, programs);
        assert.ok(isSolved, transcript);
      };
      const uses = (words: RegExp) =>
        way.steps.some((step) => step.kind === "command" && words.test(step.line));
      // Our members keep their data in another form.
      if (members === "our members" && uses(/member\/snap\/db/)) continue;
      if (members === "our members") toolTest([LINUX, "etcdctl"], name, () => play());
      else if (standIns.includes("releases")) {
        releaseTests(name, ({ program }) => play(newer("etcd"), program), ["3.6"]);
      } else if (uses(/\betcdutl\b/)) newerEtcdTest(name, () => play(newer("etcd")));
      else {
        toolTest([LINUX, "etcdctl", "etcd"], name, () => play("/usr/bin/etcd"));
        // The shortest way is the solution that readers see.
        if (IS_LONG_FORM && way.kind === "shortest") newerEtcdTest(`${name}(3.5)`, () => play(newer("etcd")));
      }
    }
  }
}

toolTest(
  [LINUX, "etcd", "curl"],
  "a drill's etcd refuses a page's POST, and serves curl and the export job",
  async () => {
    await drillsEnded();
    const drill = RealDrill.open({
      incident: readCases(["upgrade"]).map((one) => ({
        ...one,
        incident: { ...one.incident, before: [] },
      }))[0]!,
      etcd: "/usr/bin/etcd",
      env: { PATH: Deno.env.get("PATH")! },
      restore: null,
      onProgress: () => {},
      onSolved: () => {},
    });
    assert(drill instanceof RealDrill, drill.message);
    try {
      const { machines } = drill.site, first = drill.firstMachine;
      await Promise.all(machines.map((machine) => machine.service.start(() => machine.isServing)));
      await eventually("a leader", async () => (await first.link.status()).leader || null);
      for (const key of ["a", "b"]) await first.link.put(utf8(`exported-${key}`), utf8("1"));
      const curl = async (words: string) =>
        (await drill.run(first.name, `curl -s --noproxy '*' ${words}`)).output;
      const asPage = "-o /dev/null -w '%{http_code}' -H origin:https://other.example";
      // One round of the job, which prints its responses.
      const exportOnce = jobScript("export", first, [first]).replace("while sleep 1", "for once in 1")
        .replace("| sleep 20 &", "");
      const exported = async (pageSize: number) =>
        (await drill.run(first.name, `PAGE_SIZE=${pageSize} sh -c ${shellWord(exportOnce)}`)).output
          .match(/exported-./g);

      assert.equal(await curl(`${asPage} -d '{"key":"aw=="}' ${first.clientUrl}/v3/kv/put`), "404");
      assert.equal(await curl(`${asPage} -d value=v ${first.clientUrl}/v2/keys/queue`), "404");
      assert.equal(await curl(`${asPage} -H host:other.example ${first.clientUrl}/metrics`), "421");
      assert.match(await curl(`${first.clientUrl}/version`), /etcdserver/);
      assert.deepEqual(
        [await exported(0), await exported(1), await exported(256)],
        [["exported-a", "exported-b"], ["exported-a"], ["exported-a", "exported-b"]],
      );
    } finally {
      await drill.end();
    }
  },
);

const QUOTA_SOLUTION = readCases(["quota-full"])[0]!.ways.find(({ kind }) => kind === "shortest")!.steps
  .flatMap((step) => step.kind === "command" ? step.line : []).join("; ");

/** The folders of drills in this one, and the processes that work in them. */
function left(folder: string): readonly string[] {
  const folders = [...Deno.readDirSync(folder)].map(({ name }) => name).filter((name) =>
    name.startsWith("flotilla-incident-")
  );
  const processes = [...Deno.readDirSync("/proc")].flatMap(({ name }) => {
    try {
      const place = /^\d+$/.test(name) ? Deno.readLinkSync(`/proc/${name}/cwd`) : "";
      return place.startsWith(`${folder}/flotilla-incident-`) ? [place] : [];
    } catch {
      return [];
    }
  });
  return [...folders, ...processes];
}

toolTest(
  [LINUX, "etcdctl", "etcd", "bash", "script"],
  "a drill hands over to the user's shell, is solved there, and leaves nothing",
  async () => {
    await drillsEnded();
    const folder = Deno.makeTempDirSync({ prefix: "flotilla-tcp-" });
    const task = denoJson.tasks.incident.command.replace(/^deno /, "");
    const command = `${Deno.execPath()} ${task} quota-full --etcd etcd`;
    const drill = new MemberProcess(
      "script",
      ["-qec", command, "/dev/null"],
      {
        INIT_CWD: folder,
        TMPDIR: folder,
        SHELL: "/bin/bash",
        // Settings of the user's that would lead to another cluster.
        ETCDCTL_ENDPOINTS: "http://127.0.1.19:1",
      },
      { stdin: "piped" },
    );
    const keyboard = drill.stdin!.getWriter();
    const type = (line: string) => keyboard.write(new TextEncoder().encode(`${line}\n`));
    try {
      await drill.printed(/database space exceeded[^]*infra1\$/, PREPARATION_MS_MAX);
      await type("sudo etcdctl --endpoints=localhost:2379 alarm list");
      await drill.printed(/alarm:NOSPACE/);
      await type(QUOTA_SOLUTION);
      await drill.printed(/Solved after/, PREPARATION_MS_MAX);
      await type("ssh infra2 hostname; ssh elsewhere hostname");
      await drill.printed(/[\r\n]infra2\r[^]*Could not resolve hostname elsewhere/);
      await type("ssh infra2");
      await drill.printed(/infra2\$/);
      await type("systemctl stop etcd; systemctl is-active etcd; pkill etcd");
      await drill.printed(/inactive[^]*not of this drill/);
      await type("exit");
      await type("exit");
      const { code, output } = await drill.ended;
      assert.equal(code, 0, output);
    } finally {
      await drill.kill("SIGTERM");
    }

    const [saved] = [...Deno.readDirSync(`${folder}/runs`)];
    const reading = readReportFile(Deno.readTextFileSync(`${folder}/runs/${saved!.name}`));
    assert.ok(reading.kind === "report");
    assert.deepEqual(
      reading.report.commands.map(({ machine, line }) => `${machine}$ ${line}`),
      [
        "infra1$ sudo etcdctl --endpoints=localhost:2379 alarm list",
        `infra1$ ${QUOTA_SOLUTION}`,
        "infra1$ ssh infra2 hostname; ssh elsewhere hostname",
        "infra1$ ssh infra2",
        "infra2$ systemctl stop etcd; systemctl is-active etcd; pkill etcd",
      ],
    );
    assert.deepEqual(left(folder), []);
    Deno.removeSync(folder, { recursive: true });
  },
);

if (canHaveOwnMounts()) {
  toolTest(
    [LINUX, "etcdctl", "etcd", "bash"],
    "a drill fills disks of its own, and its crontab and processes are the machine's",
    async () => {
      await drillsEnded();
      const folder = Deno.makeTempDirSync({ prefix: "flotilla-tcp-" });
      const command = [...denoJson.tasks.incident.command.split(" ").slice(1), "disk-full", "--etcd", "etcd"];
      const drill = new MemberProcess(
        Deno.execPath(),
        command,
        { INIT_CWD: folder, TMPDIR: folder },
        { stdin: "piped" },
      );
      const keyboard = drill.stdin!.getWriter();
      await keyboard.write(
        new TextEncoder().encode(
          `df -h .; : >var/log/proxy/proxy.log; echo '* * * * * true' | crontab -; cat crontab; pgrep -l . | grep -v etcd
      for h in 1 2 3; do ssh infra$h journalctl -u etcd; done | grep -m1 -o 'no space left on device'; hint; hint; hint`,
        ),
      );
      await keyboard.close();

      const { code, output } = await drill.ended;

      assert.equal(code, 1, output);
      assert.match(
        output,
        /a disk of 256 MB[^]* 100% .*infra1\n\* \* \* \* \* true\n\d+ proxy\nno space left on device/,
      );
      assert.match(output, /not solved/);
      assert.match(output, /truncate -s 0 \.\/var\/log/);
      assert.deepEqual(left(folder), []);
      Deno.removeSync(folder, { recursive: true });
    },
  );
} else reportSkipped("a drill fills disks of its own", "use Linux with user namespaces allowed");

toolTest([LINUX, "etcdctl", "bash"], "a drill that is killed leaves nothing either", async () => {
  await drillsEnded();
  const folder = Deno.makeTempDirSync({ prefix: "flotilla-tcp-" });
  // Without the launcher, so that SIGKILL reaches the drill itself.
  const command = ["run", ...denoArguments("incident", Deno.execPath())];
  const drill = new MemberProcess(Deno.execPath(), [...command, "two-members"], { TMPDIR: folder });
  await drill.printed(/Starting the clients/);
  assert.ok(left(folder).length >= 3, "a folder, and a process on each machine");

  await drill.kill("SIGKILL");

  for (let waited = 0; waited < 100 && left(folder).length > 0; waited++) {
    await new Promise<void>((resolve) => setTimeout(resolve, 100));
  }
  assert.deepEqual(left(folder), []);
  Deno.removeSync(folder, { recursive: true });
});
