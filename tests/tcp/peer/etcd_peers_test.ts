import assert from "node:assert/strict";
import { memberIdOf } from "#core/base/ids.ts";
import { EtcdPeers } from "#workers/deno/peer/etcd_peers.ts";
import { type EtcdVersions, readEtcdPeers, writeEtcdPeers } from "#workers/deno/peer/etcd_peers_file.ts";

const [B, C] = [memberIdOf(2), memberIdOf(3)];
const skippedAt = (index: number) => [{ kind: "skipped", index, why: "" } as const];

function started(stored: EtcdVersions | null, peers = [B, C]) {
  const saved: EtcdVersions[] = [];
  const save = (versions: EtcdVersions) => saved.push(new Map(versions)) > 0;
  return { saved, etcdPeers: new EtcdPeers({ stored, lastStoredIndex: 10, peers: () => peers, save }) };
}

Deno.test("what a peer has said holds after a restart, until it says otherwise or is removed", () => {
  const first = started(null);
  first.etcdPeers.onAnswer(B, { kind: "etcd", version: "3.4.23" });
  first.etcdPeers.onAnswer(B, { kind: "etcd", version: "3.4.23" });
  const [stored, ...needless] = first.saved, { etcdPeers } = started(stored);
  const facts = () => [etcdPeers.hasAny, etcdPeers.hasEtcd34];

  assert.deepEqual([facts(), needless], [[true, true], []]);
  etcdPeers.onAnswer(B, { kind: "etcd", version: "3.5.16" });
  assert.deepEqual(facts(), [true, false]);
  etcdPeers.onAnswer(B, { kind: "flotilla" });
  assert.deepEqual(facts(), [false, false]);
  assert.equal(started(stored, [C]).etcdPeers.hasAny, false);
});

Deno.test("a skipped entry counts only in the stored log of a data directory without the file", () => {
  const hasEtcdAfter = (stored: EtcdVersions | null, index: number) => {
    const { etcdPeers } = started(stored);
    etcdPeers.onAnswer(B, { kind: "flotilla" });
    etcdPeers.onOutputs(skippedAt(index));
    // A guess is no reason to log a plain password.
    assert.deepEqual([etcdPeers.isEtcd(B), etcdPeers.hasEtcd34], [false, false]);
    return etcdPeers.hasAny;
  };

  assert.deepEqual(
    [hasEtcdAfter(null, 10), hasEtcdAfter(null, 11), hasEtcdAfter(new Map(), 10)],
    [true, false, false],
  );
});

Deno.test("the file of etcd peers is read as it was written, and refused if it is damaged or newer", () => {
  const dataDir = Deno.makeTempDirSync(), versions = new Map([[B, "3.4.23"], [C, null]]);
  try {
    assert.match(writeEtcdPeers(dataDir, versions)!, /cannot write/);
    Deno.mkdirSync(`${dataDir}/member`);
    assert.equal(readEtcdPeers(dataDir).versions, null);
    assert.equal(writeEtcdPeers(dataDir, versions), null);
    assert.deepEqual(readEtcdPeers(dataDir).versions, versions);

    for (
      const text of ["", "null", '{"format":2,"peers":{}}', '{"format":1}', '{"format":1,"peers":{"x":null}}']
    ) {
      Deno.writeTextFileSync(`${dataDir}/member/etcd_peers.json`, text);
      assert.match(readEtcdPeers(dataDir).message, /damaged or from a newer Flotilla/, text);
    }
  } finally {
    Deno.removeSync(dataDir, { recursive: true });
  }
});
