// Some reasons are clauses, and others whole sentences. These make either fit its place, in both languages.

export function asClause(text: string): string {
  return text.replace(/[.。]$/, "");
}

export function asSentence(text: string): string {
  const end = /[.。?？]$/.test(text)
    ? ""
    : /\p{Script=Han}/u.test(text.replace(/“.*?”|".*?"/g, ""))
    ? "。"
    : ".";
  // A name such as "etcd" or "infra1" keeps its case.
  return text.replace(/^(?!etcd)[a-z](?=[a-z']*[ ,])/, (first) => first.toUpperCase()) + end;
}
