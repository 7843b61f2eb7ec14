// Reads a paste from top to bottom, and collects everything in it that starts a member.

import { FLAGS_BY_NAME } from "#core/etcd/flags/flag_table.ts";
import { CannotTell, checkLimit, LIMITS } from "../cannot_tell.ts";
import { type Block, blocksOf } from "./blocks.ts";
import { startersOf, unwrapped } from "./commands.ts";
import { composeStarters } from "./compose.ts";
import {
  type Environment,
  hasSetting,
  isEtcdVariable,
  type Launch,
  PLACEHOLDER,
  type Starter,
} from "./launch.ts";
import { type ConfigFile, launchesOf, type PastedFile } from "./pairing.ts";
import { Budget } from "./budget.ts";
import { Shell } from "./shell.ts";
import { Surroundings } from "./surroundings.ts";
import { matches, startOf, trace, type Traced } from "./traced.ts";
import { unitStarter } from "./unit.ts";
import { childOf, yamlTree } from "./yaml_tree.ts";

export interface Paste {
  readonly launches: readonly Launch[];
  readonly surroundings: Surroundings;
}

const CONTINUED_AFTER_HASH =
  /^[ \t]{0,40}# (?:(?:sudo )?(?:cat|tee) .{0,200}<<.{0,200}|(?:\S{1,80} ){0,3}\S{0,80}(?:etcd|docker run) .{0,2000}\\)\r?\n(?![ \t]*#)/m;

/** @throws CannotTell */
export function readPaste(text: string): Paste {
  checkLimit("characters", text.length);
  const traced = trace(text), budget = new Budget();
  // `#` is root's prompt where such a command goes on without it, or where nothing else starts a member.
  const paste = CONTINUED_AFTER_HASH.test(text) ? null : readBlocks(blocksOf(traced, false), budget);
  return paste?.launches.length ? paste : readBlocks(blocksOf(traced, true), budget);
}

function readBlocks(blocks: readonly Block[], budget: Budget): Paste {
  const surroundings = new Surroundings(), alternatives = alternativesIn(blocks);
  const launches: Launch[] = [], seen = new Set<string>();
  for (const chosen of alternatives.length > 0 ? alternatives : [-1]) {
    const reader = new Reader(surroundings, budget);
    reader.read(blocks.filter(({ paragraph }) => paragraph === chosen || !alternatives.includes(paragraph)));
    const found = reader.launches();
    launches.push(...found.filter((launch) => !seen.has(keyOf(launch))));
    for (const launch of found) seen.add(keyOf(launch));
    checkLimit("members", launches.length);
  }
  return { launches, surroundings };
}

function keyOf({ span, args, env, file }: Launch): string {
  const fileValues = [...file?.entries.values() ?? []].flatMap(({ node }) =>
    "text" in node ? [node.text] : []
  );
  const variables = [...env].filter(([name]) => isEtcdVariable(name)).map(([, { value }]) => value);
  return JSON.stringify([span, ...[...args, ...variables, ...fileValues].map(({ text }) => text)]);
}

/**
 * Guides often set the same variables once for each machine, and then give one command for all. Such paragraphs
 * are alternatives: the paste is read once with each.
 */
function alternativesIn(blocks: readonly Block[]): number[] {
  const commands = blocks.filter(({ kind }) => kind !== "prose" && kind !== "comment");
  let run: number[] = [], names = "";
  for (const [paragraph, group] of Map.groupBy(commands, (block) => block.paragraph)) {
    const isAssigning = group.every(({ kind, text: { text } }) =>
      (kind === "shell" || (kind === "variables" && !hasSetting(text.replace("ETCD_NAME", "")))) &&
      /^(?:export\s+)?\w+=/.test(text) && !/\s(?:\S*\/)?etcd\s|\\\n/.test(text)
    );
    const assigned = isAssigning
      ? group.flatMap(({ text }) => text.text.match(/(?<!\S)\w+(?==)/g) ?? []).sort().join()
      : "";
    if (assigned !== "" && assigned === names) run.push(paragraph);
    else if (run.length > 1) break;
    else [run, names] = [[paragraph], assigned];
  }
  if (run.length > LIMITS.members) throw new CannotTell("limit", "members");
  return run.length > 1 ? run : [];
}

class Reader {
  readonly #surroundings: Surroundings;
  readonly #shell: Shell;
  readonly #starters: Starter[] = [];
  readonly #variableFiles: PastedFile[] = [];
  readonly #configFiles: ConfigFile[] = [];
  /** The path in the latest heading or command, which the next file probably has. */
  #path = "";
  #host = "";
  /** The command that has just started a member, with the end of its last word. */
  #previous: { readonly block: Block; readonly end: number } | null = null;
  #isAfterMemberAdd = false;

  constructor(surroundings: Surroundings, budget: Budget) {
    this.#surroundings = surroundings;
    this.#shell = new Shell(budget);
  }

