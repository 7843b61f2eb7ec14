// Tells the visitor when the browser, rather than Raft, keeps their own cluster from running.

import type { ClusterFrame } from "#core/cluster/frame.ts";
import type { HostingProblem } from "#workers/browser/cluster.ts";
import { watchHost } from "#workers/browser/live/locks.ts";
import { reloadMayHelp } from "#workers/browser/reasons.ts";
import type { Notice, Page } from "../app/page.svelte.ts";

/** Says why the cluster is simulated. When the tab that runs the saved one closes, it offers to take over. */
export function reportSimulated(page: Page, problem: HostingProblem): void {
  const simulated = () => page.text.simulated(problem);
  if (problem === "storageSilent") page.offerReload(simulated);
  else page.notice = simulated;
  if (problem !== "otherTab") return;
  let offer: Notice | undefined;
  watchHost((hasHost) => {
    if (hasHost && page.notice === offer) page.notice = simulated;
    if (hasHost || page.router.place.pageName !== "playground") return;
    offer = page.offerReload(() => page.text.hosting.otherTabClosed, () => page.text.hosting.takeOver);
  });
}

/** Offers a reload when a member has just stopped because its worker or the storage failed. */
export function reportHostFailure(
  page: Page,
  { before, after }: Record<"before" | "after", ClusterFrame>,
): void {
  for (const { id, name, why } of after.members) {
    if (why === null || !reloadMayHelp(why)) continue;
    if (before.members.some((member) => member.id === id && member.why?.text === why.text)) continue;
    page.offerReload(() => `${name}: ${page.text.reason(why)}`);
  }
}
