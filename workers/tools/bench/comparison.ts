// What the benchmarks that compare Flotilla with etcd share: the products, the client and the table of medians.

import { basename, resolve } from "node:path";
import { count } from "#core/cluster/sentences/sentences_en.ts";
import { BenchCluster, ETCD, FLOTILLA, productOfClone, type Role } from "./bench_cluster.ts";
import { type LoadClient, startGoClient } from "./go_client.ts";
import { load, PUTS, READS, SERIALIZABLE_READS } from "./load_client.ts";

const cloneAt = Deno.args.indexOf("--with-clone");
const cloneRoot = cloneAt < 0 ? null : resolve(Deno.args[cloneAt + 1]!);

/** Another version of Flotilla, named after its folder. */
export const CLONE = cloneRoot === null ? null : { name: basename(cloneRoot), root: cloneRoot };

export const PRODUCTS = [
  FLOTILLA,
  ...CLONE ? [await productOfClone(CLONE)] : [],
  ...Deno.args.includes("--with-etcd") ? [ETCD] : [],
];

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
  readonly digits?: number;
  readonly rounds: Rounds;
}

/**
 * Measures each product in each round, and a different one first.
 * @returns a function that makes a row of each of `measure`'s figures.
 */
export async function inTurns<P>(
  products: readonly P[],
  roundCount: number,
  measure: (product: P) => Promise<number[]>,
): Promise<(rows: readonly Omit<Row, "rounds">[]) => Row[]> {
  const rounds: number[][][] = [];
  for (let round = 0; round < roundCount; round++) {
    const figures: number[][] = rounds[round] = [];
    for (const at of products.map((_, i) => (i + round) % products.length)) {
      figures[at] = await measure(products[at]!);
    }
  }
  return (rows) =>
    rows.map((row, at) => ({ ...row, rounds: rounds.map((round) => round.map((figures) => figures[at]!)) }));
}

/** Prints the median and the range of each figure, and of the first product's ratio to each other one. */
export function print(rows: readonly Row[], products: readonly { readonly name: string }[] = PRODUCTS): void {
  const names = products.map(({ name }) => name), peers = names.slice(1);
  const cells = [["", ...names, ...peers.map((name) => `ratio to ${name}`)]];
  for (const { what, digits = 0, rounds } of rows) {
    const figures = names.map((_, at) => summary(rounds.map((round) => round[at]!), digits));
    const ratios = peers.map((_, at) => summary(rounds.map((round) => round[0]! / round[at + 1]!), 2));
    cells.push([what, ...figures, ...ratios]);
  }
  const widths = cells[0]!.map((_, column) => Math.max(...cells.map((row) => row[column]!.length)));
  for (const row of cells) {
    console.log(
      row.map((cell, i) => i === 0 ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]! + 2)).join(""),
    );
  }
}

function summary(values: readonly number[], digits: number): string {
  const sorted = values.toSorted((a, b) => a - b).map((value) => value.toFixed(digits));
  return sorted.length === 1 ? sorted[0]! : `${sorted[sorted.length >> 1]} (${sorted[0]}–${sorted.at(-1)})`;
}

/** The numbers of an option such as `--clients 1,128`. */
export function numbersAfter(option: string, otherwise: readonly number[]): readonly number[] {
  const at = Deno.args.indexOf(option);
  return at < 0 ? otherwise : Deno.args[at + 1]!.split(",").map(Number);
}

/** Whether `--only` selects the case with this name. */
export function isChosen(name: string): boolean {
  const at = Deno.args.indexOf("--only");
  return at < 0 || name.includes(Deno.args[at + 1]!);
}

/** How clients reach a cluster. */
export interface Route {
  readonly memberCount: number;
  readonly clientCount: number;
  readonly role: Role;
  /** Such as "3 members, 1 client, at a follower". */
  readonly name: string;
}

/** At the leader, and at a follower, where most clients of a real cluster connect. */
export function routesOf(memberCount: number, clientCount: number): Route[] {
  const name = `${count(memberCount, "member")}, ${count(clientCount, "client")}`;
  if (memberCount === 1) return [{ memberCount, clientCount, role: "leader", name }];
  return [
    { memberCount, clientCount, role: "leader", name: `${name}, at the leader` },
    { memberCount, clientCount, role: "follower", name: `${name}, at a follower` },
  ];
}

/** The first start after a source change builds the bundle, which would distort startup time and memory. */
export async function startOnce(): Promise<void> {
  for (const product of PRODUCTS) {
    const cluster = new BenchCluster(product, 1);
    await cluster.ready().finally(() => cluster.dispose());
  }
}

export async function chooseClient(): Promise<LoadClient> {
  const go = Deno.args.includes("--light-client") ? LIGHT_CLIENT : await startGoClient();
  if (typeof go !== "string") return go;
  console.log(`etcd's Go client is not available: ${go}`);
  return LIGHT_CLIENT;
}
