// An address that works for every page and every parameter, and the ways in which people break one.

const HEX = "0123456789abcdef".repeat(2);

export const WORKING = [
  "#/",
  "#/watch/timing",
  "#/watch/crashes?n=3&rules=etcd&preset=teaching&timeouts=150-300&heartbeat=30&rtt=8&loss=1&seed=4&v=6",
  "#/watch/crashes?without=randomTimeouts&result=1&crash=2",
  "#/run?v=19&b=6&s=7c1f&n=5&p=etcd&r=textbook",
  "#/run?s=1&sites=2+2+1&rtt=10",
  "#/run?s=1&n=3&m=split-vote",
  "#/run?g=oneVotePerTerm",
  "#/run?logs=1+2/1+3/1&exam=12",
  "#/learn?part=sizing",
  "#/learn/election/split",
  "#/learn/exam?seed=12",
  "#/learn/paper-and-etcd",
  "#/learn/explain/preVote",
  "#/learn/tolerance/your-turn?brief=2",
  "#/learn/tolerance/your-turn?seed=10013",
  "#/learn/your-cluster?brief=1",
  "#/lab?sites=3+2&vs=2+2+1&rtt=A-B=4&local=1&leader=A&disk=cloud&fsync=4ms&up=99.5&zoneUp=99.9&table=open",
  "#/lab/fit?size=5&workload=kubernetes&scale=250&keys=100k&key-bytes=50&value-bytes=200&writes=30",
  "#/lab?sites=3&db-size=260MB&retention=5m&quota=8Gi&clients=50&watchers=9&snapshot-count=5000",
  "#/lab?choose=a,b,c&survive=site&availability=99.9&latency=50ms&release=3.6&assumed=release",
  "#/lab/planner?zones=3&target=99.9&within=50&failures=1",
  "#/lab/figures?links=zones&shared=zone&groups=3&groupUp=99.9",
  "#/gallery/oneVotePerTerm",
  "#/moments",
  "#/setup",
  "#/setup/machines?by=static&program=etcd&production=tls&m=a+http://10.0.0.1:2380+http://10.0.0.1:2379",
  "#/setup?sites=2+2+1&timeouts=200-2000&release=3.5&quota=8589934592&retention=30m&sizing=sites%3D2%2B2%2B1",
  "#/setup/machines?show=production&m=a+http://10.0.0.1:2380+http://10.0.0.1:2379&in=dc1",
  "#/setup?snapshot-count=5000&max-request-bytes=2097152&without=compaction",
  "#/setup?token=one&discovery=http://d.test/a&domain=a.test&dir=/data&certs=/certs",
  `#/attach?at=127.0.0.1:2379&secret=${HEX}`,
  "#/snapshot",
  "#/possible?logs=1+1+2/1+3/-&exam=12",
  "#/play/missing-write?a=yyy.yny.y",
  "#/play/class",
  "#/write",
  "#/write/raft/2",
  "#/write/who-gets-my-vote",
  "#/logs",
  "#/incidents",
  "#/incidents/quota-full",
  "#/will-it-start",
];

/** Parameters that work only beside a running command, or that hold packed data. */
export const BROKEN = [
  "#/attach?control=http://127.0.0.1:1/0123",
  "#/attach?view=http://elsewhere.test/",
  "#/play/hall?key=zz",
  "#/logs?file=../a.log",
  "#/incidents?file=a.txt",
  "#/run?file=a.txt",
  "#/run?v=19&b=6&s=1&j=AAAA",
  "#/run?v=19&b=6&s=1&c=AAAA",
  "#/run?s=1&at=x",
  "#/run?s=1&t=5",
  "#/run?s=1&h=abc",
  "#/run?n=5&rtt=10",
  "#/run?n=3&sites=2+2+1",
  "#/write/who-gets-my-vote?v=1&n=120&c=AAAA",
  "#/write/who-gets-my-vote?v=1&n=120",
  "#/learn/tolerance/your-turn?seed=5&brief=2",
  "#/setup?timeouts=500-1000",
  `#/setup?${"m=a+b+c&".repeat(10)}`,
  "#/lab/figures?seed=7",
  "#/lab/planner?zone=7",
  "#/?embed=yes",
  "#/possible?logs=1 x 2/1",
  `#/possible?logs=${"1 ".repeat(13)}/1`,
  `#/possible?logs=${"1/".repeat(7)}1`,
];

/** Each has one mistake. Those in one group are found by the same code. */
export function brokenFrom(address: string): string[][] {
  const [path, search = ""] = address.split("?") as [string, string?];
  const pairs = search.split("&").filter(Boolean).map((pair) => pair.split(/=(.*)/, 2) as [string, string]);
  const withPairs = (changed: readonly (readonly string[])[], where = path) =>
    `${where}?${changed.map((pair) => pair.join("=")).join("&")}`;
  const withWrongValue = pairs.map(([name], at) =>
    wrongValuesOf(name).map((value) => withPairs(pairs.with(at, [name, value])))
  );
  const misspelt = pairs.slice(0, 1).map(([name, value]) => withPairs(pairs.with(0, [`${name}z`, value])));
  const repeated = pairs.slice(0, 1).map((pair) => withPairs([...pairs, pair]));
  return [
    ...withWrongValue,
    [...misspelt, ...repeated, withPairs([...pairs, ["constructor", "5"]])],
    [withPairs(pairs, `${path}zz`)],
    ["/zz", "/zz/zz"].map((more) => withPairs(pairs, path.replace(/\/$/, "") + more)),
  ];
}

function wrongValuesOf(name: string): string[] {
  const [odd, long] = ["zz:://<b>", "x".repeat(300)];
  // Any word is a host's name, and any short text a token or a folder.
  if (name === "at") return [odd];
  return ["token", "discovery", "domain", "dir", "certs"].includes(name) ? [long] : [odd, long, "-7"];
}

const SPELLINGS: readonly ((value: string) => string)[] = [
  (value) => value.replace(/^\d/, "0$&"),
  (value) => value.replace(/^\d+$/, "$&.0"),
  (value) => value.replace(/^\d/, "%2B$&"),
  (value) => value.replace(/^\d+$/, "$&e0"),
  (value) => value.replace(/^\d+$/, "$&%20"),
  (value) => value.replace(/^\d/, (digit) => encodeURI(String.fromCharCode(0xff10 + Number(digit)))),
  (value) => value.replace(/^[a-z]+$/, (word) => word.toUpperCase()),
];

/** For each parameter, the address with other spellings of the same value. */
export function respeltFrom(address: string): string[][] {
  const [path, search = ""] = address.split("?") as [string, string?];
  const pairs = search.split("&").filter(Boolean).map((pair) => pair.split(/=(.*)/, 2) as [string, string]);
  return pairs.map(([name, value], at) =>
    SPELLINGS.map((spell) => spell(value))
      // A seed of a run is hexadecimal, and the others are text that is kept as it is.
      .filter((spelt) => spelt !== value && !["s", "token", "at"].includes(name))
      .map((spelt) => `${path}?${pairs.with(at, [name, spelt]).map((pair) => pair.join("=")).join("&")}`)
  );
}
