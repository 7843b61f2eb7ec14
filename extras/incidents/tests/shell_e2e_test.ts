// The shell of a simulated machine: what people copy from guides works as in a real one, and the rest is
// refused by name.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { Drill } from "../core/drill.ts";
import { readIncident } from "../core/incident.ts";
import { parseLine } from "../core/shell/syntax.ts";
import { substitute } from "../core/shell/sed.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { programNames } from "../core/shell/builtins.ts";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";
import { toolTest, withBench } from "#tests/support/tools.ts";
import { run } from "./typing.ts";
import { ScenarioError } from "#core/teaching/lessons/scenario_error.ts";

/** Multiplies the counts of random inputs. */
const SCALE = IS_LONG_FORM ? 5 : 1;
const DAY = "2026-01-31";
const THREE = readIncident("machines infra1 infra2 infra3\napp shop\nclients 1 writes 1 reads");

/** What a new drill's terminal prints for these lines. */
function printed(...lines: readonly string[]): string {
  return run(new Drill(THREE, DAY), ...lines);
}

const CASES: readonly (readonly [about: string, lines: readonly string[], outputText: string])[] = [
  [
    "the files of a member's log and of its snapshots",
    [
      "sed -i 's/--name=infra1/& --snapshot-count=5/' etcd.service; systemctl daemon-reload; systemctl restart etcd; sleep 15",
      "cd data/member; ls wal | head -1; ls snap | sed 's/.*[.]//' | uniq; [ -s wal/*1.wal ] && rm -f $(ls snap/*.snap | head -1) 2>&1 | cut -d: -f3-",
    ],
    "0000000000000000-0000000000000001.wal\nsnap\ndb\n a member's files belong together: take the whole folder",
  ],
  [
    "the clients' connection while they run, and the processor's wait",
    [
      "ss -tn | awk '/:2379/ {print $5}' | cut -d: -f1; ssh shop hostname -i; ssh shop systemctl stop app; ss -tn | grep -c :2379",
      "top -bn1 | grep -o '[0-9.]* wa'",
    ],
    "10.0.1.13\n10.0.1.13\n0\n0.0 wa",
  ],
  [
    "a unit that is disabled, and a property that is not simulated",
    [
      "systemctl disable etcd; systemctl is-enabled etcd || systemctl list-units | awk '{print $4}'",
      "systemctl show etcd -p NRestarts,MemoryCurrent",
    ],
    "disabled\nSUB\nrunning\nNRestarts=0\nsystemctl: no MemoryCurrent here; systemctl cat has the settings, and ps the process",
  ],
  [
    "the fields of a certificate in the order of the options",
    [
      "openssl req -x509 -subj /CN=a -out c 2>/dev/null; openssl x509 -in c -noout -subject -enddate -issuer -ext subjectAltName | cut -d= -f1",
    ],
    "No extensions in certificate\nsubject\nnotAfter\nissuer",
  ],
  [
    "the columns of ps, ss and curl where scripts expect them",
    [
      "[ $(ps aux | awk '/bin.etcd/ {print $2}') = $(pidof etcd) ] && ps -o comm= -p $(pgrep etcd)",
      "ss -tn state established '( sport = :2380 )' | awk 'NR > 1 {print $4}' | cut -d: -f1",
      "echo -n 'infra2: '; curl -so /dev/null -w '%{http_code}\\n' infra2:2379/nothing; (</dev/tcp/infra2/1) 2>/dev/null; echo $?",
    ],
    "etcd\n10.0.1.11\n10.0.1.12\ninfra2: 404\n1",
  ],
  [
    "the journal since a time, and a unit that is masked",
    [
      "sleep 70; journalctl -u etcd --since '1 min ago'; journalctl -S -2m -g 'ready to' -o cat",
      "systemctl mask --now etcd; systemctl start etcd; systemctl show etcd -p SubState --value",
    ],
    "-- No entries --\nI | embed: ready to serve client requests\nFailed to start etcd.service: Unit etcd.service is masked.\ndead",
  ],
  [
    "a script that is sent to another machine, and the endpoint of etcd's guide to maintenance",
    ["ssh infra2 <<EOF", "hostname", "EOF", "hostname; etcdctl --endpoints=:2379 put a b"],
    "infra2\ninfra1\nOK",
  ],
  [
    "an awk that cannot be read or never ends",
    ["awk 'BEGIN { print 1 +'; awk 'BEGIN { while (1) x++ }'"],
    "awk: syntax error at or near the end\nawk: the loop takes too long",
  ],
  [
    "whether a machine and a member answer",
    [
      "curl -s http://10.0.1.11:2379/health; curl 10.0.1.11:2379/x; ssh infra2 systemctl stop etcd",
      "curl infra2:2379/health; ping -c 1 infra2 | tail -1",
      "journalctl -u etcd --grep ready",
    ],
    [
      ...['{"health":"true"}', "404 page not found"],
      "curl: (7) Failed to connect to infra2 port 2379: Connection refused",
      "1 packets transmitted, 1 received, 0% packet loss",
      "2026-01-31 09:00:01.300000 I | embed: ready to serve client requests",
    ].join("\n"),
  ],
  ["the status of the last command", ["cat none 2>/dev/null", "echo $?", "echo $?"], "1\n0"],
  [
    "errors go with the output",
    ["cat none 2>&1 | wc -l", "cat none | wc -l"],
    "1\ncat: none: No such file or directory\n0",
  ],
  ["a pipe", ["echo b a | wc -l", "etcdctl member list | grep infra2 | cut -d , -f 2"], "1\n started"],
  ["quotes keep spaces and signs", [`echo 'a  $b' "c  | d" e\\ f`], "a  $b c  | d e f"],
  ["variables", ["name=infra2", "echo $name \"$name\" ${name}x '$name'"], "infra2 infra2 infra2x $name"],
  ["a variable for one command alone", ["A=1 echo $A.", "echo $A."], ".\n."],
  ["a variable that is exported afterwards", ["A=1", "export A", "echo $A"], "1"],
  [
    "options of sudo and ssh",
    ["sudo -u root hostname", "sudo -E A=1 hostname", "ssh -t -p 22 root@infra2 hostname"],
    "infra1\ninfra1\ninfra2",
  ],
  ["the output of a command", ["echo $(hostname) and $(echo $(hostname))"], "infra1 and infra1"],
  ["output without quotes becomes several words", ["echo $(echo 'a   b') \"$(echo 'a   b')\""], "a b a   b"],
  [
    "&& and || look at the status",
    ["cat none 2>/dev/null || echo no && echo yes", "ls none && echo yes"],
    [
      ...["no", "yes"],
      "ls: cannot access 'none': No such file or directory",
    ].join("\n"),
  ],
  [
    "files",
    ["echo a > x", "echo b >> x", "cat x", "rm x", "cat x"],
    "a\nb\ncat: x: No such file or directory",
  ],
  [
    "another machine",
    ["ssh infra2 hostname", "ssh infra2", "hostname", "ssh infra9"],
    [
      ...["infra2", "infra2", "ssh: Could not resolve hostname infra9: Name or service not known"],
    ].join("\n"),
  ],
  ["a prompt that was copied with its command", ["$ hostname", "infra1$ hostname"], "infra1\ninfra1"],
  ["a comment", ["hostname # which one", "# nothing"], "infra1"],
  ["sed changes a flag", [
    "sed -i 's/--name=infra1/--name=other/' etcd.service",
    "grep -o 'name=[a-z]*' etcd.service",
  ], "name=other"],
  [
    "a missing program names another one",
    ["python3", "etcdclt"],
    "bash: python3: command not found\nUse jq, awk, sed or $((…))\nbash: etcdclt: command not found\nUse etcdctl",
  ],
  ["a loop and a here-document go on over several lines", [
    "for i in 1 2",
    "do cat <<EOF",
    "x$i",
    "EOF",
    "done",
  ], "x1\nx2"],
  [
    "exit leads back",
    ["cd /tmp", "ssh infra2", "pwd", "exit", "echo $HOSTNAME $PWD"],
    "/srv/etcd\ninfra1 /tmp",
  ],
  ["history", ["true", "history | tail -2"], "    1  true\n    2  history | tail -2"],
  ["jobs run side by side", ["time (sleep 2 & sleep 2 & wait)"], "\nreal\t0m2.050s"],
  ["timeout", ["timeout 1 sleep 9; echo $?"], "124"],
  ["a function that calls itself without end", ["f() { f; }; f"], "bash: maximum nesting level exceeded"],
  [
    "a filter follows a log",
    ["(sleep 1; systemctl restart etcd) & timeout 4 sh -c 'journalctl -n 1 -fu etcd | grep -o terminated'"],
    "terminated",
  ],
  [
    "jq keeps all digits of an id",
    ["printf '%x\\n' $(etcdctl member list -w json | jq '.members[0].ID') | grep -c $(etcdctl member list | head -1 | cut -d, -f1)"],
    "1",
  ],
  [
    "metrics have the member's numbers",
    ["for h in infra{1..3}; do curl -s $h:2379/metrics | awk '/^etcd_server_is_leader/ {print $2}'; done | sort | paste -sd,"],
    "0,0,1",
  ],
  ["a transaction from a pipe", ["printf '\\nput a 1\\n\\n\\n' | etcdctl txn | head -1"], "SUCCESS"],
  [
    "users",
    [
      "etcdctl user add root:pw; etcdctl auth enable; etcdctl put a 1",
      "etcdctl --user root:x put a 1; etcdctl --user root:pw user list",
    ],
    [
      ...["User root created", "Authentication Enabled", "Error: etcdserver: user name is empty"],
      ...["Error: etcdserver: authentication failed, invalid user ID or password", "root"],
    ].join("\n"),
  ],
  ["check perf", ["etcdctl check perf | sed -n '1p;$p'"], "PASS: Throughput is 150 writes/s\nPASS"],
  [
    "a member starts from an archive of its data, and by hand",
    [
      "etcdctl put a b; systemctl stop etcd; tar czf /tmp/d.tgz data; rm -rf data/*; tar xf /tmp/d.tgz",
      "systemctl start etcd; sleep 3; etcdctl get a; rsync -a data/ infra2:/tmp/copy; ssh infra2 find /tmp -name db",
      "etcd --version | head -1; etcd --name x",
    ],
    "OK\na\nb\n/tmp/copy/member/snap/db\netcd Version: 3.4.23\nC | etcdmain: listen tcp 10.0.1.10:2380: bind: address already in use",
  ],
  [
    "the disk, the ports and the processes",
    [
      "fallocate -l 7G /tmp/x; df -h | grep -o '[0-9]\\+%'; du -sh /tmp; ss -tlnp | grep -c etcd",
      "kill $(pgrep etcd); sleep 2; ps aux | grep -c etcd",
    ],
    "51%\n7.0G\t/tmp\n2\n0",
  ],
  [
    "an operator without a command",
    ["| wc", "a && && b"],
    [
      ...["bash: syntax error near unexpected token `|'", "bash: syntax error near unexpected token `&&'"],
    ].join("\n"),
  ],
];

