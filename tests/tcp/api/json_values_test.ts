// Splits the bodies of the JSON gateway into values, wherever the network has cut them.

import assert from "node:assert/strict";
import { JsonValueSplitter } from "#workers/deno/api/json_values.ts";

const VALUES = [
  '{"key":"YQ==","value":""}',
  '{"a":[{"b":"}"},"]{"],"c":"\\""}',
  '{"a":"\\\\","b":{"c":"\\\\\\"}"}}',
  "[1,2,[]]",
  "{}",
];

Deno.test("a body is split into the same values wherever it is cut", () => {
  const body = VALUES.join(" \n") + ' {"incomplete":"\\';
  for (let length = 1; length <= body.length; length++) {
    const splitter = new JsonValueSplitter();
    const values: string[] = [];
    for (let at = 0; at < body.length; at += length) {
      for (const parts of splitter.push(body.slice(at, at + length))) values.push(parts.join(""));
    }

    assert.deepEqual(values.map((value) => value.trim()), VALUES, `cut every ${length} characters`);
    assert.equal(splitter.end().join("").trim(), '{"incomplete":"\\');
  }
});
