import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { isOwnHost } from "#workers/routes/own_host.js";
import { routes } from "#workers/routes/admit.js";
import { publicGitUrl } from "#workers/command/site/page_head.js";
import { HOST, listen } from "#workers/command/site/serve.js";
import { readSite } from "#workers/command/site/site_files.js";
import { siteServer } from "#workers/command/site/site_server.js";
import { assertServesOnlyTheSite, rawRequest } from "./site_requests.ts";

function siteTest(name: string, body: (url: string) => Promise<void>) {
  Deno.test({ name, sanitizeOps: false, sanitizeResources: false }, async () => {
    const top = Deno.makeTempDirSync();
    for (const folder of ["site/assets", "site/术语", "site-old"]) {
      Deno.mkdirSync(`${top}/${folder}`, { recursive: true });
    }
    for (
      const file of ["site/index.html", "site/embed.js", "site/术语/index.html", "site-old/a.txt", "a.txt"]
    ) {
      Deno.writeTextFileSync(`${top}/${file}`, `</head>${file}`);
    }
    // Windows lets any user create a junction, but not a link to a file.
    if (Deno.build.os !== "windows") Deno.symlinkSync(`${top}/a.txt`, `${top}/site/link.txt`);
    Deno.symlinkSync(top, `${top}/site/up`, { type: "junction" });
    const server = siteServer(readSite(`${top}/site`), {
      command: "'/a \"b\"/$&/flotilla'",
      routes: routes([["extra", "/extra", "POST", "own", "cors"]]),
      handle: (name, _, response) => response.end(name),
    });
    try {
      await body(await listen(server, 0, HOST));
    } finally {
      server.close();
      Deno.removeSync(top, { recursive: true });
    }
  });
}

siteTest("no spelling of a path, and no symbolic link, leads out of the site", async (url) => {
  await assertServesOnlyTheSite(url, ["../a.txt", "../site-old/a.txt", "link.txt", "up/a.txt"]);
});

siteTest("a folder redirects to its page, which is found whatever the query", async (url) => {
  const folder = encodeURIComponent("术语");

  assert.equal((await rawRequest(url, `/${folder}`)).header("location"), `./${folder}/`);
  assert.match((await rawRequest(url, `/${folder}/?lang=zh`)).text, /site\/术语\/index\.html$/);
  assert.equal((await rawRequest(url, "/%E6")).status, 400);
  assert.equal((await rawRequest(url, "/", { method: "PUT" })).status, 405);
});

siteTest("the page is told the command that runs Flotilla here, as text", async (url) => {
  const tag = `<meta name="flotilla-command" content="'/a &#34;b&#34;/$&#38;/flotilla'"></head>`;

  for (const path of ["", "index.html"]) {
    assert.equal(await (await fetch(url + path)).text(), `${tag}site/index.html`);
  }
});

Deno.test("after a restart, a browser's copy of a file is valid only if the content is the same", async () => {
  const answerOf = async (content: string, headers: Record<string, string>) => {
    const server = siteServer(new Map([["/embed.js", Buffer.from(content)]]));
    const response = await fetch(`${await listen(server, 0, HOST)}embed.js`, { headers });
    const text = await response.text();
    await new Promise((resolve) => server.close(resolve).closeAllConnections());
    return { status: response.status, text, tag: response.headers.get("etag")! };
  };
  const { tag } = await answerOf("one", {});

  assert.equal((await answerOf("one", { "if-none-match": tag })).status, 304);
  assert.equal((await answerOf("two", { "if-none-match": tag })).text, "two");
});

Deno.test("a published Git URL has no credentials, and is one that Git can clone", () => {
  for (
    const typed of [
      "https://ann:token@example.org/a.git",
      "HTTPS://token@Example.org/a.git/?private_token=x#y",
    ]
  ) {
    assert.equal(publicGitUrl(typed), "https://example.org/a.git");
  }
  assert.equal(publicGitUrl("file:///srv/my repo"), "file:///srv/my%20repo");
  for (
    const typed of [
      "javascript:alert(1)",
      "git@example.org:a.git",
      "ssh://ann:token@example.org/a",
      "https://example.org",
      "",
    ]
  ) {
    assert.throws(
      () => publicGitUrl(typed),
      ({ message }) => /^--source takes/.test(message) && !/token/.test(message),
    );
  }
});

siteTest("a command's own route takes only its method, and only our Host", async (url) => {
  assert.match((await rawRequest(url, "/extra", { method: "POST" })).text, /extra$/);
  assert.equal((await rawRequest(url, "/extra")).status, 404);
  assert.equal((await rawRequest(url, "/extra", { method: "POST", host: "rebound.example" })).status, 403);
});

Deno.test("a Host is ours if no stranger's page can be loaded from it, or if the user named it", () => {
  const accepted = (listenHost: string) =>
    [
      ...["127.0.0.1:80", "[::1]:80", "192.168.1.7", "LocalHost.:80", "a.localhost"],
      ...["laptop:80", "laptop.local:80", "lab.example.org:80"],
      ...["localhost.example", "127.0.0.1.example", "localhost@example.org", "", undefined],
    ].filter((header) => isOwnHost(header, listenHost));
  const always = ["127.0.0.1:80", "[::1]:80", "192.168.1.7", "LocalHost.:80", "a.localhost"];

  assert.deepEqual(accepted("127.0.0.1"), always);
  assert.deepEqual(accepted("0.0.0.0"), [...always, "laptop:80", "laptop.local:80"]);
  assert.deepEqual(accepted("Lab.example.org"), [
    ...always,
    "laptop:80",
    "laptop.local:80",
    "lab.example.org:80",
  ]);
});
