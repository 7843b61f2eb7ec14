// Extracts from a frame the facts that the stage shows.

import type { MemberId } from "#core/base/ids.ts";
import { type ClientRows, isTroubled, summaryOf } from "#core/cluster/clients/client_rows.ts";
import type { ClusterFrame, Flight } from "#core/cluster/frame/frame.ts";
import { drawnRole, isRemoved } from "#core/cluster/frame/reading.ts";
import { SHOWN_KEY } from "#core/member/view/view.ts";
import { fitLabel } from "#web/kit/geometry/text_fit.ts";
import type { Strings } from "#web/text/en.ts";
import type { OwnRequest } from "./client_boxes.ts";
import type { StageLink } from "#web/watch/drawings/geometry/stage_links.ts";
import { messageFacts } from "./message_labels.ts";
import { shownCopy, type WriteProgress } from "#web/watch/model/write_progress.ts";
import { faultSigns } from "#web/watch/drawings/words/fault_signs.ts";
import { isAboutToTimeOut, notesOf, roleOf, voteOf } from "#web/watch/drawings/words/member_facts.ts";
import type { Ground, MemberFacts, RequestFacts, StageFacts } from "#web/watch/drawings/words/word.ts";
import { fitCommand } from "#web/watch/drawings/geometry/disc_parts.ts";

/** What the page shows besides the frame. */
export interface Shown extends Pick<Ground, "form"> {
  readonly text: Strings;
  /** Null among sites. */
  readonly links: readonly StageLink[] | null;
  /** The messages that get labels. */
  readonly flights: readonly Flight[];
  readonly requests: readonly OwnRequest[];
  /** Null if the discs have no copies. */
  readonly write: WriteProgress | null;
  readonly clients?: ReadonlyMap<MemberId, ClientRows>;
}

export function stageFacts(frame: ClusterFrame, shown: Shown): StageFacts {
  const { text, form, write } = shown;
  const signs = faultSigns(frame, shown.links?.filter(({ wall }) => wall !== null) ?? null, text.stage);
  const members = frame.members.map((member, index): MemberFacts => {
    const faults = signs.members[index]!;
    const value = form === "strip" || drawnRole(member) === "stopped"
      ? null
      : member.view?.shownValue ?? null;
    const timerNotes = isAboutToTimeOut(member) ? [text.stage.notes.nearlyOut] : [];
    return {
      name: member.name,
      ...roleOf(frame, member, text),
      isRemoved: isRemoved(frame, member.id),
      faults,
      faultCount: text.stage.faults.count(faults.length),
      vote: voteOf(frame, member, text.stage),
      notes: form === "strip" ? [] : [...notesOf(frame, member, text.stage), ...timerNotes],
      value: value === null ? null : { whole: value, wordings: valueWordings(value, text) },
      copy: write !== null && shownCopy(write, index) !== null ? write.label : null,
      clients: boxFacts(shown.clients?.get(member.id)),
    };
  });
  return {
    members,
    links: signs.links,
    requests: shown.requests.flatMap((request) => requestFacts(request, frame, text)),
    messages: form === "strip" ? [] : messageFacts(frame, shown),
  };
}

function boxFacts(clients: ClientRows | undefined): MemberFacts["clients"] {
  if (clients === undefined) return undefined;
  const { shown, moreCount } = summaryOf(clients.rows);
  return { rowCount: shown.length + Math.min(moreCount, 1), isTroubled: shown.some(isTroubled) };
}

function valueWordings(value: string, { watch }: Strings): string[] {
  const sentences = [6, 3].map((length) => watch.value(SHOWN_KEY, fitLabel(value, length)));
  return [...new Set(sentences), fitLabel(value, 3)];
}

function requestFacts(request: OwnRequest, { members }: ClusterFrame, text: Strings): RequestFacts[] {
  const { what, outcome, found, isStale = false } = request;
  const member = members.findIndex(({ id }) => id === request.member);
  if (member < 0) return [];
  const words = text.watch.request;
  const lengths = (one: string) => [fitLabel(one, 26), fitLabel(one, 12)];
  const answer = found === undefined ? words[outcome] : `→ ${found ?? words.none}`;
  const staleAnswers = [16, 5].map((length) => text.stage.staleRead(fitLabel(found ?? "", length)));
  const kinds = request.isSerializable ? [`serializable ${fitCommand(what, 16)}`] : [];
  return [{
    member,
    what: [...kinds, fitCommand(what, 26), fitCommand(what, 15)],
    answer: isStale ? staleAnswers : lengths(answer),
    outcome,
    isStale,
  }];
}
