// The results of the set-up form: ids as etcd computes them, files that etcd accepts, and warnings that
// describe the effect.

import assert from "node:assert/strict";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import {
  planSetup,
  type SetupForm,
  type SetupMachine,
  setupSentence,
  type SetupWarningKey,
  TUTORIALS,
} from "#core/etcd/setup/mod.ts";

function changed(form: SetupForm, change: Partial<SetupForm>): SetupForm {
  return { ...form, ...change };
}

function keysOf(form: SetupForm): SetupWarningKey[] {
  return planSetup(form).warnings.map(({ key }) => key);
}

function withMachine(form: SetupForm, place: number, change: Partial<SetupMachine>): SetupForm {
  return changed(form, {
    machines: form.machines.map((machine, i) => i === place ? { ...machine, ...change } : machine),
  });
}

Deno.test("the tutorials' machines have the tutorials' ids", () => {
  const { machines, clusterId, quorum, tolerates } = planSetup(TUTORIALS.local);

  assert.deepEqual(machines.map(({ memberId }) => memberId), [
    "8211f1d0f64f3269",
    "91bc3c398fb3c146",
    "fd422379fda50e48",
  ]);
  assert.equal(clusterId, "ef37ad9dc622a7c4");
  assert.deepEqual({ quorum, tolerates }, { quorum: 2, tolerates: 1 });
});

Deno.test("etcd's own flag reader accepts the flags from every tutorial's form", () => {
  for (const [name, form] of Object.entries(TUTORIALS)) {
    const plan = planSetup(form);

    assert.equal(plan.machines.length, 3, name);
    for (const { flags, memberId, unit } of plan.machines) {
      const config = parseCommandLine(flags.map(({ flag, value }) => `--${flag}=${value}`), new Map());
      assert.equal(config.kind, "config", name);
      assert.match(memberId!, /^[0-9a-f]{1,16}$/);
      assert.match(unit, /\nExecStart=\/usr\/local\/bin\/etcd \\\n {2}--name /);
    }
    assert.deepEqual(keysOf(form), name === "local" ? ["host.all"] : [], name);
  }
});

Deno.test("the commands for three machines are those of the tutorial, with compaction and a quota", () => {
  const { machines } = planSetup(TUTORIALS.tenNet), { procfile } = planSetup(TUTORIALS.local);

  assert.equal(
    machines[1]!.command,
    [
      "etcd --name etcd1 --data-dir /var/lib/etcd",
      "--listen-peer-urls http://10.0.1.11:2380",
      "--initial-advertise-peer-urls http://10.0.1.11:2380",
      "--listen-client-urls http://10.0.1.11:2379,http://127.0.0.1:2379",
      "--advertise-client-urls http://10.0.1.11:2379",
      "--initial-cluster-token my-etcd-cluster",
      "--initial-cluster etcd0=http://10.0.1.10:2380,etcd1=http://10.0.1.11:2380,etcd2=http://10.0.1.12:2380",
      "--initial-cluster-state new",
      "--auto-compaction-mode periodic",
      "--auto-compaction-retention 1h",
      "--quota-backend-bytes 4294967296",
    ].join(" \\\n  "),
  );
  assert.deepEqual(procfile.split("\n").map((line) => line.split(" ")[0]), [
    "etcd1:",
    "etcd2:",
    "etcd3:",
    "",
  ]);
});

Deno.test("the warning for localhost on several machines names its effect", () => {
  const form = withMachine(TUTORIALS.tenNet, 2, { peerUrl: "http://localhost:2380" });

  const { warnings, machines, clusterId } = planSetup(form);

  assert.deepEqual(warnings.map((one) => setupSentence(one, "en")), [
    "etcd0 and etcd1 cannot reach etcd2. On another machine, localhost is that machine.",
  ]);
  assert.deepEqual(warnings[0]!.values, { name: "etcd2", others: ["etcd0", "etcd1"], host: "10.0.1.12" });
  assert.equal(machines[2]!.host, "10.0.1.12", "its client URL tells where it stands");
  // The ids of the set-up drawing.
  assert.deepEqual(machines.map(({ memberId }) => memberId), [
    "c7c6b5d4a7ab669c",
    "98389d05774d579c",
    "f9ea9ced017383c7",
  ]);
  assert.equal(clusterId, "eb86ae09b666c59");
});

