// Draws a linearizability violation as a space-time diagram: clients and nodes are lines, requests are bars,
// and messages are arrows.

import { type LinKvOperation, operationText } from "./lin_kv.ts";
import type { Delivery } from "./nodes.ts";

const [WIDTH, LEFT, ROW, TOP] = [1_200, 70, 58, 76];
/** Requests before the wrong answer that are shown. */
const SHOWN_MAX = 14;
const MESSAGES_MAX = 400;

export function spaceTimePicture(
  wrong: LinKvOperation,
  before: readonly LinKvOperation[],
  { ids, deliveries }: { readonly ids: readonly string[]; readonly deliveries: readonly Delivery[] },
): string {
  const shown = [...new Set([...before.slice(-SHOWN_MAX), wrong])];
  const fromMs = Math.min(...shown.map(({ invokedMs }) => invokedMs)) - 5;
  const untilMs = wrong.returnedMs! + 5;
  const x = evenScale([
    fromMs,
    untilMs,
    ...shown.flatMap(({ invokedMs, returnedMs }) => [invokedMs, returnedMs ?? untilMs]),
  ]);
  const lanes = [...new Set(shown.map(({ client }) => client)), ...ids];
  const y = (lane: string) => TOP + ROW * lanes.indexOf(lane);
  const lines = lanes.map((lane) =>
    `<text x="8" y="${y(lane) + 4}" class="name">${escape(lane)}</text>` +
    `<line x1="${LEFT}" x2="${WIDTH - 20}" y1="${y(lane)}" y2="${y(lane)}"/>`
  );
  const inSight = deliveries.filter(({ message: { src, dest }, sentMs, arrivedMs }) =>
    sentMs >= fromMs && arrivedMs <= untilMs && lanes.includes(src) && lanes.includes(dest)
  );
  const arrows = inSight.slice(-MESSAGES_MAX).map(({ message: { src, dest, body }, sentMs, arrivedMs }) =>
    `<path d="M${x(sentMs).toFixed(1)} ${y(src)}L${x(arrivedMs).toFixed(1)} ${y(dest)}"><title>${
      escape(`${body.type}: ${src} to ${dest}`)
    }</title></path>`
  );
  const bars = shown.map((operation, at) => {
    // Alternate a client's labels above and below its line.
    const own = shown.slice(0, at).filter(({ client }) => client === operation.client).length;
    const labelY = y(operation.client) + (own % 2 === 0 ? -11 : 20);
    const [start, end] = [x(operation.invokedMs), x(operation.returnedMs ?? untilMs)];
    const kind = operation === wrong ? "wrong" : operation.returnedMs === null ? "unknown" : "known";
    return `<rect class="${kind}" x="${start.toFixed(1)}" y="${y(operation.client) - 7}" width="${
      Math.max(4, end - start).toFixed(1)
    }" height="14" rx="3"/><text x="${start.toFixed(1)}" y="${labelY}">${
      escape(`${operationText(operation)} (${operation.node})`)
    }</text>`;
  });
  const height = TOP + ROW * lanes.length;
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" width="${WIDTH}" height="${height}">
<style>
  svg { background: #fdfdfb } text { font: 12px system-ui, sans-serif; fill: #22313f } .name, .title { font-weight: 700 }
  line { stroke: #9aa5ae } path { stroke: #1d5a8a; stroke-opacity: .35; fill: none }
  .known { fill: #cfdde8; stroke: #1d5a8a } .unknown { fill: none; stroke: #1d5a8a; stroke-dasharray: 4 3 } .wrong { fill: #c2410c }
</style>
<text x="8" y="24" class="title">${
  escape(`No order of these requests explains: ${operationText(wrong)}`)
}</text>
${[...lines, ...arrows, ...bars].join("\n")}
</svg>
`;
}

/** Returns a scale that spaces the given times evenly, because the real gaps range from zero to a second. */
function evenScale(times: readonly number[]): (ms: number) => number {
  const stops = [...new Set(times)].sort((a, b) => a - b);
  const step = (WIDTH - LEFT - 140) / (stops.length - 1);
  return (ms) => {
    const at = Math.max(0, stops.findLastIndex((stop) => stop <= ms));
    const [before, after] = [stops[at]!, stops[at + 1] ?? Infinity];
    return LEFT + step * (at + Math.min(1, (ms - before) / (after - before)));
  };
}

const escape = (text: string) => text.replace(/[<>&"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
