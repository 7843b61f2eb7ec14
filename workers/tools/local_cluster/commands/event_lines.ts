// What `cluster start` shows on a terminal: one plain line for each event. The members' logs go to files.

import { appendFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parsedJson } from "#core/base/json.ts";
import type { Language } from "#core/base/language.ts";
import type { Reason } from "#core/base/reason.ts";
import { errorText } from "#core/base/refusal.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { terminalRows } from "#workers/deno/process/log.ts";
import type { ClusterOperator } from "../managed/cluster_operator.ts";
import { phraseIn } from "../text/sentences_zh.ts";
import { describeChanges } from "../text/status_changes.ts";

const WARNING_COUNT_MAX = 100;
/** Such as "2026-01-31 22:24:02.108000 W | etcdmain: …", from a Procfile's member without --logger=zap. */
const TEXT_WARNING = /^\S+ \S+ (?<letter>[WE]) \| (?<caller>[\w/]+): (?<msg>.*)/;

export class EventLines {
  /** Has one log for each member, from this run only. */
  readonly folder: string;
  readonly #operator: ClusterOperator;
  readonly #write: (line: string) => void;
  readonly #phrase: (sentence: Reason) => string;
  /** By process, so that a member keeps one log when it learns its name. */
  readonly #logNames = new Map<string, string>();
  readonly #opened = new Set<string>();
  readonly #warnings = new Set<string>();
  #status: LocalStatus;
  #isCheckDue = false;

  /** Call this before the members start. */
  constructor(
    operator: ClusterOperator,
    { write, language }: { write: (line: string) => void; language: Language },
  ) {
    const { runner, template } = operator.cluster;
    this.folder = template === null || template.folder === "." ? "logs.flotilla" : template.folder;
    this.#operator = operator;
    this.#write = write;
    this.#phrase = phraseIn(language);
    this.#status = operator.status;
    runner.divert = {
      // A Procfile's other processes, such as an application, print as they do under goreman.
      takes: (process) =>
        template !== null || operator.cluster.members.some((one) => one.process === process),
      write: (process, line) => this.#onLogLine(process, line),
    };
    runner.onChange = operator.onChange = () => this.#checkSoon();
  }

  readonly say = (line: string): void => {
    const time = `${new Date().toTimeString().slice(0, 8)}  `;
    this.#write(time + terminalRows(line, time.length).join(`\n${" ".repeat(time.length)}`));
  };

  /** Changes that happen in the same instant are described together. */
  #checkSoon(): void {
    if (this.#isCheckDue) return;
    this.#isCheckDue = true;
    queueMicrotask(() => {
      this.#isCheckDue = false;
      const { cluster } = this.#operator, now = this.#operator.status;
      // A new member counts from its first start, because the cluster may still refuse to add it.
      const exists = ({ name, running }: LocalStatus["members"][number]) =>
        running || this.#status.members.some((member) => member.name === name);
      const status = { ...now, members: now.members.filter(exists) };
      if (cluster.runner.isClosed) return;
      const processOf = (name: string) => status.members.find((one) => one.name === name)!.process;
      // A Procfile's members may get their names only from the member list.
      const nameNow = (was: LocalStatus["members"][number]) =>
        now.members.find(({ process }) => process === was.process)?.name;
      const before = {
        ...this.#status,
        members: this.#status.members.map((one) => ({ ...one, name: nameNow(one) ?? one.name })),
      };
      const changes = describeChanges(
        before,
        status,
        (name) => cluster.runner.exitOf(processOf(name))?.cause ?? null,
      );
      changes.map(this.#phrase).forEach(this.say);
      this.#status = status;
    });
  }

  #onLogLine(process: string, line: string): void {
    const name = this.#logNames.getOrInsertComputed(
      process,
      () => this.#operator.status.members.find((member) => member.process === process)?.name ?? process,
    );
    this.#save(join(this.folder, `${encodeURIComponent(name)}.log`), line);
    const { level, caller, msg, error, mistake } = Object(parsedJson(line) ?? fieldsOfText(line));
    if (mistake === true) this.#warnOnce(msg);
    else if (level === "error") this.#warnOnce(`${name}: ${[msg, error].filter(Boolean).join(": ")}`);
    // These are about flags and variables, which all members share. The user did not ask for --enable-pprof.
    else if (level === "warn" && caller === "etcdmain" && !line.includes("--enable-pprof")) {
      this.#warnOnce(`Warning: ${msg}`);
    }
  }

  #save(path: string, line: string): void {
    try {
      if (this.#opened.has(path)) return appendFileSync(path, `${line}\n`);
      mkdirSync(this.folder, { recursive: true });
      writeFileSync(path, `${line}\n`);
      this.#opened.add(path);
    } catch (error) {
      this.#warnOnce(`Cannot write ${path}: ${errorText(error)}`);
    }
  }

  #warnOnce(line: string): void {
    if (this.#warnings.has(line) || this.#warnings.size >= WARNING_COUNT_MAX) return;
    this.#warnings.add(line);
    if (!this.#operator.cluster.runner.isClosed) this.say(line);
  }
}

/** The fields that the same line would have in JSON. Text does not say whether a diagnosis is about a mistake. */
function fieldsOfText(line: string): object {
  const { letter, caller, msg } = TEXT_WARNING.exec(line)?.groups ?? {};
  if (letter === undefined) return {};
  return { level: letter === "E" ? "error" : "warn", caller, msg, mistake: caller === "diagnosis" };
}
