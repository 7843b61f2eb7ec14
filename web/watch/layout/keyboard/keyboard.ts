// One key per action. Keys act on the group, on the selected member, or on the leader when none is selected.
// They do nothing during text input, and letters work only if the visitor has left them on in the settings
// (WCAG 2.1.4).

import { isChord, shortcutKey } from "#web/kit/shortcuts.ts";
import { leaderOf, memberByName } from "#core/cluster/frame/reading.ts";
import type { DrawerName } from "#web/watch/state/panels.svelte.ts";
import type { Session } from "#web/watch/state/session.ts";
import { pressTimeKey } from "./time_keys.ts";
import { type ActionRow, clusterActions, groupActions } from "#web/watch/drawings/menus/action_table.ts";
import { memberActions } from "#web/watch/drawings/menus/member_actions.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { nextSpeed } from "#web/watch/model/speeds.ts";
import { undoWithNotice } from "#web/watch/parts/actions/undo_with_notice.ts";
import { isTyping } from "#web/kit/keys.ts";

/** Keys that auto-repeat: those that step through time or change the speed. */
const REPEATING_KEYS: ReadonlySet<string> = new Set([
  ",",
  ".",
  "<",
  ">",
  "ArrowLeft",
  "ArrowRight",
  "PageUp",
  "PageDown",
  "[",
  "]",
]);

/** Enter presses these, or leads on from them, as from a lesson's text. */
const ENTER_TARGETS = "a, button, summary, input, select, [role=button], [role=menu], [role=dialog], h1, " +
  "[data-lesson] *";

/** Performs the stage action of a key. Returns whether the key has one. */
export function pressKey(event: KeyboardEvent, session: Session): boolean {
  if (isChord(event) || isTyping(event)) return false;
  const key = shortcutKey(event);
  // Ignore auto-repeat, or a long press would crash a member and restart it. Space counts as handled so that
  // it does not scroll.
  if (event.repeat && !REPEATING_KEYS.has(key)) return event.key === " ";
  if (event.key === "Escape") return close(session) || deselect(session);
  if (key.length === 1 && !session.page.settings.singleKeys) return false;
  // The keys are meant for the form, even while it is still loading.
  if (session.panels.menu?.kind === "placement") return false;
  if (pressTimeKey(event, session)) return true;
  // With Shift, a digit key produces another character, and which one depends on the keyboard layout.
  const digit = /^(?:Digit|Numpad)([1-9])$/.exec(event.code)?.[1];
  const typesSign = event.altKey || event.getModifierState("AltGraph");
  if (digit !== undefined && !typesSign) return choose(session, Number(digit) - 1, event.shiftKey);
  const handler = KEY_HANDLERS[key];
  return handler !== undefined && handler(session, event) !== false;
}

/** Returns `false` when the key has no effect at the moment. */
type KeyHandler = (session: Session, event: KeyboardEvent) => void | false;

const drawer = (name: DrawerName): KeyHandler => (session) => session.panels.toggleDrawer(name);

const KEY_HANDLERS: Readonly<Record<string, KeyHandler>> = {
  Enter: openMenu,
  x: crash,
  z: pressRow("Z"),
  i: pressRow("I"),
  e: pressRow("E"),
  d: pressRow("D"),
  "-": (session) => (session.selection.member === null ? false : pressRow("-")(session)),
  "+": pressClusterRow("+"),
  h: pressClusterRow("H"),
  c: (session) => (session.selection.member === null ? writeAnywhere(session) : pressRow("C")(session)),
  g: (session) =>
    session.selection.member === null
      ? session.page.act(session.clients.own.readAgain())
      : pressRow("G")(session),
  r: (session) => session.page.act(session.operator.actOnLeader("reboot")),
  a: (session) => session.page.act(session.operator.setTimers("align")),
  t: (session) => session.page.act(session.operator.setTimers("spread")),
  b: (session) => session.page.act(session.operator.bringAllBack()),
  u: (session) => session.page.act(undoWithNotice(session)),
  p: (session) => session.panels.pickTool(session.panels.tool === "knife" ? "select" : "knife"),
  q: askNext,
  s: drawer("spacetime"),
  v: drawer("history"),
  k: drawer("terminal"),
  m: drawer("meters"),
  l: drawer("events"),
  " ": (session) => session.page.act(session.player.toggle()),
  "[": (session) => session.player.setSpeed(nextSpeed(session.player.frame.clock.scale, -1)),
  "]": (session) => session.player.setSpeed(nextSpeed(session.player.frame.clock.scale, 1)),
  "0": (session) => session.player.setSpeed("auto"),
  "?": (session) => session.panels.toggleHelp(),
};

