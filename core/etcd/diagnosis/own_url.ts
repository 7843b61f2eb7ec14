// Finds out whether a member is where its peers look for it. It dials its own peer URL for that, because flags
// alone cannot tell a mistake from a forwarded port.

import { shortId } from "../../base/ids.ts";
import { type Endpoint, isBindable, parseUrl } from "../urls.ts";
import { explainTls } from "./certificates.ts";
import { type Evidence, type Finding, hasServed, mistake } from "./evidence.ts";
import { SAY } from "./sentences.ts";

const NOT_HERE = ["refused", "clientPort", "speaksTls", "speaksHttp"];

export function ownUrlFinding({ id, stored, flags, answers, isRestart }: Evidence): Finding | null {
  const { name, dataDir, advertisePeerUrls, listenPeerUrls, listenClientUrls } = flags;
  const urls = stored.members.find((member) => member.id === id)?.peerUrls ?? [], [url = ""] = urls;
  const answer = answers.get(url), endpoint = parseUrl(url);
  if (answer === undefined || "why" in endpoint || urls.some((one) => answers.get(one)?.kind === "member")) {
    return null;
  }
  if (answer.kind === "badCertificate" && answer.problem.kind !== "untrusted") {
    const { cause, remedy } = explainTls(answer.problem, { port: "peer", checker: name });
    return mistake("ownCertificate", SAY.ownCertificate(name, flags.peerTls.certFile, cause), remedy);
  }
  const hasPort = (endpoints: readonly Endpoint[]) => endpoints.some(({ port }) => port === endpoint.port);
  // A client port is silent until its member has a leader.
  const isClientPort = hasPort(listenClientUrls) && !hasPort(listenPeerUrls) && answer.kind !== "unresolved";
  if (!isClientPort && !NOT_HERE.includes(answer.kind)) return null;
  const listening = listenPeerUrls.map((one) => one.url).join();
  const bindable = isBindable(endpoint) ? url : `${endpoint.scheme}://0.0.0.0:${endpoint.port}`;
  if (isRestart && !advertisePeerUrls.includes(url)) {
    return mistake(
      "storedUrl",
      SAY.storedUrl(name, url, dataDir, listening),
      stored.members.some(hasServed)
        ? SAY.moveUrl(bindable, shortId(id), advertisePeerUrls.join())
        : SAY.listenAt(name, bindable),
      SAY.orNewCluster(),
    );
  }
  return isClientPort
    ? mistake("portsSwapped", SAY.ownClientPort(name, url, listening), SAY.swapPorts(name))
    : mistake("listensElsewhere", SAY.listensElsewhere(name, url, listening), SAY.listenAt(name, bindable));
}
