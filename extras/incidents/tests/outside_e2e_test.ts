// Tests the shell scripts, command log and address rewriting of a drill on real processes, without starting
// etcd.

import assert from "node:assert/strict";
import { readWays } from "../core/case.ts";
import { harmfulCommands } from "../tools/harmful_commands.ts";
import { allOnLoopback, onLoopback } from "../core/loopback_text.ts";
import { environment, onScript, programs } from "../tools/shell_scripts.ts";
import { notedCommands, SHELL, startFiles } from "../tools/shell_start.ts";
import { readCases } from "../content/cases.ts";

const WAYS = readWays(`worse defragment first
infra1$ etcdctl alarm list
infra1$! etcdctl defrag --cluster
infra1$ etcdctl compact 9
infra1$ etcdctl defrag --cluster
`);

Deno.test("a command counts as harmful only after the same changes as in the known bad solution", () => {
  const wrong = "sudo  etcdctl defrag --cluster --command-timeout=60s";

  assert.deepEqual(harmfulCommands(["journalctl -u etcd", wrong, "etcdctl compact 9", wrong], WAYS), [wrong]);
  assert.deepEqual(harmfulCommands(["etcdctl compact 9", wrong], WAYS), []);
  assert.deepEqual(harmfulCommands([], WAYS), []);
});

Deno.test("all addresses of an incident are on loopback", () => {
  for (const { incident, slug } of readCases()) {
    assert.doesNotMatch(JSON.stringify(allOnLoopback(incident)), /\b10\.0\.1\./, slug);
  }
});

Deno.test("a certificate of a peer names the address from which it connects here", () => {
  assert.equal(
    onLoopback("echo subjectAltName=IP:10.0.1.10 > san.txt"),
    "echo subjectAltName=IP:127.0.1.10,IP:127.0.0.1 > san.txt",
  );
});

Deno.test("logged commands are sorted by start time", () => {
  const text = [
    "infra2\t20\t21\t0\tgrep -c '\ta' etcd.service",
    "infra1\t10\t30\t1\tssh infra2",
    "infra1\t31\t31\t0\thint",
    "half a li",
    "",
  ].join("\n");

  assert.deepEqual(notedCommands(text), [
    { machine: "infra1", beganAt: 10, endedAt: 30, status: 1, line: "ssh infra2" },
    { machine: "infra2", beganAt: 20, endedAt: 21, status: 0, line: "grep -c '\ta' etcd.service" },
  ]);
});

Deno.test("a command on another machine comes after the ssh that led there, in the same second too", () => {
  const rows = ["infra1\t7\t7\t0\tls", "infra2\t7\t7\t0\tcat etcd.service", "infra1\t7\t8\t0\tssh infra2"];
  assert.deepEqual(notedCommands(rows.join("\n")).map(({ line }) => line), [
    "ls",
    "ssh infra2",
    "cat etcd.service",
  ]);
});

Deno.test("every shim script is valid for a POSIX shell, and so is bash's start file", () => {
  const folder = { root: "/tmp/it's here", own: "/tmp/it's here/.drill" };
  const started = {
    ask: ["deno", "run", "ask it.ts"],
    asking: ["journalctl"],
    tools: "/opt/etcd's",
    restore: ["deno", "restore.ts"],
  };
  const all = programs(folder, started);
  const scripts = {
    ...all,
    on: onScript(folder),
    environment: environment(started),
    SHELL,
    bashrc: startFiles(Object.keys(all))["bashrc"]!.replaceAll("<<<", "<"),
  };
  for (const [name, script] of Object.entries(scripts)) {
    const { success, stderr } = new Deno.Command("sh", { args: ["-n", "-c", script] }).outputSync();
    assert.ok(success, `${name}: ${new TextDecoder().decode(stderr)}`);
  }
});

Deno.test("sudo in a drill runs the command as it stands, with the variables before it", () => {
  const { sudo } = programs(
    { root: "/tmp", own: "/tmp" },
    { ask: [], asking: ["journalctl"], tools: "", restore: null },
  );
  const run = (...args: string[]) => {
    const { stdout } = new Deno.Command("sh", { args: ["-c", sudo!, "sudo", ...args] }).outputSync();
    return new TextDecoder().decode(stdout);
  };

  assert.equal(run("-u", "root", "ETCDCTL_API=3", "sh", "-c", "echo $ETCDCTL_API '$1'"), "3 $1\n");
  assert.equal(run("-i"), "");
});

// Another etcd of the user's may serve there, and a drill's commands delete and compact.
Deno.test("etcdctl in a drill is the one beside its etcd, and never reaches this computer's own etcd", () => {
  const folder = Deno.makeTempDirSync();
  try {
    for (const tools of ["tools", "path"]) {
      Deno.mkdirSync(`${folder}/${tools}`);
      const echo = `#!/bin/sh\necho ${tools} "$ETCDCTL_ENDPOINTS" "$@"\n`;
      Deno.writeTextFileSync(`${folder}/${tools}/etcdctl`, echo, { mode: 0o755 });
    }
    // No other etcdctl can be found.
    Deno.symlinkSync("/usr/bin/sed", `${folder}/path/sed`);
    const { etcdctl } = programs(
      { root: folder, own: folder },
      { ask: [], asking: ["journalctl"], tools: "", restore: null },
    );
    const run = (endpoints: string, tools: string, ...args: string[]) => {
      const { stdout } = new Deno.Command("/bin/sh", {
        args: ["-c", etcdctl!, "etcdctl", ...args],
        clearEnv: true,
        env: {
          FLOTILLA_ADDRESS: "127.0.1.10",
          FLOTILLA_DRILL: folder,
          FLOTILLA_TOOLS: tools,
          ETCDCTL_ENDPOINTS: endpoints,
          PATH: `${folder}/path`,
        },
      }).outputSync();
      return new TextDecoder().decode(stdout).trim();
    };
    const tools = `${folder}/tools`;

    assert.equal(run("", tools, "get", "a"), "tools http://127.0.1.10:2379 get a");
    assert.equal(run("", "", "get", "a"), "path http://127.0.1.10:2379 get a");
    assert.equal(
      run("localhost:2379,http://127.0.0.1:2379,10.0.1.11:2379", tools, "get", "localhost:1"),
      "tools 127.0.1.10:2379,http://127.0.1.10:2379,127.0.1.11:2379 get localhost:1",
    );
    assert.equal(
      run("x", tools, "--endpoints", "localhost:2379", "get", "a"),
      "tools  --endpoints 127.0.1.10:2379 get a",
    );
  } finally {
    Deno.removeSync(folder, { recursive: true });
  }
});

Deno.test("no command of a case names a file of this computer, once it is on loopback", () => {
  for (const { slug, incident, ways, text } of readCases()) {
    const commands = JSON.stringify(allOnLoopback([incident.before, ways, text]));

    assert.doesNotMatch(commands, /(?<![\w./])\/(var|opt|usr|etc|srv|\*)/, slug);
  }
});
