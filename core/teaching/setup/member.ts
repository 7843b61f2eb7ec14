// One pasted member: its settings, with etcd's defaults for those that it lacks.

import type { Endpoint } from "../../etcd/flags/urls.ts";
import type { SetupRelease } from "../../etcd/setup/form.ts";
import type { Fault } from "./fault.ts";
import type { Launch } from "./paste/launch.ts";
import { startOf } from "./paste/traced.ts";
import { endpointsOf, isTrue, readSettings, type Settings } from "./settings.ts";

export const ADVERTISE_PEER = "initial-advertise-peer-urls";
export const LISTEN_PEER = "listen-peer-urls";
export const LIST = "initial-cluster";
export const TOKEN = "initial-cluster-token";
export const STATE = "initial-cluster-state";

const DEFAULTS: Readonly<Record<string, string>> = {
  name: "default",
  [LISTEN_PEER]: "http://localhost:2380",
  [ADVERTISE_PEER]: "http://localhost:2380",
  "listen-client-urls": "http://localhost:2379",
  "advertise-client-urls": "http://localhost:2379",
  [TOKEN]: "etcd-cluster",
  [STATE]: "new",
  "heartbeat-interval": "100",
  "election-timeout": "1000",
};
export const DEFAULT_LIST = "default=http://localhost:2380";

export class PastedMember {
  readonly launch: Launch;
  readonly settings: Settings;
  /** What etcd refuses while it reads the settings. */
  readonly readingFaults: readonly Fault[];
  /** Why it exits, if it does. */
  exit: Fault | null = null;
  #list = "";
  #entries: ReadonlyMap<string, readonly string[]> = new Map();
  readonly #urls = new Map<string, readonly Endpoint[]>();

  constructor(launch: Launch, release: SetupRelease) {
    const { settings, faults } = readSettings(launch, release);
    this.launch = launch;
    this.settings = settings;
    this.readingFaults = faults;
    const list = settings.get(LIST)?.value.text ?? DEFAULT_LIST;
    // Without a list, a named member founds a cluster of its own. (UpdateDefaultClusterFromName)
    const isAlone = list === DEFAULT_LIST && this.name !== "default";
    this.list = isAlone ? this.urls(ADVERTISE_PEER).map(({ url }) => `${this.name}=${url}`).join() : list;
  }

  get name(): string {
    return this.text("name");
  }

  get isJoining(): boolean {
    return this.text(STATE) === "existing";
  }

  get usesDiscovery(): boolean {
    return this.text("discovery") !== "" || this.text("discovery-srv") !== "";
  }

  /** The members that it starts with, as the value of --initial-cluster. */
  get list(): string {
    return this.#list;
  }

  set list(list: string) {
    const entries = new Map<string, string[]>();
    for (const entry of list.split(",").filter(Boolean)) {
      const [name = "", ...url] = entry.split("=");
      if (!entries.has(name)) entries.set(name, []);
      entries.get(name)!.push(url.join("=").trim());
    }
    this.#list = list;
    this.#entries = entries;
  }

  /** The URLs of `list` by name. etcd trims the URLs, but not the names. */
  get entries(): ReadonlyMap<string, readonly string[]> {
    return this.#entries;
  }

  /** Where the others dial it. */
  get listedUrls(): Endpoint[] {
    return endpointsOf(this.#entries.get(this.name)?.join() ?? "");
  }

  text(flag: string): string {
    return this.settings.get(flag)?.value.text ?? DEFAULTS[flag] ?? "";
  }

  isOn(flag: string): boolean {
    return isTrue(this.settings.get(flag));
  }

  urls(flag: string): readonly Endpoint[] {
    if (!this.#urls.has(flag)) this.#urls.set(flag, endpointsOf(this.text(flag)));
    return this.#urls.get(flag)!;
  }

  /** Where these flags and their values are written; the member's start if it has none of them. */
  places(...flags: readonly string[]): number[] {
    const found = flags.flatMap((flag) => {
      const setting = this.settings.get(flag);
      return setting ? [setting.at, setting.source === "flag" ? setting.at : startOf(setting.value)] : [];
    }).filter((at) => at >= 0);
    return found.length > 0 ? found : [this.settings.get("name")?.at ?? this.launch.span.from];
  }
}
