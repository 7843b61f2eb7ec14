// Derives each member's etcd flags from the setup form. Every tab of the setup page prints this one list.

import { parseUrl } from "../urls.ts";
import { certificateFlags } from "./certificates.ts";
import type { ReviewPart, SetupForm, SetupMachine, Tuning } from "./form.ts";
import { hostOf, isAddress, isLoopback } from "./hosts.ts";

/** The flags of one member, in the order of etcd's tutorials. */
export type FlagValues = readonly {
  readonly flag: string;
  readonly value: string;
  /** The optional feature that the flag belongs to. */
  readonly part?: ReviewPart;
}[];

/** These flags are switches: their value must not follow after a blank. */
export const SWITCHES: ReadonlySet<string> = new Set([
  "pre-vote",
  "peer-auto-tls",
  "client-cert-auth",
  "peer-client-cert-auth",
]);

export function flagsOf(
  machine: SetupMachine,
  form: SetupForm,
  initialCluster: string,
  peerAutoTls: boolean,
): FlagValues {
  const { name, peerUrl, clientUrl } = machine;
  const sharesHost = form.machines.some((other) => other !== machine && hostOf(other) === hostOf(machine));
  const flags = [
    { flag: "name", value: name },
    { flag: "data-dir", value: sharesHost ? `${form.dataDir}/${name}` : form.dataDir },
    { flag: "listen-peer-urls", value: listenUrl(peerUrl) },
    { flag: "initial-advertise-peer-urls", value: peerUrl },
    { flag: "listen-client-urls", value: clientListenUrls(clientUrl) },
    { flag: "advertise-client-urls", value: clientUrl },
  ];
  switch (form.method) {
    case "static":
      flags.push(
        { flag: "initial-cluster-token", value: form.token },
        { flag: "initial-cluster", value: initialCluster },
        { flag: "initial-cluster-state", value: "new" },
      );
      break;
    case "discovery":
      flags.push({ flag: "discovery", value: form.discoveryUrl });
      break;
    case "dns":
      flags.push(
        { flag: "discovery-srv", value: form.domain },
        { flag: "initial-cluster-token", value: form.token },
        { flag: "initial-cluster-state", value: "new" },
      );
      break;
  }
  return [...flags, ...tuningFlags(form), ...certificateFlags(machine, form, peerAutoTls)];
}

/** The flags that are the same on every member. */
export function tuningFlags(form: Tuning): FlagValues {
  const { timeouts, snapshotCount, requestBytesMax } = form;
  const flags: FlagValues = [
    ...(timeouts === null ? [] : [
      { flag: "heartbeat-interval", value: `${timeouts.heartbeatMs}` },
      { flag: "election-timeout", value: `${timeouts.electionMs}` },
    ]),
    // PreVote is the default from 3.5 on.
    ...(form.release === "3.4" ? [{ flag: "pre-vote", value: "true" }] : []),
    {
      flag: "auto-compaction-mode",
      value: /\d$/.test(form.retention) ? "revision" : "periodic",
      part: "compaction",
    },
    { flag: "auto-compaction-retention", value: form.retention, part: "compaction" },
    { flag: "quota-backend-bytes", value: `${form.quotaBytes}`, part: "quota" },
    ...(snapshotCount === null ? [] : [{ flag: "snapshot-count", value: `${snapshotCount}` }]),
    ...(requestBytesMax === null ? [] : [{ flag: "max-request-bytes", value: `${requestBytesMax}` }]),
  ];
  return flags.filter(({ part }) => part === undefined || !form.without.includes(part));
}

/** etcd cannot listen on a host name, so the machine listens on all of its addresses. */
export function listenUrl(url: string): string {
  const endpoint = parseUrl(url);
  if ("why" in endpoint || isAddress(endpoint.host)) return url;
  return `${endpoint.scheme}://0.0.0.0:${endpoint.port}`;
}

/** Clients on the same machine can also use the loopback address. */
function clientListenUrls(url: string): string {
  const endpoint = parseUrl(url);
  const listened = listenUrl(url);
  if ("why" in endpoint || isLoopback(endpoint.host) || listened.includes("//0.0.0.0:")) return listened;
  return `${listened},${endpoint.scheme}://127.0.0.1:${endpoint.port}`;
}
