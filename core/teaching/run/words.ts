// The comments of an exported scenario.

const en = {
  header: "Your actions in order. The cluster settles after each fault.",
  start: "The state that your cluster began with",
  actions: "What you did",
  leader: (name: string) => `In your run, ${name} won this election.`,
  leftOut: "Left out: ",
  simulatorOnly: (what: string) => `${what} (only the simulator can do this)`,
  inexpressible: (what: string) => `${what} (a scenario cannot express this)`,
  rules: "your choice of Raft rules or code (etcd has its own)",
  moreKeys: (count: number) => `${count} more of the stored keys`,
  moreActions: (count: number) => `the last ${count} of your actions (the scenario would be too long)`,
};

const zh: typeof en = {
  header: "按顺序重做你的操作。每次故障之后，先等集群稳定。",
  start: "集群原有的状态",
  actions: "你的操作",
  leader: (name) => `你的那次运行中，这次选举由 ${name} 胜出。`,
  leftOut: "已略去：",
  simulatorOnly: (what) => `${what}（只有模拟器能做到）`,
  inexpressible: (what) => `${what}（场景文件无法表达）`,
  rules: "你选的 Raft 规则或代码（etcd 用它自己的）",
  moreKeys: (count) => `另外 ${count} 个已有的键`,
  moreActions: (count) => `最后 ${count} 个操作（否则场景太长）`,
};

export const EXPORT_WORDS = { en, zh };
