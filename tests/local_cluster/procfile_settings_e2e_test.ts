// Which etcd a Procfile's line starts, and with which settings.

import assert from "node:assert/strict";
import { parseDotEnv } from "#workers/tools/local_cluster/procfile/dot_env.ts";
import { etcdOfLine } from "#workers/tools/local_cluster/procfile/etcd_settings.ts";
import { withBench } from "../support/tools.ts";

const at = (port: number) => `http://127.0.0.1:${port}`;
const urls = (url: string) => `--listen-client-urls ${url} --advertise-client-urls=${url}`;

const CLIENT_URLS: Record<string, string | null> = {
  "etcd": "http://localhost:2379",
  [`etcd ${urls('"$URL"')} > etcd.log 2>&1 # ${urls(at(9))}`]: at(1),
  [`etcd ${urls("http://0.0.0.0:${MISSING:-2}")} --flag-of-a-later-etcd=1`]: at(2),
  [`etcd ${urls("http://127.0.0.1:$((PORT + 1))")} --data-dir $(touch made)`]: at(5001),
  [`ETCD_LISTEN_CLIENT_URLS=${at(3)} etcd`]: at(3),
  [`exec env ETCD_LISTEN_CLIENT_URLS=${at(4)} /usr/bin/etcd`]: at(4),
  [`touch made && export ETCD_LISTEN_CLIENT_URLS=${at(5)}; $BIN | tee made`]: at(5),
  [`cd sub && sh -c 'etcd --config-file a.yml ${urls(at(9))}'`]: at(6),
  "ETCD_CONFIG_FILE=sub/a.yml etcd": at(6),
  "set -a; . sub/a.env; etcd": at(7),
  "deno task member --host localhost:8": "http://localhost:8",
  [`docker run --name etcd etcd:3.5 etcd ${urls(at(10))}`]: at(10),
  "./flotilla member --join localhost:2379": null,
  [`etcd grpc-proxy start --endpoints ${at(9)}`]: null,
  [`etcd ${urls("https://127.0.0.1:9")}`]: null,
  [`etcd ${urls("http://127.0.0.1:`touch made`")}`]: null,
  [`./app ${urls(at(9))}`]: null,
  "./app --backend etcd --verbose": null,
  "etcdctl --endpoints localhost:2379 watch x": null,
  "etcd --version": null,
};

Deno.test("a line's client URL is the one that its etcd would get, and none of its programs runs", () =>
  withBench(async ({ root }) => {
    Deno.mkdirSync(`${root}/sub`);
    Deno.writeTextFileSync(`${root}/sub/a.yml`, `listen-client-urls: ${at(6)}\n`);
    Deno.writeTextFileSync(`${root}/sub/a.env`, `ETCD_LISTEN_CLIENT_URLS=${at(7)}\n`);
    const env = { PATH: Deno.env.get("PATH"), URL: at(1), PORT: "5000", BIN: "/opt/etcd" };

    const found = await Promise.all(
      Object.keys(CLIENT_URLS).map(async (
        line,
      ) => [line, (await etcdOfLine(line, { env, cwd: root }))?.clientUrl ?? null]),
    );

    assert.deepEqual(Object.fromEntries(found), CLIENT_URLS);
    assert.deepEqual([...Deno.readDirSync(root)].map(({ name }) => name), ["sub"]);
  }));

Deno.test("a .env file expands variables as godotenv does", () => {
  const lines = [
    "A=1 # one",
    "export B = ${A}2",
    'C="$B\\n\\$A"',
    "D='$A'",
    "E: $HOME$LATER",
    "F=a#b$lower",
    "LATER=",
  ];

  const variables = parseDotEnv(lines.join("\r\n"), { HOME: "/h" });

  assert.deepEqual([...variables.values()], ["1", "12", "12\n$A", "$A", "/h", "a#b$lower", ""]);
});
