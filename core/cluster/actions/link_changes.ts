// Computes how an action changes the links between members, for clusters that keep the links as a list.

import type { MemberId } from "../../base/ids.ts";
import type { OperatorAction } from "./actions.ts";
import {
  HEALTHY_LINK,
  isCut,
  isHealthyLink,
  type LinkCut,
  type LinkFault,
  type LinkSettings,
  qualityOf,
} from "../network/links.ts";

export interface ClusterLinks {
  readonly cuts: readonly LinkCut[];
  readonly troubles: readonly LinkFault[];
}

export const HEALTHY_LINKS: ClusterLinks = { cuts: [], troubles: [] };

const LINK_KINDS = [
  "cut",
  "mend",
  "cutBoth",
  "mendBoth",
  "partition",
  "heal",
  "link",
  "slowNetwork",
] as const;
export type LinkAction = Extract<OperatorAction, { readonly kind: typeof LINK_KINDS[number] }>;

export function isLinkAction(action: { readonly kind: string }): action is LinkAction {
  return (LINK_KINDS as readonly string[]).includes(action.kind);
}

/**
 * The links after an action.
 * @param members all members. A partition also separates the members that it does not name.
 * @param base the settings of a link without faults.
 */
export function linksAfter(
  links: ClusterLinks,
  action: LinkAction,
  { members, base }: { readonly members: readonly MemberId[]; readonly base: LinkSettings },
): ClusterLinks {
  switch (action.kind) {
    case "cut":
      return { ...links, cuts: withCuts(links.cuts, [{ from: action.from, to: action.to }]) };
    case "mend":
      return { ...links, cuts: without(links.cuts, action.from, action.to) };
    case "cutBoth":
      return { ...links, cuts: withCuts(links.cuts, bothWays(action)) };
    case "mendBoth":
      return { ...links, cuts: without(without(links.cuts, action.a, action.b), action.b, action.a) };
    case "partition": {
      const { groups } = action;
      const apart = members.flatMap((from) =>
        members.flatMap((to): LinkCut[] => {
          const together = groups.some((group) => group.includes(from) && group.includes(to));
          return from === to || together ? [] : [{ from, to }];
        })
      );
      return { ...links, cuts: withCuts(links.cuts, apart) };
    }
    case "heal":
      return HEALTHY_LINKS;
    case "link":
      return withFault(links, { ...action, ...qualityOf(action.settings, base) });
    case "slowNetwork": {
      const { member: from, delayMs } = action;
      return members.filter((to) => to !== from).reduce((after, to) => {
        const before = after.troubles.find((fault) => fault.from === from && fault.to === to);
        return withFault(after, { ...HEALTHY_LINK, ...before, from, to, delayMs });
      }, links);
    }
  }
}

function withFault(
  links: ClusterLinks,
  { from, to, delayMs, lossPerMille, duplicatePerMille }: LinkFault,
) {
  const others = links.troubles.filter((fault) => fault.from !== from || fault.to !== to);
  const fault = { from, to, delayMs, lossPerMille, duplicatePerMille };
  return { ...links, troubles: isHealthyLink(fault) ? others : [...others, fault] };
}

function bothWays({ a, b }: { readonly a: MemberId; readonly b: MemberId }): readonly LinkCut[] {
  return [{ from: a, to: b }, { from: b, to: a }];
}

function withCuts(cuts: readonly LinkCut[], more: readonly LinkCut[]): readonly LinkCut[] {
  return [...cuts, ...more.filter(({ from, to }) => !isCut(cuts, from, to))];
}

function without(cuts: readonly LinkCut[], from: MemberId, to: MemberId): readonly LinkCut[] {
  return cuts.filter((cut) => cut.from !== from || cut.to !== to);
}
