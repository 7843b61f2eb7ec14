// @ts-check
// The system for which packages are installed.

import { existsSync, readFileSync } from "node:fs";
import process from "node:process";

/** Alpine Linux has musl, for which Deno has no official build. npm tells the two apart in the same way. */
export const LIBC = existsSync("/usr/bin/ldd") && readFileSync("/usr/bin/ldd", "utf8").includes("musl")
  ? "musl"
  : "glibc";
/** As in the names of Deno's packages, such as linux-x64-glibc. */
export const PLATFORM = `${process.platform}-${process.arch}${
  process.platform === "linux" ? `-${LIBC}` : ""
}`;
