// The site's one session. Its code is downloaded when a page first needs it, and it then lasts for the visit.

import type { Page } from "../app/page.svelte.ts";
import { storedSetting } from "../app/settings.svelte.ts";
import { download } from "../base/download.ts";
import type { Session, SessionOptions } from "../watch/state/session.ts";
import type sessionParts from "./session_parts.ts";

type Loaded = typeof sessionParts & { readonly session: Session };

export class SiteSession {
  readonly page: Page;
  #loaded: Loaded | null = $state.raw(null);
  readonly #open: SessionOptions["open"];
  #wasTouched = false;

  constructor(page: Page, open: SessionOptions["open"]) {
    this.page = page;
    this.#open = open;
  }

  get session(): Session | null {
    return this.#loaded?.session ?? null;
  }

  /** @param startsOwn whether the visitor's own cluster starts at once. */
  async load({ startsOwn = false } = {}): Promise<Loaded> {
    const { default: parts } = await download(() => import("./session_parts.ts"));
    if (this.#loaded !== null) return this.#loaded;
    const isFirstVisit = storedSetting("seen") === null;
    const session = parts.createSession(this.page, { open: this.#open, isFirstVisit });
    if (this.#wasTouched) session.firstRun.touched();
    // Scripts take the console's presence to mean that the cluster is there. The playground shows why it is not.
    if (startsOwn) void session.ownCluster.start().catch(() => {}).then(() => parts.installConsole(session));
    else parts.installConsole(session);
    this.#loaded = { ...parts, session };
    return this.#loaded;
  }

  /** After any input, the intro leaves the crash to the visitor. */
  touched(): void {
    this.#wasTouched = true;
    this.session?.firstRun.touched();
  }

  /** @returns whether the key belongs to a stage. */
  pressKey(event: KeyboardEvent): boolean {
    if (this.#loaded === null || !this.page.hasStage) return false;
    const { session, pressKey } = this.#loaded;
    return !session.display.isVacant && pressKey(event, session);
  }
}
