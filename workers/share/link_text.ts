// Undoes what happens to a link's query on its way to the reader.

/** Mail, chat and social sites add these to the links that they pass on. */
const TRACKING = /^(utm_\w+|fbclid|gclid|msclkid|mc_[ce]id|spm|from|isappinstalled)$/;

export function withoutTracking(query: URLSearchParams): URLSearchParams {
  return new URLSearchParams([...query].filter(([name]) => !TRACKING.test(name)));
}

/**
 * A link in a sentence often arrives with the punctuation after it. Chinese has no spaces, so the rest of the
 * sentence may follow too.
 * @param names the parameters whose values are words: ASCII letters, digits, "-" and "_".
 */
export function withoutSentence(query: URLSearchParams, names: readonly string[]): URLSearchParams {
  const pairs = [...query], last = pairs.at(-1);
  if (last !== undefined && names.includes(last[0])) {
    last[1] = /^([\w-]+)[.,;:!?)\]}>'"*~]*(?:$|\P{ASCII})/u.exec(last[1])?.[1] ?? last[1];
  }
  return new URLSearchParams(pairs);
}
