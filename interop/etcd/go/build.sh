#!/usr/bin/env bash
# Usage: build.sh tests|benchmark
# Builds etcd's API tests or its benchmark from Debian's sources of etcd 3.4, without Go modules.
set -euo pipefail
. "$(dirname "$0")/../common.sh"
sources=/usr/share/gocode
out=$work/go
tree=$out/gopath/src/go.etcd.io/etcd
export GOPATH=$out/gopath:$sources GO111MODULE=off GOCACHE=$out/cache CGO_ENABLED=0

copy_sources() {
    need go golang-go
    [ -d $sources/src/go.etcd.io/etcd ] || fail "etcd's sources are missing; on Debian: apt-get install golang-etcd-server-dev"
    mkdir -p "$tree"
    cp -r $sources/src/go.etcd.io/etcd/. "$tree"
    cd "$tree"
}

# redirect SIGNATURE STATEMENTS: makes a function of etcd's test cluster call examined.go.
redirect() {
    grep -q "^func $1" integration/cluster.go || fail "integration/cluster.go has no $1; these are not the sources of etcd 3.4"
    sed -i "s/^func $1[^{]*{/& if examined() { $2 };/" integration/cluster.go
}

case ${1:-} in
    tests)
        [ "$here/go/examined.go" -nt "$out/clientv3.test" ] || exit 0
        copy_sources
        cp "$here/go/examined.go" integration/
        redirect 'NewClusterV3(t' 'return newExaminedClusterV3(t, cfg)'
        redirect '(c \*cluster) Terminate(t' 'c.terminateExamined(t); return'
        redirect '(c \*cluster) waitLeader(t' 'return leaderExamined(t, membs)'
        redirect '(m \*member) Stop(t' 'm.stopExamined(t); return'
        redirect '(m \*member) Terminate(t' 'm.stopExamined(t); return'
        redirect '(m \*member) Restart(t' 'm.restartExamined(t); return nil'
        redirect '(m \*member) WaitOK(t' 'm.awaitExamined(t); return'
        redirect '(m \*member) WaitStarted(t' 'm.awaitExamined(t); return'
        redirect '(m \*member) ID()' 'return m.idExamined()'
        go test -vet=off -c -o "$out/integration.test" ./integration
        go test -vet=off -c -o "$out/clientv3.test" ./clientv3/integration
        touch "$out/clientv3.test"
        ;;
    benchmark)
        [ ! -x "$out/benchmark" ] || exit 0
        copy_sources
        # Debian leaves the benchmark out. txn-mixed comes from 3.6, with the import paths of 3.4.
        extract etcd-io/etcd v3.4.23 . tools/benchmark
        extract etcd-io/etcd v3.6.0 . tools/benchmark/cmd/txn_mixed.go
        sed -i 's|etcd/client/v3|etcd/clientv3|; s|pkg/v3/|pkg/|; s|github.com/cheggaaa/pb/v3|gopkg.in/cheggaaa/pb.v1|' \
            tools/benchmark/cmd/txn_mixed.go
        go build -o "$out/benchmark" ./tools/benchmark
        ;;
    *) usage ;;
esac
