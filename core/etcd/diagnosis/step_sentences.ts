// Phrases each step of a way out. Every name, ID and URL comes from the step, so the search that follows the steps
// also tests what people are told.

import { FLOTILLA } from "../../base/command_name.ts";
import { shortId } from "../../base/ids.ts";
import type { Reason } from "../../base/reason.ts";
import { shellWord } from "../../base/shell_word.ts";
import type { Step, Way } from "./evidence.ts";
import { joined, SAY } from "./sentences.ts";

/** @param directory names the data that the step sets aside, and says what is in it. */
export function wayOf(step: Step, directory: Reason = SAY.itsDataDir()): Way {
  return { steps: [step], sentences: [sentenceOf(step, directory)] };
}

function sentenceOf(step: Step, directory: Reason): Reason {
  switch (step.kind) {
    case "start": {
      const { names, count } = step, list = joined(names, count === 1 ? "or" : "and");
      return count === 1 || count === names.length ? SAY.start(list) : SAY.startSome(count, list);
    }
    case "recheck":
      return SAY.recheck(step.name);
    case "startAfresh":
      return SAY.useFlags(step.name, directory);
    case "join":
      return joinSentence(step, directory);
    case "agree":
      return SAY.agreeOn(flagList(step.flags));
    case "grow":
      return SAY.grow(joined(step.names, "and"), ctl(step.endpoint, memberAdd("NAME", ["URL"])));
    case "updateUrl":
      return SAY.moveUrl(step.name, ctl(step.endpoint, memberUpdate(step.id, step.peerUrls)));
    case "remove":
      return SAY.remove(ctl(step.endpoint, ["member", "remove", shortId(step.id)]));
    case "dropForce":
      return SAY.dropForce(step.name);
    case "recover": {
      const except = step.except.length === 0 ? "" : joined(step.except, "or");
      return SAY.recover(shortId(step.clusterId), step.revisionMin, except);
    }
  }
}

function joinSentence(step: Extract<Step, { kind: "join" }>, directory: Reason): Reason {
  switch (step.how) {
    case "sameFlags":
      return SAY.copyFlags(step.name, directory, flagList(step.flags), step.host);
    case "existing":
      return SAY.restartAsExisting(step.name, directory, shellWord(step.initialCluster));
    case "add":
      return SAY.addAnew(step.name, directory, addCommand(step));
  }
}

export function addCommand({ name, peerUrls, replaces, endpoint }: Extract<Step, { how: "add" }>): Reason {
  const removal = replaces === undefined ? [] : [["member", "remove", shortId(replaces)]];
  return ctl(endpoint, ...removal, memberAdd(name, peerUrls));
}

/** One line to paste, which runs these commands in turn. */
export function ctl(endpoint: string, ...commands: readonly (readonly string[])[]): Reason {
  const lines = commands.map((words) =>
    `${FLOTILLA} ctl ${[`--endpoints=${endpoint}`, ...words].map((word) => shellWord(word)).join(" ")}`
  );
  return SAY.command(lines.join(" && "));
}

export function memberAdd(name: string, peerUrls: readonly string[]): string[] {
  return ["member", "add", name, `--peer-urls=${peerUrls}`];
}

export function memberUpdate(id: string, peerUrls: readonly string[]): string[] {
  return ["member", "update", shortId(id), `--peer-urls=${peerUrls}`];
}

function flagList(flags: readonly string[]): string | Reason {
  return joined(flags.map((flag) => `--${flag}`), "and");
}
