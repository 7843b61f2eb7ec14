// A backslash continues a line only if it is the line's last character. This file finds those that a blank follows,
// and takes the blanks out, so that each reader sees the whole command that the author meant.

import { isCommand } from "./command_lines.ts";
import { type Launch, type SpacedBackslash, valuesOf } from "./launch.ts";
import { indentOf, isBlank, isComment, isFence, isSeparator, linesOf } from "./lines.ts";
import { endOf, join, slice, type Span, startOf, type Traced } from "./traced.ts";
import { hasOpenQuote, withoutQuotesAndComments } from "./words.ts";

/** Spaces and tabs, and the no-break, full-width and zero-width spaces of web pages and input methods. */
const BLANKS = /^[\s\u200b]+$/;

export function withoutSpacedBackslashes(paste: Traced): { paste: Traced; spaced: SpacedBackslash[] } {
  const lines = linesOf(paste);
  const spaced: SpacedBackslash[] = [];
  // The lines that continue up to the current one, without their backslashes.
  let continued = "";
  for (const [index, line] of lines.entries()) {
    const column = line.text.lastIndexOf("\\");
    const rest = line.text.slice(column + 1);
    const isAtEnd = column >= 0 && !isComment(line.text) &&
      (rest === "" || BLANKS.test(rest) || endsInComment(line.text, column));
    const command = continued + line.text.slice(0, column);
    continued = isAtEnd ? command.slice(-COMMAND_LENGTH_MAX) : "";
    if (!isAtEnd || rest === "") continue;

    const at = line.at[column]!;
    const next = continuationOf(lines, index);
    const textEnd = startOf(line) + slice(line, 0, column).text.replace(BEFORE_BACKSLASH, "").length;
    const blankLinesEnd = next && next !== lines[index + 1] && lineEndBefore(paste, next);
    spaced.push({
      at,
      rest,
      surplus: { from: next ? at + 1 : textEnd, to: blankLinesEnd || endOf(line) },
      lines: { from: startOf(line), to: endOf(next ?? line) },
      refusedBy: refuserOf(command),
    });
    if (next === undefined) continued = "";
  }
  return { paste: without(paste, spaced.map(({ surplus }) => surplus)), spaced };
}

/** As in `--name db1 \ # the first`. */
function endsInComment(line: string, column: number): boolean {
  return ENDS_IN_GAP.test(line.slice(0, column)) && COMMENT.test(line.slice(column + 1));
}

const COMMENT = /^[ \t]+#/;
/** Only this much of a command is searched for its program, which keeps the search fast. */
const COMMAND_LENGTH_MAX = 4_000;
/** The gap before a backslash, with the first of the two that a here-document has. */
const BEFORE_BACKSLASH = /[ \t]{0,80}\\?$/;
const LEADING_FLAG = /^\s*--?[a-z]/;
/** `Restart=always` or `[Install]`, in a unit. */
const UNIT_LINE = /^\s*(?:[A-Z][a-z][A-Za-z]*=|\[[A-Z]\w+\])/;

/** The line that this one was meant to join, if the command goes on. */
function continuationOf(lines: readonly Traced[], index: number): Traced | undefined {
  const line = lines[index]!;
  const next = lines.slice(index + 1).find(({ text }) => !isBlank(text));
  // A copy from a web page may have a blank line after every line.
  if (next === undefined || LEADING_FLAG.test(next.text)) return next;
  const isOutdented = LEADING_FLAG.test(line.text) && indentOf(next).length < indentOf(line).length;
  const isNextCommand = isOutdented && (isCommand(next.text.trim()) || isComment(next.text));
  const endsCommand = isFence(next.text) || isSeparator(next.text) || UNIT_LINE.test(next.text);
  return next !== lines[index + 1] || isNextCommand || endsCommand ? undefined : next;
}

/** The offset of the line break before this line. */
function lineEndBefore(paste: Traced, line: Traced): number {
  const index = paste.at.indexOf(startOf(line));
  return paste.at[index - (paste.text.startsWith("\r\n", index - 2) ? 2 : 1)]!;
}

/** The backslash begins a word. A here-document doubles it. */
const ENDS_IN_GAP = /[ \t]\\?$/;
const DOCKER_RUN = /\b(?:docker|podman|nerdctl) (?:container )?run\s/;
const ETCD_RUN = /(?:^|[\s/=])etcd\s+(?:-|\$|\\?$)/;
/** After one of these, the blank may go to another program. */
const OPERATOR = /[;&|]/;

/** @param command the text before the backslash. */
function refuserOf(command: string): SpacedBackslash["refusedBy"] {
  const unquoted = withoutQuotesAndComments(command);
  if (!ENDS_IN_GAP.test(unquoted) || hasOpenQuote(command)) return null;
  const docker = DOCKER_RUN.exec(unquoted);
  const program = docker ?? ETCD_RUN.exec(unquoted);
  if (program === null || OPERATOR.test(unquoted.slice(program.index))) return null;
  return docker ? "docker" : "etcd";
}

function without(paste: Traced, spans: readonly Span[]): Traced {
  const parts: Traced[] = [];
  let start = 0;
  for (const { from, to } of spans) {
    const index = paste.at.indexOf(from, start);
    parts.push(slice(paste, start, index));
    start = index + to - from;
  }
  return spans.length === 0 ? paste : join([...parts, slice(paste, start)]);
}

/** Gives the launch those that stand in its own lines, in its unit or command, or in a variable that it uses. */
export function withSpacedBackslashes(launch: Launch, spaced: readonly SpacedBackslash[]): Launch {
  if (spaced.length === 0) return launch;
  const { from, to } = launch.span;
  const inVariables = valuesOf(launch).flatMap(({ at }) => at).filter((offset) =>
    offset < from || offset >= to
  );
  const own = spaced.filter(({ at, lines }) =>
    [launch.span, launch.starter].some((span) => span && span.from <= at && lines.from < span.to) ||
    inVariables.some((offset) => lines.from <= offset && offset < lines.to)
  );
  return { ...launch, spacedBackslashes: own };
}
