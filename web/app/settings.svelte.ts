// The visitor's settings for the page itself: language, theme, keys. They are stored in this browser. The
// language is also part of the address, so that a link opens in the language in which it was shared.

import { remember, storedSetting } from "../base/stored_settings.ts";
import { applyTheme, nextTheme, type ThemeName, themeNamed } from "../base/theme.ts";
import { inLanguage, type LanguageCode, languageIn } from "../addresses/place.ts";
import { en, type Strings } from "../text/en.ts";

export { remember, storedSetting };

/** English comes with the page; the other language is loaded when a visitor reads it. */
const LOADERS: Readonly<Record<LanguageCode, () => Promise<Strings>>> = {
  en: () => Promise.resolve(en),
  zh: async () => (await import("../text/zh.ts")).zh,
};

export class Settings {
  language = $state<LanguageCode>("en");
  theme = $state<ThemeName>("auto");
  /**
   * Letters, digits and signs work as keys without Ctrl or Alt. Enter, Escape, arrows and Ctrl K always work.
   */
  singleKeys = $state(true);
  /** Whether the playground and the lessons show every control, or only the main ones. */
  allControls = $state(storedSetting("allControls") === "on");
  text: Strings = $state.raw(en);
  /** Settles when the visitor's language has been loaded. If that fails, the page is in English. */
  readonly ready: Promise<void>;
  /** The language that was chosen last. Its texts may still be loading. */
  #chosen: LanguageCode = "en";

  constructor(address: URL, browserLanguages: readonly string[]) {
    const named = languageIn(address);
    if (named !== null) remember("language", named);
    const asked = named ?? storedSetting("language");
    const browserLanguage = browserLanguages.find((tag) => /^(en|zh)\b/i.test(tag)) ?? "en";
    this.theme = themeNamed(storedSetting("theme"));
    this.singleKeys = storedSetting("singleKeys") !== "off";
    this.#apply();
    const language = asLanguage(asked ?? browserLanguage);
    if (language === "zh") document.documentElement.lang = "zh-Hans";
    this.ready = this.use(language).catch(() => this.#apply());
  }

  /** The current address with the language in it: a shared link opens in the same language. */
  get sharedAddress(): string {
    return inLanguage(new URL(location.href), this.language);
  }

  /** Rejects if the language's texts cannot be downloaded. The page then keeps its language. */
  async setLanguage(language: LanguageCode): Promise<void> {
    await this.use(language);
    if (language !== this.#chosen) return;
    remember("language", language);
    history.replaceState(history.state, "", inLanguage(new URL(location.href), language));
  }

  /** Shows the page in this language, and stores nothing. */
  async use(language: LanguageCode): Promise<void> {
    this.#chosen = language;
    const text = await LOADERS[language]();
    // Another language was chosen meanwhile.
    if (language !== this.#chosen) return;
    this.language = language;
    this.text = text;
    this.#apply();
  }

  useSingleKeys(isOn: boolean): void {
    this.singleKeys = isOn;
    remember("singleKeys", isOn ? "on" : "off");
  }

  /** Switches to the next theme: auto, light, dark, auto … */
  cycleTheme(): void {
    this.setTheme(nextTheme(this.theme));
  }

  setTheme(theme: ThemeName): void {
    this.theme = theme;
    remember("theme", theme);
    this.#apply();
  }

  #apply(): void {
    document.documentElement.lang = this.text.htmlLang;
    applyTheme(this.theme);
  }
}

function asLanguage(tag: string): LanguageCode {
  return tag.toLowerCase().startsWith("zh") ? "zh" : "en";
}
