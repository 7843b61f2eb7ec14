// Validates the setup form for generating deployment files. It requires one member per machine, and values
// that need no quoting in a shell, a systemd unit or YAML.

import { type Endpoint, parseUrl } from "../../flags/urls.ts";
import { REVIEW_PARTS, type ReviewPart, type SetupForm, type SetupMachine } from "../form.ts";
import { hostOf } from "../hosts.ts";
import type { SetupWarning } from "../sentences.ts";

export interface Deployment {
  readonly form: SetupForm;
  readonly machines: readonly DeploymentMachine[];
  readonly isEncrypted: boolean;
  /** The selected features whose prerequisites are met. */
  readonly parts: ReadonlySet<ReviewPart>;
}

export interface DeploymentMachine extends SetupMachine {
  readonly host: string;
  readonly peer: Endpoint;
  readonly client: Endpoint;
  /** "10.0.1.10:2381" */
  readonly metricsAddress: string;
}

/** Why no deployment files can be generated for a form. */
export type Obstacle = "program" | "method" | "mistake" | "sharedHost" | "mixedSchemes" | "words" | "folders";

/** Warnings that do not prevent the cluster from running. */
const ADVICE = /^(size\.(?!none)|token\.default|host\.)/;
/** The length limit keeps paths within tar's limit on file names. */
const WORD = /^\w[\w.-]{0,59}$/;
const FOLDER = /^(\/\w[\w.-]*)+$/;
/** The units hide these folders, or a reboot empties them. */
const UNFIT_FOLDER = /^\/(home|root|run|tmp|var\/tmp)(\/|$)/;

export function validateDeployment(
  asked: SetupForm,
  warnings: readonly SetupWarning[],
): Deployment | Obstacle {
  if (asked.program !== "etcd") return "program";
  if (asked.method !== "static") return "method";
  if (warnings.some(({ key }) => !ADVICE.test(key))) return "mistake";
  const machines = asked.machines.flatMap(machineOf);
  if (machines.length < asked.machines.length) return "mistake";
  if (new Set(machines.map(({ host }) => host)).size < machines.length) return "sharedHost";
  const endpoints = machines.flatMap(({ peer, client }) => [peer, client]);
  const isEncrypted = endpoints.every(({ scheme }) => scheme === "https");
  if (!isEncrypted && endpoints.some(({ scheme }) => scheme !== "http")) return "mixedSchemes";
  const isPlain = [asked.token, ...machines.map(({ name }) => name)].every((word) => WORD.test(word)) &&
    endpoints.every(({ host }) => /^[\w:][\w.:-]*$/.test(host));
  if (!isPlain) return "words";
  const [dataDir = "", certificateDir = ""] = [asked.dataDir, asked.certificateDir].map((folder) =>
    folder.replace(/\/+$/, "")
  );
  const folders = isEncrypted ? [dataDir, certificateDir] : [dataDir];
  const areNested = isEncrypted && `${certificateDir}/`.startsWith(`${dataDir}/`);
  if (areNested || folders.some((folder) => !FOLDER.test(folder) || UNFIT_FOLDER.test(folder))) {
    return "folders";
  }
  const form = { ...asked, dataDir, certificateDir, machines };
  const parts = possibleParts(form, isEncrypted).filter((part) => !form.without.includes(part));
  return { form, machines, isEncrypted, parts: new Set(parts) };
}

/** The features whose prerequisites are met. */
export function possibleParts({ without }: SetupForm, isEncrypted: boolean): readonly ReviewPart[] {
  return REVIEW_PARTS.filter((part) => {
    if (part === "renewal") return isEncrypted;
    return (part !== "alerts" && part !== "dashboard") || !without.includes("metrics");
  });
}

export function addressOf(host: string, port: number): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

function machineOf(machine: SetupMachine): DeploymentMachine[] {
  const [peer, client] = [parseUrl(machine.peerUrl), parseUrl(machine.clientUrl)];
  if ("why" in peer || "why" in client) return [];
  // 2381 beside 2379 and 2380, as kubeadm has it.
  const metricsPort = Math.max(peer.port, client.port) + 1;
  if (metricsPort > 65_535 || peer.port === 0 || client.port === 0) return [];
  return [{
    ...machine,
    peerUrl: peer.url,
    clientUrl: client.url,
    host: hostOf(machine),
    peer,
    client,
    metricsAddress: addressOf(client.host, metricsPort),
  }];
}
