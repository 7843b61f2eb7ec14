// What a run on a small cluster cannot show about the procedures' text.

import assert from "node:assert/strict";
import {
  type KnownCluster,
  printProcedure,
  type ProcedureName,
  PROCEDURES,
} from "#core/etcd/procedures/procedures.ts";
import { readEssays } from "#lessons/course.ts";

const commandsOf = (name: ProcedureName, cluster: KnownCluster = {}) =>
  printProcedure(name, "en", cluster).steps.map(({ command }) => command).join("\n");

Deno.test("the guide prints every procedure in both languages, and has no repair commands of its own", () => {
  for (const { blocks } of Object.values(readEssays())) {
    const printed = blocks.flatMap((block) => block.kind === "commands" ? block.procedure : []);

    assert.deepEqual(printed.sort(), Object.keys(PROCEDURES).sort());
    assert.deepEqual(blocks.filter((block) => block.kind === "code" && /etcd[cu]tl/.test(block.text)), []);
  }
});

Deno.test("compaction and defragmentation get longer than etcdctl's five seconds", () => {
  assert.match(
    commandsOf("freeSpace"),
    /--command-timeout=10m compact .*--physical\n.*--command-timeout=10m defrag/,
  );
});

Deno.test("a known cluster gets only the steps, programs and variables that apply to it", () => {
  assert.doesNotMatch(commandsOf("freeSpace", { hasLearners: false }), /--data-dir/);
  assert.match(commandsOf("freeSpace", { release: "3.4" }), /^etcdctl defrag --data-dir/m);
  assert.match(commandsOf("restore", { release: "3.6" }), /^etcdutl snapshot restore/m);
  assert.deepEqual(
    printProcedure("raiseQuota", "en", { values: { VOTERS: "a:1", QUOTA: "9" } }).variables,
    [],
  );
});
