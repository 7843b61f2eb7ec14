// @ts-check

/** @type {import("#core/base/extra.ts").Extra} */
export default {
  page: {
    name: "incidents",
    entry: "extras/incidents/web/IncidentsPage.svelte",
    en: {
      title: "Incidents",
      about: "Practise repairing a broken cluster",
      result: "Incidents: quota full, lost majority, other outages",
      invitation: "Incidents: repair a broken cluster with etcdctl",
    },
    zh: {
      title: "故障演练",
      about: "练习修复出了故障的集群",
      result: "故障演练：配额写满、失去多数成员等故障",
      invitation: "故障演练：集群坏了，你有 etcdctl",
    },
  },
  content: { module: "virtual:incidents", entry: "extras/incidents/content/cases.ts" },
  search: "extras/incidents/web/search.ts",
  commands: {
    incident: {
      about: "practise repairing a broken local cluster with etcdctl",
      section: "teach",
      entry: "extras/incidents/tools/main.ts",
      parts: ["extras/incidents/tools/ask_main.ts"],
      runsMembers: () => true,
      opensSite: (args) => args.some((word) => word.startsWith("--report")),
      permissions: ["--allow-read", "--allow-write", "--allow-run", "--allow-net=127.0.0.0/8"],
      // The drill's machines get only these, so that the user's ETCD_* variables cannot affect them.
      readsEnv: ["PATH", "HOME", "TMPDIR", "DENO_DIR", "XDG_CACHE_HOME", "FLOTILLA_OWN_MOUNTS"],
    },
  },
};
