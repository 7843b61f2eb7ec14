// HTTP/2's header compression and frames, against the standard's own examples and against every way to cut a
// stream.

import assert from "node:assert/strict";
import { fromHex } from "#core/base/bytes.ts";
import {
  FLAG,
  frame,
  FrameSplitter,
  headerFrames,
  type Http2Frame,
  joinFrames,
  PAYLOAD_BYTES_MAX,
  TYPE,
} from "#workers/deno/http2/frames.ts";
import { HpackDecoder, hpackEncode } from "#workers/deno/http2/hpack.ts";
import { huffmanDecode } from "#workers/deno/http2/huffman.ts";
import type { Header } from "#workers/deno/http2/header_map.ts";

Deno.test("header blocks are decoded as in RFC 7541, appendix C.4: Huffman text and a growing table", () => {
  const decoder = new HpackDecoder();
  const blocks = [
    "828684418cf1e3c2e5f23a6ba0ab90f4ff",
    "828684be5886a8eb10649cbf",
    "828785bf408825a849e95ba97d7f8925a849e95bb8e8b4bf",
  ];

  const decoded = blocks.map((hex) => decoder.decode(fromHex(hex))!.map((header) => header.join(" ")));

  assert.deepEqual(decoded, [
    [":method GET", ":scheme http", ":path /", ":authority www.example.com"],
    [":method GET", ":scheme http", ":path /", ":authority www.example.com", "cache-control no-cache"],
    [
      ":method GET",
      ":scheme https",
      ":path /index.html",
      ":authority www.example.com",
      "custom-key custom-value",
    ],
  ]);
});

Deno.test("a header block decodes to what was encoded, whatever its length", () => {
  const headers: Header[] = [
    [":status", "200"],
    ["content-type", "application/grpc"],
    ["grpc-message", "x".repeat(20_000)],
    ["empty", ""],
  ];

  assert.deepEqual(new HpackDecoder().decode(hpackEncode(headers)), headers);
});

Deno.test("a block that repeats the last one means the same only while the table is unchanged", () => {
  const decoder = new HpackDecoder();
  const kept = (value: string) =>
    hpackEncode([["token", value]]).map((byte, at) => at === 0 ? byte | 0x40 : byte);
  const newest = fromHex("be"), secondNewest = fromHex("bf");
  const blocks = [
    kept("a"),
    newest,
    newest,
    kept("b"),
    newest,
    kept("b"),
    kept("b"),
    fromHex("c0"),
    secondNewest,
  ];

  assert.equal(blocks.map((block) => decoder.decodeToMap(block)!.get("token")).join(""), "aaabbbbbb");
  assert.equal(decoder.decodeToMap(fromHex("c1"))!.get("token"), "a");
});

Deno.test("the table drops its oldest headers when it is full", () => {
  const decoder = new HpackDecoder();
  const kept = (name: string) => {
    const literal = hpackEncode([[name, "v".repeat(1500)]]);
    // The same literal, but to be indexed: 01 instead of 0000 before the index.
    literal[0]! |= 0x40;
    return literal;
  };
  const newest = fromHex("be"), secondNewest = fromHex("bf"), thirdNewest = fromHex("c0");

  for (const name of ["a", "b", "c"]) decoder.decode(kept(name));

  assert.equal(decoder.decode(newest)![0]![0], "c");
  assert.equal(decoder.decode(secondNewest)![0]![0], "b");
  assert.equal(decoder.decode(thirdNewest), null);
});

Deno.test("malformed header blocks are rejected", () => {
  const malformed = {
    "index zero": "80",
    "an index beyond the tables": "ff00",
    "an integer without end": "ffffffffffffffff7f",
    "a string longer than the block": "0003616263",
    "a table larger than allowed": "3fe2ff03",
    "a table size behind a header": "8220",
    "Huffman padding of zeros": "008300000061",
  };

  for (const [what, hex] of Object.entries(malformed)) {
    assert.equal(new HpackDecoder().decode(fromHex(hex)), null, what);
  }
  assert.equal(huffmanDecode(fromHex("ffffffff")), null, "an EOS symbol inside a string");
});

Deno.test("a header block that is larger than a frame continues in further frames", () => {
  const block = new Uint8Array(2 * PAYLOAD_BYTES_MAX + 1).map((_, i) => i & 0xff);

  const frames = new FrameSplitter().take(joinFrames(headerFrames(FLAG.endStream, 7, block)))!;

  assert.deepEqual(frames.map(({ type, flags, streamId }) => [type, flags, streamId]), [
    [TYPE.headers, FLAG.endStream, 7],
    [TYPE.continuation, 0, 7],
    [TYPE.continuation, FLAG.endHeaders, 7],
  ]);
  assert.deepEqual(Uint8Array.from(frames.flatMap(({ payload }) => [...payload])), block);
});

Deno.test("the decoded frames are the same wherever the stream was cut", () => {
  const sent = [
    frame(1, 4, 1, fromHex("82")),
    frame(0, 1, 1, new Uint8Array(300).fill(5)),
    frame(6, 0, 0, new Uint8Array(8)),
  ];
  const stream = Uint8Array.from(sent.flatMap((bytes) => [...bytes]));
  const shape = ({ type, flags, streamId, payload }: Http2Frame) =>
    [type, flags, streamId, payload.length].join();

  for (let length = 1; length <= stream.length; length++) {
    const splitter = new FrameSplitter();
    const frames: Http2Frame[] = [];
    for (let at = 0; at < stream.length; at += length) {
      frames.push(...splitter.take(stream.subarray(at, at + length))!);
    }

    assert.deepEqual(frames.map(shape), ["1,4,1,1", "0,1,1,300", "6,0,0,8"]);
  }
  const oversized = frame(0, 0, 1, new Uint8Array(PAYLOAD_BYTES_MAX + 1));
  assert.equal(new FrameSplitter().take(oversized), null);
});
