// The texts of the page "Incidents" in Chinese.

import type { Losses } from "../core/report/report.ts";
import { ALERTS_ZH } from "../core/report/alerts_zh.ts";
import { REMARKS_ZH } from "../core/report/remarks_zh.ts";
import type { IncidentsStrings } from "./en.ts";

const number = (count: number): string => count.toLocaleString("en");

function duration(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  const parts = [hours > 0 ? `${hours} 小时` : "", minutes > 0 ? `${minutes} 分` : "", `${seconds % 60} 秒`];
  return parts.filter(Boolean).slice(0, 2).join(" ");
}

function losses({ writes, reads }: Pick<Losses, "writes" | "reads">): string {
  return [
    ...(writes > 0 ? [`${number(writes)} 次写入`] : []),
    ...(reads > 0 ? [`${number(reads)} 次读取`] : []),
  ].join("和 ");
}

export const incidentsZh: IncidentsStrings = {
  title: "故障演练",
  lede: "用户报告集群出了故障。你有这些机器、一个终端和 etcdctl。",
  about: "机器在这个标签页里模拟，按真实时间运行。什么都不会真的损坏，还可以回到任何一条命令之前。",
  solvedOf: (solved, all) => `已解决 ${solved} / ${all}`,
  place: (at, all) => `故障 ${at} / ${all}`,
  record: (ms, commands) => `用时 ${duration(ms)}，${commands} 条命令`,
  withSolution: "看过解法",
  begin: "开始",
  goOn: "继续",
  unknown: "这个地址没有故障演练。全部演练如下：",
  file: "用你自己的工具",
  fileNote: "每个故障都还可以换成真实的进程、你自己的 shell 和真正的 etcdctl。报告可以在这里打开。",
  openFile: "打开报告",
  notOpened: {
    notAReport: "这个文件不是演练报告。",
    newer: "这份报告由更新版本的 Flotilla 写成。请刷新页面，或在那个版本里打开。",
    broken: (part) => `这份报告已损坏：无法读取“${part}”。`,
    missing: "报告已经不在了。",
  },

  preparing: "机器正在启动，用户开始使用……",
  goingBack: "正在回到那一刻……",
  ended: (why) => `演练因错误停止：${why}`,
  reported: (time) => `用户在 ${time} 报告`,
  since: "距首次请求失败",
  clock: (time) => `现在 ${time}`,
  machines: "机器",
  states: {
    runs: (service) => service === null ? "运行中" : `${service} 运行中`,
    stopped: (service) => `${service} 已停止`,
    failed: (service) => `${service} 启动失败`,
    off: () => "没有响应",
  },
  solvedWhen: "解决的标准",
  conditions: (conditions) => {
    const kinds = new Set(conditions.map(({ kind }) => kind));
    const parts = conditions.flatMap((condition): readonly string[] => {
      switch (condition.kind) {
        case "writes":
          return [kinds.has("reads") ? "所有读写都成功" : "所有写入都成功"];
        case "reads":
          return kinds.has("writes") ? [] : ["所有读取都成功"];
        case "no-alarm":
          return ["没有告警"];
        case "members":
          return [`集群有 ${condition.count} 个成员在运行`];
        case "equal":
          return ["所有成员的数据一致"];
      }
    });
    return `${parts.join("，")}，并持续 10 秒。`;
  },
  ring: "成员环",
  ringHidden: "隐藏",
  ringShown: "显示",
  ringNote: "真实的故障里没有它。",
  ringMember: (name, role, term) => `${name}，${role}，任期 ${term}`,
  ringStopped: (name) => `${name}，已停止`,
  hint: "给我提示",
  nextHint: "再给一条提示",
  hints: "提示",
  solution: "查看解法",
  solutionHead: "一种解法",
  solutionNote: "你仍然可以自己输入这些命令。",
  end: "结束演练",
  solved: "已解决。",
  solvedNote: (ms) => `用时 ${duration(ms)}，一切恢复正常。`,
  report: "查看报告",

  traffic: {
    label: "用户的请求",
    now: (writes, reads) => {
      const words = { none: "正常", some: "部分失败", all: "全部失败" };
      return writes === reads ? `读写${words[writes]}。` : `写入${words[writes]}，读取${words[reads]}。`;
    },
    writes: "写入",
    reads: "读取",
    rate: (answered, sent) => `每秒成功 ${answered} / ${sent}`,
    present: "现在",
    calm: (seconds, needed) => `已正常 ${seconds} / ${needed} 秒`,
  },
  terminal: {
    on: "终端位于",
    output: "终端",
    moreLines: (count) => `还有 ${count} 行。`,
    line: "命令行",
    completion: "这个词可以是",
    greeting:
      "# 有 etcdctl、systemctl、journalctl 和常用工具，help 可以列出。Tab 补全，↑ 和 Ctrl+R 找回，Ctrl+C 停止，Esc 离开终端。",
    busy: "命令正在运行，按 Ctrl+C 停止。",
  },
  keys: { label: "按键", tab: "Tab", up: "上一条命令", stop: "Ctrl C" },
  tabs: { report: "故障", terminal: "终端", flags: "参数", log: "日志" },
  flagsOf: (name) => `${name} 的启动参数`,
  fileOn: (path, name) => `${name} 上的 ${path}`,
  edit: "编辑",
  save: "保存",
  cancel: "取消",
  pending: {
    reload: (service) => `已保存，还没有加载：先 systemctl daemon-reload，再 systemctl restart ${service}`,
    restart: (service) => `已加载。${service} 下次启动时生效。`,
  },
  logOf: (name) => `${name} 的日志`,
  noLog: "还没有日志。",
  noFlags: "这台机器上没有服务。",

  result: {
    solved: (ms) => `用时 ${duration(ms)}，已解决`,
    givenUp: (ms) => `${duration(ms)}后结束`,
    lost: ({ writes, reads, gone }) => {
      const failed = losses({ writes, reads });
      return [
        failed === "" ? "没有请求失败。" : `${failed}失败。`,
        ...(gone > 0 ? [`${number(gone)} 次已确认的写入丢失。`] : []),
      ].join("");
    },
    help: (hints, ring, solution) => {
      const used = [
        ...(hints > 0 ? [`${hints} 条提示`] : []),
        ...(ring ? ["成员环"] : []),
        ...(solution ? ["解法"] : []),
      ];
      return used.length === 0 ? "" : `你看过：${used.join("、")}。`;
    },
    timeline: "演练的时间线",
    majority: "多数成员在线",
    majorityNote: (voters) => `共 ${voters} 个成员，颜色表示任期`,
    writes: "成功的写入",
    writesLost: "失败的写入",
    reads: "成功的读取",
    readsLost: "失败的读取",
    perSecond: (count) => `每秒 ${count} 次`,
    inAll: (count) => `共 ${number(count)} 次`,
    commands: "你的命令",
    commandCount: (count) => (count === 0 ? "你没有输入命令" : `你的 ${count} 条命令`),
    nothing: "没有输出",
    unknown: "没有记录输出",
    running: "一直运行到结束",
    madeWorse: "加重了故障",
    worse: "加重了故障。",
    because: ({ writes, reads, gone }) => {
      const failed = losses({ writes, reads });
      return [
        ...(failed === "" ? [] : [`没有它，${failed}本可以成功。`]),
        ...(gone > 0 ? [`没有它，${number(gone)} 次已确认的写入就不会丢失。`] : []),
      ].join("");
    },
    measuring: (done, of) =>
      `有没有命令加重了故障？逐条去掉命令重放演练${of === 0 ? "" : `：${done} / ${of}`}。`,
    noHarm: "没有哪条命令单独加重了故障：去掉任何一条，失败的请求都不会更少。",
    remarksHead: "代价与遗留问题",
    alert: ALERTS_ZH,
    remarks: REMARKS_ZH,
    command: (number) => `第 ${number} 条命令`,
    goBack: "回到这一刻",
    way: "已知最短的解法",
    learnt: "学到了什么",
    prevention: "怎样避免再次发生",
    again: "重新开始",
    next: "下一个故障",
    all: "全部故障",
    save: "保存报告",
  },
};
