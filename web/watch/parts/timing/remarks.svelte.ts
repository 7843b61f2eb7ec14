// The typed values that a dial has rounded or refused. They outlast the panel, as the rounded values do.

import type { Dial, DialName } from "./dial_table.ts";

export interface Remark {
  readonly kind: "rounded" | "refused";
  readonly name: DialName;
  /** Which of the dial's values. */
  readonly end: number;
  readonly typed: string;
  /** What the field has instead. */
  readonly value: number;
}

class Remarks {
  #all: readonly Remark[] = $state.raw([]);

  /** A remark holds while its field has the value that it is about. */
  holdingFor(dials: Readonly<Record<DialName, Dial>>): readonly Remark[] {
    return this.#all.filter(({ name, end, value }) => dials[name].values[end] === value);
  }

  add(remark: Remark): void {
    this.#all = [...this.#all, remark];
  }

  /** Forgets the remark on this field, and every refusal. */
  noteEdit(field: Pick<Remark, "name" | "end">): void {
    const isOtherField = ({ name, end }: Remark) => name !== field.name || end !== field.end;
    this.#all = this.#all.filter((one) => one.kind === "rounded" && isOtherField(one));
  }

  forgetRefusals(): void {
    this.#all = this.#all.filter(({ kind }) => kind === "rounded");
  }

  clear(): void {
    this.#all = [];
  }
}

export const remarks = new Remarks();
