// The state of a part, described once. One list of fields gives the first values, the types, a copy as plain
// data for keyframes and saved runs, and the way back. Names in saved runs never change; names in code may:
//
//   const STATE = describeState({
//     /** Requests on their way to the leader, by number. */
//     sent: savedAs("asks", mapOf<number, Sending>()),
//     nextNumber: plain(-1),
//   });
//   export type RequestsState = SavedOf<typeof STATE>;
//
//   #state = STATE.first();                            this.#state.nextNumber
//   capture() { return STATE.save(this.#state); }      { asks: [[7, …]], nextNumber: -1 }
//   this.#state = STATE.load(saved);                   the first values for undefined

import { clonePlain } from "./clone.ts";

/** A field's initial value, and how it is saved and loaded. */
export interface Field<Live, Saved> {
  first(): Live;
  save(live: Live): Saved;
  load(saved: Saved): Live;
}

type Fields = Readonly<Record<string, Field<unknown, unknown>>>;
interface Named<Name extends string> {
  readonly savedAs: Name;
}
interface Rare {
  readonly isRare: true;
}
type NameOf<F, Key> = F extends Named<infer Name> ? Name : Key;
type SavedField<F> = F extends Field<infer _, infer Saved> ? Saved : never;

/** The fields as code uses them. */
export type Live<F extends Fields> = {
  -readonly [K in keyof F]: F[K] extends Field<infer L, infer _> ? L : never;
};
/** The fields as saved runs have them. */
export type Saved<F extends Fields> =
  & { readonly [K in keyof F as F[K] extends Rare ? never : NameOf<F[K], K>]: SavedField<F[K]> }
  & { readonly [K in keyof F as F[K] extends Rare ? NameOf<F[K], K> : never]?: SavedField<F[K]> };
export type LiveOf<D> = D extends StateDescription<infer F> ? Live<F> : never;
export type SavedOf<D> = D extends StateDescription<infer F> ? Saved<F> : never;

// ── fields ──

/** A value that is never changed in place, only replaced. */
export function plain<T>(first: T): Field<T, T> {
  return { first: () => first, save: same, load: same };
}

/** Plain data that is changed in place. */
export function copied<T>(first: () => T): Field<T, T> {
  return { first, save: clonePlain, load: clonePlain };
}

/** How the items of a list or the values of a Map are saved. */
type Saving<T, S> = Pick<Field<T, S>, "save" | "load">;
const AS_IS = { save: same, load: same };

/** @param item without it, the items are plain. */
export function listOf<T, S = T>(
  item: Saving<T, S> = AS_IS as unknown as Saving<T, S>,
): Field<T[], readonly S[]> {
  return { first: () => [], save: (list) => list.map(item.save), load: (saved) => saved.map(item.load) };
}

export function setOf<T>(): Field<Set<T>, readonly T[]> {
  return { first: () => new Set(), save: (set) => [...set], load: (items) => new Set(items) };
}

type Pairs<K, V> = readonly (readonly [K, V])[];

/** @param value without it, the values are plain. */
export function mapOf<K, V, S = V>(
  value: Saving<V, S> = AS_IS as unknown as Saving<V, S>,
): Field<Map<K, V>, Pairs<K, S>> {
  return {
    first: () => new Map(),
    save: (map) => Array.from(map, ([key, item]) => [key, value.save(item)] as const),
    load: (pairs) => new Map(pairs.map(([key, item]) => [key, value.load(item)])),
  };
}

/** A value of this kind, or none. */
export function orNull<T, S>({ save, load }: Saving<T, S>): Field<T | null, S | null> {
  return {
    first: () => null,
    save: (value) => value && save(value),
    load: (saved) => saved && load(saved),
  };
}

/** Saved runs have this name for the field. */
export function savedAs<Name extends string, F>(name: Name, field: F): F & Named<Name> {
  return { ...field, savedAs: name };
}

/** Omits the field from saved runs while it has its initial value. */
export function omitIfDefault<F>(field: F): F & Rare {
  return { ...field, isRare: true };
}

function same<T>(value: T): T {
  return value;
}

// ── the description ──

export function describeState<F extends Fields>(fields: F): StateDescription<F> {
  return new StateDescription(fields);
}

interface Row extends Field<unknown, unknown> {
  readonly name: string;
  readonly savedName: string;
  readonly isRare: boolean;
}

/** It is a `Field` itself, so a description can be part of another one. */
export class StateDescription<F extends Fields> implements Field<Live<F>, Saved<F>> {
  readonly #rows: readonly Row[];

  constructor(fields: F) {
    this.#rows = Object.entries(fields).map(([name, field]) => {
      const { savedAs: savedName = name, isRare = false } = field as Partial<Named<string> & Rare>;
      return { name, savedName, isRare, first: field.first, save: field.save, load: field.load };
    });
  }

  readonly first = (): Live<F> => {
    const live: Record<string, unknown> = {};
    for (const { name, first } of this.#rows) live[name] = first();
    return live as Live<F>;
  };

  readonly save = (live: Live<F>): Saved<F> => {
    const saved: Record<string, unknown> = {};
    for (const { name, savedName, isRare, first, save } of this.#rows) {
      const value = live[name];
      if (!isRare || value !== first()) saved[savedName] = save(value);
    }
    return saved as Saved<F>;
  };

  /**
   * Missing fields get their initial values: all fields for a new component, some for an older release's
   * data.
   */
  readonly load = (saved: Saved<F> | undefined): Live<F> => {
    const live: Record<string, unknown> = {};
    for (const { name, savedName, first, load } of this.#rows) {
      const value = (saved as Record<string, unknown> | undefined)?.[savedName];
      live[name] = value === undefined ? first() : load(value);
    }
    return live as Live<F>;
  };
}
