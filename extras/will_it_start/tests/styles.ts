// Writes one valid cluster in each of the ways that people write one: the seven plain forms, and those that share
// values through variables, loops and anchors.

import { envNameOf } from "#core/etcd/flags/flag_table.ts";
import { addressOf, type Settings, WRITERS } from "./generated.ts";

export interface Machine {
  readonly name: string;
  readonly host: string;
  readonly peerPort: number;
}

export const TOKEN = "trial";
const LIST = "initial-cluster";

export const NAMINGS = ["consecutive", "irregular", "host names", "one machine"] as const;
export type Naming = (typeof NAMINGS)[number];

export function machinesOf(naming: Naming, count: number): Machine[] {
  const birds = ["tern", "skua", "auk", "petrel", "gannet"];
  const addresses = ["192.168.4.17", "192.168.4.52", "192.168.4.9", "192.168.4.140", "192.168.4.33"];
  return Array.from({ length: count }, (_, index) => {
    const usual = { name: `infra${index}`, host: addressOf(index), peerPort: 2380 };
    return {
      "consecutive": usual,
      "irregular": { ...usual, name: birds[index]!, host: addresses[index]! },
      "host names": { ...usual, host: `node${index}.example.test` },
      "one machine": { ...usual, host: "127.0.0.1", peerPort: 12380 + 10_000 * index },
    }[naming];
  });
}

function listOf(machines: readonly Machine[]): string {
  return machines.map(({ name, host, peerPort }) => `${name}=http://${host}:${peerPort}`).join();
}

/** etcd cannot listen on a name. */
const isName = (host: string) => /^[a-z]/.test(host);

function settingsOf(machines: readonly Machine[], as = (machine: Machine) => machine): Settings[] {
  return machines.map((machine, index) => {
    const { name, host, peerPort } = as(machine);
    const bound = isName(machine.host) ? "0.0.0.0" : host;
    return {
      name,
      "data-dir": machine.host === "127.0.0.1" ? `/srv/data${index}` : "data",
      "initial-advertise-peer-urls": `http://${host}:${peerPort}`,
      "listen-peer-urls": `http://${bound}:${peerPort}`,
      "listen-client-urls": `http://${bound}:${peerPort - 1}`,
      "advertise-client-urls": `http://${host}:${peerPort - 1}`,
      "initial-cluster-token": TOKEN,
      [LIST]: listOf(machines),
      "initial-cluster-state": "new",
      "heartbeat-interval": "50",
      "election-timeout": "250",
    };
  });
}

const flagsOf = (own: Settings) => Object.entries(own).map(([flag, value]) => `--${flag} ${value}`);
const command = (own: Settings) => `etcd ${flagsOf(own).join(" \\\n  ")}`;
const headed = (files: readonly string[]) =>
  files.map((file, index) => `# machine ${index}\n${file}\n`).join("\n");
const SHARED = { [LIST]: "${CLUSTER}", "initial-cluster-token": "${TOKEN}" };

/** The script of etcd's own demo. `own` gives the values of THIS_NAME and THIS_IP. */
function hostScript(
  machines: readonly Machine[],
  own: (machine: Machine, number: number) => string[],
): string {
  const definitions = machines.map(({ name, host }, index) =>
    `NAME_${index + 1}=${name}\nHOST_${index + 1}=${host}`
  );
  const entries = machines.map((machine, index) => ({
    ...machine,
    name: `\${NAME_${index + 1}}`,
    host: `\${HOST_${index + 1}}`,
  }));
  const members = settingsOf(
    machines,
    (machine) => ({ ...machine, name: "${THIS_NAME}", host: "${THIS_IP}" }),
  );
  const files = members.map((settings, index) => {
    const [name, host] = own(machines[index]!, index + 1);
    return `THIS_NAME=${name}\nTHIS_IP=${host}\n${command({ ...settings, ...SHARED })}`;
  });
  return `TOKEN=${TOKEN}\n${definitions.join("\n")}\nCLUSTER=${listOf(entries)}\n\n${headed(files)}`;
}

