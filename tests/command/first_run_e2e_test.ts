// The launcher's downloads and repairs, against a registry on loopback. laptop_e2e_test.ts uses the real packages.

import assert from "node:assert/strict";
import process from "node:process";
import { PLATFORM } from "#workers/command/install/platform.js";
import { LINUX, toolTest } from "../support/programs.ts";
import { withBench } from "../support/tools.ts";
import { Authority } from "../tcp/credentials/certificates.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { MockRegistry, PRIVATE_PATH, PROXY_LOGIN, TOKEN } from "./mock_registry.ts";
import { OTHER_CPU, SmallClone } from "./small_clone.ts";

const PAGE = /^leaf 1\.0\.0, native\n$/m;

interface Campus {
  readonly clone: SmallClone;
  readonly registry: MockRegistry;
  /** The file of the registry's CA. */
  readonly ca: string;
  readonly proxy: string;
  /** The registry without TLS, and with it. */
  readonly plain: string;
  readonly secure: string;
  /** An address of the registry that only the proxy can reach. */
  readonly proxied: string;
}

function campusTest(name: string, body: (campus: Campus) => Promise<void>): void {
  toolTest([LINUX, "openssl"], name, () =>
    withBench(async ({ root }) => {
      const authority = await Authority.create(root, "campus");
      const registry = await MockRegistry.start(await authority.sign("registry"));
      const clone = new SmallClone(`${root}/a student`, registry);
      const plain = `http://127.0.0.1:${registry.port("http")}/`;
      clone.write("global/etc/npmrc", `registry=${plain}`);
      try {
        await body({
          clone,
          registry,
          plain,
          ca: authority.file,
          proxy: `http://${PROXY_LOGIN}@127.0.0.1:${registry.port("proxy")}`,
          secure: `https://127.0.0.1:${registry.port("https")}/`,
          // This port speaks no TLS.
          proxied: `https://localhost:${registry.port("http")}/`,
        });
      } finally {
        registry.close();
      }
    }));
}

const SETTINGS: Record<string, (campus: Campus) => Record<string, string>> = {
  "a proxy with a login, and a CA file": ({ proxied, proxy, ca }) => ({
    registry: proxied,
    "https-proxy": proxy,
    cafile: ca,
  }),
  "a plain proxy, and unchecked certificates": ({ proxied, proxy }) => ({
    registry: proxied,
    proxy,
    "strict-ssl": "false",
  }),
  "an exception from the proxy": ({ plain, proxy }) => ({
    registry: plain,
    proxy: proxy.replace(PROXY_LOGIN, "wrong:login"),
    noproxy: "127.0.0.1",
  }),
  "a registry with a path, a token and an inline CA": ({ secure, ca }) => ({
    registry: new URL(PRIVATE_PATH, secure).href,
    [`//${new URL(secure).host}${PRIVATE_PATH}:_authToken`]: TOKEN,
    ca: JSON.stringify(Deno.readTextFileSync(ca)),
  }),
};
const PLACES = ["clone/.npmrc", "home/.npmrc", "global/etc/npmrc", "the environment"];

// Each setting meets two places, or one in the short form. The commands take turns.
for (const [at, [name, settingsOf]] of Object.entries(SETTINGS).entries()) {
  for (const shift of IS_LONG_FORM ? [0, 1] : [0]) {
    const place = PLACES.at(shift - 1 - at)!, command = ["./flotilla build", "npm start"][at % 2]!;
    campusTest(`${command} works the first time with ${name} in ${place}`, async (campus) => {
      const { clone } = campus, settings = Object.entries(settingsOf(campus));
      const isFile = place.endsWith("npmrc");
      // The proxy refuses a request for a package, so no other setting can stand in for these.
      clone.write("global/etc/npmrc", `registry=http://127.0.0.1:${campus.registry.port("proxy")}/`);
      if (isFile) clone.write(place, settings.map((pair) => pair.join("=")).join("\n"));
      const env = isFile
        ? {}
        : Object.fromEntries(settings.map(([key, value]) => [`npm_config_${key.replace("-", "_")}`, value]));

      const { output } = await clone.run(command, env);

      assert.match(output, PAGE);
      assert.doesNotMatch(output, /secret/);
      assert.equal(clone.has("node_modules/tool"), false);
      assert.equal((await clone.run("grep -rl secret node_modules")).output, "");
    });
  }
}

