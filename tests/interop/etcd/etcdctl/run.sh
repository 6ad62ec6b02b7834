#!/usr/bin/env bash
# Runs the same session against etcd and the server under test, and prints any difference.
set -euo pipefail
. "$(dirname "$0")/../common.sh"
need etcd etcd-server
need etcdctl etcd-client
scratch
finish() { wait; }
reference=$(SERVER_PROGRAM=etcd "$server" start "$data/reference")
examined=$("$server" start "$data/examined")
"$here/etcdctl/session.sh" "$reference" >"$data/etcd.txt" &
"$here/etcdctl/session.sh" "$examined" >"$data/examined.txt" || echo "the session failed" >>"$data/examined.txt"
wait $!
diff -u "$data/etcd.txt" "$data/examined.txt"
echo "$(grep -c '^\$ ' "$data/etcd.txt") commands gave the same output"
