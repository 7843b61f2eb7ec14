#!/bin/sh
# Chooses between Node and Deno. ./flotilla and bin/etcd source it, after they set `flotilla_root`.
# Every variable here has our prefix: to assign one that the user has exported would change it for their commands.
# shellcheck disable=SC2154,SC2034

flotilla_deno=${DENO:-deno}
export DENO_NO_UPDATE_CHECK="${DENO_NO_UPDATE_CHECK:-1}"

has() { command -v "$1" >/dev/null 2>&1; }

# Node comes first, unless it is too old or broken and Deno can take its place.
prefers_node() {
  has node || return 1
  ! has "$flotilla_deno" || node "$flotilla_root/bin/node_version.cjs" >/dev/null 2>&1
}

# Exits if there is no Deno either. Its argument is the command's name.
require_deno() {
  if has "$flotilla_deno"; then return; fi
  if [ -n "${DENO:-}" ]; then
    printf '%s\n' "$1: there is no program $DENO; set DENO to the path of Deno's executable" >&2
  else
    echo "$1: install Node 26 or newer (https://nodejs.org), or Deno 2.9 or newer (https://deno.com)" >&2
  fi
  exit 127
}

# For a start script (workers/bundle/start_script.ts): sets the variables as the launcher would, or fails where the
# launcher has more to do. Its arguments are the Deno that npm installs, and the oldest version's two numbers.
can_exec() {
  # The launcher ends its child when npm ends. Deno splits a preloaded path at a comma.
  case ${npm_command:-} in exec | start) return 1 ;; esac
  case $flotilla_root in *[,\'\\]*) return 1 ;; esac
  if [ -z "${DENO:-}" ] && [ -x "$1" ] && has node; then
    flotilla_deno=$1
  else
    has_deno_from "$2" "$3" || return
  fi

  case $flotilla_root in
    *[!A-Za-z0-9_@%+=:./-]*) FLOTILLA_COMMAND="'$flotilla_root/flotilla'" ;;
    *) FLOTILLA_COMMAND=$flotilla_root/flotilla ;;
  esac
  if [ "$(pwd -P 2>/dev/null)" = "$flotilla_root" ]; then FLOTILLA_COMMAND=./flotilla; fi
  export FLOTILLA_COMMAND
  unset FLOTILLA_ORPHAN_SIGNAL
}

# Whether `flotilla_deno` has at least this major and minor version. Its output begins like "deno 2.9.6 (stable".
has_deno_from() {
  "$flotilla_deno" --version 2>/dev/null </dev/null | {
    IFS=' .' read -r flotilla_program flotilla_major flotilla_minor flotilla_rest &&
      [ "$flotilla_program" = deno ] && {
      [ "$flotilla_major" -gt "$1" ] || { [ "$flotilla_major" -eq "$1" ] && [ "$flotilla_minor" -ge "$2" ]; }
    } 2>/dev/null
  }
}

# Each of these prints the commands with which the shell replaces itself by a member.
member_script_by_node() {
  node --require "$flotilla_root/bin/node_version.cjs" "$flotilla_root/workers/command/member_script.js" "$@"
}

member_script_by_deno() {
  "$flotilla_deno" run --no-prompt --no-config -RE --allow-run "$flotilla_root/workers/command/member_script.js" "$@"
}
