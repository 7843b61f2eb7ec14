// `member --join` and `--host` on one machine: resuming, taking turns, and the cases in which they cannot help.

import assert from "node:assert/strict";
import { shellWord } from "#core/base/shell_word.ts";
import { idToUint64 } from "#core/member/wire/integers.ts";
import { eventually, taskArguments } from "#workers/tools/local_members/member_process.ts";
import { etcdctl } from "../support/etcdctl.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { LINUX, singleMemberFlags, toolTest, withBench } from "../support/tools.ts";
import { failure, FIRST, Laptop, laptopTest, PORT } from "./laptop.ts";

// With the default limit, two joins race in three_machines_e2e_test.ts too.
for (const flags of ["--max-learners=3", ...IS_LONG_FORM ? [""] : []]) {
  laptopTest(`joins at the same moment take turns, in one folder or two ${flags}`.trim(), async (laptop) => {
    await laptop.first(flags);

    await Promise.all([laptop.join(flags), laptop.join(flags), laptop.join(flags, "other")]);

    assert.equal(await laptop.roster(), "default infra2 infra3 infra4");
    assert.equal(await laptop.leaseCount(), 0);
  });
}

laptopTest("the same command resumes stopped members while its address is down", async (laptop) => {
  const own = `--name b --listen-client-urls http://127.0.0.1:${PORT + 5}`;
  const members = [await laptop.first("--etcd-release 3.6"), await laptop.join(), await laptop.join(own)];
  await laptop.put("kept");
  const before = await laptop.admin.list();
  await Promise.all(members.map((member) => member.kill()));

  const [second] = await Promise.all([laptop.join(), laptop.join(own)]);

  await second.printed(/The voters are b, default and infra2\. Quorum is 2 of 3 and 2 are up/);
  assert.deepEqual(await laptop.adminAt(PORT + 5).list(), before);
  assert.equal(await laptop.keyCountAt(PORT + 10), 1);
  assert.equal((await fetch(`${before.find(({ name }) => name === "b")!.peerUrls[0]}/version`)).status, 200);
  assert.deepEqual(laptop.files(), ["b.joined.etcd", "default.etcd", "infra2.joined.etcd"]);
});

laptopTest(
  "a removed member joins anew, but one whose cluster was replaced keeps its data",
  async (laptop) => {
    const first = await laptop.first(), second = await laptop.join();
    const { id } = (await laptop.admin.list()).find(({ name }) => name === "infra2")!;
    await laptop.admin.remove(idToUint64(id));
    await second.ended;

    const again = await laptop.join();
    assert.equal(await laptop.roster(), "default infra2");
    assert(laptop.files(`home/infra2.joined.etcd/removed-${id}/member`).includes("wal"));

    await Promise.all([first.kill(), again.kill()]);
    await laptop.first("--data-dir new");
    assert.match((await failure(laptop.member(`--join ${FIRST}`))).output, /may hold the last copy/);
    assert.equal(await laptop.roster(), "default");
    assert(laptop.files("home/infra2.joined.etcd/member").includes("wal"));
  },
);

laptopTest(
  "a join changes nothing without a member, a port, a quorum, or room for a learner",
  async (laptop) => {
    assert.match(await laptop.refused(), /nothing listens there; .* member --host localhost:\d+\n/);
    await laptop.first();
    assert.match(await laptop.refused(`--join ${PORT + 1}`), new RegExp(`peer port; .* --join ${FIRST}\n`));
    assert.match(
      await laptop.refused(`--join ${FIRST} --name default`),
      /already has a member named default/,
    );
    assert.match(
      await laptop.refused(`--host ${FIRST}`),
      new RegExp(`port is taken.* --join ${FIRST} .* cluster start\n`),
    );
    assert.match(await laptop.refused("--host 0.0.0.0"), /not an address that others can connect to/);

    assert.match(
      await laptop.refused(`--join ${FIRST} --listen-metrics-urls http://${FIRST}`),
      /The join is cancelled[^]*the port is taken/,
    );
    assert.equal(await laptop.roster(), "default");
    assert.equal(await laptop.leaseCount(), 0);

    const learner = await laptop.admin.addLearner(`http://localhost:${PORT + 3}`);
    assert.match(
      await laptop.refused(),
      new RegExp(`did not add; .* member remove ${learner.ID.toString(16)}\n`),
    );
    await laptop.admin.remove(learner.ID);

    const [second, third] = [await laptop.join(), await laptop.join("--data-dir disk")],
      before = await laptop.admin.list();
    await third.kill();
    assert.match(await laptop.refused(), /infra3 does not answer at .*; start it/);
    await (await laptop.join("--data-dir disk")).kill();
    await second.kill();
    assert.match(
      await laptop.refused(),
      /no quorum; start infra2 and infra3 first.* member --join \S+ --name infra[23] /,
    );
    assert.deepEqual(await laptop.admin.list(), before);
  },
);

