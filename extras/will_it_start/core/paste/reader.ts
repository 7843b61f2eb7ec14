// Reads blocks from top to bottom with one shell, and collects the commands and files in them. A starter is
// whatever runs etcd: a command, a unit or a Compose service. A later step pairs starters and files into members.

import { attemptWithinLimits, CannotTell, checkLimit, type Doubt, doubt } from "../cannot_tell.ts";
import { type Block, blocksOf, isCommentary } from "./blocks.ts";
import type { ExpansionBudget } from "./budget.ts";
import { startersOf } from "./commands.ts";
import { composeStarters } from "./compose.ts";
import { isConfigFile } from "./config_file.ts";
import {
  amendedStarter,
  hasSetting,
  isEtcdVariable,
  OPERATOR_IN_LIST,
  type PastedFile,
  type Starter,
  unreadableStarter,
} from "./launch.ts";
import { formBegunBy } from "./other_forms.ts";
import { Shell } from "./shell.ts";
import { matches, type Span, startOf, type Traced } from "./traced.ts";
import { unitStarter } from "./unit.ts";
import { type Command, unwrapped } from "./wrappers.ts";
import { childOf, yamlTree } from "./yaml_tree.ts";

export interface Reading {
  readonly starters: Starter[];
  readonly variableFiles: PastedFile[];
  readonly configFiles: PastedFile[];
  /** The words of each command that starts no member. */
  readonly commands: (readonly Traced[])[];
  /** Lines of prose and comments. */
  readonly remarks: Traced[];
  /** The texts that may name a release. */
  readonly releaseHints: Traced[];
  /** The commands and files of other programs. */
  readonly otherPrograms: Span[];
  /** Settings that start no member: a proxy's flags, a script's variables, or the output of `member add`. */
  readonly inert: Span[];
  /** The doubts about text that belongs to no member. */
  readonly doubts: Doubt[];
}

export function readBlocks(blocks: readonly Block[], budget: ExpansionBudget): Reading {
  const reader = new Reader(budget);
  reader.read(blocks, 0);
  return reader.result();
}

