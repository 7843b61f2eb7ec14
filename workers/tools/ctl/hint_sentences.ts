// The hints of `ctl`, in each language. etcdctl's own errors stay in English.

import { FLOTILLA } from "#core/base/command_name.ts";
import { languageAt } from "../../deno/process/language.ts";

const EN = {
  noQuorum: (endpoint: string) =>
    `${endpoint} has no leader: a majority of the members must be up, and it must reach them. get --consistency=s reads its own copy.`,
  cutOff: (endpoint: string) => `${endpoint} is cut off from its cluster.`,
  silent: (endpoint: string) => `${endpoint} has stopped answering.`,
  repeat: (name: string, flag: string) =>
    `The cluster still works: ${name} answers with a majority. Repeat the command with ${flag}.`,
  askOther: (name: string) => `The cluster still works: ${name} answers with a majority. Ask it instead:`,
  refused: (url: string) => `Nothing listens at ${url}.`,
  refusedByAll: (url: string) =>
    `Nothing listens at ${url}. Name a running member with --endpoints, or start one, in its own folder if it has run before: ${FLOTILLA} member`,
  unreachable: (url: string, error: string) => `Cannot connect to ${url}: ${error}.`,
  tlsFailed: (url: string, error: string) =>
    `TLS failed at ${url}: ${error}. Check --cacert, or use http:// if the member has no TLS.`,
  certificate: (hasOne: boolean) => `a client certificate${hasOne ? " from its own CA" : ""} (--cert, --key)`,
  mute: (url: string, needs: string) =>
    `${url} accepts connections, but does not answer. It may be waiting for a majority, be paused, be a peer port, or need ${needs}.`,
};

const ZH: typeof EN = {
  noQuorum: (endpoint) =>
    `${endpoint} 没有领导者：必须有过半成员在运行，而且它能连上它们。get --consistency=s 可以读取它自己的副本。`,
  cutOff: (endpoint) => `${endpoint} 与集群断开了。`,
  silent: (endpoint) => `${endpoint} 不再响应。`,
  repeat: (name, flag) => `集群仍在工作：${name} 属于多数派，能够响应。请加上 ${flag} 重试。`,
  askOther: (name) => `集群仍在工作：${name} 属于多数派，能够响应。请改为向它请求：`,
  refused: (url) => `${url} 上没有程序在监听。`,
  refusedByAll: (url) =>
    `${url} 上没有程序在监听。请用 --endpoints 指定一个运行中的成员，或者启动一个（运行过的成员要在它自己的目录里启动）：${FLOTILLA} member`,
  unreachable: (url, error) => `无法连接 ${url}：${error}。`,
  tlsFailed: (url, error) =>
    `${url} 的 TLS 握手失败：${error}。请检查 --cacert；如果成员没有启用 TLS，请用 http://。`,
  certificate: (hasOne) => `${hasOne ? "它自己的 CA 签发的" : ""}客户端证书（--cert、--key）`,
  mute: (url, needs) =>
    `${url} 接受连接，但不响应。它可能在等待多数派、已被暂停、是对等端口，或者需要：${needs}。`,
};

export const HINTS = languageAt(Deno.stderr) === "zh" ? ZH : EN;
