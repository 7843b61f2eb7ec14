// Tests "Will it start?" on each form of paste, and on what it must refuse to judge.

import assert from "node:assert/strict";
import { planSetup, type SetupForm, TUTORIALS } from "#core/etcd/setup/mod.ts";
import { SETUP_RELEASES } from "#core/etcd/setup/form.ts";
import { reviewOf } from "#core/etcd/setup/production/review.ts";
import { checkPaste } from "../core/check.ts";
import { correctionOf } from "../core/correction/correction.ts";
import { encrypted, resized } from "#web/pages/setup/form.ts";
import { checkedText, kindsOf, startsMembers } from "#web/pages/setup/output.ts";
import { checkEn } from "../web/en.ts";
import { reasonOf, verdictOf } from "../web/verdict.ts";
import { summaryOf } from "./cases.ts";
import { correctMembers, type Form, FORMS, WRITERS } from "./generated.ts";

const correct = (form: Form, count = 3) => WRITERS[form](correctMembers(form, count));

Deno.test("curly quotes are a fault only where etcd trips on them, and the correction straightens them", () => {
  const text = correct("shell").replace("--name kv1", "--name “kv1”");

  assert.equal(summaryOf(text), "partly nameNotListed");
  assert.equal(
    correctionOf(text, checkPaste(text))?.text,
    correct("shell").replace("--name kv1", '--name "kv1"'),
  );
  assert.equal(summaryOf(correct("shell").replaceAll("trial", "“trial”")), "forms");
});

Deno.test("a repeated name, a wrong separator, a spaced = and a port out of range are named", () => {
  const valid = correct("shell").replace(/PEERS="(.*)"\n([^]*?)"\$PEERS"/g, "$2$1");
  const joined = valid.replace("--name kv1", "--name=kv1");
  const slips: readonly (readonly [text: string, said: RegExp, corrected?: string])[] = [
    [valid.replace("--name kv2", "--name kv1"), /third member fails.*member is named `kv1`/, valid],
    [valid.replaceAll("kv2", "kv1"), /More than one member is named `kv1`/],
    [valid.replaceAll(",kv", ";kv"), /ends the command at `;`/, valid],
    [valid.replaceAll(",kv", "&kv"), /ends the command at `&`/, valid],
    [valid.replaceAll(",kv", " kv"), /where it expects a flag/, valid],
    [valid.replace("--name kv1", "--name = kv1"), /kv1 fails to start.*spaces around `=`/, joined],
    [valid.replace("--name kv1", "--name= kv1"), /the second member fails to start/, joined],
    [valid.replace("kv1=", "kv1 = "), /spaces around `=`/, valid],
    // etcd 3.4.23 and 3.5.30 exit if they must listen on such a port, and start if they only advertise it.
    [valid.replaceAll(":2379", ":222379"), /^No: .*the highest port is 65535/],
    [valid.replace(/(advertise-client-urls \S+):2379/, "$1:65536"), /^Cannot tell: .*port above 65535/],
    [valid.replaceAll(":2379", ":65535"), /^Yes/],
    ["etcd --advertise-client-urls http://localhost:2379; URL=http://localhost:2379 ./app", /^Yes[^;]*$/],
  ];

  for (const [text, said, corrected] of slips) {
    const check = checkPaste(text);
    assert.match(`${verdictOf(check, checkEn)} ${reasonOf(check, checkEn)}`, said);
    // A correction cures the earliest kind of fault, and the first member of a cut list only has a warning.
    const once = correctionOf(text, check)?.text;
    assert.equal(once && (correctionOf(once, checkPaste(once))?.text ?? once), corrected, `${said}`);
  }
});

