// The modules that extras_plugin.ts makes from the extras' declarations.

declare module "virtual:extra-pages" {
  /** Loaders, by the page's name. */
  export const pages: Readonly<Record<string, () => Promise<import("./pages.ts").PageModule>>>;
}

declare module "virtual:code-host" {
  /** Rejects if no extra runs students' code. */
  export function installCodeHost(runsJavaScript: boolean): Promise<void>;
}

declare module "virtual:extra-search" {
  export const extras: readonly import("../palette/documents.ts").ExtraSearch[];
}
