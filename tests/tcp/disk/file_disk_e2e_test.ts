// The files of a member: the contract of every disk, and the errors that only files can have.

import assert from "node:assert/strict";
import { type DiskPaths, inspectDataDir } from "#workers/deno/disk/data_dir.ts";
import { utf8 } from "#core/base/bytes.ts";
import { imageOf } from "#core/base/disk.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { EMPTY_CONFIG } from "#core/member/raft/mod.ts";
import { SnapshotSaving } from "#core/member/replication/snapshot_saving.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { snapshotOf } from "#core/member/replication/state_snapshot.ts";
import { type FileDisk, type OpenedDisk, openFileDisk } from "#workers/deno/disk/file_disk.ts";
import { SyncPolicy } from "#workers/deno/disk/sync_policy.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { DISK_CONTRACT, type DiskBench, written } from "../../contracts/disk_contract.ts";
import { A, CLUSTER } from "../../core/member/manual_member.ts";

for (const contract of DISK_CONTRACT) {
  Deno.test(`the file disk ${contract.name}`, async () => {
    const bench = fileBench();
    try {
      await contract.run(bench);
    } finally {
      await bench.dispose();
    }
  });
}

Deno.test("small writes are synced in the event loop while the disk is fast, though a few syncs take longer", () => {
  const policy = new SyncPolicy();
  const syncs = (count: number, ms: number) => Array.from({ length: count }, () => policy.took(ms, "loop"));

  assert.equal(policy.isLoopFor(300), false);
  syncs(7, 0.2);
  assert.equal(policy.isLoopFor(300), false);
  syncs(93, 0.2);
  assert.equal(policy.isLoopFor(300), true);
  assert.equal(policy.isLoopFor(30_000), false);
  syncs(18, 3);
  assert.equal(policy.isLoopFor(300), true);
  syncs(1, 3);
  assert.equal(policy.isLoopFor(300), false);
});

Deno.test("a busy event loop does not make a fast disk look slow, and a slow disk never looks fast", () => {
  const after = (times) => {
    const policy = new SyncPolicy();
    for (let i = 0; i < 20; i++) policy.took(times[i % times.length], "thread");
    return policy.isLoopFor(300);
  };

  assert.deepEqual([after([0.4, 4]), after([2, 4]), after([0.4, 25])], [true, false, false]);
});

Deno.test("after a very slow sync, later syncs move to a thread", () => {
  const policy = new SyncPolicy();
  for (let i = 0; i < 1000; i++) policy.took(0.2, "thread");

  policy.took(25, "loop");
  for (let i = 0; i < 7; i++) policy.took(0.2, "thread");

  assert.equal(policy.isLoopFor(300), false);
  policy.took(0.2, "thread");
  assert.equal(policy.isLoopFor(300), true);
});

Deno.test("a disk that skips syncs writes without them", async () => {
  await withDirectory(async (root) => {
    const { disk } = opened(openFileDisk({ dataDir: root, walDir: null }));
    const append = (offsetBytes: number) =>
      written(disk, offsetBytes, [
        { kind: "append", file: "wal/a", offsetBytes, bytes: Uint8Array.of(offsetBytes) },
      ]);

    await append(0);
    const before = disk.syncTimes.count;
    disk.skipSyncs();
    await append(1);

    disk.close();

    assert.deepEqual([before, disk.syncTimes.count], [1, 1]);
    assert.deepEqual(Deno.readFileSync(`${root}/member/wal/a`), Uint8Array.of(0, 1));
  });
});

Deno.test("the pieces of a large snapshot are freed as they are written, and the member's state is not", async () => {
  await withDirectory(async (dataDir) => {
    const { disk } = opened(openFileDisk({ dataDir, walDir: null }));
    const machine = new StateMachine(), value = new Uint8Array(1_000_000).fill(7);
    for (const key of ["a", "b", "c"]) machine.kv.apply(putRequest({ key: utf8(key), value }));
    const whole = machine.encode();
    const snapshot = snapshotOf(machine, { index: 9, term: 1, confState: EMPTY_CONFIG });
    const saving = new SnapshotSaving(snapshot, { clusterId: CLUSTER, memberId: A });

    let keptBytes = 0;
    while (saving.fileCheck === null) {
      const op = saving.step();
      if (op !== null) assert.equal(await disk.writeAll([op]), null);
      if (op?.kind === "append") keptBytes += op.bytes.length;
    }
    disk.close();

    assert(keptBytes < 200, `${keptBytes} bytes are still in memory`);
    assert.deepEqual(Deno.readFileSync(`${dataDir}/member/${saving.file}`).slice(-whole.length), whole);
    assert.deepEqual(machine.encode(), whole);
  });
});

