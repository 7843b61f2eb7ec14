// Why a Procfile's members take no fault.

import assert from "node:assert/strict";
import { ProcfileLinks } from "#workers/tools/local_cluster/procfile/procfile_links.ts";

Deno.test("members that are still starting are not taken for etcd's own", async () => {
  // Nothing can listen at port 0.
  const members = [{ name: "infra1", process: "etcd1", clientUrl: "http://127.0.0.1:0", relay: null }];
  const links = new ProcfileLinks({ members, awake: members });

  const isolating = links.perform(["isolate", "etcd1"], {});

  await assert.rejects(isolating, /do not serve clients yet/);
});
