// The addresses that a visitor types. They are outside input: their number and length are limited, and only
// text that can be a client URL is accepted (http or https, a host, a port). The page sends no request before
// the visitor presses Connect.

/** The page shows at most this many members of a cluster. */
export const ENDPOINT_COUNT_MAX = 9;
/** Longest text that is accepted as the list of endpoints. */
export const ENDPOINTS_LENGTH_MAX = 1_000;

/** An origin such as "http://127.0.0.1:2379", without a slash at its end. */
export type Endpoint = string;

export type EndpointError =
  | { readonly kind: "none" }
  | { readonly kind: "tooMany"; readonly max: number }
  | { readonly kind: "notUrl"; readonly text: string }
  | { readonly kind: "scheme"; readonly text: string }
  | { readonly kind: "secret"; readonly text: string }
  | { readonly kind: "path"; readonly text: string };

/**
 * Client URLs separated by commas, blanks or lines, as `--endpoints` accepts them: "127.0.0.1:2379" means
 * http. Duplicates are dropped.
 */
export function readEndpoints(text: string): readonly Endpoint[] | EndpointError {
  const words = text.slice(0, ENDPOINTS_LENGTH_MAX).split(/[\s,，、;]+/).filter((word) => word !== "");
  const endpoints: Endpoint[] = [];
  for (const word of words) {
    const read = readEndpoint(word);
    if (typeof read !== "string") return read;
    if (!endpoints.includes(read)) endpoints.push(read);
  }
  if (endpoints.length === 0) return { kind: "none" };
  return endpoints.length > ENDPOINT_COUNT_MAX ? { kind: "tooMany", max: ENDPOINT_COUNT_MAX } : endpoints;
}

/** One client URL. */
export function readEndpoint(text: string): Endpoint | EndpointError {
  const scheme = /^([a-z][a-z0-9+.-]*):\/\//i.exec(text)?.[1]?.toLowerCase();
  if (scheme !== undefined && scheme !== "http" && scheme !== "https") return { kind: "scheme", text };
  let url: URL;
  try {
    url = new URL(scheme === undefined ? `http://${text}` : text);
  } catch {
    return { kind: "notUrl", text };
  }
  if (url.username !== "" || url.password !== "") return { kind: "secret", text: url.host };
  if (url.pathname !== "/" || url.search !== "" || url.hash !== "") return { kind: "path", text };
  return url.origin;
}

/**
 * Whether a member's own client URL lies on a machine that the visitor named. Other URLs are shown and not
 * requested: a cluster's answer must not make this page send requests to machines that the visitor did not
 * name.
 */
export function isNamedHost(url: Endpoint, named: readonly Endpoint[]): boolean {
  const host = machineOf(url);
  return named.some((one) => machineOf(one) === host);
}

/** A member may advertise 127.0.0.1 where the visitor has typed localhost. */
export function isSameEndpoint(a: Endpoint, b: Endpoint): boolean {
  const resolved = (endpoint: Endpoint) => endpoint.replace("//localhost:", "//127.0.0.1:");
  return resolved(a) === resolved(b);
}

/** All names of the local machine count as one. */
function machineOf(endpoint: Endpoint): string {
  const { hostname } = new URL(endpoint);
  return isLoopback(hostname) ? "localhost" : hostname;
}

export function isLoopback(hostname: string): boolean {
  return hostname === "localhost" || hostname.endsWith(".localhost") || hostname === "[::1]" ||
    /^127\.\d+\.\d+\.\d+$/.test(hostname);
}

/** Strips the scheme for display, as in "127.0.0.1:2379". */
export function hostOf(endpoint: Endpoint): string {
  return endpoint.replace(/^https?:\/\//, "");
}

/**
 * A page that was loaded over https may not send requests over http, except to its own machine. (W3C Mixed
 * Content, §5.3)
 */
export function isMixedContent(endpoint: Endpoint, pageProtocol: string): boolean {
  const { protocol, hostname } = new URL(endpoint);
  return pageProtocol === "https:" && protocol === "http:" && !isLoopback(hostname);
}
