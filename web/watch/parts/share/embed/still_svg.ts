// Renders a cluster as a standalone SVG, for pages without scripts. It matches `MomentStill.svelte` and
// follows the host's colour scheme, unless its URL ends in `#light` or `#dark`.

import { type Still, STILL_CELLS_MAX } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { round } from "#web/kit/geometry/angles.ts";
import { ringLinks, ringPlace } from "#web/kit/geometry/small_ring.ts";

const [WIDTH, HEIGHT, CELL] = [304, 164, 9] as const;
const RING = { x: 74, y: HEIGHT / 2, radius: 50 };

/** The values of web/kit/style/tokens.css that the picture uses. */
const LIGHT =
  "--panel:#fff;--sunken:#f0efea;--ink:#15202c;--ink-3:#5d6975;--ink-4:#808a94;--line:#d9d9d3;--t0:#1462af;--i0:#fff;--t1:#e99819;--i1:#15202c;--t2:#449a78;--i2:#0b1620;--t3:#89cef8;--i3:#15202c;--t4:#bf77a8;--i4:#15202c;--t5:#f2ed94;--i5:#15202c";
const DARK =
  "--panel:#141d26;--sunken:#0f171f;--ink:#e9eef2;--ink-3:#93a0ac;--ink-4:#6a7783;--line:#364451;--t0:#3c63ba;--i0:#fff;--t1:#f3ad36;--i1:#0c131a;--t2:#1b8f6a;--i2:#04090d;--t3:#82c6ee;--i3:#0c131a;--t4:#c96c9e;--i4:#0c131a;--t5:#f1f0a9;--i5:#0c131a";

const STYLE = [
  `svg{${LIGHT}}`,
  `@media(prefers-color-scheme:dark){svg{${DARK}}}`,
  `#light:target{${LIGHT}}#dark:target{${DARK}}`,
  ...[0, 1, 2, 3, 4, 5].map((term) => `.t${term}{--hue:var(--t${term});--on:var(--i${term})}`),
  "text{font:700 12px system-ui,sans-serif;text-anchor:middle;fill:var(--on)}",
  ".paper{fill:var(--panel)}.link{stroke:var(--line)}.half{stroke:var(--line);stroke-dasharray:2 3}",
  ".disc{fill:var(--hue);stroke:var(--ink);stroke-width:1.5}.leader{stroke-width:4}",
  ".candidate{stroke-width:2.5;stroke-dasharray:6 4}.preCandidate{stroke-width:2;stroke-dasharray:.1 4.5;stroke-linecap:round}",
  ".down{fill:var(--sunken);stroke:var(--ink-4)}.down+text{fill:var(--ink-3)}",
  ".name{font-weight:400;font-size:9px;fill:var(--ink-3)}.empty{fill:var(--sunken)}",
  ".entry{fill:var(--panel);stroke:var(--hue);stroke-width:1.5}.committed{fill:var(--hue)}",
].join("");

export function stillSvg(still: Still): string {
  const { members, cuts, firstIndex } = still;
  const places = members.map((_, at) => ringPlace(RING, at, members.length));
  const discRadius = members.length > 5 ? 12 : 15;
  const lines = ringLinks(places, cuts).map(({ path, isHalf }) =>
    `<path class="${isHalf ? "half" : "link"}" d="${path}"/>`
  );
  const discs = members.map(({ role, term }, at) => {
    const { x, y } = places[at]!;
    const isDown = term === 0 || role === "stopped" || role === "refused" || role === "removed";
    return `<g class="t${term % 6}"><circle class="disc ${
      isDown ? "down" : role
    }" cx="${x}" cy="${y}" r="${discRadius}"/><text x="${x}" y="${y + 4}">${isDown ? "×" : term}</text></g>`;
  });
  const rowHeight = Math.min(18, (HEIGHT - 16) / members.length);
  const top = (HEIGHT - rowHeight * members.length) / 2;
  const rows = members.flatMap(({ cells }, at) => {
    const y = round(top + at * rowHeight + 2);
    const height = round(rowHeight - 4);
    const x = (column: number) => 157 + column * (CELL + 2);
    const filled = new Set(cells.map(({ index }) => index - firstIndex));
    const empty = Array.from({ length: STILL_CELLS_MAX }, (_, column) => column)
      .filter((column) => !filled.has(column))
      .map((column) => `M${x(column)} ${y}h${CELL - 1}v${height}h${1 - CELL}z`);
    return [
      `<text class="name" x="148" y="${round(y + rowHeight / 2 + 1)}">${at + 1}</text>`,
      `<path class="empty" d="${empty.join("")}"/>`,
      ...cells.map(({ index, term, committed }) =>
        `<rect class="entry t${term % 6}${committed ? " committed" : ""}" x="${
          x(index - firstIndex)
        }" y="${y}" width="${CELL - 1}" height="${height}" rx="1.5"/>`
      ),
    ];
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${HEIGHT}"><style>${STYLE}</style>`,
    `<g id="light"><g id="dark"><path class="paper" d="M0 0h${WIDTH}v${HEIGHT}H0z"/>`,
    ...lines,
    ...discs,
    ...rows,
    "</g></g></svg>\n",
  ].join("\n");
}
