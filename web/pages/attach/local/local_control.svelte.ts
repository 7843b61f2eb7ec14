// A client for the control API of `cluster start` (the runner) or `cluster view`. It polls the state of the members,
// and sends actions.

import { Failure, verbatim } from "#core/base/reason.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClusterCommand } from "#core/cluster/actions/actions.ts";
import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import {
  isMembershipChange,
  LINK_ACTIONS,
  type LocalCommand,
  type LocalStatus,
  MEMBER_FIELDS,
  PROCESS_ACTIONS,
  RELAY_ACTIONS,
} from "#core/cluster/local_status.ts";
import { type InjectedFault, injectedFaults } from "./injected_faults.ts";
import type { Login } from "../connection/login.ts";
import { pause } from "../connection/pause.ts";

/** The status is polled because the cluster can also be changed from a terminal. */
const POLL_INTERVAL_MS = 500;

/** An action that deletes a member's data. */
export interface Deletion {
  readonly kind: "remove" | "wipe";
  readonly name: string;
}

export class LocalControl {
  /** Null while the runner does not answer. */
  status: LocalStatus | null = $state.raw(null);
  /** The same, unless the members were started by hand: then only their links are known, and can be changed. */
  readonly runner: LocalStatus | null = $derived(this.status?.isByHand ? null : this.status);
  /** It belongs to `cluster view`, whose members outlive it. */
  readonly isByHand: boolean;
  /** Identifies the command without its secret. */
  readonly origin: string;
  /** For membership changes, if authentication is on. */
  login: Login | null = null;
  /** It waits for the visitor's consent. */
  deletion: Deletion | null = $state.raw(null);
  polledAtMs = 0;
  #changeCount = $state(0);
  readonly isChanging: boolean = $derived(this.#changeCount > 0);
  /** A member that is being added or removed is stopped for a moment, which is no fault. */
  readonly faults: readonly InjectedFault[] = $derived.by(() =>
    (this.status === null ? [] : injectedFaults(this.status))
      .filter(({ kind }) => !this.isChanging || (kind !== "stopped" && kind !== "wiped"))
  );
  readonly #url: string;
  #askedCount = 0;

  /** @param url as the command has printed it. */
  constructor(url: string, { isByHand }: { readonly isByHand: boolean }) {
    this.#url = `${url}/cluster`;
    this.origin = new URL(url).origin;
    this.isByHand = isByHand;
  }

  /** @returns whether the command answers. */
  async refresh(signal?: AbortSignal): Promise<boolean> {
    await this.#ask({ signal }).catch(() => void (signal?.aborted || (this.status = null)));
    return this.status !== null;
  }

  /** Keeps `status` up to date. */
  async follow(signal: AbortSignal): Promise<void> {
    while (await pause(POLL_INTERVAL_MS, signal), !signal.aborted) await this.refresh(signal);
  }

  /** Sends commands after replacing their member IDs with names, which the runner expects. A deletion waits. */
  act(commands: readonly ClusterCommand[], { members }: ClusterFrame): Promise<void> {
    const named = (
      [field, value]: [string, unknown],
    ) => [field, MEMBER_FIELDS.includes(field) ? members.find(({ id }) => id === value)?.name : value];
    const all: LocalCommand[] = commands.map((command) =>
      Object.fromEntries(Object.entries(command).map(named))
    );
    const deletion = all.find((command) => command.kind === "remove" || command.kind === "wipe");
    if (deletion === undefined) return this.send(all);
    this.deletion = { kind: deletion.kind, name: deletion.member };
    return Promise.resolve();
  }

  async confirmDeletion(): Promise<void> {
    const { deletion } = this;
    this.deletion = null;
    if (deletion !== null) await this.send([{ kind: deletion.kind, member: deletion.name as MemberId }]);
  }

  /** @param commands must identify members by name. */
  async send(commands: readonly LocalCommand[]): Promise<void> {
    const changes = commands.filter(isMembershipChange).length;
    const body = changes > 0 && this.login !== null ? { commands, login: this.login } : commands;
    this.#changeCount += changes;
    try {
      await this.#ask({ method: "POST", body: JSON.stringify(body) });
    } finally {
      this.#changeCount -= changes;
    }
  }

  /** Adds what the members cannot report: their sites, and why they are silent. */
  complete(frame: ClusterFrame): ClusterFrame {
    if (this.status === null) return frame;
    const { members, layout, hasRelays, holdsFaults, nextName } = this.status;
    const actions = this.runner === null
      ? members.length > 0 ? LINK_ACTIONS : []
      : [...PROCESS_ACTIONS, ...(hasRelays ? RELAY_ACTIONS : holdsFaults ? LINK_ACTIONS : [])];
    const stateOf = ({ name, state, view }: HostedMember): HostedMember["state"] => {
      const process = this.runner?.members.find((member) => member.name === name);
      if (process === undefined || process.isExternal) return state;
      return !process.running
        ? "stopped"
        : process.paused
        ? "paused"
        : view === null
        ? "starting"
        : "running";
    };
    return {
      ...frame,
      members: frame.members.map((member) => ({ ...member, state: stateOf(member) })),
      nextName,
      ...(layout.sites.length > 1 && { layout }),
      reported: { ...frame.reported!, ...(actions.length > 0 && { actions }) },
    };
  }

  async #ask(request: RequestInit): Promise<void> {
    const asked = ++this.#askedCount;
    const answer = await (await fetch(this.#url, request)).json();
    if ("error" in answer) throw new Failure(verbatim(answer.error));
    // Ignore a stale response, which could overwrite the result of a later action.
    if (asked === this.#askedCount) this.status = answer;
    this.polledAtMs = Date.now();
  }
}
