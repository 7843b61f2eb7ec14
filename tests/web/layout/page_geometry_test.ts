// The page's geometry is arithmetic on plain numbers, so it is tested without a page.

import assert from "node:assert/strict";
import { pointAt } from "#web/kit/geometry/angles.ts";
import {
  bundleFlights,
  crossing,
  flightPose,
  flightProgress,
  linkPath,
  stopShare,
} from "#web/kit/geometry/flight.ts";
import { fitLabel, fitLines } from "#web/kit/geometry/text_fit.ts";
import { markOf, shapePath } from "#web/kit/geometry/marks.ts";
import { ringsRadius } from "#web/watch/drawings/geometry/disc_parts.ts";
import {
  type RingLayout,
  ringLayout,
  stageBox,
  type StageForm,
  WATER_PAD,
} from "#web/kit/geometry/ring_layout.ts";
import {
  contactFreshness,
  contactOpacity,
  handAngle,
  timerArc,
  timerDrawn,
  timerRemaining,
} from "#web/kit/geometry/rings.ts";
import { nextSpeed } from "#web/watch/model/speeds.ts";
import { groupOutline, ringRun, wallsBetween } from "#web/kit/geometry/wall.ts";

const BOXES: readonly { readonly width: number; readonly height: number; readonly form: StageForm }[] = [
  { width: 492, height: 520, form: "large" },
  { width: 325, height: 400, form: "large" },
  { width: 840, height: 340, form: "tablet" },
  { width: 1440, height: 760, form: "hero" },
  { width: 390, height: 405, form: "phone" },
  { width: 390, height: 204, form: "strip" },
];

Deno.test("a client's label wraps to a second line before it is truncated", () => {
  assert.deepEqual(fitLines("x=7 已保存，修订版本 2。", 30), ["x=7 已保存，修订版本 2。"]);
  assert.deepEqual(fitLines("x=7 已保存，修订版本 2。", 18), ["x=7 已保存，", "修订版本 2。"]);
  assert.deepEqual(fitLines("put y=1 · no answer for 38 ms", 20), ["put y=1 · ", "no answer for 38 ms"]);
});

Deno.test("one to nine members are placed on their ring inside the stage and never touch", () => {
  for (const box of BOXES) {
    for (let count = 1; count <= 9; count++) {
      const layout = ringLayout(count, box);
      const about = `${count} members, ${box.form} ${box.width}x${box.height}`;

      assert.equal(layout.places.length, count, about);
      for (const place of layout.places) {
        const reach = layout.discRadius + 9 * layout.scale;
        assert.ok(place.x - reach >= 0 && place.x + reach <= box.width, `${about}: ${place.x}`);
        assert.ok(place.y - reach >= 0 && place.y + reach <= box.height, `${about}: ${place.y}`);
      }
      for (let i = 1; i < count; i++) {
        const [a, b] = [layout.places[i - 1]!, layout.places[i]!];
        assert.ok(
          Math.hypot(a.x - b.x, a.y - b.y) > 2 * layout.discRadius,
          `${about}: ${i} touches its neighbour`,
        );
      }
    }
  }
});

Deno.test("on any stage, the members' timer rings are clear of each other and inside it", () => {
  const faults: string[] = [];
  const sizes = [230, 280, 325, 390, 450, 700].flatMap((width) =>
    [150, 158, 190, 220, 260, 340, 520].map((height) => ({ width, height }))
  );
  for (const form of ["strip", "phone", "tablet", "large", "embed"] as const) {
    for (const size of sizes) {
      for (let count = 2; count <= 9; count++) {
        for (const outside of [[], [count >> 1], [count - 1]]) {
          const layout = ringLayout(count, stageBox(form, size), new Set(outside));
          const about = `${count} members, ${form} ${size.width}x${size.height}, outside: ${outside}`;
          faults.push(...ringFaults(layout, size).map((fault) => `${about}: ${fault}`));
        }
      }
    }
  }

  assert.deepEqual(faults, []);
});

