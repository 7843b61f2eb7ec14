// Chooses the words of the stage, and places each where it covers nothing.
//
// Persistent words are placed before transient ones, so that the latter never move them. A word that does not fit
// is shortened, then displaces less important ones (`RANKS`), and otherwise is omitted.

import { Board } from "./board.ts";
import { clientCaption, clientWord, linkWord, quorumWord, roundTrips, siteTitles } from "./ground_words.ts";
import { MemberWords } from "./member_words.ts";
import { placeNames } from "./names.ts";
import type { Ground, MeasureText, StageFacts, Word } from "./word.ts";

/** With more members, a box of clients is only a count. */
const LISTING_MEMBERS_MAX = 5;
/** In pixels: a box under a member's name, less the notes that it displaces, and the least height of a ring. */
const CLIENTS_HEIGHT = 72;
const RING_HEIGHT_MIN = 300;

export function placeWords(facts: StageFacts, ground: Ground, measure: MeasureText): readonly Word[] {
  const { links = [], requests = [], clients = [], messages = [], quorum } = facts;
  const board = new Board(ground);

  for (const title of siteTitles(ground, measure)) board.place(title);
  const hasRoomForRole = placeNames(board, facts.members, measure);
  const members = facts.members.map((member, index) => ({
    member,
    words: new MemberWords(board, { index, hasRoomForRole }, measure),
  }));

  for (const { member, words } of members) if (member.faults?.length) board.place(words.faults(member));
  for (const link of links) if (!link.wall) board.place(linkWord(link, ground, measure));

  const placeRoles = (standing: string) =>
    members.filter(({ member }) => member.standing === standing)
      .map(({ member, words }) => board.place(words.role(member)));
  for (const { member, words } of members) if (member.value) board.place(words.value(member.value));
  const unusualRoles = placeRoles("leader");
  // In a site, a role and a vote compete for one line, and the disc's badge shows the role too.
  if (!ground.sites) unusualRoles.push(...placeRoles("other"));
  for (const { member, words } of members) if (member.vote) board.place(words.vote(member.vote));
  if (ground.sites) unusualRoles.push(...placeRoles("other"));

  const withClients = members.filter(({ member }) => member.clients !== undefined)
    .sort((a, b) => Number(b.member.clients!.isTroubled) - Number(a.member.clients!.isTroubled));
  for (const { member, words } of withClients) {
    const rowCount = listsClients(ground, members.length) ? member.clients!.rowCount : 0;
    words.clients(rowCount).some((wish) => board.place(wish));
  }

  for (const trip of roundTrips(ground, measure)) board.place(trip);
  for (const link of links) if (link.wall) board.place(linkWord(link, ground, measure));
  if (quorum) board.place(quorumWord(quorum, ground, measure));

  // "follower" adds little. It is shown for all followers or for none, and never instead of another role.
  const withoutFollowers = board.words;
  if (unusualRoles.includes(null) || placeRoles("follower").includes(null)) board.words = withoutFollowers;
  for (const { member, words } of members) {
    member.notes?.every((note, at) => board.place(words.note(note, at)) !== null);
  }

  for (const { member, words } of members) if (member.copy) board.place(words.copy(member.copy));
  for (const request of requests) board.place(members[request.member]!.words.request(request));
  for (const [at, client] of clients.entries()) {
    const box = board.place(clientWord(client, at, ground));
    if (box !== null) board.place(clientCaption(client, box, measure));
  }
  for (const message of messages) {
    members[message.sender]!.words.message(message).some((wish) => board.place(wish) !== null);
  }
  return board.words;
}

/** The height that a ring leaves free below it, for the boxes of its lower members' clients. */
export function roomForClients(box: Pick<Ground, "form" | "height">, memberCount: number): number {
  const hasRoom = memberCount > 1 && box.height - CLIENTS_HEIGHT >= RING_HEIGHT_MIN;
  return hasRoom && listsClients(box, memberCount) ? CLIENTS_HEIGHT : 0;
}

function listsClients({ form }: Pick<Ground, "form">, memberCount: number): boolean {
  return memberCount <= LISTING_MEMBERS_MAX && (form === "large" || form === "tablet");
}
