/// <reference lib="dom" />
// What a reader sees of a lesson without scrolling. `readScreen` runs in the page.

export interface Spot {
  readonly x: number;
  readonly y: number;
}

export interface Screen {
  /** Changes with every press of the next action. */
  readonly state: string;
  readonly step: string;
  readonly phase: string;
  /** The one filled button or, where there is none, the help. Null at a question that a choice answers. */
  readonly action: (Spot & { readonly goal: string | null; readonly isLink: boolean }) | null;
  readonly inputs: readonly (Spot & { readonly type: string; readonly value: string })[];
  readonly labelCount: number;
  /** What the picture says by itself, as a screen reader gets it, without the labels that the lesson wrote. */
  readonly picture: string;
  readonly saysNewCluster: boolean;
  readonly faults: readonly string[];
}

/** @returns null until the lesson has come to rest in a state other than `before`. */
export function readScreen([slug, before]: readonly [string, string]): Screen | null {
  const all = <T extends HTMLElement>(selector: string) => [...document.querySelectorAll<T>(selector)];
  const [panel] = all(`[data-lesson="${slug}"][data-playing=false]`);
  if (
    panel === undefined ||
    all(
      "[data-navigating], [data-handover], [aria-busy=true], main:not([data-table], .done):not(:has([data-member]))",
    )
      .length > 0
  ) return null;
  const { step = "", phase = "" } = panel.dataset;
  const filled = all("main .btn.primary");
  const [help] = filled.length === 0
    ? [...all("[data-goal]"), ...all("[data-act=hint], [data-act=show]")]
    : [];
  const button = filled[0] ?? help;
  const choices = all<HTMLButtonElement>("button[data-option]");
  const question = phase === "asking" ? all("[data-prediction]")[0]!.dataset["prediction"] : "";
  const turnCount = all("[data-turns]")[0]?.dataset["turns"] ?? "";
  const state = [step, phase, turnCount, ...Object.values(button?.dataset ?? {}), question].join(" ");
  if (state === before) return null;

  const centreOf = (element: Element): Spot => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  };
  const isInView = (element: Element) => {
    const { top, bottom, left, right } = element.getBoundingClientRect();
    return left >= 0 && right <= innerWidth &&
      [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(centreOf(element).x, y)));
  };
  const read = (node: Node): string => {
    if (!(node instanceof Element)) return node instanceof Text ? node.data : "";
    if (node.matches("[aria-hidden=true], [data-evidence], details")) return "";
    const text = node.getAttribute("aria-label") ?? [...node.childNodes].map(read).join("");
    return node.matches("[aria-label], p, tr") ? ` ${text} | ` : node.matches("td, th") ? ` ${text} ` : text;
  };
  const needed = all(
    "main :is(h1, legend, .option, fieldset input, fieldset table, .btn.primary, [data-evidence], [data-new-cluster], [data-sizes] .current, [data-move], [data-turns] .said)",
  );
  const faults = needed.filter((one) => !isInView(one)).map((one) =>
    `out of view: ${one.innerText.slice(0, 40)}`
  );
  const filledCount = help || choices.length > 0 ? 0 : 1;
  if (phase !== "done" && filled.length !== filledCount) faults.push(`${filled.length} filled buttons`);
  const hasFocus = help ? document.activeElement !== document.body : document.activeElement === button;
  if (before.startsWith(`${step} `) && phase !== "asking" && !hasFocus) {
    faults.push("the next action lacks the focus");
  }
  const script = /\bn[1-9]\b|\b(?:at|until)=|\bdeed\b/.exec(all("main")[0]!.innerText);
  if (script !== null) faults.push(`shows scenario text: ${script[0]}`);
  return {
    state,
    step,
    phase,
    action: button
      ? { ...centreOf(button), goal: button.dataset["goal"] ?? null, isLink: button.matches("a") }
      : null,
    inputs: [...choices, ...all<HTMLInputElement>("fieldset input:enabled")].map((one) => ({
      ...centreOf(one),
      type: one.type,
      value: one.dataset["option"] ?? one.value,
    })),
    saysNewCluster: all("[data-new-cluster]").length > 0,
    picture: all(".figure .drawing, [data-returned]").map(read).join("").replace(/\s+/g, " ").replace(
      /( \|)+/g,
      " |",
    ),
    labelCount: all("[data-evidence]").length,
    faults,
  };
}
