// `cluster view`: serves the live view of members that run in other terminals, or on other machines.

import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { shortId } from "#core/base/ids.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { shareUrl } from "#core/etcd/flags/urls.ts";
import { readClientUrls } from "#core/etcd/join/shorthand.ts";
import { FLOTILLA } from "#core/base/command_name.ts";
import type { Language } from "#core/base/language.ts";
import { openBrowser } from "#workers/command/site/open_browser.js";
import { onSignal } from "#workers/deno/process/signals.ts";
import { servePage } from "../../cli/page_server.ts";
import { UsageError } from "../../cli/tool.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { findCluster, searchedEndpoints } from "../external/endpoint_search.ts";
import { ExternalCluster } from "../external/external_cluster.ts";
import { PageControl, type Shown } from "../page/page_control.ts";
import { isRemote, onLoopback } from "../processes/members.ts";
import { END_SIGNALS } from "./start.ts";
import { RUN } from "../text/sentences.ts";
import { phraseIn } from "../text/sentences_zh.ts";

const DEFAULT_ENDPOINT = "http://localhost:2379";

/** @returns the exit code, after Ctrl-C. */
export async function viewCluster(
  addresses: readonly string[],
  { opensPage, language }: { readonly opensPage: boolean; readonly language: Language },
): Promise<number> {
  const endpoints = addresses.length === 0
    ? []
    : readClientUrls(addresses.join())?.slice(0, MEMBER_COUNT_MAX);
  if (endpoints === undefined) throw new UsageError("view takes client addresses, such as localhost:2379");
  const served = await servePage("", language);
  // The server has said why it could not start.
  if (!URL.canParse(served.url)) return 1;
  const shown = viewOf(endpoints), phrase = phraseIn(language);
  await shown.beforeStatus!();
  const page = new PageControl(shown, () => Promise.resolve(served));
  console.log(phrase(RUN.liveView(page.url)));
  if (opensPage) openBrowser(page.url);
  await new Promise((resolve) => onSignal(END_SIGNALS, resolve));
  await page.close();
  served.close();
  const { cuts, delays } = shown.status;
  if (cuts.length + delays.length > 0) {
    console.log(`\n${phrase(RUN.faultsRemain())}\n  ${FLOTILLA} cluster run heal`);
  }
  return 0;
}

/**
 * The page reads the members itself. This process finds them, and injects the faults, which no page may.
 * @param named empty to search as `cluster run` does, until a member answers.
 */
export function viewOf(named: readonly string[]): Shown {
  let cluster = new ExternalCluster(named);
  /** The list of the first cluster that has answered. */
  let firstList: readonly MemberInfo[] = [];
  const search = async () => {
    const found = await findCluster([named]) ?? await findElsewhere(named);
    firstList = found?.list ?? [];
    if (found instanceof ExternalCluster) cluster = found;
  };
  return {
    get status() {
      const knownMembers = (cluster.list.length > 0 ? cluster.list : firstList).flatMap((
        { id, clientUrls },
      ) => clientUrls.map((endpoint) => ({ id: shortId(id), endpoint })));
      const urls = firstList.flatMap(({ clientUrls }) => clientUrls).filter((url) => /^https?:/.test(url));
      const local = urls.find((url) => !isRemote(url)) ?? (urls[0] ? onLoopback(urls[0]) : DEFAULT_ENDPOINT);
      return { ...cluster.status, endpoints: named.length > 0 ? named : [local], knownMembers };
    },
    act: (commands) => cluster.act(commands),
    // Members that take no faults can still be watched.
    beforeStatus: () =>
      (firstList.length === 0 ? search() : cluster.refresh()).catch((error) => {
        if (!(error instanceof ClusterError)) throw error;
      }),
  };
}

/** A named member may be stopped. Another cluster is meant only if it lists that member. */
async function findElsewhere(named: readonly string[]): ReturnType<typeof findCluster> {
  const found = await findCluster(searchedEndpoints());
  const isMeant = named.length === 0 || found?.list.some(({ clientUrls }) => shareUrl(clientUrls, named));
  return isMeant ? found : null;
}
