// The parts of a source file that Stryker can instrument as TypeScript. Its own reader of components needs a form
// of `import.meta.resolve` that Deno lacks.

import { parse } from "svelte/compiler";

export interface SourcePart {
  readonly start: number;
  readonly end: number;
  /** An expression of the markup, and not a whole script. */
  readonly isExpression: boolean;
}

/** The fields of the markup's nodes that hold a condition or a value. */
const EXPRESSIONS: Readonly<Record<string, string>> = {
  IfBlock: "test",
  ExpressionTag: "expression",
};
/** They have no mutants. A shorthand such as `{x}` must also stay as it is. */
const PLAIN = /^(Identifier|MemberExpression)$/;

/** In order, without overlaps. */
export function partsOf(file: string, source: string): readonly SourcePart[] {
  if (!file.endsWith(".svelte")) return [{ start: 0, end: source.length, isExpression: false }];
  const { module, instance, fragment } = parse(source, { modern: true });
  const parts = [module, instance].flatMap((script) =>
    script ? [{ start: script.content.start, end: script.content.end, isExpression: false }] : []
  );
  const visit = (node): void => {
    if (node === null || typeof node !== "object") return;
    const expression = node[EXPRESSIONS[node.type]];
    if (expression && !PLAIN.test(expression.type)) {
      parts.push({ start: expression.start, end: expression.end, isExpression: true });
    }
    Object.values(node).forEach(visit);
  };
  visit(fragment);
  return parts.sort((a, b) => a.start - b.start);
}
