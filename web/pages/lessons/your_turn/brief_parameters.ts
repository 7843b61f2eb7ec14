// The parameters of an address that choose an exercise's brief.

import { FIXED_BRIEFS, PUZZLE_SEEDS } from "#core/teaching/sizing/briefs/draw.ts";
import { inRange } from "#web/addresses/address_form.ts";

export const BRIEF_PARSERS = { brief: inRange(1, FIXED_BRIEFS.length), seed: inRange(1, PUZZLE_SEEDS.max) };
