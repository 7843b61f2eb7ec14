// The code of one exercise on the page: its text with its history, and where it came from. The editor follows the
// stored code, which another tab may change. Code from a link or a file is only shown, until the visitor changes or
// runs it.

import { undo } from "@codemirror/commands";
import type { EditorState, TransactionSpec } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import { readCode } from "../jobs/code_file.ts";
import { readCodeQuery } from "./code_link.ts";
import { type CodeMark, marked, type MarkLayer } from "./code_marks.ts";
import type { CodeKind, CodeVersion } from "./code_record.ts";
import {
  type EditorEvents,
  editorState,
  type EditorWords,
  followed,
  type KnownName,
  relabeledEditor,
  replaced,
  scrollToLine,
} from "./editor.ts";
import type { SavedCode } from "./saved_code.svelte.ts";

export type CodeOrigin =
  | { readonly kind: "own" }
  | { readonly kind: "link" }
  | { readonly kind: "file"; readonly name: string };

/** What the code is for: an exercise, or the whole algorithm. */
export interface Subject {
  readonly key: string;
  /** The code to begin with. */
  readonly start: string;
}

/** Why a link or a file was not shown. */
export type CodeError =
  | { readonly kind: "linkBroken" | "linkNewer" }
  | { readonly kind: "noText" | "tooLong"; readonly name: string };

interface DraftEditor {
  readonly known: readonly KnownName[];
  readonly text: EditorWords;
  onRun(): void;
  /** Other code has taken the place of the text, as opposed to an edit of it here. */
  onReplaced(): void;
}

const OWN: CodeOrigin = { kind: "own" };

export class Draft {
  readonly subject: Subject;
  code: string = $state("");
  origin: CodeOrigin = $state.raw(OWN);
  error: CodeError | null = $state.raw(null);
  /** The code that is shown was written or run here. */
  touched = $state(false);
  /** "Start over" was the last change. */
  startedOver = $state(false);
  readonly #savedCode: SavedCode;
  readonly #onReplaced: () => void;
  #state: EditorState;
  #view: EditorView | null = null;
  /** The change comes from this class, not from the keyboard. */
  #isReplacing = false;

  constructor(
    subject: Subject,
    savedCode: SavedCode,
    editor: DraftEditor,
  ) {
    // An empty last line looks like a part of the task.
    this.subject = { ...subject, start: subject.start.trimEnd() };
    this.#savedCode = savedCode;
    this.#onReplaced = editor.onReplaced;
    this.code = this.#storedCode;
    const events: EditorEvents = {
      onChange: (code, isWhole) => this.#changed(code, isWhole),
      onRun: () => editor.onRun(),
    };
    this.#state = editorState(this.code, { ...editor, events });
  }

  /** The versions that were replaced, the latest first. */
  get earlier(): readonly CodeVersion[] {
    const versions = this.#savedCode.records.get(this.subject.key)?.earlier ?? [];
    return versions.filter(({ code }) => code !== this.subject.start);
  }

  /** What "Back to my code" brings: the latest typed code, while the editor shows any other. */
  get own(): CodeVersion | null {
    const record = this.#savedCode.records.get(this.subject.key);
    // Format 1 does not say whether its code was typed, but its spare copy was.
    const isUnsure = record?.atMs === null && this.origin.kind === "own" && this.earlier.length > 0;
    const typed = [...record && !isUnsure ? [record] : [], ...this.earlier].find(({ kind }) =>
      kind === "typed"
    );
    const starter = { code: this.subject.start, kind: "starter", atMs: null } as const;
    const isReceived = this.origin.kind !== "own" || record?.kind === "received";
    const own = typed ?? (isReceived ? starter : null);
    return own?.code === this.code ? null : own;
  }

