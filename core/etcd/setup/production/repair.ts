// Generates two recovery scripts: etcd-rejoin for one member's lost data, and etcd-restore for a majority's.
// Both add checks and retries to the commands of core/etcd/procedures, and keep the old data.

import { commandContext } from "../../procedures/procedures.ts";
import {
  checksumOf,
  keepDataCommand,
  refuseOtherFile,
  refuseRunning,
  refuseUsedToken,
  replaceDataCommand,
} from "../../procedures/restore_commands.ts";
import type { CommandContext } from "../../procedures/context.ts";
import { STEPS } from "../../procedures/steps.ts";
import { type Draft, FIRST_START, MEMBER_SETTINGS, PROGRAMS, SCRIPTS } from "./draft.ts";
import type { Deployment } from "./deployment.ts";

const OPENING = `. ${MEMBER_SETTINGS}
fail() { echo "$1" >&2; exit 1; }
case $(systemctl is-active etcd || true) in
  inactive | failed) ;;
  *) fail "Stop this member first: systemctl stop etcd" ;;
esac
`;

const OLD_DATA_NOTE =
  `echo "Any old data is in $ETCD_DATA_DIR/member.NUMBER. Keep it until you know that no write is missing."`;

export function repairFiles(deployment: Deployment): readonly Draft[] {
  const script = (purpose: "rejoin" | "restore", body: string): Draft => {
    const path = `all${SCRIPTS}/etcd-${purpose}`;
    return { path, purpose, part: "repair", format: "script", body: `${OPENING}\n${body}` };
  };
  return [
    ...(canRejoin(deployment) ? [script("rejoin", rejoin(deployment))] : []),
    script("restore", restore(deployment)),
  ];
}

/** With fewer than three members, the remaining ones have no quorum. */
export function canRejoin({ machines }: Deployment): boolean {
  return machines.length >= 3;
}

function scriptContext({ form }: Deployment): CommandContext {
  return commandContext({
    release: form.release,
    programs: PROGRAMS,
    etcdctl: (_, words) => `ctl ${words}`,
    values: {
      NAME: '"$ETCD_NAME"',
      PEER_URL: '"$ETCD_INITIAL_ADVERTISE_PEER_URLS"',
      MEMBERS: '"${members:-$ETCD_INITIAL_CLUSTER}"',
      DATA_DIR: '"${ETCD_DATA_DIR:?}"',
      ID: '"$id"',
    },
  });
}

function rejoin(deployment: Deployment): string {
  const { machines } = deployment, context = scriptContext(deployment);
  return `members="${machines.map(({ clientUrl }) => clientUrl).join(" ")}"
others=$(echo "$members" | tr ' ' '\\n' | grep -vxF "$ETCD_ADVERTISE_CLIENT_URLS" | paste -sd, -)
ctl() { ENDPOINTS=$others ${SCRIPTS}/etcd-ctl "$@"; }
own_id() { echo "$1" | awk -F', ' -v url="$ETCD_INITIAL_ADVERTISE_PEER_URLS" '$4 == url { print $1 }'; }

# patiently SECONDS COMMAND... Retries: etcd rejects changes just after members connect.
patiently() {
  until=$(($(date +%s) + $1))
  shift
  until said=$("$@" 2>&1); do
    [ "$(date +%s)" -lt $until ] || fail "$said"
    sleep 1
  done
}

ctl get health >/dev/null || fail "The other members cannot serve a read. Nothing was changed."

# Remove first: with the lost member still counted, a new one would raise the quorum.
list=$(ctl member list)
id=$(own_id "$list")
[ -z "$id" ] || patiently 30 ${STEPS.remove.command(context)}
${keepDataCommand(context)}

# "unhealthy cluster" means that another member is also down: start it, or remove it if it is lost, and run
# this script again.
patiently 30 ${STEPS.add.command(context)}
echo "$said" | grep '^ETCD_INITIAL_CLUSTER' >${FIRST_START}
${STEPS.join.command()}
${OLD_DATA_NOTE}
`;
}

function restore(deployment: Deployment): string {
  const context = scriptContext(deployment);
  const olderPatches = deployment.form.release !== "3.4"
    ? ""
    : `if ! ${context.etcdutl} snapshot restore --help | grep -q bump-revision; then
  bump=
  echo "etcdctl before 3.4.27 cannot bump the revision. After the restore, restart all clients with watches." >&2
fi
`;
  return `usage="usage: etcd-restore SNAPSHOT TOKEN [--skip-hash-check] [--members NAME=PEER_URL,...]
README.md says how to make the token. Give every machine the same token and members; the default is all members."
case \${2:-} in '' | -*) fail "$usage" ;; esac
file=$1 TOKEN=$2 skip='' members=''
shift 2
while [ $# -gt 0 ]; do
  case $1 in
    --skip-hash-check) skip=$1 ;;
    --members) [ $# -gt 1 ] || fail "$usage"; members=$2; shift ;;
    *) fail "$usage" ;;
  esac
  shift
done
[ -f "$file" ] || fail "$file is not a file."
${refuseRunning(context)}

# The same token gives the same cluster ID, so a member with other data could join.
[ "$TOKEN" != "$ETCD_INITIAL_CLUSTER_TOKEN" ] || fail "This token was used before, by the first cluster."
${refuseUsedToken(context)}

# The README's token holds the file's checksum, and how far to raise the revision. Raising it, and marking the
# history as compacted, makes watchers and Kubernetes' caches re-read everything.
if echo "$TOKEN" | grep -qxE 'restored-[0-9]+-[0-9a-f]{16}-[0-9]+'; then
${refuseOtherFile('"$file"').replace(/^/gm, "  ")}
  amount=\${TOKEN##*-}
else
  echo "This token is not from README.md, so the file is not checked. After an earlier restore, the revision may go back." >&2
  amount=1000000000
fi
bump="--bump-revision $amount --mark-compacted"
${olderPatches}
trap 'rm -rf "$ETCD_DATA_DIR/member.restoring"' EXIT
${
  replaceDataCommand(context, '"$file" ${skip:+"$skip"}', "$bump").replace(
    "\n",
    "\n# shellcheck disable=SC2086\n",
  )
}

${OLD_DATA_NOTE}
echo "Restored ${checksumOf('"$file"')} as $TOKEN, with ${
  context.MEMBERS.slice(1, -1)
}. Every machine must print this same line."
`;
}
