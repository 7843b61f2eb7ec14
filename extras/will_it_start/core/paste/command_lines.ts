// Recognizes shell prompts and commands in pasted text, and finds the lines that belong to one command.

import { FLAGS_BY_NAME } from "#core/etcd/flags/flag_table.ts";
import { dedented, indentOf, isBlank, isFence, isSeparator } from "./lines.ts";
import { slice, type Traced, trim } from "./traced.ts";
import { hasOpenQuote } from "./words.ts";

const PROMPTS = [
  /^\[[\w.-]+@(?<host>[\w.-]+)[^\]]{0,200}\] ?[#$%]\s*/, // [root@db1 ~]#
  /^[\w.-]+@(?<host>[\w.-]+)(?:[: ][^\s#$%>]{0,200})? ?[#$%>]\s*/, // root@db1:~#
  /^(?<host>[\w.-]+)[ :][~/][^\s#$]{0,200} ?[#$]\s*/, // db1 ~ #
  /^(?<host>[\w.-]+)[#$] \s*/, // db1$
  /^[~/]\S{0,200} ?[#$] \s*/, // ~/etcd $
  /^[$%❯➜] \s*/, // $
];
/** Stands before a prompt, such as `(venv) `. */
const ENVIRONMENT_NAME = /^\([\w.-]+\) /;

export interface Prompt {
  readonly length: number;
  /** Empty if it names no machine. */
  readonly host: string;
}

export function promptOf(line: string): Prompt | null {
  const skipped = ENVIRONMENT_NAME.exec(line)?.[0].length ?? 0;
  for (const pattern of PROMPTS) {
    const match = pattern.exec(line.slice(skipped));
    if (match !== null) return { length: skipped + match[0].length, host: match.groups?.host ?? "" };
  }
  return null;
}

/** Such as `./etcd` or `"C:\etcd.exe"`. */
const ETCD_PROGRAM = String.raw`(?:\S*[/\\])?(?:etcd(?:\.exe)?["']?|flotilla member)`;
/** In a sentence, a word follows "etcd". In a command, a flag, a subcommand or the end does. */
const ETCD_COMMAND = new RegExp(
  String.raw`^${ETCD_PROGRAM}(?:\s+[-–—\\$&>]|\s+(?:grpc-proxy|gateway)\b|\s*$)`,
);
const PROGRAMS =
  `sudo nohup exec env export unset declare readonly local set source cd cat tee echo printf sed
  grep mkdir rm cp mv chown chmod curl wget tar ssh scp docker podman nerdctl systemctl etcdctl etcdutl iptables
  bash sh setsid eval`.split(/\s+/);

const COMMAND_STARTS = [
  ETCD_COMMAND,
  new RegExp(String.raw`^(?:\S*/)?(?:${PROGRAMS.join("|")})\s+[!-~]`), // /bin/mkdir data
  /^\.\s+[/~$.]/, // . ./env.sh
  /^"?\$[{\w]\S*\s+[-\\]/, // $ETCD --name
  /^[A-Za-z_]\w*\+?=/, // NAME=db1
  /^for\s+(?:\w+\s+in\s|\(\()/, // for i in
  /^(?:if|while|until)\s+[[!]/, // if [
  /^case\s+\S+\s+in\b/, // case $1 in
  /^(?:function\s+)?[\w-]+\s*\(\)/, // start()
  /^function\s+[\w-]+\s*\{/, // function start {
];
/** The `--name` of a line such as `--name db1 \`. */
const LEADING_FLAG = /^--?(?<flag>[a-z0-9-]+)/;

/** A line that begins with one of etcd's flags counts too: it was meant to continue a command. */
export function isCommand(line: string): boolean {
  const flag = LEADING_FLAG.exec(line)?.groups?.flag ?? "";
  return FLAGS_BY_NAME.has(flag) || COMMAND_STARTS.some((start) => start.test(line));
}

/** Such as `GOMAXPROCS=2 exec `. */
const BEFORE_PROGRAM = /^(?:\w+=\S*\s+|env\s+|exec\s+)*/;

/** Whether the command runs etcd with arguments. The word "etcd" alone may be prose. */
export function startsEtcd(command: string): boolean {
  return command.includes(" ") && ETCD_COMMAND.test(command.replace(BEFORE_PROGRAM, ""));
}

/** A command ends after this many lines, even if its loop is still open. */
const COMMAND_LINES_MAX = 200;
/** A quote that is still open after this many lines is taken for an apostrophe or a typo. */
const QUOTE_LINES_MAX = 40;
/** Such as `<<EOF` or `<<-'EOF'`. */
const HERE_DOCUMENT = /(?<!<)<<-?\s*["'\\]?(?<delimiter>[A-Za-z_]\w*)/;
/** A line that ends in `\`, `&&` or `|`. */
const CONTINUES = /(?:\\|&&|\|)$/;

interface CommandStart {
  /** The index of the command's first line. */
  readonly at: number;
  /** That line, trimmed and without its prompt. */
  readonly firstLine: Traced;
}

/** Returns the lines of a command, with its continuation lines, its here-document, or the body of its loop. */
export function commandAt(lines: readonly Traced[], { at, firstLine }: CommandStart): Traced[] {
  const indent = indentOf(lines[at]!);
  const hasPrompt = trim(lines[at]!).text !== firstLine.text;

  const taken: Traced[] = [];
  // The word that ends the here-document, while one is open.
  let delimiter: string | undefined;
  // The number of loops, conditions, functions and arrays that are open.
  let depth = 0;
  // The lines since a quote was opened, while it is open.
  let openQuote = "";
  for (let next = at; next < lines.length; next++) {
    const line = next === at ? firstLine : withoutSecondaryPrompt(dedented(lines[next]!, indent), hasPrompt);
    const isCutOff = delimiter === undefined && (taken.length >= COMMAND_LINES_MAX || isSeparator(line.text));
    if (next > at && (isCutOff || isFence(line.text))) break;

    if (delimiter !== undefined) {
      // Inside a here-document, quotes and keywords mean nothing. Only the delimiter ends it.
      const endsDocument = line.text.trim() === delimiter;
      taken.push(endsDocument ? trim(line) : line);
      if (endsDocument) delimiter = undefined;
      if (endsDocument && depth <= 0) break;
      continue;
    }

    taken.push(line);
    const sinceQuote = openQuote + line.text;
    openQuote = hasOpenQuote(sinceQuote) ? `${sinceQuote}\n` : "";
    const isNeverClosed = openQuote !== "" && (isBlank(line.text) || taken.length > QUOTE_LINES_MAX);
    if (isNeverClosed) return taken.slice(0, 1);
    delimiter = HERE_DOCUMENT.exec(line.text)?.groups?.delimiter;
    depth += depthChange(line.text);
    const isUnfinished = delimiter !== undefined || openQuote !== "" || depth > 0 ||
      CONTINUES.test(line.text);
    if (!isUnfinished) break;
  }
  return taken;
}

/** The `> ` that an interactive shell prints before each continuation line. */
const SECONDARY_PROMPT = /^>(?: |$)/;
/** Such as `> --name db1`. */
const SECONDARY_PROMPT_BEFORE_FLAG = /^> +-/;

/** If the first line had no prompt, `>` may be a redirection, so it is removed only before a flag. */
function withoutSecondaryPrompt(line: Traced, hasPrompt: boolean): Traced {
  const prompt = hasPrompt ? SECONDARY_PROMPT : SECONDARY_PROMPT_BEFORE_FLAG;
  return prompt.test(line.text) ? slice(line, 2) : line;
}

const OPENINGS = [
  /(?:^|;)\s{0,40}(?:for|while|until|if|case)\s/g, // for i in
  /\(\)\s*\{?\s*$|^function [\w-]+\s*\{/g, // start() {
  /=\(\s*$/g, // HOSTS=(
];
/** `done`, `fi`, `esac`, `}` or `)` where a command could begin. */
const CLOSING = /(?:^|;)\s{0,40}(?:done|fi|esac|[})])(?=[\s;]|$)/g;

function depthChange(line: string): number {
  const openings = OPENINGS.flatMap((opening) => [...line.matchAll(opening)]);
  return openings.length - [...line.matchAll(CLOSING)].length;
}
