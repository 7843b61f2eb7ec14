# Three machines on one switch, as network namespaces. The arguments are the command `flotilla`.
set -eu
export PATH=$PATH:/usr/sbin
flotilla=("$@")
trap '[ $? = 0 ] || tail -n 40 */*.log' EXIT

await() {
  SECONDS=0
  until grep -qs "$2" "$1"; do
    [ $SECONDS -lt 150 ] || { echo "$1 lacks: $2"; exit 1; }
    sleep 0.2
  done
}
on() { (cd "m$1" && exec nsenter --net="/proc/$(cat pid)/ns/net" "${flotilla[@]}" "${@:2}"); }
start() {
  rm -f "m$1/member.log"
  (cd "m$1" && exec nsenter --net="/proc/$(cat pid)/ns/net" "${flotilla[@]}" member "${@:2}" >member.log 2>&1) &
  members[$1]=$!
}
stop() { kill "${members[$1]}"; wait "${members[$1]}"; }
move() { nsenter --net="/proc/$(cat "m$1/pid")/ns/net" sh -c "ip address flush eth0; ip address add 10.9.0.$2/24 dev eth0"; }

ip link add switch type bridge
ip link set switch up
for n in 1 2 3; do
  mkdir m$n
  unshare --net sh -c 'echo $$; exec sleep infinity' >m$n/pid &
  await m$n/pid .
  ip link add v$n type veth peer name eth0 netns "$(cat m$n/pid)"
  ip link set v$n master switch up
  nsenter --net="/proc/$(cat m$n/pid)/ns/net" sh -c "ip address add 10.9.0.$n/24 dev eth0; ip link set eth0 up; ip link set lo up"
done

# The first member has run without --host, as after a first try.
start 1
await m1/member.log "ready to serve"
on 1 ctl put hello world
on 2 member --join 10.9.0.1 || true
on 1 member --host 10.9.0.2 || true
stop 1

start 1 --host 10.9.0.1
await m1/member.log "Watch it"
start 2 --join 10.9.0.1
start 3 --join 10.9.0.1
await m2/member.log "Watch it"
await m3/member.log "Watch it"
await m1/member.log "Quorum is 2 of 3"
grep -h Anyone m?/member.log
on 1 ctl member list

# Each machine cuts off its own member, and no other machine may.
on 2 cluster run isolate default || true
nsenter --net="/proc/$(cat m2/pid)/ns/net" node -e \
  'fetch("http://10.9.0.1:2379/flotilla/fault-port").then((one) => one.json())
    .then(({ port }) => fetch(`http://10.9.0.1:${port}/flotilla/faults`))
    .catch((error) => console.log("faults from another machine:", error.cause.code))'
on 1 cluster run isolate default
await m1/member.log "counts only 1"
on 1 ctl --command-timeout=1s put isolated yes || echo "the isolated member takes no write"
until on 2 ctl --command-timeout=2s put majority yes; do [ $SECONDS -lt 150 ]; done
on 1 cluster run heal
echo "after healing: $(on 1 ctl --command-timeout=30s get majority --print-value-only)"

# The third machine gets another address.
stop 3
move 3 4
on 3 member --join 10.9.0.1 || true
start 3 --join 10.9.0.1 --host 10.9.0.4
await m3/member.log "has moved"
stop 1
echo "without the first: $(on 3 ctl --command-timeout=30s get hello --print-value-only)"

# The next day, every machine has another address.
stop 2
stop 3
for n in 1 2 3; do move $n 2$n; done
start 1 --host 10.9.0.21
await m1/member.log "member --join 10.9.0.21:2379"
for n in 2 3; do start $n --join 10.9.0.21 --host 10.9.0.2$n; done
for n in 1 2 3; do await m$n/member.log "has moved"; done
stop 1
echo "after the move: $(on 3 ctl --command-timeout=30s get hello --print-value-only)"
