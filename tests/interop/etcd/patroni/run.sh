#!/usr/bin/env bash
# Usage: tests/interop/etcd/run patroni [embedded]
# Runs two PostgreSQL instances under Patroni through a switchover, a failover, the loss of the store's
# leader and a restart of the store. Fails if a confirmed row is lost. MEMBERS: the size of the store (3).
set -euo pipefail
. "$(dirname "$0")/../common.sh"
((EUID == 0)) || fail "run this as root: it starts PostgreSQL as the user postgres"
need patroni patroni
need psql postgresql
need etcdctl etcd-client
binaries=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1)
members=${MEMBERS:-3}
scratch
finish() { kill -KILL $(jobs -p); wait; kill -QUIT $(head -qn1 "$data"/pg/*/postmaster.pid) && sleep 1; } 2>/dev/null
case ${1:-} in
    embedded)
        . "$root/scripts/find-jdk.sh"
        find_jdk
        export SERVER_PROGRAM=$here/patroni/application.sh CLASSPATH=$data/classes
        "$JAVA_HOME/bin/javac" --system "$image" -d "$CLASSPATH" "$here/patroni/Application.java"
        ;;
    ?*) usage ;;
esac
chmod 755 "$data"
install -d -o postgres "$data/pg"
store=$("$server" start "$data/cluster" "$members" | paste -sd,)
cd "$data"

declare -A pid rest port
for name in one two; do
    read -r "rest[$name]" "port[$name]" < <(port_pair)
    cat >$name.yml <<END
scope: examined
name: $name
restapi: {listen: "127.0.0.1:${rest[$name]}", connect_address: "127.0.0.1:${rest[$name]}"}
etcd3: {hosts: "$store"}
bootstrap:
  dcs: {ttl: 20, loop_wait: 2, retry_timeout: 5, synchronous_mode: true,
        postgresql: {use_pg_rewind: true, parameters: {shared_buffers: 16MB}}}
  initdb: [{encoding: UTF8}, data-checksums, no-sync, {auth: trust}]
postgresql:
  listen: "127.0.0.1:${port[$name]}"
  connect_address: "127.0.0.1:${port[$name]}"
  data_dir: $data/pg/$name
  bin_dir: $binaries
  pgpass: $data/pg/$name.pass
  authentication: {superuser: {username: postgres}, replication: {username: postgres}}
  parameters: {unix_socket_directories: "$data/pg", fsync: "off"}
watchdog: {mode: "off"}
END
done

start() {
    HOME=$data/pg setpriv --reuid postgres --regid postgres --clear-groups patroni "$1.yml" >>"$1.log" 2>&1 &
    pid[$1]=$!
}
# is NAME leader|synchronous
is() { curl -sf --noproxy '*' --max-time 2 -o /dev/null "http://127.0.0.1:${rest[$1]}/$2"; }
# Runs a statement on the instance that accepts writes.
query() {
    timeout 5 "$binaries/psql" -qAtX -c "$1" \
        "host=127.0.0.1,127.0.0.1 port=${port[one]},${port[two]} user=postgres target_session_attrs=read-write"
}
await_rows() { await has_lines confirmed $(($(wc -l <confirmed) + 10)); }
since() { awk "BEGIN { printf \"%.1f s\", $(date +%s.%N) - $1 }"; }

poll=0.2
start one
await is one leader
start two
await is two synchronous
step "one is the primary, two the synchronous standby"
query 'create table t (n int primary key)'
touch confirmed
for ((n = 0; ; n++)); do
    if query "insert into t values ($n)" 2>/dev/null; then echo $n >>confirmed; fi
    sleep 0.1
done &
writer=$!
await_rows

began=$(date +%s.%N)
patronictl -c one.yml switchover examined --leader one --candidate two --force >/dev/null
await is two leader
step "switchover to two: $(since "$began")"
await is one synchronous
await_rows

began=$(date +%s.%N)
disown "${pid[two]}"
kill -KILL "${pid[two]}" "$(head -1 pg/two/postmaster.pid)"
await is one leader
step "failover after two was killed: $(since "$began"), with a TTL of 20 s"
start two
await is two synchronous
await_rows

if ((members >= 3)); then
    leader=$(etcdctl --endpoints "$store" endpoint status | awk -F', ' '$5 == "true" { print NR - 1 }')
    "$server" kill "$data/cluster" "${leader:?the store has no leader}"
    logged=$(wc -l <one.log)
    sleep 25 # longer than the TTL
    if awk "NR > $logged" one.log | grep -i demot; then fail "the primary stepped down when the store lost its leader"; fi
    is one leader || fail "one is not the primary after the store lost its leader"
    await_rows
    step "the store's leader was killed, and one stayed the primary"
fi

"$server" stop "$data/cluster"
"$server" start "$data/cluster" >/dev/null
await patronictl -c one.yml edit-config --force --pg work_mem=5MB
configured() { [ "$(query 'show work_mem')" = 5MB ]; }
await configured
await_rows
step "the store restarted, and a new setting reached the primary through it"

kill $writer
wait $writer || true
query 'select n from t' | sort >stored
lost=$(sort confirmed | comm -23 - stored | wc -l)
step "$(wc -l <confirmed) rows confirmed, $lost lost"
((lost == 0))
