#!/usr/bin/env bash
# Follows etcd's operations guides with etcdctl, on up to three members.
set -euo pipefail
. "$(dirname "$0")/../common.sh"
need etcdctl etcd-client
scratch
cd "$data"
trap 'echo "failed: $BASH_COMMAND" >&2' ERR
finish() {
    [ -n "${passed:-}" ] || tail -n 20 ./*.log
    kill -KILL $(jobs -p) && wait
} 2>/dev/null
declare -A client peer pid

place() {
    local one two
    read -r one two < <(port_pair)
    client[$1]=http://127.0.0.1:$one peer[$1]=http://127.0.0.1:$two
}

# start NAME [FLAG]...
start() {
    CONCORD_JAVA_OPTS="${CONCORD_JAVA_OPTS:-} -Dconcord.warm-up=false" CONCORD_LIMITS_OPERATION_TIMEOUT=1m \
        "$image/etcd/bin/etcd" --name "$1" --election-timeout 2000 --listen-client-urls "${client[$1]}" \
        --listen-peer-urls "${peer[$1]}" "${@:2}" >>"$1.log" 2>&1 &
    pid[$1]=$!
}

crash() { for name; do kill -KILL "${pid[$name]}" && wait "${pid[$name]}" || true; done 2>/dev/null; }

# at NAME ARGUMENT...
at() { etcdctl --endpoints "${client[$1]}" --command-timeout 1m "${@:2}"; }

# lists NAME PATTERN
lists() { [[ $(at "$1" member list) =~ $2 ]]; }

id_of() { at a member list | awk -F ', ' -v url="${peer[$1]}" '$4 == url { print $1 }'; }

# holds NAME VALUE
holds() { [ "$(at "$1" get key --print-value-only)" = "$2" ]; }

# refused TEXT COMMAND...
refused() {
    local said
    said=$(! "${@:2}" 2>&1) && [[ $said == *"$1"* ]] || fail "not refused with '$1': ${*:2}"
}

# add NAME [FLAG]: keeps the variables that etcdctl prints for the new member.
add() { await eval "at a member add $1 --peer-urls ${peer[$1]} ${2:-} >added"; }

join() {
    local -x ETCD_INITIAL_CLUSTER ETCD_INITIAL_CLUSTER_STATE
    eval "$(grep ^ETCD_INITIAL_CLUSTER added)"
    start "$1"
}

for name in a b c; do place $name; done
start a --initial-cluster "a=${peer[a]}" --initial-cluster-token first
await at a put key one
await lists a "started, a, ${peer[a]}, ${client[a]}, false"
add b
id=$(id_of b)
lists a "$id, unstarted, , ${peer[b]}, , false"
refused 'Peer URLs already exists' at a member add again --peer-urls "${peer[b]}"
join b
await lists b "$id, started, b, ${peer[b]}, ${client[b]}, false"
await holds b one
step "a cluster of one has grown"

add c --learner
id=$(id_of c)
refused 'in sync with leader' at b member promote "$id"
join c
await holds c one
[[ $(at c endpoint status) == *", $id, "*", false, true, "* ]]
await at b member promote "$id"
await lists c "$id, started, c, ${peer[c]}, ${client[c]}, false"
step "a learner is promoted"

crash c
rm -r c.etcd
await at a member remove "$id"
add c
join c
await lists c "started, c, ${peer[c]}, ${client[c]}, false"
refused 'member not found' at a member remove "$id"
step "a dead member is replaced under its name"

id=$(id_of b)
read -r port _ < <(port_pair)
peer[b]=http://127.0.0.1:$port
await at a member update "$id" --peer-urls "${peer[b]}"
await lists b "$id, started, b, ${peer[b]},"
crash b
start b
await at b put key two
await lists c "$id, started, b, ${peer[b]}, ${client[b]}, false"
step "a member has moved, and restarted without --initial-cluster"

await at a snapshot save snapshot.db
await at a put key unsaved
crash a b c
rm -r ./?.etcd
"$image/etcd/bin/etcdutl" snapshot status snapshot.db >/dev/null
for name in a b c; do
    "$image/etcd/bin/etcdutl" snapshot restore snapshot.db --name $name --initial-advertise-peer-urls "${peer[$name]}" \
        --initial-cluster "a=${peer[a]},b=${peer[b]},c=${peer[c]}" --initial-cluster-token second >>$name.log 2>&1
done
for name in a b c; do start $name; done
for name in a b c; do await holds $name two; done
await at a put key three
step "a snapshot is restored on three members"

crash b c
# From 3.5 on, etcdctl asks for a linearizable list, which needs the majority.
await eval "curl -fs ${client[a]}/v3/cluster/member/list -d {} | grep ${peer[c]}"
crash a
start a --force-new-cluster
await holds a three
(($(at a member list | wc -l) == 1))
rm -r b.etcd
add b
join b
await holds b three
step "the survivor of a lost majority serves, and has grown again"

crash a b
start a --force-new-cluster
await grep "has no effect, since" a.log
await eval "curl -s ${client[a]}/health | grep force-new-cluster"
start b
await lists a "started, b,"
refused 'nothing to recover' "$image/etcd/bin/etcd" --data-dir mistyped --force-new-cluster
step "a forgotten --force-new-cluster splits nothing"
passed=yes
