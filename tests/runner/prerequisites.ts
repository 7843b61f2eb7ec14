// The programs and files that the end-to-end tests need. A test skips what it lacks, so `all` checks them
// first.

import { existsSync } from "node:fs";
import { CJK_FONT, TEST_BROWSER } from "../support/chromium.ts";
import { newer } from "../support/newer_etcd.ts";
import { CPP_JSON_HEADER, DEBIAN_CRATES, ETCD3GW, has } from "../support/programs.ts";

// deno-fmt-ignore
const PROGRAMS = [
  "c++", "cargo", "curl", "discovery.etcd.io", "dnsmasq", "etcd", "etcdctl", "firefox-esr", "git", "go", "javac",
  "ip", "openssl", "promtool", "python3", "shellcheck", "strace",
  "systemd-analyze", "WebKitWebDriver", "Xvfb", "zsh",
];

export function missingPrerequisites(): readonly string[] {
  const files = {
    "etcd 3.5": newer("etcd"),
    "Noto Sans CJK": CJK_FONT,
    "nlohmann/json": CPP_JSON_HEADER,
    "Debian's serde crates": DEBIAN_CRATES,
    "python3-etcd3gw": ETCD3GW,
  };
  return [
    ...PROGRAMS.filter((program) => !has(program)),
    ...(TEST_BROWSER === null ? ["Chromium"] : []),
    ...Object.entries(files).filter(([, path]) => !existsSync(path)).map(([name]) => name),
  ];
}
