// Commands, systemd units and DNS records, as text to copy.

import { shellWord } from "../../base/shell_word.ts";
import { parseUrl } from "../flags/urls.ts";
import { type FlagValues, SWITCHES } from "./flags.ts";
import type { SetupForm } from "./form.ts";
import { FLOTILLA } from "../../base/command_name.ts";

export function commandText(program: SetupForm["program"], flags: FlagValues): string {
  const [first, second, ...rest] = flags.map(flagText);
  return [`${programOf(program)} ${first} ${second}`, ...rest].join(" \\\n  ");
}

export function flagText({ flag, value }: FlagValues[number]): string {
  if (SWITCHES.has(flag)) return `--${flag}`;
  return `--${flag} ${shellWord(value)}`;
}

/** systemd reads a unit unlike a shell: it expands % and $ between quotes, too, and \ escapes there. */
function unitFlag({ flag, value }: FlagValues[number]): string {
  if (SWITCHES.has(flag)) return `--${flag}`;
  const word = shellWord(value) === value
    ? value
    : `"${value.replace(/[\\"]/g, "\\$&").replaceAll("$", "$$$$")}"`;
  return `--${flag} ${plainInUnit(word)}`;
}

function plainInUnit(text: string): string {
  return text.replaceAll("%", "%%");
}

export function programOf(program: SetupForm["program"]): string {
  return program === "etcd" ? "etcd" : `${FLOTILLA} member`;
}

/**
 * `Type=notify`: both programs notify systemd when they serve clients; until then the unit is "activating".
 */
export function unitText(name: string, program: SetupForm["program"], flags: FlagValues): string {
  const binary = program === "etcd" ? "/usr/local/bin/etcd" : "/opt/flotilla/bin/etcd";
  const start = [binary, ...flags.map(unitFlag)].join(" \\\n  ");
  return [
    "[Unit]",
    // A backslash cannot be escaped here, and a final one would join the next line.
    `Description=etcd member ${plainInUnit(name).replaceAll("\\", "/")}`,
    "Wants=network-online.target",
    "After=network-online.target",
    "",
    "[Service]",
    "Type=notify",
    `ExecStart=${start}`,
    "Restart=always",
    "RestartSec=5s",
    "LimitNOFILE=40000",
    "TimeoutStartSec=0",
    "",
    "[Install]",
    "WantedBy=multi-user.target",
    "",
  ].join("\n");
}

export function recordsOf({ machines, domain }: SetupForm): readonly string[] {
  // A name may be written with the dot at its end. A backslash quotes a character. (RFC 1035 §5.1)
  const rooted = (name: string) => `${name.replace(/\.$/, "").replace(/[\s;()"\\@$]/g, "\\$&")}.`;
  const record = (service: string, url: string): string[] => {
    const endpoint = parseUrl(url);
    if ("why" in endpoint) return [];
    const name = endpoint.scheme === "https" ? `${service}-ssl` : service;
    return [`_etcd-${name}._tcp.${rooted(domain)} 300 IN SRV 0 0 ${endpoint.port} ${rooted(endpoint.host)}`];
  };
  return [
    ...machines.flatMap(({ peerUrl }) => record("server", peerUrl)),
    ...machines.flatMap(({ clientUrl }) => record("client", clientUrl)),
  ];
}
