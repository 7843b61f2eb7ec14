// Usage hints that are printed in the terminal once members are running.

import { FLOTILLA } from "#core/base/command_name.ts";
import { shellWord } from "#core/base/shell_word.ts";

/** For a standalone member. It has no permission to read PATH, so it shows both etcdctl and HTTP. */
export function usageHints(clientUrls: readonly string[]): string {
  return [
    `\nThe member serves clients at ${clientUrls.join(", ")}. Ctrl-C stops it.`,
    `Write to it:  ${etcdctlCommand(clientUrls)}`,
    `          or  ${httpCommand(clientUrls)}`,
    `Watch it:     run ${FLOTILLA} play, and open its address with #/attach?at=${clientUrls[0]}\n`,
  ].join("\n");
}

/** A put with etcdctl where it is installed, and otherwise with plain HTTP. */
export function writeCommand(clientUrls: readonly string[], hasEtcdctl: boolean): string {
  return hasEtcdctl ? etcdctlCommand(clientUrls) : httpCommand(clientUrls);
}

function etcdctlCommand(clientUrls: readonly string[]): string {
  const endpoints = clientUrls.map((url) => url.replace("http://", "")).join();
  return `etcdctl --endpoints=${shellWord(endpoints)} put hello world`;
}

function httpCommand([clientUrl]: readonly string[]): string {
  const body = `'${JSON.stringify({ key: btoa("hello"), value: btoa("world") })}'`;
  const url = `${clientUrl}/v3/kv/put`;
  // PowerShell passes no double quotes on to curl.exe.
  return Deno.build.os === "windows"
    ? `Invoke-RestMethod ${url} -Method Post -Body ${body}`
    : `curl --noproxy '*' ${shellWord(url)} -d ${body}`;
}
