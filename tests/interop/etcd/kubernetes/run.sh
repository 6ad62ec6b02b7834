#!/usr/bin/env bash
# Runs a Kubernetes API server and its controllers, without nodes. MEMBERS: the size of the store (1).
set -euo pipefail
. "$(dirname "$0")/../common.sh"
PATH=$work/kube/bin:$PATH
for program in kube-apiserver kube-controller-manager kubectl; do
    command -v $program >/dev/null || fail "$program is missing. Put it on the PATH, or run:
  micromamba create -p $work/kube -c conda-forge kubernetes-server=1.34.3 kubernetes-client=1.34.3"
done
need openssl openssl
scratch
finish() { kill -KILL $(jobs -p) && wait; } 2>/dev/null
read -r port _ < <(port_pair)
store=$("$server" start "$data/cluster" "${MEMBERS:-1}" | sed 's|^|http://|' | paste -sd,)
cd "$data"

openssl genrsa -out account.key 2048 2>/dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >tokens
export KUBECONFIG=$data/config KUBECACHEDIR=$data/cache
cat >config <<END
apiVersion: v1
kind: Config
clusters: [{name: here, cluster: {server: "https://127.0.0.1:$port", insecure-skip-tls-verify: true}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: here, context: {cluster: here, user: admin, namespace: examined}}]
current-context: here
END

# has COUNT KIND [OPTION]...
has() { local names && names=$(kubectl get -o name "${@:2}") && (($(wc -w <<<"$names") == $1)); }

kube-apiserver --etcd-servers="$store" --etcd-compaction-interval=20s --bind-address=127.0.0.1 \
    --advertise-address=127.0.0.1 --secure-port="$port" --endpoint-reconciler-type=none --cert-dir=certs \
    --token-auth-file=tokens --authorization-mode=RBAC --service-cluster-ip-range=10.0.0.0/24 \
    --service-account-issuer=https://kubernetes.default.svc --service-account-key-file=account.key \
    --service-account-signing-key-file=account.key >api.log 2>&1 &
await kubectl get --raw /readyz
step "$(kube-apiserver --version): the API server is ready"

# The controllers exit when they lose their lease, so it must outlast the restart below.
kube-controller-manager --kubeconfig=config --secure-port=0 --service-account-private-key-file=account.key \
    --flex-volume-plugin-dir="$data/plugins" --leader-elect-lease-duration=90s --leader-elect-renew-deadline=60s \
    >controllers.log 2>&1 &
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
