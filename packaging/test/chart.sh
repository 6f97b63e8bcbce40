# The Helm chart: static checks, and rendering tests if helm is on the PATH.
set -eu

kind=chart
tests=$(dirname -- "$0")
# shellcheck source=packaging/test/common.sh
. "$tests/common.sh"

chart=$dist/heliograph-$version.tgz
tar -C "$work" -xzf "$chart"

has_the_version() {
  grep -qx "version: $version" "$work/heliograph/Chart.yaml" &&
    grep -qF "\"$version\"" "$work/heliograph/sbom.cdx.json" && ! grep -r unpackaged "$work/heliograph"
}
test_that "it has the program's version and a bill of materials" has_the_version

# A server does not start with a key that it does not know. A test of the server compares the page with them.
names_known_settings() {
  {
    sed -n 's/^\([a-z.-]*\): .*/\1/p' "$work/heliograph/templates/_settings.tpl"
    grep -o 'HELIOGRAPH_[A-Z_]*' "$work/heliograph/templates/_container.tpl"
  } >"$work/settings"
  [ "$(wc -l <"$work/settings")" -ge 20 ] || return 1
  while IFS= read -r setting; do
    grep -qF "| \`$setting\` |" "$repository/docs/configuration.md" || {
      echo "no setting: $setting"
      return 1
    }
  done <"$work/settings"
}
test_that "every setting that it generates is a valid server setting" names_known_settings

command -v helm >/dev/null || skip_the_rest "no helm"
export HELM_CACHE_HOME="$work/helm" HELM_CONFIG_HOME="$work/helm" HELM_DATA_HOME="$work/helm"

lints() {
  helm lint --strict "$chart" &&
    helm lint --strict "$chart" --values "$tests/several-servers.yaml" &&
    helm lint --strict "$chart" --values "$tests/several-servers.yaml" --set shards=3
}
test_that "helm lint passes, with one server, with several, and with shards" lints

renders_several_servers() {
  helm template shop "$chart" --namespace watch --values "$tests/several-servers.yaml" >"$work/rendered" || return 1
  # shellcheck disable=SC2016 # for Kubernetes to expand
  for text in 'replicas: 3' 'kind: PodDisruptionBudget' 'brokers: kafka-1:9092,kafka-2:9092' \
    'https://$(HELIOGRAPH_CLUSTER_SERVER_NAME).shop-heliograph-servers.watch.svc:4319' \
    'path: /readyz, port: query, scheme: HTTPS' 'object-store.url: s3://telemetry/production' \
    'metrics.max-series: 2000000' 'endpoint: shop-heliograph.watch.svc:4317' "heliograph:$version"; do
    grep -F -e "$text" "$work/rendered" || return 1
  done
}
test_that "it renders several servers with Kafka, TLS and an object store" renders_several_servers

# Renders the Service of a name to the file service; the other arguments are helm's.
render_service() {
  service=$1
  shift
  helm template shop "$chart" --show-only templates/services.yaml "$@" >"$work/services" &&
    sed -n "/^  name: $service\$/,/^---/p" "$work/services" >"$work/service" && [ -s "$work/service" ]
}

ignores_readiness() {
  grep -qx '  publishNotReadyAddresses: true' "$work/service"
}

queries_outlast_ingestion() {
  render_service shop-heliograph-query --values "$tests/several-servers.yaml" && ignores_readiness &&
    grep -q 'port: 4319' "$work/service" && ! grep otlp "$work/service" &&
    grep -qx '  type: ClusterIP' "$work/service" &&
    render_service shop-heliograph-query --set queryService=null && ignores_readiness
}
test_that "the query Service keeps servers that reject data, and is not exposed with the other" queries_outlast_ingestion

ingestion_fails_over() {
  render_service shop-heliograph --values "$tests/several-servers.yaml" && ! ignores_readiness &&
    [ "$(grep -c 'port: 431[789]' "$work/service")" = 3 ] &&
    render_service shop-heliograph && ignores_readiness
}
test_that "the main Service drops a server that is not ready only if there are others" ingestion_fails_over

mounts_jars_and_credentials() {
  for text in 'name: HELIOGRAPH_EXTRA_JARS, value: /opt/extra-jars' 'name: extra-jars, mountPath: /opt/extra-jars' \
    'image: registry.example/msk-iam' 'access-key-id-file: /etc/heliograph/object-store/access-key-id'; do
    grep -F -e "$text" "$work/rendered" || return 1
  done
  grep -A 1 -x '        - name: extra-jars' "$work/rendered" | grep -x '          emptyDir: {}' &&
    ! grep secretKeyRef "$work/rendered" &&
    helm template shop "$chart" >"$work/default" && ! grep -i 'extra.jars' "$work/default"
}
test_that "extra jars and the object store's credentials are mounted as files" mounts_jars_and_credentials