for (const [about, lines, outputText] of CASES) {
  Deno.test(`the shell: ${about}`, () => assert.equal(printed(...lines), outputText));
}

Deno.test("a truncated or invalid backup is not shown as a missing file", () => {
  assert.equal(
    printed(
      "etcdctl snapshot save a.db 2>/dev/null",
      "truncate -s 8K a.db && etcdctl snapshot status a.db 2>&1 | head -2",
      "echo x > b.db; etcdctl snapshot status b.db; etcdctl snapshot status c.db",
    ).replace(/0x\w+/, "0x"),
    [
      ...["Snapshot saved at a.db", "unexpected fault address 0x", "fatal error: fault"],
      ...["Error: invalid database", "Error: stat c.db: no such file or directory"],
    ].join("\n"),
  );
});

Deno.test("the files of a member belong together, and its database can be copied out", () => {
  const outputText = printed(
    "etcdctl put a b",
    "ls data data/member data/member/snap",
    "cp data/member/snap/db copy.db",
    "etcdctl snapshot restore copy.db --data-dir restored",
    "cp -r data/member/wal x",
    "systemctl stop etcd",
    "mv data/member old",
    "ls data old",
  ).split("\n").filter((line) => !line.startsWith("{"));

  assert.deepEqual(outputText, [
    ...["OK", "data:", "member", "data/member:", "snap", "wal", "data/member/snap:", "db"],
    "Error: snapshot missing hash but --skip-hash-check=false",
    "cp: cannot copy 'data/member/wal': a member's files belong together: take the whole folder",
    ...["data:", "old:", "snap", "wal"],
  ]);
});