function ringFaults(layout: RingLayout, { width, height }: Record<"width" | "height", number>): string[] {
  const reach = ringsRadius(layout);
  return layout.places.flatMap(({ x, y }, at) => {
    const touches = layout.places.slice(at + 1).some((other) =>
      Math.hypot(x - other.x, y - other.y) < 2 * reach
    );
    const isOutside = Math.min(x, width - x, y, height - y) < reach;
    return [...touches ? [`${at} touches another`] : [], ...isOutside ? [`${at} leaves the stage`] : []];
  });
}

Deno.test("the first member is at 12 o'clock and five on a wide stage have the designed sizes", () => {
  const layout = ringLayout(5, { width: 1119, height: 516, form: "tablet" });

  assert.deepEqual(layout.places.map((place) => Math.round(place.angle)), [-90, -18, 54, 126, 198]);
  assert.equal(layout.discRadius, 34);
  assert.ok(layout.ringRadius > 150 && layout.ringRadius <= 160, `ring ${layout.ringRadius}`);
  assert.equal(layout.places[0]!.x, layout.centre.x);
});

Deno.test("in a strip, the lowest of two or four members has its name beside it and its quorum area inside the strip", () => {
  for (const count of [2, 4]) {
    const { places, scale } = ringLayout(count, { width: 390, height: 204, form: "strip" });
    const lowest = places[count / 2]!;

    assert.equal(lowest.labelSide, "right");
    assert.ok(lowest.y + WATER_PAD * scale <= 204, `${count} members: ${lowest.y}`);
  }
});

Deno.test("a timer hand starts at its random timeout and expires at 12 o'clock", () => {
  const reading = { elapsedTicks: 0, deadlineTicks: 9, electionTicks: 6 };

  assert.equal(timerRemaining(reading, 0), 0.75);
  assert.equal(timerDrawn(reading), 0.75);
  assert.equal(
    handAngle(timerRemaining(reading, 0)),
    0,
    "a quarter of the turn is gone: the hand points east",
  );
  assert.equal(timerRemaining(reading, 4.5), 0.375);
  assert.equal(handAngle(timerRemaining(reading, 9)), 270);
  assert.equal(timerArc({ x: 0, y: 0 }, 10, timerRemaining(reading, 20)), "", "nothing left, nothing drawn");
});

Deno.test("a leader's contact fades to a quarter and then shows only its place", () => {
  assert.equal(contactOpacity(contactFreshness(0, 6)), 1);
  assert.equal(contactOpacity(contactFreshness(3, 6)), 0.63);
  assert.equal(contactOpacity(contactFreshness(6, 6)), 0.12);
  assert.equal(contactOpacity(contactFreshness(null, 6)), 0.12);
});

Deno.test("messages keep to the right of their link, so that a reply never overlaps its request", () => {
  const [a, b] = [{ x: 0, y: 0 }, { x: 200, y: 0 }];
  const size = { discRadius: 34, scale: 1 };

  const there = flightPose(a, b, 0.5, size);
  const back = flightPose(b, a, 0.5, size);
  assert.deepEqual([there.x, there.y], [100, 7]);
  assert.deepEqual([back.x, back.y], [100, -7]);
  assert.equal(flightPose(a, b, 0, size).x, 47);
  assert.equal(flightPose(a, b, 7, size).x, 153, "past its landing it stays at the rim");
  assert.equal(flightProgress({ sentAtMs: 100, deliverAtMs: 112 }, 103), 0.25);
  assert.equal(linkPath(a, { x: 80, y: 0 }, size), "", "discs that all but touch show no link");
});

