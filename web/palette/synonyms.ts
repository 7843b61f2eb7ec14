// The field's words for one thing, each reduced to one search term. Chinese questions mix in English words, as in
// "leader 挂了", so both languages share the terms.

/** A question about distance often only names the places, such as cloud regions. */
const FAR_PLACES =
  "continents?|countries|cities|europe|asia|america|australia|virginia|oregon|ohio|california|ireland|" +
  "london|frankfurt|mumbai|singapore|tokyo|sydney|(?:us|eu|ap)-[a-z]+(?:-?\\d)?";

/** Whole English words, Chinese words, and their term. Earlier rows win, so phrases come before their parts. */
const SYNONYMS: readonly (readonly [english: string | null, chinese: string | null, term: string])[] = [
  ["pre[ -]?vot(?:e|ing)", "预投票|预选举?", "prevote"],
  [
    "split[ -]votes?|votes? (?:is |are )?split|tied|ties?(?![ -]break)",
    "平票|(?:选票被?)?瓜分|票数(?:相同|一样|相等)",
    "tie",
  ],
  [
    "split[ -]brain|(?:two|2|multiple) leaders",
    "脑裂|双主|[两多]个 ?(?:领导者|leader|主(?![机节]))",
    "splitbrain",
  ],
  ["network splits?|netsplits?|isolated?|disconnected|cut off", "(?:网络)?分区|断网|隔离|失联", "partition"],
  ["ha|high(?:ly)?[ -]availab\\w+", "高可用", "redundancy"],
  ["fail[ -]overs?", "故障转移|故障切换", "failover"],
  [null, "(?:不|无法|不能|没有)(?:重新)?选(?:举|主)|选不出主?", "election leaderless"],
  ["re-?elect\\w*", "(?:重新)?(?:选举|选主|选出主?|竞选)|当选|选为", "election"],
  ["leadership", "主节点|领导[者人权]?", "leader"],
  ["slaves?", "跟随者|追随者|从节点", "follower"],
  [null, "候选[者人]", "candidate"],
  [null, "学习者", "learner"],
  [null, "(?:什么|哪个|哪些|默认的?)端口|端口号", "2379"],
  [null, "任期", "term"],
  [null, "心跳", "heartbeat"],
  ["tim(?:e[sd]?|ing)[ -]outs?", "超时", "timeout"],
  ["los(?:e[sd]?|t|ing|s|ses)", "丢失|丢掉|丢|失去", "lose"],
  ["writ(?:e|es|ing|ten)|wrote|puts?", "写入|写", "write"],
  ["keep[ -]?alives?|renewals?", "续约|续期|续租|保活", "renew"],
  ["register(?:s|ed|ing)?|registr(?:y|ies|ations?)", "注册中心|注册", "register"],
  [null, "数据(?![库中])", "data"],
  [null, "租约", "lease"],
  [null, "监听(?!地址|端口)", "watch"],
  [null, "键值对|键(?!盘)", "key"],
  [null, "快照", "snapshot"],
  [null, "修订版本|版本号", "revision"],
  [null, "到期|过期", "expire"],
  ["cluster sizes?|size of (?:an? |the |my )?(?:etcd )?cluster", "集群的?规模", "cluster member count"],
  [null, "集群", "cluster"],
  [
    "(?:single|lone)[ -](?:node|server|member|machine|instance)",
    "单(?:个?(?:节点|成员|实例)|机(?![房架]))",
    "one member",
  ],
  ["not available", "不可用|不能用|无法使用|无法提供服务", "unavailable"],
  ["connect to|talk to|communicate", "互通|连通|互联|互相访问|连得?上|连不上|不通", "reach"],
  ["majority|more than half", "法定人数|多数派|大?多数|超过一半|超?过半数?|半数以上", "quorum"],
  ["uneven|2[nf] ?\\+ ?1", "奇数个?|单数个?", "odd"],
  ["even (?:though|if|when|after|with)", null, ""],
  [null, "偶数个?|双数个?", "even"],
  [FAR_PLACES, "北京|上海|广州|深圳|杭州|香港|跨城|跨国|跨地域|跨区域|异地", "far site wan"],
  [null, "主机房|主中心", "larger site"],
  ["regions?", "地域", "site region"],
  [
    "data ?cent(?:er|re)s?|i?dcs?|(?:availability )?zones?|azs?|locations?|racks?",
    "数据中心|机房|可用区|站点|机架",
    "site",
  ],
  ["masters?|control[ -]planes?", "控制平面", "member master"],
  ["nodes?|servers?|machines?|hosts?|instances?|replicas?", "节点|成员|服务器|机器|主机|实例|副本", "member"],
  ["how many|number of", "几[个台]|多少[个台]|数量|个数", "count"],
  ["at least|fewest|smallest|min", "最少|至少|最小", "minimum"],
  ["at most|largest|biggest|max|limits?|limited", "最多|最大|上限", "maximum"],
  ["optimal|ideal|best", "推荐|建议|最佳|合适", "recommended"],
  [
    "often|frequently|constant(?:ly)?|repeated(?:ly)?|flapping|unstable",
    "频繁|经常|老是|总是|反复|不稳定|抖动",
    "frequent",
  ],
  [
    "failures?|dead|die[ds]?|crash(?:e[ds])?|kill(?:ed)?|offline|(?:go|goes|went|is|are) down",
    "故障|宕机|崩溃|掉线|挂(?!载)掉?|坏(?!处)掉?",
    "fail",
  ],
  ["rtt|ping|round[ -]trips?", "时延|延迟|延时", "latency"],
  [null, "多久|多长时间", "long"],
  ["sufficient", "够不够|够用|足够|够(?=吗)", "enough"],
  ["adding|added", "添加|增加|新增", "add"],
  [null, "负载|压力", "load"],
  ["co-?l?locat\\w*", null, "colocate"],
  ["defrag\\w*", null, "defragment"],
  ["ram|oom\\w*", "内存", "memory"],
  ["k8s|k3s|kubeadm", null, "kubernetes"],
  ["db", null, "database"],
  // The 2 of "2 GB" is not the two of "two members".
  ["(?:(\\d[\\d.]*) ?)?(?:gi?b|gi)", null, "gb gb$1"],
  ["back(?:ing)? up", "备份", "backup"],
  ["(ssd|nvme|hdd|iops)s?", "固态硬盘|硬盘|磁盘", "$1 disk"],
  [null, "共享|共用", "share"],
];

const REPLACEMENTS = SYNONYMS.map(([english, chinese, term]) => {
  const forms = [english && `\\b(?:${english})\\b`, chinese].filter((form) => form !== null);
  return [new RegExp(forms.join("|"), "g"), ` ${term} `] as const;
});

/** For questions and texts alike, in lower case. */
export function withSharedTerms(text: string): string {
  return REPLACEMENTS.reduce((rest, [forms, term]) => rest.replace(forms, term), text);
}
