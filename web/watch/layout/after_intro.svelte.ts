// Downloads the rest of the playground while the intro is on screen, so that the first paint need not wait.

import { download } from "#web/base/download.ts";

class AfterIntro {
  /** Empty until the download has finished. Svelte draws nothing for a missing component. */
  parts: Partial<typeof import("./after_intro_parts.ts").default> = $state.raw({});
  error: unknown = $state.raw(null);
  isSettled = $state(false);

  readonly load = async (): Promise<void> => {
    try {
      this.parts = (await download(() => import("./after_intro_parts.ts"))).default;
      this.error = null;
    } catch (error) {
      this.error = error;
    }
    this.isSettled = true;
  };
}

export const afterIntro = new AfterIntro();
