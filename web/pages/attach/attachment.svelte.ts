// The page's connection to an external cluster. It polls the members' JSON gateways, only between `connect`
// and `detach`. Failures are stored as values for the page to show.

import { createContext } from "svelte";
import { shortId } from "#core/base/ids.ts";
import { Adviser } from "./advice/adviser.svelte.ts";
import { type Reading, situationOf } from "./advice/situation.ts";
import { EndpointWatch, type TraceNews } from "./connection/endpoint_watch.svelte.ts";
import {
  type Endpoint,
  ENDPOINT_COUNT_MAX,
  isNamedHost,
  isSameEndpoint,
  readEndpoint,
  readEndpoints,
} from "./connection/endpoints.ts";
import type { Json, RequestResult } from "./connection/gateway.ts";
import { type FaultStatus, isExplained } from "./local/injected_faults.ts";
import { tracedFaults } from "./local/traced_faults.ts";
import { KnownHistory } from "./connection/known_history.ts";
import { KeyForm, type SendKeyRequest } from "./editors/key_form.svelte.ts";
import { KeyList } from "./editors/key_list.svelte.ts";
import { mergedRates, type Rate } from "./connection/link_rates.ts";
import type { LocalControl } from "./local/local_control.svelte.ts";
import { endpointsNamedBy, membersSeenAt, rememberCluster } from "./connection/known_members.ts";
import { memberIdAt } from "./connection/member_identity.ts";
import { KeptEntries } from "./connection/kept_entries.ts";
import { pause } from "./connection/pause.ts";
import { type Login, type LoginProblem, loginProblemOf } from "./connection/login.ts";
import {
  advertisedEndpoints,
  type AttachedNode,
  type Leadership,
  nodesOf,
  type Standing,
  standingOf,
} from "./connection/attached_nodes.ts";
import { type EventEntry, nodeNameOf, type ObservedEvent, type TimedCuts } from "./events/observed_events.ts";
import { endedLeases } from "./events/ended_leases.ts";
import { FollowedWrite, type TracedLog, type WriteVerdict } from "./events/followed_write.ts";
import { captionOf, type KeyRequest, requestEvent, verdictEvent } from "./events/request_events.ts";
import {
  decimalOf,
  type HexId,
  type ListedMember,
  readKeyPage,
  readMembers,
} from "./connection/responses.ts";
import type { Ballot } from "./connection/trace_watch.svelte.ts";
import { EventSequencer } from "./events/event_sequencer.ts";
import { type AlignedReport, isTrace, type Report, ReportAligner } from "./connection/report_aligner.ts";
import { AttachedClients } from "./connection/attached_clients.svelte.ts";
import { AgreedReplies } from "./connection/agreed_replies.ts";

const MEMBERS_EVERY_MS = 1_000;
const NOW_EVERY_MS = 250;
const FOLLOWED_WRITES_MAX = 50;
/** The URL with a secret at which a command on this machine answers for an endpoint, if it has one. */
export type BaseOf = (endpoint: Endpoint) => string | undefined;
const DIRECT: BaseOf = () => undefined;
const ACCESS_PROBE = { key: btoa("health"), serializable: true, count_only: true };

