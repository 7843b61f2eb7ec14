// The requests on etcd's v2 keys, carried out on the v3 store. A change reads all nodes that it depends on in
// one linearizable transaction, decides, and writes in a second transaction, on condition that none of these
// nodes has changed. If one has, it starts again. (etcdserver/api/v2store/store.go)

import { assert } from "#core/base/assert.ts";
import { type EtcdError, isEtcdError } from "#core/base/etcd_error.ts";
import {
  type Compare,
  compare,
  deleteRangeRequest,
  type KeyValue,
  putRequest,
  type RangeRequest,
  rangeRequest,
  type RangeResponse,
  type RequestOp,
  txnRequest,
} from "#core/member/kv/requests.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import { V2Error } from "./errors.ts";
import {
  belowPath,
  cleanPath,
  decodeNode,
  encodeEvent,
  encodeNode,
  EVENT_KEY,
  isHiddenBelow,
  nodeKey,
  showNode,
  type StoredNode,
  type V2Action,
  type V2Event,
  type V2Node,
  withIndexes,
} from "./nodes.ts";

/** The part of a member that the store needs. */
export interface V2Member {
  ask(request: ClientRequest): Promise<ClientResponse>;
  /** Reads this member's own state, without waiting. */
  read(request: RangeRequest): RangeResponse | EtcdError;
}

export interface V2Put {
  readonly path: string;
  readonly value: string;
  readonly isDir: boolean;
  /** true: must exist; false: must not exist; null: either. */
  readonly prevExist: boolean | null;
  /** "" for any value. */
  readonly prevValue: string;
  /** 0 for any index. */
  readonly prevIndex: number;
}

export interface V2Delete extends Omit<V2Put, "value" | "prevExist"> {
  readonly isRecursive: boolean;
}

export interface V2KeyAnswer {
  readonly event: V2Event;
  /** The store's index at the time of the answer. */
  readonly index: number;
}

/** Largest depth of a path. Each level needs a comparison, and a transaction may have 128. */
const DEPTH_MAX = 32;
/** Attempts of a change. An attempt fails only when another client's change came in between. */
const ATTEMPTS_MAX = 64;

/**
 * The store's index on this member.
 * @throws V2Error
 */
export function indexOf(member: Pick<V2Member, "read">): number {
  const answer = member.read(rangeRequest({ key: EVENT_KEY, serializable: true, countOnly: true }));
  if (isEtcdError(answer)) throw new V2Error(300, answer.message);
  return answer.revision;
}

export class V2KeyStore {
  readonly #member: V2Member;

  constructor(ground: V2Member) {
    this.#member = ground;
  }

  // --- Reading

