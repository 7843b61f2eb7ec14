// The questions that are asked about one member. The console, scenarios and the member's menu all take them
// from here.

import type { MemberId } from "../../base/ids.ts";
import type { Question } from "./question.ts";

/** Those that the page offers at each member. */
export const OFFERED_QUESTIONS = ["lead", "stop"] as const;
export const MEMBER_QUESTIONS = [...OFFERED_QUESTIONS, "read"] as const;
export type MemberQuestion = typeof MEMBER_QUESTIONS[number];

/** "read" is about a serializable read. */
export function questionAbout(kind: MemberQuestion, member: MemberId): Question {
  return kind === "read" ? { kind, member, serializable: true } : { kind, member };
}
