// The words about one member, apart from its name: their wordings and candidate positions.

import type { Area, LabelSide } from "#web/kit/geometry/ring_layout.ts";
import { fitLabel } from "#web/kit/geometry/text_fit.ts";
import { chipSize, copyPlace, isSmallDisc, valuePlace } from "../geometry/disc_parts.ts";
import type { Size } from "../geometry/room.ts";
import { blockOf, FONT_SIZE_MIN, fontSizesOn } from "./blocks.ts";
import type { Board, Spot, Wish } from "./board.ts";
import { anywhere, apartFrom, below, closeTo, stackedOn } from "./spots.ts";
import type {
  Block,
  Line,
  MeasureText,
  MemberFacts,
  MessageFacts,
  RequestFacts,
  Wordings,
  WordKind,
} from "./word.ts";

/** Pixels between a name and the role on its line. */
const ROLE_GAP = 6;
/** More faults than this share one sign. */
const SIGN_COUNT_MAX = 3;
const LABEL_KINDS: readonly WordKind[] = ["name", "fault", "leader", "role", "vote", "note", "follower"];

type Spots = Wish["options"][number]["spots"];

export class MemberWords {
  readonly #board: Board;
  readonly #index: number;
  readonly #measure: MeasureText;
  readonly #hasRoomForRole: boolean;

  constructor(board: Board, member: { index: number; hasRoomForRole: boolean }, measure: MeasureText) {
    this.#board = board;
    this.#index = member.index;
    this.#hasRoomForRole = member.hasRoomForRole;
    this.#measure = measure;
  }

