// No command waits in silence: after a few seconds, it says what it is waiting for.

const FIRST_NOTICE_MS = 4_000;
const NOTICE_EVERY_MS = 10_000;

export interface NoticeOptions {
  /** Receives one line at a time. */
  readonly onWait?: ((notice: string) => void) | undefined;
}

/** Reports `describe()` from time to time until the work has settled. */
export function withNotices<T>(
  work: Promise<T>,
  describe: () => string,
  { onWait }: NoticeOptions = { onWait: console.error },
): Promise<T> {
  return whileWaiting(work, () => onWait?.(`Waiting for ${describe()}`));
}

/** The same, for a caller that phrases the notice itself. */
export async function whileWaiting<T>(work: Promise<T>, onDue: () => unknown): Promise<T> {
  const notify = () => {
    onDue();
    timer = setTimeout(notify, NOTICE_EVERY_MS);
  };
  let timer = setTimeout(notify, FIRST_NOTICE_MS);
  try {
    return await work;
  } finally {
    clearTimeout(timer);
  }
}
