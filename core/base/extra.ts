// What a folder in extras/ adds to Flotilla, as its `extra.js` declares it. A declaration imports nothing, and
// names files by their paths from the project's root, so that reading it loads none of the extra's code.

export interface Extra {
  readonly page: ExtraPage;
  /**
   * A module that the page imports, such as `virtual:incidents`. It is made at build time, from what `entry`
   * returns from `pageContent()`.
   */
  readonly content?: { readonly module: string; readonly entry: string };
  /** Its default export is an `ExtraSearch` (web/palette/documents.ts). */
  readonly search?: string;
  /** Exports `installCodeHost(runsJavaScript)`, which lets saved runs play the student's code in them. */
  readonly codeHost?: string;
  readonly codeHostAssets?: readonly Assets[];
  /** Subcommands that run under Deno. */
  readonly commands?: Readonly<Record<string, DenoCommand>>;
  /** Subcommands that run in the launcher. `entry` exports `COMMAND`, its flags, and `main(args)`. */
  readonly launcherCommands?: Readonly<Record<string, LauncherCommand>>;
}

/** Files that a bundle expects beside its own code. */
export interface Assets {
  readonly folder: string;
  readonly files: RegExp;
}

export interface ExtraPage {
  /** Its address is `#/NAME`. */
  readonly name: string;
  readonly entry: string;
  readonly en: PageLabels;
  readonly zh: PageLabels;
}

export interface PageLabels {
  /** In the menu. */
  readonly title: string;
  /** Under the title there. */
  readonly about: string;
  /** In the search. */
  readonly result: string;
  /** At the end of a lesson that suggests the page. */
  readonly invitation?: string;
}

export interface Subcommand {
  /** Its line in `flotilla --help`. */
  readonly about: string;
  /** Its section there. */
  readonly section: "use" | "operate" | "teach" | "grade" | "develop" | "shell";
  readonly entry: string;
}

export interface LauncherCommand extends Subcommand {
  /** Deno's flags for its task, if it does more than read and start programs. */
  readonly permissions?: readonly string[];
}

export interface DenoCommand extends Subcommand {
  /** Files that it starts as threads or processes, through `entryUrl`. */
  readonly parts?: readonly string[];
  readonly assets?: readonly Assets[];
  /** Deno's flags, except --allow-env. */
  readonly permissions: readonly string[];
  /** The environment variables that it may read: "all" if it passes them on to the programs that it starts. */
  readonly readsEnv?: readonly string[] | "all";
  readonly v8Flags?: readonly string[];
  /** The environment variables that it starts with. */
  readonly env?: Readonly<Record<string, string>>;
  /** Arguments that precede the user's. */
  readonly args?: readonly string[];
  /** Whether suspending it would freeze members, which the user is then told. */
  readonly runsMembers?: (args: readonly string[]) => boolean;
  /**
   * If set, ./flotilla replaces itself with the command, unless an argument matches one of these shell patterns. They
   * name the long runs, which need the launcher as their parent.
   */
  readonly execsUnless?: readonly string[];
  /** Whether it will serve the built site, which a clone then builds first. */
  readonly opensSite?: (args: readonly string[], isTerminal: boolean) => boolean;
  /** As a task, it resolves paths against the clone's root, so that any subfolder finds a data directory again. */
  readonly taskRunsInRoot?: boolean;
}
