// A member or a command on a pseudo-terminal, in a folder of the test's choice.

import { shellWord } from "#core/base/shell_word.ts";
import { pathOf } from "#workers/command/project.js";
import {
  eventually,
  type MemberProcess,
  taskArguments,
} from "#workers/tools/local_members/member_process.ts";
import type { Bench } from "../support/tools.ts";

const MEMBER = [Deno.execPath(), ...taskArguments()].map(shellWord).join(" ");

export class Terminal {
  readonly folder: string;
  readonly #process: MemberProcess;
  #hasEnded = false;

  /** @param line as a member prints it, from `flotilla` on. */
  constructor(bench: Bench, line: string, folder = `${bench.root}/home`, env: Record<string, string> = {}) {
    Deno.mkdirSync(folder, { recursive: true });
    this.folder = Deno.realPathSync(folder);
    // The launcher would only add to the time of each start.
    const command = line.replace(
      /^flotilla( member)?/,
      (_, member) => member ? MEMBER : shellWord(pathOf("flotilla")),
    );
    const script = ["script", "-qfec", `stty cols 100; echo "group $$"; exec ${command}`, "/dev/null"];
    this.#process = bench.run("env", ["-C", folder, ...script], { NO_COLOR: "1", SHELL: "/bin/sh", ...env });
    void this.#process.ended.then(() => this.#hasEnded = true);
    bench.keep({ kill: () => this.signal("SIGKILL").catch(() => {}) });
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  get text(): string {
    return this.#process.output.replaceAll("\r", "");
  }

  /** Fails, instead of waiting for ever, if the command goes on. */
  get ended(): Promise<{ readonly code: number; readonly text: string }> {
    return eventually(
      "the end of the command",
      async () => this.#hasEnded ? { code: (await this.#process.ended).code, text: this.text } : null,
    );
  }

  /**
   * Waits for the pattern, in which a space also matches the break between two rows.
   * @param from an earlier length of `text`.
   */
  async says(pattern: RegExp, from = 0): Promise<RegExpExecArray> {
    const wrapped = new RegExp(pattern.source.replaceAll(" ", "\\s+"), pattern.flags);
    const find = () => wrapped.exec(this.text.slice(from));
    await this.#process.printed(Object.assign(new RegExp(pattern), { test: () => find() !== null }));
    return find()!;
  }

  async serving(): Promise<this> {
    await this.says(/Read it:.*\n/);
    return this;
  }

  /** The commands that it has offered for starting a member again, each with the folder that it named. */
  offers(from = 0): { readonly line: string; readonly folder: string | null }[] {
    const offer = /[Rr]un\s+(?:this|its\s+command)\s+in\s+([^:]*):((?:\s+flotilla member.*\n)+)/g;
    return [...this.text.slice(from).matchAll(offer)].flatMap(([, where, lines]) =>
      lines!.match(/flotilla member.*/g)!.map((line) => ({
        line,
        folder: where!.startsWith("/") ? where! : null,
      }))
    );
  }

  async signal(name: Deno.Signal): Promise<void> {
    const [, group] = await this.says(/group (\d+)\n/);
    if (!this.#hasEnded) Deno.kill(-Number(group), name);
    await this.#process.ended;
  }
}

/** The README's three members, with the key hello. */
export async function threeMembers(
  bench: Bench,
  flags = "",
  thirdFolder?: string,
): Promise<[Terminal, Terminal, Terminal]> {
  const first = await new Terminal(bench, `flotilla member ${flags}`).serving();
  const [, join] = await first.says(/Add a member: (\S.*)\n/);
  const second = await new Terminal(bench, join!).serving();
  const third = await new Terminal(bench, join!, thirdFolder).serving();
  await Promise.all([first, second].map((one) => one.says(/infra3 joined/)));
  const hello = { key: btoa("hello"), value: btoa("world") };
  await eventually("the first write", async () => (await call(2379, "put", hello, 2_000)).header ?? null);
  return [first, second, third];
}

async function call(port: number, method: string, body: object, timeoutMs: number) {
  const request = { method: "POST", body: JSON.stringify(body), signal: AbortSignal.timeout(timeoutMs) };
  return await fetch(`http://127.0.0.1:${port}/v3/kv/${method}`, request).then((one) => one.json()).catch(
    () => ({}),
  );
}

/** @returns whether the write was acknowledged. */
export async function put(port: number, key: string, timeoutMs = 2_000): Promise<boolean> {
  return "header" in await call(port, "put", { key: btoa(key) }, timeoutMs);
}

/** Waits for a linearizable read. */
export function keysAt(port: number): Promise<string[]> {
  return eventually(`a read at ${port}`, async () => {
    const { header, kvs = [] } = await call(port, "range", { key: "AA==", range_end: "AA==" }, 2_000);
    return header ? kvs.map(({ key }: { key: string }) => atob(key)) : null;
  });
}
