#!/usr/bin/env bash
# Runs the tests of jetcd 0.8.6. The classes in shim/ give them processes instead of containers.
set -euo pipefail
. "$(dirname "$0")/../common.sh"
need mvn maven
out=$work/jetcd
[ -d "$out/source" ] || extract etcd-io/jetcd jetcd-0.8.6 "$out/source" jetcd-core/src/test
rm -rf "$out/target/surefire-reports"
ETCD_EXAMINED=$server mvn -B -f "$here/jetcd/pom.xml" -Djetcd.source="$out/source" -Dbuild.to="$out/target" "$@" test
