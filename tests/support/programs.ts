// Finds the external programs that some tests need. A test that lacks one is skipped with a message; `deno
// task test all` fails instead. (../runner/prerequisites.ts)

import { statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { install, reportSkipped } from "./skipped.ts";

/** Where Debian's packages put crates. The Rust starter needs two of them, and a test downloads nothing. */
export const DEBIAN_CRATES = "/usr/share/cargo/registry";
export const CPP_JSON_HEADER = "/usr/include/nlohmann/json.hpp";
/** Only this Python finds Debian's Python packages. */
export const DEBIAN_PYTHON = "/usr/bin/python3";
export const ETCD3GW = "/usr/lib/python3/dist-packages/etcd3gw";

/**
 * A pseudo-program to list for tests that read /proc, or listen on loopback addresses other than 127.0.0.1.
 */
export const LINUX = "Linux";

/** A test that needs these programs. */
export function toolTest(
  tools: readonly string[],
  name: string,
  run: (t: Deno.TestContext) => void | Promise<void>,
): void {
  const missing = tools.filter((tool) => !has(tool));
  if (missing.length > 0) reportSkipped(name, remedyFor(missing));
  Deno.test({ name, ignore: missing.length > 0, fn: run });
}

function remedyFor(missing: readonly string[]): string {
  if (missing.includes(LINUX)) return "use Linux";
  if (missing.some((program) => program.startsWith("kube"))) {
    return "install Kubernetes (see tests/README.md)";
  }
  return install(...missing);
}

export function has(program: string): boolean {
  return program === LINUX ? Deno.build.os === "linux" : findProgram(program) !== null;
}

/** The path of a program on the PATH. */
export function findProgram(program: string): string | null {
  const folders = [...(Deno.env.get("PATH") ?? "").split(delimiter), "/usr/sbin"];
  const name = Deno.build.os === "windows" ? `${program}.exe` : program;
  return folders.map((folder) => join(folder, name)).find(isFile) ?? null;
}

export function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
