// One line of a Procfile: "name: command".

/** Null if the line has another form. The command is the end of the line. */
export function procfileProcess(line: string): { readonly name: string; readonly command: string } | null {
  const [, name, command] = /^([A-Za-z0-9_.-]+):\s*(.*)$/.exec(line) ?? [];
  return name === undefined || command === undefined ? null : { name, command };
}
