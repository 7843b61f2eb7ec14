// The goals of a step. Each is one button, and plays the commands under a `# goal <id>` line of solution.txt.

import { longName } from "../member_names.ts";
import { type ParsedCommand, parseScenario } from "../parse.ts";
import type { Goal } from "./lesson.ts";

/** Commands that only print something. They document a solution, and the page skips them. */
const PRINTING = /^(?:members|log|events|history|links|sites|expect|answer|member (?:list|n\d))\b/;

export function readGoals(solution: string): readonly Goal[] {
  return solution.split(/^# goal /m).slice(1).map((section) => {
    const [id = "", ...lines] = section.split("\n");
    const commands = parseScenario(lines.join("\n")).map(({ command }) => command);
    return { id: id.trim(), commands: commands.filter(({ text }) => !PRINTING.test(text)) };
  });
}

/** The value of an option such as `at=n1`. */
export function optionOf({ words }: ParsedCommand, name: string): string | undefined {
  return words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
}

/** What a goal's button points at: members, roles or sites. Empty for the cluster as a whole. */
export function targetsOf({ commands: [command] }: Goal): readonly string[] {
  const { name, words } = command!;
  const named = optionOf(command!, "at") ?? optionOf(command!, "site");
  if (named !== undefined) return [named];
  if (name === "cut" && words.includes("one-way")) return [words[1]!];
  if (name === "site") return words.slice(1);
  if (name === "partition") {
    return words.join("").split("|").toSorted((a, b) => a.length - b.length)[0]!.split(",");
  }
  if (["put", "get", "txn", "overwrite"].includes(name)) return ["leader"];
  return words.filter((word) => /^(?:n\d|leader|follower)$/.test(word));
}

/** The page that the reader must visit to reach this goal; null if a command can reach it. */
export function pageToVisit({ commands: [command] }: Goal): "attach" | "setup" | "page" | null {
  if (command!.name !== "deed") return null;
  return (["attach", "setup", "page"] as const).find((place) => place === command!.words[0]) ?? null;
}

/** The goal only lets time pass, so the reader has nothing to decide or to do. */
export function onlyWaits({ commands }: Goal): boolean {
  return commands[0]!.name === "run";
}

/** The command that does the same to a real cluster; null where there is no short one. */
export function etcdCommandOf({ commands: [command] }: Goal): string | null {
  const [first = "", second = ""] = command!.words;
  const flag = (word: string, text: string) => command!.words.includes(word) ? ` ${text}` : "";
  const option = (name: string, text: string) => {
    const value = optionOf(command!, name);
    return value === undefined ? "" : ` ${text}=${value}`;
  };
  switch (command!.name) {
    case "put":
      return `etcdctl put ${first} ${second.includes(" ") ? `"${second}"` : second}${
        option("lease", "--lease")
      }`;
    case "get":
      return `etcdctl get ${first}${flag("prefix", "--prefix")}${flag("serializable", "--consistency=s")}`;
    case "watch":
      return `etcdctl watch ${second}${flag("prefix", "--prefix")}${option("from", "--rev")}`;
    case "compact":
      return `etcdctl compaction ${first}`;
    case "defrag":
      return `etcdctl --endpoints <${longName(first)}> defrag`;
    case "disarm":
      return "etcdctl alarm disarm";
    case "transfer":
      return `etcdctl --endpoints <leader> move-leader <${longName(first)} ID>`;
    case "force-new-cluster":
      return `etcd --name ${longName(first)} … --force-new-cluster`;
    case "member":
      return first === "add"
        ? `etcdctl member add ${longName(second)}${flag("learner", "--learner")} --peer-urls=…`
        : `etcdctl member ${first} <${longName(second)} ID>`;
    default:
      return null;
  }
}
