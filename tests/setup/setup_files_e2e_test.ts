// What the setup page writes starts a cluster: certificates, commands and checks are run as they are, for
// etcd and for Flotilla.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { shellWord } from "#core/base/shell_word.ts";
import { planSetup, type SetupForm, TUTORIALS } from "#core/etcd/setup/mod.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { toolTest, withBench } from "../support/tools.ts";

const FLOTILLA = fileURLToPath(new URL("../../bin/etcd", import.meta.url));

for (const program of ["etcd", "flotilla"] as const) {
  toolTest(
    ["etcd", "etcdctl", "openssl"],
    `the setup page's own files start three members with TLS: ${program}`,
    async () => {
      await withBench(async (bench) => {
        const form: SetupForm = {
          ...TUTORIALS.local,
          program,
          dataDir: `${bench.root}/data`,
          certificateDir: `${bench.root}/tls`,
          timeouts: { heartbeatMs: 150, electionMs: 1500 },
          machines: freePorts(3).map(([client, peer], i) => ({
            name: `infra${i + 1}`,
            peerUrl: `https://127.0.0.1:${peer}`,
            clientUrl: `https://127.0.0.1:${client}`,
          })),
        };
        const plan = planSetup(form);
        const shell = (text: string) =>
          bench.run("sh", ["-c", `cd ${bench.root}\n${text}`], { ETCDCTL_API: "3" });
        const made = await shell(plan.certificates!).ended;
        assert.equal(made.code, 0, made.output);
        const strict = await shell("cd tls; openssl verify -x509_strict -CAfile ca.crt ./*.crt").ended;
        assert.equal(strict.code, 0, strict.output);

        const members = plan.machines.map(({ command }) =>
          shell(`exec ${command.replace("flotilla member", shellWord(FLOTILLA))}`)
        );
        await Promise.all(members.map((member) => member.printed(/ready to serve client requests/)));

        const checked = await shell(`set -e\n${plan.checks.join("\n")}`).ended;
        assert.equal(checked.code, 0, checked.output);
        assert.equal(checked.output.match(/\| started \| infra\d/g)?.length, 3, checked.output);
        assert.equal(checked.output.match(/is healthy/g)?.length, 3, checked.output);
        assert.match(checked.output, /greeting\nhello\n/);
      });
    },
  );
}
