// What a member remembers of a start, and what it says when a later start lacks it.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { pathOf } from "#workers/command/project.js";
import { type MemberProcess, taskArguments } from "#workers/tools/local_members/member_process.ts";
import type { Bench } from "../support/tools.ts";
import { privateCases } from "./private_cases.ts";
import { keysAt, Terminal } from "./terminal.ts";

const CORS = "--cors http://localhost:8080";

/** Without a terminal. */
function service(bench: Bench, flags = "", env: Record<string, string> = {}): Promise<MemberProcess> {
  Deno.mkdirSync(`${bench.root}/home`, { recursive: true });
  const command = [Deno.execPath(), ...taskArguments(), ...flags.split(" ").filter(Boolean)];
  return bench.run("env", ["-C", `${bench.root}/home`, ...command], env).ready();
}

async function isOpenToPages(port = 2379): Promise<boolean> {
  const request = { method: "POST", body: "{}", headers: { origin: "http://localhost:3000" } };
  return (await fetch(`http://127.0.0.1:${port}/v3/kv/range`, request)).status !== 403;
}

function answers(address: string): Promise<boolean> {
  return fetch(`http://${address}/version`).then(({ ok }) => ok, () => false);
}

function stored(bench: Bench, path: string): string {
  return Deno.readTextFileSync(`${bench.root}/home/${path}`);
}

