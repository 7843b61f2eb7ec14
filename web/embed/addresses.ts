// Converts an embedded page's URL to the standalone one.

/** The same run on the site itself. */
export function siteAddress(embedded: URL): string {
  const site = new URL(embedded);
  for (const name of ["embed", "play", "theme"]) site.searchParams.delete(name);
  site.hash = site.hash.replace(/([?&])embed=1(&|$)/, "$1").replace(/[?&]$/, "");
  return site.href;
}