/** Such as `/etc/default/etcd` or `etcd.conf`. */
const PATH = /(?<![\w/])(?:\.?\/[\w.@/-]+|[\w-][\w.-]{0,80}\.(?:conf|env|ya?ml))/;
/** A heading names its file within this many characters. */
const HEADING_LENGTH_MAX = 200;
/** `etcd --name …` or `etcd \`. */
const RUNS_ETCD = /etcd["']?\s+[-\\]/;
/** A word such as `--name`, where a program is expected. */
const LEADING_FLAG = /^\s*--?[a-z]/;
/** `ETCD_NAME` at the start of a line. The bound on the indentation keeps the search linear. */
const VARIABLE_NAME = /(?<=^\s{0,40})ETCD_\w+/gm;
/** `etcdctl member add` prints `ETCD_NAME` and three `ETCD_INITIAL_…` variables. */
const PRINTED_BY_MEMBER_ADD = /^ETCD_(?:NAME$|INITIAL_)/;
/** Commands that may have a member's flags without starting one. */
const INERT_COMMAND = /^grep |grpc-proxy|gateway|snapshot restore/;
/** Such as `image: registry.k8s.io/etcd`. */
const ETCD_IMAGE_KEY = /\bimage: .*etcd/;
/** Files that a shell or Compose loads variables from. */
const LOADED_FILE = /\.(?:env|sh)$/;

/** A guide may show a member's unit twice, or a unit beside the command that it runs. */
const STARTERS_PER_MEMBER_MAX = 2;
/** A guide may quote a member's file in several parts. */
const FILES_PER_MEMBER_MAX = 4;

class Reader {
  readonly #reading: Reading = {
    starters: [],
    variableFiles: [],
    configFiles: [],
    commands: [],
    remarks: [],
    releaseHints: [],
    otherPrograms: [],
    inert: [],
    doubts: [],
  };
  readonly #shell: Shell;
  /** The path in the latest heading or command, which the next file probably has. */
  #path = "";
  /** The machine in the latest prompt that named one. */
  #host = "";
  /** The command that has just started a member, with the end of its last word. */
  #previous: { readonly block: Block; readonly end: number } | null = null;
  /** From a `member add` to the next command or block of variables, which may be its output. */
  #isAfterMemberAdd = false;
  /** Set by a separator line such as `---`, and cleared by the next file. */
  #isAfterSeparator = false;

  constructor(budget: ExpansionBudget) {
    this.#shell = new Shell(budget);
  }

  result(): Reading {
    const { expandedOffsets } = this.#shell;
    // Variables that a command has expanded belong to a script, and are no file.
    const isExpanded = (name: Traced) => expandedOffsets.has(startOf(name));
    const files = this.#reading.variableFiles.filter(({ text }) =>
      !matches(text, VARIABLE_NAME).some(isExpanded)
    );
    const expanded = [...expandedOffsets].map((at) => ({ from: at, to: at + 1 }));
    const exportDoubt = this.#exportDoubt();
    return {
      ...this.#reading,
      inert: [...this.#reading.inert, ...expanded],
      variableFiles: files.map((file) => ({ ...file, doubt: exportDoubt ?? file.doubt })),
    };
  }

  /**
   * `export ETCD_NAME=a` beside plain `ETCD_…=` lines leaves open which of them reach etcd: systemd ignores a line
   * with `export`, and a shell passes on only such lines. So the doubt applies to every file of variables.
   */
  #exportDoubt(): Doubt | undefined {
    const { variables, exported } = this.#shell;
    const names = [...variables.values()].map(({ name }) => name);
    const name = names.find(({ text }) => isEtcdVariable(text) && exported.has(text));
    return name && doubt("comment", name.text, startOf(name));
  }

  /** @param depth the number of here-documents that the blocks are nested in. */
  read(blocks: readonly Block[], depth: number): void {
    checkLimit("nesting", depth);
    for (const [index, block] of blocks.entries()) {
      const failure = attemptWithinLimits(() => this.#readBlock(block, depth));
      if (failure instanceof CannotTell) this.#recordFailure(block, failure.doubt);
      if (block.kind === "prose") this.#recordOmission(block, [blocks[index - 1], blocks[index + 1]]);
      this.#path = this.#pathAfter(block);
      if (block.kind !== "shell" && block.kind !== "comment") this.#previous = null;
      if (block.kind === "separator") this.#isAfterSeparator = true;
    }
  }

  #readBlock(block: Block, depth: number): void {
    if (block.kind !== "otherForm" && block.kind !== "unit") this.#reading.releaseHints.push(block.text);
    switch (block.kind) {
      case "shell":
      case "procfile":
        return this.#readCommand(block, depth);
      case "variables":
        return this.#readVariables(block, depth);
      case "config":
        if (isConfigFile(block.text)) this.#addFile(this.#reading.configFiles, block);
        return;
      case "compose":
        return this.#readCompose(block);
      case "unit":
        return this.#readUnit(block);
      case "otherForm":
        return this.#readOtherForm(block);
      default:
        this.#reading.remarks.push(block.text);
    }
  }

  /** An unreadable block with etcd's settings becomes a member with a doubt. Any other block is skipped. */
  #recordFailure({ text, span, doubt }: Block, failure: Doubt): void {
    const isMember = hasSetting(text.text) || RUNS_ETCD.test(text.text) || failure.kind === "image";
    if (isMember) this.#reading.starters.push(unreadableStarter(span, doubt ?? failure));
  }

  /** Dots next to a member's settings stand for more of them. */
  #recordOmission({ doubt }: Block, neighbours: readonly (Block | undefined)[]): void {
    const touchesSettings = neighbours.some((one) => one && !isCommentary(one) && hasSetting(one.text.text));
    if (doubt && touchesSettings) this.#reading.doubts.push(doubt);
  }

  /** Returns the path that this block announces for the next file, as in "# /etc/default/etcd" or `vi etcd.conf`. */
  #pathAfter(block: Block): string {
    const { text } = block.text;
    const isHeading = isCommentary(block) || (block.kind === "shell" && !text.includes("\n"));
    if (!isHeading || RUNS_ETCD.test(text)) return "";
    const kept = block.kind === "comment" ? this.#path : "";
    return PATH.exec(text.slice(0, HEADING_LENGTH_MAX))?.[0] ?? kept;
  }

  #addStarters(starters: readonly Starter[], doubt: Doubt | undefined): void {
    this.#reading.starters.push(...starters.map((starter) => amendedStarter(starter, { doubt })));
    checkLimit("members", this.#reading.starters.length / STARTERS_PER_MEMBER_MAX);
  }

  #addFile(files: PastedFile[], { text, span, doubt }: Block): void {
    const isAfterSeparator = this.#isAfterSeparator;
    files.push({ text, span, path: this.#path, isAfterSeparator, doubt });
    this.#isAfterSeparator = false;
    checkLimit("members", files.length / FILES_PER_MEMBER_MAX);
  }

  #readCommand(block: Block, depth: number): void {
    const isOtherMachine = block.host !== "" && this.#host !== "" && block.host !== this.#host;
    if (isOtherMachine) this.#shell.exported.clear();
    this.#host = block.host || this.#host;
    const isValid = this.#shell.run(block.text, {
      command: (words, env) => this.#run(block, { words, env }),
      file: (path, content) => {
        this.#path = path;
        this.read(blocksOf(content, false), depth + 1);
      },
    });
    if (!isValid && RUNS_ETCD.test(block.text.text)) throw new CannotTell("syntax", "shell", block.span.from);
  }

  #run(block: Block, { words, env }: Command): void {
    if (LEADING_FLAG.test(words[0]!.text)) return this.#readLostFlags(block);
    const { span, host } = block;
    const form = block.kind === "procfile" ? "procfile" : "shell";
    const starters = startersOf({ words, env }, { form, span, host, budget: this.#shell.budget });
    if (starters.length > 0) {
      const end = words.at(-1)!.written?.to ?? span.to;
      const cutBy = matches(block.text, OPERATOR_IN_LIST).find((one) => startOf(one) === end)?.text[0];
      const amended = starters.map((one) => cutBy ? amendedStarter(one, { cutAt: end, cutBy }) : one);
      this.#addStarters(amended, block.doubt);
      this.#previous = cutBy ? null : { block, end };
      return;
    }
    this.#previous = null;
    const command = unwrapped({ words, env }).words;
    if (command.length === 0) return;
    const line = command.map(({ text }) => text).join(" ");
    this.#reading.commands.push(command);
    this.#reading.otherPrograms.push(span);
    if (INERT_COMMAND.test(line)) this.#reading.inert.push(span);
    this.#isAfterMemberAdd = line.includes(" member add ");
  }

  /** A line that begins with a flag was meant to continue the command before it. */
  #readLostFlags(block: Block): void {
    const previous = this.#previous;
    if (previous === null) return;
    const last = this.#reading.starters.pop()!;
    const span = { from: last.span.from, to: block.span.to };
    // Without any backslash, the line breaks are probably those of a window, not of the command.
    const isWrapped = !(previous.block.text.text + block.text.text).includes("\\");
    const change = isWrapped ? { doubt: doubt("backslash", "", previous.end - 1) } : { cutAt: previous.end };
    this.#reading.starters.push(amendedStarter(last, { ...change, span }));
  }

  #readVariables(block: Block, depth: number): void {
    const names = matches(block.text, VARIABLE_NAME).map(({ text }) => text);
    const isPrinted = this.#isAfterMemberAdd && names.every((name) => PRINTED_BY_MEMBER_ADD.test(name));
    this.#isAfterMemberAdd = false;
    if (isPrinted) {
      this.#reading.inert.push(block.span);
      return;
    }
    if (names.some(isEtcdVariable)) this.#addFile(this.#reading.variableFiles, block);
    // Later commands can expand these variables, unless a here-document only writes them to some other file.
    const reachesShell = depth === 0 || LOADED_FILE.test(this.#path);
    if (reachesShell) this.#shell.run(block.text);
  }

  #readCompose(block: Block): void {
    const services = childOf(yamlTree(block.text), "services");
    if (services?.kind !== "map") return;
    this.#addStarters(composeStarters({ services, block, shell: this.#shell }), undefined);
    this.#reading.otherPrograms.push(block.span);
  }

  #readUnit(block: Block): void {
    const starter = unitStarter(block, this.#shell.budget);
    if (starter === null) this.#reading.otherPrograms.push(block.span);
    else this.#addStarters([starter], block.doubt);
  }

  #readOtherForm({ text, span }: Block): void {
    const form = formBegunBy(text.text.split("\n")[0]!.trim());
    const mayStartEtcd = hasSetting(text.text) || ETCD_IMAGE_KEY.test(text.text);
    if (mayStartEtcd) this.#reading.doubts.push(doubt("form", form, span.from));
    this.#reading.otherPrograms.push(span);
  }
}