# Renders one template with three shards to the file sharded; the other arguments are helm's.
render_sharded() {
  template=$1
  shift
  helm template shop "$chart" --namespace watch --values "$tests/several-servers.yaml" --set shards=3 \
    --show-only "templates/$template.yaml" "$@" >"$work/sharded"
}

# Whether the file sharded has this many lines with a string.
has_lines() {
  [ "$(grep -cF -e "$2" "$work/sharded")" = "$1" ] || {
    echo "not $1 lines with: $2"
    return 1
  }
}

renders_shards() {
  render_sharded statefulset && has_lines 3 'kind: StatefulSet' && has_lines 3 'replicas: 3' &&
    has_lines 1 'name: shop-heliograph-shard-2' && has_lines 2 HELIOGRAPH_CLUSTER_SHARD &&
    has_lines 1 'HELIOGRAPH_CLUSTER_SHARD, value: "2"' && has_lines 2 '.shop-heliograph-shards.watch.svc:4319' &&
    has_lines 1 'containerPort: 4317' &&
    render_sharded disruptionbudget && has_lines 3 'maxUnavailable: 1' && has_lines 1 'heliograph.io/shard: "1"' &&
    render_sharded services && has_lines 1 'name: shop-heliograph-shards' &&
    has_lines 1 'app.kubernetes.io/name: heliograph-shard' &&
    render_sharded config && has_lines 1 'cluster.token-file: /etc/heliograph/keys/cluster.token' &&
    render_sharded keys && has_lines 1 '- cluster.token'
}
test_that "each shard has its own StatefulSet and budget, and only shard 0 serves clients" renders_shards

job_name() {
  grep -o 'shop-heliograph-shard-map-.*' "$work/sharded"
}

writes_the_shard_map() {
  render_sharded shardmap && before=$(job_name) &&
    tr -d ' \n' <"$work/sharded" | grep -F -e '-shards-add-"0"-"1"-"2"---now' &&
    has_lines 1 '--server=https://shop-heliograph-query.watch.svc:4319' && has_lines 1 '--ca-file=' &&
    render_sharded shardmap --set 'drainingShards={0}' && [ "$(job_name)" != "$before" ] &&
    tr -d ' \n' <"$work/sharded" | grep -F -e '-shards-add-"1"-"2"---remove=0---now'
}
test_that "a Job writes the shard map, and is replaced when the map changes" writes_the_shard_map

# The selector of a StatefulSet cannot change in an upgrade.
keeps_shard_zero() {
  helm template shop "$chart" --namespace watch --values "$tests/several-servers.yaml" \
    --set shards=null,drainingShards=null >"$work/reused" && ! grep shard "$work/reused" &&
    render_sharded statefulset && grep -m 1 -A 3 -x '  selector:' "$work/sharded" >"$work/selector" &&
    printf '  selector:\n    matchLabels:\n      app.kubernetes.io/name: heliograph\n      app.kubernetes.io/instance: "shop"\n' |
    diff - "$work/selector"
}
test_that "released values render no shards, and shard 0 keeps its selector" keeps_shard_zero

renders_no_keys() {
  helm template shop "$chart" | diff - "$work/default" && ! grep -x 'kind: Secret' "$work/default" &&
    render_sharded keys && has_lines 4 'argocd.argoproj.io/hook: PreSync'
}
test_that "without access to a cluster, each rendering is the same, and a Job generates the keys" renders_no_keys

overrides_the_image() {
  render_sharded statefulset && has_lines 3 'HELIOGRAPH_AUTH_ENABLED, value: "true"' &&
    render_sharded statefulset --set auth.enabled=false && has_lines 3 'HELIOGRAPH_AUTH_ENABLED, value: "false"'
}
test_that "auth.enabled overrides the image's variable" overrides_the_image

# Whether the JVM's options are the first argument; the others are helm's.
has_java_options() {
  expected=$1
  shift
  helm template shop "$chart" "$@" | grep HELIOGRAPH_JAVA_OPTS | grep -F "value: \"$expected\" }"
}

counts_processors() {
  count=-XX:ActiveProcessorCount
  has_java_options "$count=2" && has_java_options "$count=2" --set processors=null,resources=null &&
    has_java_options "$count=7 -Xmx1g" --set resources.requests.cpu=6500m,javaOptions=-Xmx1g &&
    has_java_options "$count=1" --set resources.limits.cpu=0.5 &&
    has_java_options "$count=3" --set resources.limits.cpu=8,processors=3 &&
    has_java_options "$count=5" --set-string "javaOptions=$count=5" &&
    has_java_options '' --set "extraEnv[0].name=JAVA_TOOL_OPTIONS,extraEnv[0].value=$count=5"
}
test_that "the JVM gets a number of processors, unless the user sets one" counts_processors

