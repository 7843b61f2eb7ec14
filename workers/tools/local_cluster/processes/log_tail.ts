// The end of a process's output, and the line in it that says why the process ended.

const TAIL_LINES = 40;
/** etcd follows these with pages of usage text or stack traces, so they are noted as they pass. */
const FATAL =
  /^(flag provided but not defined|flag needs an argument|invalid (boolean )?value|panic:|error:)|"level":"(fatal|panic)"| C \| |(error verifying|failed to verify) flags/;

export class LogTail {
  readonly lines: string[] = [];
  saysRemoved = false;
  #fatal: string | undefined;

  add(line: string): void {
    if (line.trim() === "") return;
    if (this.lines.push(line) > TAIL_LINES) this.lines.shift();
    if (this.#fatal === undefined && FATAL.test(line)) this.#fatal = line;
    this.saysRemoved ||= line.includes("has been permanently removed from the cluster");
  }

  /** The likely cause of the exit. A JSON log line is reduced to its message and error. */
  get cause(): string {
    if (this.saysRemoved) return "the member has been permanently removed from the cluster";
    const line = this.#fatal ?? this.lines.findLast((one) => /error|fatal|panic/i.test(one)) ??
      this.lines.at(-1) ?? "it printed nothing";
    try {
      const { msg, error } = JSON.parse(line);
      return [msg, error].filter(Boolean).join(": ") || line;
    } catch {
      return line.replace(/^error: /, "");
    }
  }
}