  launches(): Launch[] {
    // Variables that a command has expanded belong to a script, and are no file.
    const files = this.#variableFiles.filter(({ text }) =>
      !matches(text, /\bETCD_\w+/g).some((name) => this.#shell.used.has(startOf(name)))
    );
    // systemd ignores a line with `export`, and a shell passes on only such lines.
    const exported = [...this.#shell.exported].find(isEtcdVariable);
    if (files.length > 0 && exported) throw new CannotTell("comment", exported, files[0]!.span.from);
    return launchesOf(this.#starters, files, this.#configFiles, this.#shell.budget);
  }

  /** @param depth of here-documents. */
  read(blocks: readonly Block[], depth = 0): void {
    checkLimit("nesting", depth);
    for (const [index, block] of blocks.entries()) {
      const { kind, text } = block;
      refusePlaceholder(block, blocks[index - 1]);
      if (kind === "shell" || kind === "procfile") this.#readCommand(block, depth);
      else if (kind === "variables") this.#readVariables(block);
      else if (kind === "yaml") this.#readYaml(block);
      else if (kind === "unit") this.#add([unitStarter(block, this.#shell.budget) ?? []].flat());
      else this.#surroundings.readProse(text, kind === "comment");
      if (kind === "prose" || kind === "comment" || kind === "shell") {
        const path = /(?<![\w/])(?:\.?\/[\w.@/-]+|[\w-][\w.-]{0,80}\.(?:conf|env|ya?ml))/.exec(
          text.text.slice(0, 200),
        )?.[0];
        this.#path = /etcd["']? +-|\n/.test(text.text) ? "" : path ?? (kind === "comment" ? this.#path : "");
      } else this.#path = "";
      if (kind !== "shell" && kind !== "comment") this.#previous = null;
    }
  }

  #add(starters: readonly Starter[]): void {
    // Launchers of configuration files and repeated units are no members of their own.
    checkLimit("members", this.#starters.push(...starters) / 2);
  }

  #readCommand(block: Block, depth: number): void {
    if (block.host !== "" && this.#host !== "" && block.host !== this.#host) this.#shell.exported.clear();
    this.#host = block.host || this.#host;
    this.#surroundings.readRelease(block.text);
    const isValid = this.#shell.run(block.text, {
      command: (words, env) => this.#run(block, words, env),
      file: (path, content) => {
        this.#path = path;
        this.read(blocksOf(content, false), depth + 1);
      },
    });
    if (
      !isValid && (/etcd["']?\s+[-\\]|^\w+=|^export /.test(block.text.text) || hasSetting(block.text.text))
    ) {
      throw new CannotTell("syntax", "shell", block.span.from);
    }
  }

  #run(block: Block, words: readonly Traced[], env: Environment): void {
    if (/^\s*--?[a-z]/.test(words[0]!.text)) return this.#readLostFlags(block, words);
    const form = block.kind === "procfile" ? "procfile" : "shell";
    const starters = startersOf(words, env, {
      form,
      span: block.span,
      host: block.host,
      budget: this.#shell.budget,
    });
    this.#add(starters);
    this.#previous = starters.length > 0 ? { block, end: words.at(-1)!.written?.to ?? block.span.to } : null;
    const command = unwrapped(words, env).words;
    if (starters.length > 0 || command.length === 0) return;
    this.#surroundings.readCommand(command);
    this.#isAfterMemberAdd = command.some(({ text }, at) =>
      text === "add" && command[at - 1]?.text === "member"
    );
  }

  /** A line that begins with a flag was meant to continue the command before it. */
  #readLostFlags(block: Block, words: readonly Traced[]): void {
    const previous = this.#previous, last = this.#starters.at(-1);
    if (previous === null || last === undefined) {
      if (hasSetting(block.text.text) || last) {
        throw new CannotTell("unread", words[0]!.text, startOf(words[0]!));
      }
      return;
    }
    // Without any backslash, the line breaks are probably those of a window, not of the command.
    if (!(previous.block.text.text + block.text.text).includes("\\")) {
      throw new CannotTell("syntax", "\\", previous.end - 1);
    }
    const span = { from: last.span.from, to: block.span.to };
    this.#starters[this.#starters.length - 1] = {
      ...last,
      start: (file) => last.start(file).map((launch) => ({ cutAt: previous.end, ...launch, span })),
    };
  }

  #readVariables({ text, span }: Block): void {
    const names = text.text.match(/(?<=^[ \t]{0,40})ETCD_\w+/gm) ?? [];
    const isPrinted = this.#isAfterMemberAdd && names.every((name) => /^ETCD_(?:NAME$|INITIAL_)/.test(name));
    this.#isAfterMemberAdd = false;
    this.#surroundings.readRelease(text);
    if (isPrinted) return;
    if (names.some(isEtcdVariable)) {
      checkLimit("members", this.#variableFiles.push({ text, span, path: this.#path }) / 2);
    }
    this.#shell.run(text, { command: () => {}, file: () => {} });
  }

  #readYaml({ text, span }: Block): void {
    const isCompose = /^services:/m.test(text.text);
    const keyCount = text.text.match(/^[a-z-]+(?=:)/gm)?.filter((key) => FLAGS_BY_NAME.has(key)).length ?? 0;
    if (!isCompose && keyCount < 2 && !hasSetting(text.text)) return this.#surroundings.readRelease(text);
    const tree = yamlTree(text), services = childOf(tree, "services");
    if (services?.kind === "map") return this.#add(composeStarters(services, span, this.#shell));
    if (tree.kind !== "map" || isCompose || keyCount < 2) {
      throw new CannotTell("unread", text.text.split("\n")[0], span.from);
    }
    checkLimit("members", this.#configFiles.push({ text, span, path: this.#path, tree }));
  }
}

/** Templates, redacted addresses and omitted lines hide what etcd would really get. */
function refusePlaceholder({ kind, text }: Block, previous: Block | undefined): void {
  const found = PLACEHOLDER.exec(text.text.replace(/(?<!\S)#.*/g, (comment) => " ".repeat(comment.length)));
  if (found === null) return;
  const isOmission = /^[.…]+$/.test(text.text) && previous?.kind !== "prose" && previous?.kind !== "comment";
  // A Compose file may hold other programs' templates. etcd's own values are checked as they are read.
  const isInSettings = kind !== "prose" && hasSetting(text.text) && !/^services:/m.test(text.text);
  if (isOmission || isInSettings) throw new CannotTell("placeholder", found[0], text.at[found.index]);
}
