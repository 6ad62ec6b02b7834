#!/usr/bin/env bash
# Runs the tests of the npm package etcd3 1.1.2, over TLS.
set -euo pipefail
. "$(dirname "$0")/../common.sh"
need npm npm
[ -d "${1:-}/lib/test" ] || fail "give the directory of etcd3 1.1.2 with its compiled tests (lib/test)"
cd "$1"
shift
# TLS and password hashing need the optimizing compiler to stay within the time limits of these tests.
export CONCORD_JAVA_OPTS=${CONCORD_JAVA_OPTS:-}
scratch
address=$(SERVER_CERT=$PWD/src/test/certs/certs/etcd0.localhost.crt \
    SERVER_KEY=$PWD/src/test/certs/private/etcd0.localhost.key "$server" start "$data/cluster")
ETCD_ADDR=$address ETCD_VERSION=3.4.23 npx mocha --reporter dot --exit "$@"
