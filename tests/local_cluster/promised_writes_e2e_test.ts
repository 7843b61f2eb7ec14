// Random faults on five members, under each way of starting them. Every write whose outcome `cluster run` promises
// is then tried, at each member that the command names.

import assert from "node:assert/strict";
import process from "node:process";
import { Prng } from "#core/base/prng.ts";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { findCluster } from "#workers/tools/local_cluster/external/endpoint_search.ts";
import { askRunner } from "#workers/tools/local_cluster/run/control_port.ts";
import { performOnMembers } from "#workers/tools/local_cluster/run/member_request.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { baseMemberFlags, type Bench, withBench } from "../support/tools.ts";
import { Terminal } from "./terminal.ts";

const NAMES = [1, 2, 3, 4, 5].map((number) => `infra${number}`);
const ROUND_COUNT = IS_LONG_FORM ? 25 : 1;
const PROMISE =
  /A write there (?<outcome>succeeds|times out)(?<later>, once)?.*\n.*?(?:--endpoints=(?<endpoints>\S+))? put/g;
/** The middle side has three running voters, and is joined only through a stopped member. */
const THROUGH_A_STOPPED_MEMBER = ["fail infra2", "isolate infra5", "cut infra1 infra3", "cut infra1 infra4"];

type Run = (command: string) => Promise<string>;

function staticFlags(bench: Bench): string[][] {
  const ports = freePorts(NAMES.length);
  const list = NAMES.map((name, at) => `${name}=http://127.0.0.1:${ports[at][1]}`).join();
  return NAMES.map((name, at) => baseMemberFlags(bench, name, ports[at], "--initial-cluster", list));
}

const runAt = ({ controlPort }: Terminal): Run => async (command) =>
  (await askRunner(controlPort, command.split(" "))).join("\n");

const STARTS: Record<string, (bench: Bench) => Promise<Run>> = {
  async "cluster start"(bench) {
    const terminal = new Terminal(bench);
    await terminal.ready("--members", "5");
    return runAt(terminal);
  },

  async "a Procfile"(bench) {
    const lines = staticFlags(bench).map((flags, at) => `etcd${at + 1}: etcd '${flags.join("' '")}'\n`);
    Deno.writeTextFileSync(`${bench.root}/Procfile`, lines.join(""));
    const terminal = new Terminal(bench);
    await terminal.cluster("start").printed(/The cluster is ready[^]*Watch it/);
    return runAt(terminal);
  },

  async "hand"(bench) {
    const flags = staticFlags(bench), members = flags.map((one) => bench.member(one));
    await Promise.all(members.map((member) => member.ready()));
    const urls = flags.flat().filter((_, at, all) => all[at - 1] === "--listen-client-urls");
    const down = new Map<number, string>();
    return async (command) => {
      const [verb, name] = command.split(" "), at = NAMES.indexOf(name);
      if (verb === "fail") await members[at].kill("SIGKILL");
      else if (verb === "pause") process.kill(members[at].pid, "SIGSTOP");
      else if (verb === "recover" && down.get(at) === "pause") process.kill(members[at].pid, "SIGCONT");
      else if (verb === "recover") members[at] = bench.member(flags[at]);
      else {
        return (await performOnMembers(await findCluster([urls]), command.split(" "), {})).map((
          { text },
        ) => text).join("\n");
      }
      down.set(at, verb);
      return "";
    };
  },
};

function randomFaults(random: Prng): string[] {
  const shuffled = () =>
    NAMES.map((name) => ({ name, rank: random.below(1e6) })).sort((a, b) => a.rank - b.rank).map(({ name }) =>
      name
    );
  const down = shuffled().slice(0, random.pick([0, 0, 1, 1, 2]));
  const onLinks = Array.from({ length: 4 }, () => {
    const [a, b] = shuffled().filter((name, at) => at > 0 || !down.includes(name)).sort((x, y) =>
      +down.includes(x) - +down.includes(y)
    );
    return random.pick([
      `cut ${a} ${b}`,
      `cut ${a} ${b}`,
      `cut ${b} ${a}`,
      `isolate ${a}`,
      `isolate ${a} ${b}`,
      `delay ${a} ${b} 20ms`,
    ]);
  });
  const onProcesses = down.map((name) => `${random.pick(["fail", "pause"])} ${name}`);
  return [...onProcesses, ...onLinks];
}

async function put(endpoint: string, timeoutMs: number): Promise<string> {
  const url = `http://${endpoint}`;
  return (await callMember(url, "/v3/kv/put", { key: btoa("hello") }, { timeoutMs })).error ?? "ok";
}

/** @returns the outcomes that were tried. */
async function tryPromises(printed: string): Promise<string[]> {
  const trials = [...printed.matchAll(PROMISE)].flatMap(({ groups: { outcome, later, endpoints } }) =>
    endpoints.split(",").map(async (endpoint) => {
      const where = `at ${endpoint}, after:\n${printed}`;
      // An election would be over within this time.
      if (outcome === "times out") {
        assert.match(await put(endpoint, 3_000), /no response|timed out|no leader/, where);
      } else if (later) {
        await eventually(`a write ${where}`, async () => await put(endpoint, 1_000) === "ok" || null);
      } else assert.equal(await put(endpoint, 7_000), "ok", where);
      return outcome;
    })
  );
  return await Promise.all(trials);
}

for (const [at, [way, start]] of Object.entries(STARTS).entries()) {
  Deno.test(`with members started by ${way}, every promised write ends as promised`, () =>
    withBench(async (bench) => {
      const run = await start(bench), random = new Prng(at + 1), tried: string[] = [];
      const rounds = [
        THROUGH_A_STOPPED_MEMBER,
        ...Array.from({ length: ROUND_COUNT }, () => randomFaults(random)),
      ];

      for (const faults of rounds) {
        await run("wait");
        for (const [step, fault] of faults.entries()) {
          const printed = await run(fault);
          const isSkipped = !IS_LONG_FORM && faults === THROUGH_A_STOPPED_MEMBER && step === 2;
          if (!isSkipped) {
            tried.push(...await tryPromises(`${faults.slice(0, step + 1).join("; ")}\n${printed}`));
          }
        }
        if (faults === rounds.at(-1)) break;
        const down = faults.filter((fault) => /^(fail|pause)/.test(fault)).map((fault) =>
          fault.split(" ")[1]
        );
        for (const name of down) await run(`recover ${name}`);
        await eventually("every member", async () => !/stopped|cut off/.test(await run("heal")) || null);
      }

      assert.deepEqual([...new Set(tried)].sort(), ["succeeds", "times out"]);
      if (IS_LONG_FORM) console.log(`${way}: ${tried.length} writes tried`);
    }));
}
