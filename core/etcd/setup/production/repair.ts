// Generates two recovery scripts: etcd-rejoin for one member's lost data, and etcd-restore for a majority's.
// Both add checks and retries to the commands of core/etcd/procedures, and keep the old data.

import { commandContext } from "../../procedures/procedures.ts";
import {
  type CommandContext,
  keepDataCommand,
  restoreCommand,
  REVISION_BUMP,
  STEPS,
} from "../../procedures/steps.ts";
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
  `echo "Any old data is in $ETCD_DATA_DIR/member.NUMBER. Delete it once the cluster is healthy."`;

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
      MEMBERS: '"$ETCD_INITIAL_CLUSTER"',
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
  return `usage="usage: etcd-restore SNAPSHOT TOKEN [--skip-hash-check]
Give every machine the same token, and every attempt a new one, such as restored-$(date +%s)."
case \${2:-} in '' | -*) fail "$usage" ;; esac
file=$1 TOKEN=$2
shift 2
case $* in '' | --skip-hash-check) ;; *) fail "$usage" ;; esac
[ -f "$file" ] || fail "$file is not a file."

# The same token gives the same cluster ID, so a member with other data could join.
used=$ETCD_DATA_DIR/member.tokens
if [ "$TOKEN" = "$ETCD_INITIAL_CLUSTER_TOKEN" ] || grep -qsxF "$TOKEN" "$used"; then
  fail "The token $TOKEN was used before. Make a new one, and restore every machine with it."
fi
trap 'rm -rf "$ETCD_DATA_DIR/member.restoring"' EXIT

# Clients have seen revisions newer than the snapshot. Bumping the revision past those, and marking the history
# as compacted, makes watchers and Kubernetes' caches re-read everything.
bump="${REVISION_BUMP}"
${olderPatches}# shellcheck disable=SC2086,SC2015
${restoreCommand(context, '"$file" "$@"', "$bump")} || fail "The restore failed."
echo "$TOKEN" >>"$used"

${OLD_DATA_NOTE}
echo "Restored $(sha256sum <"$file" | cut -c1-12) as $TOKEN. Every machine must print this same line."
`;
}
