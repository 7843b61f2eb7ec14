// Answers an in-process page with the replies of a recording, each after a delay of its own.

import { utf8 } from "#core/base/bytes.ts";
import type { Prng } from "#core/base/prng.ts";
import { unknownView } from "#core/cluster/frame/unknown_view.ts";
import type { Recording } from "./recording.ts";

const STEP_MS = 20;
const BEAT_MS = 200;
const DELAY_MS_MAX = 60;

export class RecordedMembers {
  /** The address that `cluster start` gives its page. */
  readonly controlUrl = `http://127.0.0.1:1/${"0".repeat(32)}`;
  nowMs: number;
  readonly #replies: Recording["replies"];
  readonly #current = new Map();
  readonly #traces = new Map();
  readonly #random: Prng;
  readonly #loop;
  #requests = [];
  #deliveries = [];

  constructor(page, { replies }: Recording, { random, fromMs }: { random: Prng; fromMs: number }) {
    this.#replies = [...replies];
    this.#random = random;
    this.#loop = page.tab.loop;
    this.nowMs = fromMs;
    this.#advance();
    page.tab.onFetch = (address, { signal }) => {
      const { promise, resolve, reject } = Promise.withResolvers();
      signal?.addEventListener("abort", () => reject(signal.reason));
      if (address.startsWith(this.controlUrl)) resolve(Response.json(this.#current.get("runner")));
      else this.#requests.push({ url: new URL(address), resolve, reject });
      return promise;
    };
  }

  /** Each has a name and its client URLs. */
  get listed() {
    return this.#current.get("list");
  }

  /** Lets a few milliseconds pass for the members and the page alike. */
  async step(): Promise<void> {
    this.nowMs += STEP_MS;
    const changed = this.#advance();
    this.#requests = this.#requests.filter((request) => !this.#answer(request));
    for (const name of this.#traces.keys()) {
      if (changed.includes(`${name} trace`) || this.nowMs % BEAT_MS < STEP_MS) this.#beat(name);
    }
    const due = this.#deliveries.filter(({ atMs }) => atMs <= this.nowMs);
    this.#deliveries = this.#deliveries.filter((one) => !due.includes(one));
    for (const { deliver } of due) deliver();
    await this.#loop.pass(STEP_MS);
  }

  /** @returns the sources that have changed. */
  #advance(): string[] {
    const count = this.#replies.findLastIndex(([atMs]) => atMs <= this.nowMs) + 1;
    const due = this.#replies.splice(0, count);
    for (const [, source, value] of due) this.#current.set(source, value);
    return due.map(([, source]) => source);
  }

  #beat(name: string): void {
    const reported = this.#current.get(`${name} trace`), stream = this.#traces.get(name);
    if (!reported) {
      this.#traces.delete(name);
      return stream.close();
    }
    if (this.#current.get(`${name} status`) === "open") return;
    const glance = { ...unknownView({ id: reported.id, name, voters: [] }), ...reported, heard: [] };
    stream.enqueue(utf8(`${JSON.stringify({ beat: { glance, messages: [], events: [] } })}\n`));
  }

  /** @returns false while a frozen member leaves the request open. */
  #answer({ url, resolve, reject }): boolean {
    const { name } = this.listed.find(({ clientURLs }) => clientURLs.includes(url.origin)) ?? {};
    const status = this.#current.get(`${name} status`);
    if (status === "open") return false;
    const response = status && this.#respond(name, url.pathname, status);
    const deliver = () => response ? resolve(response) : reject(new TypeError("Failed to fetch"));
    this.#deliveries.push({ atMs: this.nowMs + this.#random.below(DELAY_MS_MAX), deliver });
    return true;
  }

  #respond(name: string, path: string, status): Response {
    const { header, version } = status;
    switch (path) {
      case "/version":
        return Response.json({
          etcdserver: version,
          ...this.#current.has(`${name} trace`) && { flotilla: "1.0.0", trace: "/trace" },
        });
      case "/trace":
        return new Response(new ReadableStream({ start: (stream) => void this.#traces.set(name, stream) }));
      case "/v3/watch":
        return new Response(new ReadableStream());
      case "/v3/maintenance/status":
        return Response.json(status);
      case "/v3/cluster/member/list":
        return Response.json({ header, members: this.listed });
      default:
        return Response.json({ header });
    }
  }
}
