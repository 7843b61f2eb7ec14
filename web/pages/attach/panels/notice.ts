// The result of a request as the sentence that the page shows.

import type { AttachStrings } from "../en.ts";
import { hostOf } from "../connection/endpoints.ts";
import type { NoResponse, Refused } from "../connection/gateway.ts";
import { needsLogin } from "../connection/login.ts";

/** @param endpoint the endpoint that received the request; null when none was available. */
export function failureSentence(
  asked: Refused | NoResponse,
  at: {
    readonly name: string;
    readonly endpoint: string | null;
    readonly text: AttachStrings;
    readonly origin: string;
  },
): string {
  if (asked.kind === "refused") {
    const message = at.text.refused(at.name, asked.message);
    return needsLogin(asked) ? `${message}${at.text.sayWho}` : message;
  }
  return at.text.silence(asked.why, at.endpoint === null ? at.name : hostOf(at.endpoint), at.origin);
}
