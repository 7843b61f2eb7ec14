// Masks what depends only on the moment at which a test's steps happen: times, and counts of events. A longer
// pause anywhere in the page would otherwise change transcripts that are about something else.

const MASK = "#";

/** Each matches the figure alone. The settings' times and Sizing's estimates are results, and stay. */
const READINGS: readonly RegExp[] = [
  // 0.574 s of cluster time · event 202
  /[\d.]+(?= s of cluster time · )|(?<=集群时间 )[\d.]+(?= 秒 · )|(?<= · (event|事件) )\d+/g,
  // The time of a chapter or an event: 0.57 s, [0.761 s], 22:13:20
  /(?<=^|\| |\[)\d+\.\d{2,3}(?= (s|秒)($| \||\]))|\b\d\d:\d\d:\d\d\b/g,
  // 6 invariants hold over 382 checks
  /(?<=over )\d+(?= checks)|(?<=已检查 )\d+(?= 次)/g,
  // The hash of the run so far: Seed | 7c1f | d07275
  /(?<=(Seed|种子) \| \w+ \| )[0-9a-f]{6}\b/g,
  // Committed in 27 ms
  /(?<=[Cc]ommitted (with)?in )\d+(?= ms)|(?<=，用时 |都在 )\d+(?= 毫秒)/g,
  // infra2 tried 11 times in 2.4 s to start an election
  /(?<=tried )(twice|\d+ times)( in [\d.]+ m?s)?(?= to start)|(两|\d+ )次(?=尝试发起选举)/g,
  // after 234 ms without a leader; Elections failed for 5.46 s
  /[\d.]+ m?s(?= without a (working )?leader)|(?<=fail(ed|ing) for (about )?)[\d.]+ m?s/g,
  /[\d.]+ 毫?秒(?=没有(可用的)?领导者)|(?<=持续了? )[\d.]+ 毫?秒/g,
];

export function withoutClockReadings(line: string): string {
  return READINGS.reduce((text, reading) => text.replace(reading, MASK), line);
}
