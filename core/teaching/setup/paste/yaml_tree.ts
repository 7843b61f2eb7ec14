// Parses YAML into a tree of traced scalars, with aliases and merge keys resolved. The parser is the package yaml.

import { isAlias, isMap, isScalar, isSeq, parseDocument } from "yaml";
import { CannotTell, checkLimit } from "../cannot_tell.ts";
import { decoded, slice, startOf, type Traced, trim, untraced, writtenAs } from "./traced.ts";

export type YamlNode = YamlScalar | YamlMap | { readonly kind: "list"; readonly items: readonly YamlNode[] };

export interface YamlScalar {
  readonly kind: "string" | "number" | "bool" | "null";
  readonly value: unknown;
  readonly text: Traced;
}

export interface YamlMap {
  readonly kind: "map";
  readonly entries: ReadonlyMap<string, { readonly key: Traced; readonly node: YamlNode }>;
}

/** etcd and Compose both read YAML 1.1, in which `yes` is a boolean. */
export function yamlTree(source: Traced): YamlNode {
  checkNesting(source);
  checkLimit("aliases", source.text.match(/[\s[,]\*\w/g)?.length ?? 0, startOf(source));
  const parsed = parseDocument(source.text, { version: "1.1", uniqueKeys: false, prettyErrors: false });
  const [error] = parsed.errors;
  if (error !== undefined) throw new CannotTell("syntax", "YAML", startOf(slice(source, error.pos[0])));
  const anchors = new Map<string, YamlNode>();
  const convert = (node: unknown, depth: number): YamlNode => {
    checkLimit("nesting", depth, startOf(source));
    if (isAlias(node)) {
      const target = anchors.get(node.source);
      if (target !== undefined) return target;
      throw new CannotTell("variable", `*${node.source}`, source.at[node.range![0]]);
    }
    const converted: YamlNode = isSeq(node)
      ? { kind: "list", items: node.items.map((item) => convert(item, depth + 1)) }
      : isMap(node)
      ? mapOf(node.items.map(({ key, value }) => [convert(key, depth + 1), convert(value, depth + 1)]))
      : scalarOf(node, source);
    const anchor = (node as { anchor?: string } | null)?.anchor;
    if (anchor !== undefined) anchors.set(anchor, converted);
    return converted;
  };
  return convert(parsed.contents, 0);
}

/** Refuses deep brackets before a recursive parser meets them. */
export function checkNesting(source: Traced): void {
  let depth = 0;
  for (const { 0: found, index } of source.text.matchAll(/[[({]|[\])}]|(?:[-?] +)+/g)) {
    if (found.length > 1) checkLimit("nesting", found.replaceAll(" ", "").length, source.at[index]);
    else depth = Math.max(0, depth + ("[({".includes(found) ? 1 : -1));
    checkLimit("nesting", depth, source.at[index]);
  }
}

function scalarOf(node: unknown, source: Traced): YamlScalar {
  if (!isScalar(node) || node.value === null) return { kind: "null", value: null, text: untraced("") };
  const { value } = node, written = trim(slice(source, node.range![0], node.range![1]));
  const kind = typeof value === "number" ? "number" : typeof value === "boolean" ? "bool" : "string";
  const body = /^[>|]/.test(written.text) ? slice(written, written.text.indexOf("\n") + 1) : written;
  const text = typeof value === "string" ? decoded(value, body) : written;
  // Go's parser has no numbers in base 60, such as 22:22.
  return {
    kind: kind === "number" && written.text.includes(":") ? "string" : kind,
    value,
    text: writtenAs(text, written),
  };
}

function mapOf(pairs: readonly (readonly [YamlNode, YamlNode])[]): YamlMap {
  const entries = new Map<string, { key: Traced; node: YamlNode }>();
  for (const [key, node] of pairs) {
    if (!("text" in key)) continue;
    if (key.text.text !== "<<") entries.set(key.text.text, { key: key.text, node });
    else {
      for (const merged of node.kind === "list" ? node.items : [node]) {
        if (merged.kind !== "map") continue;
        for (const [name, entry] of merged.entries) if (!entries.has(name)) entries.set(name, entry);
      }
    }
  }
  return { kind: "map", entries };
}

export function childOf(node: YamlNode | undefined, key: string): YamlNode | undefined {
  return node?.kind === "map" ? node.entries.get(key)?.node : undefined;
}

/** A scalar, or the scalars of a list. */
export function scalarsOf(node: YamlNode | undefined): Traced[] {
  const items = node?.kind === "list" ? node.items : node === undefined ? [] : [node];
  return items.flatMap((item) => "text" in item && item.kind !== "null" ? [item.text] : []);
}
