// "Will it start?" gives no verdict rather than a wrong one. A doubt records why: something could change the result,
// and the pasted text does not show it or the check does not model it. Within one stage of the check, a doubt is
// thrown as `CannotTell`. Between the stages, it is passed as data.

export type DoubtKind =
  // While the text is cut into members.
  | "nothing" // The text has no etcd settings.
  | "limit" // It exceeds one of `LIMITS`.
  | "boundary" // It is unclear where one file ends and the next begins.
  | "form" // It is in a format that the check does not read, such as a Kubernetes manifest.
  | "syntax" // It is not valid shell, YAML or systemd syntax.
  | "backslash" // A line may lack its backslash.
  | "unread" // A line that may matter is not understood.
  | "placeholder" // A value looks like `<your IP>` or `...`.
  | "template" // A value looks like `{{ name }}`.
  | "file" // A command reads a file that is not pasted.
  | "pairing" // It is unclear which command reads which file.
  | "comment" // systemd and a shell read a variable differently.
  | "inherited" // A member gets a variable that was exported for an earlier one.
  | "image" // The result depends on how a container image starts etcd.
  // While a member is judged alone.
  | "spacedBackslash" // A blank after a backslash cuts the command, and what remains of it may start.
  | "variable" // A variable is used, but never set.
  | "setting" // The effect of a setting is not modelled.
  | "port" // A URL that is only advertised or listed has a port above 65535.
  | "unit" // A unit that is not pasted may supply the name.
  | "defaultRoute" // etcd would advertise the address of the machine's default route.
  | "resolve" // The result depends on what a host name resolves to.
  | "certificates" // The result depends on whether certificates are accepted.
  // While the cluster is judged.
  | "outside" // A setting outside every member's file may be meant for one.
  | "command" // A command such as `sed -i` may change a member.
  | "release" // The text names several releases, or an unknown one.
  | "address" // The result depends on which addresses a machine has.
  | "discovery" // The result depends on what the discovery service or DNS answers.
  | "join" // A member joins a running cluster whose state is not shown.
  | "data" // The log shows that a member has data, which overrides some settings.
  | "timing" // The result depends on which member wins the election.
  | "twice" // One member appears twice.
  | "machines" // It is unclear whether two members share a machine.
  | "missing"; // A listed member is not pasted.

export interface Doubt {
  readonly kind: DoubtKind;
  /** The text, name or limit that it is about. */
  readonly subject: string;
  /** Offsets in the paste. For a boundary, they are the lines on which the next file may begin. */
  readonly places: readonly number[];
  /** Set if it leaves only this one setting open. A container's network counts as the setting "network". */
  readonly flag?: string;
  /** The setting is a list of URLs, and the doubt cannot change those that are written out. */
  readonly isPartial?: boolean;
  /** Only hosts are open in this setting. */
  readonly isInHost?: boolean;
}

const SUBJECT_LENGTH_MAX = 80;

/** @param at an offset in the paste, or -1. */
export function doubt(kind: DoubtKind, subject = "", at = -1): Doubt {
  return { kind, subject: subject.trim().slice(0, SUBJECT_LENGTH_MAX), places: at < 0 ? [] : [at] };
}

export class CannotTell extends Error {
  override name = "CannotTell";
  readonly doubt: Doubt;

  constructor(kind: DoubtKind, subject = "", at = -1) {
    super(`${kind}: ${subject}`);
    this.doubt = doubt(kind, subject, at);
  }
}

/** The result of the work, or the `CannotTell` that ended it. */
export function attempt<Result>(work: () => Result): Result | CannotTell {
  try {
    return work();
  } catch (error) {
    if (error instanceof CannotTell) return error;
    throw error;
  }
}

export const LIMITS = {
  /** Characters in all. The other limits do not count a log. */
  log: 10_000_000,
  characters: 100_000,
  lines: 3_000,
  /** Characters in one line. */
  line: 4_000,
  nesting: 32,
  aliases: 200,
  /** Characters that variables, loops and aliases may produce in all. */
  expansion: 1_000_000,
  /** As many as the page's picture of the cluster has room for. */
  members: 9,
} as const;

export function checkLimit(limit: keyof typeof LIMITS, count: number, at = -1): void {
  if (count > LIMITS[limit]) throw new CannotTell("limit", limit, at);
}

/** Like `attempt`, but a limit still ends the whole check. */
export function attemptWithinLimits<Result>(work: () => Result): Result | CannotTell {
  const result = attempt(work);
  if (result instanceof CannotTell && result.doubt.kind === "limit") throw result;
  return result;
}