  /**
   * Mounts the editor.
   * @returns a function that unmounts it, keeping the text and history.
   */
  attach(make: (state: EditorState) => EditorView): () => void {
    const view = this.#view = make(this.#state);
    const unsubscribe = this.#savedCode.subscribe(() => this.#follow());
    this.#follow();
    return () => {
      unsubscribe();
      this.#state = view.state;
      this.#view = null;
      view.destroy();
    };
  }

  focus(): void {
    this.#view?.focus();
  }

  relabel(known: readonly KnownName[], text: EditorWords): void {
    this.#dispatch(relabeledEditor(known, text));
  }

  mark(layer: MarkLayer, marks: readonly CodeMark[]): void {
    this.#dispatch(marked(layer, marks));
    if (layer === "answer" && marks[0] !== undefined) {
      this.#dispatch(scrollToLine(this.#present, marks[0].line));
    }
  }

  /** Shows the code in the address. An address without any takes a link's code away again, as after Back. */
  async openLink(query: URLSearchParams): Promise<void> {
    const linked = await readCodeQuery(query);
    if (linked?.kind === "code") return this.#show(linked.code, { kind: "link" });
    if (this.origin.kind === "link") this.#show(this.#storedCode, OWN);
    this.error = linked && { kind: linked.kind === "newer" ? "linkNewer" : "linkBroken" };
  }

  async openFile(file: File): Promise<void> {
    const { name } = file;
    const reading = readCode(new Uint8Array(await file.arrayBuffer()));
    if (reading.kind === "code") this.#show(reading.code, { kind: "file", name });
    else this.error = { kind: reading.kind, name };
  }

  /** Only shows the code. Nothing is stored or run. */
  #show(code: string, origin: CodeOrigin): void {
    this.error = null;
    this.touched = false;
    this.#replace(code);
    this.origin = origin;
  }

  /** Stores the code that is shown, if it came from elsewhere. Called before it runs. */
  adopt(): void {
    this.touched = true;
    if (this.origin.kind === "own") this.#savedCode.begin(this.subject.key, this.subject.start);
    else this.#store("received", null);
  }

  /** Takes a version back. The present code becomes an earlier version in its turn. */
  restore({ code, kind }: CodeVersion): void {
    this.#replace(code);
    this.#store(kind, null);
  }

  startOver(): void {
    this.restore({ code: this.subject.start, kind: "starter", atMs: null });
    this.startedOver = true;
  }

  undo(): void {
    const view = this.#view;
    if (view !== null) undo(view);
  }

  get #present(): EditorState {
    return this.#view?.state ?? this.#state;
  }

  get #storedCode(): string {
    return this.#savedCode.records.get(this.subject.key)?.code ?? this.subject.start;
  }

  #follow(): void {
    const code = this.#storedCode;
    if (this.origin.kind === "own" && code !== this.code) this.#replace(code, followed);
  }

  #replace(code: string, transaction: typeof followed = replaced): void {
    const isOther = code !== this.code;
    this.#isReplacing = true;
    this.#dispatch(transaction(this.#present, code));
    this.#isReplacing = false;
    this.code = code;
    this.startedOver = false;
    if (isOther) this.#onReplaced();
  }

  /** @param isWhole nothing is left of the text, as after pasting over all of it, or undoing a replacement. */
  #changed(code: string, isWhole: boolean): void {
    if (this.#isReplacing) return;
    const edited = isWhole || this.origin.kind !== "own" ? null : this.code;
    this.code = code;
    this.startedOver = false;
    this.#store("typed", edited);
    if (isWhole) this.#onReplaced();
  }

  #store(kind: CodeKind, edited: string | null): void {
    const { code, subject: { key, start } } = this;
    this.touched = true;
    this.origin = OWN;
    this.#savedCode.write(key, { code, kind: code === start ? "starter" : kind, atMs: Date.now() }, edited);
  }

  #dispatch(spec: TransactionSpec): void {
    if (this.#view !== null) this.#view.dispatch(spec);
    else this.#state = this.#state.update(spec).state;
  }
}
