// The programs that show a machine's memory, processes, kernel log and clock.

import { CRONTAB } from "../machines/home.ts";
import { type Machine, MEMORY_BYTES } from "../machines/machine.ts";
import { isDiskBusy } from "./disk_programs.ts";
import { regExpOf } from "./patterns.ts";
import { JOB_PID, loadOf, type Process, processesOf, usedMemory } from "./processes.ts";
import {
  fail,
  print,
  printLines,
  type Program,
  type ProgramCall,
  type ProgramRun,
  readInput,
  readOptions,
  repeated,
  sizeText,
  table,
  write,
} from "./program.ts";
import { readTime, timeText } from "./time_text.ts";

const SECOND_MS = 1_000;
const MIB = 1024 ** 2;

function free({ machine, args }: ProgramCall): ProgramRun {
  const { has } = readOptions(args), used = usedMemory(machine);
  const row = (...all: number[]) =>
    all.map((bytes) =>
      has("h") ? sizeText(bytes) : Math.round(bytes / 1024 ** (has("g") ? 3 : has("m") ? 2 : 1))
    );
  return print(table([
    ["", "total", "used", "free", "shared", "buff/cache", "available"],
    ["Mem:", ...row(MEMORY_BYTES, used, MEMORY_BYTES - used, 0, 0, MEMORY_BYTES - used)],
    ["Swap:", ...row(0, 0, 0)],
  ]));
}

const vmstat: Program = ({ machine, args }) =>
  repeated(args, (turn) => {
    const waits = Number(isDiskBusy(machine)), free = Math.round((MEMORY_BYTES - usedMemory(machine)) / 1024);
    const rows = [
      ["r", "b", "swpd", "free", "si", "so", "us", "sy", "id", "wa"],
      [0, waits, 0, free, 0, 0, 1, 1, 98 - 49 * waits, 49 * waits],
    ];
    return table(rows).split("\n").slice(Math.min(1, turn)).join("\n");
  });

type Shown = Omit<Process, "end" | "service">;

/** The columns of ps, by the names of its -o. */
const COLUMNS: readonly (readonly [names: RegExp, head: string, of: (process: Shown) => string | number])[] =
  [
    [/^(user|uid)$/, "USER", () => "root"],
    [/^pid$/, "PID", ({ pid }) => pid],
    [/^ppid$/, "PPID", ({ pid }) => Number(pid > 1)],
    [/^(%|p)cpu$/, "%CPU", () => "0.3"],
    [/^(%|p)mem$/, "%MEM", ({ bytes }) => (100 * bytes / MEMORY_BYTES).toFixed(1)],
    [/^vsz$/, "VSZ", ({ bytes }) => Math.round(2 * bytes / 1024)],
    [/^rss$/, "RSS", ({ bytes }) => Math.round(bytes / 1024)],
    [/^tty$/, "TTY", () => "?"],
    [/^(stat|state|s)$/, "STAT", ({ isWaiting }) => isWaiting ? "Dsl" : "Ssl"],
    [/^comm$/, "COMMAND", ({ name }) => name],
    [/^(cmd|args|command)$/, "COMMAND", ({ command }) => command],
  ];

/** A column that is not simulated has "-". */
function processTable(all: readonly Shown[], names: readonly string[]): string[] {
  const columns = names.map((name) =>
    COLUMNS.find(([known]) => known.test(name)) ?? [null, name.toUpperCase(), () => "-"] as const
  );
  return table([columns.map(([, head]) => head), ...all.map((one) => columns.map(([, , of]) => of(one)))])
    .split("\n");
}

function withInit(machine: Machine): Shown[] {
  return [
    { pid: 1, name: "systemd", command: "/sbin/init", bytes: 12 * MIB, isWaiting: false },
    ...processesOf(machine),
  ];
}

function ps({ machine, args }: ProgramCall): ProgramRun {
  const { has, value, values } = readOptions(
    args.map((arg, at) => at === 0 ? arg.replace(/^(?=\w)/, "-") : arg),
    "o p C sort",
  );
  const all = withInit(machine).filter(({ pid, name }) =>
    (value("p")?.split(",").includes(`${pid}`) ?? true) && name === (value("C") ?? name)
  );
  if (/^-.*(mem|rss)/.test(value("sort") ?? "")) all.sort((a, b) => b.bytes - a.bytes);
  const asked = has("o")
    ? values("o").join(",")
    : has("f") && !has("u")
    ? "uid,pid,ppid,c,stime,tty,time,cmd"
    : "user,pid,%cpu,%mem,vsz,rss,tty,stat,start,time,cmd";
  const lines = processTable(all, asked.split(",").map((name) => name.replace(/=.*/, "")));
  return printLines(lines.slice(Number(has("no-headers") || asked.endsWith("="))));
}

function uptimeText({ world: { site }, machine }: ProgramCall): string {
  return `${site.time.clockText.slice(11, 19)} up 41 days, 1 user, load average: ${
    Array(3).fill(loadOf(machine)).join(", ")
  }`;
}

