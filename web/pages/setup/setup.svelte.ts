// The setup page's state: the form, and everything derived from it.

import { createContext } from "svelte";
import type { Site } from "#core/cluster/sites/placement.ts";
import {
  planSetup,
  REVIEW_PARTS,
  type ReviewPart,
  type SetupForm,
  type SetupMachine,
  type SetupPlan,
} from "#core/etcd/setup/mod.ts";
import { mindsSlowWrites } from "#core/teaching/sizing/model/application.ts";
import { farSitesOf } from "#core/teaching/sizing/model/deployment.ts";
import { describe, type Description, statedFor } from "#core/teaching/sizing/model/description.ts";
import { valuesIn } from "../../addresses/address_form.ts";
import { tuningIn } from "../../addresses/setup.ts";
import { queryOf } from "../sizing/link.ts";
import { formFromQuery, SETUP_PARSERS } from "./address_form.ts";
import {
  encrypted,
  FIELD_LENGTH_MAX,
  FIRST_FORM,
  formToQuery,
  hasSites,
  inSites,
  isEncrypted,
  resized,
  type TutorialName,
  tutorialOf,
  withTutorial,
} from "./form.ts";
import { KeptMachines } from "./kept_machines.ts";
import { filesOf, kindsOf, type OutputFile, type OutputKind, underlinedTexts } from "./output.ts";
import { askedIn, descriptionOf, machinesBySite } from "./sizing_link.ts";
import { sitesFor } from "./spread.ts";

export class Setup {
  /** The form as it was filled in. */
  typed: SetupForm = $state.raw(FIRST_FORM);
  /** The query of the Sizing page that led here; empty if none did. */
  origin = $state("");
  /** Until the visitor or a link chooses, the production files have TLS, and the commands are the tutorials'. */
  isSchemeChosen = $state(false);
  #wantedKind: OutputKind = $state("commands");
  /** Whether the production files were shown last. The health checks and Kubernetes' files then match them. */
  #isForProduction = $state(false);
  /** The machine to show the files of; null for all. */
  machine: string | null = $state(null);
  #kept = new KeptMachines();
  /** The cluster before the first change of size. Its sites remain available at every size. */
  #beforeResize: Description | null = null;

  readonly description = $derived(descriptionOf(this.typed, this.origin));
  /** The form as it is shown, and as the files have it. */
  readonly form: SetupForm = $derived.by(() => {
    const getsTls = this.#isForProduction && !this.isSchemeChosen && !isEncrypted(this.typed);
    const bySite = machinesBySite(this.typed, this.description.placement.sites);
    // Without a description, the distances between the sites are unknown.
    const farSites = this.origin === "" ? [] : farSitesOf(this.description);
    const farMachines = farSites.flatMap((site) => bySite[site]!).map(({ name }) => name);
    const acceptsSlowWrites = !mindsSlowWrites(this.description.workload);
    return { ...(getsTls ? encrypted(this.typed, true) : this.typed), farMachines, acceptsSlowWrites };
  });
  readonly plan: SetupPlan = $derived(planSetup(this.form));
  readonly tutorial: TutorialName | null = $derived(tutorialOf(this.typed));
  /** The production files make their own certificates, so their TLS adds no tab. */
  readonly kinds: readonly OutputKind[] = $derived(kindsOf(planSetup(this.typed)));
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
    if (kind !== "checks" && kind !== "kubernetes") this.#isForProduction = kind === "review";
  }

  /** The address of the form. */
  get query(): URLSearchParams {
    const query = formToQuery(this.typed);
    if (!this.isSchemeChosen) query.set("production", "tls");
    if (this.#isForProduction) query.set("show", "production");
    if (this.origin !== "") query.set("sizing", this.origin);
    return query;
  }

  /** A visitor who returns from Sizing keeps the machines that they have typed, also for another size. */
  open(query: URLSearchParams): void {
    const { sites, sizing, m, production, show } = valuesIn(query, SETUP_PARSERS);
    if (sizing && sites && KeptMachines.overlap(this.description.placement.sites, sites.sites)) {
      this.typed = { ...this.typed, ...tuningIn(query), machines: this.#machinesFor(sites.sites) };
      this.#beforeResize = null;
    } else {
      this.fill(formFromQuery(query));
      this.isSchemeChosen = m !== undefined && production === undefined;
    }
    this.origin = sizing ?? "";
    if (show) this.show("review");
  }

  fill(form: SetupForm): void {
    this.typed = form;
    this.#kept = new KeptMachines();
    this.#beforeResize = null;
    this.machine = null;
  }

  /** A cluster from Sizing keeps its size. */
  fillFrom(name: TutorialName): void {
    const form = withTutorial(this.typed, name);
    this.fill(this.origin === "" ? form : resized(form, this.typed.machines.length));
    this.isSchemeChosen = false;
  }

  /** @param size 1 to 9. */
  resize(size: number): void {
    this.#beforeResize ??= this.origin === ""
      ? this.description
      : describe(statedFor(askedIn(this.origin), this.description.placement.sites));
    const sites = sitesFor(size, this.#beforeResize);
    const machines = this.#machinesFor(sites);
    // A single machine that is left of several sites keeps its own.
    const isAlone = hasSites(this.typed) && size === 1;
    this.typed = {
      ...this.typed,
      machines: isAlone
        ? inSites(machines, sites.filter(({ voters }) => voters > 0).map(({ name }) => name))
        : machines,
    };
    if (this.origin !== "") this.origin = `${queryOf(statedFor(this.#beforeResize, sites), null)}`;
  }

  #machinesFor(after: readonly Site[]): SetupMachine[] {
    this.machine = null;
    return this.#kept.machinesFor(this.typed, { before: this.description.placement.sites, after });
  }

  change(part: Partial<Omit<SetupForm, "machines">>): void {
    this.typed = { ...this.typed, ...part };
  }

  want(part: ReviewPart, isWanted: boolean): void {
    const without = REVIEW_PARTS.filter((
      one,
    ) => (one === part ? !isWanted : this.form.without.includes(one)));
    this.change({ without });
  }

  encrypt(wanted: boolean): void {
    this.typed = encrypted(this.typed, wanted);
    this.isSchemeChosen = true;
  }

  changeMachine(place: number, part: Partial<SetupMachine>): void {
    const cut = Object.fromEntries(
      Object.entries(part).map(([field, text]) => [field, text.slice(0, FIELD_LENGTH_MAX)]),
    );
    const before = this.form.machines[place]?.name;
    // A URL is edited as it is shown, so the production tab's https then holds for every tab.
    const isUrl = !("name" in part);
    const edited = isUrl ? this.form.machines : this.typed.machines;
    const machines = edited.map((machine, at) => at === place ? { ...machine, ...cut } : machine);
    this.typed = { ...this.typed, machines };
    if (isUrl && this.#isForProduction) this.isSchemeChosen = true;
    // Keep this machine selected while it is being renamed.
    if (this.machine === before) this.machine = machines[place]?.name ?? null;
  }

  /** Applies a warning's correction: the machine's own address in place of localhost. */
  useHost(name: string, host: string): void {
    const place = this.typed.machines.findIndex((machine) => machine.name === name);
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
