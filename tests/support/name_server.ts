// A name server on loopback (dnsmasq), which forwards no query.

import type { Bench } from "./tools.ts";

export const DOMAIN = "flotilla.test";

/** The environment that makes a member use this name server. */
export async function startDns(
  bench: Bench,
  port: number,
  records: readonly string[],
): Promise<Record<string, string>> {
  // deno-fmt-ignore
  const dns = bench.run("dnsmasq", [
    "--keep-in-foreground", "--log-facility=-", "--port", String(port), "--listen-address=127.0.0.1",
    "--bind-interfaces", "--no-resolv", "--no-hosts", "--conf-file=/dev/null", "--user=root", "--pid-file=",
    `--local=/${DOMAIN}/`, "--address=/localhost/127.0.0.1", ...records,
  ]);
  await dns.printed(/started, version/);
  return { FLOTILLA_NAME_SERVER: `127.0.0.1:${port}` };
}