function anchoredCompose(machines: readonly Machine[]): string {
  const services = settingsOf(machines).map(
    ({ [LIST]: _list, "initial-cluster-token": _token, ...own }, index) => {
      const variables = Object.entries(own).map(([flag, value]) => `      ${envNameOf(flag)}: "${value}"\n`);
      return `  ${machines[index]!.host}:\n    <<: *base\n    environment:\n      <<: *shared\n${
        variables.join("")
      }`;
    },
  );
  return `x-base: &base\n  image: images.test/etcd:v3.5.30\n  command: etcd\nx-shared: &shared
  ETCD_INITIAL_CLUSTER: ${listOf(machines)}\n  ETCD_INITIAL_CLUSTER_TOKEN: ${TOKEN}\nservices:\n${
    services.join("")
  }`;
}

function loop(machines: readonly Machine[]): string {
  const [own] = settingsOf(
    machines,
    (machine) => ({ ...machine, name: "infra$i", host: "node$i.example.test" }),
  );
  const body = command({ ...own, ...SHARED }).replaceAll("\n", "\n  ");
  return `TOKEN=${TOKEN}\nCLUSTER="${listOf(machines)}"\nfor i in ${[...machines.keys()].join(" ")}; do
  docker run -d --net kv --name node$i.example.test images.test/etcd:v3.5.30 ${body}\ndone\n`;
}

interface Style {
  readonly write: (machines: readonly Machine[]) => string;
  /** By default, those with a machine for each member. */
  readonly namings?: readonly Naming[];
}

const STYLE_TABLE = {
  "one line each": {
    write: (machines) => headed(settingsOf(machines).map((own) => `etcd ${flagsOf(own).join(" ")}`)),
    namings: NAMINGS,
  },
  "continued": { write: (machines) => headed(settingsOf(machines).map(command)), namings: NAMINGS },
  "variable in each file": { write: (machines) => WRITERS.shell(settingsOf(machines)) },
  "shared variables": {
    write: (machines) =>
      `TOKEN=${TOKEN}\nCLUSTER="${listOf(machines)}"\n\n${
        headed(settingsOf(machines).map((own) => command({ ...own, ...SHARED })))
      }`,
    namings: NAMINGS,
  },
  "host variables": { write: (machines) => hostScript(machines, ({ name, host }) => [name, host]) },
  "host variables throughout": {
    write: (machines) => hostScript(machines, (_, number) => [`\${NAME_${number}}`, `\${HOST_${number}}`]),
  },
  "variables before the command": {
    write: (machines) =>
      headed(
        settingsOf(machines).map((own) =>
          `${Object.entries(own).map(([flag, value]) => `${envNameOf(flag)}=${value} \\\n`).join("")}etcd`
        ),
      ),
  },
  "loop": { write: loop, namings: ["host names"] },
  "environment": { write: (machines) => WRITERS.environment(settingsOf(machines)) },
  "yaml": { write: (machines) => WRITERS.yaml(settingsOf(machines)) },
  "unit": { write: (machines) => WRITERS.unit(settingsOf(machines)) },
  "unit in a here-document": {
    write: (machines) =>
      headed(
        settingsOf(machines).map((own) =>
          `cat > etcd.service <<EOF\n[Service]\nExecStart=/usr/bin/${
            command(own).replaceAll("\\", "\\\\")
          }\nEOF`
        ),
      ),
  },
  "docker with variables": { write: (machines) => WRITERS.docker(settingsOf(machines)) },
  "docker with flags": {
    write: (machines) =>
      headed(
        settingsOf(machines).map((own) =>
          `docker run -d \\\n  --network host \\\n  images.test/etcd:v3.5.30 \\\n  ${command(own)}`
        ),
      ),
  },
  "procfile": { write: (machines) => WRITERS.procfile(settingsOf(machines)), namings: ["one machine"] },
  "compose": {
    write: (machines) =>
      WRITERS.compose(settingsOf(machines)).replace(/^ {2}kv(\d)/gm, "  node$1.example.test"),
    namings: ["host names"],
  },
  "compose with anchors": { write: anchoredCompose, namings: ["host names"] },
} satisfies Record<string, Style>;

export type StyleName = keyof typeof STYLE_TABLE;
export const STYLES: Readonly<Record<StyleName, Style>> = STYLE_TABLE;

export function namingsOf(style: StyleName): readonly Naming[] {
  return STYLES[style].namings ?? NAMINGS.filter((naming) => naming !== "one machine");
}