export class Attachment {
  readonly keys = new KeyList();
  /** The key in the editor. Its text outlasts a look at the log, and a login. */
  keyForm: KeyForm | null = $state.raw(null);
  endpoints: readonly EndpointWatch[] = $state.raw([]);
  /** Null until the list was requested once; empty when no member returned it. */
  members: readonly ListedMember[] | null = $state.raw(null);
  /** The cluster id of the first endpoint that answered. */
  clusterId: HexId | null = $state(null);
  /** The page's clock, updated every `NOW_EVERY_MS`. */
  nowMs = $state(Date.now());
  events: readonly EventEntry[] = $state.raw([]);
  /** The reports to draw, by the keys of the nodes that have any. */
  reports: ReadonlyMap<string, AlignedReport> = $state.raw(new Map());
  readonly clients = new AttachedClients();
  readonly keptEntries = new KeptEntries();
  /** Grows whenever the page connects or detaches. */
  connectionCount = $state(0);
  /** Set only if `cluster start` manages the cluster. */
  control: LocalControl | null = $state.raw(null);
  /**
   * The endpoint that keys are read from and that receives the writes and membership changes. Null selects
   * the leader, or else the first endpoint that answers.
   */
  chosen: Endpoint | null = $state(null);
  /**
   * The selected side pane. While it is null, the page shows the advice if there is any, or else the members.
   */
  pane: "members" | "duties" | null = $state(null);
  /** The newest replies that held at one moment. Every sentence about the present rests on them. */
  #replies: readonly Reading[] = $state.raw([]);
  readonly adviser: Adviser = new Adviser(() =>
    situationOf({
      listed: this.members ?? [],
      readings: this.#replies,
      foreign: this.foreign.map(({ endpoint }) => endpoint),
      user: this.#login?.name ?? null,
      hasRunner: Boolean(this.control?.runner),
    }), (advice) => this.faultStatus !== null && isExplained(advice, this.faultStatus));
  readonly loginProblem: LoginProblem | null = $derived.by(() =>
    loginProblemOf(this.own.map(({ error }) => error), this.source?.loginError ?? null)
  );

