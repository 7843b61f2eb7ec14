// The shim scripts at the front of a drill shell's PATH. They act only on the drill's folders and processes,
// never on the host's services. They are POSIX sh and find the drill through FLOTILLA_DRILL.

import { shellWord } from "#core/base/shell_word.ts";

export interface DrillFolder {
  /** With a folder for each machine. */
  readonly root: string;
  /** The files of the drill itself, in `root`. */
  readonly own: string;
}

const HEAD = "#!/bin/sh\n";

/** The commands that the shims delegate to. */
export interface Programs {
  /** The command that calls the control server. The machine, program and arguments are appended. */
  readonly ask: readonly string[];
  /** The programs that the control server runs. */
  readonly asking: readonly string[];
  /** A folder whose etcdctl and etcdutl come before those of the PATH; "" for none. */
  readonly tools: string;
  /**
   * Makes a data directory of our members out of a snapshot, where there is no etcdutl; null when real ones
   * run.
   */
  readonly restore: readonly string[] | null;
}

/**
 * The script that sets a machine's environment. It unsets inherited ETCD* variables, which could point to
 * other clusters. sh, bash and zsh source it after the user's settings.
 */
export function environment({ tools }: Programs): string {
  return `FLOTILLA_TOOLS=${shellWord(tools)}
for name in $(env | sed -n 's/^\\(ETCD[A-Z0-9_]*\\)=.*/\\1/p'); do unset "$name"; done
FLOTILLA_ADDRESS=$(cat "$FLOTILLA_DRILL/addresses/$FLOTILLA_MACHINE")
ETCDCTL_API=3
ETCDCTL_ENDPOINTS=http://$FLOTILLA_ADDRESS:2379
case $PATH in "$FLOTILLA_DRILL/bin:"*) ;; *) PATH=$FLOTILLA_DRILL/bin:$PATH ;; esac
FLOTILLA_SH=$(command -v bash || command -v sh)
export FLOTILLA_DRILL FLOTILLA_TOOLS FLOTILLA_MACHINE FLOTILLA_ADDRESS FLOTILLA_SH ETCDCTL_API ETCDCTL_ENDPOINTS PATH
`;
}

/** `on infra1 COMMAND…` runs a command in the machine's folder. */
export function onScript({ root, own }: DrillFolder): string {
  return `${HEAD}FLOTILLA_DRILL=${shellWord(own)}
FLOTILLA_MACHINE=$1
shift
. "$FLOTILLA_DRILL/environment"
cd ${shellWord(root)}/"$FLOTILLA_MACHINE" && exec "$@"
`;
}

/** The programs by name. */
export function programs(
  { root }: DrillFolder,
  { ask: words, asking, restore }: Programs,
): Readonly<Record<string, string>> {
  const ask = (program: string) =>
    `${HEAD}exec ${words.map((word) => shellWord(word)).join(" ")} "$FLOTILLA_MACHINE" ${program} "$@"\n`;
  return {
    ...Object.fromEntries([...asking, "report", "hint", "solution"].map((name) => [name, ask(name)])),
    systemctl: `${HEAD}case " $* " in
  *" edit "*)
    unit=etcd
    [ -e ${shellWord(root)}/"$FLOTILLA_MACHINE/app.service" ] && unit=app
    for word do
      [ -e ${shellWord(root)}/"$FLOTILLA_MACHINE/\${word%.service}.service" ] && unit=\${word%.service}
    done
    file=${shellWord(root)}/"$FLOTILLA_MACHINE/$unit.service"
    case " $* " in
      *" --full "*) ;;
      *) mkdir -p "$file.d" && file=$file.d/override.conf ;;
    esac
    \${VISUAL:-\${EDITOR:-vi}} "$file"
    set -- daemon-reload
    ;;
esac
${ask("systemctl").slice(HEAD.length)}`,
    crontab: CRONTAB,
    etcd: ETCD,
    service: `${HEAD}exec systemctl "$2" "$1"\n`,
    hostname: `${HEAD}echo "$FLOTILLA_MACHINE"\n`,
    ssh: SSH,
    scp: SCP,
    sudo: SUDO,
    ...Object.fromEntries(["pkill", "killall"].map((name) => [name, NO_KILLING(name)])),
    etcdctl: ETCDCTL,
    etcdutl: etcdutl(restore),
  };
}

/** Drops the options before the other words; these letters take the next word with them. */
const SKIP_OPTIONS = (withValue: string) => `while :; do
  case \${1-} in
    -[${withValue}]) shift 2 ;;
    -*) shift ;;
    *) break ;;
  esac
done
`;

/** Finds the machine of \`user@host\`, and says why there is none. */
const REACH = `reach() {
  target=\${1##*@}
  machine=$(case $target in */* | "") ;; *) cat "$FLOTILLA_DRILL/hosts/$target" 2>/dev/null ;; esac)
  if [ -z "$machine" ]; then
    echo "ssh: Could not resolve hostname $target: Name or service not known" >&2
    return 1
  elif [ -e "$FLOTILLA_DRILL/off/$machine" ]; then
    echo "ssh: connect to host $target port 22: No route to host" >&2
    return 1
  fi
}
`;

