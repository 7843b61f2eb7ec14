// A voter that has never answered counts as Flotilla. If the quorum needs it, the member must wait and see.

import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";
import { assertLogins, hashesAt } from "./logins.ts";

toolTest(
  ["etcd"],
  "a password that is set while the quorum waits for an etcd 3.4 works there",
  () =>
    withBench(async (bench) => {
      const ports = freePorts(2);
      const [[ours, ourPeerUrl], [theirs, theirPeerUrl]] = ports.map((pair) =>
        pair.map((port) => `http://127.0.0.1:${port}`)
      );
      const call = (path: string, body: object) =>
        eventually(path, async () => {
          const { error } = await callMember(ours, `/v3/${path}`, body, { timeoutMs: 60_000 });
          return error === undefined || /already exists|user name is empty/.test(error) || null;
        });
      // It stays the leader for the election timeout, and so could log the password.
      const settings = ["--bcrypt-cost=4", "--election-timeout=5000"];
      await bench.member([...singleMemberFlags(bench, "a", ports[0]), ...settings]).ready();
      // This starts the thread that hashes, so that the next password is ready before etcd is.
      await call("auth/user/add", { name: "ann", password: "before" });
      await call("cluster/member/add", { peerURLs: [theirPeerUrl] });

      const added = call("auth/user/add", { name: "root", password: "secret" });
      const list = `--initial-cluster=a=${ourPeerUrl},b=${theirPeerUrl}`;
      bench.run(
        "etcd",
        baseMemberFlags(bench, "b", ports[1], list, "--initial-cluster-state=existing", ...settings),
      );
      await added;
      await call("auth/user/grant", { user: "root", role: "root" });
      await call("auth/enable", {});

      const passwords = new Map([["ann", "before"], ["root", "secret"]]),
        hashes = await hashesAt(ours, "secret");
      await eventually(
        "etcd",
        async () =>
          /user name is empty/.test((await callMember(theirs, "/v3/kv/range", { key: "aw==" })).error) ||
          null,
      );
      for (const url of [ours, theirs]) await assertLogins(url, { passwords, hashes });
    }),
);
