// The menus, popovers and panels that are open around the stage.

import type { FirstRun } from "./first_run.svelte.ts";
import type { Selection } from "./selection.svelte.ts";

/** The target of the open menu, and the menu's place in CSS pixels of the window. */
export type MenuTarget =
  | { readonly kind: "member"; readonly name: string; readonly x: number; readonly y: number }
  /** Several members: those of the selected group. */
  | { readonly kind: "group"; readonly x: number; readonly y: number }
  /** A site, or with `b` the link between two. */
  | { readonly kind: "site"; readonly a: string; readonly b?: string; readonly x: number; readonly y: number }
  /** The cluster as a whole, or the choice of its members and sites. */
  | { readonly kind: "cluster"; readonly x: number; readonly y: number }
  /** The choices behind the arrow of a button. */
  | { readonly kind: "write" | "read" | "crash"; readonly x: number; readonly y: number }
  | { readonly kind: "placement"; readonly x: number; readonly y: number }
  | { readonly kind: "link"; readonly a: string; readonly b: string; readonly x: number; readonly y: number };

export type PanelName = "raft" | "disk" | "keys" | "flags";
export type PhoneTab = "lesson" | "stage" | "log" | "member" | "keys" | "time";

export const DRAWERS = ["spacetime", "history", "meters", "terminal", "events"] as const;
export type DrawerName = (typeof DRAWERS)[number];
/** These two drawers can be open together: the messages between members, and the responses to clients. */
const PAIR: readonly DrawerName[] = ["spacetime", "history"];

export class Panels {
  /** On a wide screen, the column shows the inspector instead of "What happened". */
  inspectorOpen = $state(false);
  inspectorTab: PanelName = $state("raft");
  /** Text typed since the form for keys was opened to write, until its field takes the focus. */
  earlyKey: string | null = $state(null);
  /** On a wide screen, a real cluster's keys take the log's place while this is "keys". */
  phoneTab: PhoneTab = $state("stage");
  /** The open drawers, in the order of their tabs. */
  drawers: readonly DrawerName[] = $state.raw([]);
  menu: MenuTarget | null = $state.raw(null);
  /** The message with an open popover, and the popover's place in CSS pixels of the window. */
  message: { readonly messageId: string; readonly x: number; readonly y: number } | null = $state.raw(null);
  helpOpen = $state(false);
  timingOpen = $state(false);
  tool: "select" | "knife" = $state("select");

  readonly #selection: Readonly<Selection>;
  readonly #firstRun: Readonly<FirstRun>;
  #explanationCount = 0;

  constructor(selection: Readonly<Selection>, firstRun: Readonly<FirstRun>) {
    this.#selection = selection;
    this.#firstRun = firstRun;
  }

  get showsCharts(): boolean {
    return this.drawers.length > 0 || this.phoneTab === "time";
  }

  // --- The column, and a phone's tabs

  /** Selects a member, and shows it in the inspector. */
  inspect(name: string | null): void {
    this.#firstRun.touched();
    this.#selection.selectGroup([]);
    this.#selection.select(name);
    if (name !== null && !this.#firstRun.active) this.inspectorOpen = true;
  }

  showInspector(tab = this.inspectorTab): void {
    this.inspectorOpen = true;
    this.inspectorTab = tab;
  }

  /** The member stays selected. */
  showAccount(): void {
    this.inspectorOpen = false;
  }

  closeInspector(): void {
    this.#selection.selectGroup([]);
    this.#selection.select(null);
    this.showAccount();
  }

  showPhoneTab(tab: PhoneTab): void {
    this.phoneTab = tab;
  }

  showStage(): void {
    this.showAccount();
    this.phoneTab = "stage";
  }

  /** @param isReal a real cluster's keys are not in the inspector. */
  showKeys(isReal = false): void {
    this.#firstRun.leave();
    if (!isReal) this.showInspector("keys");
    this.phoneTab = "keys";
    this.earlyKey = "";
  }

  /** Null once the form's field has taken over. */
  bufferKey(text: string | null): void {
    this.earlyKey = text;
  }

  // --- Drawers and tools

  toggleDrawer(name: DrawerName): void {
    const open = this.drawers;
    if (open.includes(name)) this.drawers = open.filter((one) => one !== name);
    else if (PAIR.includes(name)) this.drawers = PAIR.filter((one) => one === name || open.includes(one));
    else this.drawers = [name];
  }

  /** A phone has room for one drawer. */
  toggleOnlyDrawer(name: DrawerName): void {
    this.drawers = this.drawers.includes(name) ? [] : [name];
  }

  showDrawer(name: DrawerName): void {
    this.#firstRun.leave();
    if (!this.drawers.includes(name)) this.toggleDrawer(name);
    this.phoneTab = "time";
  }

  closeDrawers(): void {
    this.drawers = [];
  }

  showTiming(): void {
    this.#firstRun.leave();
    this.phoneTab = "stage";
    this.timingOpen = true;
  }

  closeTiming(): void {
    this.timingOpen = false;
  }

  pickTool(tool: Panels["tool"]): void {
    this.tool = tool;
  }

  /** Closes what only "All controls" has room for. */
  closeTools(): void {
    this.closeDrawers();
    this.phoneTab = "lesson";
    this.earlyKey = null;
    this.tool = "select";
  }

  // --- Popovers

  openMenu(target: MenuTarget): void {
    this.#firstRun.touched();
    if (target.kind === "member") this.#selection.select(target.name);
    this.menu = target;
  }

  /** Opens the menu of the group. A single member has a menu of its own. */
  openGroup(x: number, y: number): void {
    const [only, ...others] = this.#selection.group;
    if (only === undefined) return;
    if (others.length > 0) return this.openMenu({ kind: "group", x, y });
    this.#selection.selectGroup([]);
    this.openMenu({ kind: "member", name: only, x, y });
  }

  /** Whether an answer to "Why?" is open. Whatever plays by itself waits meanwhile. */
  get isExplaining(): boolean {
    return this.#explanationCount > 0;
  }

  /** @returns a function to call when that answer closes. */
  noteExplanation(): () => void {
    this.#explanationCount += 1;
    return () => void (this.#explanationCount -= 1);
  }

  closeMenu(): void {
    this.menu = null;
  }

  openMessage(message: NonNullable<Panels["message"]>): void {
    this.message = message;
  }

  closeMessage(): void {
    this.message = null;
  }

  toggleHelp(isOpen = !this.helpOpen): void {
    this.helpOpen = isOpen;
  }

  closePopovers(): void {
    this.closeMenu();
    this.closeMessage();
    this.helpOpen = false;
  }

  reset(): void {
    this.closePopovers();
    this.closeTiming();
    this.showAccount();
    this.tool = "select";
  }
}