Deno.test("the log may have a directory of its own", async () => {
  await withDirectory(async (root) => {
    const paths = { dataDir: `${root}/data`, walDir: `${root}/log` };
    const { disk } = opened(openFileDisk(paths));

    await written(disk, 1, [
      { kind: "append", file: "wal/a", offsetBytes: 0, bytes: Uint8Array.of(1) },
      { kind: "replace", file: "snap/s", bytes: Uint8Array.of(2) },
    ]);

    disk.close();

    assert.deepEqual(Deno.readFileSync(`${root}/log/a`), Uint8Array.of(1));
    assert.deepEqual(Deno.readFileSync(`${root}/data/member/snap/s`), Uint8Array.of(2));
  });
});

Deno.test("a member whose log is in another directory does not start with an empty one", async () => {
  await withDirectory(async (root) => {
    const append = { kind: "append", file: "wal/a.wal", offsetBytes: 0, bytes: Uint8Array.of(7) } as const;
    const makeMember = async (paths: DiskPaths) => {
      const { disk } = opened(openFileDisk(paths));
      await written(disk, 1, [append]);
      disk.close();
    };
    const inside = { dataDir: `${root}/inside`, walDir: null };
    const outside = { dataDir: `${root}/outside`, walDir: `${root}/log` };
    await makeMember(inside);
    await makeMember(outside);

    const moved = inspectDataDir({ ...inside, walDir: `${root}/new` });
    const [forgotten, other] = [null, `${root}/new`].map((walDir) => inspectDataDir({ ...outside, walDir }));

    assert(typeof moved === "object" && typeof forgotten === "object", JSON.stringify([moved, forgotten]));
    assert.deepEqual(other, forgotten);
    assert.match(moved.message, /has its log in .*inside\/member\/wal, and not in --wal-dir .*new$/);
    assert.match(forgotten.remedy, /^start with the --wal-dir of the earlier starts/);
    assert.deepEqual([inspectDataDir(inside), inspectDataDir(outside)], ["member", "member"]);
  });
});

Deno.test("small appends reserve space, which only the log's last file may have", async () => {
  await withDirectory(async (root) => {
    const { disk } = opened(openFileDisk({ dataDir: root, walDir: null }));
    const sizeOf = (name: string) => Deno.statSync(`${root}/member/${name}`).size;
    const ops = ["wal/a", "wal/b", "snap/s"].map((file) => {
      return { kind: "append", file, offsetBytes: 0, bytes: Uint8Array.of(7, 7) } as const;
    });

    await written(disk, 1, ops);
    const sizes = ["wal/a", "wal/b", "snap/s"].map(sizeOf);
    await written(disk, 2, [{ ...ops[1]!, offsetBytes: 2 }]);
    const after = sizeOf("wal/b");
    disk.close();

    assert(sizes[1]! > 100_000);
    assert.deepEqual([sizes, after, sizeOf("wal/b")], [[2, sizes[1], 2], sizes[1], 4]);
  });
});

Deno.test("a disk that is open cannot be opened again, until it is closed", async () => {
  await withDirectory((root) => {
    const paths = { dataDir: root, walDir: null };
    const first = opened(openFileDisk(paths));

    const second = openFileDisk(paths);
    first.disk.close();
    const third = openFileDisk(paths);

    assert.equal(second.kind, "refused");
    assert.match(second.kind === "refused" ? second.message : "", /is in use: another process holds/);
    opened(third).disk.close();
    return Promise.resolve();
  });
});

Deno.test("a large file disappears at once, and its contents soon after", async () => {
  await withDirectory(async (root) => {
    const { disk } = opened(openFileDisk({ dataDir: root, walDir: null }));
    const file = "snap/0000000000000002-0000000000000007.snap", bytes = new Uint8Array(20_000_000);
    await written(disk, 1, [{ kind: "append", file, offsetBytes: 0, bytes }]);

    await written(disk, 2, [{ kind: "remove", file }]);

    const names = () => [...Deno.readDirSync(`${root}/member/snap`)].map(({ name }) => name);
    assert(!names().includes("0000000000000002-0000000000000007.snap"));
    await eventually("an empty directory", async () => names().length === 0 || null);
    disk.close();
  });
});

for (const backup of ["a hard link", "a copy in progress", "the target of a symbolic link"] as const) {
  Deno.test(`removing a snapshot or a segment leaves ${backup} whole`, async () => {
    for (const folder of ["snap", "wal"]) {
      await withDirectory(async (root) => {
        const { disk } = opened(openFileDisk({ dataDir: root, walDir: null }));
        const file = `${folder}/large`, path = `${root}/member/${file}`, bytes = new Uint8Array(20_000_000);
        await written(disk, 1, [{ kind: "append", file, offsetBytes: 0, bytes }]);
        if (backup === "a hard link") Deno.linkSync(path, `${root}/backup`);
        if (backup === "the target of a symbolic link") {
          Deno.renameSync(path, `${root}/backup`);
          Deno.symlinkSync(`${root}/backup`, path);
        }
        using reader = backup === "a copy in progress" ? Deno.openSync(path) : null;

        await written(disk, 2, [{ kind: "remove", file }]);
        const entries = () => [...Deno.readDirSync(`${root}/member/${folder}`)];
        await eventually(
          "the removal",
          async () => !entries().some(({ name }) => /large/.test(name)) || null,
        );
        disk.close();

        assert.equal((reader?.statSync() ?? Deno.statSync(`${root}/backup`)).size, bytes.length);
      });
    }
  });
}

