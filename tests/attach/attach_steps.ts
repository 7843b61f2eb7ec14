/// <reference lib="dom" />
// Real members for the tests of the page that attaches to a cluster, and the steps that these tests share.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { freePorts, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { TestCluster } from "../support/test_cluster.ts";

/** Three members of either kind, as the tests below need them. */
export interface Fleet {
  readonly endpoints: readonly string[];
  readonly names: readonly string[];
  kill(at: number): Promise<void>;
  launch(at: number): Promise<void>;
  dispose(): Promise<void>;
}

export async function flotillaFleet(): Promise<Fleet> {
  const cluster = await TestCluster.start(freePorts(3));
  return {
    endpoints: cluster.endpoints,
    names: cluster.specs.map(({ name }) => name),
    kill: async (at) => void await cluster.processes[at]!.kill(),
    launch: async (at) => void await cluster.launch(at).ready(),
    dispose: () => cluster.dispose(),
  };
}

export async function etcdFleet(): Promise<Fleet> {
  const root = Deno.makeTempDirSync({ prefix: "flotilla-attach-" });
  const ports = freePorts(3);
  const initialCluster = ports.map(([, peer], at) => `etcd${at + 1}=http://127.0.0.1:${peer}`).join(",");
  const { MemberProcess } = await import("#workers/tools/local_members/member_process.ts");
  const launch = (at: number): MemberProcess => {
    const client = `http://127.0.0.1:${ports[at]![0]}`, peer = `http://127.0.0.1:${ports[at]![1]}`;
    // deno-fmt-ignore
    return new MemberProcess("etcd", [
      "--name", `etcd${at + 1}`, "--data-dir", `${root}/etcd${at + 1}`,
      "--listen-client-urls", client, "--advertise-client-urls", client,
      "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", initialCluster,
    ]);
  };
  const processes = ports.map((_, at) => launch(at));
  const dispose = async () => {
    await Promise.all(processes.map((process) => process.kill()));
    Deno.removeSync(root, { recursive: true });
  };
  try {
    await Promise.all(processes.map((process) => process.printed(/ready to serve client requests/)));
  } catch (error) {
    await dispose();
    throw error;
  }
  return {
    endpoints: ports.map(([client]) => `127.0.0.1:${client}`),
    names: ports.map((_, at) => `etcd${at + 1}`),
    kill: async (at) => void await processes[at]!.kill(),
    launch: async (at) => {
      processes[at] = launch(at);
      await processes[at].printed(/ready to serve client requests/);
    },
    dispose,
  };
}

/**
 * Removes the console errors that a browser logs when an address does not answer or refuses. A page cannot
 * prevent them.
 */
export function ignoreNetworkErrors(complaints: string[]): void {
  const left = complaints.filter((line) =>
    !/net::ERR_|blocked by CORS policy|status of (403|503)/.test(line)
  );
  complaints.splice(0, complaints.length, ...left);
}

export async function connect(page: Page, url: string, endpoints: readonly string[]): Promise<void> {
  await page.goto(`${url}#/attach`);
  await page.getByLabel("Client URLs").fill(endpoints.join(", "));
  await page.getByRole("button", { name: "Connect" }).click();
}

/** Call it before the members end: a stream that breaks causes a console error. */
export async function detach(page: Page): Promise<void> {
  await page.locator("header .btn").click();
  await page.locator("#attach-endpoints").waitFor();
}

/** Waits until this many voters respond, and all of them follow the leader. */
export async function untilWhole(page: Page, count: number): Promise<void> {
  await page.getByText(new RegExp(`\\b${count} responding, (\\d+|with none) to spare`)).waitFor({
    state: "attached",
  });
  await page.locator("[data-member]").nth(count).waitFor({ state: "detached" });
}

export const keyEditor = (page: Page) => page.getByRole("region", { name: "Key editor" });
export const valueField = (page: Page) => keyEditor(page).getByLabel("Value", { exact: true });
export const pressInEditor = (page: Page, name: string) =>
  keyEditor(page).getByRole("button", { name, exact: true }).click();

/** By the switch, or by a phone's tab. */
export const showKeys = (page: Page) => page.getByRole("button", { name: "Keys", exact: true }).click();

export async function typeNewKey(page: Page, key: string, value: string): Promise<void> {
  await showKeys(page);
  await page.getByRole("button", { name: "New key" }).click();
  await keyEditor(page).getByLabel("Key", { exact: true }).fill(key);
  await valueField(page).fill(value);
}

/** Through the editor, which every live view has. */
export async function putKey(page: Page, key: string): Promise<void> {
  await typeNewKey(page, key, "v");
  await pressInEditor(page, "Save");
  await page.getByRole("region", { name: "What happened" }).getByText(`You wrote ${key}=v`).waitFor();
}

export const leaderNode = (page: Page) => page.locator("[data-member][data-role=leader]");
/** A text escaped for the quotes of a selector. */
export const quoted = (text: string) => text.replaceAll("\\", "\\\\");
export const row = (page: Page, key: string) => page.locator(`tr[data-key="${key}"]`);

export async function gatewayPut(endpoint: string, key: string, value: string): Promise<void> {
  const response = await fetch(`http://${endpoint}/v3/kv/put`, {
    method: "POST",
    body: JSON.stringify({ key: btoa(key), value: btoa(value) }),
  });
  assert.equal(response.status, 200, await response.text());
}
