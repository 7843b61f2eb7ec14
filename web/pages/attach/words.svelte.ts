// Provides the Attach page's strings and number formats in the visitor's language.

import { createContext } from "svelte";
import type { Settings } from "#web/app/settings.svelte.ts";
import { attachEn, type AttachStrings } from "./en.ts";
import { attachZh } from "./zh.ts";

/** Both languages group digits alike. `toLocaleString` would make a formatter for each number. */
const FIGURES = new Intl.NumberFormat("en");

export const TEXTS = { en: attachEn, zh: attachZh } as const;

export class Words {
  readonly #settings: Settings;
  readonly text: AttachStrings = $derived.by(() => TEXTS[this.#settings.language]);

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  get language(): Settings["language"] {
    return this.#settings.language;
  }

  figure(value: number): string {
    return FIGURES.format(value);
  }

  /** Bytes in KiB or MiB, as etcd's own tools count. */
  size(bytes: number): string {
    const [unit, by] = bytes < 1 << 20 ? ["KiB", 1 << 10] as const : ["MiB", 1 << 20] as const;
    return `${this.figure(Math.round((bytes / by) * 10) / 10)} ${unit}`;
  }

  /** 14:01:07 */
  clock(ms: number): string {
    return new Date(ms).toLocaleTimeString("en-GB", { hour12: false });
  }
}

export const [getWords, setWords] = createContext<Words>();
