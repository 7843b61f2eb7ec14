// The colour themes, for the app and the static pages.

const THEMES = ["auto", "light", "dark"] as const;
export type ThemeName = (typeof THEMES)[number];

export const THEME_ICONS = { auto: "theme", light: "light", dark: "dark" } as const;

export function themeNamed(name: string | null): ThemeName {
  return THEMES.find((theme) => theme === name) ?? "auto";
}

export function nextTheme(theme: ThemeName): ThemeName {
  return THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length]!;
}

export function applyTheme(theme: ThemeName): void {
  if (theme === "auto") delete document.documentElement.dataset["theme"];
  else document.documentElement.dataset["theme"] = theme;
}
