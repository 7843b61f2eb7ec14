// The clients of a storm that watch. At each member, one follows all keys and resumes where it left off, and one
// starts again and again after the newest revision, which a lagging member has yet to reach. Others move between
// members, and start in the past.

import { setTimeout as sleep } from "node:timers/promises";
import type { Prng } from "#core/base/prng.ts";
import { Event_EventType } from "#core/member/wire/gen/kv_pb.ts";
import { Watch as WatchService, type WatchResponse } from "#core/member/wire/gen/rpc_pb.ts";
import { kvOf, spanToWire } from "./kv_calls.ts";
import { KEYS, spanOf, type Watch, WATCHED, type WatchReply } from "./record.ts";
import type { Session } from "./session.ts";

const PROGRESS_REQUEST_MS = 100;
const RETRY_MS = 50;

export async function runWatchers(session: Session, prng: Prng): Promise<void> {
  await Promise.all([
    ...session.members.flatMap((member) => [followAll(session, member), startAhead(session, member)]),
    ...[prng.fork(), prng.fork()].map((own) => roam(session, own)),
  ]);
}

async function followAll(session: Session, member: number): Promise<void> {
  for (let start = session.watched + 1; session.isWatching; await sleep(RETRY_MS)) {
    await follow(
      session,
      { member, span: WATCHED, start, replies: [] },
      {
        forMs: 5_000,
        onReply({ events, compacted }) {
          for (const { kv } of events) if (kv.mod === session.watched + 1) session.watched += 1;
          start = compacted === undefined ? (events.at(-1)?.kv.mod ?? start - 1) + 1 : session.watched + 1;
        },
      },
    );
  }
}

async function startAhead(session: Session, member: number): Promise<void> {
  for (; session.isWatching; await sleep(RETRY_MS * session.options.stretch)) {
    const watch = { member, span: spanOf(KEYS[0]!), start: session.newest + 1, replies: [] };
    await follow(session, watch, { forMs: 1.5 * PROGRESS_REQUEST_MS, onReply() {} });
  }
}

async function roam(session: Session, prng: Prng): Promise<void> {
  for (; session.isWatching; await sleep(RETRY_MS * session.options.stretch)) {
    const span = prng.pick([
      spanOf(prng.pick(KEYS)),
      { key: KEYS[1]!, end: KEYS[4]! },
      spanOf("k-never-written"),
    ]);
    const start = Math.max(session.record.base, session.newest - prng.below(400)) + 1;
    const watch = { member: prng.pick(session.members), span, start, replies: [] };
    await follow(session, watch, { forMs: prng.between(100, 700), onReply() {} });
  }
}

/** Records a watch's replies until its time is over or its stream ends. */
async function follow(
  session: Session,
  watch: Watch,
  { forMs, onReply }: { readonly forMs: number; onReply(reply: WatchReply): void },
): Promise<void> {
  // Older releases of etcd report progress ahead of a watch's events.
  const asksProgress = watch.member >= session.options.etcdCount;
  watch.isAtEtcd = !asksProgress;
  const stream = session.client(watch.member).stream(WatchService.method.watch, (response) => {
    if (response.created && !response.canceled) return;
    const reply = replyOf(response);
    watch.replies.push(reply);
    onReply(reply);
    if (response.canceled) stream.cancel();
  });
  const value = {
    ...spanToWire(watch.span),
    startRevision: BigInt(watch.start),
    prevKv: true,
    progressNotify: asksProgress,
  };
  stream.send({ requestUnion: { case: "createRequest", value } });
  const endMs = performance.now() + forMs;
  const timer = setInterval(() => {
    if (!session.isWatching || performance.now() > endMs) stream.cancel();
    else if (asksProgress) stream.send({ requestUnion: { case: "progressRequest", value: {} } });
  }, PROGRESS_REQUEST_MS);
  await stream.ended;
  clearInterval(timer);
  if (watch.replies.length > 0) session.record.watches.push(watch);
}

function replyOf({ header, events, canceled, compactRevision }: WatchResponse): WatchReply {
  return {
    atMs: performance.now(),
    revision: Number(header!.revision),
    events: events.map(({ type, kv, prevKv }) => ({
      isDelete: type === Event_EventType.DELETE,
      kv: kvOf(kv!),
      previous: prevKv ? kvOf(prevKv) : null,
    })),
    ...(canceled && { compacted: Number(compactRevision) }),
  };
}
