// Generates each machine's periodic jobs: snapshots, defragmentation and a certificate expiry check. Each job
// is a script, a systemd service and a timer.

import type { ReviewPart } from "../form.ts";
import { CERTIFICATE_ALERT_DAYS } from "./alerts.ts";
import {
  type Draft,
  lines,
  MEMBER_SETTINGS,
  METRIC_FILES,
  PROGRAMS,
  SCRIPTS,
  SNAPSHOTS,
  UNITS,
} from "./draft.ts";
import { SANDBOX } from "./member.ts";
import type { Purpose } from "./purposes_en.ts";
import type { Deployment } from "./deployment.ts";

interface Job {
  readonly name: string;
  readonly part: ReviewPart;
  readonly purposes: readonly [script: Purpose, timer: Purpose];
  readonly description: string;
  readonly script: (deployment: Deployment) => string;
  /** The rest of the service file, after the script's path in ExecStart. */
  readonly service: string;
  readonly writes: readonly string[];
  readonly timer: string;
}

const JOBS: readonly Job[] = [{
  name: "etcd-check-certificates",
  part: "renewal",
  purposes: ["certificateCheck", "certificateTimer"],
  description: "etcd certificate expiry check",
  script: certificateCheck,
  service: "\nTimeoutStartSec=1min",
  writes: [METRIC_FILES],
  timer: "OnActiveSec=1min\nOnCalendar=hourly",
}, {
  name: "etcd-snapshot",
  part: "snapshots",
  purposes: ["snapshot", "snapshotTimer"],
  description: "etcd snapshot, verified by a test restore",
  script: snapshot,
  service: `
TimeoutStartSec=1h
# The member has priority for CPU, disk and memory.
Nice=10
IOSchedulingPriority=7
OOMScoreAdjust=1000`,
  writes: [SNAPSHOTS, METRIC_FILES],
  timer: "OnCalendar=*-*-* 00/6:00:00 UTC\nRandomizedDelaySec=1h\nPersistent=true",
}, {
  name: "etcd-defrag",
  part: "defragmentation",
  purposes: ["defrag", "defragTimer"],
  description: "etcd defragmentation, one member at a time",
  script: defragmentation,
  service: " --if-leader\nTimeoutStartSec=2h",
  writes: [],
  timer: "OnCalendar=Sun *-*-* 03:00:00 UTC\nAccuracySec=1s",
}];

export function timerFiles(deployment: Deployment): readonly Draft[] {
  return JOBS.flatMap(({ name, part, purposes, description, script, service, writes, timer }): Draft[] => {
    const unit = (ending: string, purpose: Purpose, body: string): Draft => ({
      path: `all${UNITS}/${name}.${ending}`,
      purpose,
      part,
      format: "settings",
      body: `[Unit]\nDescription=${description}\n\n${body}`,
    });
    const sandbox = SANDBOX + lines(writes.length > 0 && `ReadWritePaths=${writes.join(" ")}`);
    const start = `[Service]\nType=oneshot\nUser=etcd\nGroup=etcd\nExecStart=${SCRIPTS}/${name}${service}\n`;
    return [
      {
        path: `all${SCRIPTS}/${name}`,
        purpose: purposes[0],
        part,
        format: "script",
        body: script(deployment),
      },
      unit("service", "service", start + (deployment.parts.has("sandbox") ? sandbox : "")),
      unit("timer", purposes[1], `[Timer]\n${timer}\n\n[Install]\nWantedBy=timers.target\n`),
    ];
  });
}

/** The names of the deployment's systemd timers. */
export function timersOf({ parts }: Deployment): readonly string[] {
  return JOBS.filter(({ part }) => parts.has(part)).map(({ name }) => `${name}.timer`);
}

/** etcdutl came with 3.5, and etcdctl lost `snapshot restore` in 3.6. */
export function snapshotCommand({ form }: Deployment, verb: "restore" | "status"): string {
  return `${PROGRAMS}/${form.release === "3.4" ? "etcdctl" : "etcdutl"} snapshot ${verb}`;
}

