// Checks that the Chinese texts use one standard term for each concept, and none of the retired ones.

import assert from "node:assert/strict";

const ROOT = new URL("../../../", import.meta.url);

/** Each retired term, its replacement, and where it is still allowed. */
const REPLACED: readonly (readonly [word: RegExp, instead: string, except?: RegExp])[] = [
  [/(?<!防火)墙|拆/, "网络分区；恢复网络"],
  [/网络分裂|切口|一刀|切分/, "网络分区；切断"],
  [/答复|回应|应答|回复/, "响应"],
  [/滴答/, "tick"],
  [/修订版(?!本)/, "修订版本"],
  [/串行化/, "串行读"],
  [/同伴/, "peer 地址；其他成员"],
  [/空日志/, "空条目"],
  [/拉票|要票/, "请求投票"],
  [/走完/, "到期"],
  [/过时的领导者|老领导者/, "旧领导者"],
  [/打破/, "违反"],
  [/支线/, "分支"],
  [/经典时刻/, "经典场景"],
  [/写断|撕裂/, "写入不完整"],
  [/实验场/, "实验台"],
  [/可以失去|承受/, "最大容错；可容忍 N 个故障"],
  [/您/, "你"],
  [/[一两几这那每]位(?:新的?)?(?:领导者|候选者|跟随者|成员)/, "个"],
  [/年份/, "模拟年数"],
  [/(?<!集群的?)版本号/, "修订版本（revision）"],
  [/清除历史/, "压缩（compact）"],
  [/整理碎片/, "碎片整理（defrag）"],
  [/\p{Script=Han} watch\b|\bwatch \p{Script=Han}/u, "监听（watch）"],
  [/条目 (?:\d|\$\{)/, "第 2 条"],
  [/交出领导权/, "移交领导权"],
  [/systemd 单元/, "unit 文件"],
  [/客户端 ?URL/, "客户端地址"],
  [/条目数磁盘/, "靠统计副本数提交"],
  [/没有它的候选者/, "缺少这一条的候选者"],
  [/赢得同一个?任期/, "同一任期选出两个领导者"],
  [/日志与它一致到/, "前 5 条与它一致"],
  // The target of a Markdown link is not prose.
  [/(?<!\])\([^()`"'$]*\p{Script=Han}[^()`"'$]*\)/u, "（全角括号）"],
  // The list of discovery is a 名单.
  [/名单/, "成员列表", /discovery|setup/],
  // 法定人数 is a number: it neither votes nor answers, and has no disks.
  [/法定人数(?:愿意|投票|的磁盘|的响应|的支持|确认)|问(?:过)?法定人数|连[不得]到法定人数/, "多数成员"],
  [/领导同一?个?任期|领导任期/, "任期 N 的领导者是…"],
  [/[\d}] %/, "99%, without a space"],
];

/** Files with Chinese text that people read. Scenarios print what they always printed. */
async function* texts(folder = ""): AsyncGenerator<string> {
  for await (const { name, isDirectory } of Deno.readDir(new URL(folder, ROOT))) {
    const path = `${folder}${name}`;
    if (isDirectory) yield* texts(`${path}/`);
    else if (/(_zh\.ts|[/.]zh\.(ts|md|js)|\.json|extra\.js|glossary\.md)$/.test(path)) yield path;
  }
}

Deno.test("Chinese texts use one term for one thing, and none that was replaced", async () => {
  const found: string[] = [];
  let lineCount = 0;
  const paths = ["README.zh.md", "core/etcd/setup/sentences.ts"];
  for (const folder of ["web/", "core/", "lessons/", "extras/"]) {
    paths.push(...await Array.fromAsync(texts(folder)));
  }
  for (const path of paths) {
    const lines = (await Deno.readTextFile(new URL(path, ROOT))).split("\n");
    for (const [at, line] of lines.entries()) {
      if (!/\p{Script=Han}/u.test(line)) continue;
      lineCount += 1;
      for (const [word, instead, except] of REPLACED) {
        if (except?.test(path)) continue;
        const match = word.exec(line)?.[0];
        if (match !== undefined) found.push(`${path}:${at + 1}: ${match} → ${instead}`);
      }
    }
  }

  assert.deepEqual(found, []);
  assert.ok(lineCount > 2_000, `${lineCount} lines`);
});