/** Each of these prints the same in bash. */
const AS_BASH = String.raw`
for i in 1 2 3; do if [ $i -eq 2 ]; then continue; fi; echo "n$i"; done
i=0; while (( i < 3 )); do i=$((i+1)); echo $((i*2)); done; for ((j=0;j<2;j++)); do echo $j; done
case infra2 in *1) echo one;; infra[23]) echo more;; esac; [[ abc == a* && 3 -gt 2 ]] && echo yes
u=http://a.b:2379; echo @{u#*//} @{u%:*} @{u##*.} @{u/2379/2380} @{none:-x} @{#u}
mkdir -p d/e; touch d/a.db d/b.db; echo d/*.db d/*.x "d/*" d/{x,y}; cd d/e; ls ..; find .. -name 'a*'
printf 'b 2\na 10\nb 2\n' > f; sort -k2 -n f; sort f | uniq -c; cut -d' ' -f2 f; wc -l < f; tail -n +3 f
seq 5 | sed -n '2,3p'; seq 3 | sed -e 's/2/&&/' -e '$d'; seq 2 | sed '1a x'; echo a.b | sed -E 's/(.)\.(.)/\2\1/'
seq 9 | grep -A1 -E '^(3|4)$'; echo a+b | grep -c 'a+b'; echo x | grep -q y || echo none; echo ab | grep -o 'a\|b'
printf 'a,1\nb,20\n' | awk -F, '$2 > 5 {print $1 "=" $2/4, NR}'; echo Ab | tr a-z A-Z; echo ab | tr -d a
seq 2 | while read n; do echo "<$n>"; done; seq 3 | xargs -n2 echo; seq 2 | xargs -I{} echo x{}
f() { echo "$# $1"; return 3; }; f "a b" c; echo $?; (exit 4); echo $?; x=$(false) || echo failed
echo a | tee t >/dev/null; echo b >> t; cat < t; sha256sum t; echo -n hi | base64; echo aGk= | base64 -d; echo
echo 'echo $1; exit 2; echo no' > s.sh; bash s.sh one; echo $?; diff <(echo a) <(echo a) && cat <<< same
a=(x "y z"); a+=(w); a[5]=v; for e in "@{a[@]}"; do echo "<$e>"; done; i=1; echo @{#a[@]} @{!a[@]} @{a[i]} @{a[-1]} $a "@{a[@]:1:2}" "@{a[@]/x/q}"
declare -A m=([a]=1); m[b]=2; k=b; echo @{m[$k]} @{#m[@]}; e=(); for x in "@{e[@]}"; do echo no; done; a=(1 2); (IFS=,; echo "@{a[*]}"); unset a; echo @{#a[@]}
IFS=', ' read -r p q r <<< 'a, b, c, d'; echo "$q|$r|@{q^^}"; IFS=: read -ra v <<< 1:2:3; echo @{v[2]}; mapfile -t l < <(seq 3); echo @{l[1]}; x=1 y=$x; echo $y
[[ ab12 =~ ([a-z]+)([0-9]+) ]] && echo @{BASH_REMATCH[2]}; f() { shift; echo "$@"; }; f 1 2 3; n=HOME; v=n; echo @{!v}
(set -e; false || true; if false; then :; fi; ! true; false && true; echo on; false; echo no); echo $?; (set -o pipefail; false | true; echo $?); bash -ec 'false; echo no'; echo $?
printf 'a/1 5\nb/2 7\na/3 1e3\n' > g; awk -F'[/ ]' '{c[$1]+=$3} END{for(k in c) printf "%-3s%5.1f|%d\n", k, c[k]/3, c[k]}' g | sort; awk 'NR==1,NR==2{print $NF, NF}' g; awk '!s[substr($1,1,1)]++' g
awk -v n=2 'BEGIN{OFS="-"; for(i=0;i<3;i++){if(i==1) continue; else print i, i*n, i/3}; print length("abc") toupper("x"), (n>1?"y":"n"), 2^3, -n}'; echo 'a b' | awk '{gsub(/[ab]/,"<&>"); $3="c"; print; print split($0,p," "), p[2], ("x" in p)}'
seq 5 | awk '$1%2{next} {s=s sep $1; sep=","} $1>=4{exit 3} END{print s}'; echo $?; echo 'x 12' | awk 'match($0,/[0-9]+/) && $2 ~ /^1/ {print substr($0,RSTART,RLENGTH)+1}'
printf 'b 2\na 10\nc 2\n' | sort -k2,2nr -k1,1r; printf 'v1.10\nv1.9\n' | sort -V; printf 'a\na\nb\n' | uniq -d; seq 3 | head -n -1; echo abc | head -c 2; echo; seq 12 | grep -x 1; echo aB | tr '[:lower:]' '[:upper:]' | rev
mkdir -p h/i; touch h/a.crt h/b.pem h/c; find h -type f \( -name '*.crt' -o -name '*.pem' \) | sort; find h -mindepth 1 ! -name '*.*' | sort; stat -c '%s %n' h/c; md5sum h/c; expr 7 / 2; numfmt --to=iec 1536
seq 5 | sed -n '/2/,+1p;$='; seq 2 | sed '1c x'; seq -w 9 10; echo {a..c} {08..10} $((16#ff)); seq 4 | paste - -; paste <(seq 2) <(seq 1); false | true; echo @{PIPESTATUS[@]}; let x=1+2; echo $x
seq 20 > m; sed -e 1d -e 's/^5$/x/' -e '9a y' -e 19,20d m > n; diff m n; diff n m; diff -u m n | tail -n +3; diff -U0 n m | tail -n +3; diff -q m n; cmp -s m n; echo $?
printf 'a\nb\na\n' > o; echo a | diff - o; : > p; diff -u p o | tail -n +3; mkdir q; touch q/.a q/b; ls q; ls -A q; ls -a q
date -u -d @86400; date -u -d 'Mar  5 10:00:00 2027 GMT' +%s; date -u -d '2026-02-01 3:04' '+%F %R'; printf '%x %.2f %5s|%03d\n' 16652720363000359165 1.5 a 7
`.trim().replaceAll("@{", "${").split("\n");