function choose(session: Session, place: number, addsToGroup: boolean): boolean {
  const member = session.display.members[place];
  if (member === undefined) return false;
  if (addsToGroup) session.selection.toggleInGroup(member.name);
  else session.panels.inspect(member.name);
  return true;
}

/**
 * Performs the row with this key for the group, the selected member, or the leader. A row that is off shows
 * its reason.
 */
function pressRow(key: string): (session: Session) => void | false {
  return (session) => {
    const { selection: { group, name: selectedName }, page } = session;
    return performRow(session, (frame) => {
      const members = frame.members.filter(({ name }) => group.includes(name));
      const member = memberByName(frame, selectedName ?? "") ?? leaderOf(frame);
      return rowForKey([
        ...members.length > 1 ? groupActions(frame, members, page.text) : [],
        ...member === null ? [] : memberActions(frame, member, page.text),
      ], key);
    });
  };
}

/** Asks about the entry that is followed, or else about the selected member. */
function askNext(session: Session): void | false {
  const { selection: { followed, member: selected }, questions } = session;
  if (followed !== null) {
    return session.page.act(questions.ask({ kind: "lost", index: followed.index, term: followed.term }));
  }
  if (selected === null) return false;
  session.page.act(questions.ask({ kind: "lead", member: selected.id }));
}

function pressClusterRow(key: string): (session: Session) => void {
  return (session) => {
    performRow(session, (frame) => rowForKey(clusterActions(frame, session.page.text), key));
  };
}

function rowForKey(rows: readonly ActionRow[], key: string): ActionRow | undefined {
  return rows.find((one) => one.key === key);
}

function performRow({ page, operator }: Session, find: (frame: ClusterFrame) => ActionRow | undefined): void {
  page.act(operator.choose(find));
}

function writeAnywhere(session: Session): void {
  session.page.act(session.clients.own.writeNext());
}

/**
 * On a first visit the key does the same as the button that shows it: it restarts the member that was
 * crashed.
 */
function crash(session: Session): void | false {
  const { firstRun, player: { frame: { members } }, operator } = session;
  const crashed = members.find(({ name, state }) => name === firstRun.crashed && state === "stopped");
  if (firstRun.active && crashed !== undefined) {
    return session.page.act(operator.actOn("restart", crashed.name));
  }
  return pressRow("X")(session);
}

/**
 * When no control has the focus, Enter opens the menu of the selection. Otherwise the focused element handles
 * it.
 */
function openMenu(session: Session, event: KeyboardEvent): void | false {
  const name = session.selection.group[0] ?? session.selection.name;
  const isOnControl = event.target instanceof Element && event.target.matches(ENTER_TARGETS);
  if (isOnControl || event.defaultPrevented || name === null) return false;
  const box = document.querySelector(`[data-member="${name}"]`)?.getBoundingClientRect();
  if (box === undefined) return false;
  const [x, y] = [box.right, box.top + box.height / 2];
  if (session.selection.group.length > 0) session.panels.openGroup(x, y);
  else session.panels.openMenu({ kind: "member", name, x, y });
}

/** Closes whatever was opened last. */
function close(session: Session): boolean {
  if (session.panels.menu !== null) session.panels.closeMenu();
  else if (session.questions.asked !== null) session.questions.close();
  else if (session.panels.message !== null) session.panels.closeMessage();
  else if (session.panels.helpOpen) session.panels.toggleHelp(false);
  else if (session.proposal.pending !== null) session.proposal.withdraw();
  else if (session.panels.tool === "knife") session.panels.pickTool("select");
  else if (session.selection.followed !== null) session.selection.follow(null);
  else return false;
  return true;
}

function deselect(session: Session): boolean {
  const isChosen = session.selection.group.length > 0 || session.selection.name !== null ||
    session.panels.inspectorOpen;
  session.panels.closeInspector();
  return isChosen;
}
