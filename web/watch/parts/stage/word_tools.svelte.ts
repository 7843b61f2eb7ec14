// Downloads the code of the stage's words while the members start, so that the first paint need not wait.

import { download } from "#web/base/download.ts";

class WordTools {
  loaded: typeof import("./word_parts.ts").default | null = $state.raw(null);
  error: unknown = $state.raw(null);

  readonly load = async (): Promise<void> => {
    try {
      this.loaded = (await download(() => import("./word_parts.ts"))).default;
      this.error = null;
    } catch (error) {
      this.error = error;
    }
  };
}

export const wordTools = new WordTools();
