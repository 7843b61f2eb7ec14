// Common steps for tests of a cluster in a tab: open it, read its state, wait for a state.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { Harness } from "../../support/harness/main.ts";
import { LIVE_SPEED } from "../../support/watch_steps.ts";

declare const harness: Harness;

export async function open(page: Page, plan: Partial<ClusterPlan>): Promise<void> {
  assert.equal(await page.evaluate((plan) => harness.openCluster(plan), { seed: 7, ...plan }), "open");
}

/** Opens the cluster with its clock at this speed throughout. */
export async function openFast(
  page: Page,
  plan: Partial<ClusterPlan> = {},
  speed = LIVE_SPEED,
): Promise<void> {
  await open(page, plan);
  await page.evaluate((speed) => harness.cluster!.speed(speed), speed);
}

export function frameOf(page: Page): Promise<ClusterFrame> {
  return page.evaluate(() => harness.cluster!.frame);
}

export function memberOf({ members }: ClusterFrame, name: string): HostedMember {
  return members.find((member) => member.name === name)!;
}

/** Waits until no member is starting, and a running one leads a majority. */
export async function waitForLeader(page: Page): Promise<HostedMember> {
  const leader = await page.waitForFunction(() => {
    const { members } = harness.cluster!.frame;
    if (members.some(({ state }) => state === "starting")) return undefined;
    const running = members.filter(({ state }) => state === "running");
    return running.find(({ id, view }) =>
      view?.role === "leader" &&
      running.filter((other) => other.view?.leader === id).length * 2 > members.length
    );
  });
  return await leader.jsonValue() as HostedMember;
}

export async function waitForState(page: Page, name: string, state: string): Promise<void> {
  await page.waitForFunction(
    ([name, state]) => harness.cluster!.frame.members.find((member) => member.name === name)!.state === state,
    [name, state],
  );
}

/** Waits until this many running members hold the same keys at this revision. */
export async function waitForAgreement(
  page: Page,
  expected: { members: number; revision: number },
): Promise<void> {
  await page.waitForFunction(({ members, revision }) => {
    const running = harness.cluster!.frame.members.filter(({ state }) => state === "running");
    const hashes = running.flatMap(({ view }) => view?.revision === revision ? [view.kvHash] : []);
    return hashes.length === members && new Set(hashes).size === 1;
  }, expected);
}

export async function operatorVerbs(page: Page): Promise<string[]> {
  const { events } = await frameOf(page);
  return events.flatMap(({ event }) =>
    event.kind === "operator" ? [[event.verb, ...event.names].join(" ")] : []
  );
}

/** A tab that closes or leaves keeps its locks for a moment. Until then, another tab cannot have its cluster. */
export async function waitForFreeLocks(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const { held = [] } = await navigator.locks.query();
    await Promise.all(held.map(({ name }) => navigator.locks.request(name!, () => {})));
  });
}