campusTest(
  "a scope's own registry and a CA file with a relative path apply",
  async ({ clone, secure, ca }) => {
    clone.write("clone/campus.pem", Deno.readTextFileSync(ca));
    clone.write("clone/.npmrc", `@campus:registry=${secure}`);
    const refused = await clone.run("./flotilla build");
    clone.write("clone/.npmrc", `@campus:registry=${secure}\ncafile=campus.pem`);

    const { output } = await clone.run("./flotilla build");

    assert.match(
      refused.output,
      /\nflotilla: npm could not download the packages .*npm config set cafile FILE`\n$/,
    );
    assert.match(output, PAGE);
  },
);

campusTest("a refused login is named, and its password is not", async ({ clone, plain }) => {
  clone.write("home/.npmrc", `registry=${new URL(PRIVATE_PATH, plain.replace("//", "//me:wrong-secret@"))}`);

  const { code, output } = await clone.run("./flotilla build");

  assert.equal(code, 1);
  assert.match(output, /\nflotilla: npm could not download the packages \(E401\); .*check your login\n$/);
  assert.doesNotMatch(output, /secret/);
});

campusTest("a package that differs from the lockfile's checksum is refused", async ({ clone, registry }) => {
  registry.publish({ name: "page", version: "1.0.0" }, { "index.js": 'module.exports = "changed";' });

  assert.match((await clone.run("./flotilla build")).output, /\nflotilla: .*\(EINTEGRITY\)/);
  assert.equal(clone.has("node_modules/.package-lock.json"), false);
});

campusTest("an install follows the lockfile, and keeps the test tools", async ({ clone }) => {
  assert.match((await clone.run("./flotilla test")).output, /\ntool\n$/);
  clone.lock("1.1.0");

  const updated = await clone.run("./flotilla build"), again = await clone.run("./flotilla test");

  assert.match(updated.output, /outdated\)…\nleaf 1\.1\.0, native\n$/);
  assert.equal(again.output, "tool\n");
});

const VITE_TASK = "clone/workers/build/vite_task.ts";

campusTest("the usual commands run their tasks, with their arguments", async ({ clone }) => {
  clone.installDeno();
  await clone.run("npm install");
  for (const path of [VITE_TASK, "clone/tests/run.ts"]) clone.write(path, "console.log(Deno.args.join());");
  const tasks = {
    "npm run -s dev --": "play",
    "npm run -s build --": "build",
    "npm run -s preview --": "preview",
    "npm run -s check --": "types",
    "deno task -q dev": "play",
    "./flotilla dev": "play",
  };

  for (const [command, task] of Object.entries(tasks)) {
    assert.equal((await clone.run(`${command} --flag 'a b'`)).output, `${task},--flag,a b\n`, command);
  }
});

campusTest("the usual commands end with npm", async ({ clone }) => {
  await clone.run("npm install; mkfifo started");
  const waiting =
    `Deno.writeTextFileSync("started", ""); setTimeout(() => console.log("left over"), 20_000);`;
  for (const path of [VITE_TASK, "clone/tests/run.ts"]) clone.write(path, waiting);

  for (const script of IS_LONG_FORM ? ["dev", "build", "preview", "check"] : ["dev", "check"]) {
    // The output ends when the last process has exited.
    const { output } = await clone.run(`npm run -s ${script} & cat started; kill $!`);

    assert.equal(output, "", script);
  }
});

campusTest("a package that the user adds is pinned, and survives the launcher's install", async (campus) => {
  const { clone, registry } = campus;
  registry.publish({ name: "mine", version: "1.2.3" }, { "index.js": "" });
  await clone.run("npm install -D mine; rm -r node_modules");

  assert.match((await clone.run("./flotilla build")).output, PAGE);

  assert.match((await clone.run("cat package.json")).output, /"mine": ?"1\.2\.3"/);
  assert.equal(clone.has("node_modules/mine"), true);
});

const FIRST_INSTALLS = [
  "npm install",
  "npm ci --ignore-scripts",
  "deno install",
  // These end in one of the installs above.
  ...IS_LONG_FORM ? ["npm ci", "npm test", "deno task test"] : [],
];

for (const first of FIRST_INSTALLS) {
  campusTest(`after ${first}, no command installs again, and the lockfiles are unchanged`, async (campus) => {
    const { clone, registry, plain } = campus, env = { NPM_CONFIG_REGISTRY: plain };
    clone.installDeno();
    // Only this command saves the lockfile, so only it needs one in npm's layout, as the real one is.
    if (first === "npm install") await clone.run("npm install --package-lock-only", env);
    const before = await clone.run("cat package-lock.json package.json");
    const installed = await clone.run(`${first}; touch node_modules/page/witness`, env);
    assert.equal(installed.code, 0, installed.output);
    registry.close();

    const { output } = await clone.run(
      "./flotilla build; deno task -q build; npm start -s; npm test -s; deno task -q test",
      env,
    );

    assert.equal(output, `${"leaf 1.0.0, native\n".repeat(3)}tool\ntool\n`);
    assert.deepEqual(await clone.run("cat package-lock.json package.json"), before);
    assert.equal(clone.has("dist"), false);
    // The first command after a plain `deno install` lets Deno link its files again, from its cache.
    assert.equal(clone.has("node_modules/page/witness") || first === "deno install", true);
  });
}

for (const command of ["npm test", "deno task -q test"]) {
  campusTest(
    `a first ${command} adds the test tools, and leaves the page's packages alone`,
    async ({ clone }) => {
      clone.installDeno();
      await clone.run("npm start; touch node_modules/page/witness");
      assert.equal(clone.has("node_modules/tool"), false);

      const { output } = await clone.run(command);

      assert.match(output, /^Downloading the test tools \(first run only\)…\ntool\n$/m);
      assert(clone.has("node_modules/page/witness"));
    },
  );
}

campusTest(
  "a test tool that an interrupted install has left in part is installed again",
  async ({ clone }) => {
    await clone.run("./flotilla build");
    clone.write("clone/node_modules/tool/package.json", '{ "name": "tool", "version": "1.0.0" }');

    assert.match((await clone.run("./flotilla test")).output, /\ntool\n$/);
  },
);

campusTest(
  "where npm gets no Deno, the user's own is used, and without one the first run says so",
  async (campus) => {
    const { clone, registry } = campus;
    registry.unpublish(`@deno/${PLATFORM}`);
    const without = await clone.run("./flotilla build");
    clone.installDeno();

    const { output } = await clone.run("./flotilla build");

    assert.match(without.output, /\nflotilla: npm left out a package for this system/);
    assert.equal(output, "leaf 1.0.0, native\n");
  },
);

campusTest("with Deno alone, a task installs, and follows the lockfile", async ({ clone, plain }) => {
  const env = { NPM_CONFIG_REGISTRY: plain };
  clone.installDeno();
  const first = await clone.run("rm ../path/node ../path/npm; PATH=$PWD/../path deno task -q build", env);
  clone.lock("1.1.0");

  const updated = await clone.run("PATH=$PWD/../path deno task -q build", env);

  assert.match(first.output, /first run only\)…\nleaf 1\.0\.0, native\n$/);
  assert.match(updated.output, /outdated\)…\nleaf 1\.1\.0, native\n$/);
});

