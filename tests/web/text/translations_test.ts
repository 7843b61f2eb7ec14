// Where an English text has words for a missing value, its Chinese twin has them too.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { SOURCES } from "../../support/source_files.ts";

function* twins(english, chinese, path) {
  if (typeof english === "function" && typeof chinese === "function") yield { english, chinese, path };
  else if (english && chinese && typeof english === "object") {
    for (const key of Object.keys(english)) yield* twins(english[key], chinese[key], `${path}.${key}`);
  }
}

/** Null if the text takes other arguments. */
function textOf(phrase, values) {
  try {
    return String(phrase(...values));
  } catch {
    return null;
  }
}

Deno.test('no Chinese text says "null" where the English one leaves a name out', async () => {
  const load = (path) => import(pathToFileURL(path).href), wrong = [];
  let checkedCount = 0;
  for (const { path } of SOURCES.filter(({ path }) => /[/_]zh\.ts$/.test(path))) {
    const englishPath = path.replace(/zh\.ts$/, "en.ts");
    if (!existsSync(englishPath)) continue;
    const texts = Object.entries(await load(path)).map((
      [name, text],
    ) => [name.replace(/Zh$/, "En").replace(/ZH$/, "EN").replace(/^zh$/, "en"), text]);
    for (const twin of twins(await load(englishPath), Object.fromEntries(texts), path)) {
      const names = Array.from({ length: twin.english.length }, (_, at) => `name${at}`);
      for (const [at, name] of names.entries()) {
        const without = names.with(at, null);
        if (!textOf(twin.english, names)?.includes(name) || /null/.test(textOf(twin.english, without))) {
          continue;
        }
        checkedCount += 1;
        if (textOf(twin.chinese, without)?.includes("null")) wrong.push(twin.path);
      }
    }
  }

  assert.deepEqual(wrong, []);
  assert.ok(checkedCount > 10, `only ${checkedCount} texts were checked`);
});
