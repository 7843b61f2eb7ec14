// 方案单里关于各个应用的文字。结构与 applications_en.ts 相同。

import { listed } from "#core/base/language.ts";
import { type APPLICATIONS_EN, ttlFor } from "./applications_en.ts";

const inSites = (sites: readonly string[]) => sites.length > 0 ? `${listed(sites, "或", "、")} 的` : "";
const noEffect = (isSiteLost: boolean) => isSiteLost ? "其他站点不受影响" : "没有影响";
const ridesOut = (isSiteLost: boolean) => isSiteLost ? "其他站点能撑过去" : "能撑过去";
const keepAlive = (seconds: number) =>
  `客户端会一直等待失去响应的成员。请把 TTL 设为 ${
    ttlFor(seconds)
  } 秒，\`DialKeepAliveTime\` 设为 10 秒，\`DialKeepAliveTimeout\` 设为 3 秒。`;

export const APPLICATIONS_ZH: typeof APPLICATIONS_EN = {
  kubernetes: {
    name: "Kubernetes",
    none: () => "写入照常",
    pause: () => "未超过续约期限",
    harm: (sites) => `${inSites(sites)}控制器可能丢失租约`,
    stop: "无法调度",
    limit: (seconds) => `控制器允许 ${seconds} 秒，即 \`--leader-elect-renew-deadline\`。`,
    raise: (seconds) => `请把 \`--leader-elect-renew-deadline\` 调到 ${seconds} 秒，租约时长要比它更长。`,
    cutOff: (bridge) =>
      `中断超过 \`--leader-elect-renew-deadline\` 才会这样。${
        bridge === null
          ? "请在两个站点都运行控制器。"
          : `用 \`etcdctl move-leader\` 把领导者迁到 ${bridge} 可恢复写入。`
      }`,
  },
  patroni: {
    name: "Patroni",
    none: noEffect,
    pause: ridesOut,
    harm: (sites) => `${inSites(sites)}主库可能被降级`,
    stop: "所有主库都被降级",
    limit: (seconds) => `Patroni 能撑过去，不会切换主库。\`retry_timeout\` 不要低于 ${seconds} 秒。`,
    raise: (seconds) =>
      `Patroni 把 \`retry_timeout\` 平分给各个成员。请把它调到 ${seconds} 秒，\`ttl\` 调到 ${
        2 * seconds + 10
      } 秒。`,
    cutOff: () => "调大 `retry_timeout` 能撑过更长的中断。在第三个站点放一个成员，Patroni 就能绕行。",
  },
  discovery: {
    name: "注册中心",
    none: noEffect,
    pause: ridesOut,
    harm: () => "注册可能过期",
    stop: "实例列表不再更新",
    limit: keepAlive,
    raise: keepAlive,
    cutOff: (bridge) =>
      bridge === null ? "只有 TTL 长于中断时间，或在第三个站点放一个成员，才能避免。" : keepAlive(0),
  },
};
