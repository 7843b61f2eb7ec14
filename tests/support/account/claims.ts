// Each claim that an account's text can make, and the evidence that it needs.

import {
  contacts,
  countedEntry,
  holds,
  isCommitted,
  isCut,
  isEntryOf,
  isStopped,
  isStopping,
  member,
  saw,
  type Scene,
  sees,
  subjectOf,
  termOf,
} from "./scene.ts";

type Claim = readonly [name: string, words: RegExp, holds: (scene: Scene, ...found: string[]) => unknown];

/** @returns the names of the claims that are false, and a complaint about each text that has no claim. */
export function check(text: string, scene: Scene, claims: Set<string>): string[] {
  const { why, parts } = scene.line;
  const pieces = [[text, LINES], [why, REASONS], ...parts.map((part) => [part, PARTS] as const)] as const;
  return pieces.flatMap(([piece, table]) => {
    const found = table.filter(([, words]) => words.test(piece));
    if (found.length === 0) return [`no claim covers "${piece}"`];
    for (const [name] of found) claims.add(name);
    return found.filter(([, words, holds]) => !holds(scene, ...words.exec(piece)!.slice(1))).map(([name]) =>
      name
    );
  });
}

const counted = ({ line }: Scene, words: RegExp) => line.parts.filter((part) => words.test(part)).length;
const VOTE = /^\w+ (voted|would vote) for/;

