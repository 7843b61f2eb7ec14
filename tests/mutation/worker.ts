// A process that runs tests on mutants. It runs inside the sandbox, reads one order from each line, and
// writes one answer line. runner.ts watches it from outside, because a process cannot report its own endless
// loop.
//
//   worker.ts TEST_FILE…       with ACTIVE_MUTANT set to a number, that mutant is active before any module is loaded

import { resolve } from "node:path";
import process from "node:process";
import { activate, hits } from "./switches.ts";

export interface TestRecord {
  readonly name: string;
  /** CPU time, so that a busy machine does not matter. */
  readonly ms: number;
  /** How often each mutant was reached, for those that were. */
  readonly hits: readonly (readonly [mutant: number, count: number])[];
}

export interface Trial {
  /** The test's index in the survey. */
  readonly test: number;
  /** Its CPU time in the survey. */
  readonly ms: number;
  /** A mutant that is reached more often is in an endless loop. */
  readonly hitsMax: number;
}

export type Order =
  | { readonly kind: "survey" }
  | { readonly kind: "test"; readonly mutant: number; readonly trials: readonly Trial[] };

export type Answer =
  /** `onLoad`: mutants that are reached while modules are loaded. */
  | { readonly kind: "survey"; readonly tests: readonly TestRecord[]; readonly onLoad: readonly number[] }
  /** A test of the survey has failed, without any mutant. */
  | { readonly kind: "failure"; readonly test: string; readonly error: string }
  | { readonly kind: "result" } & TestResult;

interface TestResult {
  /** The test that failed; null when none did. */
  readonly by: string | null;
  /**
   * The test also fails without the mutant, because this mutant or an earlier one has changed global state.
   */
  readonly hasChangedState: boolean;
}

interface TestCase {
  readonly name: string;
  readonly run: () => unknown;
}

/** What tests use of Deno's test context. A step that fails ends its test. */
const CONTEXT = { step: async (_name: string, run: (t: unknown) => unknown) => void await run(CONTEXT) };

if (import.meta.main) {
  for (const name of ["log", "info", "warn", "error"] as const) console[name] = () => {};
  const active = Deno.env.get("ACTIVE_MUTANT");
  if (active !== undefined) activate(Number(active), 1_000_000);
  const tests = await collect(Deno.args);
  const onLoad = hitMutants().map(([mutant]) => mutant);
  for await (const line of lines(Deno.stdin.readable)) {
    const order = JSON.parse(line) as Order;
    const answer: Answer = order.kind === "test"
      ? { kind: "result", ...await test(order.mutant, order.trials, tests) }
      : await survey(tests, onLoad);
    Deno.stdout.writeSync(new TextEncoder().encode(`${JSON.stringify(answer)}\n`));
  }
}

/** Loads test files without running them. */
async function collect(files: readonly string[]): Promise<TestCase[]> {
  const tests: TestCase[] = [];
  (Deno as { test: unknown }).test = (test: string | Deno.TestDefinition, run: (t: unknown) => unknown) => {
    if (typeof test === "string") tests.push({ name: test, run: () => run(CONTEXT) });
    else if (!test.ignore) tests.push({ name: test.name, run: () => test.fn(CONTEXT as never) });
  };
  for (const file of files) await import(`file://${resolve(file)}`);
  return tests;
}

async function survey(tests: readonly TestCase[], onLoad: readonly number[]): Promise<Answer> {
  const records: TestRecord[] = [];
  for (const { name, run } of tests) {
    hits.fill(0);
    const startedMs = cpuTimeMs();
    try {
      await run();
    } catch (error) {
      return { kind: "failure", test: name, error: String(error) };
    }
    records.push({ name, ms: cpuTimeMs() - startedMs, hits: hitMutants() });
  }
  return { kind: "survey", tests: records, onLoad };
}

async function test(
  mutant: number,
  trials: readonly Trial[],
  tests: readonly TestCase[],
): Promise<TestResult> {
  for (const { test, hitsMax } of trials) {
    const { name, run } = tests[test]!;
    hits[mutant] = 0;
    activate(mutant, hitsMax);
    // A test that expects an error may have caught the one that ended an endless loop.
    const isKilled = !await succeeds(run) || hits[mutant] > hitsMax;
    if (!isKilled) continue;
    activate(-1);
    return { by: name, hasChangedState: !await succeeds(run) };
  }
  return { by: null, hasChangedState: false };
}

async function succeeds(run: () => unknown): Promise<boolean> {
  try {
    await run();
    return true;
  } catch {
    return false;
  }
}

function cpuTimeMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function hitMutants(): [mutant: number, count: number][] {
  return [...hits.entries()].filter(([, count]) => count > 0);
}

export async function* lines(stream: ReadableStream<Uint8Array<ArrayBuffer>>): AsyncGenerator<string> {
  let rest = "";
  for await (const chunk of stream.pipeThrough(new TextDecoderStream())) {
    const parts = (rest + chunk).split("\n");
    rest = parts.pop()!;
    yield* parts;
  }
}