Deno.test("everything that the generator writes is judged to start", () => {
  const { tenNet } = TUTORIALS,
    named = tenNet.machines.map(({ name }) => (
      { name, peerUrl: `http://${name}.example.com:2380`, clientUrl: `http://${name}.example.com:2379` }
    ));
  const forms: SetupForm[] = [
    ...Object.values(TUTORIALS),
    ...[1, 2, 9].map((size) => resized(tenNet, size)),
    ...SETUP_RELEASES.map((release) => ({ ...encrypted(tenNet, true), release })),
    { ...tenNet, program: "flotilla", timeouts: { heartbeatMs: 200, electionMs: 2000 }, snapshotCount: 5000 },
    { ...tenNet, token: "it's 100% $mine", dataDir: "/srv/my etcd", machines: named },
    { ...tenNet, release: "3.5", method: "discovery", discoveryUrl: "https://discovery.example.com/abc" },
    { ...tenNet, method: "dns", domain: "example.com", machines: named },
  ];
  for (const form of forms) {
    const review = reviewOf(form, "en"), files = review.kind === "files" ? review.files : [];
    const production = files.filter(({ path }) => /\/etcd\.(env|service)$/.test(path)).map(({ path, text }) =>
      `# ${path}\n${text}`
    );
    const texts = kindsOf(planSetup(form)).filter(startsMembers).map((kind) =>
      checkedText(planSetup(form), kind, form)
    );

    for (const text of [...texts, ...production.length > 0 ? [production.join("\n")] : []]) {
      const { outcome, members, doubt } = checkPaste(text, form.release);
      assert.deepEqual(
        [outcome, members.length],
        ["forms", form.machines.length],
        `${JSON.stringify(doubt)}\n${text}`,
      );
    }
  }
});

Deno.test("a Procfile with the addresses of several machines is neither written nor said to start", () => {
  const plan = planSetup(TUTORIALS.tenNet);
  const text = plan.machines.map(({ name, command }) => `${name}: ${command.replaceAll("\\\n", "")}\n`).join(
    "",
  );

  assert.ok(!kindsOf(plan).includes("procfile"));
  assert.equal(summaryOf(text), "unknown machines");
});

Deno.test("etcd does not take localhost for 127.0.0.1 when it looks for its own entry", () => {
  const text = correct("procfile").replace("--initial-advertise-peer-urls http://127.0.0.1:2380", "");

  assert.equal(summaryOf(text), "partly urlNotListed");
});

Deno.test("nine correct members form a cluster in every form", () => {
  for (const form of FORMS) {
    assert.equal(summaryOf(correct(form, 9)), "forms", form);
  }
});

Deno.test("the release comes from the reader, or else from the text", () => {
  const text = correct("shell").replaceAll("--name", "--debug --name");

  assert.equal(summaryOf(text), "none unknownFlag");
  assert.equal(summaryOf(`We run etcd v3.4.23.\n${text}`), "forms");
  assert.equal(summaryOf(text, "3.4"), "forms");
  assert.equal(summaryOf(text, "3.6"), "unknown setting");
  assert.equal(summaryOf(`etcd Version: 3.2.26\n${text}`), "unknown release");
});

