// A link in a sentence often arrives with the punctuation after it. Chinese has no spaces, so the rest of the
// sentence may follow too.

/** @param names the parameters whose values are words: ASCII letters, digits, "-" and "_". */
export function withoutSentence(query: URLSearchParams, names: readonly string[]): URLSearchParams {
  const pairs = [...query], last = pairs.at(-1);
  if (last !== undefined && names.includes(last[0])) {
    last[1] = /^([\w-]+)[.,;:!?)\]}>'"*~]*(?:$|\P{ASCII})/u.exec(last[1])?.[1] ?? last[1];
  }
  return new URLSearchParams(pairs);
}