selects_the_architecture() {
  set -- template shop "$chart" --values "$tests/several-servers.yaml" --set shards=2
  architecture=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
  helm "$@" >"$work/sharded" && has_lines 6 "kubernetes.io/arch: $architecture" &&
    helm "$@" --set 'nodeSelector.kubernetes\.io/arch=other' >"$work/sharded" && has_lines 6 'kubernetes.io/arch: other' &&
    helm "$@" --set image.architecture= >"$work/sharded" && has_lines 0 nodeSelector
}
test_that "servers and Jobs run on nodes of the image's architecture" selects_the_architecture

rolls_out_several_servers() {
  render_sharded rollout --set image.tag=old,rollout.imageTag=new && has_lines 2 'heliograph:new' &&
    has_lines 1 'argocd.argoproj.io/hook: Sync' && has_lines 4 'argocd.argoproj.io/hook: PreSync' &&
    helm template shop "$chart" --set keysSecret=own >"$work/plain" && ! grep -E 'OnDelete|kind: (Job|Role)' "$work/plain" &&
    helm template shop "$chart" --values "$tests/several-servers.yaml" --set rollout.enabled=false,keysSecret=own >"$work/plain" &&
    ! grep -E 'OnDelete|kind: (Job|Role)' "$work/plain"
}
test_that "only several servers get a rollout Job, which can be disabled or use another tag" rolls_out_several_servers

sets_no_size_limit() {
  [ -s "$work/default" ] && ! grep max-size "$work/default"
}
test_that "the size limits are left to the server, which derives them from its volume" sets_no_size_limit

labels_and_pins_all_pods() {
  digest=sha256:$(printf '%064d' 7)
  render_sharded shardmap && before=$(job_name) &&
    render_sharded shardmap --set podLabels.team=markets && [ "$(job_name)" != "$before" ] &&
    helm template shop "$chart" --values "$tests/several-servers.yaml" \
      --set "shards=2,podLabels.team=markets,priorityClassName=critical,image.digest=$digest" >"$work/sharded" &&
    has_lines 6 '        team: markets' && has_lines 6 'priorityClassName: "critical"' &&
    has_lines 6 "image: \"registry.example/heliograph@$digest\""
}
test_that "servers and Jobs get the pod labels, the priority class and the image's digest" labels_and_pins_all_pods

# runc.sh runs a restore.
restores_only_on_request() {
  set -- template shop "$chart" --set objectStore.url=s3://telemetry/production
  helm "$@" --set restore.enabled=true,restore.takeOver=true,restore.to=2026-12-24T09:30:00Z >"$work/sharded" &&
    has_lines 1 '--to, "2026-12-24T09:30:00Z"]' && has_lines 1 'object-store.take-over: true' &&
    helm "$@" --set restore.enabled=true,config.object-store.read-only=true >"$work/sharded" &&
    has_lines 1 'args: [restore,' && has_lines 0 take-over &&
    helm "$@" --set restore.takeOver=true >"$work/sharded" && has_lines 0 restore && has_lines 0 take-over &&
    helm "$@" --set restore=null >"$work/sharded" && has_lines 0 restore
}
test_that "a restore takes over the archive only on request, and only while it is enabled" restores_only_on_request

# Whether a value is rejected with the given message.
rejects() {
  ! helm template shop "$chart" --set "$1" >"$work/rejection" 2>&1 &&
    grep -F "$2" "$work/rejection"
}

rejects_mistakes() {
  rejects replicas=2 'expected: 1, or set kafka.brokers' && rejects replicaCount=2 replicaCount &&
    rejects shards=2 'shards: 2 (expected: 1, or set kafka.brokers' &&
    rejects 'drainingShards={0}' 'drainingShards: [0]' &&
    rejects 'kafka.brokers={kafka:9092},shards=2,drainingShards={2}' 'drainingShards: [2]' &&
    rejects 'config.auth\.enabled=false' 'config: auth.enabled' &&
    rejects config.auth.enabled=false 'config: auth.enabled' &&
    rejects 'config.logs\.max-size=1TiB,config.logs.max-size=1GiB' 'config: logs.max-size is defined twice' &&
    rejects 'podLabels.app\.kubernetes\.io/name=other' 'podLabels: app.kubernetes.io/name' &&
    rejects image.digest=latest digest && rejects restore.enabled=true 'either restore.takeOver=true' &&
    rejects restore.enabled=true,restore.takeOver=true,config.object-store.read-only=true 'either restore.takeOver=true' &&
    rejects 'restore.enabled=true,restore.takeOver=true,kafka.brokers={kafka:9092}' 'expected: no kafka.brokers'
}
test_that "it rejects several servers without Kafka, and other invalid values" rejects_mistakes
