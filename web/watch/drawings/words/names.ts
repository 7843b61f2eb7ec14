// Places the members' names. They depend only on the `Ground`, and a partition moves only those in its way.

import { LABEL_REACH, type LabelSide } from "#web/kit/geometry/ring_layout.ts";
import { fitLabel } from "#web/kit/geometry/text_fit.ts";
import { isSmallDisc, ringsRadius, valuePlace } from "../geometry/disc_parts.ts";
import { middleOf, type Size } from "../geometry/room.ts";
import { blockOf, FONT_SIZE_MIN, fontSizesOn } from "./blocks.ts";
import { Board, type Spot, type Wish } from "./board.ts";
import { anywhere, apartFrom, closeTo, outside } from "./spots.ts";
import type { Ground, MeasureText, MemberFacts, Word } from "./word.ts";

const ANGLES: Readonly<Record<LabelSide, number>> = { right: 0, below: 90, left: 180, above: -90 };
/** The lengths to which names are truncated, in Latin letters, until all of them fit. */
const NAME_LENGTHS = [28, 18, 12, 9, 6];
/** Pixels, in the font of a name. No name takes more than half of the stage's width. */
const LETTER_WIDTH = 8.5;
/** The width of a usual role, in font sizes. */
const ROLE_WIDTH = 4.2;

/** One way to write all names. They are shortened together, so that none crowds out another. */
interface Attempt {
  readonly texts: readonly string[];
  readonly fontSize: number;
  /** Pixels that stay free after each name above or below its disc. */
  readonly roleWidth: number;
  readonly reach: "home" | "close" | "apart" | "anywhere";
}

/** @returns whether a name above or below its disc has space for a role on its line. */
export function placeNames(board: Board, members: readonly MemberFacts[], measure: MeasureText): boolean {
  const { ground, words: before } = board;
  const withoutWalls = new Board({ ...ground, walls: [], shortWalls: [] });
  withoutWalls.words = before;
  const hasRoomForRole = placeTogether(withoutWalls, members, measure);
  const names = withoutWalls.words.filter(({ kind }) => kind === "name");
  const crossed = names.filter((name) =>
    name.lead !== null || board.place(wishAt(name, () => [middleOf(name.box)])) === null
  );
  const fits = crossed.every((name) =>
    board.place(wishAt(name, (size) => closeTo(name.member!, ground.layout, size))) !== null
  );
  if (fits && names.length === members.length) return hasRoomForRole;
  board.words = before;
  return placeTogether(board, members, measure);
}

function wishAt(
  { key, kind, member, detail, box, lines }: Word,
  spots: (size: Size) => Iterable<Spot>,
): Wish {
  const block = { lines, width: box.right - box.left, height: box.bottom - box.top };
  return { key, kind, member, detail, options: [{ block, spots }] };
}

function placeTogether(board: Board, members: readonly MemberFacts[], measure: MeasureText): boolean {
  const before = board.words;
  for (const attempt of attemptsFor(members.map(({ name }) => name), board.ground)) {
    board.words = before;
    const fits = members.every((member, index) =>
      board.place(nameWish({ member, index, attempt }, board.ground, measure)) !== null
    );
    if (!fits) continue;
    board.words = board.words.map((word) => {
      if (word.kind !== "name") return word;
      return { ...word, box: { ...word.box, right: word.box.left + word.lines[0]!.width } };
    });
    return attempt.roleWidth > 0;
  }
  return false;
}

/** Prefer a shorter name in its usual position to a long one elsewhere, where it could be mistaken for another's. */
function* attemptsFor(names: readonly string[], ground: Ground): Iterable<Attempt> {
  const { width } = ground;
  const sizes = fontSizesOn(ground);
  const lengths = NAME_LENGTHS.filter((length, at) => length * LETTER_WIDTH <= width / 2 || at > 1);
  const versions = lengths.map((length) => shortNames(names, length));
  const cuts = [...new Map(versions.map((texts) => [texts.join(), texts])).values()];
  const roleWidths = names.length <= 5 ? [ROLE_WIDTH * sizes.role, 0] : [0];
  const small = { fontSize: FONT_SIZE_MIN, roleWidth: 0 };
  for (const reach of ["home", "close"] as const) {
    for (const texts of reach === "home" ? cuts.slice(0, 2) : cuts.slice(-3)) {
      for (const roleWidth of roleWidths) yield { texts, fontSize: sizes.name, roleWidth, reach };
      if (reach === "close" || cuts.length > 1) yield { ...small, texts, reach };
    }
  }
  yield { ...small, texts: cuts.at(-1)!, reach: "apart" };
  yield { ...small, texts: shortNames(names, 3), reach: "close" };
  yield { ...small, texts: shortNames(names, 3), reach: "anywhere" };
}

