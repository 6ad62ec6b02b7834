# A Kubernetes API server and its controllers, without nodes, in a scratch directory.
PATH=$work/kube/bin:$PATH
for program in kube-apiserver kube-controller-manager kubectl; do
    command -v $program >/dev/null || fail "$program is missing. Put it on the PATH, or run:
  micromamba create -p $work/kube -c conda-forge kubernetes-server=1.34.3 kubernetes-client=1.34.3"
done
need openssl openssl
scratch
finish() { kill -KILL $(jobs -p) && wait; } 2>/dev/null
read -r port _ < <(port_pair)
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

# start_control_plane STORE_ADDRESSES [FLAG_OF_THE_CONTROLLERS]...
start_control_plane() {
    kube-apiserver --etcd-servers="$(sed 's|^|http://|' <<<"$1" | paste -sd,)" \
        --etcd-compaction-interval=20s --bind-address=127.0.0.1 \
        --advertise-address=127.0.0.1 --secure-port="$port" --endpoint-reconciler-type=none --cert-dir=certs \
        --token-auth-file=tokens --authorization-mode=RBAC --service-cluster-ip-range=10.0.0.0/24 \
        --service-account-issuer=https://kubernetes.default.svc --service-account-key-file=account.key \
        --service-account-signing-key-file=account.key >>api.log 2>&1 &
    await kubectl get --raw /readyz
    step "$(kube-apiserver --version): the API server is ready"

    # The controllers exit when they lose their lease, so it must outlast a restart of the store.
    kube-controller-manager --kubeconfig=config --secure-port=0 --service-account-private-key-file=account.key \
        --flex-volume-plugin-dir="$data/plugins" --leader-elect-lease-duration=90s --leader-elect-renew-deadline=60s \
        "${@:2}" >>controllers.log 2>&1 &
}
