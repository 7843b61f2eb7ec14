// Guides often set the same variables once for each machine, and then give one command for all. Such paragraphs
// are alternatives: the paste is read once with each.

import { checkLimit } from "../cannot_tell.ts";
import { type Block, isCommentary } from "./blocks.ts";
import { hasSetting } from "./launch.ts";

/** `NAME=db1` or `export NAME=db1`. */
const ASSIGNS = /^(?:export\s+)?\w+=/;
/** The program, or a continued line. */
const RUNS_COMMAND = /\s(?:\S*\/)?etcd\s|\\\n/;
const ASSIGNED_NAME = /(?<!\S)\w+(?==)/g;

/** The blocks of each reading; one reading if the paste has no alternatives. */
export function readingsOf(blocks: readonly Block[]): (readonly Block[])[] {
  const alternatives = alternativesIn(blocks);
  checkLimit("members", alternatives.length);
  if (alternatives.length < 2) return [blocks];
  return alternatives.map((chosen) =>
    blocks.filter(({ paragraph }) => paragraph === chosen || !alternatives.includes(paragraph))
  );
}

/** The first paragraphs in a row that assign the same names. */
function alternativesIn(blocks: readonly Block[]): number[] {
  const paragraphs = Map.groupBy(blocks.filter((block) => !isCommentary(block)), (block) => block.paragraph);
  let row: number[] = [];
  let rowNames = "";
  for (const [paragraph, own] of paragraphs) {
    const names = own.every(onlyAssigns) ? assignedNames(own) : "";
    if (names !== "" && names === rowNames) {
      row.push(paragraph);
      continue;
    }
    if (row.length > 1) break;
    row = [paragraph];
    rowNames = names;
  }
  return row;
}

function onlyAssigns({ kind, text: { text } }: Block): boolean {
  // Scripts also use ETCD_NAME as a variable of their own.
  const isScript = kind === "shell" || (kind === "variables" && !hasSetting(text.replace("ETCD_NAME", "")));
  return isScript && ASSIGNS.test(text) && !RUNS_COMMAND.test(text);
}

function assignedNames(blocks: readonly Block[]): string {
  return blocks.flatMap(({ text }) => text.text.match(ASSIGNED_NAME) ?? []).sort().join();
}
