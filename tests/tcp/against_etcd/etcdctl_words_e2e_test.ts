// The page's terminal refuses what the real etcdctl refuses, with the same messages: the same lines are given
// to the real one. The endpoint has no server, because a refused command must not connect.

import assert from "node:assert/strict";
import { REFUSALS } from "../../core/etcd/ctl/refusals.ts";
import { tryEtcdctl } from "../../support/etcdctl.ts";
import { toolTest } from "../../support/tools.ts";

toolTest(
  ["etcdctl"],
  "the real etcdctl refuses the lines that the terminal refuses, in the same words",
  async () => {
    for (const [line, message, exitCode] of REFUSALS) {
      const { code, stderr } = await tryEtcdctl("127.0.0.1:1", ...line.split(" "));

      assert(stderr.includes(`Error: ${message}\n`), `${line}: ${stderr}`);
      assert.equal(code, exitCode, line);
    }
  },
);
