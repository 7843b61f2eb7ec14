// Short and long labels for the log entries that members write themselves, such as the no-op.

import type { LanguageCode } from "#web/app/router.ts";

interface EntryWords {
  readonly short: string;
  readonly long: string;
}

/** Other labels, such as `x=7`, are self-explanatory and returned unchanged. */
export function entryWords(label: string, language: LanguageCode): EntryWords {
  const isEnglish = language === "en";
  if (label === "no-op") {
    return isEnglish
      ? { short: "empty", long: "the new leader's empty entry" }
      : { short: "空条目", long: "新领导者写下的空条目" };
  }
  if (label === "clusterVersion") {
    return isEnglish
      ? { short: "version", long: "the leader sets the cluster version" }
      : { short: "版本", long: "领导者设定集群版本" };
  }
  const name = /^hello (.+)$/.exec(label)?.[1];
  if (name === undefined) return { short: label, long: label };
  return isEnglish
    ? { short: "address", long: `${name} publishes its client address` }
    : { short: "地址", long: `${name} 公布自己的客户端地址` };
}