toolTest(["bash"], "the shell and its programs print what bash and GNU's programs print", async () => {
  await withBench(async ({ root }) => {
    for (const line of AS_BASH) {
      const options = { args: ["-c", line], cwd: root, env: { LC_ALL: "C" }, stdin: "null" } as const;
      const { stdout } = await new Deno.Command("bash", { ...options, args: [...options.args] }).output();
      assert.equal(printed(line).trimEnd(), new TextDecoder().decode(stdout).trimEnd(), line);
    }
  });
});

Deno.test("random arguments to any program do not crash the drill", () => {
  const prng = new Prng(3), drill = new Drill(THREE, DAY);
  const words =
    "-n -c -f -i -l -d -r - -- 0 -1 1e9 x '' * [ ( / . .. data etcd.service infra2 infra2: %s @ 墙 s/a/ '\\'"
      .split(" ");
  const pick = () => shellWord(words[prng.below(words.length)]!.replaceAll("'", ""));

  for (const name of programNames().filter((one) => !["rm", "mv"].includes(one))) {
    for (let turn = 0; turn < 5 * SCALE; turn++) {
      drill.type(`echo a | ${name} ${Array.from({ length: prng.below(4) }, pick).join(" ")}`);
      drill.runFor(20);
      drill.act({ kind: "interrupt" });
    }
  }

  assert.equal(run(drill, "\\echo alive").split("\n").at(-1), "alive");
});

