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

# Uses package lists of its own, so that it needs neither root nor deb-src entries.
download_source_package() (
    mkdir -p "$out"/apt/{lists,archives}/partial
    cd "$out/apt"
    apt-get indextargets --format 'deb-src $(REPO_URI) $(RELEASE) main' 'Origin: Debian' | sort -u >sources.list
    apt=(apt-get -qq -o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=-
        -o "Dir::State::Lists=$PWD/lists" -o "Dir::Cache=$PWD" -o "APT::Sandbox::User=$(id -un)")
    "${apt[@]}" update && "${apt[@]}" source --download-only etcd ||
        fail "cannot download Debian's source package of etcd. Run apt-get update, or set ETCD_BENCHMARK"
)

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
        download_source_package # the installed sources lack the benchmark
        tar -xf "$out"/apt/etcd_*.orig.tar.gz --strip-components=1 --wildcards '*/tools/benchmark'
        go build -o "$out/benchmark" ./tools/benchmark
        ;;
    *) usage ;;
esac
