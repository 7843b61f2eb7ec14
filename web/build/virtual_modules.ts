// The hooks of a plugin that generates modules.

import type { Plugin, Rolldown } from "vite";

type Generate = (this: Rolldown.PluginContext, name: string) => string | Promise<string>;

/**
 * The bundler applies the filters itself. Without them, it would call into JavaScript for each of ten thousand
 * imports, which under Deno can take longer than the rest of the build.
 *
 * @param names such as "virtual:lessons"; none has a character that is special in a regular expression.
 */
export function virtualModules(
  names: readonly string[],
  generate: Generate,
): Pick<Plugin, "resolveId" | "load"> {
  const anyName = `(${names.join("|")})`;
  return {
    resolveId: { filter: { id: new RegExp(`^${anyName}$`) }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: new RegExp(`^\0${anyName}$`) },
      handler(id) {
        return generate.call(this, id.slice(1));
      },
    },
  };
}
