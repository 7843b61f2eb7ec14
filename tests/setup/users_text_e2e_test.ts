// Whatever a link puts into the setup form stays a value in every file. Each file goes through its real reader.

import assert from "node:assert/strict";
import { parse } from "yaml";
import { Prng } from "#core/base/prng.ts";
import { planSetup } from "#core/etcd/setup/mod.ts";
import { formFromQuery } from "#web/pages/setup/address_form.ts";
import { filesOf, savedText } from "#web/pages/setup/output.ts";
import { hostileText } from "../support/hostile_text.ts";
import { toolTest, withBench } from "../support/tools.ts";

function plans(count: number) {
  const random = new Prng(1);
  return Array.from({ length: count }, () => {
    const text = () => hostileText(random), word = () => text().replaceAll(" ", "");
    const m = `${text()} https://10.0.0.1:2380 https://10.0.0.1:2379${random.pick(["", word()])}`;
    const by = random.pick(["static", "discovery", "dns"]);
    const fields = { m, by, token: text(), discovery: text(), domain: text(), dir: text(), certs: text() };
    const form = formFromQuery(new URLSearchParams(fields));
    return { form, plan: planSetup(form) };
  });
}

async function run(program: string, args: string[], cwd: string) {
  const env = { PATH: `${cwd}/bin:/usr/bin:/bin`, SYSTEMD_LOG_LEVEL: "debug", LC_ALL: "C.UTF-8" };
  const { stdout, stderr } = await new Deno.Command(program, { args, cwd, env }).output();
  return [stdout, stderr].map((bytes) => new TextDecoder().decode(bytes));
}

const argumentsOf = ({ flags }) =>
  flags.flatMap(({ flag, value }) => value === "true" ? [`--${flag}`] : [`--${flag}`, value]);

toolTest(
  ["dash", "bash"],
  "scripts and Procfiles pass the form's values on, and run nothing else",
  () =>
    withBench(async ({ root }) => {
      Deno.mkdirSync(`${root}/bin`);
      for (const name of ["etcd", "etcdctl", "kube-apiserver", "openssl"]) {
        // The script keeps OpenSSL's output in variables, which cannot hold a NUL.
        const end = name === "openssl" ? "\\n" : "\\0";
        Deno.writeTextFileSync(`${root}/bin/${name}`, `#!/bin/sh\nprintf '%s${end}' "$@"`, { mode: 0o755 });
      }
      for (const name of ["mv", "rm"]) Deno.symlinkSync("/bin/true", `${root}/bin/${name}`);
      for (const [at, { plan }] of plans(60).entries()) {
        const shell = (text: string) => run(at % 2 === 0 ? "dash" : "bash", ["-c", text], root);
        const expected = [`${argumentsOf(plan.machines[0]).join("\0")}\0`, ""];

        assert.deepEqual(await shell(savedText(filesOf(plan, "commands")[0]!)), expected);
        assert.deepEqual(await shell(/^etcd1: (.*)\n$/.exec(plan.procfile)![1]!), expected);
        const [out, errors] = await shell(
          [...plan.checks, plan.kubernetes.apiServer, plan.certificates].join("\n"),
        );
        assert.equal(errors, "");
        assert.doesNotMatch(out!, /[^\P{Cc}\0\n]/u);
        assert.deepEqual([...Deno.readDirSync(root)].map(({ name }) => name).sort(), ["bin", "tls"]);
      }
    }),
);

toolTest(
  ["systemd-analyze"],
  "systemd reads the form's values from a unit, and no further directive",
  () =>
    withBench(async ({ root }) => {
      const units = plans(40).map(({ plan }, at) => {
        const [machine] = plan.machines;
        Deno.writeTextFileSync(
          `${root}/m${at}.service`,
          machine!.unit.replace("/usr/local/bin/etcd", "/bin/true"),
        );
        return machine!;
      });
      const [dump] = await run("systemd-analyze", [
        "verify",
        "--man=no",
        ...units.map((_, at) => `./m${at}.service`),
      ], root);

      for (const [at, machine] of units.entries()) {
        const own = dump!.split(/^\s*-> Unit /m).find((part) => part.startsWith(`m${at}.service`))!;
        const commands = [...own.matchAll(/Command Line: (.*)/g)].map(([, line]) => line!);
        assert.equal(commands.length, 1, machine.unit);
        assert.match(own, /Wants: network-online\.target/, machine.unit);
        // The dump has double quotes and backslashes. systemd turns $$ into $ only when it starts the program.
        const words = [...commands[0]!.matchAll(/"((?:\\.|[^"])*)"|\S+/g)]
          .map(([bare, quoted]) => (quoted?.replace(/\\(.)/g, "$1") ?? bare).replaceAll("$$", "$"));
        assert.deepEqual(words.slice(1), argumentsOf(machine));
      }
    }),
);

Deno.test("kubeadm's YAML has the form's values, and a zone file one record to a line", () => {
  for (const { form, plan } of plans(200)) {
    const { external } = parse(plan.kubernetes.kubeadm).etcd;

    assert.deepEqual(external.endpoints, [form.machines[0]!.clientUrl]);
    assert.equal(external.caFile, `${form.certificateDir.replace(/\/+$/, "")}/ca.crt`);
    for (const record of plan.records) {
      assert.match(record.replace(/\\./g, "_"), /^[^\s;()]+ 300 IN SRV 0 0 \d+ [^\s;()]+$/);
    }
  }
});

Deno.test("a control character in a link is replaced where it enters, with a warning", () => {
  const form = formFromQuery(new URLSearchParams({ dir: "/a\nb" }));

  assert.equal(form.dataDir, "/a\ufffdb");
  assert.ok(planSetup(form).warnings.some(({ key }) => key === "text.control"));
});
