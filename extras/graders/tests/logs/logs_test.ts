// Tests parsing of third-party Raft logs: unambiguous facts are extracted, and nothing else causes a finding.

import assert from "node:assert/strict";
import { type Contradiction, contradictionsIn } from "../../core/logs/contradictions.ts";
import { type LogReading, type LogRun, readLog } from "../../core/logs/read_log.ts";
import { lostElectionsIn } from "../../core/logs/lost_elections.ts";
import { PlayedLog } from "../../core/logs/played_log.ts";
import { shivizOfLog } from "../../core/logs/played_shiviz.ts";
import { LOGS_EN } from "../../core/logs/sentences_en.ts";
import { LOGS_ZH } from "../../core/logs/sentences_zh.ts";

function parseLog(text: string): Extract<LogReading, { readonly kind: "log" }> {
  const reading = readLog(text);
  assert.ok(reading.kind === "log", JSON.stringify(reading));
  return reading;
}

const onlyRun = (text: string): LogRun => {
  const { runs } = parseLog(text);
  assert.equal(runs.length, 1);
  return runs[0]!;
};
const broken = (text: string): readonly Contradiction[] => contradictionsIn(onlyRun(text).notes);
const rules = (text: string): readonly string[] => broken(text).map(({ rule }) => rule);
/** A member's state as our own format has it. */
const state = (server: number, fields: object): string => JSON.stringify({ server, ...fields });
const log = (...terms: readonly number[]) =>
  terms.map((Term, at) => ({ Command: `${at + 1} of ${Term}`, Term }));

/** The example of the guide for MIT's lab, with the lines around it that `go test` prints. */
const GUIDE = `=== RUN   TestBackup2B
Test (2B): leader backs up quickly over incorrect follower logs ...
008258 LOG2 S2 Saved Log (-1, 0) [{<nil> 0}]
008256 VOTE S3 Granting Vote to S1 at T1
008258 VOTE S1 <- S0 Got vote
008258 VOTE S4 Granting Vote to S1 at T1
008259 PERS S4 Saved State T:1 VF:1
008258 PERS S3 Saved State T:1 VF:1
008259 VOTE S1 <- S2 Got vote
008260 LEAD S1 Achieved Majority for T1 (3), converting to Leader
008260 TIMR S1 Broadcast, reseting HBT
008260 LOG1 S1 -> S0 Sending PLI: 0 PLT: 0 N: 0 LC: 0 - []
008262 TIMR S1 Leader, checking heartbeats
--- FAIL: TestBackup2B (12.01s)
    config.go:601: one(8113) failed to reach agreement
FAIL
exit status 1
`;

Deno.test("parses the lab guide's format and the test results", () => {
  const { name, outcome, complaints, notes } = onlyRun(GUIDE);

  assert.deepEqual([name, outcome], ["TestBackup2B", "failed"]);
  assert.deepEqual(complaints.map(({ text }) => text), [
    "config.go:601: one(8113) failed to reach agreement",
  ]);
  const leader = notes.find(({ role }) => role === "leader")!;
  assert.deepEqual([leader.line, leader.server, leader.term, leader.atMs], [10, "S1", 1, 826]);
  assert.deepEqual(contradictionsIn(notes), []);
  const frame = new PlayedLog(notes).present;
  assert.deepEqual(frame.members.map(({ name, view }) => [name, view?.role, view?.term]), [
    ["S0", undefined, undefined],
    ["S1", "leader", 1],
    ["S2", "follower", 0],
    ["S3", "follower", 1],
    ["S4", "follower", 1],
  ]);
});

