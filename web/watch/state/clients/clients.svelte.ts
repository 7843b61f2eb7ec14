// Sends the requests of this page's clients: the buttons and forms, the terminal and the load.

import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { Press } from "#core/cluster/actions/operator_event.ts";
import { demandMember } from "#core/cluster/frame/reading.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import type { KeySpan } from "#core/member/kv/key_text.ts";
import type { Page } from "#web/app/page.svelte.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Presses } from "../player/presses.ts";
import { KeyClient } from "./key_client.svelte.ts";
import { Proxy } from "./proxy.svelte.ts";
import type { Recorders } from "./recorders.svelte.ts";

/** A watch that a client of this page has open. */
export interface OpenWatch {
  readonly id: number;
  readonly client: string;
  /** The watched keys, as they were typed. */
  readonly what: string;
  readonly member: MemberId;
  readonly range: KeySpan;
  /** The virtual time at which it was opened. */
  readonly sinceMs: number;
  /** Revision of the newest change that the watch has delivered; 0 before the first. */
  readonly lastRevision: number;
}

interface Deps {
  readonly page: Page;
  readonly player: Readonly<Player>;
  readonly presses: Readonly<Presses>;
  readonly recorders: Pick<Recorders, "clientRequests">;
}

export class Clients {
  /** The visitor's own puts and gets. */
  own: Readonly<KeyClient> = $state.raw(this.#newKeyClient());
  watches: readonly OpenWatch[] = $state.raw([]);
  readonly proxy: Readonly<Proxy> = new Proxy();

  readonly #deps: Deps;
  /** Whether the last write failed because the database was full. */
  #isFull = false;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** Sends a request, and records it in the clients' history. In the past it begins a branch, like any action. */
  async request(
    client: string,
    at: string | null,
    request: ClientRequest,
    press: Press = { id: this.#deps.presses.nextId(), isLast: true },
  ): Promise<ClientResponse> {
    const { player, presses, recorders } = this.#deps;
    const { own } = this;
    await player.present();
    // This request has caused the branch, so its client stays on it and shows the response.
    this.own = own;
    const member = this.proxy.route(client, at, player.frame);
    const send = () => recorders.clientRequests.send(client, member, request, press);
    if (press.isLast) presses.record(press.id, send);
    const response = await send();
    if (request.kind === "put" || request.kind === "txn") this.#warnIfFull(response);
    return response;
  }

  /** The file that `etcdctl snapshot save` fetches. Rejects with a plain sentence if the member does not run. */
  async snapshotFile(name: string): Promise<Uint8Array<ArrayBuffer>> {
    const { player } = this.#deps;
    const { snapshotFile } = await import("./snapshot_file.ts");
    return await snapshotFile(player, demandMember(player.frame, name).name);
  }

  /** Lists a watch, or updates it. */
  listWatch(watch: OpenWatch): void {
    this.unlistWatch(watch.id);
    this.watches = [...this.watches, watch].sort((a, b) => a.id - b.id);
  }

  unlistWatch(id: number): void {
    this.watches = this.watches.filter((one) => one.id !== id);
  }

  /** Called for another run, so that a late response from the previous one is not shown. */
  forgetResponse(): void {
    this.own = this.#newKeyClient();
  }

  #newKeyClient(): KeyClient {
    return new KeyClient((at, request) => this.request("you", at, request), () => this.#deps.player.frame);
  }

  /** Shows a notice when the database becomes full, but not for each further failed write. */
  #warnIfFull(response: ClientResponse): void {
    const { page } = this.#deps;
    const isFull = isEtcdError(response) && response.message.endsWith("database space exceeded");
    if (isFull && !this.#isFull) page.notice = () => page.text.keys.noSpace;
    this.#isFull = isFull;
  }
}
