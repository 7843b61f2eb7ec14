// Units are read and loaded as systemd's documentation says.

import assert from "node:assert/strict";
import { Drill } from "../core/drill.ts";
import { readIncident } from "../core/incident.ts";
import { readUnit } from "#core/etcd/services/unit_file.ts";
import { run } from "./typing.ts";

const drillOfOne = () => new Drill(readIncident("machines infra1"), "2026-01-31");
const quotaOf = (drill: Drill) => drill.machine.etcd?.config.quotaBackendBytes;
const read = (...texts: string[]) => readUnit(texts.map((text) => ({ path: "u", text })));

function edit(drill: Drill, line: string, change: (text: string) => string): string {
  drill.type(line);
  const { machine, path } = drill.editing!;
  drill.act({ kind: "file", machine, path, text: change(drill.machine.readText(path)) });
  return path;
}

Deno.test("a comment within a long line is left out, and the line goes on", () => {
  for (const comment of ["  # --b \\", "#--b", "; --b"]) {
    for (const end of ["\n", "\r\n"]) {
      const text = ["[Service]", "ExecStart=etcd --a \\", comment, "  --c"].join(end);
      assert.deepEqual(read(text).commands, [["etcd", "--a", "--c"]]);
    }
  }
});

Deno.test("lines that systemd ignores are named", () => {
  assert.deepEqual(read("[Service]\nExecStart=etcd --a\n  --b=1\n--c", "Environment=A=1").warnings, [
    "u:3: Unknown key name '--b' in section 'Service', ignoring.",
    "u:4: Missing '=', ignoring line.",
    "u:1: Assignment outside of section. Ignoring.",
  ]);
});

Deno.test("a changed unit applies only after daemon-reload, and systemctl says so", () => {
  const drill = drillOfOne(), before = quotaOf(drill);
  run(drill, "sed -i 's/--data-dir=data/& --quota-backend-bytes=9000000/' etcd.service");

  assert.match(run(drill, "systemctl restart etcd"), /changed on disk. Run 'systemctl daemon-reload'/);
  assert.equal(quotaOf(drill), before);
  assert.equal(run(drill, "systemctl daemon-reload; systemctl restart etcd"), "");
  assert.equal(quotaOf(drill), 9_000_000);
});

Deno.test("systemctl edit opens an empty drop-in, --full the unit, and both are loaded at once", () => {
  const drill = drillOfOne();

  const dropIn = edit(
    drill,
    "systemctl edit etcd",
    (text) => `${text}[Service]\nEnvironment=ETCD_QUOTA_BACKEND_BYTES=7000000`,
  );
  const unit = edit(
    drill,
    "systemctl edit --full etcd",
    (text) => text.replace("=data", "=data --max-txn-ops=5"),
  );

  assert.deepEqual([dropIn, unit], ["/srv/etcd/etcd.service.d/override.conf", "/srv/etcd/etcd.service"]);
  assert.equal(run(drill, "systemctl restart etcd"), "");
  assert.equal(quotaOf(drill), 7_000_000);
  assert.match(run(drill, "systemctl cat etcd"), /max-txn-ops[^]*override.conf\n\[Service\]\nEnv/);
});

Deno.test("a second ExecStart= is refused and stops nothing, unless an empty one stands before it", () => {
  const drill = drillOfOne(), { etcd } = drill.machine;
  const second = "ExecStart=/usr/local/bin/etcd --data-dir=data --quota-backend-bytes=5000000";
  edit(drill, "systemctl edit etcd", () => `[Service]\n${second}`);

  assert.match(run(drill, "systemctl restart etcd"), /has a bad unit file setting/);
  assert.match(run(drill, "journalctl -u etcd -n 1"), /more than one ExecStart=/);
  assert.equal(drill.machine.etcd, etcd);
  edit(drill, "systemctl edit etcd", () => `[Service]\nExecStart=\n${second}`);
  run(drill, "systemctl restart etcd");
  assert.equal(quotaOf(drill), 5_000_000);
});

Deno.test("an EnvironmentFile= is read at each start, and its variables stand in the command", () => {
  const drill = drillOfOne();
  edit(
    drill,
    "systemctl edit --full etcd",
    (text) => `${text.replace("=data", "=data $MORE")}EnvironmentFile=/srv/etcd/env\n`,
  );

  assert.match(run(drill, "systemctl restart etcd; journalctl -n 1"), /Failed to load environment files/);
  run(drill, `echo 'MORE="--max-txn-ops=5 --quota-backend-bytes=6000000"' > env; systemctl start etcd`);
  assert.equal(quotaOf(drill), 6_000_000);
});

Deno.test("with Restart=, a process that fails is started five times, and no more", () => {
  const drill = drillOfOne();
  drill.runFor(10_000);
  edit(
    drill,
    "systemctl edit etcd",
    () => "[Service]\nRestart=on-failure\nEnvironment=ETCD_ELECTION_TIMEOUT=x",
  );

  run(drill, "systemctl restart etcd; sleep 30");

  assert.equal(drill.machine.unit.starts.length, 1 + 5);
});

Deno.test("a snapshot that is restored without --name starts as a cluster of one", () => {
  const drill = new Drill(readIncident("machines infra1 infra2 infra3"), "2026-01-31");
  run(
    drill,
    "etcdctl snapshot save s.db; systemctl stop etcd; mv data old; etcdctl snapshot restore s.db --data-dir data",
  );

  const listed = run(drill, "systemctl start etcd; sleep 3; etcdctl member list");

  assert.match(listed, /^8e9e05c52164694d, started, infra1, http:\/\/localhost:2380, [^\n]*$/);
});

Deno.test("systemd-analyze verify reads the unit on the disk, and fails only for one that cannot start", () => {
  const drill = drillOfOne();
  const verified = (change: string) =>
    run(drill, `${change}; systemd-analyze verify /etc/systemd/system/etcd.service; echo $?`);

  assert.equal(verified("true"), "0");
  assert.match(verified("echo --a=1 >> etcd.service"), /^\S+:\d+: Unknown key name '--a'.*\n0$/);
  assert.match(verified("echo ExecStart=etcd >> etcd.service"), /more than one ExecStart=.*\n1$/);
  assert.equal(verified("rm etcd.service"), "Unit etcd.service not found.\n1");
  assert.equal(drill.machine.unit.needsReload, true);
});
