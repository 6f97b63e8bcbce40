# Installs and upgrades the chart against a Kubernetes API server and controller manager. There are no nodes:
# kubelet.py simulates the servers' pods, and runs the chart's hooks with the archive's Java.
set -eu

kind=kubernetes
tests=$(dirname -- "$0")
# shellcheck source=packaging/test/common.sh
. "$tests/common.sh"

for program in helm kubectl kube-apiserver kube-controller-manager etcd openssl python3; do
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
  --service-account-signing-key-file accounts.key --authorization-mode RBAC >"$server_output" 2>&1 &
server=$!
others=
# shellcheck disable=SC2086 # process IDs are separated by spaces
trap 'kill -s KILL -- "$server" "$etcd" $others' EXIT
tar -xzf "$dist/heliograph-$version.tar.gz"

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

kube-controller-manager --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false \
  --controllers statefulset-controller,job-controller,garbage-collector-controller >controllers.txt 2>&1 &
others=$!
mkdir lagging
python3 -B "$tests/kubelet.py" "$port" "$token" "$work/heliograph-$version" >kubelet.txt 2>&1 &
others="$others -$!"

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

# Renders without access to the cluster, as Argo CD does, and waits for the keys. Takes the release.
apply_rendered() {
  kubectl delete job "$1-heliograph-keys" --ignore-not-found &&
    helm template "$1" "$chart" --namespace watch | kubectl apply --filename - &&
    kubectl wait job "$1-heliograph-keys" --for condition=Complete --timeout 120s
}

# Takes the release, and a template for its Secret.
from_keys() {
  kubectl get secret "$1-heliograph-keys" --output "go-template=$2"
}

generates_keys_once() {
  apply_rendered first && before=$(from_keys first '{{.data}}') &&
    [ "$(from_keys first '{{range .data}}{{base64decode . | println}}{{end}}' | sort -u | grep -cxE '[0-9a-f]{64}')" = 4 ] &&
    apply_rendered first && [ "$(from_keys first '{{.data}}')" = "$before" ]
}
test_that "rendered manifests generate the keys once" generates_keys_once

keeps_existing_keys() {
  kubectl create secret generic earlier-heliograph-keys --from-literal secrets.key=kept && apply_rendered earlier &&
    [ "$(from_keys earlier '{{len .data}} {{index .data "secrets.key" | base64decode}}')" = '4 kept' ] &&
    from_keys earlier '{{.metadata.annotations}}' | grep -F Prune=false
}
test_that "rendered manifests keep existing keys, add missing ones, and protect them from pruning" keeps_existing_keys

# Runs helm, and prints the hooks' log. Takes the pods that must stop, in their order, then helm's arguments.
stops() {
  expected=$1
  shift
  : >stops.txt
  : >jobs.txt
  helm "$@" >/dev/null 2>warnings || echo "helm failed" >>stops.txt
  cat kubelet.txt jobs.txt warnings
  stopped=$(sed 's/shop-heliograph-//g' stops.txt | paste -s -d , -)
  echo "stopped: $stopped"
  [ "$stopped" = "$expected" ]
}

# The release starts with Kubernetes' own rolling update, which would first stop the only current pod of shard 1.
upgrades_the_release() {
  release=$(sed -n 's/^## \([^ ]*\),.*/\1/p' "$repository/CHANGELOG.md" | grep -vxF -m 1 "v$version")
  git -C "$repository" archive "$release" packaging/chart | tar -x &&
    sed -i 's/^appVersion: .*/appVersion: released/' packaging/chart/Chart.yaml &&
    deploy shop packaging/chart --values "$tests/several-servers.yaml" --set shards=2,replicas=2,rollout.enabled=false &&
    kubectl wait statefulsets shop-heliograph shop-heliograph-shard-1 --for 'jsonpath={.status.readyReplicas}=2' --timeout 120s &&
    before=$(keys shop) && touch lagging/shop-heliograph-shard-1-0 &&
    stops shard-1-0,shard-1-1,1,0 upgrade shop "$chart" --reuse-values --set rollout.enabled=true && ! grep . warnings &&
    [ "$(keys shop)" = "$before" ] && kubectl get pod shop-heliograph-0 --output yaml | grep -F "heliograph:$version"
}
test_that "the last release upgrades one pod at a time, shard servers first, and keeps its keys" upgrades_the_release

