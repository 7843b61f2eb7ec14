// The setup page's state: the form, and everything derived from it.

import { createContext } from "svelte";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import {
  planSetup,
  REVIEW_PARTS,
  type ReviewPart,
  type SetupForm,
  type SetupMachine,
  type SetupPlan,
} from "#core/etcd/setup/mod.ts";
import { tuningIn } from "../../addresses/setup.ts";
import {
  encrypted,
  FIELD_LENGTH_MAX,
  FIRST_FORM,
  formFromQuery,
  resized,
  type TutorialName,
  tutorialOf,
  withTutorial,
} from "./form.ts";
import { filesOf, kindsOf, type OutputFile, type OutputKind, underlinedTexts } from "./output.ts";
import { describedSites } from "./sizing_link.ts";

const ORIGIN_LENGTH_MAX = 8_000;

export class Setup {
  form: SetupForm = $state.raw(FIRST_FORM);
  /** The query of the Sizing page that led here; empty if none did. */
  origin = $state("");
  #wantedKind: OutputKind = $state("commands");
  /** The machine to show the files of; null for all. */
  machine: string | null = $state(null);
  /**
   * The last state of each machine, by place, so that changing the size from five to three and back loses
   * nothing.
   */
  #spare: readonly SetupMachine[] = [];

  readonly plan: SetupPlan = $derived(planSetup(this.form));
  readonly tutorial: TutorialName | null = $derived(tutorialOf(this.form));
  readonly kinds: readonly OutputKind[] = $derived(kindsOf(this.plan));
  readonly kind: OutputKind = $derived(this.kinds.includes(this.#wantedKind) ? this.#wantedKind : "commands");
  /** All files of this kind. */
  readonly files: readonly OutputFile[] = $derived(filesOf(this.plan, this.kind));
  readonly shown: readonly OutputFile[] = $derived.by(() => {
    const own = this.files.filter(({ machine }) => machine === this.machine);
    return own.length > 0 ? own : this.files;
  });
  readonly suspects: readonly string[] = $derived(underlinedTexts(this.plan.warnings, this.form));

  show(kind: OutputKind): void {
    this.#wantedKind = kind;
  }

  /** A visitor who returns from Sizing with the same sites keeps the machines that they have typed. */
  open(query: URLSearchParams): void {
    const sites = printPlacement({ sites: describedSites(this.form, this.origin) });
    const isReturn = query.has("sizing") && query.get("sites")?.replaceAll(" ", "+") === sites;
    this.fill(isReturn ? { ...this.form, ...tuningIn(query) } : formFromQuery(query));
    this.origin = (query.get("sizing") ?? "").slice(0, ORIGIN_LENGTH_MAX);
  }

  fill(form: SetupForm): void {
    this.form = form;
    this.#spare = [];
    this.machine = null;
  }

  fillFrom(name: TutorialName): void {
    this.fill(withTutorial(this.form, name));
  }

  /** @param size 1 to 9. */
  resize(size: number): void {
    const { machines } = this.form;
    this.#spare = [...machines, ...this.#spare.slice(machines.length)];
    this.form = resized(this.form, size, this.#spare);
    this.machine = null;
  }

  change(part: Partial<Omit<SetupForm, "machines">>): void {
    this.form = { ...this.form, ...part };
  }

  want(part: ReviewPart, isWanted: boolean): void {
    const without = REVIEW_PARTS.filter((
      one,
    ) => (one === part ? !isWanted : this.form.without.includes(one)));
    this.change({ without });
  }

  encrypt(wanted: boolean): void {
    this.form = encrypted(this.form, wanted);
  }

  changeMachine(place: number, part: Partial<SetupMachine>): void {
    const cut = Object.fromEntries(
      Object.entries(part).map(([field, text]) => [field, text.slice(0, FIELD_LENGTH_MAX)]),
    );
    const before = this.form.machines[place]?.name;
    const machines = this.form.machines.map((machine, at) => at === place ? { ...machine, ...cut } : machine);
    this.form = { ...this.form, machines };
    // Keep this machine selected while it is being renamed.
    if (this.machine === before) this.machine = machines[place]?.name ?? null;
  }

  /** Applies a warning's correction: the machine's own address in place of localhost. */
  useHost(name: string, host: string): void {
    const place = this.form.machines.findIndex((machine) => machine.name === name);
    const machine = this.form.machines[place];
    if (machine === undefined) return;
    const written = host.includes(":") ? `[${host}]` : host;
    const peerUrl = machine.peerUrl.replace(
      /^(https?:\/\/)(\[[^\]]*\]|[^/:]+)/i,
      (_, scheme: string) => scheme + written,
    );
    this.changeMachine(place, { peerUrl });
  }
}

export const [getSetup, setSetup] = createContext<Setup>();