function top(call: ProgramCall): ProgramRun {
  const used = usedMemory(call.machine), mib = (bytes: number) => (bytes / MIB).toFixed(1);
  const memory = `MiB Mem : ${mib(MEMORY_BYTES)} total, ${mib(MEMORY_BYTES - used)} free, ${mib(used)} used`;
  const all = withInit(call.machine).sort((a, b) => b.bytes - a.bytes);
  return printLines([
    `top - ${uptimeText(call)}`,
    `%Cpu(s): 1.0 us, 1.0 sy, ${isDiskBusy(call.machine) ? "49.0 id, 49.0" : "98.0 id, 0.0"} wa`,
    memory,
    "",
    ...processTable(all, ["pid", "user", "rss", "stat", "%cpu", "%mem", "comm"]),
  ]);
}

function killer(isByName: boolean): Program {
  return function* ({ machine, world, args }) {
    const targets = args.filter((arg) => !arg.startsWith("-"));
    if (targets.some((one) => one.startsWith("%") || one === JOB_PID)) {
      return [...world.jobs].forEach((job) => job.interrupt());
    }
    const found = processesOf(machine).filter(({ pid, name, command }) =>
      targets.some((one) =>
        isByName ? regExpOf(one)?.test(args.includes("-f") ? command : name) : one === `${pid}`
      )
    );
    if (found.length === 0) {
      return isByName ? 1 : yield* fail(`bash: kill: (${targets[0] ?? ""}) - No such process`);
    }
    const signal = args.find((arg) => /^-(\d+|[A-Z]{3,})$/.test(arg)) ?? "-TERM";
    if (signal === "-0") return;
    if (!/^-(2|9|15|(SIG)?(INT|KILL|TERM))$/.test(signal)) {
      return yield* fail("kill: there are the signals TERM, INT and KILL");
    }
    const verb = /9|KILL/.test(signal) ? "kill" : "stop";
    for (const { end } of found) yield { kind: "until", begin: (done) => end(verb, done) };
  };
}

function* pgrep({ machine, args }: ProgramCall): ProgramRun {
  const { has, rest: [pattern = ""] } = readOptions(args);
  const found = processesOf(machine).filter(({ name, command }) =>
    regExpOf(pattern)?.test(has("f") ? command : name)
  );
  yield* printLines(found.map(({ pid, command }) => has("a", "l") ? `${pid} ${command}` : `${pid}`));
  return Number(found.length === 0);
}

function* crontab(call: ProgramCall): ProgramRun {
  const { machine } = call, { has, rest } = readOptions(call.args, "u");
  if (has("e")) return void (yield { kind: "edit", machine: machine.name, path: CRONTAB });
  if (has("l", "r") && !machine.files.exists(CRONTAB)) return yield* fail("no crontab for root");
  if (has("l")) return yield* write(machine.readText(CRONTAB));
  if (has("r")) return void machine.files.remove(CRONTAB);
  const text = yield* readInput(call, "crontab", rest);
  if (text === null) return 1;
  const error = machine.save(CRONTAB, text);
  if (error !== null) return yield* fail(`crontab: ${error.why}`);
}

function date({ world: { site: { time } }, args }: ProgramCall): ProgramRun {
  const { value, rest } = readOptions(args.filter((arg) => !/^(-I|--iso)/.test(arg)), "d date"),
    asked = value("d", "date") ?? "now";
  const seconds = readTime(asked, Math.floor(time.unixSeconds));
  if (seconds === null) return fail(`date: invalid date '${asked}'`);
  const iso = args.find((arg) => /^(-I|--iso)/.test(arg));
  const usual = iso === undefined ? "%a %b %e %T %Z %Y" : /^(-I|.*=)s/.test(iso) ? "%FT%T+00:00" : "%F";
  return print(timeText(rest.find((arg) => arg[0] === "+")?.slice(1) ?? usual, seconds));
}

export const SYSTEM_PROGRAMS: Readonly<Record<string, Program>> = {
  free,
  vmstat,
  top,
  htop: top,
  ps,
  pgrep,
  pidof: pgrep,
  crontab,
  date,
  kill: killer(false),
  pkill: killer(true),
  killall: killer(true),
  w: (call) => print(`${uptimeText(call)}\nUSER TTY\nroot pts/0`),
  who: () => print("root pts/0"),
  last: () => print("root pts/0 still logged in"),
  nproc: () => print("2"),
  timedatectl: ({ world: { site: { time } } }) =>
    print(
      `Universal time: ${
        timeText("%a %F %T %Z", Math.floor(time.unixSeconds))
      }\nSystem clock synchronized: yes`,
    ),
  uptime: (call) => print(uptimeText(call)),
  dmesg: ({ machine }) =>
    printLines(machine.kernelLines.map(({ at, text }) => `[${at.slice(0, 19)}] ${text}`)),
  hostname: ({ machine, args }) => print(readOptions(args).has("i", "I") ? machine.address : machine.name),
  uname: ({ machine, args }) =>
    print(args.length === 0 ? "Linux" : `Linux ${machine.name} 6.1.0 x86_64 GNU/Linux`),
  hostnamectl: ({ machine }) => print(`Static hostname: ${machine.name}`),
  whoami: () => print("root"),
  id: () => print("uid=0(root) gid=0(root) groups=0(root)"),
  clear: () => printLines([]),
  sync: () => printLines([]),
  *sleep({ args: [time = ""] }) {
    yield {
      kind: "wait",
      ms: Math.round(SECOND_MS * (parseFloat(time) || 0) * (time.endsWith("m") ? 60 : 1)),
    };
  },
};
