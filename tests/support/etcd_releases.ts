// Runs a test against each etcd release from 3.4 to 3.7, and skips those that are not installed.
// FLOTILLA_ETCD_3_6 and FLOTILLA_ETCD_3_7 give the paths of those two binaries.

import { existsSync } from "node:fs";
import { newer } from "./newer_etcd.ts";
import { has } from "./programs.ts";
import { install, reportSkipped } from "./skipped.ts";

export interface EtcdRelease {
  readonly release: string;
  readonly program: string;
  /** Flags that make a Flotilla member behave like this release. */
  readonly ourFlags: readonly string[];
}

/** Registers one test per release. RELEASE in `name` is replaced with the version number. */
export function releaseTests(
  name: string,
  run: (etcd: EtcdRelease) => Promise<void>,
  releases = ["3.4", "3.5", "3.6", "3.7"],
): void {
  for (const release of releases) {
    const program = has("etcdctl") ? programOf(release) : null;
    const named = name.replace("RELEASE", release);
    if (program === null) reportSkipped(named, remedyFor(release));
    const ourFlags = ["--etcd-release", release];
    Deno.test({
      name: named,
      ignore: program === null,
      fn: () => run({ release, program: program!, ourFlags }),
    });
  }
}

function variableOf(release: string): string {
  return `FLOTILLA_ETCD_${release.replace(".", "_")}`;
}

function remedyFor(release: string): string {
  if (!has("etcdctl")) return install("etcdctl");
  if (release === "3.4" || release === "3.5") return install(`etcd ${release}`);
  return `set ${variableOf(release)} to the path of an etcd ${release} binary`;
}

/** Null if that release is not installed. */
export function programOf(release: string): string | null {
  if (release === "3.4") return has("etcd") ? "etcd" : null;
  const program = release === "3.5" ? newer("etcd") : Deno.env.get(variableOf(release));
  return program !== undefined && existsSync(program) ? program : null;
}