stops_at_a_broken_version() {
  stops 'shard-1-1,helm failed' upgrade shop "$chart" --reuse-values --set image.tag=broken &&
    grep -F 'the rollout failed: the new pod shop-heliograph-shard-1-1 (container heliograph restarted 3 times)' jobs.txt
}
test_that "a broken version reaches one pod, and fails the upgrade" stops_at_a_broken_version

# A deleted pod returns with the newest template, so a front server is then broken too.
rolls_back() {
  kubectl delete pod shop-heliograph-0 &&
    kubectl wait pod shop-heliograph-0 --for create --timeout 120s &&
    kubectl wait pod shop-heliograph-0 --for condition=Ready=False --timeout 120s &&
    stops 0,shard-1-1 rollback shop 2
}
test_that "a rollback replaces the broken pods, front servers first" rolls_back

changes_shards() {
  deploy shop "$chart" --reuse-values --no-hooks --set shards=3 && has shop 3 statefulsets && has shop 1 jobs &&
    deploy shop "$chart" --reuse-values --no-hooks --set 'drainingShards={2}' && has shop 1 jobs &&
    helm rollback shop 1 && has shop 2 statefulsets &&
    [ "$(kubectl get statefulset shop-heliograph --output 'jsonpath={.spec.updateStrategy.type}')" = RollingUpdate ]
}
test_that "upgrades add and drain shards, and roll back to the last release" changes_shards

repairs_an_installation() {
  deploy new "$chart" --values "$tests/several-servers.yaml" --set replicas=2,image.tag=broken &&
    kubectl wait statefulset new-heliograph --for 'jsonpath={.status.replicas}=2' --timeout 120s &&
    : >jobs.txt && deploy new "$chart" --reuse-values --set image.tag=fixed &&
    [ "$(head -n 2 jobs.txt | paste -s -d , -)" = 'replacing new-heliograph-0,replacing new-heliograph-1' ]
}
test_that "an upgrade repairs a cluster whose pods all crash" repairs_an_installation

waits_for_a_lagging_shard() {
  touch lagging/new-heliograph-0 lagging/new-heliograph-1 &&
    stops 'helm failed' upgrade new "$chart" --reuse-values --set podAnnotations.restart=now,startTimeoutSeconds=10 &&
    grep -F 'no progress for 10 s: no pod can stop safely' jobs.txt | grep -F 'new-heliograph-1 (/readyz/current returns 503: behind)'
}
test_that "no pod stops while all replicas of a shard lag" waits_for_a_lagging_shard

# A server whose volume is lost crashes, and the upgrade must replace its pod nevertheless.
starts_a_restore() {
  kubectl create priorityclass telemetry --value 1000 &&
    deploy lost "$chart" --set image.tag=broken,podLabels.team=markets,priorityClassName=telemetry &&
    kubectl wait pod lost-heliograph-0 --for create --timeout 120s &&
    kubectl wait pod lost-heliograph-0 --for condition=Ready=False --timeout 120s &&
    deploy lost "$chart" --reuse-values --set image.tag=fixed,restore.enabled=true,restore.takeOver=true &&
    kubectl wait statefulset lost-heliograph --for 'jsonpath={.status.readyReplicas}=1' --timeout 120s &&
    [ "$(kubectl get pods --selector team=markets --output 'jsonpath={..initContainers[0].name} {..priority}')" = 'restore 1000' ]
}
test_that "enabling the restore replaces a crashing pod, which has its labels and priority" starts_a_restore

grows_volumes() {
  deploy one "$chart" --set persistence.size=200Gi | grep -E 'Forbidden|immutable' &&
    kubectl delete statefulset one-heliograph && deploy one "$chart" --set persistence.size=200Gi
}
test_that "a larger volume needs a new StatefulSet" grows_volumes
