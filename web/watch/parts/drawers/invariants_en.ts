// What the strip of invariants says in English. `invariants_zh.ts` has the same shape.

const plural = (
  count: number,
  one: string,
  many: string,
) => (count === 1 ? `1 ${one}` : `${count.toLocaleString("en")} ${many}`);

export const invariantsEn = {
  held: (count: number) => plural(count, "invariant holds", "invariants hold"),
  noneChecked: "No invariant is checked while this run plays",
  notChecked: "Invariants are not checked after restoring or forcing a new cluster",
  notCheckedAfterWipe: "Invariants are not checked once a member has run on a wiped disk",
  heldOver: (count: number) => `over ${plural(count, "check", "checks")}`,
  broken: (count: number) => count === 1 ? "1 invariant violated" : `1 of ${count} invariants violated`,
  atEvent: (event: number) => `at event ${event}`,
  proof: "Invariants",
};
