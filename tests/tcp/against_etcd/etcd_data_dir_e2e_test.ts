// A member that is started on a real etcd's data directory refuses to start and must change nothing there. A
// running etcd ends when the next file of its log, which it has prepared under another name, is gone.

import assert from "node:assert/strict";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, type Bench, has, LINUX, toolTest, withBench } from "../../support/tools.ts";

interface Mistake {
  readonly name: string;
  readonly flags: (etcd: DataPaths) => readonly string[];
  readonly message: RegExp;
}

/** Where etcd keeps its data. */
interface DataPaths {
  readonly dataDir: string;
  readonly walDir: string;
}

const WITH_RUNNING_ETCD: readonly Mistake[] = [
  { name: "the same --data-dir", flags: () => [], message: /an etcd runs on it; stop that one first/ },
  {
    name: "the same --data-dir, with self-signed certificates",
    flags: () => [
      ...["--listen-client-urls", "https://127.0.0.1:0", "--listen-peer-urls", "https://127.0.0.1:0"],
      ...["--auto-tls", "--peer-auto-tls"],
    ],
    message: /an etcd runs on it/,
  },
  {
    name: "the same --wal-dir",
    flags: ({ dataDir, walDir }) => ["--data-dir", `${dataDir}.other`, "--wal-dir", walDir],
    message: /its log is in --wal-dir/,
  },
];

const WITH_STOPPED_ETCD: readonly Mistake[] = [
  {
    name: "another member's name and URLs",
    flags: () => ["--name", "other", "--initial-advertise-peer-urls", "http://127.0.0.1:1"],
    message: /was written by member "infra1"/,
  },
  {
    name: "another member's name and URLs, and --force-new-cluster",
    flags: () => [
      "--name",
      "other",
      "--initial-advertise-peer-urls",
      "http://127.0.0.1:1",
      "--force-new-cluster",
    ],
    message: /was written by member "infra1"/,
  },
  {
    name: "an address that it cannot listen on",
    flags: () => ["--listen-client-urls", "https://192.0.2.1:1", "--auto-tls"],
    message: /cannot listen on https:\/\/192.0.2.1:1/,
  },
];

const WITH_LOG_ELSEWHERE: readonly Mistake[] = [
  { name: "without its --wal-dir", flags: () => [], message: /holds etcd's data, .*: there is no log in/ },
  {
    name: "with its --wal-dir",
    flags: ({ walDir }) => ["--wal-dir", walDir],
    message: /its log is in --wal-dir .*; move that directory/,
  },
];

toolTest(
  ["etcd"],
  "a member that refuses a running or stopped etcd's directory changes nothing in it",
  async () => {
    await withBench(async (bench) => {
      const [portPair] = freePorts(1) as [[number, number]];
      const flags = baseMemberFlags(
        bench,
        "infra1",
        portPair,
        "--initial-cluster",
        `infra1=http://127.0.0.1:${portPair[1]}`,
      );
      const dataDir = `${bench.root}/infra1`, paths = { dataDir, walDir: `${dataDir}/member/wal` };
      const etcd = bench.run("etcd", flags);
      await etcd.printed(/ready to serve client requests/);
      // The running etcd holds its locks, and writes nothing by itself during the test.
      await freeze(etcd.pid);

      await refuseAll(bench, paths, WITH_RUNNING_ETCD);
      await etcd.kill();
      await refuseAll(bench, paths, WITH_STOPPED_ETCD);
    });
  },
);

toolTest(["etcd"], "a member that refuses an etcd whose log lies elsewhere changes nothing", async () => {
  await withBench(async (bench) => {
    const [portPair] = freePorts(1) as [[number, number]];
    const paths = { dataDir: `${bench.root}/infra1`, walDir: `${bench.root}/log` };
    const cluster = [
      "--initial-cluster",
      `infra1=http://127.0.0.1:${portPair[1]}`,
      "--wal-dir",
      paths.walDir,
    ];
    const etcd = bench.run("etcd", baseMemberFlags(bench, "infra1", portPair, ...cluster));
    await etcd.printed(/ready to serve client requests/);
    await etcd.kill();

    await refuseAll(bench, paths, WITH_LOG_ELSEWHERE);
  });
});

/**
 * SIGSTOP takes effect one thread at a time on Linux, after `kill` has returned. Until then the others go on
 * writing.
 */
async function freeze(pid: number): Promise<void> {
  Deno.kill(pid, "SIGSTOP");
  if (!has(LINUX)) return;
  await eventually("every thread has stopped", async () => {
    const threads = await Array.fromAsync(Deno.readDir(`/proc/${pid}/task`));
    const states = threads.map(({ name }) => Deno.readTextFileSync(`/proc/${pid}/task/${name}/status`));
    return states.every((state) => /^State:\s+T/m.test(state)) || null;
  });
}

async function refuseAll(bench: Bench, paths: DataPaths, mistakes: readonly Mistake[]): Promise<void> {
  const before = filesIn(bench.root);
  for (const { name, flags, message } of mistakes) {
    const base = baseMemberFlags(bench, "infra1", [0, 0], "--initial-cluster", "infra1=http://127.0.0.1:0");

    const { code, output } = await bench.member([...base, ...flags(paths)]).ended;

    assert.equal(code, 1, `${name}: ${output}`);
    assert.match(output, message, name);
    assert.deepEqual(filesIn(bench.root), before, name);
  }
}

/**
 * Every path below a directory, with what changes at any write, even of the same bytes. etcd's logs are too
 * long to be read.
 */
function filesIn(directory: string): string[] {
  return [...Deno.readDirSync(directory)].flatMap(({ name, isDirectory }) => {
    const path = `${directory}/${name}`, { mode, size, mtime, ctime } = Deno.statSync(path);
    const file = `${path} ${mode?.toString(8)} ${size} ${mtime?.getTime()} ${ctime?.getTime()}`;
    return isDirectory ? [file, ...filesIn(path)] : [file];
  }).sort();
}
