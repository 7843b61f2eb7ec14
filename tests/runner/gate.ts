// The slow and end-to-end tests that CI runs on every change, after the static checks and the quick tier.
// All others run nightly, and before a release. runner_test.ts keeps this list within its budget.

const SAFETY_SEARCHES = [
  "tests/core/cluster/sim/faults_slow_test.ts",
  "tests/core/cluster/verification/spec_slow_test.ts",
  "tests/core/member/cluster_journal_slow_test.ts",
  "tests/core/member/large_data_slow_test.ts",
  "tests/core/member/wal/crash_slow_test.ts",
  "tests/diagnosis/advice_short_slow_test.ts",
  "tests/simulator/broken_slow_test.ts",
  "tests/simulator/model_checker_slow_test.ts",
  "tests/simulator/seeds_slow_test.ts",
  "tests/tcp/disk/power_loss_slow_test.ts",
  "tests/web/live/lifecycle_slow_test.ts",
  "tests/player/kept_lecture_slow_test.ts",
];

/** Real processes that must lose no write, answer as etcd does, and let no stranger in. */
const REAL_MEMBERS = [
  "tests/join/join_e2e_test.ts",
  "tests/join/majority_e2e_test.ts",
  "tests/join/memory_e2e_test.ts",
  "tests/join/restart_e2e_test.ts",
  "tests/join/service_starts_e2e_test.ts",
  "tests/local_cluster/local_cluster_e2e_test.ts",
  "tests/run/one_member_e2e_test.ts",
  "tests/storm/storm_e2e_test.ts",
  "tests/tcp/against_etcd/differential_e2e_test.ts",
  "tests/tcp/against_etcd/etcdctl_e2e_test.ts",
  "tests/tcp/against_etcd/mixed_cluster_e2e_test.ts",
  "tests/tcp/api/bad_bodies_e2e_test.ts",
  "tests/tcp/api/hostile_clients_e2e_test.ts",
  "tests/tcp/api/lease_e2e_test.ts",
  "tests/tcp/api/lock_elect_e2e_test.ts",
  "tests/tcp/api/protection_e2e_test.ts",
  "tests/tcp/api/watch_e2e_test.ts",
  "tests/tcp/credentials/auth_e2e_test.ts",
  "tests/tcp/credentials/auth_guards_e2e_test.ts",
  "tests/tcp/credentials/tls_e2e_test.ts",
  "tests/tcp/disk/file_disk_e2e_test.ts",
  "tests/tcp/disk/kill_e2e_test.ts",
  "tests/tcp/disk/quota_e2e_test.ts",
  "tests/tcp/disk/sync_e2e_test.ts",
  "tests/tcp/disk/tight_disk_e2e_test.ts",
  "tests/tcp/peer/rejoin_e2e_test.ts",
  "tests/tcp/peer/snapshot_transfer_e2e_test.ts",
];

/** Watching, sizing and running a cluster, in a browser. */
const THREE_USES = [
  "tests/web/first_pass_e2e_test.ts",
  "tests/web/watch_e2e_test.ts",
  "tests/web/live/cluster_e2e_test.ts",
  "tests/web/accessibility/watch_e2e_test.ts",
  "tests/web/layout/pictures_e2e_test.ts",
  "tests/web/app/weight_e2e_test.ts",
  "tests/lessons/playthrough/every_lesson_e2e_test.ts",
  "tests/sizing/sizing_page_e2e_test.ts",
  "tests/join/live_view_e2e_test.ts",
];

/** The samples of released runs, links and progress are in the quick tier. */
const RELEASED_DATA = [
  "tests/core/cluster/timeline/replay_slow_test.ts",
  "tests/lessons/course/lessons_slow_test.ts",
  "tests/run/behaviour_slow_test.ts",
  "tests/tcp/against_etcd/etcd_data_dir_e2e_test.ts",
  "tests/tcp/against_etcd/snapshot_e2e_test.ts",
  "tests/tcp/disk/released_data_e2e_test.ts",
  "tests/web/live/cluster_storage_e2e_test.ts",
  "tests/web/live/disk_e2e_test.ts",
];

const INSTALLED_PACKAGE = [
  "tests/command/bundle_e2e_test.ts",
  "tests/command/command_e2e_test.ts",
  "tests/command/install_e2e_test.ts",
  "tests/command/play_task_e2e_test.ts",
];

const ONE_PASS_THROUGH_EACH_EXTRA = [
  "extras/game/tests/class_e2e_test.ts",
  "extras/graders/tests/check/check_main_e2e_test.ts",
  "extras/incidents/tests/incidents_page_slow_test.ts",
  "extras/incidents/tests/real_incidents_e2e_test.ts",
  "extras/write_raft/tests/sandbox_page_e2e_test.ts",
];

/** Of the shell scripts and the Go code, which needs more than Node. */
const OTHER_LINTERS = ["tests/lint_e2e_test.ts"];

export const GATE: readonly string[] = [
  ...SAFETY_SEARCHES,
  ...REAL_MEMBERS,
  ...THREE_USES,
  ...RELEASED_DATA,
  ...INSTALLED_PACKAGE,
  ...ONE_PASS_THROUGH_EACH_EXTRA,
  ...OTHER_LINTERS,
];
