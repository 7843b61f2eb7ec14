// The flags of the discovery service that etcd has had since 3.6: an etcd cluster, asked over gRPC.

import type { FlagReader } from "./flag_reader.ts";
import { parseUrls } from "./urls.ts";
import { durationMs } from "./duration.ts";

export type V3Discovery = Readonly<NonNullable<ReturnType<typeof readV3Discovery>>>;

export function readV3Discovery(reader: FlagReader) {
  const token = reader.text("discovery-token"), endpoints = reader.text("discovery-endpoints");
  if (token === "" && endpoints === "") return null;
  if (token === "" || endpoints === "") {
    reader.fail("both --discovery-token and --discovery-endpoints must be set; give the other one, too");
    return null;
  }
  if (reader.isGiven("discovery-fallback") && reader.text("discovery-fallback") === "proxy") {
    reader.fail(
      "v3 discovery has no proxy: a member that finds the cluster full exits; leave --discovery-fallback out",
    );
  }
  const urls = parseUrls(
    endpoints.split(",").map((one) => one.includes("://") ? one.trim() : `http://${one.trim()}`).join(","),
  );
  if ("why" in urls) reader.invalid("discovery-endpoints", `${urls.why}; write it as http://127.0.0.1:2379`);
  const [name = "", ...password] = reader.text("discovery-user").split(":");
  return {
    /** The key prefix of this cluster. It is also the cluster's token, and so part of every id. */
    token,
    endpoints: "why" in urls ? [] : urls.map(({ url }) => url),
    dialMs: milliseconds(reader, "discovery-dial-timeout"),
    requestMs: milliseconds(reader, "discovery-request-timeout"),
    user: name === "" ? null : { name, password: reader.text("discovery-password") || password.join(":") },
    /** Paths; "" for none. */
    caFile: reader.text("discovery-cacert"),
    certFile: reader.text("discovery-cert"),
    keyFile: reader.text("discovery-key"),
    skipsVerification: reader.boolean("discovery-insecure-skip-tls-verify"),
  };
}

function milliseconds(reader: FlagReader, name: string): number {
  const ms = durationMs(reader.text(name));
  if (ms === null || ms === 0) reader.invalid(name, "must be a duration such as 5s");
  return ms ?? 1;
}
