// Measures how far the members' names or addresses are from one pattern, such as db1, db2, db3. A typo breaks it.

/** Two values fit any pattern. */
const VALUES_MIN = 3;
/** A number, a word, or any other character. */
const PIECE = /\d+|[A-Za-z]+|./g;
/** More than any value has pieces. */
const UNLIKE = 1_000;

/** The number of positions in which the values neither agree nor count in equal steps. */
export function irregularityOf(values: readonly string[]): number {
  if (values.length < VALUES_MIN) return 0;
  const rows = values.map((value): string[] => value.match(PIECE) ?? []);
  const first = rows[0]!;
  // Among master, node1 and node2, it still counts that two have one shape.
  const shapes = new Set(values.map((value) => value.replace(/\d+/g, "0")));
  if (rows.some((row) => row.length !== first.length)) return UNLIKE + shapes.size;
  return first.filter((_, position) => !isRegular(rows.map((row) => row[position]!))).length;
}

function isRegular(pieces: readonly string[]): boolean {
  if (pieces.every((piece) => piece === pieces[0])) return true;
  const numbers = pieces.map((piece) => /^[A-Za-z]$/.test(piece) ? piece.charCodeAt(0) : Number(piece));
  const steps = numbers.slice(1).map((number, index) => number - numbers[index]!);
  return steps.every((step) => step === steps[0]);
}
