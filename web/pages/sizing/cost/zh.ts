// 开销表的中文。结构与 en.ts 相同。

import { msText, SIZING_CHINESE } from "#core/teaching/sizing/mod.ts";
import { TOLERANCE_ZH } from "#core/teaching/sizing/tolerance_zh.ts";
import type { CostStrings } from "./en.ts";

const number = (value: number) => value.toLocaleString("en");

export const costZh: CostStrings = {
  sentences: SIZING_CHINESE,
  tolerance: TOLERANCE_ZH,

  measure: "用模拟验证",
  again: "再模拟一次",
  measureRest: "模拟其余部分",
  cancel: "取消",
  progress: (percent) => `正在模拟：${percent}%`,
  measuring: {
    idle: "在模拟的成员上尝试每种故障组合，并与公式的结果对比。",
    pending: "接着模拟这些设置。",
    cancelled: "已取消。已有的结果会保留。",
    done: (m) =>
      `已模拟：${number(m.sets)} 种故障组合、${number(m.cuts)} 种网络分区、${
        number(m.writes)
      } 次写入，每种规模模拟 ${number(m.years)} 年；种子 ${m.seed}`,
    noWorkers: "这个浏览器不给页面线程（worker），所以无法模拟。公式不受影响。",
    failed: "Flotilla 出错，模拟中断。已有的结果都还在。",
  },

  up: {
    label: "每个成员正常的时间",
    value: (percent) => `${percent}%`,
    exact: "精确的百分比",
    notANumber: "请输入时间的百分比，从 0 到 100。",
    never: "成员从不正常，多少个也组不成集群。",
    always: "成员从不出故障，就不需要备用：一个和九个一样好。",
  },
  links: {
    label: "连接",
    names: {
      lan: "同一机架",
      zones: "三个可用区",
      regions: "三个地域",
      straggler: "一块慢盘",
      own: "自定义",
    },
    notes: {
      lan: "单程 0.2–0.4 ms；磁盘 0.5–2 ms。",
      zones: "可用区之间单程 0.5–0.9 ms，成员轮流分布。",
      regions: "地域之间单程 32–75 ms，成员轮流分布。",
      straggler: "单程 0.2–0.4 ms；最后一个成员的磁盘要 40 ms。",
      own: "用链接里的往返时间，成员轮流分布。",
    },
  },
  shared: {
    label: "故障",
    names: { none: "互相独立", rack: "共用机架", zone: "共用站点" },
    count: { none: "", rack: "个机架", zone: "个站点" },
    up: "各正常",
    notes: {
      none: "各成员独立故障，故障时间可能重叠。",
      rack: "机架也会整体故障。",
      zone: "站点也会整体故障。",
    },
  },

  table: {
    caption: "1 到 9 个成员的可用性与开销：每个数字先给公式的结果，下面是模拟的结果",
    tolerated: ["最大", "容错"],
    triangle: ["停了几个；每个方块是一种组合，", "实心表示写入仍能提交"],
    nines: ["可用时间，按几个 9：", "条：精确值，点：模拟结果"],
    up: ["可用", "时间"],
    down: ["每年", "停机"],
    cuts: ["两侧都不够法定", "人数的分区"],
    messages: ["每次写入", "的消息"],
    half: ["时延", "中位数"],
    most: ["时延", "P99"],
    words: "一句话",
    none: "没有",
    of: (count, total) => `${count} / ${total}`,
    measured: (value) => `模拟 ${value}`,
    agrees: "一致",
    near: "在随机误差内一致",
    outside: "在模拟结果的 95% 区间之外，20 个里可以有 1 个",
    differs: "不一致",
    unmeasured: "还没有模拟",
    inWords: [
      "不能容错",
      "不如一个",
      "最常用",
      "不如三个",
      "维护期间仍能容错",
      "不如五个",
      "etcd 建议的上限",
      "不如七个",
      "很少值得",
    ],
    legend: "每个数字下面是模拟：= 相同 · ≈ 在随机误差内相同 · ≠ 不同。箭头：模拟期间没有停机",
    triangleLabel: (size, tolerated, tried, total) =>
      `${size} 个成员：任意 ${tolerated} 个可以停；${total} 种组合已试 ${tried} 种`,
    ninesLabel: (
      exact,
      alone,
    ) => (alone === null ? `精确值 ${exact}` : `精确值 ${exact}；若互相独立则为 ${alone}`),
    livedLabel: (years, simulated, low, high) => `模拟 ${years} 年：${simulated}，95% 区间 ${low} 到 ${high}`,
    notSeenLabel: (years, low) => `模拟 ${years} 年没有见到停机：至少 ${low}`,
    outline: "虚线条表示各成员独立故障时的可用性。",
    inside: (inside, total) =>
      `${total} 个精确值中有 ${inside} 个落在模拟结果的 95% 区间里；20 个里可以有 1 个在外面。`,
  },
  duration: (minutes) => {
    if (minutes >= 1440) return `${(minutes / 1440).toFixed(1)} 天`;
    if (minutes >= 60) return `${Math.floor(minutes / 60)} 小时 ${Math.floor(minutes % 60)} 分`;
    if (minutes >= 1) return `${minutes.toFixed(1)} 分钟`;
    if (minutes === 0) return "无";
    return minutes * 60 >= 1 ? `${Math.round(minutes * 60)} 秒` : "不到 1 秒";
  },
  ms: msText,
  number,

  subsets: {
    title: "为什么四个不比三个安全",
    text:
      "成员停机的每一种可能。实线的环仍有多数成员：三个成员时 8 种中有 4 种，四个成员时 16 种中只有 5 种。",
    three: "三个",
    four: "四个",
  },
  messages: {
    title: "多一个成员，多一份消息",
    text:
      "领导者发给每个跟随者，每个跟随者响应：2(n\u00a0−\u00a01)。单独的一次写入还要另行通知提交，消息数会翻倍。",
    formula: "公式",
    dots: "点：模拟",
  },
  latency: {
    title: "空载时延却不变",
    titleFar: "时延取决于链路",
    text: "写入只等最快的一半，不等最慢的成员。",
    half: "中位数",
    most: "P99",
    axis: (value) => `${value} ms`,
  },
  chartLabel: (title, values) => `${title}。按规模：${values}。`,

  exports: {
    title: "下载",
    table: "本表（CSV）",
    failures: "全部故障组合（CSV）",
    years: "模拟的停机（CSV）",
    picture: "图表（SVG）",
    wait: "请先运行模拟。",
  },
};
