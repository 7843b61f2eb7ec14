// @ts-check
// The extras that the command line offers. web/extras.ts lists them for the page.

import game from "../../extras/game/extra.js";
import graders from "../../extras/graders/extra.js";
import incidents from "../../extras/incidents/extra.js";
import willItStart from "../../extras/will_it_start/extra.js";
import writeRaft from "../../extras/write_raft/extra.js";

/** @type {readonly import("#core/base/extra.ts").Extra[]} */
export const EXTRAS = [incidents, game, graders, writeRaft, willItStart];
