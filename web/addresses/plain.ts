// The paths of the plain pages, below the site's folder. Other sites link to them, so they never change.

import type { LanguageCode } from "./place.ts";

export const ESSAY_PATH = "sizing/";
export const TABLE_PATH = "fault-tolerance/";
export const GLOSSARY_PATH = "glossary/";

export function plainPath(path: string, language: LanguageCode): string {
  return language === "en" ? path : `${language}/${path}`;
}