const LINES: readonly Claim[] = [
  [
    "won",
    /^(\w+) won term (\d+) with (\d+) of (\d+)/,
    (s, name, term, got, all) =>
      s.history.leaders.has(`${name} ${term}`) && +got * 2 > +all && counted(s, VOTE) === +got &&
      s.line.parts.length === +all,
  ],
  [
    "one leader",
    /^(\w+) won term (\d+) with (?:[^.]|\.\d)*\.$/,
    ({ now, history }, _, term) =>
      !history.isSafe ||
      !now.members.some(({ state, view }) =>
        state === "running" && view?.role === "leader" && view.term < +term
      ),
  ],
  [
    "two leaders",
    /(\w+) was still the leader of term (\d+)/,
    (s, name, term) =>
      s.history.leaders.has(`${name} ${term}`) &&
      [s.now, s.then].some((frame) => member(frame, name)?.view?.role === "leader"),
  ],
  [
    "split",
    /^(\w+) got only (\d+) of (\d+) votes in term (\d+): a split/,
    ({ history }, _, got, all, term) =>
      +got * 2 <= +all && (!history.isSafe || ![...history.leaders].some((one) => one.endsWith(` ${term}`))),
  ],
  [
    "campaigned",
    /^([\w+]+) campaigned (?:for [\d.]+ m?s )?in terms? (?:\d+ to )?(\d+)/,
    (s, names, term) => names.split("+").some((name) => sees(s, name, (view) => view.term >= +term)),
  ],
  [
    "lost",
    /^(\w+) campaigned in terms? (?:\d+ to )?(\d+), (?:but|then)/,
    (s, name, term) => !s.history.isSafe || !s.history.leaders.has(`${name} ${term}`),
  ],
  [
    "followed",
    /^(\w+) .*, then followed (\w+)/,
    (s, _, leader) => saw(s, leader, ({ role }) => role === "leader"),
  ],
  ["saw term", /^(\w+) .*saw term (\d+)/, (s, name, term) => sees(s, name, (view) => view.term >= +term)],
  [
    "pre-vote",
    /^([\w+]+) tried.* to start an election/,
    ({ now, then }) => [now, then].every(({ plan }) => plan.rules === "etcd"),
  ],
  [
    "term stayed",
    /^([\w+]+) .* term stayed at (\d+)/,
    (s, names, term) => names.split("+").every((name) => saw(s, name, (view) => view.term === +term)),
  ],
  [
    "minority",
    /could not reach a quorum/,
    (s) =>
      s.faults.some((frame) =>
        contacts(s, frame, /Seen from (\w+)/.exec(s.line.why)![1]!)[0] * 2 <= s.line.parts.length
      ),
  ],
  [
    "storm",
    /^(?:Elections|Pre-votes|\d+ leaders) .*terms? (?:\d+ to )?(\d+)/,
    (s, term) =>
      s.history.frames.some(({ members }) => members.some(({ view }) => view && view.term >= +term - 1)),
  ],
  ["running", /is asking/, ({ line }) => line.isOpen],
  [
    "interrupted",
    /^(\w+) went down during/,
    (s, name) => s.faults.some((frame) => member(frame, name)?.state !== "running") || isStopping(s, name),
  ],
  [
    "stepped down",
    /^(\w+) .*stepped down/,
    (s, name) =>
      sees(s, name, ({ role }) => role !== "leader") &&
      [...s.history.leaders].some((one) => one.startsWith(`${name} `)),
  ],
  [
    "still leads",
    /^The leader, (\w+), still had a quorum: (\d+) of (\d+)/,
    (s, name, count, all) =>
      +count * 2 > +all &&
      s.faults.some((frame) =>
        member(frame, name)?.view?.role === "leader" && contacts(s, frame, name)[1] >= +count
      ),
  ],
  [
    "held off",
    /^(\w+) lost its quorum, but/,
    (s, name) => contacts(s, s.faults[0]!, name)[0] * 2 <= s.line.parts.length,
  ],
  [
    "no quorum",
    /^No member could reach/,
    (s) =>
      s.faults.some((frame) =>
        s.line.parts.map((part) => part.split(" ")[0]!).every((name) =>
          member(frame, name)?.state !== "running" || contacts(s, frame, name)[0] * 2 <= s.line.parts.length
        )
      ),
  ],
  [
    "came back",
    /^(\w+) came back in term (\d+)/,
    (s, name, term) => saw(s, name, (view) => view.term >= +term),
  ],
  ["stopped", /^(\w+) (?:shut down|panicked)/, isStopping],
  [
    "not started",
    /^(\w+) refused to start/,
    (s, name) => [...s.faults, ...s.history.frames].some((frame) => member(frame, name)?.state === "refused"),
  ],
  [
    "discarded",
    /^(\w+) discarded (\S+=1)\./,
    (s, name, label) => sees(s, name, ({ log }) => !log.some((cell) => cell.label === label)),
  ],
  ["discarded entries", /^\w+ discarded /, ({ line }) => /At index/.test(line.why)],
  [
    "caught up",
    /^(\w+) caught up on entr\w+ (?:\d+ to )?(\d+)/,
    (s, name, last) => isStopped(s, name) || sees(s, name, ({ lastIndex }) => lastIndex >= +last),
  ],
  [
    "snapshot",
    /^(\w+) caught up from a snapshot/,
    (s, name) => sees(s, name, ({ snapshotIndex }) => snapshotIndex > 0),
  ],
  [
    "quorum",
    /The quorum (?:became|stayed at) (\d+) of (\d+)/,
    (s, needed, all) =>
      +needed === Math.floor(+all / 2) + 1 &&
      s.history.frames.some(({ members }) => members.some(({ view }) => view?.config.voters.length === +all)),
  ],
  [
    "took over",
    /^(\w+) (took over|was already the leader)/,
    (s, name, what) =>
      saw(s, name, ({ role }) => role === "leader") &&
      s.asked.startsWith(`You asked ${name} `) === (what !== "took over"),
  ],
  [
    "still starting",
    /^(\w+) could not campaign yet/,
    (s, name) => saw(s, name, ({ config }) => config.voters.length === 0),
  ],
  [
    "no campaign",
    /^(\w+) did not campaign(?: again)?: it (.*)\./,
    (s, name, why) =>
      saw(
        s,
        name,
        ({ id, role, config, commit, applied, snapshotIndex }) =>
          why === "was the leader"
            ? role === "leader"
            : why === "was not a voter"
            ? !config.voters.includes(id)
            : why.includes("snapshot")
            ? snapshotIndex > 0
            : why.includes("begun")
            ? /andidate/.test(role)
            : commit > applied,
      ),
  ],
  ["acknowledged", /^Committed in/, ({ deed }) => deed!.answer === "ok"],
  ["committed late", /^Committed after all/, ({ deed }) => deed!.answer !== "ok"],
  [
    "committed",
    /^Committed|committed, but no response/,
    ({ deed, history }) =>
      !history.isSafe || [...history.log.values()].some(({ label }) => isEntryOf(deed!, label)),
  ],
  [
    "copies",
    /(\d+) of (\d+) disks?/,
    (s, count, all) => counted(s, /had it on disk\./) === +count && s.line.parts.length === +all,
  ],
  [
    "write lost",
    /^Lost|It was not stored/,
    ({ deed, history }) => !history.isSafe || !deed!.written || !isCommitted(history, deed!.written),
  ],
  ["read", /^Got \S+=(\S+?)\./, ({ deed }, value) => deed!.answer === `ok ${value}`],
  ["not found", /did not exist/, ({ deed }) => deed!.answer === "ok"],
  [
    "stale",
    /Stale: (\S+) was/,
    ({ now, history, line }, label) =>
      // A member that restarts can forget how far its log was committed.
      [now, ...history.frames].flatMap(({ members }) => members).some(({ view, viewAtMs }) =>
        viewAtMs <= Math.ceil(line.atMs) &&
        view?.log.some((cell) => cell.label === label && cell.index <= view.commit)
      ) || now.members.some(({ state }) => state !== "running"),
  ],
  [
    "timed out",
    /^(Timed out|The client gave up)/,
    ({ deed }) => /timed out|deadline exceeded/.test(deed!.answer!),
  ],
  [
    "disconnected",
    /^Connection lost/,
    ({ deed }) => /stopped before|connection (lost|refused)/.test(deed!.answer ?? "stopped before"),
  ],
  ["unreachable", /^Connection refused/, ({ deed }) => deed!.answer?.endsWith("connection refused") ?? true],
  ["refused", /^Refused: (.*)\./, ({ deed }, error) => deed!.answer!.endsWith(error)],
  ["not committed", /^On a majority/, (s) => counted(s, /had it on disk/) * 2 > s.line.parts.length],
  ["waiting", /^Still waiting/, ({ deed, line }) => line.isOpen && deed!.answer === undefined],
];

