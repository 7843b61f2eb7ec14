// Tests the setup page's form, links and generated files without a browser.

import assert from "node:assert/strict";
import { planSetup, type SetupForm, TUTORIALS } from "#core/etcd/setup/mod.ts";
import { formToQuery, resized, tutorialOf } from "#web/pages/setup/form.ts";
import { filesOf, kindsOf, savedText, splitAtMatches, underlinedTexts } from "#web/pages/setup/output.ts";
import { stubGlobals } from "../support/stub_globals.ts";
import { mistakeIn } from "#web/addresses/address_form.ts";
import { addressForm, formFromQuery } from "#web/pages/setup/address_form.ts";

const setupPlace = (form) => ({ pageName: "setup", path: [], query: formToQuery(form) });

Deno.test("a form is restored completely from its address", () => {
  for (const form of Object.values(TUTORIALS)) assert.deepEqual(formFromQuery(formToQuery(form)), form);
  const odd: SetupForm = {
    ...TUTORIALS.local,
    program: "flotilla",
    method: "dns",
    token: "",
    domain: "example.com",
    release: "3.4",
    without: ["quota", "dashboard"],
    machines: [{ name: "my node", peerUrl: "", clientUrl: "&=#" }],
  };
  assert.deepEqual(formFromQuery(new URLSearchParams(formToQuery(odd).toString())), odd);

  assert.equal(mistakeIn(setupPlace(odd), addressForm(setupPlace(odd))), null);
  assert.equal(tutorialOf(TUTORIALS.virtual), "virtual");
  assert.equal(tutorialOf(odd), null);
});

Deno.test("added machines continue from the last one, by address or on one machine by port", () => {
  const nine = resized(TUTORIALS.tenNet, 9).machines;
  assert.deepEqual(nine.at(-1), {
    name: "etcd8",
    peerUrl: "http://10.0.1.18:2380",
    clientUrl: "http://10.0.1.18:2379",
  });
  const local = resized(TUTORIALS.local, 9);
  assert.equal(local.machines[5]!.peerUrl, "http://127.0.0.1:62380");
  assert.equal(local.machines[6]!.peerUrl, "http://127.0.0.1:12382");
  assert.deepEqual(planSetup(local).warnings.map(({ key }) => key), ["size.large", "host.all"]);
  const named = {
    ...TUTORIALS.tenNet,
    machines: [{ name: "a", peerUrl: "http://db1.example:2380", clientUrl: "" }],
  };
  assert.equal(resized(named, 2).machines[1]!.peerUrl, "http://db2.example:2380");
  assert.equal(resized(named, 2).machines[1]!.name, "a2");
  assert.equal(resized(TUTORIALS.tenNet, 0).machines.length, 1);
  const [first, second] = ["[fd00::9]", "[fd00::a]"].map((host, i) => ({
    name: `v${i}`,
    peerUrl: `http://${host}:2380`,
    clientUrl: `http://${host}:2379`,
  }));
  const short = { ...TUTORIALS.tenNet, machines: [first!] };
  assert.equal(resized(short, 2).machines[1]!.peerUrl, second!.peerUrl);
  assert.equal(
    resized({ ...short, machines: [first!, second!] }, 3).machines[2]!.clientUrl,
    "http://[fd00::b]:2379",
  );
});

Deno.test("the files of a chosen machine stay while its name is typed, and its IPv6 address can replace localhost", async () => {
  using _globals = stubGlobals({ $state: rune, $derived: rune });
  const { Setup } = await import("#web/pages/setup/setup.svelte.ts");
  const setup = new Setup();
  setup.machine = setup.form.machines[1]!.name;

  setup.changeMachine(1, { name: "db", peerUrl: "http://localhost:2380" });
  setup.useHost("db", "fd00::9");

  assert.equal(setup.machine, "db");
  assert.equal(setup.typed.machines[1]!.peerUrl, "http://[fd00::9]:2380");
});

// Outside a component, a rune is the value that it holds.
const rune = Object.assign(<T>(value: T) => value, {
  raw: <T>(value: T) => value,
  by: <T>(make: () => T) => make(),
});

Deno.test("files have names that a file system accepts, and a shell script has its first line", () => {
  const form: SetupForm = {
    ...TUTORIALS.tenNet,
    machines: [{ name: "a/b", peerUrl: "http://10.0.1.10:2380", clientUrl: "http://10.0.1.10:2379" }],
  };
  const plan = planSetup(form);

  const [file] = filesOf(plan, "commands");

  assert.equal(file!.name, "start-a_b.sh");
  assert.match(savedText(file!), /^#!\/bin\/sh\netcd --name a/);
  assert.deepEqual(kindsOf(plan), ["commands", "units", "procfile", "checks", "kubernetes", "review"]);
  const dns = planSetup({ ...form, method: "dns", domain: "example.com" });
  assert.match(filesOf(dns, "records")[0]!.text, /^_etcd-server-ssl\._tcp\.example\.com\. /);
});

Deno.test("every occurrence of a warning's cause is found, but not text that only shares its prefix", () => {
  const form: SetupForm = {
    ...TUTORIALS.tenNet,
    machines: TUTORIALS.tenNet.machines.map((machine, i) =>
      i === 2 ? { ...machine, peerUrl: "http://localhost:2380" } : machine
    ),
  };
  const suspects = underlinedTexts(planSetup(form).warnings, form);

  assert.deepEqual(suspects, ["http://localhost:2380"]);
  assert.deepEqual(splitAtMatches("a=http://localhost:2380,b=http://localhost:23800", suspects), [
    "a=",
    "http://localhost:2380",
    ",b=http://localhost:23800",
  ]);
});

Deno.test("a link without a release or parts keeps its form and its address", () => {
  const link = "by=static&program=etcd&dir=%2Fdata&token=t&m=a+http%3A%2F%2Fa%3A2380+http%3A%2F%2Fa%3A2379";

  assert.equal(formToQuery(formFromQuery(new URLSearchParams(link))).toString(), link);
});

Deno.test("a link of 0.12.0, which stores no sites, opens with the sites that it showed", () => {
  const sitesIn = (names: string, sizing = "") => {
    const machines = names.split(" ").map((
      name,
      at,
    ) => ["m", `${name} http://10.0.0.${at}:2380 http://10.0.0.${at}:2379`]);
    const form = formFromQuery(new URLSearchParams([...machines, ...sizing ? [["sizing", sizing]] : []]));
    assert.deepEqual(formFromQuery(formToQuery(form)), form);
    return form.machines.map(({ site }) => site ?? "-").join(" ");
  };

  assert.equal(sitesIn("etcd-a-1 etcd-b-1 etcd-c-1", "sites=机房B=1,机房C=1,机房A=1"), "机房B 机房C 机房A");
  assert.equal(sitesIn("db1 db2 witness", "sites=fra=2,lon=1"), "fra fra lon");
  assert.equal(sitesIn("etcd-fra-1 etcd-lon-1 etcd-fra-2"), "fra lon fra");
  assert.equal(sitesIn("etcd0 etcd1 etcd2", "sites=3"), "- - -");
});
