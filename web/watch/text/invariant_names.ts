// The names of the invariants. Only parts that load on demand show them.

type Names = Readonly<Record<string, string>>;

const EN: Names = {
  oneLeaderPerTerm: "One leader per term",
  logMatching: "Log matching",
  leaderCompleteness: "Leaders have all committed entries",
  committedNeverChanges: "Committed entries never change",
  statesAgree: "Same log, same state",
  monotone: "Term and commit index never decrease",
  comesBack: "A member can restart from its own disk",
  linearizable: "Reads are linearizable",
  durableBeforeAnswer: "On disk before acknowledged",
  acknowledgedStays: "Acknowledged writes are durable",
  servedOnce: "A command takes effect once",
  leadershipStays: "A leader with a quorum is not deposed",
  watchTellsAll: "A watch sends each change once",
  leaseKept: "A lease never expires early",
  leaseEnds: "A lease expires unless renewed",
  convergence: "Without faults, members converge",
  assertion: "Internal checks pass",
};

const ZH: Names = {
  oneLeaderPerTerm: "每个任期至多一个领导者",
  logMatching: "日志匹配",
  leaderCompleteness: "领导者拥有一切已提交的日志",
  committedNeverChanges: "已提交的不再改变",
  statesAgree: "日志相同则键值相同",
  monotone: "任期和提交只增不减",
  comesBack: "成员能从自己的磁盘重启",
  linearizable: "读取不会返回更旧的值",
  durableBeforeAnswer: "先落盘，再确认",
  acknowledgedStays: "已确认的写入不会丢失",
  servedOnce: "一条命令只执行一次",
  leadershipStays: "得到多数成员响应的领导者留任",
  watchTellsAll: "监听（watch）把每次改变恰好发送一次",
  leaseKept: "租约（lease）持续到约定的时间",
  leaseEnds: "不续期的租约（lease）会结束",
  convergence: "没有故障时，所有成员一致",
  assertion: "成员的内部检查通过",
};

export const INVARIANT_NAMES = { en: EN, zh: ZH };
