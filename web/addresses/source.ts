// The pages of a Git repository that a site links to.

export interface SourceLinks {
  readonly source: string;
  /** The README's table of guides. Every Git host shows the README on the repository's page. */
  readonly manual: string;
}

/** Null for a URL that only Git can open. */
export function sourceLinks(gitUrl: string | null): SourceLinks | null {
  if (gitUrl === null || !/^https?:/.test(gitUrl)) return null;
  const source = gitUrl.replace(/\.git$/, "");
  return { source, manual: `${source}#manual` };
}
