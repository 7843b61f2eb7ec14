// Startup files for the user's shell on a drill machine. They load the user's settings, set the machine's
// prompt and variables, and log each command for the report. They also remove aliases and functions that
// shadow the drill's programs: an etcdctl alias could point to another cluster.

/** Starts an interactive shell, or one that reads commands from its input. */
export const SHELL = `#!/bin/sh
[ -t 0 ] || exec "$FLOTILLA_SH" -s
case \${SHELL-} in
  */zsh)
    FLOTILLA_ZDOTDIR=\${ZDOTDIR:-$HOME} ZDOTDIR=$FLOTILLA_DRILL/zsh exec "$SHELL" -i ;;
  */fish)
    exec "$SHELL" -i -C '. "$FLOTILLA_DRILL/config.fish"' ;;
esac
case $FLOTILLA_SH in
  */bash) exec "$FLOTILLA_SH" --rcfile "$FLOTILLA_DRILL/bashrc" -i ;;
esac
PS1="$FLOTILLA_MACHINE\\$ " exec "$FLOTILLA_SH" -i
`;

/** This must also work in the old bash of macOS. */
const BASH = (names: string) => `[ -r ~/.bashrc ] && . ~/.bashrc
unalias ${names} 2>/dev/null
unset -f ${names} 2>/dev/null
trap - DEBUG
. "$FLOTILLA_DRILL/environment"
HISTFILE=$FLOTILLA_DRILL/history HISTCONTROL= HISTIGNORE=
flotilla_note() {
  local status=$? number began line
  read -r number began line <<<"$(HISTTIMEFORMAT='%s ' history 1)"
  # The first prompt comes before any command.
  if [ -n "$flotilla_last" ] && [ "$number" != "$flotilla_last" ]; then
    printf '%s\\t%s\\t%s\\t%s\\t%s\\n' "$FLOTILLA_MACHINE" "$began" "$(date +%s)" "$status" "$line" \\
      >>"$FLOTILLA_DRILL/commands"
  fi
  flotilla_last=\${number:-0}
}
unset PROMPT_COMMAND PS0
PROMPT_COMMAND=flotilla_note
PS1='\\[\\e[1m\\]'$FLOTILLA_MACHINE'$\\[\\e[0m\\] '
`;

const ZSH_ENV = `ZDOTDIR=$FLOTILLA_ZDOTDIR
[ -r "$ZDOTDIR/.zshenv" ] && . "$ZDOTDIR/.zshenv"
FLOTILLA_ZDOTDIR=$ZDOTDIR
ZDOTDIR=$FLOTILLA_DRILL/zsh
`;

const ZSH = (names: string) => `ZDOTDIR=$FLOTILLA_ZDOTDIR
[ -r "$ZDOTDIR/.zshrc" ] && . "$ZDOTDIR/.zshrc"
unalias ${names} 2>/dev/null
unfunction ${names} precmd preexec 2>/dev/null
. "$FLOTILLA_DRILL/environment"
HISTFILE=$FLOTILLA_DRILL/history
zmodload zsh/datetime
flotilla_begin() { flotilla_began=$EPOCHSECONDS flotilla_line=\${1//$'\\n'/ } }
flotilla_note() {
  local code=$?
  [ -n "$flotilla_line" ] && printf '%s\\t%s\\t%s\\t%s\\t%s\\n' "$FLOTILLA_MACHINE" "$flotilla_began" "$EPOCHSECONDS" \\
    "$code" "$flotilla_line" >>"$FLOTILLA_DRILL/commands"
  flotilla_line=
}
preexec_functions=(flotilla_begin)
precmd_functions=(flotilla_note)
PROMPT="%B$FLOTILLA_MACHINE$%b "
RPROMPT=
`;

const FISH = (names: string) => `for name in (set -nx | string match -r '^ETCD.*')
  set -e $name
end
for name in ${names}
  functions -e $name
end
set -gx FLOTILLA_ADDRESS (cat $FLOTILLA_DRILL/addresses/$FLOTILLA_MACHINE)
set -gx ETCDCTL_API 3
set -gx ETCDCTL_ENDPOINTS http://$FLOTILLA_ADDRESS:2379
set -gx PATH $FLOTILLA_DRILL/bin $PATH
set -g fish_history ""
set -g fish_greeting
function flotilla_note --on-event fish_postexec
  set -l code $status
  set -l ended (date +%s)
  printf '%s\\t%s\\t%s\\t%s\\t%s\\n' $FLOTILLA_MACHINE (math $ended - (math -s0 $CMD_DURATION / 1000)) $ended $code \\
    (string join ' ' -- (string split \\n -- $argv[1])) >>$FLOTILLA_DRILL/commands
end
function fish_prompt
  set_color -o
  echo -n $FLOTILLA_MACHINE'$ '
  set_color normal
end
function fish_right_prompt
end
`;

/** The files that the shells read, by their paths in the drill's own folder. */
export function startFiles(programNames: readonly string[]): Readonly<Record<string, string>> {
  const names = programNames.join(" ");
  return {
    bashrc: BASH(names),
    "zsh/.zshenv": ZSH_ENV,
    "zsh/.zshrc": ZSH(names),
    "config.fish": FISH(names),
  };
}

/** Commands that control the drill itself and are left out of the report. */
const META_COMMAND = /^\s*(report|hint|solution|exit|logout)\s*$/;

export interface NotedCommand {
  readonly machine: string;
  readonly beganAt: number;
  readonly endedAt: number;
  readonly status: number;
  readonly line: string;
}

/**
 * The commands that the shells have noted, in the order in which they began. Times are in seconds since 1970.
 */
export function notedCommands(text: string): readonly NotedCommand[] {
  const noted: NotedCommand[] = [];
  for (const row of text.split("\n")) {
    const [machine = "", began, ended, status, ...line] = row.split("\t");
    const [beganAt, endedAt, code] = [began, ended, status].map(Number);
    if (line.length === 0 || !(beganAt! > 0) || META_COMMAND.test(line[0]!)) continue;
    const command = { machine, beganAt: beganAt!, endedAt: endedAt!, status: code!, line: line.join("\t") };
    // `ssh` to another machine is noted at its end, after all that was done there, even if it began in the
    // same second.
    const isWithin = (one: NotedCommand) =>
      /^\s*(sudo\s+)?ssh\s/.test(command.line) && one.machine !== machine && one.beganAt >= command.beganAt;
    const last = noted.findLastIndex((one) => !isWithin(one));
    noted.splice(last + 1, 0, command);
  }
  return noted.sort((a, b) => a.beganAt - b.beganAt);
}
