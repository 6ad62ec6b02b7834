#!/usr/bin/env bash
# Usage: session.sh ADDRESS
# Prints the transcript of an etcdctl session with an empty server.
set -u
. "$(dirname "$0")/../common.sh"
[ -n "${1:-}" ] || usage
export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=$1 ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s
poll=0.1
scratch
finish() { [ -z "${streaming:-}" ] || kill "$streaming" 2>/dev/null; }

# Masks ids, terms, sizes, times and the version. Drops etcdctl's progress log, whose order varies.
mask() {
    sed -E -e '/^\{"level":"info"/d' -e "s|$data|DIR|g" \
        -e 's/"(cluster_id|member_id|raft_term|ID|lease|leader|hash)":[0-9]+/"\1":_/g' \
        -e 's/"(raftIndex|raftTerm|raftAppliedIndex|dbSize|dbSizeInUse)":[0-9]+/"\1":_/g' \
        -e 's/"(ts|version)":"[^"]*"/"\1":_/' -e 's/client-[0-9a-f-]{36}|0x[0-9a-f]{8,}/CLIENT/' \
        -e 's/127\.0\.0\.1:[0-9]+/ADDRESS/g' -e 's/took = .*/took = _/' \
        -e 's/remaining\([0-9]+s\)/remaining(_)/' -e 's/[0-9a-f]{16}/ID/g' -e 's,^(name2|post)/[0-9a-f]+$,\1/ID,'
}

# Prints a command, its output and its exit code.
e() {
    {
        echo "\$ etcdctl $*"
        timeout 90 etcdctl "$@" 2>&1
        echo "= $?"
    } | mask
}
txn() { tee "$data/txn" && e txn "$@" <"$data/txn"; }
quiet() { etcdctl "$@" >/dev/null; }
lease() { etcdctl lease grant "$1" | cut -d' ' -f2; }
absent() { [ -z "$(etcdctl get "$1")" ]; }
next_revision() { echo $(($(etcdctl get a -w fields | awk '$1 == "\"Revision\"" { print $3 }') + 1)); }

# Starts a command that runs until `end_after LINES` has seen that much output.
begin() {
    echo "\$ etcdctl $*" | sed -E 's/--rev [0-9]+/--rev _/'
    : >"$data/stream"
    etcdctl "$@" >>"$data/stream" 2>&1 &
    streaming=$!
}
end_after() {
    await has_lines "$data/stream" "$1"
    kill "$streaming"
    wait "$streaming"
    streaming=
    mask <"$data/stream"
}

echo "# keys"
e get nothing -w json
e put a 1 -w json
e put a 2 --prev-kv -w json
e get a -w json
e get a --rev 2 -w json
e get a --rev 99
e get a --rev 1
for key in b/1 b/2 b/3 b/4 c; do e put $key "v$key"; done
e get b/ --prefix
e get b/ --prefix --keys-only
e get b/ --prefix --limit 2 -w json
e get b/ --prefix --order DESCEND --sort-by KEY
e get b/ --prefix --order DESCEND --sort-by MODIFY --limit 1
e get b/2 b/4
e get b/3 --from-key
e get '' --prefix --keys-only
e get ''
e put '' x
e put a x --ignore-value
e put a --ignore-value -w json
e put absent --ignore-value
e put a x --lease 1234
e del b/1 -w json
e del b/1 -w json
e del b/ --prefix --prev-kv -w json
e get --print-value-only c

echo "# transactions"
txn -w json <<< $'value("a") = "2"\nversion("a") > "1"\nmod("absent") = "0"\n\nput t 1\nget a\ndel c\n\nget absent\n'
txn -w json <<< $'create("a") = "0"\n\nput t 2\n\nget t\ndel nothing\n'
txn <<< $'\nput same 1\nput same 2\n\n\n'
txn <<< $'value("absent") = ""\n\nget a\n\nget t\n'
txn <<< $'\nput r 1\nget r --rev 99\n\n\n'
e get r

echo "# history"
e compaction 3
e get a --rev 2
e get a --rev 3 -w json
e compaction 3
e compaction 999
e watch a --rev 2
begin watch w --prefix --prev-kv --rev "$(next_revision)"
quiet put w/1 1
quiet put w/1 2
quiet put x 1
quiet del w/1
end_after 13
begin watch w z -w json --rev "$(next_revision)"
quiet put w/2 1
await has_lines "$data/stream" 1
quiet txn <<< $'\nput w/3 1\nput w/4 1\ndel w/2\n\n'
end_after 2
begin watch a --rev 3
end_after 6

echo "# leases"
one=$(lease 600)
e lease timetolive "$one" --keys
e put l/1 1 --lease "$one"
e put l/2 1 --lease "$one"
e put l/1 2
e get l/ --prefix -w json
e lease timetolive "$one" --keys
e lease keep-alive --once "$one"
e lease list
e lease revoke "$one"
e get l/ --prefix
e lease revoke "$one"
e lease keep-alive --once "$one"
e lease timetolive "$one"
e lease grant 0
e lease grant 9999999999
short=$(lease 8)
e put l/short 1 --lease "$short"
await absent l/short
e get l/short

echo "# cluster and maintenance"
e member list -w json
e endpoint health
e endpoint status -w json
e endpoint hashkv -w json
e alarm list
e defrag
e snapshot save "$data/snapshot"
e member remove 1234
e move-leader 1234

# The first lock moves Concord's revision up to the clock, so nothing after it prints a revision.
echo "# locks and elections"
e lock name echo held
begin watch name2 --prefix --rev "$(next_revision)"
quiet lock name2 true
end_after 6
begin elect post me
end_after 2

echo "# users and roles"
e auth enable
e user add root:pw
e user grant-role root root
e user add ann:pw
e role add reader
e role grant-permission reader read a
e role grant-permission reader readwrite ann/ --prefix
e user grant-role ann reader
e role get reader
e user get ann --detail
e role list
e auth enable
e get a
e get a --user ann:pw
e put a 1 --user ann:pw
e put ann/1 1 --user ann:pw
e get ann/ --prefix --user ann:pw
e get a b --user ann:pw
e get a --user ann:wrong
e role add x --user ann:pw
e auth disable --user root:pw
e user delete ann
e role delete reader