Deno.test("unfinished replacements and removals left by a crash are removed, and files of other programs stay", async () => {
  await withDirectory((root) => {
    opened(openFileDisk({ dataDir: root, walDir: null })).disk.close();
    const own = "0000000000000002-0000000000000007.snap", other = "notes.tmp";
    for (const name of [`${own}.tmp`, `${own}.removed.tmp`, other]) {
      Deno.writeFileSync(`${root}/member/snap/${name}`, Uint8Array.of(1));
    }

    const { disk, files } = opened(openFileDisk({ dataDir: root, walDir: null }));

    assert.equal(files.sizes.size, 0);
    assert.deepEqual([...Deno.readDirSync(`${root}/member/snap`)].map(({ name }) => name), [other]);
    disk.close();
    return Promise.resolve();
  });
});

Deno.test("a file that another program has changed fails the write and closes the disk", async () => {
  await withDirectory(async (root) => {
    const { disk } = opened(openFileDisk({ dataDir: root, walDir: null }));
    const failures: string[] = [];

    await new Promise<void>((done) => {
      const ops = [{ kind: "append", file: "wal/a", offsetBytes: 5, bytes: Uint8Array.of(1) }] as const;
      disk.write({ writeId: 1, ops }, () => done(), (why) => {
        failures.push(why.text);
        done();
      });
    });

    assert.match(failures[0] ?? "", /wal\/a is 0 bytes long where 5 were expected/);
    assert.throws(() => disk.write({ writeId: 2, ops: [] }, () => {}, () => {}), /a disk that is failed/);
    disk.close();
  });
});

Deno.test("closing during a write keeps the write but reports nothing", async () => {
  await withDirectory(async (root) => {
    const { disk } = opened(openFileDisk({ dataDir: root, walDir: null }));
    let wasNotified = false;
    const ops = [{ kind: "append", file: "wal/a", offsetBytes: 0, bytes: Uint8Array.of(1) }] as const;
    disk.write({ writeId: 1, ops }, () => wasNotified = true, () => wasNotified = true);

    disk.close();
    const again = await untilOpened({ dataDir: root, walDir: null });

    assert.deepEqual(imageOf(again.files).get("wal/a"), Uint8Array.of(1));
    assert.equal(wasNotified, false);
    again.disk.close();
  });
});

Deno.test("a data directory that is a file, or has directories in place of files, is refused with a remedy", async () => {
  await withDirectory((root) => {
    Deno.writeTextFileSync(`${root}/file`, "");
    Deno.mkdirSync(`${root}/odd/member/wal/directory`, { recursive: true });

    const inFile = openFileDisk({ dataDir: `${root}/file`, walDir: null });
    const odd = openFileDisk({ dataDir: `${root}/odd`, walDir: null });

    assert.match(
      inFile.kind === "refused" ? inFile.message : "",
      /cannot use data-dir .*file is not a directory/,
    );
    assert.match(
      odd.kind === "refused" ? odd.message : "",
      /wal\/directory is a directory where a file was expected/,
    );
    return Promise.resolve();
  });
});

function fileBench(): DiskBench {
  const dataDir = Deno.makeTempDirSync({ prefix: "flotilla-disk-" });
  let latest: FileDisk | null = null;
  return {
    open() {
      const { disk, files } = opened(openFileDisk({ dataDir, walDir: null }));
      latest = disk;
      return Promise.resolve({ disk, image: imageOf(files) });
    },
    dispose() {
      latest?.close();
      return Deno.remove(dataDir, { recursive: true });
    },
  };
}

function opened(result: ReturnType<typeof openFileDisk>): OpenedDisk {
  assert(result.kind === "opened", result.kind === "refused" ? result.message : "");
  return result;
}

/** A closing disk holds its lock until the write in flight has ended. */
async function untilOpened(paths: Parameters<typeof openFileDisk>[0]): Promise<OpenedDisk> {
  for (const deadline = performance.now() + 5_000;;) {
    const result = openFileDisk(paths);
    if (result.kind === "opened") return result;
    assert(performance.now() < deadline, result.message);
    await new Promise<void>((resolve) => setTimeout(resolve, 1));
  }
}

async function withDirectory(run: (root: string) => Promise<void>): Promise<void> {
  const root = Deno.makeTempDirSync({ prefix: "flotilla-disk-" });
  try {
    await run(root);
  } finally {
    Deno.removeSync(root, { recursive: true });
  }
}
