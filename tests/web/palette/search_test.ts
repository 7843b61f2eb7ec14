// Questions and error messages, as people type them, find the text that answers them.

import assert from "node:assert/strict";
import { FLAG_MEANINGS_ZH } from "#web/palette/flags_zh.ts";
import { FLAGS } from "#core/etcd/flags/flag_table.ts";
import { essayQuestions, readCourse } from "#lessons/course.ts";
import { readCases } from "#extras/incidents/content/cases.ts";
import { incidentSearch } from "#extras/incidents/web/incident_search.ts";
import { resultsFor } from "#web/palette/results.ts";
import { TextSearch } from "#web/palette/text_search.ts";

const texts = new TextSearch({
  ...readCourse(),
  questions: essayQuestions(),
  extras: [incidentSearch(readCases())],
});
const found = (question: string) => texts.search(question, "en").map(({ kind, id }) => `${kind} ${id}`);

/** By the anchor of the guide's section that answers them. */
const QUESTIONS: Readonly<Record<string, readonly string[]>> = {
  "two": ["2 nodes", "２ NODES", "两个节点可以吗"],
  "kubernetes": ["One of two control planes is off. Why is the shared address gone?"],
  "tolerance": ["Is one node enough", "Can I run a single server?", "一个节点够吗", "单节点可以吗"],
  "even": ["is 4 nodes better than 3", "为什么要奇数个节点"],
  "nine": ["Should masters scale with the load?"],
  "two-sites": ["2 datacenters", "双机房怎么部署"],
  "third-site": ["Can one k3s master be in Virginia and one in Mumbai?"],
  "shared": ["May etcd share three machines in three zones with PostgreSQL?"],
  "stacked": ["Why external etcd? Why not a member on each node?"],
  "tenants": ["Can one etcd serve several database clusters?"],
  "throughput": ["The large performance check fails at 7,183 writes/s. Which machine do I need?"],
  "quota": ["400,000 keys took 2.5 GB. How many fit in 8?", "Is 8 GB a hard limit, and why?"],
  "rejoin": ["Why can a wiped master not join again?"],
  "nospace": [
    "Full despite compaction. More quota, or daily defrag?",
    "etcd stops at 2 GB.",
    "NOSPACE",
    "数据库满了怎么办",
  ],
  "defrag": ["Defragmenting a 4.1 GB leader stops writes for 15 s. Hand over first?", "碎片整理的顺序"],
  "disk": ["Is this disk too slow?", "硬盘太慢"],
  "iops": ["Why slow-request warnings on a disk sold with 7,200 IOPS?"],
  "drain": ["How do I keep drains from breaking the quorum?"],
  "hardware": ["how much RAM does etcd need", "需要多少内存"],
};

Deno.test("a question finds its section of the guide among the first three results", () => {
  const missed = Object.entries(QUESTIONS).flatMap(([anchor, questions]) =>
    questions.filter((question) => !found(question).slice(0, 3).includes(`essay ${anchor}`))
  );

  assert.deepEqual(missed, []);
});

Deno.test("a question about a smaller cluster finds the lesson on membership among the first three", () => {
  const questions = [
    "How do I shrink my cluster?",
    "shrink a cluster from five members to three",
    "How do I scale down from 3 replicas to 1?",
    "scaling the cluster down",
    "go from 5 nodes to 3",
    "reduce the number of members",
    "downsize etcd",
    "怎么减少节点",
    "五个节点缩到三个",
  ];

  assert.deepEqual(questions.filter((one) => !found(one).slice(0, 3).includes("lesson membership")), []);
  for (const other of ["How do I shrink the database?", "Are five members slow compared with three?"]) {
    assert.notEqual(found(other)[0], "lesson membership", other);
  }
});

Deno.test("a known error message finds its explanation inside a pasted log line", () => {
  for (const [key, messages] of Object.entries(texts.errorMessages)) {
    for (const message of messages) {
      const line = `{"level":"warn","caller":"etcdserver/util.go:170","msg":"${message.toUpperCase()}"}`;
      assert.ok(found(line).slice(0, 3).includes(key), `${message}: ${key}`);
    }
  }
});

Deno.test("results are in the page's language, whatever the question's", () => {
  assert.match(texts.search("split brain", "zh")[0]!.title, /脑裂/);
  assert.match(texts.search("脑裂", "en")[0]!.title, /split brain/);
});

Deno.test("a misspelt word is found, and unrelated or empty input finds nothing", () => {
  assert.ok(found("compation").includes("word compaction"));
  for (const question of ["", "?!", "what is the", "banana smoothie", "\ud800", "q".repeat(100_000)]) {
    assert.deepEqual(found(question), [], question.slice(0, 20));
  }
});

Deno.test("a typo finds what the right word does, even if it swaps letters or changes the word's stem", () => {
  const listed = (query: string) =>
    resultsFor(query, { language: "en", entries: [], texts }).map(({ id }) => id);

  for (
    const [typo, word] of [
      ["qourum", "quorum"],
      ["snapshto", "snapshot"],
      ["leader elction", "leader election"],
    ]
  ) {
    assert.notDeepEqual(listed(word!), []);
    assert.deepEqual(listed(typo!), listed(word!));
  }
});

