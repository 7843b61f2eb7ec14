// Replays a recording of record.ts as the live view would read it.

import { gunzipSync } from "node:zlib";
import { AccountBuilder } from "#core/cluster/account/account.ts";
import { ClientObserver } from "#core/cluster/clients/client_observer.ts";

const LOOK_MS = 250;

export const RECORDINGS = JSON.parse(
  gunzipSync(Deno.readFileSync(new URL("recordings.json.gz", import.meta.url))).toString(),
);

/** @returns each fact with its time, the boxes at each time, and the lines of the account. Members go by name. */
export function replay({ lines, times }) {
  const nameOf = new Map(lines.flatMap(([, name, line]) => line ? [[line.glance.id, name]] : []));
  const observer = new ClientObserver(), names = [...nameOf.values()], left = [...lines];
  const account = new AccountBuilder({ size: 3, profile: "etcd", rules: "etcd", seed: 0 });
  const facts = [], pictures = [];
  for (let nowMs = 0; nowMs <= times.endMs; nowMs += LOOK_MS) {
    while (left[0]?.[0] <= nowMs) {
      const [atMs, name, line] = left.shift();
      const { leader } = line?.glance ?? {};
      if (line === null) observer.close(name);
      else {
        observer.take({
          ...line,
          glance: { ...line.glance, id: name, leader: leader && nameOf.get(leader) },
        }, atMs);
      }
    }
    const seen = observer.look(names, nowMs);
    pictures.push({ atMs: nowMs, boxes: seen.boxes });
    for (const clients of seen.facts) {
      facts.push({ ...clients, atMs: nowMs });
      const event = { kind: "operator", verb: "clients", names: [], clients };
      account.take({ number: facts.length, atMs: nowMs, member: null, event });
    }
  }
  return { facts, pictures, lines: account.account.sections.flatMap(({ lines }) => lines) };
}
