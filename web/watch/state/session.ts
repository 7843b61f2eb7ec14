// Creates the owners of Watch's state, and connects them. Each is read-only from outside: only its own methods
// change it. The stage begins vacant, until a page acquires it or starts the visitor's own cluster.

import { assert } from "#core/base/assert.ts";
import type { Cluster } from "#workers/browser/cluster.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { Clients } from "./clients/clients.svelte.ts";
import { Load } from "./clients/load.svelte.ts";
import { Recorders } from "./clients/recorders.svelte.ts";
import { Display } from "./display/display.svelte.ts";
import { NewestWrite } from "./display/newest_write.svelte.ts";
import { FirstRun } from "./first_run.svelte.ts";
import { Operator } from "./operator/operator.svelte.ts";
import { type OpenCluster, OwnCluster } from "./own_cluster/own_cluster.svelte.ts";
import { Proposal } from "./own_cluster/proposal.svelte.ts";
import { RecoveryReport } from "./own_cluster/recovery_report.svelte.ts";
import { Panels } from "./panels.svelte.ts";
import { Player } from "./player/player.svelte.ts";
import { Presses } from "./player/presses.ts";
import { RunMonitor } from "./player/run_monitor.svelte.ts";
import { Questions } from "./questions/questions.svelte.ts";
import { NoCluster } from "./runs/shown_cluster.ts";
import { Selection } from "./selection.svelte.ts";
import { getSessionSlot, setSessionSlot } from "./session_slot.ts";
import { LastRun } from "./sharing/last_run.svelte.ts";
import { Sharing } from "./sharing/sharing.svelte.ts";
import { StageLock } from "./stage_lock.svelte.ts";
import { Stories } from "./stories/stories.svelte.ts";

type Owners = ReturnType<typeof createOwners>;
export type Session = { readonly page: Page } & { readonly [Name in keyof Owners]: Readonly<Owners[Name]> };

export interface SessionOptions {
  /** The cluster of the first lane. */
  readonly cluster?: Cluster;
  /** Starts that cluster instead, when a page asks for it. */
  readonly open?: OpenCluster;
  readonly isFirstVisit?: boolean;
}

export function getSession(): Session {
  const { session } = getSessionSlot();
  assert(session !== null, "this page was loaded without a session: see `needsSession`");
  return session as Session;
}

export function setSession(session: Session): Session {
  setSessionSlot({ session });
  return session;
}

export function createSession(page: Page, options: SessionOptions): Session {
  const session = { page, ...createOwners(page, options) };
  connect(session);
  session.player.notify();
  return session;
}

/** Each owner is given only owners above it in this list. */
function createOwners(page: Page, { cluster = new NoCluster(), open, isFirstVisit = false }: SessionOptions) {
  const player = new Player(cluster);
  const presses = new Presses(player);
  const stageLock = new StageLock(player);
  const firstRun = new FirstRun(isFirstVisit);
  const monitor = new RunMonitor(player, page);
  const recorders = new Recorders(player.lane);
  const clients = new Clients({ page, player, presses, recorders });
  const load = new Load({ player, presses, clients });
  const display = new Display({ page, player, recorders });
  const newestWrite = new NewestWrite(display);
  const selection = new Selection(display, firstRun);
  const panels = new Panels(selection, firstRun);
  const questions = new Questions({ page, player, firstRun });
  const sharing = new Sharing(player, page);
  const lastRun = new LastRun(player.runs, page);
  const proposal = new Proposal(player, firstRun);
  const recovery = new RecoveryReport();
  const ownCluster = new OwnCluster(open, {
    page,
    player,
    stageLock,
    firstRun,
    recorders,
    lastRun,
    proposal,
    recovery,
  });
  const operator = new Operator({ page, player, presses, clients, panels, ownCluster });
  const stories = new Stories({
    page,
    player,
    presses,
    stageLock,
    firstRun,
    clients,
    panels,
    sharing,
    recovery,
    operator,
  });
  return {
    player,
    presses,
    stageLock,
    firstRun,
    monitor,
    recorders,
    clients,
    load,
    display,
    newestWrite,
    selection,
    panels,
    questions,
    sharing,
    lastRun,
    proposal,
    recovery,
    ownCluster,
    operator,
    stories,
  };
}

function connect(session: Session): void {
  const { player, presses, stageLock, firstRun, monitor, recorders, clients, display, selection } = session;
  const { panels, questions, sharing, lastRun, proposal, recovery, ownCluster, stories } = session;

  player.controlled.on(() => firstRun.touched());
  presses.pressed.on(() => firstRun.touched());
  presses.pressed.on(() => player.leaveChapter());
  monitor.acted.on(() => recovery.close());
  recorders.requestsChanged.on(() => display.invalidate());

  // Menus, requests and reports of the previous run do not apply to the next.
  player.entered.on((lane) => {
    proposal.withdraw();
    panels.closeMenu();
    panels.closeMessage();
    recovery.close();
    sharing.close();
    clients.forgetResponse();
    recorders.enter(lane);
    monitor.enter(lane);
  });
  // A branch has the members and the entries of the run that it left, so it keeps these.
  player.rootChanged.on((root) => {
    firstRun.enter(root);
    selection.clear();
    clients.proxy.reset();
    recovery.reset();
    player.runs.compare(null);
  });
  // A page does not inherit the tools and panels of the one that had the stage before.
  stageLock.handedOver.on(() => {
    panels.reset();
    questions.close();
    monitor.setStopAt("never");
    sharing.askConsent(null);
    player.runs.compare(null);
    player.pace.setMinScale(0);
  });

  player.subscribe((frame) => display.handleFrame(frame, panels.showsCharts));
  player.subscribeToPresent((frame) => {
    recovery.recordFirstViews(frame);
    ownCluster.reportFailures(frame);
    firstRun.take(frame);
    lastRun.saveSoon();
    recorders.handleFrame(frame);
    monitor.handleFrame(frame);
  });
  player.subscribe((frame) => {
    recovery.giveWayToSteps(player);
    questions.handleFrame(frame, player.now());
    player.adjustSpeed(recorders.clientRequests, { isIntro: firstRun.active, isStory: stories.isOpen });
  });
}
