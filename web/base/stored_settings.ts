// Small values that this browser keeps, for the app and the static pages.

/**
 * Reads a value stored in this browser. If the browser blocks storage, the settings last only as long as the
 * page.
 */
export function storedSetting(name: string): string | null {
  try {
    return localStorage.getItem(`flotilla.${name}`);
  } catch {
    return null;
  }
}

export function remember(name: string, value: string): void {
  try {
    localStorage.setItem(`flotilla.${name}`, value);
  } catch {
    // Storage is optional: without it, the setting lasts as long as the page.
  }
}