  /** A fault is never omitted. It is shortened, down to an exclamation mark. */
  faults({ faults = [], faultCount = "!" }: MemberFacts): Wish {
    const { ground } = this.#board;
    const signsOf = (texts: readonly string[], fontSize: number) =>
      blockOf(texts.map((text) => ({ text, fontSize, style: "sign" })), this.#measure);
    const each = faults.length > SIGN_COUNT_MAX ? [] : [
      signsOf(faults.map((wordings) => wordings[0]!), this.#sizes.note),
      signsOf(faults.map((wordings) => wordings.at(-1)!), FONT_SIZE_MIN),
    ];
    const shared = faults.length > 1 ? [signsOf([faultCount], FONT_SIZE_MIN)] : [];
    const place = ground.layout.places[this.#index]!;
    const mark = signsOf(["!"], FONT_SIZE_MIN);
    return this.#wish("fault", [
      ...this.#nearestFirst(each),
      ...this.#nearestFirst(shared),
      { block: mark, spots: this.#near },
      { block: mark, spots: () => anywhere(place, ground) },
    ]);
  }

  role({ role, standing }: MemberFacts): Wish {
    const blocks = this.#blocksOf(role, { fontSize: this.#sizes.role, style: "plain" });
    const inLabel = (size: Size) => [...this.#afterName(size), ...this.#stacked(size)];
    const options = blocks.map((block) => ({ block, spots: inLabel }));
    if (standing === "follower") return this.#wish("follower", options);
    // The disc's badge shows the role too, so only the leader's role may use a line across the stage.
    const elsewhere = standing === "leader" ? this.#near : this.#close;
    return this.#wish(standing === "leader" ? "leader" : "role", [
      ...options,
      ...blocks.map((block) => ({ block, spots: elsewhere })),
    ]);
  }

  vote(wordings: Wordings): Wish {
    const blocks = this.#blocksOf(wordings, { fontSize: this.#sizes.note, style: "plain" });
    const small = this.#blocksOf(wordings, { fontSize: FONT_SIZE_MIN, style: "plain" });
    return this.#wish("vote", this.#nearestFirst([blocks[0]!, ...small]));
  }

  note(text: string, at: number): Wish {
    const [block] = this.#blocksOf([text], { fontSize: this.#sizes.note, style: "quiet" });
    return {
      ...this.#wish("note", [{ block: block!, spots: this.#stacked }]),
      key: `note ${this.#index} ${at}`,
    };
  }

  value({ whole, wordings }: NonNullable<MemberFacts["value"]>): Wish {
    const { layout } = this.#board.ground;
    const isSmall = isSmallDisc(layout);
    const { x, y } = valuePlace(layout.places[this.#index]!, layout);
    const spots = () => [0, -6, 6, -14, 14].map((shift) => ({ x: x + shift, y, isOnDisc: true }));
    const options = wordings.map((text) => {
      const line = { text, fontSize: isSmall ? 11 : 13, style: "strong" } as const;
      return { block: blockOf([line], this.#measure, { x: isSmall ? 4 : 7, y: 1 }), spots };
    });
    return { ...this.#wish("value", options), detail: whole };
  }

  copy(label: string): Wish {
    const { layout } = this.#board.ground;
    const isSmall = isSmallDisc(layout);
    const { x, y } = copyPlace(layout.places[this.#index]!, layout);
    const spots = () =>
      [0, 3, 8, 16].map((shift) => ({ x: x - shift, y: y - Math.min(shift, 3), isOnDisc: true }));
    const texts = new Set((isSmall ? [9, 6, 4] : [14, 9, 6, 4]).map((length) => fitLabel(label, length)));
    const options = [...texts].map((text) => {
      const size = chipSize(text, isSmall);
      return { block: { ...size, lines: [{ ...size, text, style: "strong" } as const] }, spots };
    });
    return this.#wish("copy", options);
  }

  request({ what, answer, outcome, isStale }: RequestFacts): Wish {
    const cardOf = (pick: (wordings: Wordings) => string, fontSize: number, padding: number) => {
      const lines: Line[] = [
        { text: pick(what), fontSize, style: "strong" },
        { text: pick(answer), fontSize, style: isStale ? "sign" : "plain" },
      ];
      return blockOf(lines, this.#measure, { x: padding + 3, y: padding });
    };
    const blocks = [
      cardOf((wordings) => wordings[0]!, this.#sizes.role, 6),
      cardOf((wordings) => wordings[0]!, FONT_SIZE_MIN, 3),
      cardOf((wordings) => wordings.at(-1)!, FONT_SIZE_MIN, 2),
    ];
    const { ground } = this.#board;
    const place = ground.layout.places[this.#index]!;
    const options = blocks.map((block) => ({ block, spots: this.#passing }));
    // On a crowded stage, allow a longer line rather than omit the request.
    const farther = () => anywhere(place, ground, false);
    return {
      ...this.#wish("request", [...options, { block: blocks.at(-1)!, spots: farther }]),
      detail: outcome,
    };
  }

  /**
   * The room for the box of its clients: with its rows if they fit, or else as a count. The size does not depend on
   * the text, which changes every second.
   */
  clients(rowCount: number): Wish[] {
    const { ground } = this.#board;
    const place = ground.layout.places[this.#index]!;
    const boxOf = (fontSize: number, widthEm: number, rows: number): Block => {
      const size = {
        width: Math.round(fontSize * widthEm),
        height: rows * Math.round(fontSize * 1.3 + 2) + 20,
      };
      return { ...size, lines: [{ ...size, text: "", fontSize, style: "plain" }] };
    };
    const blocks = [
      boxOf(this.#sizes.note, 18, rowCount),
      boxOf(FONT_SIZE_MIN, 17, rowCount),
      boxOf(FONT_SIZE_MIN, 15, rowCount),
      boxOf(FONT_SIZE_MIN, 13.5, rowCount),
    ];
    const { centre } = ground.layout;
    const crossing: Spots = (size) => [...this.#apart(size)].map((spot) => ({ ...spot, mayCross: true }));
    // Messages and their rates are inside the ring.
    const isOutside = ({ x, y }: Spot) =>
      (x - place.x) * (place.x - centre.x) + (y - place.y) * (place.y - centre.y) >= 0;
    const outwards: Spots = (size) => [...this.#underLabel(size), ...crossing(size)].filter(isOutside);
    const listing = [outwards, crossing].flatMap((spots) => blocks.map((block) => ({ block, spots })));
    const block = boxOf(FONT_SIZE_MIN, 5, 1);
    const counting = [this.#apart, crossing, () => anywhere(place, ground)].map((spots) => ({
      block,
      spots,
    }));
    return [
      ...rowCount > 0 ? [this.#wish("clients", listing)] : [],
      { ...this.#wish("clients", counting), detail: "count" },
    ];
  }

  /** One `Wish` for each wording, the longest first. */
  message({ kind, wordings }: MessageFacts): Wish[] {
    const key = `message ${this.#index} ${wordings[0]}`;
    return wordings.map((text) => {
      const options = [...new Set([this.#sizes.role, FONT_SIZE_MIN])].map((fontSize) => ({
        block: blockOf([{ text, fontSize, style: "strong" }], this.#measure, { x: fontSize / 2, y: 2 }),
        spots: this.#passing,
      }));
      return { ...this.#wish("message", options), key, detail: kind };
    });
  }

  get #sizes() {
    return fontSizesOn(this.#board.ground);
  }

  #wish(kind: WordKind, options: Wish["options"]): Wish {
    return { key: `${kind} ${this.#index}`, kind, member: this.#index, options };
  }

  /** A shorter text beside its member is better than the whole one at the end of a line. */
  #nearestFirst(blocks: readonly Block[]): Wish["options"] {
    const beside: Spots = (size) => inTurn([this.#stacked, this.#close], size);
    return [beside, this.#apart].flatMap((spots) => blocks.map((block) => ({ block, spots })));
  }

  #blocksOf(wordings: Wordings, font: Omit<Line, "text">) {
    return wordings.map((text) =>
      blockOf(text.split("\n").map((line) => ({ text: line, ...font })), this.#measure)
    );
  }

  /** The member's name, and the words placed with it. */
  get #label(): readonly Area[] {
    const own = this.#board.words.filter(({ member, kind }) =>
      member === this.#index && LABEL_KINDS.includes(kind)
    );
    const boxes = own.filter(({ kind }) => kind === "name").map(({ box }) => box);
    for (const { box, kind, lead } of own) {
      const touches = (other: Area) =>
        box.top <= other.bottom + 2 && box.bottom >= other.top - 2 &&
        box.left <= other.right + ROLE_GAP + 1 && box.right >= other.left;
      if (kind !== "name" && lead === null && boxes.some(touches)) boxes.push(box);
    }
    return boxes;
  }

  /** The side of the disc on which the name was placed. */
  #sideOf(name: Area): LabelSide {
    const { places, discRadius } = this.#board.ground.layout;
    const { x, y } = places[this.#index]!;
    if (name.bottom < y - discRadius) return "above";
    if (name.top > y + discRadius) return "below";
    return name.right < x ? "left" : "right";
  }

  #afterName(size: Size): Spot[] {
    const [name] = this.#label;
    if (name === undefined) return [];
    const side = this.#sideOf(name);
    if (side === "left" || (side !== "right" && !this.#hasRoomForRole)) return [];
    // The smaller font has the name's baseline.
    return [{ x: name.right + ROLE_GAP + size.width / 2, y: name.bottom - size.height / 2 - 0.5 }];
  }

  readonly #stacked: Spots = (size) => {
    const label = this.#label;
    const middleX = this.#board.ground.layout.places[this.#index]!.x;
    return label.length === 0 ? [] : stackedOn(label, { side: this.#sideOf(label[0]!), middleX }, size);
  };

  /** Straight under a label that is below its disc, and shifted aside if a wall is in the way. */
  #underLabel(size: Size): Spot[] {
    const label = this.#label, { x } = this.#board.ground.layout.places[this.#index]!;
    if (label.length === 0 || this.#sideOf(label[0]!) !== "below") return [];
    const leadFrom = { x, y: Math.max(...label.map(({ bottom }) => bottom)) + 1 };
    return [0, -0.15, 0.15, -0.3, 0.3, -0.45, 0.45].map((shift) => ({
      x: x + shift * size.width,
      y: leadFrom.y + 6 + size.height / 2,
      leadFrom,
      mayCross: true,
    }));
  }

  readonly #close: Spots = (size) =>
    [...closeTo(this.#index, this.#board.ground.layout, size)].map(({ x, y }) => ({ x, y, isLoose: true }));

  readonly #apart: Spots = (size) => {
    const { layout, sites, height } = this.#board.ground;
    const around: Spots = () => apartFrom(this.#index, layout, size);
    const label = sites ? this.#label : [];
    const hasRoomBelow = label.length > 0 && label.every(({ bottom }) => bottom + 2 * size.height < height);
    return inTurn(hasRoomBelow ? [() => below(label, size), around] : [around], size);
  };

  /** Transient words are placed apart from the label, unless a site has space only there. */
  readonly #passing: Spots = (size) =>
    inTurn(this.#board.ground.sites ? [this.#apart, this.#stacked] : [this.#apart], size);

  readonly #near: Spots = (size) => inTurn([this.#stacked, this.#close, this.#apart], size);
}

function* inTurn(lists: readonly Spots[], size: Size): Iterable<Spot> {
  for (const spots of lists) yield* spots(size);
}