function certificateCheck({ form }: Deployment): string {
  return `metrics=${METRIC_FILES}/etcd-certificates.prom
status=0
for name in server peer admin ca peer-ca; do
  file=${form.certificateDir}/$name.crt
  end=$(openssl x509 -in $file -noout -enddate)
  echo "etcd_certificate_end_timestamp_seconds{certificate=\\"$name\\"} $(date -d "\${end#*=}" +%s)"
  if ! openssl x509 -in $file -noout -checkend $((${CERTIFICATE_ALERT_DAYS} * 86400)) >/dev/null; then
    echo "$file is valid until \${end#*=}, and was not renewed." >&2
    status=1
  fi
done >$metrics.new
mv $metrics.new $metrics
exit $status
`;
}

function snapshot(deployment: Deployment): string {
  const statusCommand = snapshotCommand(deployment, "status");
  return `. ${MEMBER_SETTINGS}
keep=12
fail() { echo "$1" >&2; exit 1; }
own() { ENDPOINTS=$ETCD_ADVERTISE_CLIENT_URLS ${SCRIPTS}/etcd-ctl "$@"; }
report() (
  umask 022
  metrics=${METRIC_FILES}/$1.prom
  shift
  printf '%s\\n' "$@" >"$metrics.new"
  mv "$metrics.new" "$metrics"
)
umask 077
cd ${SNAPSHOTS}

# One run at a time; a run that was killed may have left its directory behind.
exec 9<.
flock -n 9 || fail "Another snapshot is being taken."
rm -rf trial
mkdir trial
trial=
trap '[ -z "$trial" ] || { kill -9 $trial; wait $trial; } 2>/dev/null || true; rm -rf ${SNAPSHOTS}/trial' EXIT
trap 'exit 1' INT TERM

# A partitioned member would return a stale snapshot. This read fails without quorum.
own get health >/dev/null
alarms=$(own alarm list)
case $alarms in *CORRUPT*) fail "The CORRUPT alarm is active. The older snapshots are kept." ;; esac
needed=$((3 * $(du -k "$ETCD_DATA_DIR/member/snap/db" | cut -f1) + 524288))
[ "$(df -Pk . | awk 'NR == 2 { print $4 }')" -gt $needed ] || fail "A snapshot needs $needed KiB in $PWD."
cd trial
own --command-timeout=30m snapshot save snapshot.db

# Members that have compacted to the same revision must have the same hash. Unreachable members are skipped.
revision=$(own get health -w fields | sed -n 's/^"Revision" : //p')
hashes=$(${SCRIPTS}/etcd-ctl --command-timeout=2m endpoint hashkv --rev="$revision" -w json |
  grep -oE '"hash":[0-9]+,"compact_revision":-?[0-9]+' | sort -u | cut -d, -f2 | sort | uniq -c |
  awk '$1 > most { most = $1 } END { print most + 0 }')
keys=$(${statusCommand} snapshot.db -w json | sed -n 's/.*"totalKey":\\([0-9]*\\).*/\\1/p')
report etcd-snapshot-checks "etcd_hashkv_distinct $hashes" "etcd_backup_keys \${keys:-0}"

# The restore verifies the file's hash. A single-member cluster then starts from it, on Unix sockets in this directory.
alone="--name trial --data-dir data --initial-cluster trial=unix://peer:0 --initial-advertise-peer-urls unix://peer:0"
# shellcheck disable=SC2086
${snapshotCommand(deployment, "restore")} snapshot.db $alone
: >log
# shellcheck disable=SC2086
env -i ${PROGRAMS}/etcd $alone --listen-peer-urls unix://peer:0 \\
  --listen-client-urls unix://client:0 --advertise-client-urls unix://client:0 >>log 2>&1 &
trial=$!
seconds=0
until grep -q 'ready to serve client requests' log; do
  seconds=$((seconds + 1))
  if [ $seconds -gt 900 ] || ! kill -0 $trial; then
    tail log >&2
    fail "etcd did not start from the snapshot. The older ones are kept."
  fi
  sleep 1
done

cd ..
file=etcd-$(date -u +%Y%m%dT%H%M%SZ).db
mv trial/snapshot.db "$file"
# Copy "$file" off the machine here. If that fails, the script exits without reporting success.
printf '%s\\n' etcd-*.db | sort -r | tail -n +$((keep + 1)) | xargs -r rm --

report etcd-snapshot "etcd_snapshot_tried_timestamp_seconds $(date +%s)"
echo "$PWD/$file is saved and verified."
`;
}

