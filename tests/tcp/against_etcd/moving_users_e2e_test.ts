// The commands of docs/moving.md with authentication on, beginning with members that have no special flags. On
// the way back, only the long form replaces every member.

import { releaseTests } from "../../support/etcd_releases.ts";
import { etcdctl } from "../../support/etcdctl.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { baseMemberFlags, withBench } from "../../support/tools.ts";
import { assertLogins, hashesAt } from "../credentials/logins.ts";
import { BLOCKS, FAST_SETTINGS, pagePorts, runCommands } from "./moving_page.ts";

releaseTests(
  "passwords that were set on Flotilla work after a move to etcd RELEASE, and back, as the manual says",
  ({ program }) =>
    withBench(async (bench) => {
      const pairs = pagePorts(), ours = pairs.slice(3);
      const urls = pairs.map(([client]) => `http://127.0.0.1:${client}`);
      const cluster = ours.map(([, peer], at) => `flotilla${at + 1}=http://127.0.0.1:${peer}`).join();
      await Promise.all(ours.map((ports, at) => {
        const flags = baseMemberFlags(bench, `flotilla${at + 1}`, ports, "--initial-cluster", cluster);
        return bench.member([...flags, ...FAST_SETTINGS, "--bcrypt-cost=4"]).ready();
      }));
      for (
        const command of [
          "user add root:first-secret",
          "user add 小明:密码",
          "user grant-role root root",
          "auth enable",
        ]
      ) {
        await etcdctl(urls[3], ...command.split(" "));
      }
      const passwords = new Map([["root", "first-secret"], ["小明", "密码"]]);
      const users = { passwords, hashes: await hashesAt(urls[3], "first-secret") };
      const login = BLOCKS.login.replace("PASSWORD", "first-secret");
      const move = (endpoint: number, commands: string) =>
        runCommands(bench, BLOCKS.functions.replace(":2379", `:${endpoint}`) + login + commands, {
          pairs,
          program,
          ourFlags: [],
        });

      await move(3379, BLOCKS.toEtcd);
      for (const url of urls.slice(0, 3)) await assertLogins(url, users);

      const back = BLOCKS.toFlotilla.replaceAll("infra", "etcd").replaceAll(" flotilla", " again");
      const count = IS_LONG_FORM ? 3 : 1;
      await move(2379, back.match(/.+\n/g)!.slice(0, count).join(""));
      for (const url of urls.slice(3, 3 + count)) await assertLogins(url, users);
    }),
  // In the short form, tests/tcp/credentials/mixed_passwords_e2e_test.ts logs in at 3.5.
  IS_LONG_FORM ? ["3.4", "3.5"] : ["3.4"],
);
