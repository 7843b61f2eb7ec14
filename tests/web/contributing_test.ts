// Runs the example of a page test in CONTRIBUTING.md, as printed.

import "../support/in_process.ts";

const guide = Deno.readTextFileSync(new URL("../../CONTRIBUTING.md", import.meta.url));
const [, example] = /```ts\n(import \{ pageTest \}[^]*?)```/.exec(guide)!;
const resolved = example.replace(/"(\.\.\/[^"]+)"/, (_, path) => `"${import.meta.resolve(path)}"`);
await import(`data:text/javascript,${encodeURIComponent(resolved)}`);