function defragmentation({ form, machines }: Deployment): string {
  const members = machines.map(({ clientUrl }) => clientUrl).join(" ");
  const far = machines.filter(({ name }) => form.farMachines?.includes(name)).map(({ clientUrl }) =>
    clientUrl
  );
  return `. ${MEMBER_SETTINGS}
members="${members}"
# A leader in a far site slows every write, so these members are never handed the lead.
far="${far.join(" ")}"
pause=\${PAUSE_SECONDS:-30}
fail() { echo "$1" >&2; exit 1; }
at() { url=$1; shift; ENDPOINTS=$url ${SCRIPTS}/etcd-ctl "$@"; }

# status URL FIELD. Numbers are handled as text, because jq would round a member ID.
status() {
  json=$(at "$1" endpoint status -w json) || fail "$1 is not responding."
  echo "$json" | sed -n "s/.*\\"$2\\":\\([0-9]*\\).*/\\1/p"
}

leads() {
  id=$(status "$1" member_id) && leader=$(status "$1" leader) || exit 1
  [ "$id" = "$leader" ]
}

# Defragmentation is worth the pause if at least 100 MiB and a quarter of the file are free.
fragmented() {
  size=$(status "$1" dbSize) && used=$(status "$1" dbSizeInUse) || exit 1
  [ $((size - used)) -ge 104857600 ] && [ $((size - used)) -ge $((size / 4)) ]
}

# Uses a read, because "endpoint health" fails during a NOSPACE alarm, when this script is needed most.
all_answer() {
  for one in $members; do
    at "$one" --command-timeout=10s get health >/dev/null || fail "$one is not responding. Aborting."
  done
}

mode=\${1:-}
case $mode in
  --if-leader) leads "$ETCD_ADVERTISE_CLIENT_URLS" || { echo "Skipped: this member is not the leader."; exit 0; } ;;
  --all | '') ;;
  *) fail "usage: etcd-defrag [--all | --if-leader]" ;;
esac

# During a NOSPACE alarm, writes have stopped already, so waiting for a member that is down protects nothing.
if [ "$mode" = --all ] && ${SCRIPTS}/etcd-ctl alarm list | grep -q NOSPACE; then
  answering=
  for member in $members; do
    if at "$member" --command-timeout=10s get health >/dev/null 2>&1; then
      answering="$answering $member"
    else
      echo "Skipped $member, which is not responding. Its full file will raise the alarm again when it returns." >&2
    fi
  done
  members=\${answering:?No member is responding.}
fi

followers='' last=''
for member in $members; do
  if leads "$member"; then last=$member; else followers="$followers $member"; fi
done

previous=
for member in $followers $last; do
  if [ "$mode" != --all ] && ! fragmented "$member"; then
    echo "$member has little to reclaim."
    continue
  fi
  # Give the previous member time to catch up, and its clients time to reconnect.
  [ -z "$previous" ] || sleep "$pause"
  all_answer
  if leads "$member"; then
    for other in $members; do
      for unfit in $member $far; do [ "$other" != "$unfit" ] || continue 2; done
      id=$(status "$other" member_id)
      at "$member" move-leader "$(printf %x "$id")"
      break
    done
  fi
  at "$member" --command-timeout=15m defrag
  previous=$member
done
`;
}
