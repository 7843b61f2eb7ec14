// @ts-check

/** Serves a report to the user's browser. */
const SERVE_REPORT = "--allow-net=127.0.0.1";
/** With one of these arguments, `logs` only prints. */
const NO_PAGE = ["--no-page", "--json", "--help", "-h", "-"];
/** A classroom's workflow describes the submission in these, and the grade report repeats them. */
// deno-fmt-ignore
const GRADING_ENV = [
  "CLASSROOM", "ASSIGNMENT", "ASSIGNMENT_TYPE", "OWNER", "USERNAME", "SUBMISSION_TAG", "COMMIT_URL",
  "RELEASE_URL", "REVIEW_URL",
];

/** @type {import("#core/base/extra.ts").Extra} */
export default {
  page: {
    name: "logs",
    entry: "extras/graders/web/LogsPage.svelte",
    en: {
      title: "Log analysis",
      about: "See your own Raft’s log as a cluster",
      result: "Log analysis: see your program's log as a cluster",
    },
    zh: {
      title: "日志分析",
      about: "把自己程序的日志画成集群",
      result: "日志分析：把程序的日志看作集群",
    },
  },
  commands: {
    check: {
      about: "test and grade your own Raft implementation, written in any language",
      section: "grade",
      entry: "extras/graders/tools/check/main.ts",
      parts: ["extras/graders/tools/check/judge_worker.ts"],
      permissions: ["--allow-read", "--allow-write", "--allow-run", SERVE_REPORT],
      // The sandbox has to find the compilers.
      readsEnv: ["PATH", "HOME", "JAVA_HOME", "CARGO_HOME", "RUSTUP_HOME", ...GRADING_ENV],
    },
    go: {
      about: "run the Go tests of MIT's 6.5840 Raft labs deterministically",
      section: "grade",
      entry: "extras/graders/tools/go_lab/main.ts",
      parts: ["extras/graders/tools/go_lab/run_worker.ts"],
      assets: [{ folder: "extras/graders/tools/go_lab", files: /\.go(\.txt)?$/ }],
      permissions: ["--allow-read", "--allow-write", "--allow-run", SERVE_REPORT],
      readsEnv: "all",
    },
    logs: {
      about: "find invariant violations in the debug output of a Raft implementation",
      section: "grade",
      entry: "extras/graders/tools/logs/main.ts",
      opensSite: (args, isTerminal) =>
        isTerminal && args.length > 0 && !args.some((word) => NO_PAGE.includes(word)),
      permissions: ["--allow-read", "--allow-write", SERVE_REPORT],
    },
    "write-raft": {
      about: "grade solutions to the playground's JavaScript Raft exercises",
      section: "grade",
      entry: "extras/graders/tools/write_raft/main.ts",
      parts: ["extras/write_raft/jobs/check_worker.ts"],
      assets: [{ folder: "node_modules/@jitl/quickjs-ng-wasmfile-release-sync/dist", files: /\.wasm$/ }],
      permissions: ["--allow-read", "--allow-write=runs"],
      readsEnv: GRADING_ENV,
    },
  },
};
