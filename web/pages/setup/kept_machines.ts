// Every machine that each site has had, so that no typed name or address is lost when the cluster changes.

import type { Site } from "#core/cluster/sites/placement.ts";
import type { SetupForm, SetupMachine } from "#core/etcd/setup/mod.ts";
import { machineNamesOf } from "#core/teaching/sizing/model/machine_names.ts";
import { correctedNames } from "../sizing/name_corrections.ts";
import { encrypted, isEncrypted, machinesAt, nextMachine } from "./form.ts";
import { machinesBySite } from "./sizing_link.ts";

interface Kept extends SetupMachine {
  /** Such a name spells its site, so it changes with the site's. */
  readonly hasGivenName: boolean;
}

/** The 2 of "http://10.0.2.10:2380". Each site begins with a subnet of its own. */
const SUBNET = /(?<=\/\/10\.0\.)\d+/;

export class KeptMachines {
  /** By the site's name, in lower case. */
  readonly #bySite = new Map<string, readonly Kept[]>();

  /** Whether a cluster in `after` would keep any machine of one in `before`. */
  static overlap(before: readonly Site[], after: readonly Site[]): boolean {
    return correctedNames(before, after).size > 0 ||
      after.some((site) => before.some((old) => keyOf(old) === keyOf(site)));
  }

  /** The machines for other sites or sizes. `before` describes `form`. */
  machinesFor(
    form: SetupForm,
    { before, after }: { before: readonly Site[]; after: readonly Site[] },
  ): SetupMachine[] {
    this.#remember(form, before);
    for (const [old, name] of correctedNames(before, after)) this.#bySite.set(name, this.#bySite.get(old)!);
    const given = machinesBySite({ ...form, machines: machinesAt(after) }, after);
    const taken: SetupMachine[] = [...this.#bySite.values()].flat();
    const typedNames = [...this.#bySite.values()].flat().filter((one) => !one.hasGivenName).map(({ name }) =>
      name
    );
    const machines = after.flatMap((site, index) => {
      const kept = this.#bySite.get(keyOf(site)) ?? [];
      const own: SetupMachine[] = [];
      for (const [at, fresh] of given[index]!.entries()) {
        const last = own.at(-1);
        const { name, peerUrl, clientUrl } = kept[at] ??
          (last ? nextMachine(taken, last) : inFreeSubnet(fresh, taken));
        const followsSite = (kept[at] ?? kept.at(-1))?.hasGivenName ?? true;
        own.push({
          ...fresh,
          name: followsSite && !typedNames.includes(fresh.name) ? fresh.name : name,
          peerUrl,
          clientUrl,
        });
        if (kept[at] === undefined) taken.push(own.at(-1)!);
      }
      return own;
    });
    // A machine that is new, or that returns, may have another scheme than the form has by now.
    const alike = encrypted({ ...form, machines }, isEncrypted(form)).machines;
    const isShown = ({ peerUrl }: SetupMachine) =>
      form.machines.some((machine) => machine.peerUrl === peerUrl);
    return machines.map((machine, at) => isShown(machine) ? machine : alike[at]!);
  }

  #remember(form: SetupForm, sites: readonly Site[]): void {
    const names = machineNamesOf(sites);
    for (const [site, machines] of machinesBySite(form, sites).entries()) {
      const shown = machines.map((machine, at) => ({
        ...machine,
        hasGivenName: machine.name === names[site]![at],
      }));
      const absent = this.#bySite.get(keyOf(sites[site]!))?.slice(shown.length) ?? [];
      this.#bySite.set(keyOf(sites[site]!), [...shown, ...absent]);
    }
  }
}

function keyOf({ name }: Site): string {
  return name.toLowerCase();
}

function inFreeSubnet(machine: SetupMachine, taken: readonly SetupMachine[]): SetupMachine {
  const used = taken.map(({ peerUrl }) => SUBNET.exec(peerUrl)?.[0]);
  let subnet = Number(SUBNET.exec(machine.peerUrl)![0]);
  while (used.includes(`${subnet}`)) subnet++;
  const moved = (url: string) => url.replace(SUBNET, `${subnet}`);
  return { ...machine, peerUrl: moved(machine.peerUrl), clientUrl: moved(machine.clientUrl) };
}
