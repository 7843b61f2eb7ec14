// Where the picture of an outage puts its sites, members and links. Sites stand in two columns.

import { placedMembers, type Placement, sitePairs } from "#core/cluster/sites/placement.ts";

export const STAGE_WIDTH = 416;
export const BOX_HEIGHT = 132;
const GUTTER = 52;
const ROW_GAP = 16;

export function stageLayout({ sites }: Placement) {
  const isTriangle = sites.length === 3;
  const width = sites.length === 1 ? STAGE_WIDTH : (STAGE_WIDTH - GUTTER) / 2;
  const boxes = sites.map((_, site) => ({
    x: (isTriangle && site === 2 ? 0.5 : site % 2) * (STAGE_WIDTH - width),
    y: Math.floor(site / 2) * (BOX_HEIGHT + ROW_GAP),
    width,
  }));
  const members = placedMembers({ sites }).map(({ site, isLearner }, index, all) => {
    const count = sites[site]!.voters + sites[site]!.learners;
    const step = Math.min(72, (width - 12) / count);
    const offset = index - all.findIndex((member) => member.site === site) - (count - 1) / 2;
    const { x, y } = boxes[site]!;
    return {
      site,
      isLearner,
      x: x + width / 2 + offset * step,
      y: y + BOX_HEIGHT / 2,
      radius: Math.min(25, 0.4 * step),
    };
  });
  // Links run between the centres of boxes, which are drawn over them.
  const links = sitePairs(sites.length).map(([a, b]) => {
    const centre = (site: number) => [boxes[site]!.x + width / 2, boxes[site]!.y + BOX_HEIGHT / 2] as const;
    const [[fromX, fromY], [toX, toY]] = [centre(a), centre(b)];
    if (!isTriangle || b < 2) {
      return {
        a,
        b,
        path: `M${fromX} ${fromY}H${STAGE_WIDTH / 2}V${toY}H${toX}`,
        x: STAGE_WIDTH / 2,
        y: Math.max(fromY, toY - (BOX_HEIGHT + ROW_GAP) / 2),
      };
    }
    const turn = a === 0 ? 24 : -24;
    return {
      a,
      b,
      path: `M${fromX - turn} ${fromY}V${toY - 24}q0 24 ${turn} 24H${toX}`,
      x: fromX - turn,
      y: toY - 44,
    };
  });
  return { boxes, members, links, height: boxes.at(-1)!.y + BOX_HEIGHT };
}