  /** @throws V2Error */
  async get(
    path: string,
    options: { readonly isRecursive: boolean; readonly isSorted: boolean; readonly quorum: boolean },
  ): Promise<V2KeyAnswer> {
    const at = cleanPath(path);
    if (options.quorum) await this.#request(rangeRequest({ key: nodeKey(at) }));
    const { node, index } = this.#find(at);
    if (node === null) {
      const ancestors = ancestorsOf(at);
      throw notFound(at, gapsIn(ancestors, ancestors.map((folder) => this.#find(folder).node)), index);
    }
    const shown = node.isDir ? this.#withChildren(node, options) : showNode(node);
    return { event: { action: "get", node: shown }, index };
  }

  #find(path: string): { node: StoredNode | null; index: number } {
    const { kvs, revision } = this.#read(rangeRequest({ key: nodeKey(path), serializable: true }));
    return { node: nodeAt(path, kvs), index: revision };
  }

  #withChildren(
    dir: StoredNode,
    { isRecursive, isSorted }: { readonly isRecursive: boolean; readonly isSorted: boolean },
  ): V2Node {
    const { kvs } = this.#read(rangeRequest({ ...belowPath(dir.path), serializable: true }));
    const below = kvs.map(decodeNode).filter((node) => node !== null)
      .filter(({ path }) => !isHiddenBelow(path, dir.path));
    const childrenOf = Map.groupBy(below, ({ path }) => parentOf(path));
    const show = (node: StoredNode, depth: number): V2Node => {
      const shown = showNode(node);
      if (!node.isDir || (depth > 0 && !isRecursive)) return shown;
      const nodes = (childrenOf.get(node.path) ?? []).map((child) => show(child, depth + 1));
      if (isSorted) nodes.sort((a, b) => a.key! < b.key! ? -1 : 1);
      if (nodes.length === 0) return shown;
      const { modifiedIndex, createdIndex, ...head } = shown;
      return { ...head, nodes, modifiedIndex, createdIndex };
    };
    const shown = show(dir, 0);
    if (dir.path !== "/") return shown;
    // The root was never created, so it has no index.
    const { modifiedIndex: _, createdIndex: __, ...root } = shown;
    return root;
  }

  // --- Changing

  /** @throws V2Error */
  put(put: V2Put): Promise<V2KeyAnswer> {
    const path = cleanPath(put.path);
    return this.#change(path, false, (seen, index) => {
      const { node, missing, blocked } = seen;
      if (path === "/") throw new V2Error(107, "/", index);
      if (blocked !== null) throw new V2Error(104, blocked, index);
      const isCompare = put.prevValue !== "" || put.prevIndex !== 0;
      if (isCompare && put.prevExist !== false) {
        if (node === null) throw notFound(path, seen, index);
        if (node.isDir) throw new V2Error(102, path, index);
        expectMatch(node, put, index);
        return rewrite("compareAndSwap", node, put.value);
      }
      if (put.prevExist === true) {
        if (node === null) throw notFound(path, seen, index);
        if (node.isDir && put.value !== "") throw new V2Error(102, path, index);
        return rewrite("update", node, put.value);
      }
      if (put.prevExist === false && node !== null) throw new V2Error(105, path, index);
      if (node?.isDir === true) throw new V2Error(102, path, index);
      const action: V2Action = put.prevExist === false ? "create" : "set";
      const made: V2Node = put.isDir ? { key: path, dir: true } : { key: path, value: put.value };
      return {
        event: { action, node: made, ...(node === null ? {} : { prevNode: showNode(node) }) },
        ops: [
          ...missing.map((folder) => putNode(folder, null, null)),
          putNode(path, put.isDir ? null : put.value, null),
        ],
      };
    });
  }

  /** @throws V2Error */
  delete({ path: given, isDir, isRecursive, prevValue, prevIndex }: V2Delete): Promise<V2KeyAnswer> {
    const path = cleanPath(given);
    return this.#change(path, true, (seen, index) => {
      const { node, childCount } = seen;
      if (path === "/") throw new V2Error(107, "/", index);
      if (node === null) throw notFound(path, seen, index);
      const isCompare = prevValue !== "" || prevIndex !== 0;
      if (node.isDir) {
        if (isCompare || !(isDir || isRecursive)) throw new V2Error(102, path, index);
        if (childCount > 0 && !isRecursive) throw new V2Error(108, path, index);
      }
      if (isCompare) expectMatch(node, { prevValue, prevIndex }, index);
      const { modifiedIndex: _, ...gone } = showNode(node, false);
      return {
        event: {
          action: isCompare ? "compareAndDelete" : "delete",
          node: gone,
          prevNode: showNode(node),
        },
        ops: [{ key: nodeKey(path) }, ...(node.isDir ? [belowPath(path)] : [])].map(deleteRangeRequest),
      };
    });
  }

  async #change(path: string, countsChildren: boolean, decide: Decide): Promise<V2KeyAnswer> {
    if (path.split("/").length > DEPTH_MAX) {
      throw new V2Error(210, `more than ${DEPTH_MAX} names below each other`);
    }
    const ancestors = ancestorsOf(path);
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const seen = await this.#readNodes(path, ancestors, countsChildren);
      const { event, ops } = decide(seen, seen.index);
      const success = [...ops, putRequest({ key: EVENT_KEY, value: encodeEvent(event) })];
      const done = await this.#request(txnRequest({ compare: seen.compares, success }));
      assert(done.kind === "txn", "expected a txn response");
      if (!done.succeeded) continue;
      const index = done.revision;
      return { event: { ...event, node: withIndexes(event.node, index) }, index };
    }
    throw new V2Error(300, "too many changes of the same keys at once");
  }

  /** The nodes that a decision depends on, with the comparisons that guard them. */
  async #readNodes(path: string, ancestors: readonly string[], countsChildren: boolean): Promise<Seen> {
    const paths = [...ancestors, ...(path === "/" ? [] : [path])];
    const ranges = paths.map((at) => rangeRequest({ key: nodeKey(at) }));
    const below = belowPath(path);
    const newestBelow = rangeRequest({ ...below, limit: 1, sortTarget: "mod", sortOrder: "descend" });
    const read = await this.#request(
      txnRequest({ success: countsChildren ? [...ranges, newestBelow] : ranges }),
    );
    assert(read.kind === "txn", "expected a txn response");
    const answers = read.responses.map((response) => {
      assert(response.kind === "range", "expected a range response");
      return response;
    });
    const nodes = paths.map((at, i) => nodeAt(at, answers[i]!.kvs));
    const compares = paths.map((at, i) => {
      const value = answers[i]!.kvs[0]?.modRevision ?? 0;
      return compare({ key: nodeKey(at), target: { kind: "mod", value } });
    });
    const children = countsChildren ? answers.at(-1)! : null;
    if (children !== null) {
      // No node below may be newer than the ones read. A deletion in between only makes the directory
      // emptier, which does not matter.
      const newest = children.kvs[0]?.modRevision ?? 0;
      compares.push(compare({ ...below, target: { kind: "mod", value: newest + 1 }, result: "less" }));
    }
    return {
      node: path === "/" ? null : nodes.at(-1)!,
      ...gapsIn(ancestors, nodes.slice(0, ancestors.length)),
      childCount: children?.count ?? 0,
      compares,
      index: read.revision,
    };
  }

  // --- The v3 store

  #read(request: RangeRequest): RangeResponse {
    const answer = this.#member.read(request);
    if (isEtcdError(answer)) throw new V2Error(300, answer.message);
    return answer;
  }

  async #request(request: ClientRequest) {
    const response = await this.#member.ask(request);
    if (response.kind === "error") throw new V2Error(300, response.message);
    return response.result;
  }
}

