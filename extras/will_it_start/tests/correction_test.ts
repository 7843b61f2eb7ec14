// Tests that a correction has evidence in the paste, and leaves no member less reachable or more exposed.

import assert from "node:assert/strict";
import { checkPaste } from "../core/check.ts";
import { correctionOf, isComplete } from "../core/correction/correction.ts";
import { isHarmless } from "../core/correction/harm.ts";
import { isUndecided } from "../core/correction/disputes.ts";
import { markedLines } from "../core/marks.ts";
import { CASES } from "./cases.ts";
import { correctMembers, generatedPaste, WRITERS } from "./generated.ts";
import { machinesOf, STYLES } from "./styles.ts";

const FILES = WRITERS.environment(correctMembers("environment", 3));
const correct = (text: string) => correctionOf(text, checkPaste(text));
const countOf = (pattern: RegExp, text: string) => text.match(pattern)?.length ?? 0;

Deno.test("no correction brings in localhost, a wildcard, or a host that the paste lacks", () => {
  let correctedCount = 0;
  for (let seed = 0; seed < 120; seed++) {
    const { text } = generatedPaste(seed);
    const correction = correct(text);
    if (correction === null) continue;
    correctedCount += 1;

    const widest = /localhost|0\.0\.0\.0/g;
    assert.ok(countOf(widest, correction.text) <= countOf(widest, text), `seed ${seed}`);
    for (const [host] of correction.text.matchAll(/(?<=\/\/)[\w.]+/g)) {
      assert.ok(text.includes(host), `seed ${seed}`);
    }
  }
  assert.ok(correctedCount > 30);
});

Deno.test("a first server without a name or a list keeps its address", () => {
  const { text } = CASES.find(({ file }) => file.includes("first-server"))!;

  const added = correct(text)!.text.split("\n").filter((line) => !text.includes(line));

  assert.deepEqual(added, ["  --initial-cluster default=http://10.31.10.21:2380 \\"]);
});

Deno.test("a host name to listen on becomes the member's own address, which is announced, or nothing is offered", () => {
  const named = FILES.replace('LISTEN_CLIENT_URLS="http://10.7.0.12', 'LISTEN_CLIENT_URLS="http://kv1');

  const correction = correct(named)!;

  assert.deepEqual([correction.text, correction.newListeners], [FILES, ["http://10.7.0.12:2379"]]);
  assert.equal(correct(named.replaceAll("10.7.0.1", "kv")), null);
});

