# Installs and upgrades the chart against a Kubernetes API server. It has no nodes, so no pod runs.
set -eu

kind=kubernetes
tests=$(dirname -- "$0")
# shellcheck source=packaging/test/common.sh
. "$tests/common.sh"

for program in helm kubectl kube-apiserver etcd openssl python3; do
  command -v "$program" >/dev/null || skip_the_rest "no $program"
done
export HELM_CACHE_HOME="$work/helm" HELM_CONFIG_HOME="$work/helm" HELM_DATA_HOME="$work/helm"
export KUBECONFIG="$work/kubeconfig" KUBECACHEDIR="$work/cache"
chart=$dist/heliograph-$version.tgz
cd "$work"

etcd --listen-client-urls unix://client:0 --advertise-client-urls unix://client:0 --listen-peer-urls unix://peer:0 \
  --unsafe-no-fsync >etcd.txt 2>&1 &
etcd=$!
token=$(openssl rand -hex 16)
echo "$token,admin,1,system:masters" >tokens.csv
openssl genrsa -out accounts.key 2048
port=$(python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
kube-apiserver --etcd-servers "unix://$work/client:0" --bind-address 127.0.0.1 --advertise-address 127.0.0.1 \
  --secure-port "$port" --endpoint-reconciler-type none --cert-dir . --token-auth-file tokens.csv \
  --service-account-issuer https://localhost --service-account-key-file accounts.key \
  --service-account-signing-key-file accounts.key >"$server_output" 2>&1 &
server=$!
trap 'kill -KILL "$server" "$etcd"' EXIT

connect() {
  request --insecure --retry 120 --retry-delay 1 --retry-all-errors --oauth2-bearer "$token" "https://127.0.0.1:$port/readyz" &&
    kubectl config set-cluster test --server "https://127.0.0.1:$port" --certificate-authority apiserver.crt &&
    kubectl config set-credentials test --token "$token" &&
    kubectl config set-context test --cluster test --user test --namespace watch &&
    kubectl config use-context test && kubectl create namespace watch &&
    kubectl label namespace watch pod-security.kubernetes.io/warn=restricted
}
# Without this configuration, helm would use another server.
connect >&2

# Installs or upgrades. Fails on a warning, as about an unknown field or the security of pods.
deploy() {
  helm upgrade --install "$@" >/dev/null 2>warnings || echo "helm failed" >>warnings
  ! grep . warnings
}

keys() {
  kubectl get secrets --selector "app.kubernetes.io/instance=$1" --output 'jsonpath={.items[0].data}'
}

# Takes the release, the number of objects and their kind.
has() {
  [ "$(kubectl get "$3" --selector "app.kubernetes.io/instance=$1" --output name | wc -l)" = "$2" ]
}

reinstalls() {
  deploy one "$chart" && has one 1 statefulsets && before=$(keys one) &&
    helm uninstall one && has one 0 statefulsets && deploy one "$chart" && [ "$(keys one)" = "$before" ]
}
test_that "the default values install, and the keys outlive an uninstall" reinstalls

upgrades_the_release() {
  release=$(sed -n 's/^## \([^ ]*\),.*/\1/p' "$repository/CHANGELOG.md" | grep -vxF -m 1 "v$version")
  git -C "$repository" archive "$release" packaging/chart | tar -x &&
    deploy shop packaging/chart --values "$tests/several-servers.yaml" && before=$(keys shop) &&
    deploy shop "$chart" --reuse-values && [ "$(keys shop)" = "$before" ] &&
    kubectl get statefulset shop-heliograph --output wide | grep -F "heliograph:$version"
}
test_that "the chart of the last release upgrades, and keeps its keys" upgrades_the_release

changes_shards() {
  deploy shop "$chart" --reuse-values --set shards=3 && has shop 3 statefulsets && has shop 1 jobs &&
    deploy shop "$chart" --reuse-values --set 'drainingShards={2}' && has shop 1 jobs &&
    helm rollback shop 2 && has shop 1 statefulsets && has shop 0 jobs
}
test_that "upgrades add and drain shards, and roll back" changes_shards

grows_volumes() {
  deploy one "$chart" --set persistence.size=200Gi | grep -E 'Forbidden|immutable' &&
    kubectl delete statefulset one-heliograph && deploy one "$chart" --set persistence.size=200Gi
}
test_that "a larger volume needs a new StatefulSet" grows_volumes
