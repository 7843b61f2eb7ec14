// Passwords: compared on a separate thread, which delays no other request, and then cached.

import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import type { MemberPort } from "#core/etcd/api/stream_services.ts";
import { PasswordChecker } from "#workers/deno/credentials/password_checker.ts";
import { PasswordThread } from "#workers/deno/credentials/password_thread.ts";
import { Passwords } from "#workers/deno/credentials/passwords.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { withCluster } from "../../support/test_cluster.ts";

const COST = 4;
/** The rounds of a hash that takes longer than everything else here. */
const LONG_COST = 13;

Deno.test("a correct password is cached; a wrong one, and one for another hash, wait for their turn", async () => {
  const passwords = new Passwords();
  const [hash, other] = [await passwords.hash("right", COST), await passwords.hash("other", COST)];
  assert.equal(await passwords.matches("wrong", hash), false);
  assert.equal(await passwords.matches("right", hash), true);
  const answered: string[] = [];
  const long = passwords.hash("x", LONG_COST).then(() => answered.push("long hash"));

  const asked = [["wrong", hash], ["right", other], ["right", hash]].map(
    async ([password, passwordHash], i) => {
      answered.push(`${i} ${await passwords.matches(password!, passwordHash!)}`);
    },
  );
  await Promise.all([long, ...asked]);

  assert.deepEqual(answered, ["2 true", "long hash", "0 false", "1 false"]);
  passwords.close();
});

Deno.test("a thread that fails costs only its open requests, and the next one starts a new thread", async () => {
  const folder = Deno.makeTempDirSync(), entry = pathToFileURL(`${folder}/worker.js`);
  const thread = new PasswordThread(entry);
  const hash = () => thread.run((work) => work.hash("x", COST));

  await Promise.all(
    [hash(), hash()].map((open) => assert.rejects(open, /thread that checks passwords failed/)),
  );
  Deno.writeTextFileSync(
    entry,
    `import "${import.meta.resolve("#workers/deno/credentials/password_worker.ts")}";`,
  );

  assert.match(await hash(), /^\$2/);
  thread.close();
  Deno.removeSync(folder, { recursive: true });
});

Deno.test("a cached password expires", async () => {
  const passwords = new Passwords(0);
  const hash = await passwords.hash("right", COST);
  assert.equal(await passwords.matches("right", hash), true);
  await new Promise((resolve) => setTimeout(resolve, 1));
  const answered: string[] = [];

  await Promise.all([
    passwords.hash("x", LONG_COST).then(() => answered.push("long hash")),
    passwords.matches("right", hash).then(() => answered.push("match")),
  ]);

  assert.deepEqual(answered, ["long hash", "match"]);
  passwords.close();
});

Deno.test("the response time does not reveal which users exist", async () => {
  // A member without users.
  const member: Pick<MemberPort, "request"> = {
    request: (_request, onResponse) => {
      onResponse(ETCD_ERRORS.authFailed, true);
      return 1;
    },
  };
  const checker = new PasswordChecker(member, LONG_COST, null);
  const startedAt = performance.now();

  const answer = await new Promise((resolve) => {
    checker.request({ kind: "authenticateBy", name: "nobody", password: "x" }, undefined, resolve);
  });

  assert.deepEqual(answer, ETCD_ERRORS.authFailed);
  // No machine computes 8,192 rounds faster.
  assert(performance.now() - startedAt > 200);
  checker.close();
});

// Hashed on the member's own thread, they would delay its heartbeats, and a leader would lose its leadership.
Deno.test("many wrong passwords delay no other request", async () => {
  await withCluster(freePorts(1), {}, async ({ endpoints: [endpoint] }) => {
    const post = async (path: string, body: object) => {
      const answer = await fetch(`http://${endpoint}/v3/${path}`, {
        method: "POST",
        body: JSON.stringify(body),
      });
      return await answer.json();
    };
    await post("auth/user/add", { name: "root", password: "right" });
    await post("auth/user/grant", { user: "root", role: "root" });
    await post("auth/enable", {});

    let isOver = false;
    const storm = Promise.all(
      Array.from({ length: 20 }, () => post("auth/authenticate", { name: "root", password: "wrong" })),
    ).finally(() => isOver = true);
    let servedCount = 0;
    while (!isOver) {
      await (await fetch(`http://${endpoint}/health`)).text();
      servedCount += 1;
    }

    for (const { message } of await storm) assert.match(message, /authentication failed/);
    assert(servedCount > 20, `${servedCount} requests were served meanwhile`);
  });
});
