// What a paste says besides the members' settings: hosts files, DNS records, added members and releases.

import { CannotTell } from "../cannot_tell.ts";
import { baseName, hasSetting } from "./launch.ts";
import { known, startOf, type Traced } from "./traced.ts";

export interface AddedMember {
  readonly peerUrls: readonly string[];
  readonly at: number;
}

const LOG_LINE = /\d\d:\d\d:\d\d|\{"level"|\betcd(?:main|server)?(?:\[\d+\])?: /;
export const IPV4 = /(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?!\w|\.\d)/g;

export class Surroundings {
  /** From lines of /etc/hosts. */
  readonly addresses = new Map<string, string>();
  /** The peer URLs in SRV records, by domain. */
  readonly records = new Map<string, Set<string>>();
  readonly added: AddedMember[] = [];
  discoverySize: number | null = null;
  /** Such as "3.5", each with the place that names it. */
  readonly releases = new Map<string, number>();
  /** Prose and comments, which may tell of addresses that the settings do not show. */
  readonly remarks: Traced[] = [];

  readProse(line: Traced, isComment: boolean): void {
    const { text } = line;
    const record = /^_etcd-server(-ssl)?\._tcp\.(\S+?)\.?\s.*\bSRV\s+\d+\s+\d+\s+(\d+)\s+(\S+?)\.?$/.exec(
      text,
    );
    const hosts = /^(\d{1,3}(?:\.\d{1,3}){3})((?:\s+[A-Za-z][\w.-]*)+)\s*(?:#.*)?$/.exec(text);
    this.readRelease(line);
    if (record !== null) {
      const [, ssl, domain = "", port, target] = record;
      this.records.set(
        domain,
        (this.records.get(domain) ?? new Set()).add(`http${ssl ? "s" : ""}://${target}:${port}`),
      );
    } else if (hosts !== null) {
      for (const name of hosts[2]!.trim().split(/\s+/)) {
        if ((this.addresses.get(name) ?? hosts[1]) !== hosts[1]) {
          throw new CannotTell("resolve", name, startOf(line));
        }
        this.addresses.set(name, hosts[1]!);
      }
    } else if (LOG_LINE.test(text)) return;
    else if (!isComment && (hasSetting(text) || /^-{1,2}[a-z]+-[a-z]|^ETCD_\w+\s*[=:]/.test(text))) {
      throw new CannotTell("unread", text, startOf(line));
    } else if (!hasSetting(text)) this.remarks.push(line);
  }

  readRelease(line: Traced): void {
    const pattern =
      /\betcd(?:[ _-]?(?:ver|version|版本)["']?)?[ :=：/-]{0,3}["']?v?([23]\.\d{1,2})(?:\.[\dx]{1,2})?(?![\d.]*\d)/gi;
    for (const [, release] of line.text.matchAll(pattern)) this.releases.set(release!, startOf(line));
  }

  /** A command that starts no member. */
  readCommand(words: readonly Traced[]): void {
    const line = words.map(({ text }) => text).join(" "),
      at = startOf(words[0]!),
      program = baseName(words[0]!.text);
    const size = /(?:_config\/size\b.*value|\/new\?size)=(\d{1,2})\b/.exec(line)?.[1];
    if (size !== undefined) this.discoverySize = Number(size);
    else if (/etcdctl\b.* member add /.test(line) && !/--learner/.test(line)) {
      words.forEach(known);
      const urls = /--peer-urls[= ](\S+)/.exec(line)?.[1] ?? / member add \S+ (http\S+)/.exec(line)?.[1];
      if (urls === undefined) throw new CannotTell("unread", line, at);
      if (!this.added.some(({ peerUrls }) => peerUrls.join() === urls)) {
        this.added.push({ peerUrls: urls.split(","), at });
      }
    } else if (
      (hasSetting(line) && program !== "grep" && !/grpc-proxy|gateway/.test(line)) ||
      /etcd[cu]tl\b.* (?:member (?:add|remove|update)|snapshot restore)|^sed .*-i|^eval |^iptables .*(?:DROP|REJECT)/
        .test(line) ||
      (/^(?:source|\.)$/.test(program) && !/rc$|profile/.test(line))
    ) throw new CannotTell("unread", line, at);
  }
}
