// What the readers of people's JSON share. A schema only checks: its reader goes on with the original value,
// because digests cover its unknown fields and the order of its keys.

import * as v from "valibot";

/** A schema for each field of `T` but its `kind`, so that the type check finds a field that lacks one. */
export type FieldsOf<T> = {
  readonly [Name in Exclude<keyof T, "kind">]: v.GenericSchema<unknown, T[Name]>;
};

/** The same for each variant of a union. */
export type FieldsByKind<T extends { readonly kind: string }> = {
  readonly [Variant in T as Variant["kind"]]: FieldsOf<Variant>;
};

export const COUNT = integerIn(0, Number.MAX_SAFE_INTEGER);

export function integerIn(min: number, max: number): v.GenericSchema<number> {
  return v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
}

export function numberIn(min: number, max: number): v.GenericSchema<number> {
  return v.pipe(v.number(), v.minValue(min), v.maxValue(max));
}

export function variantOf<T extends { readonly kind: string }>(
  table: FieldsByKind<T>,
): v.GenericSchema<unknown, T> {
  const variants = Object.entries(table as Record<string, v.ObjectEntries>).map(([kind, fields]) =>
    v.object({ kind: v.literal(kind), ...fields })
  );
  return v.variant("kind", variants) as v.GenericSchema as v.GenericSchema<unknown, T>;
}

/** The path of the first invalid field, such as "request.key"; "" for the whole value; null if it is valid. */
export function invalidField(schema: v.GenericSchema, value: unknown): string | null {
  const { issues } = v.safeParse(schema, value, { abortEarly: true });
  return issues ? v.getDotPath(issues[0]) ?? "" : null;
}
