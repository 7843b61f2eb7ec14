import assert from "node:assert/strict";
import { PLAIN_STATE, stubGlobals } from "../../support/stub_globals.ts";

Deno.test("the last chosen language wins, even if an earlier choice loads later", async () => {
  using _globals = stubGlobals({
    $state: PLAIN_STATE,
    document: { documentElement: { lang: "", dataset: {} } },
  });
  const { Settings } = await import("#web/app/settings.svelte.ts");
  const settings = new Settings(new URL("https://flotilla.test/"), ["en"]);
  await settings.ready;

  await Promise.all([settings.use("zh"), settings.use("en")]);

  assert.equal(settings.language, "en");
  assert.equal(settings.text.htmlLang, "en");
});
