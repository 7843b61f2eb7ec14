// Joins take turns: each waits until the one before it is a voter, or removes it if it was abandoned.

import { setTimeout as pause } from "node:timers/promises";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { shortId } from "#core/base/ids.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { idToUint64 } from "#core/member/wire/integers.ts";
import { TELL } from "#core/etcd/story_sentences.ts";
import { isClusterError } from "../client/api_client.ts";
import type { ClusterAdmin } from "../client/cluster_admin.ts";
import { whileWaiting } from "../process/notices.ts";
import type { Join } from "./join.ts";
import { unmark } from "./leases.ts";
import { programAt } from "./survey.ts";

const CHECK_MS = 100;
/** By what is at the learner's peer port. A running join leaves it closed only for a moment. */
const ABANDONED_AFTER_MS = { nothing: 3_000, unknown: 10_000, etcd: Infinity, flotilla: Infinity };

/** @throws ClusterError */
export function awaitTurn(admin: ClusterAdmin, learner: MemberInfo, { tell, signal }: Join): Promise<void> {
  const where = learner.peerUrls.join();
  const wait = async () => {
    for (let seenAtMs = performance.now(); !signal.aborted; await pause(CHECK_MS)) {
      const program = await programAt(learner.peerUrls);
      if (!(await admin.list()).some(({ id, isLearner }) => id === learner.id && isLearner)) return;
      if (program === "flotilla") seenAtMs = performance.now();
      if (performance.now() - seenAtMs < ABANDONED_AFTER_MS[program]) continue;
      tell(TELL.abandoned(where, learner.name || shortId(learner.id)));
      return await admin.remove(idToUint64(learner.id)).then(
        () => unmark(admin.client, learner.peerUrls),
        (error) => {
          // Another waiting join was faster.
          if (!isClusterError(error, ETCD_ERRORS.memberNotFound)) throw error;
        },
      );
    }
  };
  tell(TELL.isNext(where));
  return whileWaiting(wait(), () => tell(TELL.awaitsJoin(where)));
}
