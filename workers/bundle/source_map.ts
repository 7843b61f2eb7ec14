// Makes a source map smaller. Deno reads the maps of a bundle when it starts, and keeps 4 MB for those of a
// member. Errors name lines, so one position for each line of the sources is enough.

import { decode, encode, type SourceMapSegment } from "@jridgewell/sourcemap-codec";

/** @param mappings of a source map: lines of the bundle, each a list of positions. */
export function keepOneMappingPerLine(mappings: string): string {
  return encode(decode(mappings).map((line) => line.filter(beginsSourceLine).map(withoutName)));
}

/** A position is [bundle column, source file, source line, source column, name]. */
function beginsSourceLine([, file, line]: SourceMapSegment, at: number, all: SourceMapSegment[]): boolean {
  return at === 0 || all[at - 1]![1] !== file || all[at - 1]![2] !== line;
}

function withoutName(position: SourceMapSegment): SourceMapSegment {
  return position.slice(0, 4) as SourceMapSegment;
}
