// The cases of the room "Incidents" as one module of the page: `import("virtual:incidents")`.

import type { Plugin } from "vite";

const NAME = "virtual:incidents";
const RESOLVED = `\0${NAME}`;

export function incidents(): Plugin {
  return {
    name: "incidents",
    resolveId: (id) => (id === NAME ? RESOLVED : undefined),
    async load(id) {
      if (id !== RESOLVED) return;
      const { CASE_FILES } = await import("#core/teaching/incidents/case.ts");
      const { caseSlugs, INCIDENTS_FOLDER, readCases } = await import("./cases.ts");
      this.addWatchFile(`${INCIDENTS_FOLDER}order.txt`);
      for (const slug of caseSlugs()) {
        for (const file of CASE_FILES) this.addWatchFile(`${INCIDENTS_FOLDER}${slug}/${file}`);
      }
      return `export const cases = JSON.parse(${JSON.stringify(JSON.stringify(readCases()))});`;
    },
  };
}
