// The runtime's SHA-256, which is ten times as fast as the one in JavaScript that the core falls back on.

import { createHash } from "node:crypto";
import type { NewSha256 } from "#core/etcd/snapshot/snapshot_file.ts";

export const nativeSha256: NewSha256 = () => createHash("sha256");
