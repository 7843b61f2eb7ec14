// The names of a placement's machines. They are also host names and the names of files.

import type { Site } from "#core/cluster/sites/placement.ts";

/** For sites whose own names give no label. Early letters and digits would suggest an order, or another site. */
const NEUTRAL_LABELS = [1, 2, 3, 4, 5].flatMap((count) =>
  [..."pqrstuvwxyz"].map((letter) => letter.repeat(count))
);

/** By site, the names of its voters' machines. They do not depend on the order of the sites. */
export function machineNamesOf(sites: readonly Site[]): string[][] {
  const names = sites.map(({ name }) => name);
  const hasOneSite = sites.filter(({ voters }) => voters > 0).length === 1;
  return sites.map(({ name, voters }) =>
    Array.from(
      { length: voters },
      (_, at) => hasOneSite ? `etcd${at}` : `etcd-${labelOf(name, names)}-${at + 1}`,
    )
  );
}

/** What stands for a site in its machines' names: the Latin letters and digits of its own name, if they tell it apart. */
export function labelOf(name: string, allNames: readonly string[]): string {
  const hasOwnLabel = (one: string) =>
    latinPartOf(one) === one.toLowerCase() ||
    latinPartOf(one) !== "" &&
      allNames.every((other) => other === one || latinPartOf(other) !== latinPartOf(one));
  if (hasOwnLabel(name)) return latinPartOf(name);
  const taken = allNames.flatMap((one) => latinPartOf(one).split("-"));
  const unlabelled = allNames.filter((one) => !hasOwnLabel(one)).sort();
  return NEUTRAL_LABELS.filter((label) => !taken.includes(label))[unlabelled.indexOf(name)]!;
}

/** "a" for 机房A, "zurich" for Zürich, "eu-west" for eu_west. A plain host name stays as it is. */
function latinPartOf(name: string): string {
  const plain = name.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return /^[a-z\d-]+$/.test(plain) ? plain : plain.match(/[a-z\d]+/g)?.join("-") ?? "";
}