const PIECES = [
  ..."abc/\\\"'$(){}|&;<>#=&&||*.^[]+ \t\n0123456789,-".split(""),
  ...[
    "$(",
    "2>&1",
    "2>/dev/null",
    "s/",
    "/d",
    "\\(",
    "\\)",
    "\\1",
    "infra1$ ",
    "machines infra1",
    "flags all",
    "wait 3 s",
  ],
  ...["clients", "disk", "syncs in", "solved", "write", "spare", "app", "--x=1", "墙", "\u{1f600}", "\0"],
];

/** Generates random strings from tokens that the parsers treat specially. */
function* nonsense(count: number): Generator<string> {
  const prng = new Prng(7);
  for (let made = 0; made < count; made++) {
    yield Array.from({ length: 1 + prng.below(12) }, () => PIECES[prng.below(PIECES.length)]!).join("");
  }
}

Deno.test("random input parses or yields a syntax error", () => {
  let lines = 0;
  for (const text of nonsense(4_000 * SCALE)) {
    const parsed = parseLine(text);
    if (parsed.kind !== "line") assert.ok(parsed.why.length > 0);
    else lines += 1;
  }
  assert.ok(lines > 400 * SCALE, `${lines} lines`);
});

Deno.test("random input does not break the shell", () => {
  const drill = new Drill(THREE, DAY);
  for (const text of nonsense(600 * SCALE)) {
    drill.type(text);
    drill.act({ kind: "interrupt" });
  }
  assert.equal(run(drill, "hostname"), "infra1");
});