Deno.test("what could change the verdict and is not understood gives no verdict", () => {
  const shell = correct("shell"), compose = correct("compose");
  const pastes: [string, string][] = [
    ["nothing", "Hello, world"],
    ["nothing", "# etcd\n\netcd"],
    ["defaultRoute", "etcd --listen-peer-urls http://0.0.0.0:2380"],
    ["syntax", correct("environment").replace("ETCD_DATA_DIR", "\u00a0$&")],
    ["variable", shell.replace("trial", "$TOKEN")],
    ["variable", shell.replace("kv0 ", "$(hostname) ")],
    ["variable", correct("unit").replace("kv0 ", "%H ")],
    ["template", shell.replace("kv0 ", "{{ name }} ")],
    ["placeholder", shell.replace("kv0 ", "<your name> ")],
    ["missing", shell.split("# machine 2")[0]!],
    ["twice", shell + shell.split("# machine 2")[1]],
    ["command", `${shell}\nsed -i s/trial/other/ start.sh`],
    ["unread", `if [ -d data ]; then\n${shell}\nfi`],
    ["outside", `${shell}\nOn the last one I also pass --listen-peer-urls http://127.0.0.1:2380`],
    ["placeholder", correct("environment").replace("ETCD_DATA_DIR", "...\nETCD_DATA_DIR")],
    ["outside", correct("yaml").replace(/(?=listen-client)/g, "And for clients:\n")],
    ["boundary", correct("yaml", 1).replace("advertise-client", "And for clients:\n$&")],
    ["pairing", `${shell}\netcd --debug prints nothing more`],
    ["comment", correct("environment").replace("ETCD_INITIAL_CLUSTER_STATE", "export $&")],
    ["backslash", shell.replaceAll(" \\\n", "\n")],
    ["file", correct("environment").split("# machine")[0]!],
    ["file", "etcd --config-file /etc/etcd.yml"],
    ["pairing", correct("environment").replace(/EnvironmentFile.*\n/, "")],
    ["comment", correct("environment").replace(/^[^#]*/, "").replace('"kv0"', "kv0 # first")],
    ["image", compose.replaceAll("images.test", "bitnami")],
    ["image", compose.replaceAll("test/etcd", "test/database").replace(/.*--advertise-client.*\n/g, "")],
    ["setting", compose.replace("    image", "    extra_hosts: [a]\n    image")],
    ["setting", shell.replace("--name", "--force-new-cluster --name")],
    ["resolve", shell.replaceAll("kv0=http://10.7.0.11", "kv0=http://first.test")],
    ["address", `These are the public IP addresses.\n${shell}`],
    ["timing", shell.replace(/(listen-peer-urls http:..)10.7.0.1[12]/g, "$1127.0.0.1")],
    ["join", `# After member add\n${shell.replace(/new(?![^]*new)/, "existing")}`],
    ["discovery", shell.replaceAll('--initial-cluster "$PEERS"', "--discovery-srv example.com")],
  ];

  for (const [kind, text] of pastes) assert.equal(summaryOf(text), `unknown ${kind}`, text);
});

Deno.test("loops, here-documents, shells inside units and Docker's networks are followed", () => {
  const list = "m1=http://m1:2380,m2=http://m2:2380";
  const loop = (
    network: string,
  ) => `for i in 1 2; do\n  docker run -d ${network} --name m$i images.test/etcd etcd --name m$i --initial-cluster ${list} \\
    --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://m$i:2380\ndone`;
  const written = correct("yaml").replace(
    /# machine (\d)\n([^#]*)/g,
    "cat > /etc/etcd.yml <<EOF\n$2EOF\netcd --config-file /etc/etcd.yml\n",
  );

  assert.equal(summaryOf(loop("--net kv")), "forms");
  assert.equal(summaryOf(loop("")), "none noRoute");
  assert.equal(summaryOf(written), "forms");
  assert.equal(summaryOf(correct("shell").replace(/^(?=etcd|PEERS)/gm, "# ")), "forms");
  assert.equal(
    summaryOf(correct("environment").replace("/usr/bin/etcd", `/bin/sh -c "GOMAXPROCS=$(nproc) etcd"`)),
    "forms",
  );
  assert.equal(
    summaryOf(correct("environment").replace("/usr/bin/etcd", `/bin/sh -c "etcd --name \${ETCD_NAME}"`)),
    "none setTwice",
  );
  assert.equal(summaryOf(correct("procfile").replace("data1", "data0")), "partly sharedData");
});

Deno.test("a text beyond a limit is refused, and the limit is named", () => {
  const pastes: [string, string][] = [
    ["characters", "etcd\n".repeat(30_000)],
    ["log", "x".repeat(10_000_001)],
    ["lines", "\n".repeat(5_000)],
    ["line", "x".repeat(5_000)],
    ["nesting", `services: ${"[".repeat(1_000)}`],
    ["nesting", `echo ${"$(".repeat(1_000)}`],
    ["aliases", `x-a: &a 1\nservices: [${"*a,".repeat(1_000)}]`],
    ["expansion", `A=aaaa\n${"A=$A$A\n".repeat(60)}`],
    ["expansion", `${"for i in {0..9}; do\n".repeat(12)}true\n${"done\n".repeat(12)}`],
    ["members", correct("shell", 10)],
  ];

  for (const [limit, text] of pastes) {
    const { kind, subject } = checkPaste(text).doubt!;
    assert.deepEqual([kind, subject], ["limit", limit]);
  }
});
