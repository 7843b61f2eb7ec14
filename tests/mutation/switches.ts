// Selects the active mutant. Every module with mutants calls `isActive` at each of them, to
// choose between the mutant and the original code.

/** How often each mutant was reached, by its number. The caller may reset it. */
export const hits = new Uint32Array(100_000);

let active = -1;
let hitsMax = Infinity;

/**
 * Activates one mutant and deactivates all others. -1 activates none.
 * @param hitCountMax beyond this number of hits, the mutant is in an endless loop and throws.
 */
export function activate(mutant: number, hitCountMax = Infinity): void {
  active = mutant;
  hitsMax = hitCountMax;
}

// The page's script has modules of its own, so it reaches this one through a global.
Object.assign(globalThis, { isActive_9fa48: isActive });

export function isActive(mutant: number): boolean {
  const count = ++hits[mutant]!;
  if (mutant !== active) return false;
  if (count > hitsMax) throw new Error(`mutant ${mutant} is in an endless loop`);
  return true;
}
