// A shared link opens the same run after what Markdown, mail programs and sentences do to it.

import assert from "node:assert/strict";
import { hashOf, parseHash } from "#web/addresses/place.ts";
import { readRunQuery } from "#workers/share/run_link.ts";

const LINKS = [
  "tests/player/format_12/link_undo.txt",
  "tests/core/cluster/timeline/format_1/link_of_actions.txt",
  "tests/core/cluster/timeline/format_4/link_nine_members.txt",
].map((path) => Deno.readTextFileSync(path).trim()).concat("#/run?s=7c1f&n=5");

const JOURNEYS: Readonly<Record<string, (hash: string) => string>> = {
  "a full stop": (hash) => `${hash}.`,
  "a bracket and a comma": (hash) => `${hash}),`,
  "a Chinese sentence": (hash) => `${hash}。请看第2次选举`,
  "Chinese without punctuation": (hash) => `${hash}请看`,
  "an encoded query": (hash) => hash.replace(/(?<=\?).*/, encodeURIComponent),
  "an encoded fragment": (hash) => `#${encodeURIComponent(hash.slice(1))}`,
  "HTML": (hash) => hash.replaceAll("&", "&amp;"),
};

/** A browser encodes what is not ASCII. */
const opened = (hash: string) => readRunQuery(parseHash(new URL(hash, "http://site.test/").hash).query);

for (const [name, journey] of Object.entries(JOURNEYS)) {
  Deno.test(`a link opens the same run after ${name}`, async () => {
    for (const link of LINKS) {
      const sent = await opened(link);

      assert.equal(sent.kind, "run");
      assert.deepEqual(await opened(journey(link)), sent, link.slice(0, 40));
    }
  });
}

Deno.test("no link ends in a character that Markdown leaves out", () => {
  for (const value of ["AB_", "AB__", "a.", "a*", "a~", "a!"]) {
    const hash = hashOf("run", new URLSearchParams({ j: value })).replace(/[?!.,:*_~]+$/, "");

    assert.equal(parseHash(hash).query.get("j"), value);
  }
});

Deno.test("a link that was cut short is still reported", async () => {
  assert.equal((await opened(`${LINKS[0].slice(0, -40)}.`)).kind, "broken");
});
