// A fixture: the view of a follower, as it is sent to live views.

import type { MemberId } from "#core/base/ids.ts";
import type { MemberView } from "#core/member/view/view.ts";

const ids = ["0000000000000001", "00000000000000b2", "00000000000000c3"] as MemberId[];
export const [SELF, PEER, THIRD] = ids as [MemberId, MemberId, MemberId];

export const WATCHED_VIEW = {
  id: SELF,
  name: "infra1",
  role: "follower",
  term: 2,
  leader: PEER,
  votes: [{ voter: PEER, granted: true }],
  progress: [{ peer: PEER, heardTicksAgo: 3 }],
  log: Array.from(
    { length: 100 },
    (_, i) => ({ index: i + 1, term: 2, kind: "normal", label: "x", safety: "applied" }),
  ),
  timer: {},
} as unknown as MemberView;
