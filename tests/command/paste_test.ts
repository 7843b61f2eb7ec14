// laptop_e2e_test.ts checks these rules against zsh itself.

import assert from "node:assert/strict";
import { pastedCommands, pasteHazards } from "./pasted_commands.ts";

Deno.test("no command to paste has a comment, or an unquoted ?, * or bracket", () => {
  const commands = pastedCommands();

  const hazards = commands.flatMap(({ where, command }) =>
    pasteHazards(command).map((word) => `${where}: ${word}`)
  );

  assert.deepEqual(hazards, []);
  assert.ok(commands.length > 150, `only ${commands.length} commands were found`);
});

Deno.test("no command to paste makes the user's shell exit at its next error", () => {
  assert.deepEqual(pastedCommands().filter(({ command }) => /^set -e/.test(command)), []);
});
