// The flags of `flotilla observe`.

import { CLIENT_TLS_FLAGS } from "../../deno/client/client_tls.ts";
import type { SubcommandFlag, SubcommandFlags } from "../../deno/process/subcommand.ts";

export const PEER_ADDRESS = "127.0.0.1:2480";

/** Passed on to the learner, whose peer port the cluster connects to. */
const PEER_TLS_FLAGS: readonly SubcommandFlag[] = [
  {
    name: "peer-cert-file",
    default: "",
    help: "This machine's certificate for the members, if they use TLS.",
  },
  { name: "peer-key-file", default: "", help: "Its key." },
  { name: "peer-trusted-ca-file", default: "", help: "CA certificates of the members' peer certificates." },
  { name: "peer-auto-tls", default: false, help: "The members use TLS with self-signed certificates." },
];

export const OBSERVE_FLAGS: readonly SubcommandFlag[] = [
  { name: "endpoints", default: "127.0.0.1:2379", help: "Client URLs of the cluster, comma-separated." },
  { name: "yes", default: false, help: "Join the cluster. Without this flag, do a dry run." },
  { name: "user", default: "", help: "root:PASSWORD, if authentication is enabled." },
  {
    name: "listen-peer-url",
    default: "",
    help:
      `Peer URL of the observer, which the members must reach. Default: ${PEER_ADDRESS}, with TLS if they use it.`,
  },
  { name: "listen-client-url", default: "http://127.0.0.1:2479", help: "Client URL, used by the web UI." },
  { name: "data-dir", default: "observer.flotilla", help: "Folder for the copy of the log and the keys." },
  { name: "page", default: "", help: "URL of a running web UI. By default, one is served here." },
  ...CLIENT_TLS_FLAGS,
  ...PEER_TLS_FLAGS,
];

export function peerTlsArguments(flags: SubcommandFlags): string[] {
  return PEER_TLS_FLAGS.filter(({ name }) => flags[name] !== "").map(({ name }) =>
    `--${name}=${flags[name]}`
  );
}
