// Tells scenario commands from etcdctl commands in the terminal.

import { withProgram } from "#core/etcd/ctl/mod.ts";
import { USAGES } from "#core/teaching/lessons/mod.ts";

/** Options that identify a scenario command when etcdctl has a command of the same name. */
const LESSON_OPTION = /\s(?:(?:at|from|mod|times|ttl|lease)=|nowait\b|serializable\b)/;

export function isLessonCommand(line: string): boolean {
  const [name = ""] = line.trim().split(/\s+/);
  const isEtcdctl = withProgram(line).startsWith("etcdctl ");
  return name in USAGES && (!isEtcdctl || LESSON_OPTION.test(line));
}
