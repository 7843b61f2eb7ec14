// Generates `virtual:rule-code` from the members' source, so the page shows the code that really runs. The
// build fails if a function has been renamed.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vite";
import { RULES } from "../watch/parts/account/rules/rules.ts";
import { virtualModules } from "./virtual_modules.ts";

export function ruleCode(): Plugin {
  return {
    name: "rule-code",
    ...virtualModules(["virtual:rule-code"], function () {
      const code = Object.values(RULES).flatMap(({ code }) => code).map((place) => {
        const [file, name] = place.split(" ");
        const path = fileURLToPath(new URL(`../../core/member/${file}`, import.meta.url));
        this.addWatchFile(path);
        return [place, functionIn(readFileSync(path, "utf8"), name!) ?? this.error(`there is no ${place}`)];
      });
      return `export default ${JSON.stringify(Object.fromEntries(code))}`;
    }),
  };
}

/** A function or method of a formatted file, where its closing brace is indented like its name. */
export function functionIn(source: string, name: string): string | null {
  const text = source.replaceAll("\r\n", "\n");
  return new RegExp(`^(?:export )?(function ${name}\\(.*?^}$)`, "ms").exec(text)?.[1] ??
    new RegExp(`^  ${name}\\([^;]*?{$.*?^  }$`, "ms").exec(text)?.[0].replace(/^ {2}/gm, "") ?? null;
}