Deno.test("a wall is drawn between two halves of the ring and stops messages before it", () => {
  const layout = ringLayout(5, { width: 1119, height: 516, form: "tablet" });
  const walls = wallsBetween(layout, [[0, 1], [2, 3, 4]]);

  assert.equal(walls.length, 1, "the larger half needs no wall of its own");
  for (let a = 0; a < 5; a++) {
    for (let b = 0; b < 5; b++) {
      if (a === b) continue;
      const met = crossing(layout.places[a]!, layout.places[b]!, walls[0]!.points) !== null;
      assert.equal(met, (a < 2) !== (b < 2), `${a} to ${b}`);
    }
  }
  const stop = stopShare(layout.places[0]!, layout.places[3]!, walls, layout);
  const pose = flightPose(layout.places[0]!, layout.places[3]!, stop, layout);
  const beyond = crossing(layout.places[0]!, pose, walls[0]!.points);
  assert.equal(beyond, null, "it stops on its sender's side");
  assert.equal(
    stopShare(layout.places[0]!, layout.places[3]!, [], layout),
    0.5,
    "a cut link stops it half way",
  );
});

Deno.test("only neighbours can be separated by a wall", () => {
  const layout = ringLayout(5, { width: 1119, height: 516, form: "tablet" });

  assert.deepEqual(ringRun([4, 0], 5), { first: 4, length: 2 }, "a run passes 12 o'clock");
  assert.equal(ringRun([0, 2], 5), null);
  assert.equal(wallsBetween(layout, [[0, 2], [1, 3, 4]]).length, 0);
  assert.equal(wallsBetween(layout, [[0], [1], [2, 3, 4]]).length, 2);
  assert.equal(wallsBetween(layout, [[0, 1, 2, 3, 4]]).length, 0);
});

Deno.test("a group of one, two or many has an outline that a thick stroke turns into an area", () => {
  const { places } = ringLayout(5, { width: 1119, height: 516, form: "tablet" });

  assert.equal(groupOutline([]), "");
  for (let count = 1; count <= 5; count++) {
    assert.match(groupOutline(places.slice(0, count)), /^M[\d. L-]+Z$/);
  }
});

Deno.test("more than four messages on one link in one direction become one stacked mark", () => {
  const flight = (messageId: string, from: string, to: string) => ({ messageId, from, to, dropped: false });
  const flights = Array.from({ length: 5 }, (_, at) => flight(String(at), "a", "b"));

  assert.deepEqual(bundleFlights(flights.slice(0, 4)).map(({ count }) => count), [1, 1, 1, 1]);
  const bundles = bundleFlights([...flights, flight("9", "b", "a")]);
  assert.deepEqual(bundles.map(({ lead, count }) => [lead.messageId, count]), [["4", 5], ["9", 1]]);
  const later = bundleFlights([...flights.slice(1), flight("5", "a", "b"), flight("9", "b", "a")]);
  assert.deepEqual(later.map(({ key }) => key), bundles.map(({ key }) => key), "one more is no other mark");
  const held = { ...flight("9", "a", "b"), held: true } as const;
  assert.deepEqual(
    bundleFlights([...flights, held]).map(({ count }) => count),
    [5, 1],
    "a held one stands alone",
  );
});

Deno.test("a reply has the shape of its request and grows around its sign", () => {
  assert.deepEqual(markOf("voteReply"), { shape: "vote", reply: true });
  assert.notEqual(shapePath("vote", true, 1), shapePath("vote", false, 1));
  assert.equal(markOf("propose").shape, "client");
});

Deno.test("a label that does not fit ends in an ellipsis, and wide characters count twice", () => {
  assert.equal(fitLabel("x=7", 5), "x=7");
  assert.equal(fitLabel("hello infra1", 7), "hello …");
  assert.equal(fitLabel("中文键=1", 5), "中…");
});

Deno.test("the keys step through the list of speeds", () => {
  assert.equal(nextSpeed(1, -1), 1 / 2);
  assert.equal(nextSpeed(1 / 80, 1), 1 / 40);
  assert.equal(nextSpeed(1 / 80, -1), 1 / 160);
  assert.equal(nextSpeed(1, 1), 1);
});

Deno.test("a point on a circle is found clockwise from the east", () => {
  const { x, y } = pointAt({ x: 10, y: 10 }, 5, 90);
  assert.deepEqual([Math.round(x), Math.round(y)], [10, 15]);
});
