// @ts-check
// Turns the output of a failed install into one sentence with its cause and what to do.

/**
 * Repeats only npm's error code, because its other lines can hold a URL with a password.
 *
 * @param {string} output
 */
export function npmError(output) {
  // For example: npm error code E401
  const code = /^npm (?:error|ERR!) code (?<code>\w+)/m.exec(output)?.groups?.code ?? "no error code";
  return new Error(`npm could not download the packages (${code}); ${adviceFor(code)}`);
}

/** @param {string} code */
function adviceFor(code) {
  if (/CERT|SIGNATURE/.test(code)) return "name your network's CA with `npm config set cafile FILE`";
  if (/^E40[137]$|AUTH/.test(code)) return "npm's registry or proxy refused it, so check your login";
  if (/^E404$|^ETARGET$/.test(code)) return "npm's registry lacks a package or a version";
  if (code === "EINTEGRITY") return "a download differs from its checksum, so check npm's registry and proxy";
  if (code === "EUSAGE") {
    return "package-lock.json is missing or does not match package.json; see CONTRIBUTING.md";
  }
  if (/^(ENOSPC|EACCES|EPERM|EROFS|EBUSY)$/.test(code)) return "it cannot write to the clone or to its cache";
  return "the first run needs the network, and uses npm's registry and proxy; `npm ping` tests them";
}

/** @param {string} output of `deno install`, whose error ends with its innermost cause */
export function denoError(output) {
  const errorStart = Math.max(0, output.search(/^error/m));
  const [error = ""] = output.slice(errorStart).split("Stack backtrace:");
  const lastLine = error.trim().split("\n").at(-1) ?? "";
  // For example "    2: connection refused", or "error: no such package".
  const withoutLabel = lastLine.replace(/^\s*((\d+|error): )?/, "");
  // https://user:password@host becomes https://host.
  const cause = withoutLabel.replace(/\/\/[^/\s]*@/g, "//");
  const advice = /https?:\/\//.test(error)
    ? "; Deno needs the network, and HTTPS_PROXY or DENO_CERT if yours has a proxy or a CA"
    : "";
  return new Error(`the packages could not be installed (${cause})${advice}`);
}