await privateCases(import.meta, {
  async "a pipe does not get the typed flags, names them, and leaves them for the terminal"(bench) {
    const urls = "--listen-client-urls https://localhost:2379 --advertise-client-urls https://localhost:2379";
    await (await new Terminal(bench, `flotilla member --auto-tls ${urls}`).serving()).signal("SIGINT");

    const piped = await service(bench, "--max-txn-ops 7");

    assert(await answers("127.0.0.1:2379"));
    assert.match(
      piped.output,
      /W \| .*default starts without --listen-client-urls and --auto-tls, which restricted/,
    );
    assert.match(
      piped.output,
      /W \| .*Not applied from an earlier start: --auto-tls=true --listen-client-urls=https/,
    );
    assert.match(
      (await piped.kill("SIGTERM")).output,
      /flotilla member --max-txn-ops=7 --listen-client-urls=http:/,
    );
    const again = await new Terminal(bench, "flotilla member").serving();
    assert(!await answers("127.0.0.1:2379"));
    assert.doesNotMatch(again.text, /max-txn-ops|starts without/);
  },

  async "a listen address that is deleted from --join stays away, and the printed command keeps it"(bench) {
    await new Terminal(bench, "flotilla member").serving();
    const join = "flotilla member --join localhost:2379";
    const listeners = { client: 2389, peer: 2390, metrics: 2391 };
    const flags = Object.entries(listeners).map(([kind, port]) =>
      `--listen-${kind}-urls http://0.0.0.0:${port}`
    );
    const isOpen = (port: number) => fetch(`http://127.0.0.2:${port}/version`).then(() => true, () => false);
    const run = async (line: string, areOpen: boolean) => {
      const member = await new Terminal(bench, line).serving();
      for (const port of Object.values(listeners)) {
        assert.equal(await isOpen(port), areOpen, `${line}: ${port}`);
      }
      assert.deepEqual(await keysAt(2389), []);
      await member.signal("SIGINT");
      return member.offers().at(-1)!.line;
    };

    await run(await run(`${join} ${flags.join(" ")}`, true), true);
    await run("flotilla member --name infra2", true);
    await run(await run(join, false), false);
    await run("flotilla member --name infra2", false);
  },

  async "the command that a service prints does not gain a remembered address on a terminal"(bench) {
    const urls = "--listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://localhost:2379";
    await (await new Terminal(bench, `flotilla member ${urls}`).serving()).signal("SIGINT");
    const { output } = await (await service(bench)).kill("SIGTERM");

    await new Terminal(bench, / {2}(flotilla member.*)\n/.exec(output)![1]!).serving();

    assert.deepEqual([await answers("127.0.0.1:2379"), await answers("127.0.0.2:2379")], [true, false]);
  },

  async "a service whose folder was deleted stops cleanly"(bench) {
    const member = await service(bench, `--data-dir ${bench.root}/data`);
    Deno.removeSync(`${bench.root}/home`);

    const { code, output } = await member.kill("SIGTERM");

    assert.equal(code, 0, output);
    assert.match(output, /The folder in which default was started no longer exists/);
  },

  async "a command with one of etcd's cluster flags stands alone, and no start opens the member silently"(
    bench,
  ) {
    await (await new Terminal(bench, `flotilla member ${CORS}`).serving()).signal("SIGINT");

    for (const flags of ["--initial-cluster-state new", ""]) {
      const member = await new Terminal(bench, `flotilla member ${flags}`).serving();
      assert.match(member.text, /default starts without --cors/);
      await member.signal("SIGINT");
    }

    const meant = await new Terminal(bench, "flotilla member --cors '*'").serving();
    assert.doesNotMatch(meant.text, /starts without/);
  },

  async "no value of the environment or a file is stored, but the lack of a closing one is noticed once"(
    bench,
  ) {
    const open = {
      ETCD_LISTEN_CLIENT_URLS: "http://0.0.0.0:2379",
      ETCD_ADVERTISE_CLIENT_URLS: "http://10.7.7.7:2379",
    };
    const first = await service(bench, "--data-dir disk", {
      ...open,
      ETCD_NAME: "box",
      ETCD_CORS: "http://page",
    });
    assert.match((await first.kill("SIGTERM")).output, /flotilla member .*--cors=http:..page/);
    assert.doesNotMatch(stored(bench, "disk/member/start.json"), /0\.0\.0\.0|10\.7|box|page/);
    Deno.writeTextFileSync(
      `${bench.root}/home/etcd.yml`,
      "name: box\ndata-dir: disk\nhost-whitelist: localhost\n",
    );

    const second = await service(bench, "--config-file etcd.yml");

    assert.match(second.output, /box starts without --cors,/);
    assert.match((await second.kill("SIGTERM")).output, /flotilla member --config-file=etcd.yml\n/);
    assert.doesNotMatch(stored(bench, "disk/member/start.json"), /localhost|box/);
    assert.match(
      (await service(bench, "--name box --data-dir disk")).output,
      /without --host-whitelist, which/,
    );
  },

  async "variables stop the completion on a terminal too, and do not erase what was typed"(bench) {
    await (await new Terminal(bench, `flotilla member ${CORS}`).serving()).signal("SIGINT");

    const withVariable = await new Terminal(bench, "flotilla member", undefined, { ETCD_MAX_TXN_OPS: "7" })
      .serving();

    assert(await isOpenToPages());
    assert.match(withVariable.text, /starts without --cors[^]*Not applied/);
    await withVariable.signal("SIGINT");
    assert.equal(withVariable.offers().at(-1)!.line, "flotilla member --max-txn-ops=7");
    await new Terminal(bench, "flotilla member", undefined, { ETCD_VER: "v3.5.0" }).serving();
    assert(!await isOpenToPages());
  },

  async "a joined member returns to its own address when the variables are deleted"(bench) {
    await new Terminal(bench, "flotilla member").serving();
    const line = "flotilla member --join localhost:2379",
      open = { ETCD_LISTEN_CLIENT_URLS: "http://0.0.0.0:7001" };
    for (const _ of ["joins", "resumes"]) {
      const opened = await new Terminal(bench, line, undefined, open).serving();
      assert(await answers("127.0.0.2:7001"));
      await opened.signal("SIGINT");
      const files = ["join.json", "member/start.json"].map((name) =>
        stored(bench, `infra2.joined.etcd/${name}`)
      );
      assert.doesNotMatch(files.join(), /7001/);
    }

    const closed = await new Terminal(bench, line).serving();

    assert.match(closed.text, /Resuming infra2/);
    assert(!await answers("127.0.0.2:7001"));
    assert(await answers("localhost:2389"));
  },

  async "a password is neither stored nor printed"(bench) {
    const flags = "--host localhost --discovery-user me:hunter2 --discovery-password hunter2";
    const first = await new Terminal(bench, `flotilla member ${flags}`).serving();
    await first.signal("SIGINT");
    assert.doesNotMatch(stored(bench, "default.etcd/member/start.json"), /hunter2/);

    const piped = await (await service(bench, "", { ETCD_DISCOVERY_USER: "you:hunter2" })).kill("SIGTERM");
    const resumed = await new Terminal(bench, "flotilla member").serving();

    assert.doesNotMatch(first.text + piped.output + resumed.text, /hunter2/);
  },

  async "the flags of release 0.6.0 apply on a terminal, and a service is told that they do not"(bench) {
    cpSync(pathOf("tests/join/folder_0.6.0"), `${bench.root}/home`, { recursive: true });

    const unit = await service(bench);

    assert.deepEqual(await keysAt(2379), ["hello"]);
    assert(!await answers("127.0.0.2:2379"));
    assert.match(
      unit.output,
      /starts without --cors[^]*Not applied .*--listen-client-urls=http:..0.0.0.0:2379/,
    );
    assert.doesNotMatch(unit.output + stored(bench, "default.etcd/member/start.json"), /hunter2/);
    await unit.kill("SIGTERM");
    Deno.removeSync(`${bench.root}/home`, { recursive: true });
    cpSync(pathOf("tests/join/folder_0.6.0"), `${bench.root}/home`, { recursive: true });
    await new Terminal(bench, "flotilla member").serving();
    assert(await answers("127.0.0.2:2379") && !await isOpenToPages());
  },
});