Deno.test("random sed scripts run or are rejected", () => {
  let changed = 0;
  for (const text of nonsense(4_000 * SCALE)) {
    const result = substitute(`s/${text}/x/`, "--name=infra1 \\\n  --data-dir=data \\\n");
    if (result !== null && result.includes("x")) changed += 1;
  }
  assert.ok(changed > 40 * SCALE, `${changed} changes`);
});

Deno.test("whatever an incident.txt has in it, reading it gives an incident or names the line", () => {
  let read = 0;
  for (const text of nonsense(4_000 * SCALE)) {
    try {
      readIncident(`machines infra1 infra2\n${text}`);
      read += 1;
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      assert.match(error.message, /./);
    }
  }
  assert.ok(read > 20 * SCALE, `${read} incidents`);
});

Deno.test("random awk programs do not crash the drill", () => {
  const prng = new Prng(5), drill = new Drill(THREE, DAY);
  const pieces =
    'BEGIN END { } { } ( ) [ ] ; , $ $1 $NF NF x a[x] 0 -1 1e9 "s" /a/ / = += ++ ~ ? : in < > print printf if else for delete next exit break split( sub( substr( length'
      .split(" ");

  for (let turn = 0; turn < 300 * SCALE; turn++) {
    const program = Array.from({ length: 1 + prng.below(7) }, () => pieces[prng.below(pieces.length)]).join(
      " ",
    );
    run(drill, `echo a b | awk '${turn % 2 === 0 ? program : `{ ${program} }`}'`);
  }

  assert.equal(run(drill, "echo a b | awk '{ print $2 }'"), "b");
});