Deno.test("ignores line endings, a byte order mark, colours and date prefixes", () => {
  const plain = onlyRun(GUIDE);
  const coloured = GUIDE.replace(/ (VOTE|LEAD) /g, " \x1b[96m$1\x1b[0m ");
  const forms = {
    CRLF: GUIDE.replaceAll("\n", "\r\n"),
    mark: `\ufeff${GUIDE}`,
    colours: coloured,
    "Go's date": GUIDE.replace(/^(?=\d{6} )/gm, "2026/03/01 10:11:12 "),
  };
  for (const [form, text] of Object.entries(forms)) {
    const { notes, ...run } = onlyRun(text);
    assert.deepEqual(run, { name: plain.name, outcome: plain.outcome, complaints: plain.complaints }, form);
    const facts = (all: LogRun["notes"]) => all.map(({ text: _, ...note }) => note);
    assert.deepEqual(facts(notes), facts(plain.notes), form);
  }
});

Deno.test("reports each violated rule with its two contradicting lines", () => {
  const cases: Readonly<Record<string, readonly [lines: readonly [number, number], log: readonly string[]]>> =
    {
      oneLeaderPerTerm: [
        [1, 2],
        [
          "000100 LEAD S0 Achieved Majority for T3 (2), converting to Leader",
          "000200 LEAD S2 Achieved Majority for T3 (2), converting to Leader",
        ],
      ],
      oneVotePerTerm: [
        [1, 3],
        [
          "000100 VOTE S1 Granting Vote to S0 at T2",
          "000110 VOTE S0 <- S1 Got vote",
          "000120 VOTE S1 Granting Vote to S2 at T2",
        ],
      ],
      termsGrow: [[1, 2], ["000100 PERS S1 Saved State T:4 VF:-1", "000120 PERS S1 Saved State T:2 VF:2"]],
      commitGrows: [[2, 3], [0, 5, 3].map((commitIndex) => state(1, { commitIndex }))],
      appliedAgrees: [
        [1, 2],
        ["000100 CMIT S1 applied command: 101, index: 4", "000120 CMIT S2 applied command: 102, index: 4"],
      ],
      committedStays: [
        [1, 3],
        [
          state(0, { term: 2, commitIndex: 2, log: log(1, 2) }),
          state(1, { term: 2, commitIndex: 1, log: log(1, 1) }),
          state(1, { term: 2, commitIndex: 2, log: log(1, 1) }),
        ],
      ],
      newestLogLeads: [
        [1, 2],
        [
          state(0, { role: "candidate", term: 3, votedFor: 0, commitIndex: 0, log: log(1) }),
          state(1, { role: "follower", term: 3, votedFor: 0, commitIndex: 0, log: log(1, 1) }),
        ],
      ],
      leaderCompleteness: [
        [1, 2],
        [
          state(0, { term: 2, commitIndex: 2, log: log(1, 2) }),
          state(1, { role: "leader", term: 3, commitIndex: 1, log: log(1) }),
        ],
      ],
      leaderAppendsOnly: [
        [1, 2],
        [
          state(0, { role: "leader", term: 2, commitIndex: 0, log: log(1, 1) }),
          state(0, { role: "leader", term: 2, commitIndex: 0, log: log(1, 2) }),
        ],
      ],
      ownTermCommits: [
        [1, 2],
        [
          state(0, { role: "leader", term: 4, commitIndex: 1, log: log(1, 2) }),
          state(0, { role: "leader", term: 4, commitIndex: 2, log: log(1, 2) }),
        ],
      ],
      logMatching: [
        [1, 2],
        [
          state(0, { term: 3, commitIndex: 0, log: log(1, 2, 3) }),
          state(1, { term: 3, commitIndex: 0, log: log(1, 1, 3) }),
        ],
      ],
    };
  for (const [rule, [expected, lines]] of Object.entries(cases)) {
    const [first, ...others] = broken(lines.join("\n"));
    assert.deepEqual([first?.rule, first?.lines.map(({ line }) => line)], [rule, expected], rule);
    assert.deepEqual(others, [], rule);
    for (const words of [LOGS_EN, LOGS_ZH]) {
      assert.doesNotMatch(words.explain(first!), /undefined|null/, rule);
    }
  }
  const counted = ["majorityCommits", "majorityElects"]; // majorities_test.ts
  assert.deepEqual([...Object.keys(cases), ...counted].sort(), Object.keys(LOGS_EN.rules).sort());
});

