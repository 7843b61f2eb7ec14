// Checks the browser's local network permission. Since Chrome 142, a public page needs it to reach a private
// address, which most clusters have. The browser's prompt does not explain why the page asks.

export type NetworkPermission = "asks" | "denied" | "none";

/** Chrome 145 split this permission into `loopback-network` and `local-network`. */
const COMBINED = "local-network-access";
const OWN_MACHINE = /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])$/;

/**
 * @param endpoints the URLs that the page is about to reach.
 * @param host the page's own host. A page from this machine needs no permission.
 * @returns "none" where the browser has no such question, or has had its answer.
 */
export async function networkPermission(
  endpoints: readonly string[],
  host = location.hostname,
  permissions: Pick<Permissions, "query"> | undefined = navigator.permissions,
): Promise<NetworkPermission> {
  if (OWN_MACHINE.test(host) || permissions === undefined) return "none";
  // Browsers reject the names of permissions that they lack.
  const query = (name: string) => permissions.query({ name: name as PermissionName });
  const states = await Promise.all(
    endpoints.map((endpoint) =>
      query(OWN_MACHINE.test(new URL(endpoint).hostname) ? "loopback-network" : "local-network")
        .catch(() => query(COMBINED)).then(({ state }) => state, () => "granted")
    ),
  );
  return states.includes("denied") ? "denied" : states.includes("prompt") ? "asks" : "none";
}
