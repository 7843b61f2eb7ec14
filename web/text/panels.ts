// The texts of the drawers and inspector tabs, loaded when the first of them is opened.

import type { LanguageCode } from "../addresses/place.ts";
import { panelsEn, type PanelStrings } from "./panels_en.ts";
import { panelsZh } from "./panels_zh.ts";

export function panelStrings(language: LanguageCode): PanelStrings {
  return language === "zh" ? panelsZh : panelsEn;
}