const SSH = `${HEAD}${REACH}${SKIP_OPTIONS("BbcDEeFIiJLlmOopQRSWw")}reach "\${1-}" || exit 255
shift
if [ $# -gt 0 ]; then
  exec "$FLOTILLA_DRILL/on" "$machine" "$FLOTILLA_SH" -c "$*"
fi
exec "$FLOTILLA_DRILL/on" "$machine" "$FLOTILLA_DRILL/shell"
`;

/** \`scp infra2:backup.db .\`: a copy between folders. */
const SCP = `${HEAD}${REACH}place() {
  case $1 in
    *:*)
      path=\${1#*:}
      reach "\${1%%:*}" || return 1
      case $path in
        /*) echo "$path" ;;
        *) echo "$FLOTILLA_DRILL/../$machine/\${path#"~/"}" ;;
      esac
      ;;
    *) echo "$1" ;;
  esac
}
case " $*" in *" -r"* | *" -"[a-zA-Z]r*) options=-r ;; *) options= ;; esac
${SKIP_OPTIONS("cDFiJloPSX")}if [ $# -ne 2 ]; then
  echo "usage: scp [-r] source target" >&2
  exit 1
fi
from=$(place "$1") || exit 255
to=$(place "$2") || exit 255
exec cp $options "$from" "$to"
`;

/** In a drill nothing belongs to another user, and the real sudo would reach this computer's own services. */
const SUDO = `${HEAD}${SKIP_OPTIONS("ughpCDRT")}# Variables may stand before the command.
[ $# -eq 0 ] || exec env "$@"
`;

/** The machine's own file, and never the crontab of this computer's user. */
const CRONTAB = `${HEAD}file=$FLOTILLA_DRILL/../$FLOTILLA_MACHINE/crontab
[ "\${1-}" = -u ] && shift 2
case \${1--} in
  -l) cat "$file" 2>/dev/null || { echo "no crontab for root" >&2; exit 1; } ;;
  -r) rm "$file" ;;
  -e) exec \${VISUAL:-\${EDITOR:-vi}} "$file" ;;
  *) text=$(cat "\${1--}") && printf '%s\\n' "$text" >"$file" ;;
esac
`;

const NO_KILLING = (
  name: string,
) => `${HEAD}echo "${name} would also end processes that are not of this drill; use: systemctl kill etcd" >&2
exit 1
`;

/** A shell function that finds the real program behind a shim. */
const BEHIND = `behind() {
  IFS=:
  for folder in $FLOTILLA_TOOLS $PATH; do
    if [ "$folder" != "$FLOTILLA_DRILL/bin" ] && [ -x "$folder/$1" ]; then
      echo "$folder/$1"
      return
    fi
  done
}
`;

/** Runs the machine's own etcd, if it has one. */
const ETCD = `${HEAD}${BEHIND}own=$FLOTILLA_DRILL/../$FLOTILLA_MACHINE/usr/local/bin/etcd
[ -x "$own" ] || own=$(behind etcd)
[ -n "$own" ] || { echo "etcd: command not found" >&2; exit 127; }
exec "$own" "$@"
`;

/**
 * The real etcdctl. "localhost" is the machine, and never another etcd of this computer. etcdctl refuses
 * endpoints that are given twice, as a variable and as a flag.
 */
const ETCDCTL = `${HEAD}${BEHIND}real=$(behind etcdctl)
here() {
  printf %s "$1" | sed "s/10\\.0\\.1\\./127.0.1./g; s/localhost:/$FLOTILLA_ADDRESS:/g; s/127\\.0\\.0\\.1:/$FLOTILLA_ADDRESS:/g"
}
ETCDCTL_ENDPOINTS=$(here "\${ETCDCTL_ENDPOINTS:-http://$FLOTILLA_ADDRESS:2379}")
export ETCDCTL_ENDPOINTS
last=
for word do
  shift
  case $last$word in
    --endpoints* | --peer-urls* | --initial-*)
      word=$(here "$word")
      ;;
  esac
  case $last$word in --endpoints*) unset ETCDCTL_ENDPOINTS ;; esac
  case $word in
    --*=*) last= ;;
    --endpoints | --peer-urls | --initial-*) last=$word ;;
    *) last= ;;
  esac
  set -- "$@" "$word"
done
exec "$real" "$@"
`;

/** Older releases have its commands in etcdctl, but cannot restore with a later revision. */
function etcdutl(restore: readonly string[] | null): string {
  const ours = restore === null ? "" : `if [ "$1 $2" = "snapshot restore" ]; then
  shift 2
  exec ${restore.map((word) => shellWord(word)).join(" ")} "$@"
fi
`;
  return `${HEAD}${BEHIND}real=$(behind etcdutl)
[ -n "$real" ] && exec "$real" "$@"
${ours}case " $* " in
  *" --bump-revision"*)
    echo "etcdutl: command not found; it comes with etcd 3.5, and etcdctl has no --bump-revision" >&2
    exit 127
    ;;
esac
exec etcdctl "$@"
`;
}
