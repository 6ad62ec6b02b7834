#!/usr/bin/env bash
# Runs a Kubernetes API server and its controllers, without nodes. MEMBERS: the size of the store (1).
set -euo pipefail
. "$(dirname "$0")/../common.sh"
[ "${1:-}" != snapshot ] || exec "$here/kubernetes/snapshot.sh"
. "$here/kubernetes/control-plane.sh"

store=$("$server" start "$data/cluster" "${MEMBERS:-1}")
start_control_plane "$store"
kubectl create namespace examined >/dev/null
await kubectl get serviceaccount default
kubectl create deployment web --image=none --replicas=50 >/dev/null
await has 50 pods
step "a deployment has 50 pods"

printf -- '---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: c%d, labels: {bulk: "yes"}}}\n' {1..1000} |
    kubectl create -f - >/dev/null
has 1000 configmaps -l bulk --chunk-size=100 || fail "the list does not have 1000 config maps"
step "1000 config maps are written, and listed in pages of 100"

kubectl get configmap c1 --watch -o 'jsonpath={.data.count}{"\n"}' >watch &
await has_lines watch 1
for i in {1..5}; do kubectl patch configmap c1 -p "{\"data\":{\"count\":\"$i\"}}" >/dev/null; done
await has_lines watch 6
[ "$(xargs <watch)" = "1 2 3 4 5" ] || fail "the watch received: $(xargs <watch)"
step "a watch received 5 of 5 changes in order"

"$server" stop "$data/cluster"
"$server" start "$data/cluster" >/dev/null
await kubectl scale deployment web --replicas=5
await has 5 pods
step "the store restarted, and the deployment scaled down to 5 pods"

kubectl create -f - >/dev/null <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: things, singular: thing, kind: Thing}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
END
echo '{"apiVersion": "example.com/v1", "kind": "Thing", "metadata": {"name": "one"}}' >thing.json
await kubectl create -f thing.json
await has 1 things
step "a custom resource is stored"

kubectl delete namespace examined --timeout=180s >/dev/null
has 0 pods,deployments,configmaps,things || fail "objects outlived their namespace"
step "the namespace is deleted with all its objects"
