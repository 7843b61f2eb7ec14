// The headers of one block, by name. A call has about eight, and its deadline makes them differ from those of the
// call before. Searching their list costs less than filling a `Map`.

export type Header = readonly [name: string, value: string];

/** Of headers with the same name, the last one counts. */
export interface HeaderMap extends Iterable<Header> {
  get(name: string): string | undefined;
  has(name: string): boolean;
}

export class ListedHeaders implements HeaderMap {
  readonly #list: readonly Header[];

  constructor(list: readonly Header[]) {
    this.#list = list;
  }

  get(name: string): string | undefined {
    for (let at = this.#list.length - 1; at >= 0; at--) {
      const header = this.#list[at]!;
      if (header[0].length === name.length && header[0] === name) return header[1];
    }
    return undefined;
  }

  has(name: string): boolean {
    return this.get(name) !== undefined;
  }

  [Symbol.iterator](): Iterator<Header> {
    return new Map(this.#list).entries();
  }
}