/** Truncates names to a length, and keeps the part that distinguishes them: "etcd…-1a", "…3". */
export function shortNames(names: readonly string[], length: number): readonly string[] {
  const cutAll = (cut: (letters: readonly string[]) => string) =>
    names.map((name) => fitLabel(name, length) === name ? name : cut([...name]));
  const [first = [], ...others] = names.map((name) => [...name]);
  const sharedCount = first.findIndex((letter, at) => others.some((other) => other[at] !== letter));
  const tailCount = Math.ceil((length - 1) / 2);
  const headOf = (letters: readonly string[]) => letters.slice(0, length - 1 - tailCount).join("");
  const ways = [
    cutAll((letters) => `${length > 3 ? headOf(letters) : ""}…${letters.slice(-tailCount).join("")}`),
    cutAll((letters) => fitLabel(letters.join(""), length)),
    cutAll((letters) => `…${fitLabel(letters.slice(Math.max(sharedCount, 0)).join(""), length - 1)}`),
  ];
  const distinct = ways.find((texts) => new Set(texts).size === new Set(names).size);
  return distinct ?? shortNames(names, length + 1);
}

function nameWish(
  { member, index, attempt }: { member: MemberFacts; index: number; attempt: Attempt },
  ground: Ground,
  measure: MeasureText,
): Wish {
  const { layout } = ground;
  const { labelSide, x } = layout.places[index]!;
  const name = blockOf(
    [{ text: attempt.texts[index]!, fontSize: attempt.fontSize, style: "strong" }],
    measure,
  );
  const roleWidth = labelSide === "above" || labelSide === "below" ? attempt.roleWidth : 0;
  function* spots(size: Size): Iterable<Spot> {
    yield* homesOf(index, ground, size);
    if (attempt.reach === "home" || (attempt.roleWidth > 0 && ground.sites)) return;
    for (const spot of closeTo(index, layout, size)) {
      // The name is at the left end, so the room for its role must not lie between it and the disc.
      if (roleWidth === 0 || spot.x + size.width / 2 - roleWidth / 2 >= x - layout.discRadius) yield spot;
    }
    if (attempt.reach !== "close") yield* apartFrom(index, layout, size);
    if (attempt.reach === "anywhere") yield* anywhere(layout.places[index]!, ground);
  }
  return {
    key: `name ${index}`,
    kind: "name",
    member: index,
    detail: member.isRemoved ? "removed" : null,
    options: [{ block: { ...name, width: name.width + roleWidth }, spots }],
  };
}

/** The positions that the layout has reserved for a name. */
function* homesOf(index: number, { layout, form }: Ground, size: Size): Iterable<Spot> {
  const place = layout.places[index]!;
  const belowValue = valuePlace(place, layout).y - place.y + (isSmallDisc(layout) ? 9 : 10.5);
  const hasValueBetween = place.labelSide === "below" && form !== "strip";
  const tight = Math.max(ringsRadius(layout) + 1, hasValueBetween ? belowValue : 0);
  const beyondWater = (LABEL_REACH[form] - (form === "hero" && place.labelSide === "below" ? 16 : 2)) *
    layout.scale;
  for (const radius of place.inSite ? [tight] : [Math.max(beyondWater, tight), tight + 4]) {
    const home = outside(place, { radius, angle: ANGLES[place.labelSide] }, size);
    // Two names below a ring shift away from each other if necessary.
    const away = Math.sign(place.x - layout.centre.x);
    const lean = Math.max(0, size.width / 2 + 6 - Math.abs(home.x - layout.centre.x));
    yield place.inSite ? home : { x: home.x + away * lean, y: home.y };
  }
}
