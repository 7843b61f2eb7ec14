// No student is left out: each entry of a class is graded, flagged for review, or named as ignored.

import assert from "node:assert/strict";
import { dirname } from "node:path";
import { Buffer } from "node:buffer";
import { gzipSync, zipSync } from "fflate";
import { tar } from "#core/base/tar.ts";
import { readClass } from "../../tools/check/class_listing.ts";
import { languages, starterFiles } from "../../tools/check/languages.ts";
import { findProjects, mayBeSeveralStudents, renamedProject } from "../../tools/check/projects.ts";
import { reviewReason } from "../../tools/check/review.ts";
import { listArchive } from "../../tools/grading/listing.ts";
import { readSubmissions } from "../../tools/grading/submissions.ts";
import { Prng } from "#core/base/prng.ts";

const bytes = new TextEncoder().encode("x");
/** What follows the student's name. The archives among them are all damaged. */
// deno-fmt-ignore
const SHAPES = [
  "/raft.py", "/answer.js", "/src/raft.go", "/report.pdf", "/.git/config", "/a.rar", ".py", ".JS", ".rar", ".7z",
  ".zip", ".tar.xz", ".ipynb", "", "_47_assignsubmission_file_/raft.go", "_12_99887766_raft.py",
];
const NOTES = ["README.txt", "grades.csv", ".DS_Store", "notes.md"];

Deno.test("every student of a generated class has a submission, and every other entry is named", async () => {
  for (let seed = 1; seed <= 150; seed++) {
    const random = new Prng(seed);
    const wrapper = random.pick(["", "hw/", "export/作业 1/"]);
    const students = ["student-1", "学生 2", "Student 3", "s4"].slice(0, random.pick([2, 3, 4]));
    const notes = NOTES.filter(() => random.pick([true, false])).map((name) =>
      random.pick(["", wrapper]) + name
    );
    const paths = [...students.map((name) => wrapper + name + random.pick(SHAPES)), ...notes];
    const root = Deno.makeTempDirSync();
    for (const path of paths) {
      Deno.mkdirSync(dirname(`${root}/class/${path}`), { recursive: true });
      Deno.writeFileSync(`${root}/class/${path}`, bytes);
    }
    Deno.writeFileSync(`${root}/class.tar`, tar(paths.map((name) => ({ name, bytes }))));

    for (const path of [`${root}/class`, `${root}/class.tar`]) {
      const [projects, answers] = [await readClass(path), await readSubmissions([path])];

      for (const found of [projects.submissions, answers.submissions]) {
        assert.deepEqual(
          found.map(({ student }) => student).sort(),
          students.toSorted(),
          `${path}: ${paths}`,
        );
      }
      assert.deepEqual(projects.ignored, notes.toSorted());
      for (const name of notes) assert(answers.ignored.includes(`${path}/${name}`), name);
    }
    Deno.removeSync(root, { recursive: true });
  }
});

Deno.test("a truncated archive is refused instead of losing its last students", async () => {
  const archive = tar(["a/raft.py", "b/raft.py"].map((name) => ({ name, bytes })));

  await assert.rejects(listArchive(archive.subarray(0, 1024), 1e6), /end of this archive is missing/);
});

Deno.test("a zip's name that is not UTF-8 is shown by its bytes, and a bomb is refused", async () => {
  const zip = Buffer.from(
    zipSync({ "José/raft.py": bytes, "ZZZZ/raft.py": bytes, "zeros": new Uint8Array(1e6) }),
  );
  while (zip.includes("ZZZZ")) zip.write("d5c5c8fd", zip.indexOf("ZZZZ"), "hex");

  const entries = await listArchive(zip, 2e6);

  assert.deepEqual(entries.map(({ name }) => name), ["José/raft.py", "%D5%C5%C8%FD/raft.py", "zeros"]);
  assert.deepEqual(await entries[1]!.read(), bytes);
  await assert.rejects(listArchive(zip, 1e5), /expands to more than/);
  await assert.rejects(listArchive(gzipSync(new Uint8Array(1e6)), 1e5), /expands to more than/);
  await assert.rejects(listArchive(zip.subarray(0, -30), 2e6), /incomplete/);
});

Deno.test("students whose names are in a code page stay apart, and their code is read", async () => {
  const root = Deno.makeTempDirSync();
  const zip = Buffer.from(
    zipSync({ "AAAA/raft.py": bytes, "AAAA/a.js": bytes, "BBBB/raft.py": bytes, "BBBB/a.js": bytes }),
  );
  // 张三 and 李四 in GBK.
  for (const [name, gbk] of Object.entries({ AAAA: "d5c5c8fd", BBBB: "c0eecbc4" })) {
    while (zip.includes(name)) zip.write(gbk, zip.indexOf(name), "hex");
  }
  Deno.writeFileSync(`${root}/class.zip`, zip);

  const [projects, answers] = [
    await readClass(`${root}/class.zip`),
    await readSubmissions([`${root}/class.zip`]),
  ];

  for (const { submissions } of [projects, answers]) {
    assert.deepEqual(submissions.map(({ student }) => student).sort(), ["%C0%EE%CB%C4", "%D5%C5%C8%FD"]);
  }
  assert.deepEqual(answers.submissions.map(({ error }) => error), [null, null]);
  Deno.removeSync(root, { recursive: true });
});

Deno.test("a zero that may be the grader's fault has a reason for review", async () => {
  const starter = starterFiles(languages().find(({ key }) => key === "python")!).get("raft.py")!;
  const reason = (code: Uint8Array, other: string, error = "") =>
    reviewReason([{ name: "raft.py", read: async () => code }, { name: other, read: async () => bytes }], {
      project: findProjects(["raft.py"])[0]!,
      points: 0,
      error,
    });

  assert.equal(await reason(starter, "mine.py"), "the solution may be in mine.py");
  assert.equal(await reason(bytes, "raft_final.py"), "the solution may be in raft_final.py");
  assert.equal(await reason(starter, "solution.rar"), "no project could be read from solution.rar");
  assert.match((await reason(bytes, "go.mod", "go.mod:3: invalid go version '1.22.3'"))!, /too old/);
  assert.equal(await reason(starter, "flotilla.py"), null);
  assert.equal(await reason(bytes, "util.py", "SyntaxError"), null);
});

Deno.test("a lone source file is graded under any name, and a folder of several students is noticed", () => {
  assert.equal(renamedProject(["student-3.PY", "report.pdf"])[0]?.language.key, "python");
  assert(mayBeSeveralStudents(findProjects(["student-1/raft.py", "student-2/src/raft.go"])));
  assert(!mayBeSeveralStudents(findProjects(["mine/v1/raft.py", "mine/v2/raft.py", "backup/raft.py"])));
});
