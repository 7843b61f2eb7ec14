// Runs the tests on each mutant: those that reach it, fastest first, until one fails. Two processes share the
// work. A process that does not end is killed, and the mutant counts as killed, too.

import { type Answer, lines, type Order, type Trial } from "./worker.ts";
import type { Mutant, Sandbox } from "./sandbox.ts";

export interface MutantResult {
  readonly mutant: Mutant;
  /** The test that killed it; null for a survivor. */
  readonly by: string | null;
}

/** A mutant that is reached this many times more often than the original code is in an endless loop. */
const ENDLESS_FACTOR = 100;
/** For endless loops that do not reach the mutant. It comes on top of the time that the tests need. */
const HANG_MS = 60_000;
/** A busy machine may stretch the tests' CPU time this much. A survivor must not pass for an endless loop. */
const SLOWDOWN_MAX = 20;
/** Slower tests are not used, because a thousand mutants would wait for them. */
const TEST_MS_MAX = 300;
/** The page tests need up to half of this. */
const MEMORY_MB_MAX = 3_000;

/**
 * Tests every mutant of a sandbox.
 * @param testFiles paths in the tree.
 * @param onResult called with each result.
 * @throws when the tests fail, or do not end, without any mutant.
 */
export async function testMutants(
  sandbox: Sandbox,
  testFiles: readonly string[],
  { processCount = 2, testMsMax = TEST_MS_MAX, onResult = (_: MutantResult) => {} } = {},
): Promise<MutantResult[]> {
  const first = new WorkerProcess(sandbox, testFiles);
  const survey = await first.ask({ kind: "survey" }, 30 * HANG_MS);
  if (survey?.kind !== "survey") {
    await first.stop();
    const cause = survey?.kind === "failure" ? `: "${survey.test}": ${survey.error}` : ", or do not end";
    throw new Error(`the tests do not pass without a mutant${cause}`);
  }
  const quickFirst = survey.tests.map((record, test) => ({ ...record, test, hits: new Map(record.hits) }))
    .filter(({ ms }) => ms <= testMsMax)
    .sort((a, b) => a.ms - b.ms);
  const onLoad = new Set(survey.onLoad);
  const waiting = [...sandbox.mutants];
  const results: MutantResult[] = [];

  const test = async (worker: WorkerProcess, mutant: Mutant): Promise<string | null> => {
    const trials = quickFirst.flatMap(({ test, ms, hits }) => {
      const count = hits.get(mutant.id);
      return count === undefined ? [] : [{ test, ms, hitsMax: ENDLESS_FACTOR * count }];
    });
    const by = await worker.test(mutant, trials);
    if (by !== null || !onLoad.has(mutant.id)) return by;
    // Mutants in code that runs while modules are loaded need a new process, and all tests.
    const fresh = new WorkerProcess(sandbox, testFiles, mutant);
    const late = await fresh.test(mutant, quickFirst.map(({ test, ms }) => ({ test, ms, hitsMax: 1e9 })));
    await fresh.stop();
    return late;
  };
  const run = async (worker: WorkerProcess) => {
    for (let mutant = waiting.shift(); mutant !== undefined; mutant = waiting.shift()) {
      const result = { mutant, by: await test(worker, mutant) };
      results.push(result);
      onResult(result);
    }
    await worker.stop();
  };
  const others = Array.from({ length: processCount - 1 }, () => new WorkerProcess(sandbox, testFiles));
  await Promise.all([first, ...others].map(run));
  return results.sort((a, b) => a.mutant.id - b.mutant.id);
}

/** A process of worker.ts. It is started when it is needed, and again after it was killed. */
class WorkerProcess {
  readonly #sandbox: Sandbox;
  readonly #testFiles: readonly string[];
  readonly #active: Mutant | null;
  #process: { process: Deno.ChildProcess; answers: AsyncGenerator<string> } | null = null;
  /** Whether the current process has already tested a mutant. */
  #hasTested = false;

  /** @param active a mutant that is active before any module is loaded. */
  constructor(sandbox: Sandbox, testFiles: readonly string[], active: Mutant | null = null) {
    this.#sandbox = sandbox;
    this.#testFiles = testFiles;
    this.#active = active;
  }

  async test(mutant: Mutant, trials: readonly Trial[]): Promise<string | null> {
    if (trials.length === 0) return null;
    const isFresh = !this.#hasTested;
    const msMax = HANG_MS + SLOWDOWN_MAX * trials.reduce((sum, { ms }) => sum + ms, 0);
    const answer = await this.ask({ kind: "test", mutant: mutant.id, trials }, msMax);
    if (answer?.kind !== "result") return "the process, which broke off or did not end";
    this.#hasTested = true;
    if (!answer.hasChangedState) return answer.by;
    // The process has changed state. Restart it, so that this does not kill the next mutant, and repeat the
    // test if an earlier mutant may be the cause.
    await this.stop();
    return isFresh ? answer.by : await this.test(mutant, trials);
  }

  /** Null when the process ends, or is killed, without an answer. */
  async ask(order: Order, msMax: number): Promise<Answer | null> {
    const { process, answers } = this.#process ??= this.#spawn();
    const killTimer = setTimeout(() => process.kill("SIGKILL"), msMax);
    const writer = process.stdin.getWriter();
    // A process that has ended rejects the write, and gives no answer either.
    await writer.write(new TextEncoder().encode(`${JSON.stringify(order)}\n`)).catch(() => {});
    writer.releaseLock();
    const answer = await answers.next();
    clearTimeout(killTimer);
    if (!answer.done) return JSON.parse(answer.value) as Answer;
    await this.stop();
    return null;
  }

  async stop(): Promise<void> {
    if (this.#process === null) return;
    const { process } = this.#process;
    this.#process = null;
    this.#hasTested = false;
    await process.stdin.close().catch(() => {});
    await process.status;
  }

  #spawn() {
    const args = [
      "run",
      "-A",
      "--no-check",
      "--no-lock",
      `--v8-flags=--max-old-space-size=${MEMORY_MB_MAX}`,
    ];
    const process = new Deno.Command(Deno.execPath(), {
      args: [...args, "tests/mutation/worker.ts", ...this.#testFiles],
      cwd: this.#sandbox.root,
      env: this.#active === null ? {} : { ACTIVE_MUTANT: String(this.#active.id) },
      stdin: "piped",
      stdout: "piped",
      stderr: "null",
    }).spawn();
    return { process, answers: lines(process.stdout) };
  }
}