campusTest("a clone that another system has used gets this system's packages", async ({ clone }) => {
  const other = await clone.run(`npm ci --cpu ${OTHER_CPU}`);
  assert(clone.has("node_modules/page") && !clone.has(`node_modules/native-${process.arch}`), other.output);

  assert.match((await clone.run("npm start")).output, PAGE);
  assert.equal((await clone.run("./flotilla build")).output, "leaf 1.0.0, native\n");
});

campusTest("an install that lacks a package, or has a damaged record, is repaired", async ({ clone }) => {
  await clone.run("./flotilla build");
  for (
    const damage of [
      "rm -r node_modules/@campus/leaf",
      "echo '{' > node_modules/.package-lock.json",
    ]
  ) {
    assert.match((await clone.run(`${damage}; ./flotilla build`)).output, PAGE, damage);
  }
});

for (const first of ["./flotilla build", "deno task build"]) {
  campusTest(`after ${first}, an update keeps the files of a running command`, async ({ clone, plain }) => {
    const env = { NPM_CONFIG_REGISTRY: plain };
    clone.installDeno();
    await clone.run(`${first}; mkdir node_modules/.vite; touch node_modules/page/witness`, env);
    clone.lock("1.1.0");

    const { output } = await clone.run("./flotilla build", env);

    assert.match(output, /\nleaf 1\.1\.0, native\n$/);
    assert(clone.has("node_modules/.vite") && clone.has("node_modules/page/witness"));
  });
}

for (const signal of IS_LONG_FORM ? ["INT", "KILL"] : ["KILL"]) {
  campusTest(`an install that SIG${signal} has interrupted is done again`, async ({ clone, registry }) => {
    const asked = registry.stall("page");
    const first = clone.run("echo $$ > ../group; exec setsid -w ./flotilla build");
    await asked;
    await clone.run(`kill -s ${signal} -- -$(cat ../group)`);
    assert.doesNotMatch((await first).output, PAGE);

    assert.match((await clone.run("./flotilla build")).output, PAGE);
  });
}

campusTest("commands that start together in a fresh clone all run, and one installs", async ({ clone }) => {
  const results = await Promise.all([1, 2, 3].map(() => clone.run("./flotilla build")));

  for (const { output } of results) assert.match(output, PAGE);
  assert.equal(results.filter(({ output }) => output.includes("Downloading")).length, 1);
});

campusTest(
  "a proxy that refuses every tunnel ends the run with its status",
  async ({ clone, proxied, proxy }) => {
    // More packages than sockets, as in a real clone.
    clone.write(
      "home/.npmrc",
      `registry=${proxied}\nproxy=${proxy.replace(PROXY_LOGIN, "a:b")}\nmaxsockets=1`,
    );

    const { output } = await clone.run("timeout 120 ./flotilla build", { DENO: Deno.execPath() });

    assert.match(output, /\nflotilla: npm could not download the packages \(E407\); .*check your login\n$/);
  },
);

campusTest("a missing lockfile is named as the cause", async ({ clone }) => {
  const { output } = await clone.run("rm package-lock.json; ./flotilla build");

  assert.match(output, /\nflotilla: .*package-lock.json is missing or does not match package.json/);
});
