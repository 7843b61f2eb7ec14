// Changes one field of a saved run, as a person or a program might.

import type { Prng } from "#core/base/prng.ts";

type Parent = Record<string, unknown>;

interface Field {
  readonly parent: Parent;
  readonly name: string;
  readonly path: string;
}

const NUMBERS = [0, 1, 2, -1, 0.5, 1e-9, 999, 1e6, 2 ** 32, 1e13, Number.MAX_SAFE_INTEGER, 2 ** 63, 1e300];
const OTHERS = [
  undefined,
  null,
  true,
  false,
  1,
  "",
  "50",
  "constructor",
  "0".repeat(16),
  [],
  [null],
  {},
  { $b: "" },
];

/** @returns what it has changed. */
export function editField(run: Parent, prng: Prng): string {
  const fields = fieldsOf(run, "");
  // Drawn by name first, because most fields belong to puts.
  const name = prng.pick([...new Set(fields.map(nameOf))]);
  const namesakes = fields.filter((field) => nameOf(field) === name);
  const field = prng.pick(namesakes);
  const plausible = typeof valueOf(field) === "number" ? NUMBERS : namesakes.map(valueOf);
  const value = structuredClone(prng.pick<unknown>(prng.chance(600) ? plausible : OTHERS));
  field.parent[field.name] = value;
  return `${field.path} = ${JSON.stringify(value)?.slice(0, 80)}`;
}

const valueOf = ({ parent, name }: Field) => parent[name];
/** An item of a list is named after the list. */
const nameOf = ({ path }: Field) => path.replace(/\.\d+/g, "[]").split(".").at(-1);

function fieldsOf(parent: unknown, under: string): Field[] {
  if (typeof parent !== "object" || parent === null) return [];
  return Object.entries(parent).flatMap(([name, value]) => [
    { parent: parent as Parent, name, path: under + name },
    ...fieldsOf(value, `${under}${name}.`),
  ]);
}