Deno.test("a result shows the sentence that answers the question, and opens the step that has it", () => {
  const wanted = [
    ["en", "how do I back up etcd", /snapshot save/, "sizing/#recover"],
    ["zh", "怎么备份 etcd", /snapshot save/, "zh/sizing/#recover"],
    ["en", "is my write lost after a timeout", /timed out may have happened/, "sizing/#clients"],
    ["zh", "写入超时了数据会丢吗", /超时的写入可能已经生效/, "zh/sizing/#clients"],
    ["en", "why is initial-cluster ignored on restart", /./, "#/learn/static-start/again"],
    ["zh", "must a healthy service register again", /重新注册|注册/, "#/learn/service-discovery/frozen"],
  ] as const;

  for (const [language, question, sentence, address] of wanted) {
    const [first] = resultsFor(question, { language, entries: [], texts });

    assert.equal(first!.address, address, question);
    assert.match(first!.note!, sentence);
  }
});

Deno.test("the list that the visitor sees begins with the page or the text that answers the query", () => {
  const wanted = {
    "page lab": [
      "calculator",
      "sizing",
      "capacity planning",
      "disk size",
      "estimate memory for 500 Kubernetes nodes",
      "计算器",
      "容量规划",
    ],
    "page playground": ["Watch", "IndexedDB", "web worker", "web workers", "raft visualization", "可视化"],
    "page setup": ["Real cluster", "deno task member", "generate systemd units", "真实集群"],
    "essay tolerance": ["3 or 5 nodes", "three or five members?", "三个还是五个节点"],
    "essay disk-space": [
      "disk size",
      "How large a volume?",
      "no space left on device",
      "磁盘满了",
      "磁盘要多大",
    ],
    "essay stacked": ["colocate", "Should I co-locate etcd with the control plane?"],
    "essay applications": [
      "Do pods survive a lost quorum?",
      "Patroni when etcd is down",
      "etcd 挂了 Pod 还能运行吗",
    ],
    "essay watchers": ["How many watchers can one cluster serve?", "最多支持多少监听"],
    "essay quota": ["How do I raise the quota of a running cluster?", "怎么调大配额"],
    "essay storage": ["Can I put etcd on NFS?", "SD card", "能用 NFS 吗"],
    "essay small": ["Raspberry Pi", "树莓派"],
    "essay reads": ["How many reads per second?"],
    "essay bandwidth": ["How much bandwidth does etcd need?", "带宽"],
    "essay clients": ["Which client timeout and keepalive?"],
    "lesson election": ["选主"],
    "page crashes": ["projector", "homework", "split vote", "投影", "作业", "平票"],
  };

  const missed = Object.entries(wanted).flatMap(([key, queries]) =>
    queries.flatMap((query) => {
      const first = resultsFor(query, { language: "en", entries: [], texts }).slice(0, 3).map((
        { kind, id },
      ) => `${kind} ${id}`);
      return first.includes(key) ? [] : `${query}: ${first}`;
    })
  );

  assert.deepEqual(missed, []);
});

Deno.test("the whole title of a lesson, or the name of a static page, finds it first", () => {
  for (const language of ["en", "zh"] as const) {
    const first = (query: string) => resultsFor(query, { language, entries: [], texts })[0]!;

    for (const { kind, title } of texts.entries[language]) {
      if (kind === "lesson") assert.equal(first(title).title, title);
    }
    for (const query of ["glossary", "术语表"]) assert.match(first(query).address!, /^(zh\/)?glossary\/$/);
    for (const query of ["fault tolerance table", "容错表"]) assert.match(first(query).id, /^(table|lab)$/);
  }
});

Deno.test("the exercise, and the words of the tutorials, find their lessons", () => {
  const wanted = {
    "your turn": "your-turn",
    "轮到你了": "your-turn",
    "design a cluster": "your-turn",
    "伪集群": "real-thing",
    "扩容": "membership",
    "etcd 怎么扩容": "membership",
    "缩容": "membership",
    "scale out": "membership",
    "静态发现": "static-start",
    "动态发现": "discovery",
  };
  for (const language of ["en", "zh"] as const) {
    const missed = Object.entries(wanted).flatMap(([query, id]) => {
      const first = resultsFor(query, { language, entries: [], texts }).slice(0, 3).map(({ id }) => id);
      return first.includes(id) ? [] : `${query}: ${first}`;
    });

    assert.deepEqual(missed, []);
  }
});

Deno.test("a flag finds its meaning first, however it is written", () => {
  const first = (query: string, language: "en" | "zh") =>
    resultsFor(query, { language, entries: [], texts })[0]!;

  for (
    const query of [
      "--listen-peer-urls",
      "listen-peer-urls",
      "ETCD_LISTEN_PEER_URLS",
      "what is --listen-peer-urls?",
    ]
  ) {
    const { note, address } = first(query, "en");
    assert.deepEqual(
      [note, address],
      ["URLs to listen on for other members; comma-separated.", "#/learn/static-start/flags"],
    );
  }
  const served = FLAGS.filter(({ support }) => support.kind === "served").map(({ name }) => `--${name}`);
  assert.deepEqual(Object.keys(FLAG_MEANINGS_ZH), served);
  for (const flag of served) {
    assert.equal(first(flag, "en").title, flag);
    assert.equal(first(flag, "zh").title, flag);
    assert.match(first(flag, "zh").note!, /\p{Script=Han}/u, flag);
  }
});

