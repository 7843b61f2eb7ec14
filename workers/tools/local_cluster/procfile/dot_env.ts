// Reads a .env file as goreman does, with the rules of github.com/joho/godotenv. Node's parseEnv expands no variables.

/** `export PEER="http://${HOST}:2380" # a comment`, or `PEER: …` */
const ASSIGNMENT =
  /^[ \t]*(?:export[ \t]+)?(?<name>[\w.]+)[ \t]*[=:][ \t]*(?:'(?<single>[^']*)'|"(?<double>(?:\\[^]|[^"\\])*)"|(?<bare>.*))/gm;
/** `$HOST` or `${HOST}`. Only upper-case names are expanded, and a backslash keeps the dollar sign. */
const VARIABLE = /\\\$|\$\{?(?<name>[A-Z0-9_]+)\}?/g;
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", r: "\r", $: "\\$" };

/** @param inherited gives the variables that the file has not set before their use. */
export function parseDotEnv(text: string, inherited: Readonly<Record<string, string>>): Map<string, string> {
  const variables = new Map<string, string>();
  const expanded = (value: string) =>
    value.replace(VARIABLE, (_, name?: string) => name ? variables.get(name) ?? inherited[name] ?? "" : "$");
  for (const { groups } of text.replaceAll("\r\n", "\n").matchAll(ASSIGNMENT)) {
    const { name, single, double, bare } = groups!;
    const unescaped = double?.replace(/\\(.)/g, (_, character) => ESCAPES[character] ?? character);
    variables.set(name!, single ?? expanded(unescaped ?? bare!.replace(/\s#.*/, "").trim()));
  }
  return variables;
}
