// The flags that close a member to web pages. Every etcd that a command starts gets them.

/**
 * No web page has this origin, and none can reach the member by pointing its own host name at loopback.
 * @param hosts further names and addresses that clients use.
 */
export function noWebPages(hosts: readonly string[] = []): readonly string[] {
  return [
    "--cors=http://flotilla.invalid:1",
    `--host-whitelist=${["127.0.0.1", "localhost", ...hosts].join(",")}`,
  ];
}

/** etcd carries out a page's POST whatever --cors says, so its gateway must be off. Its v2 API is off by default. */
export function closedEtcd(hosts: readonly string[] = []): readonly string[] {
  return ["--enable-grpc-gateway=false", ...noWebPages(hosts)];
}
