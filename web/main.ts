// The page's entry point. It starts either the full site or an embedded cluster.
import "#workers/browser/polyfills.ts";
import "./app/program.ts";
import { keepTranslationsCurrent } from "./kit/translated_text.ts";
import { keepImeKeys } from "./kit/typing.ts";
import { start } from "./start/start.ts";
import { isEmbedded } from "./addresses/embed.ts";
import { download } from "./base/download.ts";
import { startAnnouncer } from "./kit/announcer.ts";
import { guardSecondClicks } from "./kit/second_click.ts";
import { keepFocus } from "./kit/focus_keeper.ts";

addEventListener("keydown", keepImeKeys, { capture: true });
guardSecondClicks();
keepTranslationsCurrent();
keepFocus();
startAnnouncer();
if (isEmbedded) void import("./embed/start_embed.ts").then(({ startEmbed }) => startEmbed());
else {
  void start(async (onDisksDeleted) => {
    const { default: openOwnCluster } = await download(() => import("./watch/state/own_cluster/open.ts"));
    return await openOwnCluster(onDisksDeleted);
  });
}
