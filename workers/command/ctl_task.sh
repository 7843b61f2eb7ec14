# `sh ctl_task.sh ROOT DENO ctl ARGS` becomes the command by its start script, or else returns to bin/task.js.
# ctl_task.js runs it in the clone's root.

flotilla_root=$1 flotilla_deno=$2
shift 2
export DENO_NO_UPDATE_CHECK="${DENO_NO_UPDATE_CHECK:-1}"

# The start script calls this before its exec. It sets the variables as launch.js would.
can_exec() {
  FLOTILLA_COMMAND=./flotilla
  case $flotilla_deno in
    *_npx* | "$flotilla_root"/node_modules*) ;;
    *) if command -v deno >/dev/null; then FLOTILLA_COMMAND="deno task"; fi ;;
  esac
  export FLOTILLA_COMMAND FLOTILLA_ORPHAN_SIGNAL=SIGTERM
  trap '' TSTP TTIN TTOU
}

command . "$flotilla_root/.cache/ctl.sh"
exec "$flotilla_deno" run --no-config -RE --allow-run --allow-ffi bin/task.js --returned "$@"
