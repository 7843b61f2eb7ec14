// The loopback HTTP server through which a drill's shim scripts (systemctl, hint, …) run commands in the
// drill process. It streams JSON lines, and rejects requests without the drill's secret key, such as a
// browser's.

import type { Call, Program } from "./programs.ts";
import { admit, routes } from "#workers/routes/admit.js";

const HOST = "127.0.0.1";
const FORBIDDEN = 403;
const ROUTES = routes([["run", "/", "POST", "own", "none"]]);

/** What a program prints, and its exit status at the end. */
export type ControlMessage = { readonly out: string } | { readonly error: string } | {
  readonly status: number;
};

export type ControlRequest = Pick<Call, "machine" | "args"> & { readonly program: string };

export class Control {
  readonly #server: Deno.HttpServer<Deno.NetAddr>;
  readonly #key = crypto.randomUUID();
  readonly #run: (program: string, call: Call) => ReturnType<Program>;

  constructor(run: (program: string, call: Call) => ReturnType<Program>) {
    this.#run = run;
    this.#server = Deno.serve(
      { hostname: HOST, port: 0, onListen: () => {} },
      (request) => {
        const { method, url } = request, headers = Object.fromEntries(request.headers);
        const isAdmitted = admit(ROUTES, { method, url, headers }).name !== null;
        return isAdmitted && headers.authorization === this.#key
          ? this.#answer(request)
          : new Response(null, { status: FORBIDDEN });
      },
    );
  }

  /** Where to ask, and with which key: for the programs of this drill alone. */
  get address(): { readonly port: number; readonly key: string } {
    return { port: this.#server.addr.port, key: this.#key };
  }

  close(): void {
    void this.#server.shutdown();
  }

  async #answer(request: Request): Promise<Response> {
    const { program, machine, args }: ControlRequest = await request.json();
    // The program ends when its client does, by Ctrl+C.
    const reader = new AbortController();
    const lines = new ReadableStream<string>({
      start: async (stream) => {
        const send = (answer: ControlMessage): void => {
          if (!reader.signal.aborted) stream.enqueue(`${JSON.stringify(answer)}\n`);
        };
        const status = await this.#run(program, {
          machine,
          args,
          gone: reader.signal,
          out: (out) => send({ out }),
          error: (error) => send({ error }),
        });
        send({ status });
        if (!reader.signal.aborted) stream.close();
      },
      cancel: () => reader.abort(),
    });
    return new Response(lines.pipeThrough(new TextEncoderStream()));
  }
}