Deno.test("reports no contradiction for correct behaviour", () => {
  const correct: Readonly<Record<string, readonly string[]>> = {
    "a server starts again, and its commit index with it": [
      state(1, { term: 3, commitIndex: 5 }),
      state(1, { start: true, term: 3, commitIndex: 0 }),
      state(1, { term: 3, commitIndex: 2 }),
    ],
    "a program does not tell when a server starts": [
      "000100 CMIT S1 commitIndex: 5",
      "000200 CMIT S1 commitIndex: 3",
    ],
    "an entry that was not committed is replaced": [
      state(1, { role: "follower", term: 1, commitIndex: 0, log: log(1, 1) }),
      state(1, { role: "follower", term: 2, commitIndex: 0, log: log(1, 2) }),
    ],
    "a log is cut behind a snapshot": [
      state(1, { role: "leader", term: 1, commitIndex: 3, log: log(1, 1, 1) }),
      state(1, { role: "leader", term: 1, commitIndex: 3, lastIncludedIndex: 3, log: [] }),
      state(1, { role: "leader", term: 1, commitIndex: 3, lastIncludedIndex: 3, log: log(1) }),
    ],
    "a vote is refused": [
      "000100 VOTE S1 Granting Vote to S0 at T2",
      "000120 VOTE S1 Not granting vote to S2 at T2",
      "000130 VOTE S1 Refused to grant vote to S2 at T2",
      "000140 VOTE S1 granting vote to S2 at T2: false",
    ],
    "another server is the subject": [
      "000100 LEAD S0 Achieved Majority for T2 (2), converting to Leader",
      "000120 INFO S1 thinks S0 is leader at T2",
      "000130 INFO S2 cannot become leader at T2",
    ],
    "a vote is printed after the new leader's first entry": [
      state(0, { role: "candidate", term: 3, votedFor: 0, commitIndex: 0, log: log(1) }),
      state(1, { role: "follower", term: 3, votedFor: 0, commitIndex: 0, log: log(1, 3) }),
    ],
    "an old log was printed before the commit": [
      "000100 LOG2 S1 Saved Log (-1, 0) [{<nil> 0} {101 1}]",
      "000110 LOG2 S0 Saved Log (-1, 0) [{<nil> 0} {102 2}]",
      "000120 CMIT S0 commitIndex: 1",
      "000130 CMIT S1 commitIndex: 1",
      "000140 LOG2 S0 Saved Log (-1, 0) [{<nil> 0} {102 2}]",
      "000150 LOG2 S1 Saved Log (-1, 0) [{<nil> 0} {102 2}]",
    ],
    "two places print the same progress": [
      "000100 CMIT S1 commitIndex 0 -> 3",
      "000110 CMIT S1 applying up to commit index 1",
      "000120 CMIT S1 applying up to commit index 2",
    ],
  };
  for (const [name, lines] of Object.entries(correct)) assert.deepEqual(rules(lines.join("\n")), [], name);
});

Deno.test("entries are read as Go prints them, with the commands of a key-value server", () => {
  const logOf = (printed: string) =>
    onlyRun(`000100 LOG2 S0 Saved Log (-1, 0) ${printed}`).notes[0]!.log?.entries;
  const entry = { index: 1, term: 2, command: "{Put x {1}}" };

  assert.deepEqual(logOf("[{<nil> 0} {{Put x {1}} 2}]"), [entry]);
  assert.deepEqual(logOf("[{0 <nil>} {2 {Put x {1}}}]"), [entry]);
  assert.deepEqual(logOf("[{Command:<nil> Term:0} {Command:{Put x {1}} Term:2}]"), [entry]);
  // A pointer differs from server to server.
  assert.deepEqual(logOf("[{<nil> 0} {0xc0000b4010 2}]"), [{ ...entry, command: null }]);
  for (const printed of ["[{101 1} {102 1}]", "[{<nil> 0} {}} 1}]", "[{<nil> 0} 7]"]) {
    assert.equal(logOf(printed), undefined);
  }
});

