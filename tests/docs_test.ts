// Checks that what the documentation names exists: its links, anchors, files, tasks and the scenario that it shows.

import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { readCourse } from "../lessons/course.ts";
import { playScenario } from "#core/teaching/lessons/mod.ts";
import { DENO_VERSION } from "#workers/command/install/runtimes.js";
import { SOURCES } from "./support/source_files.ts";

const ROOT = new URL("../", import.meta.url);

async function pages(): Promise<readonly { readonly path: string; readonly text: string }[]> {
  const found: string[] = [];
  for (const folder of [".", "docs", "docs/extras"]) {
    for await (const { name } of Deno.readDir(new URL(folder, ROOT))) {
      if (name.endsWith(".md")) found.push(folder === "." ? name : `${folder}/${name}`);
    }
  }
  for (const folder of ["core", "workers", "web", "extras", "tests"]) {
    const paths = readdirSync(new URL(folder, ROOT), { recursive: true, encoding: "utf8" });
    // Those in content/ are full of examples, or belong to starter projects.
    const own = paths.filter((path) => path.endsWith("README.md") && !/content|out\b/.test(path));
    found.push(...own.map((path) => `${folder}/${path.replaceAll("\\", "/")}`));
  }
  return await Promise.all(
    found.map(async (path) => ({ path, text: await Deno.readTextFile(new URL(path, ROOT)) })),
  );
}

async function exists(url: URL): Promise<boolean> {
  return await Deno.stat(url).then(() => true, () => false);
}

