// @ts-check

/** @type {import("#core/base/extra.ts").Extra} */
export default {
  page: {
    name: "write",
    entry: "extras/write_raft/web/WritePage.svelte",
    en: {
      title: "Write Raft",
      about: "Implement its rules, with tests that explain",
      result: "Write Raft yourself",
      invitation: "Write Raft: implement its rules yourself",
    },
    zh: {
      title: "自己写 Raft",
      about: "实现它的规则，测试会解释错在哪里",
      result: "自己写 Raft",
      invitation: "自己写 Raft 的规则",
    },
  },
  content: { module: "virtual:write-raft", entry: "extras/write_raft/content/exercises.ts" },
  codeHost: "extras/write_raft/jobs/code_host.ts",
  codeHostAssets: [{ folder: "node_modules/@jitl/quickjs-ng-wasmfile-release-sync/dist", files: /\.wasm$/ }],
};
