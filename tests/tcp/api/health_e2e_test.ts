// Tests the health endpoints: what each checks and ignores, and that connections stay open between requests.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import { RELEASES } from "#core/member/release.ts";
import { healthPage, type HealthSource } from "#workers/deno/api/health_pages.ts";
import { HEALTH_METHODS } from "#workers/deno/grpc/health_service.ts";
import { etcdctl, etcdctlTest } from "../../support/etcdctl.ts";
import { freePorts, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";
import { withCluster } from "../../support/test_cluster.ts";

etcdctlTest("health endpoints reflect alarms, the leader and the requested checks", async () => {
  await withCluster(freePorts(2), { extra: ["--quota-backend-bytes", "40000"] }, async (cluster) => {
    const [endpoint, other] = cluster.endpoints as [string, string];
    const ask = async (page: string) => {
      const answer = await fetch(`http://${endpoint}/${page}`);
      return [answer.status, await answer.text()];
    };
    await cluster.processes[0]!.printed(/ready to serve client requests/);
    assert.deepEqual(await ask("health"), [200, '{"health":"true"}']);
    assert.deepEqual(await ask("livez"), [200, "ok\n"]);
    const checks = "[+]serializable_read ok\n[+]linearizable_read ok\n";
    assert.deepEqual(await ask("readyz?verbose&exclude=data_corruption"), [200, `${checks}ok\n`]);
    assert.deepEqual(await ask("readyz/linearizable_read?verbose"), [200, "[+]linearizable_read ok\nok\n"]);
    assert.equal((await ask("readyz/nonsense"))[0], 404);

    const value = "x".repeat(8_000);
    for (let i = 0; !(await etcdctl(endpoint, "alarm", "list")).includes("NOSPACE"); i++) {
      await etcdctl(endpoint, "put", `k${i}`, value).catch(() => {});
    }
    assert.deepEqual(await ask("health"), [503, '{"health":"false"}']);
    assert.deepEqual(await ask("health?exclude=CORRUPT"), [503, '{"health":"false"}']);
    assert.deepEqual(await ask("health?exclude=NOSPACE"), [200, '{"health":"true"}']);
    assert.equal((await ask("readyz"))[0], 200);

    // Without the other member there is no quorum: this one is alive, but not ready.
    await cluster.processes[cluster.endpoints.indexOf(other)]!.kill();
    assert.deepEqual(await ask("health?exclude=NOSPACE&serializable=true"), [200, '{"health":"true"}']);
    assert.deepEqual(await ask("livez"), [200, "ok\n"]);
    const [status, report] = await ask("readyz");
    assert.equal(status, 503);
    assert.match(String(report), /^\[\+\]data_corruption ok\n.*\n\[-\]linearizable_read failed: /);
  });
});

Deno.test("a member is not ready if it loses its leader during the check, or is a learner", async () => {
  const member = { leader: "m1" as MemberId | null, isLearner: true };
  const source = {
    member,
    driver: { request: () => 1, cancel: () => {} },
    versions: () => ({ release: RELEASES["3.5"] }),
  } as unknown as HealthSource;

  const read = healthPage("/readyz", "exclude=data_corruption", source)!;
  member.leader = null;

  assert.equal(
    (await read).body,
    "[+]serializable_read ok\n[-]linearizable_read failed: etcdserver: leader changed\n" +
      "[-]non_learner failed: not supported for learner\n\n",
  );
});

Deno.test("gRPC's own health check is answered for the whole server, and for no other name", () => {
  const check = (request: Uint8Array) => {
    const answers: object[] = [];
    HEALTH_METHODS.get("/grpc.health.v1.Health/Check")!(request, (answer) => answers.push(answer), new Map());
    return answers;
  };

  for (const request of [new Uint8Array(0), Uint8Array.of(10, 0)]) {
    assert.deepEqual(check(request), [{ kind: "message", bytes: Uint8Array.of(8, 1) }]);
  }
  assert.deepEqual(check(Uint8Array.of(10, 1, 97)), [
    { kind: "error", code: "notFound", message: "unknown service" },
  ]);
});

Deno.test("an idle connection is not closed by the member", async () => {
  await withCluster(freePorts(1), {}, async (cluster) => {
    const curl = new MemberProcess("curl", ["-sSi", `http://${cluster.endpoints[0]}/version`]);

    const { output } = await curl.ended;

    assert.match(output, /^HTTP\/1\.1 200/);
    // The limit that a server of node:http announces.
    assert.doesNotMatch(output, /timeout=/i);
  });
});

toolTest(["etcd"], "/debug/vars shows the state of Raft as etcd does", async () => {
  await withBench(async (bench) => {
    const [ours, theirs] = freePorts(2) as [[number, number], [number, number]];
    await Promise.all([
      bench.member(singleMemberFlags(bench, "m", ours)).ready(),
      bench.run("etcd", singleMemberFlags(bench, "m2", theirs)).ready(),
    ]);
    const [own, real] = await Promise.all([ours, theirs].map(async ([port]) => {
      const { cmdline, memstats, "raft.status": raft } =
        await (await fetch(`http://127.0.0.1:${port}/debug/vars`)).json();
      assert.ok(cmdline.includes("--name") && memstats.Alloc > 0 && memstats.Sys > 0);
      assert.ok(raft.applied <= raft.commit && raft.progress[raft.id].match === raft.commit);
      return { shape: shapeOf(raft), leads: [raft.raftState, raft.lead === raft.id, raft.vote === raft.id] };
    }));
    assert.deepEqual(own, real);
  });
});

/** The names in a value, and the types of what they name. Ids are left out. */
function shapeOf(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return typeof value;
  return Object.entries(value).map((
    [name, inner],
  ) => [/^[0-9a-f]{12,}$/.test(name) ? "id" : name, shapeOf(inner)]);
}
