// The items of --cors and --host-whitelist, as people type them.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { readPageLists } from "#core/etcd/flags/page_lists.ts";

function read(flag, text) {
  const lists = readPageLists((asked) => asked === flag ? text.split(",") : []);
  const items = flag === "cors" ? lists.corsOrigins : lists.hostWhitelist;
  return {
    items: items.join(),
    remedy: lists.pageListMistakes.map(({ text }) => text.split("; ").at(-1)).join(),
  };
}

Deno.test("capitals, a final slash and a default port make no difference", () => {
  for (
    const [flag, typed, items] of [
      [
        "cors",
        "LOCAL,HTTPS://Pages.Example:443/,http://a.example:80",
        "local,https://pages.example,http://a.example",
      ],
      ["cors", "http://a.example:443,http://[::1]:8080/,*", "http://a.example:443,http://[::1]:8080,*"],
      ["cors", "https://例子.example", "https://xn--fsqu00a.example"],
      ["cors", "chrome-extension://abc/,null,file://", "chrome-extension://abc,null,file://"],
      ["host-whitelist", "Local,Etcd.Example/,a:80,b:443,c_1:2379,d.", "local,etcd.example,a,b,c_1,d."],
      ["host-whitelist", "::1,[FE80::1]:80,10.0.0.1", "::1,fe80::1,10.0.0.1"],
    ]
  ) assert.deepEqual(read(flag, typed), { items, remedy: "" });
});

Deno.test("an item that can never match admits nothing, and its mistake names what to type", () => {
  const inFull = "list each in full, with commas between them";
  for (
    const [flag, typed, items, remedy] of [
      ["cors", "local,https://pages.example/tool/", "local", "type --cors local,https://pages.example"],
      ["cors", "pages.example", "", "type --cors https://pages.example"],
      ["cors", "localhost:5173", "", "type --cors http://localhost:5173"],
      ["cors", "https://a.example/#top", "", "type --cors https://a.example"],
      ["cors", "https://*.example.org", "", inFull],
      ["cors", "https://a.example https://b.example", "", inFull],
      ["host-whitelist", "local,http://a.example", "local", "type --host-whitelist local,a.example"],
      // An empty list would admit every host.
      ["host-whitelist", "a.example:8080", "none.invalid", "type --host-whitelist a.example"],
      ...["*.example.org", ".example.org", "10.0.0.0/8", "a;b", "a，b"]
        .map((typed) => ["host-whitelist", typed, "none.invalid", inFull]),
    ]
  ) assert.deepEqual(read(flag, typed), { items, remedy }, typed);
});

Deno.test("whatever is typed, the items and the advised list are accepted unchanged", () => {
  const prng = new Prng(1);
  const pieces = [
    "http://",
    "HTTPS://",
    "x://",
    "A",
    "b.c",
    "例",
    "1",
    "[::1]",
    ...":/.*@#?% \\",
    ":80",
    ":443",
  ];
  for (let round = 0; round < 5_000; round++) {
    const flag = prng.pick(["cors", "host-whitelist"]);
    const typed = Array.from({ length: 1 + prng.below(5) }, () => prng.pick(pieces)).join("");

    const { items, remedy } = read(flag, typed);

    const advised = /^type \S+ '?(?<list>[^']+)/.exec(remedy)?.groups.list ?? items;
    if (advised !== "") assert.deepEqual(read(flag, advised), { items: advised, remedy: "" }, typed);
  }
});
