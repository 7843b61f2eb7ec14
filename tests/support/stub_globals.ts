// Replaces globals for the duration of one test, since test files share a process.

/** A non-reactive stand-in for Svelte's `$state`, for running `.svelte.ts` modules without the compiler. */
export const PLAIN_STATE = Object.assign(<T>(value: T) => value, { raw: <T>(value: T) => value });

/** Use with `using`: the original globals are restored at the end of the scope. */
export function stubGlobals(stubs: Readonly<Record<string, unknown>>): Disposable {
  const originals = Object.keys(stubs).map((
    name,
  ) => [name, Object.getOwnPropertyDescriptor(globalThis, name)]);
  for (const [name, value] of Object.entries(stubs)) {
    Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
  }
  return {
    [Symbol.dispose]() {
      for (const [name, original] of originals) {
        if (original === undefined) Reflect.deleteProperty(globalThis, name);
        else Object.defineProperty(globalThis, name, original);
      }
    },
  };
}
