// Short and long labels for the log entries that members write themselves, such as the no-op.

import type { EntryCaption } from "#core/member/view/entry_labels.ts";
import type { LanguageCode } from "#web/app/router.ts";

interface EntryWords {
  readonly short: string;
  readonly long: string;
}

/** Other labels, such as `x=7`, are self-explanatory and returned unchanged. */
export function entryWords({ label, internal }: EntryCaption, language: LanguageCode): EntryWords {
  const isEnglish = language === "en";
  switch (internal?.kind) {
    case "noOp":
      // Not only a new leader writes one: it also follows a snapshot transfer, or a refused membership change.
      return isEnglish
        ? { short: "empty", long: "an empty entry by the leader" }
        : { short: "空条目", long: "领导者写下的空条目" };
    case "clusterVersion":
      return isEnglish
        ? { short: "version", long: "the leader sets the cluster version" }
        : { short: "版本", long: "领导者设定集群版本" };
    case "publish":
      return isEnglish
        ? { short: "address", long: `${internal.name} publishes its client address` }
        : { short: "地址", long: `${internal.name} 公布自己的客户端地址` };
    default:
      return { short: label, long: label };
  }
}
