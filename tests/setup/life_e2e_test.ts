// Runs the setup page's production files on real etcd through a cluster's life cycle, in the order of their
// README.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { planSetup } from "#core/etcd/setup/plan.ts";
import { releaseTests } from "../support/etcd_releases.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { newer } from "../support/newer_etcd.ts";
import { has, withBench } from "../support/tools.ts";
import {
  loopbackForm,
  type Machine,
  programsBeside,
  refused,
  succeeded,
  TestDeployment,
} from "./machines.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { install, reportSkipped } from "../support/skipped.ts";

const NAME = IS_LONG_FORM
  ? "the production files start etcd RELEASE, maintain it, and recover it from each loss"
  : "the production files start etcd RELEASE";

if (Deno.build.os !== "linux" || !has("openssl") || !existsSync(newer("etcdutl"))) {
  reportSkipped(NAME, `use Linux and ${install("openssl", "etcd 3.5")}`);
} else {
  releaseTests(NAME, ({ release, program }) =>
    withBench(async (bench) => {
      const form = loopbackForm({ release: release as SetupRelease, farMachines: ["etcd0"] });
      const site = await TestDeployment.unpack(bench, form, programsBeside(program));

      await firstStart(site, planSetup(form).machines.map(({ memberId }) => memberId!));
      await metricsExist(site);
      await nearSuccessor(site);
      await jsonClient(site);
      if (!IS_LONG_FORM) return;
      await defragmentation(site);
      await alarms(site);
      const snapshot = await snapshots(site.machines[0]!);
      await expiredCertificate(site, site.machines[1]!);
      await lostMachine(site, site.machines[2]!);
      await lostCluster(site, { snapshot, canBump: release !== "3.4" });
    }), IS_LONG_FORM ? undefined : ["3.5"]);
}

async function firstStart(site: TestDeployment, ids: readonly string[]): Promise<void> {
  const first = site.machines[0]!;
  await succeeded(site.run("./certificates.sh"));
  for (const machine of site.machines) await machine.install();
  await refused(first.service("etcd"), /No data in/);

  for (const machine of site.machines) machine.allowEmptyStart();
  await Promise.all(site.machines.map((machine) => machine.start()));

  const members = await succeeded(first.run("etcd-ctl endpoint health; etcd-ctl member list"));
  for (const id of ids) assert.match(members, new RegExp(`^${id}, started`, "m"));
  // etcd only warns of a variable that its release lacks.
  assert.doesNotMatch(
    first.process!.output,
    /unrecognized environment|is deprecated in|--experimental.* deprecated/,
  );
  await first.process!.printed(/enabled corruption checking/);
  assert.match(first.process!.output, /"auto-compaction-retention":"1h0m0s"/);
  assert.match(first.process!.output, /"pre-vote":true/);
  assert(!existsSync(`${first.root}/run/etcd-first-start.env`));

  const peerUrl =
    /^ETCD_LISTEN_PEER_URLS=(.*)/m.exec(Deno.readTextFileSync(`${first.root}/etc/etcd/etcd.env`))![1];
  const asPeer = (pair: string) =>
    site.run(
      `curl -sS --http1.1 --noproxy '*' --cacert authority/peer-ca.crt --cert ${pair}.crt --key ${pair}.key ${peerUrl}/version`,
    );
  assert.match(await succeeded(asPeer("machines/etcd1/etc/etcd/tls/peer")), /etcdserver/);
  await refused(asPeer("clients/client"), /^curl: /);
  await first.process!.printed(/rejected connection.*(unknown authority|provide a certificate)/);
  const asClient = "--cacert clients/ca.crt --cert clients/client.crt --key clients/client.key";
  await succeeded(site.run(`etcdctl --endpoints ${first.clientUrl} ${asClient} put greeting hello`));
}

