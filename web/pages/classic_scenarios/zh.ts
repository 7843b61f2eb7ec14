// 经典场景的中文文本，随页面一起加载；结构与 `en.ts` 相同。

import type { MomentsStrings } from "./en.ts";

export const momentsZh: MomentsStrings = {
  title: "经典场景",
  lede:
    "每一个都是真实的运行：在模拟器上排演，停在最有意思的地方。可以继续、倒回去，也可以动手改变它，那就成了你自己的分支。",
  opening: "正在准备运行……",
  unknown: (slug) => `没有叫“${slug}”的场景。现有的都在这里。`,
  all: "全部场景",
  facts: ({ size, rules, broken }) =>
    `${size} 个成员 · ${
      broken ? "靠租约读" : { etcd: "etcd 规则", textbook: "教科书规则", paper: "论文规则" }[rules]
    }`,
  exam: {
    title: "考试里的这道题",
    sentence: "这就是题目里的集群。",
    watch: "让它继续运行，就能看到答案。",
    back: "回到考试",
  },
  still: (title) => `${title}：各成员、它们的连接，以及各日志的末尾`,
  groups: {
    elections: "选举",
    logs: "日志",
    disks: "磁盘与成员",
    paper: "论文与 etcd",
  },
  moments: {
    "split-vote": {
      title: "选票瓜分",
      sentence: "两个成员在同一毫秒请求投票，五票中各得两票，所以任期 3 没有领导者。",
      watch: "让它继续运行：超时重新随机抽取，平局就会结束，下一个任期就有领导者。",
    },
    "stale-leader": {
      title: "同时有两个领导者",
      sentence: "infra1 和一个跟随者被隔离，仍是旧任期的领导者；infra3 是更高任期的领导者，并在提交。",
      watch: "看只在 infra1、infra2 上的那条日志：它从未得到确认。网络恢复后，它被替换。",
    },
    "clean-cut-of-four": {
      title: "四个成员对半切开",
      sentence: "四个成员切成二比二：哪一半都凑不齐三个，没有领导者，什么也无法提交。",
      watch: "第四个成员没有增加容错。恢复网络，看选举的结果。",
    },
    "chained-partition": {
      title: "五个成员排成一条链",
      sentence: "每个成员只连通相邻成员。中间的 infra3 能得到多数成员的响应，两端无法当选。",
      watch: "两端的选举计时器一次次到期。有预投票，任期不会增加。",
    },
    "pre-vote-saves-a-term": {
      title: "预投票省下一个任期",
      sentence: "infra3 被切断，请求了四次预投票，任期仍是 2。",
      watch: "恢复它的连接：它成为跟随者，领导者不变。再和下一个场景对比。",
    },
    "without-pre-vote": {
      title: "没有预投票会怎样",
      sentence: "infra3 被切断后把任期加到了 6。它回来时，正常的领导者退位。",
      watch: "接着是一次不必要的选举。所以 etcd 在增加任期之前先请求预投票。",
    },
    "leadership-handed-over": {
      title: "移交领导权",
      sentence: "infra1 请 infra2 立刻发起选举。infra2 请求投票时，infra1 仍是领导者。",
      watch: "不必等计时器到期：写入只停一轮投票的时间，而不是一个选举超时。",
    },
    "an-entry-given-up": {
      title: "被放弃的日志条目",
      sentence: "x=2 只在旧领导者的磁盘上，即将被新领导者的条目取代。",
      watch: "让它继续运行，再打开 infra1 的磁盘：旧记录还在，后面的记录把它标记为已取代。",
    },
    "figure-7": {
      title: "Raft 论文图 7",
      sentence: "论文里的七份日志，每个任期都大 1，停在最上面的成员当选之前。",
      watch: "任期 1 属于集群自己的头几条。继续往下走：领导者找到每份日志与自己相同的位置，再替换其余部分。",
    },
    "figure-8": {
      title: "图 8：多数都有，仍然丢了",
      sentence: "五个成员中有三个把任期 2 的条目写进了磁盘，infra5 却把它替换掉：它从未提交。",
      watch: "所以领导者只能靠统计副本数，提交当前任期的条目。四幕各是一章，点击即可跳转。",
      acts: [
        "(a) infra1 只把条目复制给了 infra2。",
        "(b) infra5 当选，追加了另一个条目。",
        "(c) infra1 再次当选，它的条目复制到了多数成员。",
        "(d) infra5 再次当选，覆盖了那个条目。",
      ],
    },
    "stale-read": {
      title: "陈旧的读",
      sentence: "infra3 被切断，刚刚对一次串行读（serializable）返回了 x=old，而 x=new 已经提交。",
      watch: "线性一致读（linearizable）会在 infra3 处等待，直到网络恢复。",
    },
    "snapshot-catch-up": {
      title: "用快照代替日志",
      sentence: "infra3 离开太久：它需要的条目已被删除，领导者把快照发给它。",
      watch: "看快照到达，infra3 的日志从快照之后重新开始。",
    },
    "torn-write": {
      title: "写到一半断了电",
      sentence: "infra3 在写入时断电。它重启后发现末尾的写入不完整（torn write），并把它截掉。",
      watch: "infra3 还没有确认这个不完整的条目，所以没有数据丢失：领导者会再发一次。",
    },
    "disk-rot": {
      title: "翻转的一个比特",
      sentence: "infra3 关机期间，日志里有一个比特翻转。它拒绝启动：这不是写入不完整。",
      watch: "另外两个照常工作。要恢复 infra3，先移除它，再用空磁盘重新添加。",
    },
    "removed-leader": {
      title: "领导者移除自己",
      sentence: "infra1 自己的移除已经提交。它仍自认为是领导者，但已不是投票成员。",
      watch: "让它继续运行：infra2 成为领导者，随后 infra1 退位并停止。现在有 2 个成员，法定人数为 2。",
    },
    "half-switch": {
      title: "坏了一半的交换机",
      sentence: "所有成员都能收到 infra1 的消息，infra1 却收不到消息。它刚刚退位。",
      watch: "若没有 CheckQuorum，它会一直是领导者，却什么也无法提交：它的心跳会重置每个选举计时器。",
    },
    "commit-index-forgotten": {
      title: "论文：崩溃会丢掉提交索引",
      sentence: "infra3 重启了，任期、投票和四个条目都在。它的提交索引是 0，也没有任何键。",
      watch: "让它继续运行：下一次心跳告诉它日志提交到了哪里，infra3 把四个条目重新应用一遍。",
    },
    "commit-index-kept": {
      title: "etcd：提交索引在磁盘上",
      sentence: "infra3 重启了，提交索引来自磁盘。还没收到任何消息，它就已经有了键。",
      watch: "这个索引可能落后：这里少了最后一个条目。下一次心跳会补上。",
    },
    "follower-refuses": {
      title: "论文：跟随者拒绝请求",
      sentence: "客户端把 x=2 发给了 infra2。响应是一个错误，指出领导者是 infra1。",
      watch: "没有哪份日志里有这次写入。客户端必须自己把它发给 infra1。",
    },
    "follower-forwards": {
      title: "etcd：跟随者转发请求",
      sentence: "客户端把 x=2 发给了 infra2。这次写入正在转给领导者 infra1。",
      watch: "让它继续运行：infra2 应用这个条目之后才响应客户端。",
    },
    "list-counts-at-once": {
      title: "论文：新列表立即生效",
      sentence: "取消 infra4 投票权的条目还没有提交，法定人数却已经是 3 个里的 2 个。",
      watch: "这个条目由新列表的多数成员提交。它如果被覆盖，旧列表会重新生效。",
    },
    "list-counts-when-applied": {
      title: "etcd：新列表应用后才生效",
      sentence: "移除 infra4 的条目已写上所有磁盘，但还没有提交。法定人数仍是 4 个里的 3 个。",
      watch: "让它继续运行：旧列表的多数成员提交这个条目，之后法定人数才是 3 个里的 2 个。",
    },
    "joint-consensus": {
      title: "联合共识",
      sentence: "联合配置的条目，旧列表的成员都有，新列表里只有一个有。它还没有提交。",
      watch: "让它继续运行：网络恢复，条目提交。这之后 infra1 才写入只有新列表的条目，等它提交后退位。",
    },
    "empty-entry-commits": {
      title: "etcd：空条目",
      sentence: "infra2 刚成为领导者。x=2 属于更早的任期，它不能靠计数提交，于是写了一个空条目。",
      watch: "让它继续运行：空条目提交，x=2 也随之提交。",
    },
    "read-waits-for-an-entry": {
      title: "新领导者还不能响应读",
      sentence: "infra1 确认了 x=2 之后崩溃。infra2 成为领导者，却不知道 x=2 已提交。对 x 的读在等待。",
      watch: "让它继续运行：infra2 自己任期的一个条目提交后，读到的是 2。如果提前响应，读到的会是 1。",
    },
    "read-asks-a-majority": {
      title: "读要先问多数成员",
      sentence: "infra1 收到对 x 的读。它记下了提交索引，心跳正在路上。",
      watch: "让它继续运行：收到第一个响应就过半了，客户端得到结果。日志里不写任何条目。",
    },
    "read-by-lease": {
      title: "靠租约响应读",
      sentence: "infra1 被隔离了，却没问任何成员就响应了读：按它的时钟，还不可能有别的领导者。",
      watch: "让它继续运行：这时它的时钟变慢了。infra2 当选并提交 x=2，infra1 却仍然返回 x=1。",
    },
    "pre-vote-refused": {
      title: "没有通过的预投票",
      sentence: "infra3 连不上领导者，于是向 infra2 请求预投票。infra2 还能收到领导者的消息，没有同意。",
      watch: "infra3 会一再请求。任期不会增大，infra1 仍是领导者。",
    },
  },
};
