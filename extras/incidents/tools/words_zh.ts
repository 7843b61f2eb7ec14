// What `flotilla incident` says in Chinese.

import { ALERTS_ZH } from "../core/report/alerts_zh.ts";
import { REMARKS_ZH } from "../core/report/remarks_zh.ts";
import type { Words } from "./words_en.ts";
import { FLOTILLA } from "#core/base/command_name.ts";

const count = (number: number) => number.toLocaleString("en");

export const WORDS_ZH: Words = {
  incidents: "故障演练，由易到难：",
  begin: `开始一个演练：${FLOTILLA} incident NAME --lang zh`,
  starting: (machines) => `正在启动 ${machines.join("、")} 上的 etcd`,
  preparing: "用户开始使用，然后出现故障：需要半分钟或更久",
  reported: "用户报告：",
  howTo: (machine) =>
    `你在 ${machine} 上，有 etcdctl、systemctl 和 journalctl；用 ssh 登录其他机器。\n` +
    "report：用户现在的情况 · hint：一条提示 · solution：一种解法 · exit：结束演练",
  others: (machines) => `机器：${machines.join("、")}`,
  standIns: {
    slowDisk: "各机器的磁盘由演练程序通过暂停进程来扮演：iostat 和 etcd 的指标看不到它们。",
    smallDisk: "每台机器的目录就是一块 256 MB 的磁盘，有自己的 ./var。/var 是本机的。",
    memory: "每台机器有 512 MB 内存，内核由演练程序扮演。free 和 top 显示的是整台本机。",
    cron: "不管 date 显示几点，对这些机器来说现在是 03:00。数据库只有 23 MB，但和 700 MB 的一样慢。",
    switch: "成员之间的网络由演练程序扮演，ping 和 nc 看到的就是它。etcdctl 和 curl 不经过它。",
    releases: "每台机器有自己的 ./opt 和 ./usr/local/bin，里面是你指定的两个程序。/ 下的同名目录是本机的。",
  },
  now: (answered, lost) => `最近 10 秒，${count(answered)} 个请求成功，${count(lost)} 个请求失败。`,
  solvedWhen: "以下各项持续 10 秒即为解决：",
  conditions: {
    writes: () => "所有写入都成功",
    reads: () => "所有读取都成功",
    "no-alarm": () => "没有告警",
    members: ({ count }) => `集群有 ${count} 个成员，并且都在运行`,
    equal: () => "所有成员的数据一致",
  },
  holds: (holds) => holds ? "是" : "否",
  solvedAlready: "已解决。",
  noHint: "没有更多提示了；solution 会给出一种解法。",
  hint: (at, of) => `提示 ${at} / ${of}：`,
  solution: "一种解法：",
  solved: (time) => `用时 ${time}，已解决：一切正常已持续 10 秒。`,
  ended: (time) => `${time}后结束，未解决。`,
  lost: ({ writes, reads, gone }) =>
    `${count(writes)} 次写入和 ${count(reads)} 次读取失败。` +
    (gone === 0 ? "" : `${count(gone)} 次已确认的写入丢失。`),
  alert: ALERTS_ZH,
  remarks: REMARKS_ZH,
  command: (line) => `“${line}”`,
  worse: (line) => `已知会加重故障：${line}`,
  page: (url) => `演练报告（输入 exit 之前可以打开）：${url}`,
  noPage: (file) => `要查看报告，请在另一个终端运行：${FLOTILLA} incident --report ${file}`,
  noSite: (file) => `要查看 ${file}，请运行 ${FLOTILLA}，进入“故障演练”页面，再选择“打开报告”`,
  file: (file) => `报告已存为 ${file}。再次查看：${FLOTILLA} incident --report ${file}`,
  noFile: "这里无法写入 runs/ 文件夹，报告没有保存。",
  duration: (minutes, seconds) => `${minutes === 0 ? "" : `${minutes} 分 `}${seconds} 秒`,
};