  readonly attached: boolean = $derived(this.endpoints.length > 0);
  readonly own: readonly EndpointWatch[] = $derived(
    this.endpoints.filter(({ status }) =>
      status === null || this.clusterId === null || status.header.clusterId === this.clusterId
    ),
  );
  /**
   * Endpoints that belong to another cluster than the first one that answered: shown, but their data is not
   * used.
   */
  readonly foreign: readonly EndpointWatch[] = $derived(
    this.endpoints.filter((watch) => !this.own.includes(watch)),
  );
  readonly nodes: readonly AttachedNode[] = $derived(nodesOf(this.members, this.own));
  readonly #tracedFaults: FaultStatus = $derived(
    tracedFaults(this.nodes, this.own.map(({ trace }) => trace?.faults)),
  );
  /** Null while `cluster start` does not answer: its relays' faults are in no trace. */
  readonly faultStatus: FaultStatus | null = $derived(
    this.control?.status ?? (this.control?.isByHand === false ? null : this.#tracedFaults),
  );
  /** By the newest replies, which may disagree. */
  readonly leader: Leadership | null = $derived(standingOf(this.members, this.own).leader);
  readonly agreed: Standing = $derived(standingOf(this.members, this.#replies));
  /** Recent votes, from the members with a trace stream. */
  readonly ballots: readonly Ballot[] = $derived(this.own.flatMap(({ trace }) => trace?.ballots ?? []));
  /** Message rates on links, from the members with a trace stream. */
  readonly rates: readonly Rate[] = $derived(
    mergedRates(
      this.own.flatMap(({ trace }) => trace?.glance ? [{ by: trace.glance.id, rates: trace.rates }] : []),
    ),
  );
  readonly #answering: readonly EndpointWatch[] = $derived(this.own.filter(({ answers }) => answers));
  readonly #leading: EndpointWatch | undefined = $derived(
    this.#answering.find(({ status }) => status!.header.memberId === this.leader?.id),
  );
  readonly source: EndpointWatch | null = $derived(
    this.endpoints.find(({ endpoint }) => endpoint === this.chosen) ?? this.#leading ?? this.#answering[0] ??
      null,
  );
  /** Client URLs that members advertise, and that are not polled. */
  readonly offers: readonly Endpoint[] = $derived.by(() => {
    // The runner names its own members. Only it knows where real etcd answers the page.
    const runner = this.control?.runner;
    const others = this.nodes.filter(({ name }) =>
      !runner || runner.unmanaged.includes(name) ||
      runner.members.some((one) => one.name === name && one.isExternal)
    );
    const offered = new Set(others.flatMap(({ offered }) => offered ?? []));
    return [...offered].filter((endpoint) => !this.#isPolled(endpoint));
  });

  #abort = new AbortController();
  #wakeMembers = new AbortController();
  #sequencer = new EventSequencer();
  #agreement = new AgreedReplies();
  #history = new KnownHistory();
  #listedAtMs = 0;
  /** The members at whose endpoints the password may be sent. It outlasts a new login. */
  #trustedIds: readonly HexId[] = [];
  #login: Login | null = null;
  #baseOf: BaseOf = DIRECT;
  /** Oldest first. */
  readonly #followedWrites = new Map<FollowedWrite, KeyRequest>();
  readonly #aligner = new ReportAligner();

  /**
   * Starts polling these endpoints.
   * @param login the user for the requests, where the cluster has users.
   */
  connect(endpoints: readonly Endpoint[], login: Login | null = null, baseOf = DIRECT): void {
    this.detach();
    this.#baseOf = baseOf;
    this.#login = login;
    this.#abort = new AbortController();
    this.#sequencer = new EventSequencer();
    this.#agreement = new AgreedReplies();
    this.#history = new KnownHistory();
    const { signal } = this.#abort;
    this.endpoints = endpoints.map((endpoint) => this.#watch(endpoint, true, signal));
    void this.#pollMembers(signal);
    void this.#findKnownMembers(signal);
    void this.#tick(signal);
    void this.adviser.follow((endpoint, path) => this.#askAt(endpoint, path), signal);
    this.keys.onDeleted = async (rows, gateway) => {
      const fact = this.own.some(({ release }) => release?.trace) ? null : await endedLeases(rows, gateway);
      if (fact !== null && !signal.aborted) this.#note({ kind: "clients", fact });
    };
    this.keys.follow(() => this.source?.gateway ?? null, signal);
  }

  /**
   * Attaches to all members of `cluster start`, or to those that the user gave to `cluster view`.
   * @returns false if it does not answer, and this browser has never seen its cluster.
   */
  async connectLocal(control: LocalControl): Promise<boolean> {
    await control.refresh();
    const { status } = control;
    const urls = status?.endpoints ??
      status?.members.filter(({ isExternal }) => !isExternal).map(({ clientUrl }) => clientUrl);
    const named = readEndpoints(
      (urls ?? endpointsNamedBy(control.origin)).slice(0, ENDPOINT_COUNT_MAX).join(),
    );
    if ("kind" in named) return false;
    this.connect(named, null, (endpoint) => control.status?.bridges?.[endpoint]);
    this.#follow(control);
    return true;
  }

  #follow(control: LocalControl): void {
    control.login = this.#login;
    this.control = control;
    void control.follow(this.#abort.signal);
  }

  /** Attaches to the same cluster again, as this user. */
  logIn(login: Login): void {
    const { keyForm } = this;
    this.#reconnect(login, this.own);
    this.keyForm = keyForm;
  }

  /** Forgets all that the page has seen, and polls the same addresses. */
  #reconnect(login: Login | null, watches: readonly EndpointWatch[]): void {
    const { control } = this, trustedIds = this.#trustedIds;
    this.connect(this.#named, login, this.#baseOf);
    this.#trustedIds = trustedIds;
    for (const { endpoint } of watches) this.#startPolling(endpoint, { isNamed: false });
    if (control !== null) this.#follow(control);
  }

  detach(): void {
    if (this.control !== null) this.control.login = null;
    this.#abort.abort();
    this.control = null;
    this.#login = null;
    this.endpoints = [];
    this.#replies = [];
    this.#trustedIds = [];
    this.members = null;
    this.clusterId = null;
    this.events = [];
    this.clients.clear();
    this.#followedWrites.clear();
    this.keptEntries.clear();
    this.connectionCount += 1;
    this.chosen = null;
    this.pane = null;
    this.keys.clear();
    this.keyForm = null;
  }

  /** Polls one more address. */
  alsoAsk(endpoint: Endpoint): void {
    this.#startPolling(endpoint, { isNamed: true });
  }

  /** The name of the member that keys are read from; empty while there is none. */
  get sourceName(): string {
    return this.source?.status ? nodeNameOf(this.nodes, this.source.status.header.memberId) : "";
  }

  /** Opens an empty editor. */
  newKeyForm(): KeyForm {
    const send: SendKeyRequest = (what, body) => {
      const { source, sourceName: name } = this;
      if (source === null) return null;
      const isConditional = what.verb !== "get";
      const ask = () => this.#request(isConditional ? "/v3/kv/txn" : "/v3/kv/range", body);
      const answer = name === "" ? ask() : this.noted({ ...what, name, isConditional }, ask);
      return { member: { name, endpoint: source.endpoint }, answer };
    };
    this.keyForm = new KeyForm(send);
    return this.keyForm;
  }

  /** Sends the visitor's request, and adds its outcome to the events. */
  async noted(request: KeyRequest, send: () => Promise<RequestResult<Json>>): Promise<RequestResult<Json>> {
    const caption = captionOf(request);
    const write = caption && new FollowedWrite(caption, this.#tracedLogs);
    if (write) this.#followedWrites.set(write, request);
    const answer = await send();
    // After the caller has dated the response, so that the chapter opens on the outcome, and not on the wait.
    setTimeout(() => {
      const event = requestEvent(request, answer);
      if (event !== null) this.#note(event);
      if (write === null) return;
      write.look(this.#tracedLogs);
      if (event === null || ["wrote", "deleted"].includes(event.kind)) this.#followedWrites.delete(write);
      else write.fail();
    });
    return answer;
  }

  get #tracedLogs(): readonly TracedLog[] {
    return this.own.flatMap(({ trace }) => trace?.glance ?? []);
  }

  #followWrites(): void {
    for (const [write, request] of this.#followedWrites) {
      write.look(this.#tracedLogs);
      const { verdict } = write;
      if (verdict !== null) void this.#noteVerdict(request, verdict);
      if (verdict !== null || this.#followedWrites.size > FOLLOWED_WRITES_MAX) {
        this.#followedWrites.delete(write);
      }
    }
  }

  async #noteVerdict(request: KeyRequest, verdict: WriteVerdict): Promise<void> {
    // A log shows neither a transaction's value nor whether its comparison held. The key does.
    if (request.isConditional && verdict.fate === "committed") {
      const read = await this.#request("/v3/kv/range", { key: request.key });
      if (read.kind !== "ok" || readKeyPage(read.value)?.rows[0]?.value !== request.value) return;
    }
    this.#note(verdictEvent(request, verdict));
  }

  /** How a lease has ended. Undefined if no leader has reported that, as with etcd. */
  leaseEnd(leaseId: bigint): "expired" | "revoked" | undefined {
    return this.clients.leaseEnd(leaseId);
  }

  #note(what: ObservedEvent): void {
    this.#sequencer.add(Date.now(), what);
    this.events = this.#sequencer.entries;
  }

  of(node: AttachedNode): EndpointWatch | null {
    return this.endpoints.find(({ endpoint }) => endpoint === node.endpoint) ?? null;
  }

  addMember(peerUrl: string, isLearner: boolean): Promise<RequestResult<Json>> {
    return this.#changeMembers("/v3/cluster/member/add", {
      peerURLs: [peerUrl],
      ...(isLearner ? { isLearner } : {}),
    });
  }

  removeMember(id: HexId): Promise<RequestResult<Json>> {
    return this.#changeMembers("/v3/cluster/member/remove", { ID: decimalOf(id) });
  }

  promoteMember(id: HexId): Promise<RequestResult<Json>> {
    return this.#changeMembers("/v3/cluster/member/promote", { ID: decimalOf(id) });
  }

  async #request(path: string, body: Json): Promise<RequestResult<Json>> {
    return await this.source?.gateway.ask(path, body, REQUEST_TIMEOUT_MS) ??
      { kind: "silent", why: "unreachable" };
  }

  async #changeMembers(path: string, body: Json): Promise<RequestResult<Json>> {
    const asked = await this.#request(path, body);
    // The answer contains the members. Waiting for the next round would show the old list beside the new
    // notice.
    if (asked.kind === "ok") this.#updateMembers(readMembers(asked.value));
    return asked;
  }

  async #askAt(endpoint: Endpoint, path: string): Promise<RequestResult<Json>> {
    const watch = this.endpoints.find((one) => one.endpoint === endpoint);
    return await watch?.gateway.ask(path, {}, HASH_MS_MAX) ?? { kind: "silent", why: "unreachable" };
  }

  get #named(): readonly Endpoint[] {
    return this.endpoints.filter(({ isNamed }) => isNamed).map(({ endpoint }) => endpoint);
  }

  #isPolled(endpoint: Endpoint): boolean {
    return this.endpoints.some((watch) => isSameEndpoint(watch.endpoint, endpoint));
  }

  #startPolling(endpoint: Endpoint, { isNamed }: { readonly isNamed: boolean }): void {
    if (this.#isPolled(endpoint) || this.endpoints.length >= 2 * ENDPOINT_COUNT_MAX) return;
    this.endpoints = [...this.endpoints, this.#watch(endpoint, isNamed, this.#abort.signal)];
  }

  #stopPolling(watch: EndpointWatch): void {
    watch.close();
    this.#history.forget(watch.endpoint);
    this.endpoints = this.endpoints.filter((other) => other !== watch);
  }

  #watch(endpoint: Endpoint, isNamed: boolean, signal: AbortSignal): EndpointWatch {
    const watch: EndpointWatch = new EndpointWatch(endpoint, {
      isNamed,
      login: this.#login,
      base: this.#baseOf(endpoint),
      signal,
      onUpdate: () => this.#handlePoll(watch, signal),
      onBeat: (news) => this.#handleBeat(news, signal),
    });
    // The visitor has not typed this address, and another cluster may have taken it from a stopped member.
    if (!isNamed) {
      watch.gateway.mayLogIn = async () => {
        const id = await memberIdAt(endpoint, signal);
        return id !== null && this.#trustedIds.includes(id);
      };
    }
    return watch;
  }

  /** While no named endpoint answers, looks for the members that an earlier visit or `cluster view` has seen. */
  async #findKnownMembers(signal: AbortSignal): Promise<void> {
    while (await pause(NOW_EVERY_MS, signal), !signal.aborted && !this.members?.length) {
      if (!this.endpoints.every(({ isNamed, error }) => !isNamed || error?.kind === "silent")) continue;
      const named = this.#named;
      const reported = this.control?.status?.knownMembers?.filter(({ endpoint }) =>
        readEndpoint(endpoint) === endpoint && isNamedHost(endpoint, named)
      );
      const known = [...reported ?? [], ...membersSeenAt(named)].filter(({ endpoint }) =>
        !this.#isPolled(endpoint)
      );
      await Promise.all([
        ...known.map(async ({ id, endpoint }) => {
          if (await memberIdAt(endpoint, signal) !== id || signal.aborted || this.members?.length) return;
          this.#trustedIds = [...this.#trustedIds, id];
          this.#startPolling(endpoint, { isNamed: false });
        }),
        pause(MEMBERS_EVERY_MS, signal),
      ]);
    }
  }

  #handlePoll(watch: EndpointWatch, signal: AbortSignal): void {
    if (signal.aborted || !this.endpoints.includes(watch)) return;
    this.clusterId ??= this.endpoints.find(({ answers }) => answers)?.status?.header.clusterId ?? null;
    this.#history.take(watch.reply, { clusterId: this.clusterId, nowMs: Date.now() });
    if (!this.#history.isStartedOver) return this.#handleUpdate(signal);
    // The old cluster's users are gone too.
    this.#reconnect(null, this.endpoints);
    this.#sequencer = new EventSequencer({ isStartedOver: true });
  }

  #handleUpdate(signal: AbortSignal): void {
    if (signal.aborted) return;
    if (!this.#isEveryoneNamed()) this.#wakeMembers.abort();
    this.#agree();
    this.#alignReports();
    // Members have no names before the list of members has arrived.
    if (!this.members?.length) return;
    const polled = this.control?.status ? [...this.own, this.control] : this.own;
    this.#sequencer.take({
      nodes: this.nodes,
      leader: this.leader,
      cuts: this.faultStatus?.cuts,
      delays: this.faultStatus?.delays,
      lastCut: this.#lastCut(),
      polledAtMs: Math.min(...polled.map(({ polledAtMs }) => polledAtMs)),
      listedAtMs: this.#answering.length > 0 ? this.#listedAtMs : Infinity,
      leaving: this.#tracedLogs.flatMap(({ log }) =>
        log.flatMap(({ details }) => details?.kind === "remove" ? shortId(details.member) : [])
      ),
      awaitsVotes: this.#awaitsVotes(),
      statuses: this.#answering.map(({ status }) => status!),
      lastHeardMs: (id) => this.#watchOf(id)?.heardAtMs ?? 0,
      timesOf: (id) => this.#watchOf(id)?.times,
    }, Date.now());
    this.events = this.#sequencer.entries;
    if (this.#sequencer.awaitsList) this.#wakeMembers.abort();
  }

  #watchOf(id: HexId): EndpointWatch | undefined {
    return this.own.find(({ status }) => status?.header.memberId === id);
  }

  /** The cuts and their time come from one source: the relays, or the members that apply them. */
  #lastCut(): TimedCuts | null {
    const { hasRelays, cuts = [], cutAtMs } = this.control?.status ?? {};
    if (hasRelays) return cutAtMs === undefined ? null : { cuts, atMs: cutAtMs };
    const times = this.own.flatMap(({ trace, times }) => trace?.faults ? times.cutAtMs ?? [] : []);
    return times.length === 0 ? null : { cuts: this.#tracedFaults.cuts, atMs: Math.max(...times) };
  }

  #agree(): void {
    const { outdated, agreed } = this.#agreement.take(this.own.map(({ reply }) => reply), Date.now());
    if (agreed !== null) this.#replies = agreed;
    for (const watch of this.own) {
      if (outdated.some(({ endpoint }) => endpoint === watch.endpoint)) watch.retry();
    }
  }

  #alignReports(): void {
    const pausedNames = this.control?.status?.members.filter(({ paused }) => paused).map(({ name }) => name);
    const newest = new Map<string, Report>();
    for (const node of this.nodes) {
      const watch = this.of(node);
      // A paused process keeps the state that it reported last.
      const hasState = node.state === "answers" || pausedNames?.includes(node.name);
      if (hasState && watch?.status) newest.set(node.key, watch.trace?.glance ?? watch.status);
    }
    const voters = this.nodes.filter(({ id, isLearner }) => id !== null && !isLearner).map(({ key }) => key);
    const reports = this.#aligner.align(newest, { voters, nowMs: Date.now() });
    for (const [key, { report }] of reports) if (isTrace(report)) this.keptEntries.take(key, report);
    this.reports = reports;
  }

  #awaitsVotes(): boolean {
    const { id, term = 0 } = this.leader ?? {};
    return this.own.some(({ answers, status, trace }) =>
      answers && (trace?.glance?.term ?? term) < term &&
      (status!.term >= term || status!.header.memberId === id)
    );
  }

  #handleBeat({ member, ballots, discarded, clients }: TraceNews, signal: AbortSignal): void {
    if (signal.aborted) return;
    if (clients && this.nodes.some(({ id }) => id === member)) this.clients.take(clients);
    this.#alignReports();
    const nameOf = (id: HexId) => nodeNameOf(this.nodes, id);
    for (const { voter, candidate, term, granted, askedBy } of ballots) {
      const name = nameOf(voter);
      if (askedBy) this.#note({ kind: "handedOver", name: nameOf(askedBy), words: [name, String(term)] });
      this.#note({ kind: "voted", name, candidate: nameOf(candidate), term, granted });
    }
    for (const { first, last } of discarded) {
      this.#note({ kind: "discarded", name: nameOf(member), first, last });
    }
  }

  async #pollMembers(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const askedAtMs = Date.now();
      const asked = await this.#mostUpToDate()?.gateway.ask("/v3/cluster/member/list", {});
      if (signal.aborted) return;
      if (asked !== undefined && asked.kind !== "silent") this.#listedAtMs = askedAtMs;
      if (asked?.kind === "ok") this.#updateMembers(readMembers(asked.value));
      // An open watch survives `auth enable`, but the runner's membership changes need the login.
      if (this.control?.runner && this.#login === null) {
        void this.source?.gateway.ask("/v3/kv/range", ACCESS_PROBE);
      }
      if (asked !== undefined) this.members ??= [];
      this.#wakeMembers = new AbortController();
      await pause(MEMBERS_EVERY_MS, AbortSignal.any([signal, this.#wakeMembers.signal]));
    }
  }

  /**
   * A member that is behind returns an old list of members. So once there is a list, it is not replaced by
   * that of a member that has applied less than one that has fallen silent.
   */
  #mostUpToDate(): EndpointWatch | undefined {
    const appliedBy = ({ status }: EndpointWatch) => status?.applied ?? status?.index ?? 0;
    const compared = this.members?.length ? this.own : this.#answering;
    const most = Math.max(...compared.map(appliedBy));
    return this.#leading ?? this.#answering.find((watch) => appliedBy(watch) === most);
  }

  /** Whether the list has a name for each member that answers: a new member gets its name when it starts. */
  #isEveryoneNamed(): boolean {
    const named = new Set(this.members?.filter(({ name }) => name !== "").map(({ id }) => id));
    return this.own.every(({ answers, status }) => !answers || named.has(status!.header.memberId));
  }

  #updateMembers(members: readonly ListedMember[] | null): void {
    if (members === null || members.length === 0) return;
    this.members = members;
    for (const watch of this.endpoints) this.#followList(watch, members);
    this.#trustedIds = members.map(({ id }) => id);
    const named = this.#named, seen = membersSeenAt(named);
    for (const offer of this.offers) {
      const wasPolled = seen.some(({ id, endpoint }) => endpoint === offer && this.#trustedIds.includes(id));
      if (wasPolled || isNamedHost(offer, named)) this.#startPolling(offer, { isNamed: false });
    }
    const polled = this.nodes.flatMap(({ id, endpoint }) => id && endpoint ? [{ id, endpoint }] : []);
    rememberCluster({ named, command: this.control?.origin ?? null, members: polled });
    this.#handleUpdate(this.#abort.signal);
  }

  #followList(watch: EndpointWatch, members: readonly ListedMember[]): void {
    const { endpoint, status, answers, isNamed } = watch;
    if (!this.#isAdvertised(endpoint)) {
      // An address that came from the list is dropped together with its member, which may still be answering.
      if (!isNamed) this.#stopPolling(watch);
      return;
    }
    const isReplaced = !answers && status !== null &&
      !members.some(({ id }) => id === status.header.memberId);
    if (isReplaced) watch.reset();
  }

  #isAdvertised(endpoint: Endpoint): boolean {
    return this.members?.flatMap(advertisedEndpoints).some((one) => isSameEndpoint(one, endpoint)) ?? false;
  }

  /**
   * Syncs the polled endpoints with `cluster start`, which knows first when a member is added, removed or
   * restarted.
   */
  #followRunner(): void {
    const members = this.control?.runner?.members;
    if (members === undefined) return;
    for (const { clientUrl, running, isExternal } of members) {
      if (running && !isExternal) this.alsoAsk(clientUrl);
    }
    for (const watch of this.endpoints.filter(({ error }) => error?.kind === "silent")) {
      const member = members.find(({ clientUrl }) => clientUrl === watch.endpoint);
      if (member?.running && !member.paused) watch.retry();
      if (member === undefined && !this.#isAdvertised(watch.endpoint)) this.#stopPolling(watch);
    }
  }

  async #tick(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      this.nowMs = Date.now();
      this.#followRunner();
      this.#followWrites();
      const facts = this.clients.look(this.nodes, (node) => this.of(node));
      for (const fact of facts) this.#note({ kind: "clients", fact });
      this.#agree();
      this.#alignReports();
      if (this.#sequencer.awaitsList) this.#wakeMembers.abort();
      if (this.#sequencer.isWaiting) this.own.forEach((watch) => watch.retry());
      await pause(NOW_EVERY_MS, signal);
    }
  }
}

/** A write or a membership change takes effect only after the cluster has committed it. */
const REQUEST_TIMEOUT_MS = 8_000;
/** For its hash, a member reads its whole database. */
const HASH_MS_MAX = 120_000;

export const [getAttachment, setAttachment] = createContext<Attachment>();
