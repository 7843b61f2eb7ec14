// Recognizes prompts and shell commands, and finds the lines that one command takes.

import { FLAGS_BY_NAME } from "#core/etcd/flags/flag_table.ts";
import { dedented, indentOf, isBlank, isFence, isSeparator } from "./lines.ts";
import { join, slice, type Traced, trim } from "./traced.ts";
import { hasOpenQuote } from "./words.ts";

const PROMPTS = [
  /^\[[\w.-]+@(?<host>[\w.-]+)[^\]]{0,200}\] ?[#$%]\s*/, // [root@db1 ~]#
  /^[\w.-]+@(?<host>[\w.-]+)(?:[: ][^\s#$%>]{0,200})? ?[#$%>]\s*/, // root@db1:~#
  /^(?<host>[\w.-]+)[ :][~/][^\s#$]{0,200} ?[#$]\s*/, // db1 ~ #
  /^(?<host>[\w.-]+)[#$] \s*/, // db1$
  /^[~/]\S{0,200} ?[#$] \s*/, // ~/etcd $
  /^[$%❯➜] \s*/,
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
const LEADING_FLAG = /^--?(?<flag>[a-z0-9-]+)/;

/** A line that begins with one of etcd's flags counts too: it was meant to continue a command. */
export function isCommand(line: string): boolean {
  const flag = LEADING_FLAG.exec(line)?.groups?.flag ?? "";
  return FLAGS_BY_NAME.has(flag) || COMMAND_STARTS.some((start) => start.test(line));
}

/** Such as `GOMAXPROCS=2 exec `. */
const BEFORE_PROGRAM = /^(?:\w+=\S*\s+|env\s+|exec\s+)*/;

/** The word "etcd" alone is not enough. */
export function startsEtcd(command: string): boolean {
  return command.includes(" ") && ETCD_COMMAND.test(command.replace(BEFORE_PROGRAM, ""));
}

/** An open loop is followed this far, and an open quote this far. */
const COMMAND_LINES_MAX = 200;
const QUOTE_LINES_MAX = 40;
/** Such as `<<EOF` or `<<-'EOF'`. */
const HERE_DOCUMENT = /(?<!<)<<-?\s*["'\\]?(?<delimiter>[A-Za-z_]\w*)/;
const CONTINUES = /(?:\\|&&|\|)$/;

/**
 * A command with its continuation lines, its here-document, or the body of its loop.
 * @param first its first line, without the prompt.
 */
export function commandAt(lines: readonly Traced[], at: number, first: Traced): Traced[] {
  const indent = indentOf(lines[at]!);
  const hasPrompt = trim(lines[at]!).text !== first.text;
  // A space after a backslash matters, so the first line gets its end back.
  const trailing = slice(lines[at]!, indent.length + trim(lines[at]!).text.length);
  const taken: Traced[] = [];
  let delimiter: string | undefined;
  let depth = 0;
  let openQuote = "";
  for (let next = at; next < lines.length; next++) {
    const line = next === at
      ? join([first, trailing])
      : continuation(dedented(lines[next]!, indent), hasPrompt);
    const isCutOff = delimiter === undefined && (taken.length >= COMMAND_LINES_MAX || isSeparator(line.text));
    if (next > at && (isCutOff || isFence(line.text))) break;
    if (delimiter !== undefined) {
      const isEnd = line.text.trim() === delimiter;
      taken.push(isEnd ? trim(line) : line);
      if (!isEnd) continue;
      delimiter = undefined;
    } else {
      taken.push(line);
      openQuote = hasOpenQuote(openQuote + line.text) ? `${openQuote}${line.text}\n` : "";
      const isNeverClosed = openQuote !== "" && (isBlank(line.text) || taken.length > QUOTE_LINES_MAX);
      if (isNeverClosed) return taken.slice(0, 1);
      delimiter = HERE_DOCUMENT.exec(line.text)?.groups?.delimiter;
      depth += depthChange(line.text);
      if (delimiter !== undefined || openQuote !== "" || CONTINUES.test(line.text)) continue;
    }
    if (depth <= 0) break;
  }
  return taken;
}

/** Removes the shell's second prompt, `> `. Without a first prompt, only a flag after it shows that it is one. */
function continuation(line: Traced, hasPrompt: boolean): Traced {
  const secondPrompt = hasPrompt ? /^>(?: |$)/ : /^> +-/;
  return secondPrompt.test(line.text) ? slice(line, 2) : line;
}

const OPENINGS = [
  /(?:^|;)\s{0,40}(?:for|while|until|if|case)\s/g,
  /\(\)\s*\{?\s*$|^function [\w-]+\s*\{/g, // start() {
  /=\(\s*$/g, // HOSTS=(
];
const CLOSING = /(?:^|;)\s{0,40}(?:done|fi|esac|[})])(?=[\s;]|$)/g;

function depthChange(line: string): number {
  const openings = OPENINGS.flatMap((opening) => [...line.matchAll(opening)]);
  return openings.length - [...line.matchAll(CLOSING)].length;
}