/** A rule about a metric that a release lacks would never fire. */
async function metricsExist(site: TestDeployment): Promise<void> {
  const read = (name: string) => Deno.readTextFileSync(`${site.folder}/monitoring/${name}`);
  const target = /targets: \["(.*?)"/.exec(read("prometheus.yml"))![1];
  const used = (read("etcd.rules.yml") + read("grafana.json")).matchAll(/(\w+)\{job=\\?"etcd\\?"/g);
  // Prometheus makes `up`. The counter of failures appears with the first, and round trips after a probe.
  const names = [...new Set([...used].map(([, name]) => name!))]
    .filter((name) => !/^up$|sent_failures|round_trip/.test(name));

  const metrics = await (await fetch(`http://${target}/metrics`)).text();

  assert(names.length > 12);
  assert.deepEqual(names.filter((name) => !new RegExp(`^${name}[ {]`, "m").test(metrics)), []);
  assert.match(metrics, /^etcd_server_quota_backend_bytes 4.294967296e\+09$/m);
}

/** The far member is the first in the script's list. */
async function nearSuccessor({ machines: [far, near, other] }: TestDeployment): Promise<void> {
  const statusOf = async (machine: Machine) =>
    (await succeeded(machine.run(`ENDPOINTS=${machine.clientUrl} etcd-ctl endpoint status`))).split(", ");
  await succeeded(far.run(`etcd-ctl move-leader ${(await statusOf(near))[1]}`));

  const output = await succeeded(far.run("etcd-defrag --all", { PAUSE_SECONDS: "0" }));

  assert.match(output, new RegExp(`Leadership transferred from \\w+ to ${(await statusOf(other))[1]}\n`));
}

async function jsonClient(site: TestDeployment): Promise<void> {
  const machine = site.machines[0]!;
  const post = (path: string, rest: string) =>
    site.run(
      `cd clients; curl -sS --http1.1 --noproxy '*' --cacert ca.crt --cert json-client.crt --key json-client.key \\
      ${machine.clientUrl}/v3/${path} ${rest}`,
    );
  const put = `-d '{"key":"YQ==","value":"Yg=="}'`;
  await succeeded(machine.ctl("user add root:secret"));
  await succeeded(machine.ctl("auth enable"));

  const login = await succeeded(post("auth/authenticate", `-d '{"name":"root","password":"secret"}'`));

  assert.match(login, /"token"/);
  const { token } = JSON.parse(login);
  assert.match(await succeeded(post("kv/put", `-H 'Authorization: ${token}' ${put}`)), /"revision"/);
  assert.match(await succeeded(post("kv/put", put)), /user name is empty/);
  await succeeded(machine.ctl("auth disable"));
  await succeeded(machine.ctl("user delete root"));
  await succeeded(machine.ctl("role delete root"));
}

async function defragmentation({ machines }: TestDeployment): Promise<void> {
  const timed = await Promise.all(machines.map((machine) => succeeded(machine.service("etcd-defrag"))));
  const leaders = machines.filter((_, at) => timed[at]!.match(/has little to reclaim/g)?.length === 3);
  assert.equal(leaders.length, 1, timed.join());

  const output = await succeeded(machines[0]!.run("etcd-defrag --all", { PAUSE_SECONDS: "0" }));

  const steps = [...output.matchAll(/Finished defragmenting etcd member\[(.*?)\]|Leadership transferred/g)];
  const followers = machines.filter((machine) => machine !== leaders[0]).map(({ clientUrl }) => clientUrl);
  assert.deepEqual(steps.map(([, url]) => url ?? "moved"), [...followers, "moved", leaders[0]!.clientUrl]);
}

async function alarms(site: TestDeployment): Promise<void> {
  const machine = site.machines[0]!;
  const raise = (alarm: string) =>
    succeeded(
      site.run(
        `cd clients; curl -fsS --http1.1 --noproxy '*' --cacert ca.crt --cert client.crt --key client.key \\
      ${machine.clientUrl}/v3/maintenance/alarm -d '{"action":"ACTIVATE","memberID":1,"alarm":"${alarm}"}'`,
      ),
    );

  await raise("CORRUPT");
  await refused(machine.ctl("put a b"), /corrupt cluster/);
  assert.match(await metricsOf(machine), /^grpc_server_handled_total\{grpc_code="DataLoss".* [1-9]/m);
  await refused(machine.service("etcd-snapshot"), /older snapshots are kept/);
  await succeeded(machine.ctl("alarm disarm"));
}

function metricsOf(machine: Machine): Promise<string> {
  return succeeded(
    machine.run(". $ROOT/etc/etcd/etcd.env; curl -s --noproxy '*' $ETCD_LISTEN_METRICS_URLS/metrics"),
  );
}

/** @returns a copy of the newest snapshot, away from its machine. */
async function snapshots(machine: Machine): Promise<string> {
  const folder = `${machine.root}/var/backups/etcd`;
  for (let day = 10; day < 22; day++) Deno.writeTextFileSync(`${folder}/etcd-202001${day}T000000Z.db`, "");
  // The timers go on working when the cluster has users.
  await succeeded(machine.ctl("user add root --no-password"));
  await succeeded(machine.ctl("auth enable"));

  const output = await succeeded(machine.service("etcd-snapshot"));

  const kept = [...Deno.readDirSync(folder)].map(({ name }) => name).sort();
  assert.equal(kept.length, 12);
  assert.equal(kept[0], "etcd-20200111T000000Z.db");
  assert(output.includes(`${kept.at(-1)} is saved and verified.`), output);
  const metric = Deno.readTextFileSync(`${machine.root}/var/lib/etcd-metrics/etcd-snapshot.prom`);
  assert.match(metric, /^etcd_snapshot_tried_timestamp_seconds \d{10}\n$/);
  const checks = Deno.readTextFileSync(`${machine.root}/var/lib/etcd-metrics/etcd-snapshot-checks.prom`);
  assert.match(checks, /^etcd_hashkv_distinct 1\netcd_backup_keys [1-9]\d*\n$/);
  const copy = `${machine.site.bench.root}/copy.db`;
  Deno.copyFileSync(`${folder}/${kept.at(-1)}`, copy);
  return copy;
}

async function expiredCertificate(site: TestDeployment, machine: Machine): Promise<void> {
  const other = site.machines[0]!;
  await succeeded(machine.service("etcd-check-certificates"));
  const tls = `machines/${machine.name}/etc/etcd/tls`;
  for (const [name, authority] of [["server", "ca"], ["peer", "peer-ca"]]) {
    const signer = `-CA authority/${authority}.crt -CAkey authority/${authority}.key`;
    await succeeded(site.run(`echo subjectAltName=IP:127.0.0.1,IP:127.0.0.3 >names
      openssl req -new -key ${tls}/${name}.key -subj /CN=old |
        openssl x509 -req ${signer} -set_serial 1 -days -1 -extfile names -out ${tls}/${name}.crt`));
  }
  await succeeded(site.run(`./send.sh ${machine.name}`));
  // Established connections are not verified again.
  await machine.stop();
  machine.launch();
  await other.process!.printed(/certificate has expired/);
  await refused(machine.service("etcd-check-certificates"), /peer.crt is valid until .* not renewed/);
  await written(other, "meanwhile yes");
  await refused(other.run("etcd-defrag --all"), /is not responding/);

  const renewed = await succeeded(site.run("./renew.sh"));

  assert.deepEqual(renewed.match(/^\w+(?=: new certificates)/gm), [machine.name]);
  await machine.ready();
  assert.match(machine.process!.output, /starting initial corruption check/);
  assert.equal(await valueAt(machine, "meanwhile"), "yes");
  await succeeded(machine.service("etcd-check-certificates"));
}

async function lostMachine(site: TestDeployment, machine: Machine): Promise<void> {
  const other = site.machines[0]!;
  await refused(machine.run("etcd-rejoin"), /Stop this member first/);
  await machine.lose();
  await written(other, "late yes");
  await refused(site.run("./renew.sh"), /is down/);
  await machine.install();
  await refused(machine.service("etcd"), /No data in/);

  const rejoin = machine.run("etcd-rejoin");
  await rejoin.printed(/asked: systemctl enable --now etcd/);
  await machine.start();

  await succeeded(rejoin);
  assert.equal((await succeeded(machine.ctl("member list"))).match(/ started.* false/g)?.length, 3);
  assert.equal(await valueAt(machine, "late"), "yes");
  const metrics = await metricsOf(other);
  assert.match(metrics, /^etcd_network_peer_sent_failures_total\{To=/m);
  assert.match(metrics, /^etcd_network_peer_round_trip_time_seconds_bucket\{.*To=/m);
}

/** Two machines are lost, and the third has its old data. */
async function lostCluster(
  site: TestDeployment,
  { snapshot, canBump }: { snapshot: string; canBump: boolean },
) {
  const [survivor, ...lost] = site.machines as [Machine, Machine, Machine];
  for (const machine of lost) await machine.lose();
  await survivor.stop();
  for (const machine of lost) await machine.install();
  await refused(survivor.run(`head -c 9000 ${snapshot} >cut.db; etcd-restore cut.db again`), /./);
  assert(existsSync(`${survivor.root}/var/lib/etcd/member/wal`), "a damaged snapshot changes nothing");

  for (const machine of site.machines) await succeeded(machine.run(`etcd-restore ${snapshot} again`));
  await refused(survivor.run(`etcd-restore ${snapshot} again`), /was used before/);
  await refused(survivor.run(`etcd-restore ${snapshot}`), /usage: etcd-restore SNAPSHOT TOKEN/);
  await Promise.all(site.machines.map((machine) => machine.start()));

  for (const machine of site.machines) assert.equal(await valueAt(machine, "greeting"), "hello");
  assert.equal(await valueAt(survivor, "late"), "");
  await written(survivor, "restored yes");
  const [, revision] = /"Revision" : (\d+)/.exec(await succeeded(survivor.ctl("get restored -w fields")))!;
  assert.equal(Number(revision) > 1e9, canBump);
  if (canBump) await refused(survivor.ctl("get greeting --rev 2"), /compacted/);
  assert.match(
    await succeeded(survivor.run("ls $ROOT/var/lib/etcd")),
    /^member\nmember\.\d{10}\nmember\.tokens\n$/,
  );
}

/** An election may come between. */
function written(machine: Machine, pair: string): Promise<string> {
  return eventually(`put ${pair}`, () => succeeded(machine.ctl(`--command-timeout=1s put ${pair}`)));
}

async function valueAt(machine: Machine, key: string): Promise<string> {
  return (await eventually(`get ${key}`, () => succeeded(machine.ctl(`get ${key} --print-value-only`))))
    .trim();
}
