// The nodes of etcd's v2 store, and how the v3 store holds them. (etcdserver/api/v2store/node_extern.go)
//
// The v2 keys are in the member's KV store under a prefix, written by transactions. So they are in the log
// and in snapshots, equal on all members, and still there after a restart, without a separate store. etcd 3.4
// does the same with --experimental-enable-v2v3. v3_view/ keeps them from v3 clients. The v2 index is the
// revision: it grows with every change and is equal on all members.
//
//   __v2__/n/discovery/T            a directory
//   __v2__/n/discovery/T/8e9e05…    a file
//   __v2__/e                        the last event; its versions are the history for waiting clients

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import type { KeyValue } from "#core/member/kv/requests.ts";
import { V2_PREFIX } from "../v3_view/v2_layout.ts";

const NODE_PREFIX = `${V2_PREFIX}n`;
/** Holds a V2Event as JSON. Every change rewrites it. */
export const EVENT_KEY: Uint8Array = utf8(`${V2_PREFIX}e`);

/** A node in a response. The fields are in etcd's order; missing ones are left out. */
export interface V2Node {
  readonly key?: string;
  readonly value?: string;
  readonly dir?: true;
  readonly nodes?: readonly V2Node[];
  readonly modifiedIndex?: number;
  readonly createdIndex?: number;
}

export type V2Action =
  | "get"
  | "set"
  | "create"
  | "update"
  | "delete"
  | "compareAndSwap"
  | "compareAndDelete";

export interface V2Event {
  readonly action: V2Action;
  readonly node: V2Node;
  readonly prevNode?: V2Node;
}

/** A node without its children. */
export interface StoredNode {
  /** "/" and names between slashes. */
  readonly path: string;
  readonly isDir: boolean;
  /** "" for a directory. */
  readonly value: string;
  readonly createdIndex: number;
  readonly modifiedIndex: number;
}

/** Created by the write that stores the node. Its revision, which is the index, is known only afterwards. */
const CREATED_NOW = 0;

export function nodeKey(path: string): Uint8Array {
  return utf8(NODE_PREFIX + path);
}

/** The range of all keys below a path: "/" sorts directly after "." and before "0". */
export function belowPath(path: string): { readonly key: Uint8Array; readonly rangeEnd: Uint8Array } {
  const folder = path === "/" ? "" : path;
  return { key: nodeKey(`${folder}/`), rangeEnd: nodeKey(`${folder}0`) };
}

/** @param createdIndex null: created by this write. */
export function encodeNode(value: string | null, createdIndex: number | null): Uint8Array {
  return utf8(JSON.stringify([createdIndex ?? CREATED_NOW, ...(value === null ? [] : [value])]));
}

/** Null for a pair that no v2 request has written, because v3 clients of etcd, or of an earlier release, can write here. */
export function decodeNode({ key, value, modRevision }: KeyValue): StoredNode | null {
  const stored = parsed(value);
  const [created, text] = (Array.isArray(stored) ? stored : []) as unknown[];
  if (typeof created !== "number" || (text !== undefined && typeof text !== "string")) return null;
  return {
    path: fromUtf8(key).slice(NODE_PREFIX.length),
    isDir: text === undefined,
    value: text ?? "",
    createdIndex: created === CREATED_NOW ? modRevision : created,
    modifiedIndex: modRevision,
  };
}

/** The value of EVENT_KEY for a change. An index of CREATED_NOW stands for the revision of the write. */
export function encodeEvent(event: V2Event): Uint8Array {
  return utf8(JSON.stringify(event));
}

/** Null as in `decodeNode`. */
export function decodeEvent({ value, modRevision }: KeyValue): V2Event | null {
  const event = parsed(value) as V2Event | null;
  const node = event?.node ?? null;
  if (event === null || node === null || typeof node !== "object") return null;
  // Only the root has no key.
  if (typeof (node.key ?? "/") !== "string") return null;
  return { ...event, node: withIndexes(node, modRevision) };
}

function parsed(value: Uint8Array): unknown {
  try {
    return JSON.parse(fromUtf8(value));
  } catch {
    return null;
  }
}

/** A node as in a response. `withValue` is false for the node of a deletion, which shows only its path. */
export function showNode(
  { path, isDir, value, createdIndex, modifiedIndex }: StoredNode,
  withValue = true,
): V2Node {
  const content: Partial<V2Node> = isDir ? { dir: true } : withValue ? { value } : {};
  return { ...(path === "/" ? {} : { key: path }), ...content, modifiedIndex, createdIndex };
}

/** The node of a change, completed by the index of the write. The fields are in etcd's order. */
export function withIndexes(node: V2Node, index: number): V2Node {
  const { modifiedIndex: _, createdIndex = CREATED_NOW, ...head } = node;
  return { ...head, modifiedIndex: index, createdIndex: createdIndex === CREATED_NOW ? index : createdIndex };
}

/** Names that begin with "_" are hidden: lists and watches from above leave them out. */
export function isHiddenBelow(path: string, folder: string): boolean {
  const below = path.slice(folder === "/" ? 1 : folder.length + 1);
  return below.split("/").some((name) => name.startsWith("_"));
}

/**
 * A path in the store's form: one slash between names, none at the end, "." and ".." resolved. (Go's
 * path.Join)
 */
export function cleanPath(path: string): string {
  const names: string[] = [];
  for (const name of path.split("/")) {
    if (name === "..") names.pop();
    else if (name !== "" && name !== ".") names.push(name);
  }
  return "/" + names.join("/");
}
