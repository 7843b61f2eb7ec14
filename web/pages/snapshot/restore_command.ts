// The commands that create members' data directories from a snapshot, for the members of the tutorials' local
// cluster.

import { shellWord } from "#core/base/shell_word.ts";
import { initialMembers } from "#core/cluster/identity.ts";
import { FLOTILLA } from "#core/base/command_name.ts";

export type RestoreProgram = "etcd" | "flotilla";

/**
 * One command for each member, in the order of their names.
 * @param token new for each restore, so that a member with other data cannot join.
 */
export function restoreCommands(
  program: RestoreProgram,
  { fileName, size, token, hasValidHash }: {
    readonly fileName: string;
    readonly size: number;
    readonly token: string;
    readonly hasValidHash: boolean;
  },
): string {
  const members = initialMembers(size);
  const cluster = members.map(({ name, peerUrls }) => `${name}=${peerUrls[0]}`).join(",");
  // etcd 3.4 has no etcdutl, and since 3.6 etcdctl does not restore.
  const begin = program === "etcd"
    ? `$(command -v etcdutl || echo etcdctl) snapshot restore ${fileWord(fileName)}`
    : `${FLOTILLA} restore ${fileWord(fileName)}`;
  return members.map(({ name, peerUrls }) =>
    [
      begin,
      ...hasValidHash ? [] : ["--skip-hash-check"],
      `--name ${name}`,
      `--initial-cluster ${cluster}`,
      `--initial-cluster-token ${token}`,
      `--initial-advertise-peer-urls ${peerUrls[0]}`,
      `--data-dir ${name}.etcd`,
    ].join(" \\\n  ")
  ).join("\n\n");
}

/** A name that begins with a hyphen would be read as a flag. */
function fileWord(fileName: string): string {
  return shellWord(fileName.startsWith("-") ? `./${fileName}` : fileName);
}