Deno.test("each mistake has a warning in both languages", () => {
  const { tenNet, local } = TUTORIALS;
  const many = (count: number) =>
    changed(tenNet, {
      machines: Array.from({ length: count }, (_, i) => ({
        name: `m${i}`,
        peerUrl: `http://10.0.0.${i + 1}:2380`,
        clientUrl: `http://10.0.0.${i + 1}:2379`,
      })),
    });
  const cases: readonly (readonly [SetupWarningKey, SetupForm])[] = [
    ["size.none", many(0)],
    ["size.none", many(10)],
    ["size.one", many(1)],
    ["size.two", many(2)],
    ["size.even", many(4)],
    ["size.large", many(9)],
    ["name.bad", withMachine(tenNet, 0, { name: "" })],
    ["name.twice", withMachine(tenNet, 0, { name: "etcd1" })],
    ["url.bad", withMachine(tenNet, 0, { peerUrl: "10.0.1.10" })],
    ["url.twice", withMachine(tenNet, 0, { peerUrl: "http://10.0.1.11:2380" })],
    ["url.everywhere", withMachine(tenNet, 0, { peerUrl: "http://0.0.0.0:2380" })],
    ["client.localhost", withMachine(tenNet, 0, { clientUrl: "http://127.0.0.1:2379" })],
    ["port.same", withMachine(tenNet, 0, { clientUrl: "http://10.0.1.10:2380" })],
    ["host.all", local],
    [
      "host.shared",
      withMachine(tenNet, 0, { peerUrl: "http://10.0.1.11:3380", clientUrl: "http://10.0.1.11:3379" }),
    ],
    ["token.none", changed(tenNet, { token: "" })],
    ["token.default", changed(tenNet, { token: "etcd-cluster" })],
    ["discovery.none", changed(tenNet, { method: "discovery" })],
    [
      "discovery.public",
      changed(tenNet, { method: "discovery", discoveryUrl: "https://discovery.etcd.io/3e86" }),
    ],
    [
      "discovery.removed",
      changed(tenNet, { method: "discovery", discoveryUrl: "http://own/t", release: "3.7" }),
    ],
    ["dns.none", changed(tenNet, { method: "dns" })],
    ["dns.address", changed(tenNet, { method: "dns", domain: "example.com" })],
    ["etcd.refuses", withMachine(tenNet, 0, { name: "etcd1" })],
  ];
  for (const [key, form] of cases) {
    const found = planSetup(form).warnings.find((warning) => warning.key === key);

    assert(found, `${key} is not warned of; there are ${keysOf(form).join(", ")}`);
    for (const language of ["en", "zh"] as const) {
      assert.match(setupSentence(found, language), /\S.*[.。]|\S/);
    }
    assert.match(setupSentence(found, "zh"), /[\u4e00-\u9fff]/);
  }
});

Deno.test("with DNS, the plan lists the records that the zone needs, and members listen on every address", () => {
  const form = changed(TUTORIALS.tenNet, {
    method: "dns",
    domain: "example.com",
    machines: [0, 1, 2].map((i) => ({
      name: `etcd${i}`,
      peerUrl: `http://etcd${i}.example.com:2380`,
      clientUrl: `http://etcd${i}.example.com:2379`,
    })),
  });

  const { records, machines, warnings, clusterId } = planSetup({ ...form, program: "flotilla" });

  assert.equal(records[0], "_etcd-server._tcp.example.com. 300 IN SRV 0 0 2380 etcd0.example.com.");
  assert.equal(records[3], "_etcd-client._tcp.example.com. 300 IN SRV 0 0 2379 etcd0.example.com.");
  assert.equal(records.length, 6);
  assert.match(machines[0]!.command, /--listen-peer-urls http:\/\/0\.0\.0\.0:2380/);
  assert.deepEqual(warnings, []);
  assert.notEqual(clusterId, null);
});

Deno.test("members that find each other by DNS use TLS, because etcd 3.4 requires it", () => {
  const form = changed(TUTORIALS.tenNet, {
    method: "dns",
    domain: "example.com.",
    machines: [{
      name: "etcd0",
      peerUrl: "http://etcd0.example.com:2380",
      clientUrl: "http://etcd0.example.com:2379",
    }],
  });

  const { records, machines } = planSetup(form);

  assert.deepEqual(records, [
    "_etcd-server-ssl._tcp.example.com. 300 IN SRV 0 0 2380 etcd0.example.com.",
    "_etcd-client._tcp.example.com. 300 IN SRV 0 0 2379 etcd0.example.com.",
  ]);
  assert.match(machines[0]!.command, /--initial-advertise-peer-urls https:\/\/etcd0\.example\.com:2380/);
  assert.match(machines[0]!.command, /--peer-auto-tls$/);
});

Deno.test("a value with blanks or quotes reaches a shell as one argument", () => {
  const { machines } = planSetup(changed(TUTORIALS.tenNet, { token: "it's mine" }));

  assert.match(machines[0]!.command, /--initial-cluster-token 'it'\\''s mine'/);
});

Deno.test("systemd takes each value of a unit as it was written", () => {
  const { machines } = planSetup(changed(TUTORIALS.tenNet, { token: `$5 "off" 10%\\`, dataDir: "/srv/50%" }));

  // As systemd.syntax and systemd.service describe it: \\ and \" between quotes, $$ and %% anywhere.
  assert.match(machines[0]!.unit, /--initial-cluster-token "\$\$5 \\"off\\" 10%%\\\\" /);
  assert.match(machines[0]!.unit, /--data-dir \/srv\/50%% /);
});

Deno.test("Kubernetes gets the cluster's addresses, and certificates where clients need them", () => {
  const plain = planSetup(TUTORIALS.tenNet).kubernetes;
  assert.match(plain.kubeadm, /external:\n {4}endpoints:\n {6}- "http:\/\/10\.0\.1\.10:2379"\n/);
  assert.doesNotMatch(plain.kubeadm + plain.apiServer, /file|flotilla/);

  const machines = TUTORIALS.tenNet.machines.map((machine) => ({
    ...machine,
    clientUrl: machine.clientUrl.replace("http:", "https:"),
  }));
  const secure = planSetup({ ...TUTORIALS.tenNet, program: "flotilla", machines }).kubernetes;
  assert.match(secure.kubeadm, /^# Start .* --etcd-release 3\.5/);
  assert.match(secure.kubeadm, /\n {4}certFile: "\/etc\/etcd\/tls\/client\.crt"\n/);
  assert.match(
    secure.apiServer,
    /--etcd-servers=https:\/\/10\.0\.1\.10:2379,.* \\\n {2}--etcd-cafile=\/etc\/etcd\/tls\/ca\.crt/,
  );
});
