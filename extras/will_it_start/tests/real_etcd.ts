// Runs a generated paste on etcd, each machine in a network namespace. None of the check's readers is used: bash
// reads the commands and the variables, etcd its YAML, and the incidents' model of systemd the units.

import { parse } from "yaml";
import { shellWord } from "#core/base/shell_word.ts";
import { readEnvironmentFile, readUnit, withVariables } from "#core/etcd/services/unit_file.ts";
import { addressOf, type Form } from "./generated.ts";
import { MACHINE_HEADING } from "./layout.ts";

export interface Observed {
  result: "serves" | "exits" | "waits";
  clusterId: string;
  log: string;
  electionCount: number;
}

/** A member counts as waiting after it has lost this many elections with all the others settled. */
const LOST_ELECTIONS = 5;
const DEADLINE_MS = 60_000;
/** etcd logs JSON, which escapes quotes and backslashes. */
const JSON_ESCAPE = /\\(?<character>["\\])/g;

export interface Trial {
  readonly form: Form;
  /** With a heading before each machine's file. */
  readonly text: string;
  /** Tells which members to wait for. One that does something else ends the wait too. */
  readonly expected: readonly string[];
  /** One more member is added to the first one's cluster, and comes last in the result. */
  readonly hasJoiner?: boolean;
  /** The members that start before all others, and those that start once the others serve. */
  readonly early?: readonly number[];
  readonly late?: readonly number[];
}

export async function runOnEtcd(
  etcd: string,
  { form, text, expected, hasJoiner, early = [], late = [] }: Trial,
): Promise<Observed[]> {
  const folder = await Deno.makeTempDir({ prefix: "flotilla-check-" });
  const pasted = scriptsOf(form, text);
  const scripts = hasJoiner ? [...pasted, joinerScript(pasted.length, form === "procfile")] : pasted;
  const write = (name: string, content: string) => Deno.writeTextFileSync(`${folder}/${name}`, content);
  scripts.forEach((script, index) => {
    const ownFolder = form === "procfile" ? "" : `mkdir m${index} && cd m${index}`;
    write(`${index}.sh`, `${PRELUDE}\n${ownFolder}\n${script}\n`);
  });
  write(
    "hosts",
    `127.0.0.1 localhost\n${scripts.map((_, index) => `${addressOf(index)} kv${index}\n`).join("")}`,
  );
  write("run.sh", networkScript(scripts.length, { isOneMachine: form === "procfile", early, late }));
  const child = new Deno.Command("unshare", {
    args: ["-r", "-n", "-m", "-p", "--fork", "--kill-child", "bash", "run.sh"],
    cwd: folder,
    clearEnv: true,
    env: { PATH: `${Deno.env.get("PATH")}:/usr/sbin:/sbin`, PROGRAM: etcd, FOLDER: folder, GOMAXPROCS: "2" },
    stdin: "null",
    stdout: "piped",
  }).spawn();
  const deadline = setTimeout(() => child.kill("SIGKILL"), DEADLINE_MS);
  try {
    return await observe(child.stdout, hasJoiner ? [...expected, "serves"] : expected);
  } finally {
    clearTimeout(deadline);
    try {
      child.kill("SIGKILL");
    } catch { /* Every member has exited already. */ }
    await child.status;
    await Deno.remove(folder, { recursive: true }).catch(() => Deno.remove(folder, { recursive: true }));
  }
}

async function observe(output: ReadableStream<Uint8Array>, expected: readonly string[]): Promise<Observed[]> {
  const members = expected.map((): Observed => ({
    result: "waits",
    clusterId: "",
    log: "",
    electionCount: 0,
  }));
  let rest = "";
  for await (const chunk of output.pipeThrough(new TextDecoderStream())) {
    const lines = (rest + chunk).split("\n");
    rest = lines.pop()!;
    for (const line of lines) {
      const member = members[Number(line[0])]!;
      member.log += `${line.replace(JSON_ESCAPE, "$<character>")}\n`;
      if (line.endsWith(" EXITED")) member.result = "exits";
      else if (line.includes('"published local member')) {
        Object.assign(member, { result: "serves", clusterId: /"cluster-id":"(\w+)"/.exec(line)![1] });
      }
      const isSettled = members.every(({ result, log }, index) =>
        log !== "" && (result !== "waits" || expected[index] === "waits")
      );
      if (isSettled && line.includes("is starting a new election")) member.electionCount += 1;
      if (
        members.every(({ result, electionCount }) => result !== "waits" || electionCount >= LOST_ELECTIONS)
      ) return members;
    }
  }
  throw new Error(
    `expected ${expected}, but etcd did not settle:\n${
      members.map(({ result, log }) => `${result}: ${log.slice(-600)}`).join("\n")
    }`,
  );
}

/** `docker run` with the host's network is the command with its variables. */
const PRELUDE = `etcd() { "$PROGRAM" "$@"; }
docker() { shift 4; while [ "$1" = -e ]; do export "$2"; shift 2; done; shift; "$@"; }`;

function scriptsOf(form: Form, text: string): string[] {
  const [shared = "", ...files] = text.split(MACHINE_HEADING);
  const command = (words: readonly string[]) => `etcd ${words.slice(1).map(shellWord).join(" ")}`;
  const service = (unit: string, env: ReadonlyMap<string, string>) =>
    command(withVariables(readUnit([{ path: "etcd.service", text: unit }]).commands[0]!, env));
  switch (form) {
    case "shell":
    case "docker":
      return files.map((file) => shared + file);
    case "environment":
      return files.map((file) => `set -a\n${file}\n${service(shared, readEnvironmentFile(file))}`);
    case "unit":
      return files.map((file) => service(file, new Map()));
    case "yaml":
      return files.map((file, index) =>
        `printf %s ${shellWord(file)} >${index}.yml; etcd --config-file ${index}.yml`
      );
    case "procfile":
      return text.trim().split("\n").map((line) => line.replace(/^\w+: /, ""));
    case "compose":
      return Object.values<{ command: string[] }>(parse(text).services).map((one) => command(one.command));
  }
}

/** etcd accepts a new member once all the others have been connected for five seconds. */
function joinerScript(index: number, isOneMachine: boolean): string {
  const host = isOneMachine ? "127.0.0.1" : addressOf(index);
  const onFirstMachine = isOneMachine ? "" : "nsenter --net=/run/netns/m0";
  return `endpoint() { grep -m1 'serving client traffic' "$FOLDER/0.log" | grep -o '"address":"[^"]*' | cut -d'"' -f4; }
until ${onFirstMachine} etcdctl --endpoints "$(endpoint | sed 's/^\\[::]/127.0.0.1/')" \\
  member add joiner --peer-urls http://${host}:3380 >added 2>/dev/null; do sleep 1; done
export $(grep ^ETCD_ added | tr -d '"')
etcd --listen-peer-urls http://${host}:3380 --peer-auto-tls --heartbeat-interval 50 --election-timeout 250 \\
  --listen-client-urls http://127.0.0.1:3379 --advertise-client-urls http://127.0.0.1:3379`;
}

/** Each member starts once the one before it has its ports, so that the later of two loses a shared port. */
function networkScript(
  count: number,
  { isOneMachine, early, late }: { isOneMachine: boolean; early: readonly number[]; late: readonly number[] },
): string {
  const indexes = Array.from({ length: count }, (_, index) => index);
  const wiring = indexes.map((index) => `ip -batch - <<E
netns add m${index}
link add v${index} type veth peer name eth0 netns m${index}
link set v${index} master lan up
E
ip -n m${index} -batch - <<E
link set lo up
addr add ${addressOf(index)}/24 dev eth0
link set eth0 up
E`);
  const usual = indexes.filter((index) => !early.includes(index) && !late.includes(index));
  // A member that joins asks for the cluster's version, which the leader decides after its election.
  const untilServing = `until grep -qs 'set initial cluster version' ${usual[0]}.log; do sleep 0.05; done`;
  const starts = [...early, ...usual, ...late].map((index) => `${late.includes(index) ? untilServing : ""}
: >${index}.log
{ ${
  isOneMachine
    ? ""
    : `nsenter --net=/run/netns/m${index} `
}bash ${index}.sh 2>&1; echo; echo EXITED; } | tee ${index}.log | sed -u 's/^/${index} /' &
until grep -qs 'now serving peer\\|EXITED' ${index}.log; do sleep 0.05; done`);
  return [
    "mount -t tmpfs none /run && mount --bind hosts /etc/hosts && ip link set lo up || exit",
    ...isOneMachine ? [] : ["ip link add lan up type bridge", ...wiring],
    ...starts,
    "wait",
  ].join("\n");
}
