// What the site's search knows of the incidents.

import { plainText } from "#core/teaching/lessons/course/lesson_prose.ts";
import { type ExtraSearch, type SearchDocument, textIn } from "#web/palette/documents.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { IncidentCase } from "../core/case.ts";

export function incidentSearch(cases: readonly IncidentCase[]): ExtraSearch {
  return {
    errorMessages: ERROR_MESSAGES,
    documents: (language) =>
      cases.map(({ slug, text: { [language]: text } }): SearchDocument => ({
        kind: "incident",
        id: slug,
        title: text.title,
        keywords: slug,
        body: textIn(text),
        note: plainText(text.learnt),
        address: hashOf("incidents", undefined, [slug]),
      })),
  };
}

const ERROR_MESSAGES = {
  "incident quota-full": ["database space exceeded", "nospace"],
  "incident disk-full": ["no space left on device"],
  "incident one-endpoint": ["connection refused"],
  "incident slow-disk": [
    "took too long",
    "slow fdatasync",
    "failed to send out heartbeat on time",
    "leader changed",
    "likely overloaded",
  ],
  "incident no-majority": ["etcdserver: no leader", "request timed out", "context deadline exceeded"],
  "incident broken-switch": ["etcdserver: no leader", "request timed out"],
  "incident removed-member": ["permanently removed from the cluster"],
  "incident wiped-disk": ["has already been bootstrapped", "was the raft log corrupted, truncated, or lost"],
  "incident new-cluster": ["cluster id mismatch"],
  "incident wrong-url": ["error validating peerurls", "member count is unequal"],
  "incident corrupt-member": ["corrupt cluster", "alarm:corrupt"],
  "incident power-loss": ["failed to find database snapshot file", "snapshot file doesn't exist"],
  "incident expired-certificates": ["certificate has expired", "bad certificate"],
  "incident out-of-memory": ["out of memory", "cannot allocate memory"],
  "incident silent-watchers": ["required revision is a future revision"],
};
