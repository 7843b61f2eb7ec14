// "Why not three?": what speaks against the next smaller placement, with the figure that differs.

import { placementOf, voterCountOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { quorumOf, votersLeftAfter } from "../losses.ts";
import type { Description } from "../model/description.ts";
import {
  restartWriteMs,
  slowestRestartWriteMs,
  slowestWriteMs,
  usualWriteMs,
  votersOf,
} from "../model/needs.ts";
import { printMs } from "../model/quantities.ts";
import type { Smaller } from "../model/result.ts";
import { availabilityOf } from "../model/sizes_compared.ts";
import type { Fact } from "./answer.ts";
import type { SheetText } from "./sheet_en.ts";
import { shortfallOf } from "./shortfall.ts";
import { distanceGuess, downtimeText } from "./speed.ts";

export interface WhyNot extends Fact {
  /** The figure that differs: for the smaller placement, then for this one. */
  readonly figure: {
    readonly name: string;
    readonly bars: readonly { readonly label: string; readonly value: number; readonly text: string }[];
  };
}

export function whyNotOf(own: Description, smaller: Smaller, text: SheetText): WhyNot {
  const { description: other, objection, needs } = smaller;
  const { whyNot: words, count } = text.sheet;
  const [size, otherSize] = [voterCountOf(own.placement), voterCountOf(other.placement)];
  const name = shortName(other, own);
  const fact = (
    reason: string,
    figure: string,
    valueOf: (one: Description) => number,
    print: (value: number) => string,
  ) => ({
    title: words.title(otherSize),
    text: reason,
    figure: {
      name: figure,
      bars: [other, own].map((one) => ({
        label: count(voterCountOf(one.placement)),
        value: valueOf(one),
        text: print(valueOf(one)),
      })),
    },
  });
  const inMs = (ms: number) => `${printMs(ms)} ms`;
  const tolerated = ({ placement }: Description) => voterCountOf(placement) - quorumOf(placement);
  const byTolerance = (reason: string) => fact(reason, text.answers.tolerance.tolerated, tolerated, String);
  if (otherSize === 1 && objection !== "nothing") return byTolerance(words.alone);
  switch (objection) {
    case "survive": {
      const goal = needs.survive!;
      const left = votersLeftAfter(votersOf(other), goal);
      const reason = words.survive({
        goal: text.answers.suggestion.goals[goal],
        name,
        left,
        quorum: quorumOf(other.placement),
      });
      return fact(reason, words.votersLeft, (one) => votersLeftAfter(votersOf(one), goal), String);
    }
    case "availability": {
      const reason = words.atBest(name, shortfallOf(other, { needs, need: objection }, text));
      const downMinutes = (one: Description) => availabilityOf(one).downMinutesPerYear;
      return fact(
        reason,
        text.answers.sizes.downtime,
        downMinutes,
        (minutes) => downtimeText(minutes, text.answers),
      );
    }
    case "latency":
      return fact(
        words.atBest(name, shortfallOf(other, { needs, need: objection }, text)),
        words.slowestWrite,
        slowestWriteMs,
        inMs,
      );
    case "restart": {
      if (needs.latency !== null) {
        const reason = words.restartOverLimit(name, printMs(slowestRestartWriteMs(other)), needs.latency);
        return fact(reason, words.restartWrite, slowestRestartWriteMs, inMs);
      }
      const reason = words.restart(name, printMs(usualWriteMs(other)), printMs(restartWriteMs(other)));
      const guess = distanceGuess(other, text.answers);
      return fact(
        guess ? text.answers.guesses.provided([guess], reason) : reason,
        words.restartWrite,
        restartWriteMs,
        inMs,
      );
    }
    case "tolerance":
      return byTolerance(words.tolerance(size, tolerated(own)));
    case "nothing":
      return byTolerance(words.nothing(otherSize));
  }
}

/** "2+2+1", where the sites' order is clear, and otherwise with their names. */
export function shortName({ placement }: Description, beside: Description): string {
  const names = ({ sites }: Description["placement"]) => sites.map(({ name }) => name).join();
  const isSameOrder = names(placement) === names(beside.placement);
  return printPlacement(isSameOrder ? placementOf(placement.sites.map(({ voters }) => voters)) : placement);
}
