// Validates the setup page's production files with the tools that a reviewer would use: systemd's,
// Prometheus's and openssl.

import assert from "node:assert/strict";
import { type SetupForm, TUTORIALS } from "#core/etcd/setup/form.ts";
import { type AlertName, alertsOf } from "#core/etcd/setup/production/alerts.ts";
import { type Bench, toolTest, withBench } from "../support/tools.ts";
import { loopbackForm, refused, succeeded, TestDeployment } from "./machines.ts";

function unpacked(bench: Bench, form: SetupForm = loopbackForm()): Promise<TestDeployment> {
  return TestDeployment.unpack(bench, form, { etcd: "etcd", etcdctl: "etcdctl" });
}

toolTest(
  ["systemd-analyze", "etcd", "openssl"],
  "systemd has no remark on any unit of the files for review",
  () =>
    withBench(async (bench) => {
      const site = await unpacked(bench);
      const machine = site.machines[0]!;
      await succeeded(site.run("./certificates.sh"));
      await machine.install();
      const verify = () =>
        machine.run("cd $ROOT/etc/systemd/system; systemd-analyze verify ./*.service ./*.timer");

      assert.equal(await succeeded(verify()), "");

      const users =
        "mkdir -p empty/etc; /usr/bin/env -i systemd-sysusers --dry-run --root=$PWD/empty - <all/etc/sysusers.d/etcd.conf";
      assert.match(await succeeded(site.run(users)), /Creating user '?etcd/);
      // It reads the drop-ins, too.
      await succeeded(machine.run("echo Protect=yes >>$ROOT/etc/systemd/system/etcd.service.d/sandbox.conf"));
      assert.match((await verify().ended).output, /Unknown key/);
    }),
);

toolTest(["shellcheck"], "shellcheck has no remark on the scripts, with or without TLS", async () => {
  for (const form of [loopbackForm(), { ...TUTORIALS.tenNet, release: "3.4" } as const]) {
    await withBench(async (bench) => {
      const site = await unpacked(bench, form);

      // SC1091: the member's settings are on another machine.
      await succeeded(site.run("shellcheck -e SC1091 ./*.sh all/usr/local/sbin/*"));
    });
  }
});

const HEALTHY = "1x200";
/** For each alert, series of one value a minute that raise it after 150 minutes, and values that do not. */
// deno-fmt-ignore
const CASES: Partial<Record<AlertName, readonly (readonly [series: string, bad: string, good?: string])[]>> = {
  EtcdNoQuorum: [
    ["up{E,n='1'}", HEALTHY], ["up{E,n='2'}", "0x200", HEALTHY], ["up{E,n='3'}", "0x200"],
    ["etcd_server_has_leader{E,n='1'}", HEALTHY], ["etcd_server_has_leader{E,n='2'}", "_", HEALTHY],
  ],
  EtcdMemberDown: [["up{E}", "1x140 0x20", "1x148 0x20"]],
  EtcdTooFewMembers: [["up{E,n='1'}", HEALTHY], ["up{E,n='2'}", HEALTHY], ["up{E,n='3'}", "_", "0x200"]],
  EtcdDefragmentsAtOnce: [["etcd_disk_defrag_inflight{E,n='1'}", HEALTHY], ["etcd_disk_defrag_inflight{E,n='2'}", HEALTHY, "0x200"]],
  EtcdUsesMuchMemory: [["process_resident_memory_bytes{E}", "51x200", "49x200"], ["node_memory_MemTotal_bytes{N}", "100x200"]],
  EtcdHashesDiffer: [["etcd_hashkv_distinct{N}", "2x200", HEALTHY]],
  EtcdMemberWithoutLeader: [["etcd_server_has_leader{E}", "1x140 0x20", "1x149 0x20"]],
  EtcdTwoLeaders: [["etcd_server_is_leader{E,n='1'}", HEALTHY], ["etcd_server_is_leader{E,n='2'}", HEALTHY, "0x200"]],
  EtcdFarLeader: [["etcd_server_is_leader{E}", HEALTHY, "0x200"]],
  EtcdRevisionWentBack: [["etcd_debugging_mvcc_current_revision{E,n='1'}", "900x140 5x20", "900+1x200"], ["etcd_debugging_mvcc_current_revision{E,n='2'}", "900x140 1x20"]],
  EtcdPeerUnreachable: [["etcd_network_peer_sent_failures_total{E}", "0+600x200", "0x130 600x70"]],
  EtcdLeaderChanges: [["etcd_server_leader_changes_seen_total{E}", "1x140 2+1x4 6x20", "1x140 2+1x2 4x20"]],
  EtcdProposalsFail: [["etcd_server_proposals_failed_total{E}", "0+1x200", "0x140 50x60"]],
  EtcdApplyBehind: [["etcd_server_proposals_committed_total{E}", "2000+9x200", "20+9x200"], ["etcd_server_proposals_applied_total{E}", "0+9x200"]],
  EtcdSlowDisk: histogram("etcd_disk_wal_fsync_duration_seconds", ["0.064", "0.128", "0.256"]),
  EtcdSlowBackend: histogram("etcd_disk_backend_commit_duration_seconds", ["0.128", "0.256", "0.512"]),
  EtcdSlowPeer: histogram("etcd_network_peer_round_trip_time_seconds", ["0.1024", "0.2048", "0.4096"]),
  EtcdQuotaNearlyUsed: sizes("81x200", "79x200"),
  EtcdQuotaFull: sizes("96x200", "94x200"),
  EtcdQuotaSoon: sizes("0+0.3x200", "0+0.2x200"),
  EtcdCorrupt: [["grpc_server_handled_total{E,grpc_code='DataLoss'}", "0x147 1x50", "0x200"]],
  EtcdFileDescriptors: [["process_open_fds{E}", "81x200", "79x200"], ["process_max_fds{E}", "100x200"]],
  EtcdMachineUnwatched: [["up{N}", "0x200", HEALTHY]],
  EtcdDiskNearlyFull: [["node_filesystem_avail_bytes{N,fstype='xfs'}", "19x200", "21x200"], ["node_filesystem_size_bytes{N,fstype='xfs'}", "100x200"]],
  EtcdMemoryLow: [["node_memory_MemAvailable_bytes{N}", "9x200", "11x200"], ["node_memory_MemTotal_bytes{N}", "100x200"]],
  EtcdSnapshotOld: [["up{N}", HEALTHY], ["etcd_snapshot_tried_timestamp_seconds{N}", "_", "0x200"]],
  EtcdCertificateEnds: [["up{N}", HEALTHY], ["etcd_certificate_end_timestamp_seconds{N}", `${29 * 86400}x200`, `${31 * 86400}x200`]],
  EtcdCertificateEndsNow: [["etcd_certificate_end_timestamp_seconds{N}", `${6 * 86400}x200`, `${8 * 86400}x200`]],
};

/** Two in 100 are in the last bucket, or none is beyond the first. */
function histogram(name: string, [fast, middle, slow]: readonly string[]) {
  const bucket = (le: string | undefined, each: number) =>
    [`${name}_bucket{E,le='${le}'}`, `0+${each}x200`, "0+100x200"] as const;
  return [bucket(fast, 98), bucket(middle, 98), bucket(slow, 100), bucket("+Inf", 100)];
}

function sizes(bad: string, good: string) {
  return [
    ["etcd_mvcc_db_total_size_in_bytes{E}", bad, good],
    ["etcd_server_quota_backend_bytes{E}", "100x200"],
  ] as const;
}

toolTest(
  ["promtool"],
  "promtool accepts the rules and the dashboard's queries, and alerts fire at their thresholds",
  () =>
    withBench(async (bench) => {
      const site = await unpacked(bench, loopbackForm({ farMachines: ["a", "b"] }));
      const write = (name: string, value: unknown) =>
        Deno.writeTextFileSync(`${site.folder}/monitoring/${name}`, JSON.stringify(value));
      const { panels } = JSON.parse(Deno.readTextFileSync(`${site.folder}/monitoring/grafana.json`));
      const queries = (panels as { targets: { expr: string }[] }[]).flatMap(({ targets }) => targets);
      write("panels.yml", {
        groups: [{ name: "panels", rules: queries.map(({ expr }, at) => ({ record: `q${at}`, expr })) }],
      });
      const [head, ...rules] = Deno.readTextFileSync(`${site.folder}/monitoring/etcd.rules.yml`).split(
        /^(?= +- alert)/m,
      );
      for (const [name, series] of Object.entries(CASES)) {
        // With all rules, each case takes twenty times as long.
        Deno.writeTextFileSync(
          `${site.folder}/monitoring/${name}.yml`,
          head + rules.find((rule) => rule.includes(`: ${name}\n`))!,
        );
        const tests = [true, false].map((isBad) => ({
          name: `${name}, ${isBad ? "bad" : "good"}`,
          interval: "1m",
          input_series: series.map(([selector, bad, good = bad]) => ({
            series: selector.replace("{E", "{instance='a',job='etcd'").replace(
              "{N",
              "{instance='a',job='etcd-node'",
            ),
            values: isBad ? bad : good,
          })),
          promql_expr_test: [{
            expr: `count(ALERTS{alertname="${name}",alertstate="firing"}) or vector(0)`,
            eval_time: "150m",
            exp_samples: [{ labels: "{}", value: isBad ? 1 : 0 }],
          }],
        }));
        write(`${name}.test`, { rule_files: [`${name}.yml`], evaluation_interval: "1m", tests });
      }

      const checked = await succeeded(site.run(`cd monitoring
      promtool check config prometheus.yml; promtool check rules panels.yml; promtool test rules ./*.test`));

      assert(checked.includes(`SUCCESS: ${Object.keys(alertsOf(null)).length} rules found`), checked);
    }),
);

toolTest(
  ["openssl"],
  "the certificates of the machines end weeks apart, also after renewals on one day",
  () =>
    withBench(async (bench) => {
      const machines = Array.from({ length: 3 }, (_, i) => {
        const host = ["db.example.com", "[fd00::9]"][i] ?? `10.0.0.${i}`;
        return { name: `m${i}`, peerUrl: `https://${host}:2380`, clientUrl: `https://${host}:2379` };
      });
      const site = await unpacked(bench, { ...TUTORIALS.tenNet, machines });
      const daysOf = async (command: string) =>
        [...(await succeeded(site.run(command))).matchAll(/for (\d+) days/g)].map(([, days]) => Number(days));

      assert.deepEqual(await daysOf("./certificates.sh"), [365, 350, 335]);
      assert.deepEqual(await daysOf("./certificates.sh"), []);
      assert.deepEqual(await daysOf("rm machines/m[12]/etc/etcd/tls/peer.crt; ./certificates.sh"), [
        350,
        335,
      ]);

      const verify = (how: string, machine: string) =>
        site.run(`cd machines/${machine}/etc/etcd/tls; openssl verify -x509_strict -CAfile ${how}`);
      await succeeded(verify("ca.crt -verify_hostname db.example.com server.crt", "m0"));
      await succeeded(verify("peer-ca.crt -verify_ip fd00::9 peer.crt", "m1"));
      await refused(verify("peer-ca.crt admin.crt", "m1"), /unable to get local issuer/);
    }),
);

toolTest(
  ["openssl", "etcd"],
  "a machine gets only its own keys, and takes no files of another authority",
  () =>
    withBench(async (bench) => {
      const site = await unpacked(bench);
      const machine = site.machines[0]!;
      await assert.rejects(machine.install(), /run certificates.sh first/);

      await succeeded(site.run("./certificates.sh; ./send.sh etcd0"));

      const keys = await succeeded(machine.run("find $ROOT -name '*.key' -printf '%f %m\\n' | sort"));
      assert.equal(keys, "admin.key 640\npeer.key 640\nserver.key 640\n");
      await refused(
        machine.run("touch $ROOT/var/lib/etcd/notes; ./send.sh etcd0"),
        /notes does not belong to this member/,
      );
      await refused(site.run("rm -r authority; ./renew.sh"), /is from a different CA/);
    }),
);
