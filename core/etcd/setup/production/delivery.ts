// Generates the scripts that copy files to the machines, install them and deploy renewed certificates.

import { type Draft, lines, METRIC_FILES, SCRIPTS, SNAPSHOTS } from "./draft.ts";
import type { Deployment } from "./deployment.ts";

export function deliveryFiles(deployment: Deployment): readonly Draft[] {
  return [
    { path: "send.sh", purpose: "send", part: null, format: "script", body: send(deployment) },
    { path: "install.sh", purpose: "install", part: null, format: "script", body: install(deployment) },
    { path: "renew.sh", purpose: "renew", part: "renewal", format: "script", body: renew(deployment) },
  ];
}

function send({ machines }: Deployment): string {
  return `cd "$(dirname "$0")"
name=\${1:-}
case $name in
${machines.map(({ name, host }) => `  "${name}") host=${host} ;;`).join("\n")}
  *) echo "usage: $0 ${machines.map(({ name }) => name).join("|")} [PATH...]" >&2; exit 2 ;;
esac
shift
[ $# -gt 0 ] || set -- all "machines/$name"
ls -d "$@" >/dev/null

# Each machine receives only its own keys. COPYFILE_DISABLE excludes macOS's ._ files.
# shellcheck disable=SC2029
COPYFILE_DISABLE=1 tar -cf - install.sh "$@" | ssh "$host" \\
  "d=\\$(mktemp -d) && trap 'rm -rf \\"\\$d\\"' EXIT && tar -xf - -C \\"\\$d\\" && sudo -n sh \\"\\$d/install.sh\\" $name"
`;
}

function install({ form, isEncrypted, parts }: Deployment): string {
  const { dataDir, certificateDir } = form;
  const sameAuthority = `
# A different CA would cut this member off from its peers at its next restart.
for file in ca.crt peer-ca.crt; do
  sent=machines/$name${certificateDir}/$file
  [ -f "$sent" ] || fail "$sent is missing: run certificates.sh first."
  [ ! -f "${certificateDir}/$file" ] || cmp -s "$sent" "${certificateDir}/$file" ||
    fail "${certificateDir}/$file is from a different CA. Use the folder that contains this cluster's authority/."
done
`;
  const folders = lines(
    `install -d -o etcd -g etcd -m 700 ${dataDir}`,
    parts.has("snapshots") && `install -d -o etcd -g etcd -m 700 ${SNAPSHOTS}`,
    (parts.has("snapshots") || parts.has("renewal")) && `install -d -o etcd -g etcd -m 755 ${METRIC_FILES}`,
  );
  return `cd "$(dirname "$0")"
umask 022
fail() { echo "$1" >&2; exit 1; }
name=\${1:?usage: install.sh NAME}
[ -d "machines/$name" ] || fail "machines/$name is missing."
${isEncrypted ? sameAuthority : ""}
# Files are replaced by renaming, so a running member never reads a partial file.
put() {
  (cd "$1" && find . -type f) | while read -r file; do
    target=\${file#.}
    case $target in
      *.key) group=etcd mode=640 ;;
      ${SCRIPTS}/*) group=root mode=755 ;;
      *) group=root mode=644 ;;
    esac
    install -D -o root -g $group -m $mode "$1$target" "$target.new"
    mv "$target.new" "$target"
  done
}

if [ -d all ]; then
  # The etcd user will own the data directory, so the directory must contain nothing else.
  for entry in ${dataDir}/*; do
    case \${entry##*/} in
      '*' | member* | lost+found) ;;
      *) fail "$entry does not belong to this member. Move it, or choose another data directory." ;;
    esac
  done
  put all
  systemd-sysusers etcd.conf
${folders.replace(/^(?=.)/gm, "  ")}  systemctl daemon-reload
fi
put "machines/$name"
`;
}

function renew({ form, machines }: Deployment): string {
  return `cd "$(dirname "$0")"
./certificates.sh
# Every run deploys to every machine, so a machine that was down catches up on the next run.
status=0
${
  machines.map(({ name }) => `./send.sh ${name} machines/${name}${form.certificateDir} || status=1`).join(
    "\n",
  )
}
exit $status
`;
}
