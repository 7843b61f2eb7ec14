/// <reference lib="dom" />
// A happy-dom window with what the page needs beyond it. There is no layout: every box has one fixed size.

import { readFileSync } from "node:fs";
import {
  DOMRect as DomRect,
  Element as DomElement,
  GlobalWindow,
  HTMLAnchorElement as DomAnchorElement,
  HTMLElement as DomHtmlElement,
  HTMLSelectElement as DomSelectElement,
} from "happy-dom";
import { ROOT } from "./bundle.ts";
import { type RuleIndex, Styles } from "./styles.ts";

export interface Device {
  readonly viewport: { readonly width: number; readonly height: number };
  readonly locale: string;
  readonly reducedMotion: "reduce" | "no-preference";
}

export type DomWindow = Window & typeof globalThis & {
  readonly styles: Styles;
  readonly happyDOM: GlobalWindow["happyDOM"];
};

/** The globals that the page takes from the DOM. Blobs, streams, URLs and signals are the runtime's. */
const DOM_GLOBALS =
  /^(document|matchMedia|customElements|inner(Width|Height)|devicePixelRatio|scroll(To|By|X|Y)|(add|remove)EventListener|dispatchEvent|getSelection|getComputedStyle|Node|NodeFilter|Text|Comment|Element|Range|Document.*|ShadowRoot|HTML.*|SVG.*|CSS.*|DOM(Rect|Point|Matrix|Parser).*|XMLSerializer|FormData|DataTransfer|.*Observer|EventTarget|Event|(Custom|Mouse|Pointer|Keyboard|Focus|Input|Wheel|Composition|HashChange|Drag|Clipboard|UI|Error)Event)$/;
const BOX = { width: 800, height: 500 };
const BODY = /<body>([^]*)<\/body>/.exec(readFileSync(`${ROOT}web/index.html`, "utf8"))![1]!;

export function openWindow(url: string, device: Device, rules: RuleIndex): DomWindow {
  const window = new GlobalWindow({
    url,
    ...device.viewport,
    settings: {
      errorCapture: "disabled",
      disableCSSFileLoading: true,
      disableJavaScriptFileLoading: true,
      device: { prefersReducedMotion: device.reducedMotion },
    },
  }) as unknown as DomWindow;
  const media = new Map<string, boolean>();
  window.addEventListener("resize", () => media.clear());
  const styles = new Styles(rules, (query) => {
    if (!media.has(query)) media.set(query, window.matchMedia(query).matches);
    return media.get(query)!;
  });
  class IntersectionObserver {
    constructor(readonly onChange: (entries: unknown[]) => void) {}
    observe = (target: Element) => queueMicrotask(() => this.onChange([{ target, isIntersecting: true }]));
    unobserve() {}
    disconnect() {}
  }
  Object.assign(window, {
    styles,
    IntersectionObserver,
    // The library opens every link that is pressed. The tab follows links instead.
    open() {},
    getComputedStyle: (element: Element, pseudo?: string) => {
      const style: Record<string, string> = pseudo ? {} : styles.of(element);
      return {
        ...style,
        opacity: "1",
        transform: "none",
        getPropertyValue: (name: string) => style[name] ?? "",
      };
    },
  });
  Object.assign(window.document, { fonts: { ready: Promise.resolve() }, getAnimations: () => [] });
  window.document.body.innerHTML = BODY;
  return window;
}

export function domGlobalsOf(window: DomWindow): Record<string, unknown> {
  const names = new Set<string>();
  for (let from = window; from !== Object.prototype; from = Object.getPrototypeOf(from)) {
    for (const name of Object.getOwnPropertyNames(from)) if (DOM_GLOBALS.test(name)) names.add(name);
  }
  return Object.fromEntries([...names].map((name) => {
    const value = Reflect.get(window, name);
    return [name, /^[a-z]/.test(name) && typeof value === "function" ? value.bind(window) : value];
  }));
}

const windowOf = (element: Element) => element.ownerDocument.defaultView as DomWindow;

// All windows share these classes.
Object.defineProperties(DomElement.prototype, {
  getBoundingClientRect: { value: () => new DomRect(0, 0, BOX.width, BOX.height) },
  checkVisibility: {
    value(this: Element) {
      windowOf(this).styles.forget();
      return windowOf(this).styles.isVisible(this);
    },
  },
  getAnimations: { value: () => [] },
  /** Svelte's transitions wait for `onfinish`. */
  animate: {
    value(this: Element, _keyframes: unknown, { duration = 0 } = {}) {
      const animation = {
        playState: "running",
        currentTime: 0,
        onfinish: () => {},
        cancel: () => clearTimeout(timer),
      };
      const { setTimeout, clearTimeout } = windowOf(this);
      const timer = setTimeout(
        () => Object.assign(animation, { playState: "finished" }).onfinish(),
        duration,
      );
      return animation;
    },
  },
});
Object.defineProperties(DomAnchorElement.prototype, {
  /** The page saves a file by pressing a link that is not in the document. */
  click: {
    value(this: HTMLAnchorElement) {
      if (this.download === "") return DomHtmlElement.prototype.click.call(this);
      windowOf(this).dispatchEvent(new (windowOf(this).CustomEvent)("download", { detail: this }));
    },
  },
});
Object.defineProperties(DomSelectElement.prototype, {
  /** Svelte finds the chosen option with `:checked`, which the library applies only to inputs. */
  querySelector: {
    value(this: HTMLSelectElement, selector: string) {
      return selector === ":checked"
        ? this.options[this.selectedIndex] ?? null
        : DomElement.prototype.querySelector.call(this, selector);
    },
  },
});
Object.defineProperties(DomHtmlElement.prototype, {
  clientWidth: { get: () => BOX.width },
  clientHeight: { get: () => BOX.height },
  offsetWidth: { get: () => BOX.width },
  offsetHeight: { get: () => BOX.height },
  innerText: {
    get(this: Element) {
      windowOf(this).styles.forget();
      return windowOf(this).styles.textOf(this);
    },
  },
});