Deno.test("every link, file and task that the documentation names exists", async () => {
  const { tasks } = JSON.parse(await Deno.readTextFile(new URL("deno.json", ROOT)));
  const missing: string[] = [];
  let count = 0;
  for (const { path, text } of await pages()) {
    const links = [...text.matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(([, link]) =>
      new URL(link!, new URL(path, ROOT))
    );
    const files = [
      ...text.matchAll(/`((?:core|extras|web|workers|tests|lessons|examples|bin|offline)\/[\w./-]*\w)\/?`/g),
    ]
      .map(([, file]) =>
        new URL(
          file!,
          path.startsWith("extras/") && existsSync(new URL(file!, new URL(path, ROOT)))
            ? new URL(path, ROOT)
            : ROOT,
        )
      );
    for (const url of [...links, ...files]) {
      count += 1;
      if (!await exists(url) && !await exists(new URL(`${url.href}.ts`))) {
        missing.push(`${path}: ${url.pathname}`);
      }
    }
    for (const [, task] of text.matchAll(/(?:deno task|\.\/flotilla) ([a-z][a-z-]*)/g)) {
      count += 1;
      if (!(task! in tasks)) missing.push(`${path}: ./flotilla ${task}`);
    }
  }

  assert.deepEqual(missing, []);
  assert.ok(count > 60, `only ${count} names were found: is the reading right?`);
});

/** These guides run their commands outside the clone, and explain how to put `flotilla` on the PATH. */
const GUIDES_OUTSIDE_THE_CLONE = ["check", "course", "go-lab", "logs"].map((name) =>
  `docs/extras/${name}.md`
);
/** `flotilla ctl …` at the start of a line, of inline code or of a nested command, but not `./flotilla ctl …`. */
const BARE_COMMAND = /(?<![\w./\\-])(?<!npx )flotilla [-a-z[].*/g;

Deno.test("the guides' commands work in a clone, unless the guide says how to get them onto the PATH", async () => {
  const guides = (await pages()).filter(({ path }) => path.startsWith("docs/"));
  const inClone = guides.filter(({ path }) => !GUIDES_OUTSIDE_THE_CLONE.includes(path));
  const outside = guides.filter(({ path }) => GUIDES_OUTSIDE_THE_CLONE.includes(path));

  const bare = inClone.flatMap(({ path, text }) =>
    [...text.matchAll(BARE_COMMAND)].map(([command]) => `${path}: ${command}`)
  );
  const unexplained = outside.filter(({ text }) => !text.includes("README.md#install"));

  assert.deepEqual(bare, [], "write ./flotilla");
  assert.deepEqual(unexplained.map(({ path }) => path), []);
});

/** The anchors of the page's headings, as GitHub derives them. */
function anchorsOf(url: URL): string[] {
  const prose = Deno.readTextFileSync(url).replace(/^```[^]*?^```/gm, "");
  return [...prose.matchAll(/^#+ (.*)/gm)].map(([, heading]) =>
    heading.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-")
  );
}

function hasAnchor(url: URL): boolean {
  return anchorsOf(url).includes(decodeURIComponent(url.hash.slice(1)));
}

Deno.test("every link to a section finds its heading", async () => {
  const links = (await pages()).flatMap(({ path, text }) =>
    [...text.matchAll(/\]\(((?:[\w./-]+\.md)?#[^)]+)\)/g)].map(([, link]) => ({ path, link }))
  );

  assert.deepEqual(links.filter(({ path, link }) => !hasAnchor(new URL(link, new URL(path, ROOT)))), []);
  assert.ok(links.length > 100);
});

const REFERENCE = new URL("docs/reference.md", ROOT);

Deno.test("no heading of the reference takes the anchor of a later one", () => {
  const anchors = anchorsOf(REFERENCE);

  assert.deepEqual(anchors.filter((anchor, at) => anchors.indexOf(anchor) !== at), []);
});

Deno.test("the reference has its rules first, and ends with the help of the commands and of ctl's subcommands", () => {
  const text = Deno.readTextFileSync(REFERENCE);

  const sections = text.match(/(?<=^## ).*/gm)!;
  const ctlGet = /^### ctl get\n[^#]*/m.exec(text)?.[0] ?? "";

  assert.deepEqual(sections.slice(-2), ["Commands", "ctl's subcommands"]);
  assert.match(ctlGet, /--prefix/);
  assert.doesNotMatch(ctlGet, /--endpoints/);
});

Deno.test("the manual lists the lessons of the path as the course has them", () => {
  const path = readCourse().lessons.slice(0, 8);
  for (const [language, page] of [["en", "docs/lessons.md"], ["zh", "docs/lessons.zh.md"]]) {
    const rows = Deno.readTextFileSync(new URL(page, ROOT)).replace(/ +/g, " ").match(/^\| \d .*/gm);

    assert.deepEqual(
      rows,
      path.map(({ slug, minutes, texts }, at) =>
        `| ${at + 1} | ${texts[language].question} | ${minutes} | \`#/learn/${slug.slice(3)}\` |`
      ),
    );
  }
});

Deno.test("the scenario in the documentation can be played", async () => {
  const text = await Deno.readTextFile(new URL("docs/simulator.md", ROOT));
  const scenario = /## Scenario files\n\n```\n([^`]+)```/.exec(text)?.[1];

  const steps = playScenario(scenario!.trim().split("\n").map((line) => `${line}\n----\n`).join("\n"));

  assert.equal(steps.length, 7);
  assert.deepEqual(steps.filter(({ actual }) => /error|nobody|no answer/.test(actual)), []);
});

Deno.test("every command and dependency names the version of Deno that runtimes.js pins", async () => {
  const workflows = [...Deno.readDirSync(new URL(".github/workflows", ROOT))].map(({ name }) =>
    `.github/workflows/${name}`
  );
  const others = ["package.json", "lessons/real-thing/en.md", "lessons/real-thing/zh.md", ...workflows]
    .map((path) => ({ path, text: Deno.readTextFileSync(new URL(path, ROOT)) }));

  const named = [...await pages(), ...others, ...SOURCES].flatMap(({ path, text }) =>
    [...text.matchAll(/(?:deno@|"@deno\/[\w-]+": "|deno-version: "?v?)(\d[\d.]*\d)/g)].map(([, version]) => ({
      path,
      version,
    }))
  );

  assert.deepEqual(named.filter(({ version }) => version !== DENO_VERSION), []);
  assert.ok(named.length >= 6);
});