Deno.test("a wrong peer listener is replaced by the member's own address, and several are kept", () => {
  const listening = (urls: string) => FILES.replace(/(?<=LISTEN_PEER_URLS=")http:..10.7.0.12:2380/, urls);
  const several = "http://127.0.0.1:2380,http://127.0.0.1:7001";

  assert.equal(correct(listening("http://127.0.0.1:2380"))?.text, FILES);
  assert.equal(correct(listening(several))?.text, listening(`${several},http://10.7.0.12:2380`));
});

Deno.test("a value is proposed only if most files agree on it", () => {
  const two = WRITERS.environment(correctMembers("environment", 2));

  assert.equal(correct(FILES.replace("trial", "other"))?.text, FILES);
  assert.equal(correct(FILES.replace('INTERVAL="50"', 'INTERVAL="500"'))?.text, FILES);
  assert.equal(correct(two.replace("trial", "other")), null);
  assert.equal(correct(FILES.replaceAll('INTERVAL="50"', 'INTERVAL="500"')), null);
});

Deno.test("a single file with another member's URL gets its own URL back, not the other's name", () => {
  const file = FILES.split("# machine 1")[0]!;

  const text = file.replace('ADVERTISE_PEER_URLS="http://10.7.0.11', 'ADVERTISE_PEER_URLS="http://10.7.0.12');

  assert.equal(correct(text)?.text, file);
});

Deno.test("a change is harmful if a healthy member gets another cluster, or an address becomes loopback", () => {
  const broken = FILES.replace("trial", "other");
  const isHarmlessAs = (after: string) => isHarmless(checkPaste(broken), checkPaste(after));

  assert.ok(isHarmlessAs(FILES));
  assert.ok(!isHarmlessAs(FILES.replaceAll("trial", "other")));
  assert.ok(
    !isHarmlessAs(
      FILES.replace('ADVERTISE_CLIENT_URLS="http://10.7.0.11', 'ADVERTISE_CLIENT_URLS="http://localhost'),
    ),
  );
});

Deno.test("where only one list is right, the others are marked", () => {
  const text = FILES.replace("kv2=http://10.7.0.13", "kv2=http://10.7.0.31").replace(
    "kv2=http://10.7.0.13",
    "kv2=http://10.7.0.31",
  );

  const marked = markedLines(text, checkPaste(text)).map((line) => text.split("\n")[line - 1]!);

  assert.deepEqual(marked.map((line) => line.includes("10.7.0.31")), [true, true]);
});

Deno.test("an entry is corrected in every list, whatever their order, and also if it is no URL", () => {
  const valid = FILES.replace(/(?<=CLUSTER=")([^,]*),([^"]*)/, "$2,$1");

  for (
    const typo of [
      "http://10.7.0.31:2380",
      "https://10.7.0.13:2380",
      "http://10.7.0.13",
      "http://10.7.013:2380",
    ]
  ) {
    assert.equal(correct(valid.replaceAll("kv2=http://10.7.0.13:2380", `kv2=${typo}`))?.text, valid, typo);
  }
});

Deno.test("if either address could be the typo, neither is changed", () => {
  const inVariables = STYLES["host variables"].write(machinesOf("irregular", 3));
  const texts = [
    inVariables.replace("HOST_3=192.168.4.9", "HOST_3=192.168.4.90"),
    inVariables.replace("THIS_IP=192.168.4.9", "THIS_IP=192.168.4.90"),
    // The member repeats its address, but the list's continues the series.
    FILES.replace(/(?<!=http:..)10.7.0.13/g, "10.7.0.31"),
  ];

  for (const text of texts) {
    const check = checkPaste(text);

    assert.equal(correctionOf(text, check), null);
    assert.ok(isUndecided(check.culprits[0]!, check));
  }
});

Deno.test("if either name could be the typo, the correction says so, and is not complete", () => {
  const text = STYLES.continued.write(machinesOf("irregular", 3)).replace("--name auk", "--name awk");

  const correction = correct(text)!;

  assert.equal(correction.evidence, "eitherName");
  assert.ok(!isComplete(correction, checkPaste(correction.text)));
});

Deno.test("a host name that may be an alias of the advertised address is no fault", () => {
  const check = checkPaste(FILES.replace(/(kv\d)=http:..[\d.]+/g, "$1=http://$1.test"));

  assert.deepEqual([check.doubt?.kind, check.culprits], ["resolve", []]);
});

Deno.test("a variable is never replaced by a literal", () => {
  const script = STYLES["shared variables"].write(machinesOf("consecutive", 3));

  // The token comes from a variable that the name needs as it is.
  const text = `ME=infra0\n${
    script.replace("--name infra0", "--name $ME").replace("token ${TOKEN}", "token x-$ME")
  }`;

  assert.equal(checkPaste(text).culprits[0]!.fault!.kind, "token");
  assert.doesNotMatch(correct(text)?.text ?? "", /token trial/);
});

Deno.test("a published client port is no evidence for a list that has it", () => {
  const compose = STYLES.compose.write(machinesOf("host names", 3));
  const valid = compose.replace("    command:", "    ports: [2379:2379]\n$&");

  assert.equal(
    correct(
      valid.replaceAll("infra0=http://node0.example.test:2380", "infra0=http://node0.example.test:2379"),
    )?.text,
    valid,
  );
});

Deno.test("a name that is spelt like another member's is preferred, on either side", () => {
  const valid = FILES.replaceAll("kv0", "master");

  assert.equal(correct(valid.replaceAll("kv2=", "vk2="))?.text, valid);
  assert.equal(correct(valid.replace('"kv2"', '"vk2"'))?.text, valid);
});
