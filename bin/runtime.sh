#!/bin/sh
# Chooses between Node and Deno. ./flotilla and bin/etcd source it, after they set `root`.
# shellcheck disable=SC2154

deno=${DENO:-deno}
export DENO_NO_UPDATE_CHECK=1

has() { command -v "$1" >/dev/null 2>&1; }

# Node comes first, unless it is too old or broken and Deno can take its place.
prefers_node() {
  has node || return 1
  ! has "$deno" || node "$root/bin/node_version.cjs" >/dev/null 2>&1
}

# Exits if there is no Deno either. Its argument is the command's name.
require_deno() {
  if has "$deno"; then return; fi
  if [ -n "${DENO:-}" ]; then
    printf '%s\n' "$1: there is no program $DENO; set DENO to the path of Deno's executable" >&2
  else
    echo "$1: install Node 20.19, 22.12 or newer (https://nodejs.org), or Deno 2.9 or newer (https://deno.com)" >&2
  fi
  exit 127
}

# Each of these prints the commands with which the shell replaces itself by a member.
member_script_by_node() {
  node --require "$root/bin/node_version.cjs" "$root/workers/command/member_script.js" "$@"
}

member_script_by_deno() {
  "$deno" run --no-prompt --no-config -RE --allow-run "$root/workers/command/member_script.js" "$@"
}