toolTest(["etcd"], "a join leaves real etcd and TLS clusters alone", () =>
  withBench(async (bench) => {
    const laptop = new Laptop(bench), secure = `https://localhost:${PORT + 2}`;
    await bench.run("etcd", singleMemberFlags(bench, "real", [PORT, PORT + 1])).ready();
    const urls = `--listen-client-urls ${secure} --advertise-client-urls ${secure}`;
    await laptop.member(`--auto-tls ${urls} --listen-peer-urls http://localhost:${PORT + 3}`).ready();

    assert.match(await laptop.refused(), /real etcd members.* observe --endpoints/);
    assert.match(await laptop.refused(`--join localhost:${PORT + 2}`), /uses TLS.* member add/);
    assert.equal(await laptop.roster(), "real");
  }));

toolTest(
  ["etcd", "etcdctl"],
  "the printed etcd commands do what the join does",
  () =>
    withBench(async (bench) => {
      const laptop = new Laptop(bench), members = [await laptop.first(), await laptop.join()];
      await Promise.all(members.map((member) => member.kill()));
      const text = members.map(({ output }) => output).join("").replace(/^.* flotilla: +/gm, "").replaceAll(
        "\\\n",
        "",
      );
      const [found, add, start, promote] = text.match(/^etcd(ctl)? .*/gm)!;
      const run = (command = "") => bench.run("sh", ["-c", `cd "$0" && exec ${command}`, bench.root]);

      await run(found).ready();
      const [, id] = /Member +(\w+) added/.exec((await run(add).ended).output)!;
      await run(start).ready();
      await eventually(
        "the promotion",
        async () => (await run(promote!.replace(/\w+$/, id!)).ended).code === 0 || null,
      );

      assert.equal(await laptop.roster(), "default infra2");
    }),
);

toolTest(
  ["etcdctl"],
  "authentication ends the default trace, and keeps a join out",
  () =>
    withBench(async (bench) => {
      const laptop = new Laptop(bench), url = `http://127.0.0.1:${PORT}/flotilla/trace`;
      const status = async () => {
        const response = await fetch(url);
        await response.body!.cancel();
        return response.status;
      };
      await laptop.first();
      const open = await fetch(url, { signal: AbortSignal.timeout(60_000) });
      assert.equal(open.status, 200);
      const ended = open.text().catch((error) => error.name);

      await etcdctl(FIRST, "user", "add", "root:secret");
      await etcdctl(FIRST, "auth", "enable");

      assert.equal(await status(), 404);
      assert.notEqual(await ended, "TimeoutError");
      assert.match(await laptop.refused(), /requires a password; .* --user=root member add/);
    }),
);

toolTest([LINUX, "script"], "a terminal gets etcd's error on one line", () =>
  withBench(async (bench) => {
    const flag = `--listen-metrics-urls=https://localhost:${PORT}`;
    const command = [Deno.execPath(), ...taskArguments(), flag].map(shellWord).join(" ");

    const { output } = await bench.run("script", ["-qec", `stty cols 50; ${command}`, "/dev/null"]).ended;

    assert.equal(output.trim(), (await bench.member([flag]).ended).output.trim());
    assert.match(output, /TLS key\/cert .* must be provided/);
  }));