const firstResult = (question: string) => {
  const [first] = resultsFor(question, { language: "en", entries: [], texts });
  return `${first?.kind} ${first?.id}`;
};

Deno.test("a learner's questions find their lesson first, and a term opens a step that is about it", () => {
  const wanted = {
    "quiz": "lesson exam",
    "service discovery": "lesson service-discovery",
    "服务发现": "lesson service-discovery",
    "what port does etcd use": "lesson meet-the-crew",
    "etcd 用什么端口": "lesson meet-the-crew",
    "is it safe to read from a follower": "lesson stale-leader",
    "how to go from 3 to 5 nodes": "lesson membership",
    "三个节点扩到五个": "lesson membership",
    "Are 3 to 5 nodes enough?": "essay tolerance",
  };

  for (const [question, key] of Object.entries(wanted)) assert.equal(firstResult(question), key, question);
  const [learner] = resultsFor("what is a learner", { language: "en", entries: [], texts });
  assert.match(learner!.address!, /^#\/learn\/[\w-]+\/learner$/);
});

Deno.test("the question about odd sizes finds its answer first, whatever a member is called", () => {
  const english = ["nodes", "servers", "members", "masters"].map((noun) => `why an odd number of ${noun}`);
  const chinese = ["节点", "成员", "服务器", "副本"].map((noun) => `为什么etcd集群要奇数个${noun}`);

  for (const question of [...english, ...chinese]) {
    assert.equal(firstResult(question), "essay even", question);
  }
});

// The questions are reworded from their sources, and their answers are model-labelled. Tune on the first half only.
for (const [half, answeredCountMin] of [["tuned", 31], ["untuned", 27]] as const) {
  Deno.test(`the first result answers most public questions: the ${half} half`, () => {
    const table = Deno.readTextFileSync(new URL("public_questions.tsv", import.meta.url));
    const rows = table.split("\n").map((line) => line.split("\t")).filter(([name]) => name === half);

    const answered = rows.filter(([, question, answers]) =>
      answers!.split(",").includes(firstResult(question!))
    );

    assert.ok(answered.length >= answeredCountMin, `${answered.length} of ${rows.length}`);
  });
}

Deno.test("the best three results come first, whatever their kind, and the others follow by kind", () => {
  const kinds = ["lesson", "essay", "lesson", "word", "essay", "lesson", "essay"];
  const ranked = kinds.map((kind, rank) => ({ kind, id: `${rank + 1}`, title: "", also: "" }));
  const stub = { entries: { en: [] }, search: () => ranked, flags: () => [], corrected: () => "xyzzy" };

  const results = resultsFor("xyzzy", { language: "en", entries: [], texts: stub });

  assert.equal(results.map(({ id }) => id).join(" "), "1 2 3 6 4 5 7");
});

Deno.test("an action that is off gives its place to one that is possible", () => {
  const entries = ["off", "on"].map((
    id,
  ) => ({ kind: "verb", id, title: `Zap ${id}`, also: "", isOff: id === "off" } as const));

  assert.deepEqual(resultsFor("zap", { language: "en", entries, texts: null }).map(({ id }) => id), [
    "on",
    "off",
  ]);
});

Deno.test("no result opens with a yes or no, which would seem to answer the question that was typed", () => {
  const bareAnswer =
    /^(?:(?:yes|no|you can(?:not)?)[,.:;]|not |it is if |only if |(?:不?(?:是|能|会|够|行|可以)|对|没有)[，。：])/i;

  const notes = [...texts.entries.en, ...texts.entries.zh].map(({ note }) => note ?? "");

  assert.deepEqual(notes.filter((note) => bareAnswer.test(note)), []);
});

Deno.test("questions about one member, and about members that cannot reach each other, find the sentence", () => {
  const wanted = {
    "单节点能选举成功吗": /elects itself/,
    "can a single node elect itself": /elects itself/,
    "why is a single node faster than a three node cluster": /One member is faster than three/,
    "单机比集群写入快很多": /One member is faster than three/,
    "五台机器 leader挂了不重新选举": /reach (every|each) other’s peer URL/,
    "节点之间的端口需要互通吗": /reach (every|each) other’s peer URL/,
  };

  for (const [question, sentence] of Object.entries(wanted)) {
    assert.match(
      essayQuestions().en.find(({ id }) => `essay ${id}` === firstResult(question))?.paragraphs.join(" ") ??
        "",
      sentence,
      question,
    );
  }
});

Deno.test("one of three and two of three are different questions", () => {
  assert.equal(firstResult("三节点坏了一个 集群不可用"), "essay tolerance");
  assert.equal(firstResult("三台挂一台还能用吗"), "essay tolerance");
  assert.equal(firstResult("三个节点挂了两个怎么办"), "essay minority");
});
