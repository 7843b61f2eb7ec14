// What `cluster run` and `cluster view` print, in Chinese.

import { FLOTILLA } from "#core/base/command_name.ts";
import type { Language } from "#core/base/language.ts";
import { phrased, type Reason } from "#core/base/reason.ts";
import { SHARED_SENTENCES_ZH } from "#core/etcd/diagnosis/sentences_zh.ts";
import type { FAULT_OBJECTIONS } from "#core/etcd/link_faults.ts";
import { STORY_SENTENCES_ZH } from "#core/etcd/story_sentences_zh.ts";
import type { RUN_SENTENCES } from "./sentences.ts";
import { CLUSTER_SENTENCES_ZH, ETCD_LINE_ZH } from "./start_sentences_zh.ts";

const NEEDS_START = `需要由 ${FLOTILLA} cluster start 启动的集群。`;
const CHANGES: Readonly<Record<string, string>> = { add: "添加", remove: "移除", promote: "晋升" };
const FIXED: Readonly<Record<string, string>> = { number: "数量", data: "数据", sites: "站点" };
const WITHOUT_TRACE_OFF = "去掉 --experimental-flotilla-trace=false（也要从它的 member/start.json 里去掉）";

export const RUN_SENTENCES_ZH: typeof RUN_SENTENCES & typeof FAULT_OBJECTIONS = {
  liveView: (url) => `实时视图：${url}\n按 Ctrl-C 关闭。成员会继续运行。`,
  faultsRemain: () => "注入的故障仍然有效。要结束它们，请运行：",

  row: (start, facts) => `${start}  ${facts}`,
  facts: (first, next) => `${first}，${next}`,
  running: () => "运行中",
  paused: () => "已暂停",
  stopped: () => "已停止",
  absent: () => "已停止或已断开",
  notOnLoopback: (url) => `不在回环地址上，位于 ${url}`,
  leader: () => "领导者",
  learner: () => "学习者",
  wiped: () => "数据已清空",
  cutOff: (names) => `与 ${names} 断开`,
  delayed: (ms, name) => `到 ${name} 延迟 +${ms} ms`,
  addedByHand: (name, isLeader) =>
    `${name}${isLeader ? "（领导者）" : " "}是手动添加的，分区和延迟对它无效。`,
  leaderIs: (name) => `领导者是 ${name}。`,
  withoutMemberList: () => "还没有成员发来成员列表。",
  withoutLeader: () => "没有领导者。",
  share: (names, count, all) => `${names} 是 ${all} 个投票成员中的 ${count} 个`,
  minority: (share) => `${share}，属于少数派。在这一侧写入会超时：`,
  majority: (share, hasLeader) =>
    `${share}，属于多数派。${hasLeader ? "" : "选出领导者后，"}在这一侧写入会成功：`,
  noDirectQuorum: (share) => `${share}，但其中谁也不能直接连通法定人数。在这一侧写入会超时：`,
  cutFromLeader: (names, leader) => `${names} 连不上领导者 ${leader}。在这里写入会超时：`,
  servedPart: (names, leader) =>
    leader === ""
      ? `无论谁当选，${names} 都能连上它。选出领导者后，在这里写入会成功：`
      : `${names} 构成法定人数，领导者是 ${leader}。在这里写入会成功：`,
  dependsOnElection: (share, names) =>
    `${share}，属于多数派，但彼此之间有链路被切断。只有 ${names} 可能当选，写入要发给连得上当选者的成员。可以试试：`,
  dependsOnDelays: (share) =>
    `${share}，属于多数派。只有彼此之间的延迟远小于选举超时，它们才能提交。可以试试：`,
  dependsOnUnseen: (share, names) =>
    `${share}，属于多数派，但本机看不到 ${names}，不知道是否还在运行。可以试试：`,

  waitingFor: (what) => `正在等待${what}`,
  because: (what, obstacle) => `${what}：${obstacle}`,
  gaveUp: (what, seconds, obstacle) => `等待${what}已有 ${seconds} 秒，不再等待：${obstacle}`,
  noResponse: () => "还没有响应",
  clusterAt: (address) => ` ${address} 上的集群`,
  aLeader: () => "领导者",
  toStop: (process) => ` ${process} 停止`,
  allToStop: () => "各进程停止",
  toJoin: (name) => ` ${name} 加入`,
  toCatchUp: (name) => ` ${name} 追上日志`,
  toLearnOf: (name) => `各成员得知 ${name} 的加入`,
  toChange: (change) => `集群${change} `,
  change: (verb, name) => `${CHANGES[verb]} ${name}`,
  noneElected: () => "还没有选出",
  tooFewRun: (up, all, quorum) => `${all} 个投票成员中有 ${up} 个在运行，法定人数是 ${quorum}`,
  noMemberList: () => "还没有成员发来成员列表",
  lacksQuorum: (name) => `${name} 凑不够法定人数`,
  leaderUnknown: () => "还有成员不知道领导者是谁",
  lacksLeader: () => "没有领导者",
  lags: (name, catchingUp) => `${name} ${catchingUp}`,
  itLags: (catchingUp) => `它${catchingUp}`,
  listIsOld: (name) => `${name} 还没跟上`,
  notApplied: () => "变更还没有应用",
  tooEarly: (error) => `${error}（成员必须已连通 5 秒）`,
  withFaults: (obstacle, faults) => `${obstacle}（${faults}）`,
  isDown: (name) => `${name} 没有运行`,
  linksAreCut: () => "有链路被切断",

  error: (text) => `错误：${text}`,
  fromRunner: (text) => text,
  needsVerb: () => "run 后面需要一个命令，例如 status 或 fail infra1；--help 会列出全部命令",
  unknownVerb: (verb, verbs) => `没有“${verb}”这个命令；可用的有 ${verbs}`,
  needsName: (verb) => `${verb} 需要成员或进程的名称`,
  usage: (verb, operands) =>
    `请写成 ${verb} ${operands}${verb === "add" ? "" : "，其中 WHAT 是站点、成员或 leader"}`,
  noLink: () => "这些成员之间没有链路",
  unknownMember: (word, known) => `没有名为“${word}”的站点或成员；现有 ${known}`,
  unknownProcess: (word, known) => `没有名为 ${word} 的进程；现有 ${known}`,
  notASite: (word, operands) => `“${word}”不是站点；请写成 add ${operands}，成员的名称会自动选定`,
  notADelay: (word, seconds) => `“${word}”不是 0 到 ${seconds} 秒之间的延迟；请写成 100ms 这样`,
  noFormerLeader: (command) => `没有成员是以“leader”的名义停掉的；请写成 ${command}`,
  noRunner: (verb, address) =>
    `${address} 上没有集群响应“${verb}”；如果 ${FLOTILLA} cluster start 正在运行，请用 -p 指定它的控制端口`,
  notManaged: (name) =>
    `${name} 是手动添加的，本命令管不到它的进程和链路；请用“cluster run remove ${name}”和“cluster run add”替换它`,
  wouldBypass: (names) =>
    `这个故障不会生效：${names} 的对等地址是手动设置的，流量不经过中继；请用“cluster run remove ${names}”和“cluster run add”替换它`,
  mustNotRejoin: (name) => `${name} 丢失了数据，不能用原来的 ID 重新加入；请先移除 ${name}，再添加新成员`,
  notForProcfile: (what) => `不能改变 Procfile 成员的${FIXED[what]}；请改用 cluster start --members 3`,
  noEtcdInProcfile: () => `在这个 Procfile 里没有找到 etcd：${ETCD_LINE_ZH}`,
  notInProcfile: (name) => `不知道这个 Procfile 的哪个进程在运行 ${name}；请用 stop 或 start 指定进程`,
  noneRunning: () => "这个 Procfile 的成员都没有运行",
  notServing: () => "成员还没有开始服务客户端；请等集群就绪后再试",
  isRunning: (name) => `${name} 已经在运行`,
  isNotRunning: (name) => `${name} 没有运行`,
  notRestarted: (process, why) => `没有重启 ${process}：${why}`,
  hasExited: (name) => `${name} 已退出`,
  changeInProgress: () => "另一个成员变更正在进行",
  notListed: (name) => `${name} 不在集群的成员列表里`,
  isVoter: (name) => `${name} 已经是投票成员`,
  lastVoter: (name) => `不能移除 ${name}：它是本命令运行的最后一个投票成员`,
  cannotChange: (change, why) => `无法${change}：${why}`,
  needsRoot: () => "已启用认证；请以 root 登录（cluster run --user root:PASSWORD）",
  repairFirst: (names) => `请先重启或移除 ${names}`,
  healFirst: () => "请先恢复网络",
  refusedUntil: (error, step) => `${error}；${step}`,

  noneAnswers: () => "本机上没有这个集群的成员响应",
  notTaken: (name) => `${name} 没有接受这次变更；请重试`,
  elsewhere: (one, other) => `${one} 和 ${other} 都不在本机上响应；请到 ${one} 所在的机器上运行这条命令`,
  notByHand: (verb) =>
    `“${verb}”${NEEDS_START}这些成员在各自的终端里运行，按 Ctrl-C 即可停止；它们支持 isolate, cut, delay, heal, status, wait`,
  changeByHand: (verb, commands) =>
    `“${verb}”${NEEDS_START}要在这里${CHANGES[verb]}成员，请运行：${commands}`,
  memberRefuses: (url, why) => `${url} 上的成员拒绝了：${why}`,
  takesNoFaults: () =>
    `这些成员只支持 status 和 wait：它们是 etcd 本身、要求客户端证书，或运行在别的机器上。要注入故障，请用 ${FLOTILLA} cluster start 启动集群，它也能运行 etcd（--etcd）`,
  needsLogin: (url, error) => `${url} 上的成员需要登录（${error}）；请给 status 加上 --user NAME:PASSWORD`,
  notFound: (endpoints) =>
    "在回环地址的常用端口上没有找到集群，而本命令只连接回环地址。如果 cluster start 用了别的控制端口，请用 -p 指定。" +
    `对于其他地址上的成员，请运行：\n  ${FLOTILLA} ctl --endpoints ${endpoints} endpoint status --cluster`,
  notLoopback: () =>
    `本命令只连接回环地址，而 ETCDCTL_ENDPOINTS 里没有这样的地址。对于那些成员，请运行：\n  ${FLOTILLA} ctl endpoint status --cluster`,
  silentEndpoints: (urls, isSecure) =>
    `ETCDCTL_ENDPOINTS（${urls}）上没有成员响应${
      isSecure ? "；使用 TLS 时，请检查 ETCDCTL_CACERT、ETCDCTL_CERT 和 ETCDCTL_KEY" : ""
    }`,

  faultsClosed: () => "它只接受持有证书或通过套接字文件连接的客户端，所以不接受故障注入",
  faultsTraceOff: () => `它的参数关闭了故障注入；请${WITHOUT_TRACE_OFF}再启动`,
  faultsNoGateway: () => "它的参数关闭了故障注入；请加上 --enable-grpc-gateway 再启动",
  faultsBothOff: () => `它的参数关闭了故障注入；请${WITHOUT_TRACE_OFF}，并加上 --enable-grpc-gateway 再启动`,
  faultsUnderAuth: () => `启用认证时不能注入故障；可用 ${FLOTILLA} ctl --user root auth disable 关闭认证`,
  faultsInObserver: () => "观察者不接受故障注入",
  faultsTooEarly: () => "它追上日志之后才接受故障注入",
  faultsLackPort: () => "它无法在 127.0.0.1 上为故障注入打开端口",
  faultsByProxy: () => "只能从成员所在的机器注入故障；请在那里运行命令，不要经过代理",
};

const CHINESE = {
  ...SHARED_SENTENCES_ZH,
  ...STORY_SENTENCES_ZH,
  ...RUN_SENTENCES_ZH,
  ...CLUSTER_SENTENCES_ZH,
};

export function phraseIn(language: Language): (sentence: Reason) => string {
  return (sentence) => language === "zh" ? phrased(sentence, CHINESE) : sentence.text;
}
