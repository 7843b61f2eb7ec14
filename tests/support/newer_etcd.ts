// The programs of etcd 3.5, which .ci/newer-etcd fetches. Where they are missing, their tests are skipped
// with a message.

import assert from "node:assert/strict";
import { install, reportSkipped } from "./skipped.ts";

const HOME = Deno.env.get("XDG_CACHE_HOME") ?? `${Deno.env.get("HOME")}/.cache`;
const FOLDER = `${HOME}/flotilla/etcd-3.5/usr/bin`;

/** The path of etcd, etcdctl or etcdutl of 3.5. */
export function newer(program: "etcd" | "etcdctl" | "etcdutl"): string {
  return `${FOLDER}/${program}`;
}

/** A test that needs etcd 3.5. */
export function newerEtcdTest(name: string, run: () => Promise<void>): void {
  const isHere = isFile(newer("etcd"));
  if (!isHere) reportSkipped(name, install("etcd 3.5"));
  Deno.test({ name, ignore: !isHere, fn: run });
}

/** The output of a program, which must succeed. */
export async function outputOf(program: string, ...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await new Deno.Command(program, { args: [...args], stdin: "null" })
    .output();
  const text = new TextDecoder().decode(stdout);
  assert.equal(code, 0, `${program} ${args.join(" ")}: ${text}${new TextDecoder().decode(stderr)}`);
  return text;
}

function isFile(path: string): boolean {
  try {
    return Deno.statSync(path).isFile;
  } catch {
    return false;
  }
}