Deno.test("infers numeric roles from behaviour, for any numbering", () => {
  for (const [follower, candidate, leader] of [[0, 1, 2], [2, 1, 0], [1, 2, 3], [1, 0, 2]]) {
    const { notes } = onlyRun([
      state(0, { role: candidate, term: 1, votedFor: 0 }),
      state(1, { role: follower, term: 1, votedFor: 0 }),
      state(0, { role: leader, term: 1, votedFor: 0 }),
      state(2, { role: leader, term: 1, votedFor: 2 }),
    ].join("\n"));

    assert.deepEqual(notes.map(({ role }) => role), ["candidate", "follower", "leader", "leader"]);
  }
});

Deno.test("reports repeated failed elections, but not a few split votes", () => {
  const campaign = (term: number) =>
    `000${term}00 TIMR S${term % 3} Converting to Candidate, calling election T:${term}`;
  const terms = [1, 2, 3, 4, 5, 6];
  const won = "000350 LEAD S0 Achieved Majority for T3 (2), converting to Leader";

  const lost = lostElectionsIn(onlyRun(terms.map(campaign).join("\n")).notes);
  const found = lostElectionsIn(
    onlyRun([...terms.slice(0, 3).map(campaign), won, ...terms.slice(3).map(campaign)].join("\n")).notes,
  );

  assert.deepEqual(
    [lost?.count, lost?.servers, lost?.lines.map(({ line }) => line)],
    [6, ["S0", "S1", "S2"], [1, 6]],
  );
  assert.equal(found, null);
});

Deno.test("tests are kept apart, and so are runs that were appended to one file", () => {
  const election = (time: string, server: number) =>
    `${time} LEAD S${server} Achieved Majority for T1 (2), converting to Leader`;
  const tests = `Test (2A): initial election ...\n${election("000100", 0)}\n  ... Passed --\n` +
    `Test (2A): election after failure ...\n${election("003100", 1)}\n--- FAIL: TestReElection2A (4.5s)\n`;
  const appended = `${election("080100", 0)}\n${election("000090", 1)}\n`;

  assert.deepEqual(parseLog(tests).runs.map(({ name, outcome }) => [name, outcome]), [
    ["Test (2A): initial election", "passed"],
    ["Test (2A): election after failure", "failed"],
  ]);
  const untitled = "S0|T1 becomes leader\nS1|T1 waits\nS0|T0 waits\nS1|T0 waits\nS1|T1 becomes leader";
  for (const text of [tests, appended, untitled]) {
    assert.deepEqual(parseLog(text).runs.map(({ notes }) => contradictionsIn(notes)), [[], []]);
  }
});

Deno.test("what was not understood is counted, with an example", () => {
  const { unread, readCount } = parseLog([
    "000100 TIMR S0 resets something",
    "000110 TIMR S1 resets something",
    "000120 LEAD S1 Achieved Majority for T1 (2), converting to Leader",
    state(1, { role: "boss" }),
    "hello",
  ].join("\n"));

  assert.equal(readCount, 1);
  assert.deepEqual(unread.map(({ what, name, count, example }) => [what, name, count, example.line]), [
    ["wording", "TIMR", 2, 1],
    ["field", "role", 1, 4],
    ["line", "", 1, 5],
  ]);
  const strange = readLog("hello\nworld");
  assert.ok(strange.kind === "unknown");
  assert.match(LOGS_EN.problem(strange), /2 lines in an unknown format/);
});

