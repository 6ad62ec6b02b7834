#!/usr/bin/env bash
# Moves a stopped Kubernetes control plane from the etcd on the PATH to Concord, by etcd's snapshot.
set -euo pipefail
. "$(dirname "$0")/../common.sh"
need etcd etcd-server
need etcdctl etcd-client
. "$here/kubernetes/control-plane.sh"

# Every key with its value, revisions, version and lease.
keys() { etcdctl --endpoints "$store" --command-timeout 1m get --prefix "" -w fields | sed -n '/^"Key"/,$p'; }

objects() {
    kubectl get namespaces,serviceaccounts,clusterroles,deployments,pods,configmaps --all-namespaces --no-headers \
        -o custom-columns=:.kind,:.metadata.name,:.metadata.uid,:.metadata.resourceVersion
}

store=$(SERVER_PROGRAM=etcd "$server" start "$data/cluster")
start_control_plane "$store" --leader-elect=false
kubectl create namespace examined >/dev/null
await kubectl get serviceaccount default
kubectl create deployment web --image=none --replicas=50 >/dev/null
printf -- '---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: c%d}}\n' {1..1000} | kubectl create -f - >/dev/null
kubectl wait deployment web --for 'jsonpath={.status.replicas}=50' --timeout=120s >/dev/null
objects >objects.etcd
finish
keys >keys.etcd
etcdctl --endpoints "$store" snapshot save snapshot.db >/dev/null 2>&1
"$server" stop "$data/cluster"
step "the control plane and $(etcd --version | sed -n 1p) are stopped"

# As in Kubernetes' guide, without the member's name and URL.
rm -r cluster/0
"$image/etcd/bin/etcdutl" --data-dir cluster/0 snapshot restore snapshot.db
"$server" start "$data/cluster" >/dev/null
keys | cmp keys.etcd - || fail "the keys differ from etcd's"
step "Concord has all $(grep -c '^"Key"' keys.etcd) keys, with their values, revisions and leases"

start_control_plane "$store" --leader-elect=false
objects | diff objects.etcd - || fail "the objects differ from those on etcd"
step "$(wc -l <objects.etcd) objects have their UIDs and resource versions"

old=$(awk '$2 == "c1000" { print $4 }' objects.etcd)
kubectl patch configmap c1000 -p '{"metadata": {"resourceVersion": "'"$old"'"}, "data": {"moved": "yes"}}' >/dev/null
new=$(kubectl get configmap c1000 -o 'jsonpath={.metadata.resourceVersion}')
((new > old)) || fail "resource version $new follows $old"
step "an update of resource version $old gave $new"

[[ $(kubectl get --raw "/api/v1/pods?watch=1&timeoutSeconds=10&resourceVersion=$old" 2>&1) == *Expired* ]] ||
    fail "a watch from before the move was not told to list again"
kubectl scale deployment web --replicas=60 >/dev/null
await has 60 pods
step "an old watch has expired, and the deployment scaled up to 60 pods"
