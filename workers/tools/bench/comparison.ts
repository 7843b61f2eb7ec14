// What the benchmarks that compare Flotilla with etcd share: the products, the client and the table of medians.

import { BenchCluster, ETCD, FLOTILLA } from "./bench_cluster.ts";
import { type LoadClient, startGoClient } from "./go_client.ts";
import { load, PUTS, READS, SERIALIZABLE_READS } from "./load_client.ts";

const withEtcd = Deno.args.includes("--with-etcd");

export const PRODUCTS = withEtcd ? [FLOTILLA, ETCD] : [FLOTILLA];

const LIGHT_CALLS = { put: PUTS, read: READS, serializableRead: SERIALIZABLE_READS };
const LIGHT_CLIENT: LoadClient = {
  name: "Flotilla's light client",
  load: ({ endpoint, call, ...round }) => load({ ...round, endpoints: [endpoint], calls: LIGHT_CALLS[call] }),
  close: () => {},
};

/** One row's measurements, indexed by round and then by position in PRODUCTS. */
export type Rounds = number[][];

export interface Row {
  readonly what: string;
  readonly digits: number;
  readonly rounds: Rounds;
}

export function print(rows: readonly Row[]): void {
  const names = PRODUCTS.map(({ name }) => name);
  const cells = [["", ...names, ...(withEtcd ? ["ratio"] : [])]];
  for (const { what, digits, rounds } of rows) {
    const figures = names.map((_, at) => median(rounds.map((round) => round[at]!)).toFixed(digits));
    const ratios = withEtcd ? [median(rounds.map(([ours, theirs]) => ours! / theirs!)).toFixed(2)] : [];
    cells.push([what, ...figures, ...ratios]);
  }
  const widths = cells[0]!.map((_, column) => Math.max(...cells.map((row) => row[column]!.length)));
  for (const row of cells) {
    console.log(
      row.map((cell, i) => i === 0 ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]! + 2)).join(""),
    );
  }
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!;
}

/** The numbers of an option such as `--clients 1,128`. */
export function numbersAfter(option: string, otherwise: readonly number[]): readonly number[] {
  const at = Deno.args.indexOf(option);
  return at < 0 ? otherwise : Deno.args[at + 1]!.split(",").map(Number);
}

/** The first start after a source change builds the bundle, which would distort startup time and memory. */
export async function startOnce(): Promise<void> {
  const cluster = new BenchCluster(FLOTILLA, 1);
  try {
    await cluster.ready();
  } finally {
    await cluster.dispose();
  }
}

export async function chooseClient(): Promise<LoadClient> {
  const go = Deno.args.includes("--light-client") ? LIGHT_CLIENT : await startGoClient();
  if (typeof go !== "string") return go;
  console.log(`etcd's Go client is not available: ${go}`);
  return LIGHT_CLIENT;
}
