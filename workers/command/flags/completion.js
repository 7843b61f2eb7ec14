// @ts-check
// Completion in shells: subcommands by name, their flags from their own --help, everything else as files.

import { defineCommand, expect } from "./flags.js";
import { SUBCOMMANDS } from "./overview.js";
import { typedCommand } from "./typed_command.js";

const SHELLS = ["bash", "zsh", "fish"];

export const COMMAND = defineCommand({
  name: `${typedCommand()} completion`,
  usage: [SHELLS.join("|")],
  about: "",
  flags: {},
});

/** @param {readonly string[]} args */
export function main([shell = "", ...rest]) {
  const script = completionScript(shell);
  expect(
    script !== null && rest.length === 0,
    `completion needs the name of one shell: ${SHELLS.join(", ")}`,
  );
  console.log(script);
  return 0;
}

/** @param {string} shell */
function completionScript(shell) {
  const names = SUBCOMMANDS.map(([name]) => name).join(" ");
  switch (shell) {
    case "bash":
      return `# eval "$(flotilla completion bash)" in ~/.bashrc
_flotilla() {
  local word="\${COMP_WORDS[COMP_CWORD]}" words=""
  if [ "$COMP_CWORD" -eq 1 ] && [[ "$word" != -* ]]; then
    words="${names}"
  elif [[ "$word" == -* ]]; then
    local subcommand=play
    [[ "\${COMP_WORDS[1]}" == -* ]] || subcommand="\${COMP_WORDS[1]}"
    words="$(flotilla "$subcommand" --help 2>/dev/null | grep -oE -e '--[a-z][a-z0-9-]*' | sort -u)"
  fi
  COMPREPLY=($(compgen -W "$words" -- "$word"))
}
complete -o default -F _flotilla flotilla`;
    case "zsh":
      return `#compdef flotilla
# eval "$(flotilla completion zsh)" in ~/.zshrc, after compinit
_flotilla() {
  if (( CURRENT == 2 )) && [[ "$words[2]" != -* ]]; then
    local -a subcommands=(
${
  SUBCOMMANDS.map(([name, { about }]) =>
    `      '${name}:${about.replaceAll("'", "'\\''").replaceAll(":", "\\:")}'`
  ).join("\n")
}
    )
    _describe subcommand subcommands
  elif [[ "$words[CURRENT]" == -* ]]; then
    local subcommand=play
    [[ "$words[2]" == -* ]] || subcommand="$words[2]"
    compadd -- \${(fu)"$(flotilla $subcommand --help 2>/dev/null | grep -oE -e '--[a-z][a-z0-9-]*')"}
  else
    _files
  fi
}
compdef _flotilla flotilla`;
    case "fish":
      return `# flotilla completion fish | source   in ~/.config/fish/config.fish
function __flotilla_flags
  set -l subcommand (commandline -opc)[2]
  string match -q -- '-*' "$subcommand"; or test -z "$subcommand"; and set subcommand play
  flotilla $subcommand --help 2>/dev/null | string match -ra -- '--[a-z][a-z0-9-]*' | sort -u
end
${
  SUBCOMMANDS.map(([name, { about }]) =>
    `complete -c flotilla -n __fish_use_subcommand -a ${name} -d '${about.replaceAll("'", "\\'")}'`
  ).join("\n")
}
complete -c flotilla -n 'string match -q -- "-*" (commandline -ct)' -a '(__flotilla_flags)'`;
    default:
      return null;
  }
}
