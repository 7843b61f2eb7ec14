// The three answers as text for a terminal.

import { tableLines, widthOf } from "../cli/columns.ts";
import { voterCountOf } from "#core/cluster/sites/placement.ts";
import { printPlacement, printRoundTrips } from "#core/cluster/sites/placement_text.ts";
import { type Fact, secondsRange } from "#core/teaching/sizing/answers/answer.ts";
import type { AnswerStrings } from "#core/teaching/sizing/answers/en.ts";
import { fitAnswer } from "#core/teaching/sizing/answers/fit.ts";
import { sizeRows, sizeRowsNote } from "#core/teaching/sizing/answers/size_rows.ts";
import { costRows, speedAnswer } from "#core/teaching/sizing/answers/speed.ts";
import { summaryOf } from "#core/teaching/sizing/answers/summary.ts";
import {
  outageFact,
  remedyFor,
  serviceText,
  suggestionFor,
  survivalAnswer,
} from "#core/teaching/sizing/answers/survival.ts";
import { quorumOf } from "#core/teaching/sizing/losses.ts";
import { clientTable } from "#core/teaching/sizing/model/client_view.ts";
import { type Description, usualCluster } from "#core/teaching/sizing/model/description.ts";
import { isWorthShowing } from "#core/teaching/sizing/tolerance_table.ts";
import { lossLabel, notesFor } from "#core/teaching/sizing/verdict.ts";
import type { Paint } from "../cli/paint.ts";

const LINE_WIDTH = 100;

export function sizesReport(text: AnswerStrings, paint: Paint): string {
  const { tolerance: { members, quorum, tolerated, quorumNote }, sizes } = text;
  const [head, ...body] = tableLines([
    [members, quorum, tolerated, sizes.placement, sizes.downtime, sizes.verdict],
    ...sizeRows(usualCluster(), text).map((row) =>
      [row.size, row.quorum, row.tolerates, row.placement, row.downtime, row.verdict].map(String)
    ),
  ]);
  return [paint.faint(head!), ...body, "", quorumNote, wrapped(sizeRowsNote(usualCluster(), text))].join(
    "\n",
  );
}

interface Style {
  readonly text: AnswerStrings;
  readonly paint: Paint;
}

export function descriptionReport(description: Description, text: AnswerStrings, paint: Paint): string {
  const style = { text, paint };
  const heading = (question: string, answer: Fact) => ["", ...answerLines(question, answer, style)];
  const fact = (
    { title, text: rest, flags = [] }: Fact,
  ) => [wrapped(text.sentences([title, rest])), ...flags.map((flag) => `  ${flag}`)];
  const suggestion = suggestionFor(description, text);
  const speed = speedAnswer(description, text);
  const fit = fitAnswer(description, text);
  const costs = costRows(description, text).map((
    { voters, placement, cells },
  ) => [`${voters}  ${placement}`, ...cells]);
  return [
    summaryLines(description, style),
    heading(text.questions.survive, survivalAnswer(description, text)),
    [...lossTable(description, style), ...lossNotes(description, style)],
    ...[outageFact(description, text), suggestion].filter((one) => one !== null).map(fact),
    heading(text.questions.fast, speed),
    ...Object.values(speed.facts).map(fact),
    tableLines([text.speed.costHead, ...costs]),
    heading(text.questions.fit, fit),
    ...Object.values(fit.facts).map(fact),
    [paint.faint(wrapped(fit.caveat))],
  ].map((lines) => lines.join("\n")).join("\n\n");
}

function answerLines(question: string, answer: Fact, { paint }: Style): string[] {
  return [
    headingOf(question, paint),
    paint.strong(wrapped(answer.title)),
    wrapped(answer.text),
  ];
}

function headingOf(title: string, paint: Paint): string {
  return paint.faint(`── ${title}`);
}

function quorumLine({ placement }: Description, { tolerance }: AnswerStrings): string {
  const quorum = tolerance.quorumOf(quorumOf(placement), voterCountOf(placement));
  return `${printPlacement(placement)}   ${tolerance.quorum} ${quorum}`;
}

function summaryLines(description: Description, { text, paint }: Style): string[] {
  const { placement } = description;
  const { summary } = text;
  return [
    headingOf(quorumLine(description, text), paint),
    ...tableLines(
      summaryOf(description, text).map(({ part, lines, assumed }) => {
        const value = part === "roundTrips" ? `${printRoundTrips(placement, "all")} ms` : lines.join(", ");
        return [summary.parts[part], assumed ? `${value} (${summary.assumed[assumed]})` : value];
      }),
    ),
  ];
}

function shownLosses(description: Description, text: AnswerStrings) {
  const names = description.placement.sites.map(({ name }) => name);
  const rows = clientTable(description).filter(({ loss }) => isWorthShowing(loss, names.length));
  const labels = rows.map(({ loss }) => lossLabel(loss, (site) => names[site]!, text.tolerance));
  return { names, rows, labels };
}

function lossTable(description: Description, { text, paint }: Style): string[] {
  const words = text.tolerance;
  const { names, rows, labels } = shownLosses(description, text);
  const cells = [
    [...names.map(text.survival.clientsIn), text.survival.pause, words.spare],
    ...rows.map(({ clients, pauseMs, tolerates }) => [
      ...clients.map((service) => serviceText(service, text)),
      pauseMs ? secondsRange(pauseMs) : "",
      `${tolerates}`,
    ]),
  ];
  const served = tableLines(cells);
  const [head, ...body] = tableLines([
    [words.loss, words.writes, served[0]!],
    ...rows.map(({ forcedRestart }, i) =>
      forcedRestart
        ? [labels[i]!, words.stop.toUpperCase(), words.unlessRepaired(words.risks[forcedRestart])]
        : [labels[i]!, words.continue, served[i + 1]!]
    ),
  ]);
  return [paint.faint(head!), ...body.map((line, i) => rows[i]!.writes ? line : paint.strong(line))];
}

function lossNotes(description: Description, { text, paint }: Style): string[] {
  const { rows, labels } = shownLosses(description, text);
  const remedies = rows.flatMap((row, i) => {
    const remedy = remedyFor(description, row, text);
    return remedy ? [wrapped(`${labels[i]}: ${remedy}`)] : [];
  });
  return [
    ...(remedies.length > 0 ? ["", ...remedies] : []),
    ...notesFor(rows, text.tolerance).flatMap((note) => ["", paint.faint(wrapped(note.join("")))]),
  ];
}

/** Lines break at spaces, but not in a command or after a number, and after Chinese punctuation. */
export function wrapped(text: string, columns = LINE_WIDTH): string {
  const lines = [""];
  for (const piece of text.match(/(?:`[^`]*`|\d |[^ ，。：；])*[ ，。：；]?/g)!) {
    if (widthOf(lines.at(-1) + piece) > Math.min(columns, LINE_WIDTH)) lines.push("");
    lines[lines.length - 1] += piece;
  }
  return lines.map((line) => line.trimEnd()).join("\n");
}
