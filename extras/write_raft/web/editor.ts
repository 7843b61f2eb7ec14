// The code editor: CodeMirror with the page's colours, completion of an exercise's arguments, and marks on
// lines. The text and its history belong to the caller's `EditorState`, so that they outlive the element on
// the page.

import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  type CompletionContext,
  completionKeymap,
  type CompletionResult,
} from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
import { javascriptLanguage } from "@codemirror/lang-javascript";
import {
  bracketMatching,
  HighlightStyle,
  indentOnInput,
  indentUnit,
  syntaxHighlighting,
} from "@codemirror/language";
import {
  Compartment,
  EditorState,
  type Extension,
  Prec,
  Transaction,
  type TransactionSpec,
} from "@codemirror/state";
import {
  drawSelection,
  EditorView,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  placeholder,
} from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { codeMarks } from "./code_marks.ts";

/** A name that the code can use: an argument, or a field of one (`request.term`). */
export interface KnownName {
  readonly name: string;
  readonly type: string;
  readonly about: string;
}

export interface EditorEvents {
  /** @param isWhole the change has left nothing of the text before it. */
  onChange(code: string, isWhole: boolean): void;
  /** Ctrl-Enter, or Cmd-Enter on a Mac. */
  onRun(): void;
}

export interface EditorWords {
  readonly label: string;
  readonly empty: string;
}

/** Highlighting uses no hues, because the page reserves them for terms and vermilion for violations. */
const INK = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null], class: "code-keyword" },
  { tag: [tags.number, tags.string, tags.regexp], class: "code-value" },
  { tag: [tags.comment], class: "code-comment" },
  { tag: [tags.function(tags.definition(tags.variableName))], class: "code-name" },
]);

/** Words of the language that are worth a completion. */
const LANGUAGE_WORDS = [
  "const",
  "else",
  "false",
  "for",
  "function",
  "if",
  "let",
  "null",
  "return",
  "true",
  "while",
];

/** The parts of an editor that change while it is open. */
const names = new Compartment();
const words = new Compartment();

export function editorState(
  code: string,
  { known, text, events }: {
    readonly known: readonly KnownName[];
    readonly text: EditorWords;
    readonly events: EditorEvents;
  },
): EditorState {
  return EditorState.create({
    doc: code,
    extensions: [
      lineNumbers(),
      history(),
      drawSelection(),
      highlightSpecialChars(),
      indentOnInput(),
      indentUnit.of("  "),
      bracketMatching(),
      closeBrackets(),
      javascriptLanguage,
      syntaxHighlighting(INK),
      EditorView.lineWrapping,
      codeMarks,
      names.of(completionOf(known)),
      words.of(wordsOf(text)),
      // Before the usual keys: there, Ctrl-Enter inserts a line.
      Prec.high(keymap.of([{ key: "Mod-Enter", run: () => (events.onRun(), true) }])),
      keymap.of([
        ...closeBracketsKeymap,
        ...completionKeymap,
        ...historyKeymap,
        ...defaultKeymap,
        indentWithTab,
      ]),
      EditorView.updateListener.of(({ docChanged, changes, state }) => {
        if (!docChanged) return;
        let keptLength = 0;
        changes.iterGaps((_before, _after, length) => keptLength += length);
        events.onChange(state.doc.toString(), keptLength === 0 && changes.length > 1);
      }),
    ],
  });
}

/** A transaction that updates the editor's labels and completions. */
export function relabeledEditor(known: readonly KnownName[], text: EditorWords) {
  return { effects: [names.reconfigure(completionOf(known)), words.reconfigure(wordsOf(text))] };
}

/** Scrolls a line, counted from 1, to the middle. */
export function scrollToLine(state: EditorState, line: number) {
  const { from } = state.doc.line(Math.min(Math.max(line, 1), state.doc.lines));
  return { effects: EditorView.scrollIntoView(from, { y: "center" }) };
}

/** Replaces the whole text in one step, so that one undo brings the old one back. */
export function replaced(state: EditorState, code: string): TransactionSpec {
  const changes = { from: 0, to: state.doc.length, insert: code };
  return { changes, selection: { anchor: 0 }, annotations: isolateHistory.of("full") };
}

/** Takes another tab's text. It stays out of the history, so an undo here cannot take that tab's work back. */
export function followed(state: EditorState, code: string): TransactionSpec {
  return {
    changes: { from: 0, to: state.doc.length, insert: code },
    selection: { anchor: Math.min(state.selection.main.head, code.length) },
    annotations: Transaction.addToHistory.of(false),
  };
}

function wordsOf({ label, empty }: EditorWords): Extension {
  return [
    EditorView.contentAttributes.of({ "aria-label": label, spellcheck: "false", tabindex: "0" }),
    placeholder(empty),
  ];
}

function completionOf(known: readonly KnownName[]): Extension {
  const options = [
    ...known.map(({ name, type, about }) => ({
      label: name,
      detail: type,
      info: about,
      type: "variable",
      boost: 1,
    })),
    ...LANGUAGE_WORDS.map((label) => ({ label, type: "keyword" })),
  ];
  const complete = (context: CompletionContext): CompletionResult | null => {
    const before = context.matchBefore(/[\w$.]+/);
    if (before === null && !context.explicit) return null;
    return { from: before?.from ?? context.pos, options, validFor: /^[\w$.]*$/ };
  };
  return autocompletion({ override: [complete], icons: false });
}