/** Problems with a path's ancestors. */
interface Gaps {
  /** Ancestors that must be created, outermost first. */
  readonly missing: readonly string[];
  /** An ancestor that is a file. */
  readonly blocked: string | null;
}

interface Seen extends Gaps {
  readonly node: StoredNode | null;
  readonly childCount: number;
  readonly compares: readonly Compare[];
  readonly index: number;
}

interface Change {
  /** The node in it lacks the indexes that only the write determines. */
  readonly event: V2Event;
  readonly ops: readonly RequestOp[];
}

/** @throws V2Error when the change is refused. */
type Decide = (seen: Seen, index: number) => Change;

function rewrite(action: V2Action, node: StoredNode, value: string): Change {
  const { path, isDir, createdIndex } = node;
  return {
    event: {
      action,
      node: isDir ? { key: path, dir: true, createdIndex } : { key: path, value, createdIndex },
      prevNode: showNode(node),
    },
    ops: [putNode(path, isDir ? null : value, createdIndex)],
  };
}

/** (v2store/node.go Compare) */
function expectMatch(
  node: StoredNode,
  { prevValue, prevIndex }: { readonly prevValue: string; readonly prevIndex: number },
  index: number,
): void {
  const valueFits = prevValue === "" || prevValue === node.value;
  const indexFits = prevIndex === 0 || prevIndex === node.modifiedIndex;
  if (valueFits && indexFits) return;
  const byValue = `[${prevValue} != ${node.value}]`, byIndex = `[${prevIndex} != ${node.modifiedIndex}]`;
  const why = valueFits ? byIndex : indexFits ? byValue : `${byValue} ${byIndex}`;
  throw new V2Error(101, why, index);
}

function gapsIn(ancestors: readonly string[], nodes: readonly (StoredNode | null)[]): Gaps {
  return {
    missing: ancestors.filter((_, i) => nodes[i] === null),
    blocked: nodes.find((node) => node !== null && !node.isDir)?.path ?? null,
  };
}

/** The error names the outermost place at which the search for the node ended. (internalGet) */
function notFound(path: string, { missing, blocked }: Gaps, index: number): V2Error {
  return blocked !== null ? new V2Error(104, blocked, index) : new V2Error(100, missing[0] ?? path, index);
}

function nodeAt(path: string, kvs: readonly KeyValue[]): StoredNode | null {
  if (path === "/") return { path, isDir: true, value: "", createdIndex: 0, modifiedIndex: 0 };
  return kvs[0] === undefined ? null : decodeNode(kvs[0]);
}

/** From the outermost to the parent, without the root, which always exists. */
function ancestorsOf(path: string): string[] {
  const names = path.split("/").slice(1, -1);
  return names.map((_, i) => "/" + names.slice(0, i + 1).join("/"));
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/")) || "/";
}

/** @param createdIndex null: created by this write. */
function putNode(path: string, value: string | null, createdIndex: number | null): RequestOp {
  return putRequest({ key: nodeKey(path), value: encodeNode(value, createdIndex) });
}