const REASONS: readonly Claim[] = [
  [
    "failed campaigns",
    /^\d+ campaigns failed|^A follower that hears no/,
    ({ line }) => /fail|replaced/.test(line.text),
  ],
  ["no reason", /does not reveal|not recorded/, () => false],
  ["timer", /timer ran out after (?:about )?(\d+) ms/, (_, ms) => +ms >= 120],
  [
    "told to take over",
    /The leader, (\w+), told/,
    (s, name) => saw(s, name, ({ role }) => role === "leader"),
  ],
  [
    "candidate's log",
    /Its log ended at entry (\d+), term (\d+)/,
    (s, index, term) =>
      +index === 0 || !s.history.isSafe ||
      saw(s, subjectOf(s), (view) => holds(view, +index, +term) || view.snapshotIndex === +index),
  ],
  [
    "needed",
    /(?:needed|quorum \(|quorum is |takes )(\d+) of (\d+)/i,
    ({ line }, needed, all) => +needed === Math.floor(+all / 2) + 1 && line.parts.length === +all,
  ],
  [
    "rivals",
    /([\w+]+) campaigned too/,
    (s, names) => names.split("+").every((name) => sees(s, name, ({ term }) => term >= termOf(s))),
  ],
  [
    "higher term",
    /(?:message from|heard from) (\w+),? (?:whose message )?carried term (\d+)/,
    (s, name, term) =>
      // A refused pre-vote and a stale append are answered before the new term is on disk.
      saw(s, name, (view) => view.term >= +term),
  ],
  ["led", /It led term (\d+)/, (s, term) => s.history.leaders.has(`${subjectOf(s)} ${term}`)],
  ["check quorum", /It counted (\d+)/, (s, count) => +count * 2 <= s.line.parts.length],
  ["heartbeats", /^Heartbeats keep resetting/, ({ now }) => now.plan.rules !== "etcd"],
  [
    "recovered log",
    /up to entry (\d+), were on disk/,
    (s, last) =>
      saw(s, subjectOf(s), ({ recovered }) => recovered.snapshotIndex + recovered.entryCount === +last) ||
      // A member that is removed while it starts has left no state.
      s.history.frames.at(-1)!.former?.some(({ name }) => name === subjectOf(s)),
  ],
  [
    "reported",
    /^It reported: (.*)\.$/,
    (s, text) =>
      !/disk failed/.test(text) || s.history.frames.some((frame) => member(frame, subjectOf(s))?.disk?.full),
  ],
  [
    "conflict",
    /At index (\d+), (\w+) had an entry of term (\d+), and the leader, \w+, had one of term (\d+)/,
    (s, index, name, old, term) =>
      sees(s, name, (view) => holds(view, +index, +term)) &&
      // A member that has kept the entry can still win an election, and commit it later.
      (!s.history.isSafe || !/were not committed/.test(s.line.why) ||
        !s.now.members.some(({ view }) => view && view.commit >= +index && holds(view, +index, +old))),
  ],
  [
    "sent entries",
    /The leader, (\w+), (?:still had|had compacted)/,
    (s, name) => saw(s, name, ({ role }) => role === "leader"),
  ],
  [
    "compacted",
    /(\w+), had compacted its log before entry (\d+)/,
    (s, name, first) => sees(s, name, ({ firstIndex }) => firstIndex >= +first),
  ],
  [
    "voters",
    /After: \d+ of ([\w+]+)/,
    (s, names) =>
      s.history.frames.some(({ members }) =>
        members.some(({ view }) => view?.config.voters.length === names.split("+").length)
      ),
  ],
  ["same voters", /^The voters were the same/, ({ deed }) => deed!.answer === "ok"],
  [
    "own term",
    /The leader, (\w+), committed entry (\d+) once/,
    ({ history, deed, now, line }, name, index) => {
      const { term, label } = history.log.get(+index) ?? {};
      const isLate = /after all/.test(line.text);
      return !history.isSafe ||
        (isEntryOf(deed!, label) && history.leaders.has(`${name} ${term}`) &&
          (!isLate || member(now, name)?.view?.term === term || member(now, name)?.view?.role !== "leader"));
    },
  ],
  [
    "older term",
    /Entry (\d+) was from term (\d+), and (\w+) led term (\d+)\..*not enough.* had entry (\d+), from its own/,
    ({ history: { log, leaders, isSafe }, deed }, index, old, name, term, later) =>
      !isSafe ||
      (isEntryOf(deed!, log.get(+index)?.label) && log.get(+index)?.term === +old && +old < +term &&
        log.get(+later)?.term === +term && leaders.has(`${name} ${term}`)),
  ],
  [
    "appended",
    /(\w+) appended it as entry (\d+), term (\d+)/,
    (s, name, _, term) => s.history.leaders.has(`${name} ${term}`),
  ],
  [
    "overtaken",
    /as entry (\d+), term (\d+), but (\w+) committed a log without it, up to entry (\d+), term (\d+)/,
    ({ history: { log, isSafe } }, index, old, _, later, term) =>
      !isSafe || (log.get(+index)?.term !== +old && log.get(+later)?.term === +term),
  ],
  ["no leader", /(\w+) knew no leader/, (s, name) => saw(s, name, ({ leader }) => leader === null)],
  ["forwarded", /passed the request to (\w+)/, (s, name) => saw(s, name, ({ role }) => role === "leader")],
  [
    "with the leader",
    /(?:was with|read,) (\w+),? (?:which needs|must confirm)/,
    (s, name) => saw(s, name, ({ role }) => role === "leader"),
  ],
  [
    "passed on",
    /passed the request on once/,
    ({ now, deed }) =>
      !now.members.some(({ view }) => view?.log.some(({ label }) => label === deed!.written)),
  ],
  ["unread", /had not read the request/, ({ deed }) => !deed!.answer?.startsWith("ok")],
  [
    "confirmed",
    /(\w+) first confirmed/,
    (s, name) =>
      counted(s, /replied|itself/) * 2 > s.line.parts.length && saw(s, name, ({ role }) => role === "leader"),
  ],
  [
    "local read",
    /(\w+) had applied the log up to entry (\d+)/,
    (s, name, index) => sees(s, name, ({ applied }) => applied >= +index) || isStopped(s, name),
  ],
  ["answered", /answered “(.*)”/, ({ deed }, error) => deed!.answer === `error: ${error}`],
  ["transfer", /^In a transfer|nothing to hand over/, ({ deed }) => deed!.answer === "ok"],
  [
    "rule against a campaign",
    /no election to win|counted its own vote|campaigns only if|does not campaign until|different majority|whom to ask/,
    ({ line }) => /(did|could) not campaign/.test(line.text),
  ],
];

const PARTS: readonly Claim[] = [
  [
    "was down",
    /^(\w+) was down/,
    (s, name) =>
      s.faultsSince.some((frame) => !["running", "paused"].includes(member(frame, name)?.state ?? "")) ||
      isStopping(s, name),
  ],
  [
    "was starting",
    /^(\w+) had not finished starting/,
    (s, name) =>
      s.line.fromMs < s.history.startedMs ||
      s.faultsSince.some((frame) => member(frame, name)?.state === "starting" || !member(frame, name)?.view),
  ],
  [
    "was paused",
    /^(\w+) was paused/,
    (s, name) => s.faultsSince.some((frame) => member(frame, name)?.state === "paused"),
  ],
  [
    "was cut",
    /^(\w+) .*the link was cut/,
    (s, name) =>
      s.faultsSince.some((frame) =>
        frame.members.some((one) => isCut(frame, name, one.name) || isCut(frame, one.name, name))
      ) || isStopping(s, name),
  ],
  [
    "vote",
    /^(\w+) voted for (\w+)/,
    (s, name, choice) =>
      Number.isNaN(termOf(s)) || !s.history.isSafe || isStopped(s, name) ||
      sees(s, name, ({ term, votedFor }) =>
        term > termOf(s) ||
        (term === termOf(s) && votedFor === member(s.now, choice === "itself" ? name : choice)?.id)),
  ],
  [
    "other vote",
    /^(\w+) refused: it had already voted for (\w+)/,
    (s, name, choice) =>
      sees(
        s,
        name,
        ({ term, votedFor }) =>
          term !== termOf(s) || isStopped(s, name) || votedFor === member(s.now, choice)?.id,
      ),
  ],
  [
    "voter's log",
    /^(\w+) .*own log was (no )?newer \(entry (\d+), term (\d+)/,
    (s, name, no, index, term) => {
      const isOwnLog = +index === 0 ||
        saw(s, name, (view) => holds(view, +index, +term) || view.snapshotIndex === +index);
      // A line about many campaigns does not say where the candidate's log ended.
      if (s.line.why.includes("The latest campaign was")) return isOwnLog;
      const [, last, lastTerm] = /ended at entry (\d+), term (\d+)/.exec(s.line.why)!.map(Number);
      return isOwnLog && (+term - lastTerm! || +index - last!) > 0 === !no;
    },
  ],
  [
    "lease",
    /^(\w+) ignored the request: it (?:was the leader|had recently heard from the leader, (\w+))/,
    (s, name, leader = name) => saw(s, leader, ({ role }) => role === "leader"),
  ],
  ["term won", /(\w+) had already won this term/, (s, name) => saw(s, name, ({ role }) => role === "leader")],
  [
    "newer term",
    /^(\w+) was already in term (\d+)/,
    (s, name, term) => saw(s, name, (view) => view.term >= +term),
  ],
  ["on disk", /^(\w+) had (?:it|entry \d+) on disk/, (s, name) => {
    const [index, term] = countedEntry(s);
    return !s.history.isSafe ||
      sees(
        s,
        name,
        (view) => view.snapshotIndex >= index || (view.durableIndex >= index && holds(view, index, term)),
      );
  }],
  // The table of a commit is from the moment of the commit, which is earlier than the response.
  [
    "writing",
    /^(\w+) was still writing it to/,
    (s, name) =>
      !s.history.isSafe || isStopped(s, name) || sees(s, name, (view) => holds(view, ...countedEntry(s))),
  ],
  [
    "no copy",
    /^(\w+) did not have it/,
    (s, name) =>
      !/with a copy on/.test(s.line.text) || s.now.run || member(s.now, name)?.viewAtMs === s.line.atMs ||
      sees(s, name, (view) => !holds(view, ...countedEntry(s))),
  ],
  ["reachable", /^(\w+) (?:was reachable|replied)/, (s, name) => saw(s, name, () => true)],
  // These say only that something had not happened yet, or repeat the line.
  [
    "not yet",
    /had not (answered|acknowledged|arrived)|refused an earlier request|its own vote to disk|would vote for|counts itself/,
    () => true,
  ],
];
