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

  /** The visitor has chosen this value anew, which ends any earlier remark on it, and every refusal. */
  noteChoice(chosen: Pick<Remark, "name" | "end" | "value">): void {
    const isAboutIt = ({ name, end, value }: Remark) =>
      name === chosen.name && end === chosen.end && value === chosen.value;
    this.#all = this.#all.filter((one) => one.kind === "rounded" && !isAboutIt(one));
  }

  forgetRefusals(): void {
    this.#all = this.#all.filter(({ kind }) => kind === "rounded");
  }

  clear(): void {
    this.#all = [];
  }
}

export const remarks = new Remarks();
