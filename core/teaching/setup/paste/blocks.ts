// Divides a paste into commands, files and prose. Each block is then small enough for the parser of its format.

import { FLAGS_BY_NAME } from "#core/etcd/flags/flag_table.ts";
import { procfileProcess } from "#core/etcd/services/procfile_line.ts";
import { checkLimit } from "../cannot_tell.ts";
import { join, matches, slice, type Span, startOf, type Traced, trim } from "./traced.ts";

export interface Block {
  readonly kind: "shell" | "variables" | "unit" | "yaml" | "procfile" | "comment" | "prose";
  /** Without prompts and common indentation. */
  readonly text: Traced;
  readonly span: Span;
  /** The machine in the prompt; empty if it names none. */
  readonly host: string;
  /** Blank lines, comments and prose separate the paragraphs. */
  readonly paragraph: number;
}

type Found = Pick<Block, "kind"> & { readonly lines: readonly Traced[]; readonly host?: string };

const PROMPT =
  /^(?:\([\w.-]+\) )?(?:\[[\w.-]+@([\w.-]+)[^\]]{0,200}\] ?[#$%]|[\w.-]+@([\w.-]+)(?:[: ][^\s#$%>]{0,200})? ?[#$%>]|([\w.-]+)(?: |:)[~/][^\s#$]{0,200} ?[#$]|([\w.-]+)[#$](?= )|[~/]\S{0,200} ?[#$](?= )|[$%❯➜](?= ))\s*/;
const ETCD =
  /^(?:\S*[/\\])?(?:etcd(?:\.exe)?["']?|flotilla member)(?:\s+[-–—\\$&>]|\s+(?:grpc-proxy|gateway)\b|\s*$)/;
const COMMAND =
  /^(?:(?:\S*\/)?(?:sudo|nohup|exec|env|export|unset|declare|readonly|local|set|source|cd|cat|tee|echo|printf|sed|grep|mkdir|rm|cp|mv|chown|chmod|curl|wget|tar|ssh|scp|docker|podman|nerdctl|systemctl|etcdctl|etcdutl|iptables|bash|sh|setsid|eval)\s+[!-~]|\.\s+[/~$.]|"?\$[{\w]\S*\s+[-\\]|[A-Za-z_]\w*\+?=|for\s+(?:\w+\s+in\s|\(\()|(?:if|while|until)\s+[[!]|case\s+\S+\s+in\b|(?:function\s+)?[\w-]+\s*\(\)|function\s+[\w-]+\s*\{)/;
const ASSIGNMENT = /^[A-Za-z_]\w*\s*=/;
const YAML_KEY = /^["']?([\w.-]+)["']?:(?:\s|$)/;
const COMPOSE_KEY = /^(?:version|services|networks|volumes|configs|secrets|name|x-.*)$/;
const FENCE = /^\s*(?:```|~~~)/;
/** An open quote or loop is followed this far. */
const COMMAND_LINES_MAX = 200;

/** @param isHashPrompt reads `# etcd …` as root's prompt, not as a comment. */
export function blocksOf(paste: Traced, isHashPrompt: boolean): Block[] {
  const lines = matches(paste, /(?<![^\r\n])(?!(?<=\r)\n)[^\r\n]*/g).map((line) =>
    line.text.startsWith("\ufeff") ? slice(line, 1) : line
  );
  checkLimit("lines", lines.length);
  for (const line of lines) checkLimit("line", line.text.length, startOf(line));
  const blocks: Block[] = [];
  let paragraph = 0;
  for (let at = 0; at < lines.length;) {
    const line = lines[at]!;
    if (line.text.trim() === "" || FENCE.test(line.text)) {
      at += 1;
      paragraph += 1;
      continue;
    }
    const { kind, lines: taken, host = "" } = blockAt(lines, at, isHashPrompt);
    const last = lines.slice(at, at + taken.length).findLast(({ text }) => text !== "")!;
    const span = { from: startOf(line), to: (last.at.findLast((offset) => offset >= 0) ?? -1) + 1 };
    if (kind === "prose" || kind === "comment") paragraph += 1;
    blocks.push({ kind, text: join(taken, "\n"), span, host, paragraph });
    at += taken.length;
  }
  return blocks;
}

function blockAt(lines: readonly Traced[], at: number, isHashPrompt: boolean): Found {
  const line = trim(lines[at]!), { text } = line;
  const prompt = PROMPT.exec(text) ?? (isHashPrompt && isCommand(text.slice(2)) ? /^# /.exec(text) : null);
  const rest = slice(line, prompt?.[0].length ?? 0), host = prompt?.slice(1).find(Boolean) ?? "";
  if (prompt === null && /^[#;]/.test(text)) return { kind: "comment", lines: [line] };
  if (/^\[(?:Unit|Service)\]$|^(?:ExecStart|Environment(?:File)?)=/.test(text)) return unitAt(lines, at);
  if (prompt === null && isVariable(text)) return variablesAt(lines, at);
  if (isCommand(rest.text) || (prompt !== null && !rest.text.startsWith("`"))) {
    return { kind: "shell", lines: commandAt(lines, at, rest), host };
  }
  const command = procfileProcess(text)?.command;
  if (command && startsEtcd(command) && !/^(?:command|entrypoint|image|name|data-dir):/.test(text)) {
    return { kind: "procfile", lines: commandAt(lines, at, slice(line, text.length - command.length)) };
  }
  const key = YAML_KEY.exec(text)?.[1];
  if (key !== undefined && (isFileKey(key) || COMPOSE_KEY.test(key))) return yamlAt(lines, at);
  // Markdown's inline code counts if it is all that a list item or a prompt holds.
  if (/^(?:[-*]\s+|\d+\.\s+)?`[^`]+`$/.test(rest.text)) {
    const code = slice(rest, rest.text.indexOf("`") + 1, -1);
    if (isCommand(code.text)) return { kind: "shell", lines: [code], host };
  }
  return { kind: "prose", lines: [line] };
}

function isCommand(text: string): boolean {
  return ETCD.test(text) || COMMAND.test(text) || FLAGS_BY_NAME.has(/^--?([a-z0-9-]+)/.exec(text)?.[1] ?? "");
}

function startsEtcd(command: string): boolean {
  const rest = command.replace(/^(?:\w+=\S*\s+|env\s+|exec\s+)*/, "");
  return ETCD.test(rest) && (rest !== command || /\s/.test(rest));
}

/** An assignment that is no prefix of a command. */
function isVariable(text: string): boolean {
  if (!ASSIGNMENT.test(text)) return false;
  const bare = text.replace(/"[^"]*"|'[^']*'/g, "").replace(/\s#.*/, "");
  if (/^ETCD_\w+=(?:["'][^"']*|[^\s(]*)$/.test(text)) return true;
  return !/\s\\$|[;&|(]|\s(?:\S*\/)?(?:etcd|etcdctl|docker|sudo|nohup)(?:\s|$)/.test(bare);
}

function isFileKey(key: string): boolean {
  return FLAGS_BY_NAME.has(key) || key.endsWith("-transport-security");
}

function indentOf({ text }: Traced): string {
  return /^\s*/.exec(text)![0];
}

function dedented(line: Traced, indent: string): Traced {
  return line.text.startsWith(indent) ? slice(line, indent.length) : line;
}

/**
 * The lines of a file: up to the last one that belongs to it, with the comments and blank lines between.
 * @param belongs is asked once for each other line, in order.
 */
function fileAt(
  lines: readonly Traced[],
  at: number,
  belongs: (line: string, previous: string, isAfterGap: boolean) => boolean,
) {
  const indent = indentOf(lines[at]!);
  let end = at, previous = "";
  for (let next = at; next < lines.length; next++) {
    const { text } = dedented(lines[next]!, indent);
    if (/^\s*(?:[#;]|$)/.test(text)) continue;
    if (FENCE.test(text) || (!belongs(text, previous, next > end + 1) && next > at)) break;
    [end, previous] = [next, text];
  }
  return lines.slice(at, end + 1).map((line) => dedented(line, indent));
}

function unitAt(lines: readonly Traced[], at: number): Found {
  const seen = new Set<string>();
  const belongs = (line: string, previous: string) => {
    const text = line.trim(), section = /^\[(Unit|Service|Install)\]$/.exec(text)?.[1];
    if (section !== undefined) {
      const isNext = seen.has(section) || (section === "Unit" && seen.size > 0);
      seen.add(section);
      return !isNext;
    }
    if (/^ExecStart=./.test(text)) {
      if (seen.has("ExecStart")) return false;
      seen.add("ExecStart");
    }
    return previous.endsWith("\\") || /^[A-Z]+[a-z][A-Za-z]*\s*=|^--?[a-z]/.test(text);
  };
  return { kind: "unit", lines: fileAt(lines, at, belongs) };
}

/** A file of `ETCD_` variables ends where a name recurs after a gap. Other variables come one at a time. */
function variablesAt(lines: readonly Traced[], at: number): Found {
  const first = trim(lines[at]!);
  if (!first.text.startsWith("ETCD_")) return { kind: "shell", lines: commandAt(lines, at, first) };
  const seen = new Set<string>();
  const belongs = (line: string, previous: string, isAfterGap: boolean) => {
    const text = line.trim(), name = /^\w+/.exec(text)?.[0] ?? "";
    if (previous.endsWith("\\") || (hasOpenQuote(previous) && !/^ETCD_|^[^"',]*$/.test(text))) return true;
    const isRepeated = seen.has(name) && (isAfterGap || name === [...seen][0] || name === "ETCD_NAME");
    seen.add(name);
    return isVariable(text) && !isRepeated && !/^[A-Z]+[a-z]/.test(name);
  };
  return { kind: "variables", lines: fileAt(lines, at, belongs) };
}

function hasOpenQuote(text: string): boolean {
  return /["']/.test(text.replace(/\\[^]|"(?:[^"\\]|\\[^])*"|'[^']*'|(?<![^\s])#.*/g, ""));
}

function yamlAt(lines: readonly Traced[], at: number): Found {
  const seen: string[] = [];
  const belongs = (line: string, _: string, isAfterGap: boolean) => {
    if (/^(?:\s|- )/.test(line)) return !PROMPT.test(line.trim());
    const key = YAML_KEY.exec(line)?.[1];
    if (
      key === undefined || key === seen[0] ||
      (seen.includes(key) && (isAfterGap || /^(name|services)$/.test(key)))
    ) {
      return false;
    }
    if (seen.length < COMMAND_LINES_MAX) seen.push(key);
    // A word and a colon alone, such as "node2:", is the heading of the next file.
    return isFileKey(key) || COMPOSE_KEY.test(key) || (key.includes("-") && /:\s*\S/.test(line));
  };
  return { kind: "yaml", lines: fileAt(lines, at, belongs) };
}

/** A command with its continuation lines, its here-document, or the body of its loop. */
function commandAt(lines: readonly Traced[], at: number, first: Traced): Traced[] {
  const indent = indentOf(lines[at]!), hasPrompt = trim(lines[at]!).text !== first.text;
  // A space after a backslash matters, so the first line gets its end back.
  const trailing = slice(lines[at]!, lines[at]!.text.trimEnd().length);
  const taken: Traced[] = [];
  let delimiter: string | undefined, depth = 0, quoted = "";
  for (let next = at; next < lines.length && (taken.length < COMMAND_LINES_MAX || delimiter); next++) {
    let line = next === at ? join([first, trailing]) : dedented(lines[next]!, indent);
    if (next > at && FENCE.test(line.text)) break;
    if (next > at && (hasPrompt ? /^>(?: |$)/ : /^> +-/).test(line.text)) line = slice(line, 2);
    taken.push(line);
    if (delimiter !== undefined) {
      if (line.text.trim() !== delimiter) continue;
      taken[taken.length - 1] = trim(line);
      delimiter = undefined;
    } else {
      quoted = hasOpenQuote(quoted + line.text) ? quoted + line.text + "\n" : "";
      if (quoted !== "" && (line.text.trim() === "" || taken.length > 40)) return taken.slice(0, 1);
      delimiter = /(?<!<)<<-?\s*["'\\]?([A-Za-z_]\w*)/.exec(line.text)?.[1];
      depth += depthChange(line.text);
      if (delimiter !== undefined || quoted !== "" || /(?:\\|&&|\|)$/.test(line.text)) continue;
    }
    if (depth <= 0) break;
  }
  return taken;
}

function depthChange(line: string): number {
  const count = (pattern: RegExp) => line.match(pattern)?.length ?? 0;
  return count(/(?:^|;)\s{0,40}(?:for|while|until|if|case)\s|\(\)\s*\{?\s*$|^function [\w-]+\s*\{|=\(\s*$/g) -
    count(/(?:^|;)\s{0,40}(?:done|fi|esac|[})])(?=[\s;]|$)/g);
}
