// The programs that show a machine's disk: how full it is, how fast, and who uses it.

import { DISK_BYTES } from "../machines/file_tree.ts";
import type { Machine } from "../machines/machine.ts";
import { processesOf } from "./processes.ts";
import {
  fail,
  pathIn,
  print,
  printLines,
  type Program,
  type ProgramCall,
  type ProgramRun,
  readOptions,
  readSize,
  repeated,
  sizeText,
  table,
} from "./program.ts";

const DEVICE = "/dev/vda1";
/** The number of syncs that fio samples. */
const SYNCS_MAX = 20;

function df({ machine: { files }, args }: ProgramCall): ProgramRun {
  const { has } = readOptions(args), used = DISK_BYTES - files.freeBytes, isHuman = has("h", "H");
  const sizes = [DISK_BYTES, used, files.freeBytes].map((bytes) =>
    isHuman ? sizeText(bytes) : Math.round(bytes / 1024 ** (has("m") ? 2 : 1))
  );
  const [head, row] = has("i") ? [["Inodes", "IUsed", "IFree", "IUse%"], [1310720, 61204, 1249516, "5%"]] : [
    [
      isHuman ? "Size" : has("m") ? "1M-blocks" : "1K-blocks",
      "Used",
      isHuman ? "Avail" : "Available",
      "Use%",
    ],
    [...sizes, `${Math.ceil(100 * used / DISK_BYTES)}%`],
  ];
  return print(table([
    ["Filesystem", ...has("T") ? ["Type"] : [], ...head, "Mounted on"],
    [DEVICE, ...has("T") ? ["ext4"] : [], ...row, "/"],
  ]));
}

export function isDiskBusy({ diskSpeed, etcd }: Machine): boolean {
  return diskSpeed.syncMs > 100 || etcd?.isBusy === true;
}

const iostat: Program = ({ machine, args }) =>
  repeated(
    args,
    () =>
      table([
        ["Device", "w_await", "%util"],
        ["vda", machine.diskSpeed.syncMs.toFixed(2), isDiskBusy(machine) ? "100.00" : "1.20"],
      ]),
  );

const iotop: Program = ({ machine, args }) =>
  print(table([
    ["PID", "USER", "IO>", "COMMAND"],
    ...processesOf(machine).filter(({ isWaiting }) => isWaiting || !readOptions(args, "n d").has("o"))
      .map(({ pid, isWaiting, name }) => [pid, "root", isWaiting ? "99.99 %" : "0.00 %", name]),
  ]));

/** Measures syncs, as etcd's guide to hardware does. */
function* fio({ machine }: ProgramCall): ProgramRun {
  const times: number[] = [];
  while (times.length < SYNCS_MAX) {
    times.push(machine.diskSpeed.syncMs);
    yield { kind: "wait", ms: times.at(-1)! };
  }
  times.sort((a, b) => a - b);
  const at = (percent: number) =>
    `${percent}.00th=[${1_000 * times[Math.ceil(SYNCS_MAX * percent / 100) - 1]!}]`;
  yield* print(
    `  fsync/fdatasync/sync_file_range (${SYNCS_MAX} samples):\n    sync percentiles (usec):\n     | ${
      [50, 90, 99].map(at).join(", ")
    }`,
  );
}

function* dd({ world, machine, args, run }: ProgramCall): ProgramRun {
  const given = (name: string) => args.findLast((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1);
  const [from, to, count] = [given("if") ?? "", given("of") ?? "", readSize(given("count") ?? "")];
  if (!/^\/dev\/(zero|u?random)$/.test(from) || count === null) {
    return yield* count === null && from !== "" && to !== ""
      ? run(["cp", from, to])
      : fail("dd: here it copies whole files, or count= blocks of /dev/zero");
  }
  const bytes = count * (readSize(given("bs") ?? "512") ?? 512), { time } = world.site, beganMs = time.nowMs;
  const error = machine.files.resize(pathIn(world, to), bytes);
  if (error !== null) return yield* fail(`dd: error writing '${to}': ${error.why}`);
  const syncs = /sync/.test(given("oflag") ?? "") ? count : 1;
  for (let done = 0; done < syncs; done++) yield { kind: "wait", ms: machine.diskSpeed.syncMs };
  return yield* fail(
    `${count}+0 records in\n${count}+0 records out\n${bytes} bytes copied, ${
      (time.nowMs - beganMs) / 1_000
    } s`,
    0,
  );
}

/** The open files that the arguments name, or all. */
function openFiles({ machine, world, args }: ProgramCall) {
  const { value, rest } = readOptions(args.filter((arg) => !arg.startsWith("+")), "p c");
  return machine.files.openFiles.map((file) => ({
    ...file,
    pid: processesOf(machine).find(({ service }) => service === file.owner)?.pid ?? "",
  }))
    .filter(({ path, owner, pid, isDeleted }) =>
      (isDeleted || !args.includes("+L1")) && `${pid}` === (value("p") ?? `${pid}`) &&
      owner.startsWith(value("c") ?? "") &&
      (rest.length === 0 || rest.some((one) => path.startsWith(pathIn(world, one))))
    );
}

function* lsof(call: ProgramCall): ProgramRun {
  if (call.args.some((arg) => /^-\w*i/.test(arg))) return yield* call.run(["ss", "-tanp"]);
  const rows = openFiles(call).map((
    { owner, pid, path, sizeBytes, isDeleted },
  ) => [
    owner,
    pid,
    "root",
    "1w",
    "REG",
    "254,1",
    sizeBytes,
    393_218,
    isDeleted ? `${path} (deleted)` : path,
  ]);
  if (rows.length === 0) return 1;
  yield* call.args.includes("-t")
    ? printLines(rows.map(([, pid]) => `${pid}`))
    : print(table([["COMMAND", "PID", "USER", "FD", "TYPE", "DEVICE", "SIZE/OFF", "NODE", "NAME"], ...rows]));
}

function* fuser(call: ProgramCall): ProgramRun {
  const found = openFiles(call), { has } = readOptions(call.args);
  yield* printLines(
    found.map(({ path, pid, owner }) => has("v") ? `${path}: root ${pid} F.... ${owner}` : `${path}: ${pid}`),
  );
  if (has("k") && found.length > 0) yield* call.run(["kill", "-9", ...found.map(({ pid }) => `${pid}`)]);
  return Number(found.length === 0);
}

export const DISK_PROGRAMS: Readonly<Record<string, Program>> = {
  df,
  iostat,
  iotop,
  fio,
  dd,
  lsof,
  fuser,
  lsblk: () =>
    print(
      table([
        ["NAME", "SIZE", "TYPE", "MOUNTPOINTS"],
        ["vda", "20G", "disk"],
        ["└─vda1", "20G", "part", "/"],
      ]),
    ),
  findmnt: () =>
    print(table([["TARGET", "SOURCE", "FSTYPE", "OPTIONS"], ["/", DEVICE, "ext4", "rw,relatime"]])),
  mount: ({ args }) =>
    args.length === 0
      ? print(`${DEVICE} on / type ext4 (rw,relatime)`)
      : fail("mount: this machine has one disk, and it is mounted", 32),
};
