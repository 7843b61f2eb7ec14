// The stored form of the code that a visitor writes for an exercise, with its earlier versions.

/** Code longer than this is refused by the checker too. */
export const CODE_LENGTH_MAX = 200_000;
/** Format of a record. A reader leaves records of later formats as they are. */
export const CODE_RECORD_FORMAT = 2;
/** How many earlier versions are kept. Each kind has its own limit, so only typed code displaces typed code. */
export const VERSION_COUNT_MAX = { typed: 10, received: 3, starter: 0 } as const;

/** "received" code came from a link or a file. Any edit makes code "typed". */
export type CodeKind = keyof typeof VERSION_COUNT_MAX;

export interface CodeVersion {
  readonly code: string;
  readonly kind: CodeKind;
  /** When it was last changed, in Unix milliseconds. Format 1 has no times. */
  readonly atMs: number | null;
}

export interface CodeRecord extends CodeVersion {
  readonly format: typeof CODE_RECORD_FORMAT;
  /** Whether some version of the code passed. It stays true after later edits. */
  readonly done: boolean;
  /** The names of the parts that some version passed, if the exercise has several. */
  readonly parts: readonly string[];
  /** The code that was replaced, the latest first. */
  readonly earlier: readonly CodeVersion[];
}

export function newRecord(version: CodeVersion): CodeRecord {
  return { format: CODE_RECORD_FORMAT, ...version, done: false, parts: [], earlier: [] };
}

/**
 * Makes a version the current one. The code that it replaces becomes an earlier version.
 * @param edited the text that the student has edited into this version; null if it replaces the whole text. If the
 * record holds another text, that is the work of another tab, and is kept.
 */
export function withVersion(
  record: CodeRecord | undefined,
  { version, edited }: { readonly version: CodeVersion; readonly edited: string | null },
): CodeRecord {
  if (record === undefined) return newRecord(version);
  const { code, kind, atMs } = record;
  const isReplaced = code !== edited && code.trim() !== "";
  const versions = isReplaced ? [{ code, kind, atMs }, ...record.earlier] : record.earlier;
  // A link to the student's own code must not turn it into received code, of which fewer versions are kept.
  const isTyped = versions.some((one) => one.code === version.code && one.kind === "typed");
  const earlier = withinLimits(versions.filter((one) => one.code !== version.code));
  return { ...record, ...version, ...(isTyped && version.kind === "received" && { kind: "typed" }), earlier };
}

function withinLimits(versions: readonly CodeVersion[]): readonly CodeVersion[] {
  const counts = { typed: 0, received: 0, starter: 0 };
  return versions.filter(({ kind }) => ++counts[kind] <= VERSION_COUNT_MAX[kind]);
}

/** Null when this is no record that this version reads. */
export function asCodeRecord(value: unknown): CodeRecord | null {
  const stored = (value ?? {}) as Readonly<Record<string, unknown>>;
  const { format, done, parts } = stored;
  if (format !== 1 && format !== CODE_RECORD_FORMAT) return null;
  const current = asVersion(stored);
  if (current === null || typeof done !== "boolean") return null;
  // Format 1 has one spare copy, `before`. It does not say what was typed, so all of its code counts as typed.
  const earlier = format === 1 ? [{ code: stored.before }] : listOf(stored.earlier);
  return {
    ...newRecord(current),
    done,
    parts: listOf(parts).filter((part) => typeof part === "string"),
    earlier: earlier.flatMap((one) => asVersion(one) ?? []).filter(({ code }) => code !== current.code),
  };
}

function asVersion(value: unknown): CodeVersion | null {
  const { code, kind, atMs } = (value ?? {}) as Partial<CodeVersion>;
  if (typeof code !== "string") return null;
  return {
    code,
    kind: kind === "received" || kind === "starter" ? kind : "typed",
    atMs: typeof atMs === "number" ? atMs : null,
  };
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function isNewerRecord(value: unknown): boolean {
  const { format } = (value ?? {}) as { readonly format?: unknown };
  return typeof format === "number" && format > CODE_RECORD_FORMAT;
}
