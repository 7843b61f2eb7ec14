// Text that a form refuses, in fields that are read as the visitor types. Most texts pass through such a state,
// as "2+2+1" does at "2+", so the form keeps its answer at first. After a pause, Enter or leaving the field, the
// refusal stands, and the form withdraws the answer.

export const PAUSE_MS = 1_200;

export interface Refusal<Before> {
  readonly field: string;
  readonly text: string;
  /** The form before this edit. What it holds now may come from a mere beginning of the text. */
  readonly before: Before;
  readonly stands: boolean;
}

export class Edits<Before = undefined> {
  #refusals: readonly Refusal<Before>[] = $state.raw([]);
  /** The edit that goes on until Enter, or until the field is left. */
  #open: Pick<Refusal<Before>, "field" | "before"> | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #remember: () => Before;

  constructor(remember: () => Before = () => undefined as Before) {
    this.#remember = remember;
  }

  get refusals(): readonly Refusal<Before>[] {
    return this.#refusals;
  }

  refusalIn(field: string): Refusal<Before> | undefined {
    return this.#refusals.find((refusal) => refusal.field === field);
  }

  /** Call it before the form takes the text. */
  type(field: string, { text, isRead }: { readonly text: string; readonly isRead: boolean }): void {
    const earlier = this.refusalIn(field);
    const edit = earlier ?? (this.#open?.field === field ? this.#open : { field, before: this.#remember() });
    const refusal = { field, text, before: edit.before, stands: earlier?.stands ?? false };
    const others = this.#refusals.filter((other) => other !== earlier);
    this.#refusals = isRead ? others : [...others, refusal];
    this.#open = refusal;
    clearTimeout(this.#timer);
  }

  /** Lets the refusals stand, unless more is typed soon. */
  awaitPause(): void {
    clearTimeout(this.#timer);
    if (this.#refusals.length > 0) this.#timer = setTimeout(() => this.#letStand(), PAUSE_MS);
  }

  end(): void {
    this.#open = null;
    this.#letStand();
  }

  /** Another control has set the field. */
  forget(field: string): void {
    if (this.#open?.field === field) this.#open = null;
    this.#refusals = this.#refusals.filter((refusal) => refusal.field !== field);
  }

  #letStand(): void {
    clearTimeout(this.#timer);
    if (this.#refusals.every(({ stands }) => stands)) return;
    this.#refusals = this.#refusals.map((refusal) => ({ ...refusal, stands: true }));
  }
}

/** The event handlers of an input whose text goes to `type`, which in turn calls `edits.type`. */
export function typingHandlers(edits: Edits<unknown>, type: (text: string) => void) {
  return {
    oninput(event: Event & { currentTarget: HTMLInputElement }): void {
      type(event.currentTarget.value);
      // Choosing a character from an input method's list takes time, and is no pause.
      if (!(event instanceof InputEvent && event.isComposing)) edits.awaitPause();
    },
    oncompositionend: () => edits.awaitPause(),
    onkeydown(event: KeyboardEvent): void {
      if (event.key === "Enter" && !event.isComposing) edits.end();
    },
    onblur({ currentTarget }: FocusEvent): void {
      // During a visit to another window, the field stays the active element, and the edit goes on.
      if (document.activeElement === currentTarget) edits.awaitPause();
      else edits.end();
    },
  };
}