Deno.test("round-trips ShiViz logs with a standard or custom expression", () => {
  const events = [
    ["a", { a: 1 }, "sends a request"],
    ["b", { b: 1, a: 1 }, "becomes leader of term 2"],
    ["a", { a: 2, b: 1 }, "receives the answer"],
  ] as const;
  const goVector = events.map(([host, clock, text]) => `${host} ${JSON.stringify(clock)}\n${text}`).join(
    "\n",
  );
  const own = `(?<event>[^|]*)\\|(?<host>\\w+)\\|(?<clock>.*)\n\n${
    events.map(([host, clock, text]) => `${text}|${host}|${JSON.stringify(clock)}`).join("\n")
  }`;

  for (const text of [goVector, own]) {
    const { notes } = onlyRun(text);
    assert.deepEqual(
      notes.map((note) => [note.server, note.text]),
      events.map(([host, , text]) => [host, text]),
    );
    const { flights, present } = new PlayedLog(notes);
    assert.equal(flights.length, 2);
    assert.equal(present.members[1]!.view!.role, "leader");
    const written = shivizOfLog(notes);
    assert.deepEqual(
      onlyRun(written).notes.map(({ server, text }) => [server, text]),
      notes.map(({ server, text }) => [server, text]),
    );
    assert.equal(new PlayedLog(onlyRun(written).notes).flights.length, 2);
  }
  for (const expression of ["(?<host>", "(?<host>a)(?<clock>(b+)*)(?<event>c)"]) {
    assert.equal(readLog("x", { expression }).kind, "badExpression", expression);
  }
  assert.deepEqual(
    readLog('a {"b":1}\nx', { expression: String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)` }),
    {
      kind: "badClock",
      line: 1,
    },
  );
});

/** Ways in which programs announce a leader, by format name. */
const FORMS: Readonly<Record<string, (server: number, term: number) => string>> = {
  "a column of terms": (s, t) => `00001${s} T000${t} LEAD S${s} Candidate->Leader`,
  "the term behind the server": (s, t) => `00001${s} ELEC S${s}|T${t} becomes the leader`,
  "the server twice": (s, t) => `00001${s} TERM S${s} T:${t} -> S${s} became leader`,
  "Go's date": (s, t) => `2026/03/01 10:11:12 Server ${s} Term ${t} turn to leader`,
  "date, source and brackets": (s, t) =>
    `2026/03/01 10:11:12.000${s} a.go:7: [raft ${s}, term ${t}] : become new leader`,
  "a clock and a topic": (s, t) => `13:53:45.54324${s} [CANDID] S${s} wins the election of term ${t}`,
  "a number alone": (s, t) => `${s}: became leader in term ${t}`,
  "the server at the end": (s, t) => `become leader, id:${s}, term:${t}`,
  "Chinese": (s, t) => `节点${s} 成为了leader，当前任期：${t}`,
  "zap": (s, t) => JSON.stringify({ level: "info", ts: 1.7e9 + s, msg: "became leader", id: s, term: t }),
  "zap's console": (s, t) =>
    `2026-03-01T10:11:12.001+0800\tINFO\tbecame the leader\t{"node": ${s}, "term": ${t}}`,
  "logrus": (s, t) => `time="2026-03-01T10:11:12Z" level=info msg="S${s} is elected for term ${t}"`,
  "go test -json": (s, t) =>
    [`S${s} becomes lea`, `der at term ${t}\n`].map((Output) =>
      JSON.stringify({ Action: "output", Test: "TestA", Output })
    )
      .join("\n"),
  "columns": (s, t) =>
    [`S${s} Achieved Majority for`, `T${t} (2), with the vote of`, "S0"].map((part) =>
      " ".repeat(30 * s) + part
    ).join("\n"),
};

Deno.test("two leaders of a term are found in each form that programs print, and leaders of two terms are not", () => {
  for (const [name, leads] of Object.entries(FORMS)) {
    const [found, ...others] = broken(`${leads(1, 3)}\n${leads(2, 3)}`);

    assert.deepEqual([found?.rule, found?.facts.term, others], ["oneLeaderPerTerm", 3, []], name);
    assert.deepEqual(found!.lines.map(({ server }) => server), ["S1", "S2"], name);
    assert.deepEqual(rules(`${leads(1, 3)}\n${leads(2, 4)}`), [], name);
  }
});

Deno.test("ignores mere mentions of a leader, and votes whose term appears only in the prefix", () => {
  const mentions = [
    "Only candidate can become Leader",
    "becomes follower of leader 0",
    "changes its leader to S0",
    "switch to leader 0",
    "is leader: false",
    "heard that 0 is leader",
    "starts leader election",
    "Leader->Follower",
    "[Leader] sends heartbeats",
    "尝试成为leader",
  ];
  for (const sentence of mentions) {
    assert.deepEqual(
      rules(`000100 T0002 LEAD S0 becomes leader\n000110 T0002 INFO S1 ${sentence}`),
      [],
      sentence,
    );
  }
  assert.deepEqual(rules("000100 VOTE S1 T1 votes for S0\n000200 VOTE S1 T1 votes for S2"), []);
});

Deno.test("the test that failed is named, whatever the tests before it printed", () => {
  const outcomes = (...lines: readonly string[]) =>
    parseLog(lines.join("\n")).runs.map(({ name, outcome }) => `${name} ${outcome}`);
  const [first, passed, failed] = ["Test (2A): one ...", "  ... Passed --  3.0", "--- FAIL: TestTwo (1s)"];

  assert.deepEqual(outcomes(first, passed, "Test (2A): two ...", failed), [
    "Test (2A): one passed",
    "Test (2A): two failed",
  ]);
  assert.deepEqual(outcomes(first, "--- FAIL: TestOne (1s)", failed), [
    "Test (2A): one failed",
    "TestTwo failed",
  ]);
  assert.deepEqual(
    outcomes("=== RUN   TestOne", first, passed, "--- PASS: TestOne (1s)", "=== RUN   TestTwo", failed),
    ["TestOne passed", "TestTwo failed"],
  );
  assert.equal(parseLog(`${first}\n${passed}`).form, "results");
  // The next test starts its servers before it prints its title.
  const early = [first, "S0 Saved State T:4 VF:0", passed, "S0 Saved State T:1 VF:0", "Test (2A): two ..."];
  assert.deepEqual(rules(early.join("\n")), []);
});

Deno.test("parses a log without a placeholder only if it is complete and its terms are unambiguous", () => {
  const logOf = (sentence: string) =>
    onlyRun(`000100 LEAD S0 becomes leader at term 2\n000110 LOG2 S0 ${sentence}`).notes[1]!.log?.entries;
  const entries = [{ index: 1, term: 2, command: "101" }];

  assert.deepEqual(logOf("Saved Log (-1, 0) [{101 2}]"), entries);
  assert.deepEqual(logOf("my log: [{2 101}]"), entries);
  for (const unsure of ["Saved Log (9, 1) [{101 2}]", "appends log: [{101 2}]", "my log: [{1 2}]"]) {
    assert.equal(logOf(unsure), undefined, unsure);
  }
});

Deno.test("a custom expression finds server, term and role", () => {
  const text = "<<a/3/L>>\n<<b/3/Follower>>\n<<c/3/StateLeader>>";
  const read = (expression: string) => readLog(text, { expression });

  const reading = read(String.raw`<<(?P<server>\w)/(?<term>\d+)/(?<role>\w+)`);

  assert.ok(reading.kind === "log");
  assert.deepEqual(contradictionsIn(reading.runs[0]!.notes)[0]?.lines.map(({ server }) => server), [
    "a",
    "c",
  ]);
  assert.deepEqual(["(?<server>z)", "(?<server>(a+)+)", "x"].map((one) => read(one).kind), [
    "badExpression",
    "badExpression",
    "noGroup",
  ]);
});

Deno.test("the expressions in a file for ShiViz match whole lines", () => {
  const text =
    '(?<host>\\w+) (?<clock>{.*}) (?<event>.*)\n=== (?<trace>\\w+)\na {"a":1} x === no run\n# a {"a":2} y\na {"a":2} z';

  assert.deepEqual(onlyRun(text).notes.map(({ text }) => text), ["x === no run", "z"]);
});
