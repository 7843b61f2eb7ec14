// Puts a volume behind Deno's file functions, so that the server's own disk code runs on it unchanged.

import assert from "node:assert/strict";
import { basename, dirname } from "node:path/posix";
import { stubGlobals } from "#tests/support/stub_globals.ts";
import { VolumeDirectory, VolumeFile, type VolumeNode } from "./volume.ts";

/** Called before each operation that changes or syncs something. It fails the operation by throwing. */
export type BeforeOperation = (description: string) => void;

/** Longer writes are accepted only in part, as write(2) may do. */
const WRITE_BYTES_MAX = 400_000;

/** Use with `using`. */
export function mount(root: VolumeDirectory, before: BeforeOperation = () => {}): Disposable {
  const find = (path: string): VolumeNode => {
    let node: VolumeNode | undefined = root;
    for (const name of path.split("/")) {
      if (name !== "") node = (node as VolumeDirectory).entries.get(name);
      if (node === undefined) throw new Deno.errors.NotFound(path);
    }
    return node;
  };
  const parentOf = (path: string) => find(dirname(path)) as VolumeDirectory;
  const create = (path: string, node: VolumeNode): void => {
    if (parentOf(path).entries.has(basename(path))) return;
    before(`create ${path}`);
    parentOf(path).change({ [basename(path)]: node });
  };
  const calls = {
    open(path: string, options: Deno.OpenOptions = {}) {
      if (options.create) create(path, new VolumeFile());
      const handle = handleOf(find(path), (operation) => before(`${operation} ${path}`));
      if (options.truncate) handle.truncate(0);
      return { ...bothForms(handle), close: () => {}, [Symbol.dispose]: () => {} };
    },
    mkdir(path: string): void {
      if (dirname(path) !== "/") calls.mkdir(dirname(path));
      create(path, new VolumeDirectory());
    },
    rename(from: string, to: string): void {
      assert.equal(dirname(from), dirname(to), "only renames within a directory are modelled");
      const node = find(from);
      before(`rename ${from}`);
      parentOf(from).change({ [basename(from)]: null, [basename(to)]: node });
    },
    remove(path: string): void {
      find(path);
      before(`remove ${path}`);
      parentOf(path).change({ [basename(path)]: null });
    },
    truncate: (path: string, sizeBytes: number) =>
      handleOf(find(path), (operation) => before(`${operation} ${path}`)).truncate(sizeBytes),
    stat: (path: string) => statOf(find(path)),
    lstat: (path: string) => statOf(find(path)),
    readDir: (path: string) =>
      Array.from((find(path) as VolumeDirectory).entries, ([name, node]) => ({ name, ...statOf(node) })),
  };
  const { errors, build, SeekMode } = Deno;
  // Syncs take no time, so `SyncPolicy` decides the same on every machine.
  return stubGlobals({
    performance: { now: () => 0 },
    Deno: { errors, build, SeekMode, ...bothForms(calls) },
  });
}

function handleOf(node: VolumeNode, before: BeforeOperation) {
  const file = node as VolumeFile;
  let at = 0;
  const sync = (): void => {
    before("sync");
    node.sync();
  };
  return {
    sync,
    syncData: sync,
    tryLock: () => true,
    stat: () => statOf(node),
    seek: (offset: number, mode: Deno.SeekMode) =>
      at = offset + (mode === Deno.SeekMode.End ? file.bytes.length : 0),
    read(into: Uint8Array): number | null {
      const bytes = file.bytes.subarray(at, at + into.length);
      into.set(bytes);
      at += bytes.length;
      return bytes.length || null;
    },
    write(whole: Uint8Array): number {
      const bytes = whole.subarray(0, WRITE_BYTES_MAX);
      try {
        before("write");
      } catch (error) {
        // A disk that fills up takes the bytes that still fit.
        if ((error as { code?: string }).code === "ENOSPC") {
          const fitting = bytes.subarray(0, bytes.length >> 1);
          file.write(at, fitting);
          at += fitting.length;
        }
        throw error;
      }
      file.write(at, bytes);
      at += bytes.length;
      return bytes.length;
    },
    truncate(sizeBytes: number): void {
      before("truncate");
      file.truncate(sizeBytes);
    },
  };
}

function statOf(node: VolumeNode) {
  return {
    isDirectory: node instanceof VolumeDirectory,
    size: node instanceof VolumeFile ? node.bytes.length : 0,
  };
}

/** Makes `name` and `nameSync` of each call. The first takes effect a little later, so a missing await shows. */
function bothForms(calls: Readonly<Record<string, (...args: never[]) => unknown>>): Record<string, unknown> {
  const forms: Record<string, unknown> = {};
  for (const [name, call] of Object.entries(calls)) {
    forms[`${name}Sync`] = call;
    forms[name] = async (...args: never[]) => {
      for (let turn = 0; turn < 30; turn++) await null;
      return call(...args);
    };
  }
  return forms;
}
