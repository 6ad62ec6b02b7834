#!/usr/bin/env bash
# Runs etcd's API tests, each in its own process because one panic would end the rest.
# JOBS: tests at a time (3). LIMIT: seconds for each (300). ALL=1 includes those in excluded.txt.
set -euo pipefail
. "$(dirname "$0")/../common.sh"
"$here/go/build.sh" tests
export out=$work/go ETCD_EXAMINED=$server
# Two of these tests of etcd 3.4 ask for a lease without a user, which Concord refuses by default.
export CONCORD_ETCD_ANONYMOUS_CALLS=true
cd "$out/gopath/src/go.etcd.io/etcd"
mkdir -p "$out/logs"

# one SUITE TEST: prints ok, skip, FAIL, PANIC or LATE.
one() {
    local log=$out/logs/$1.$2 verdict cluster
    if [ "$1" = clientv3 ]; then cd clientv3/integration; else cd integration; fi
    export TMPDIR=$(mktemp -d -p "${TMPDIR:-/dev/shm}")
    timeout -k 5 "${LIMIT:-300}" "$out/$1.test" -test.run "^$2\$" -test.v >"$log" 2>&1
    case $? in
        0) verdict=ok && grep -q -- '--- SKIP' "$log" && verdict=skip ;;
        124 | 137) verdict=LATE ;;
        *) verdict=FAIL && grep -qE '^panic:|^\[signal' "$log" && verdict=PANIC ;;
    esac
    for cluster in "$TMPDIR"/examined*/cluster; do
        "$ETCD_EXAMINED" kill "$cluster"
        tail -v -n 100 "$cluster"/*.out >>"$log" 2>/dev/null
    done
    rm -rf "$TMPDIR"
    echo "$verdict $1 $2 ${SECONDS}s"
}
export -f one

# tests SUITE FILE...
tests() { sed -nE "s/^func (Test\w+)\(t .*/$1 \1/p" "${@:2}"; }

excluded=$here/go/excluded.txt
[ -z "${ALL:-}" ] || excluded=/dev/null
{
    tests integration integration/v3*_test.go
    tests clientv3 clientv3/integration/{[!l]*,lease,leasing}_test.go
} | grep -vxFf "$excluded" | { grep -E "${1:-.}" || fail "no test matches $1"; } |
    xargs -r -P "${JOBS:-3}" -L 1 bash -c 'one "$@"' one | tee "$out/report"
cut -d' ' -f1 "$out/report" | sort | uniq -c
echo "Logs are in $out/logs."
! grep -qvE '^(ok|skip) ' "$out/report"
