# The image, run by runc as the chart's pod: with its command, variables, volumes, user and memory limit.
# Each container has its own network, so the chart's ports are free.
set -eu

kind=runc
tests=$(dirname -- "$0")
# shellcheck source=packaging/test/common.sh
. "$tests/common.sh"

[ "$(id -u)" = 0 ] || skip_the_rest "running it needs root"
for program in runc helm nsenter; do
  command -v "$program" >/dev/null || skip_the_rest "no $program"
done
/usr/bin/python3 -c 'import yaml' 2>/dev/null || skip_the_rest "no python3-yaml"
export HELM_CACHE_HOME="$work/helm" HELM_CONFIG_HOME="$work/helm" HELM_DATA_HOME="$work/helm"

# shellcheck source=packaging/test/layout.sh
. "$tests/layout.sh"
unpack_layers
volumes=$work/volumes
# Also the name of its cgroup.
container=heliograph-test-$$
java=
otlp=http://127.0.0.1:4318
query=http://127.0.0.1:4319
trap 'in_runc delete --force "$container"; wait' EXIT

in_runc() {
  runc --root "$work/runc" "$@"
}

# Renders the chart, with a directory as its object store. The arguments are helm's.
render() {
  helm template heliograph "$dist/heliograph-$version.tgz" --values "$tests/one-server.yaml" "$@" >"$work/manifests"
}

# Writes the bundle of the pod's container with this name.
prepare() {
  /usr/bin/python3 -B "$tests/bundle.py" "$work/manifests" "$layout/$config" "$root" "$volumes" "$1" >"$work/config.json"
}

run_to_the_end() {
  prepare "$1" && in_runc run --bundle "$work" "$container"
}

# Only a failure of runc itself is a reason to skip, so this container runs nothing of Heliograph.
render
prepare heliograph
sed -i 's|"args": \[[^]]*\]|"args": ["/bin/sh", "-c", ":"]|' "$work/config.json"
in_runc run --bundle "$work" "$container" >"$work/said" 2>&1 || {
  grep -E 'not permitted|cgroup' "$work/said" >&2 || { cat "$work/said" >&2 && exit 1; }
  skip_the_rest "it cannot start a container here: $(tail -n 1 "$work/said")"
}

curl() {
  nsenter "--net=/proc/$java/ns/net" curl "$@"
}

# Sets server to runc, which exits with the container's status, and java to the container's process.
start_container() {
  prepare heliograph || return 1
  : >"$server_output"
  runc --root "$work/runc" run --bundle "$work" --pid-file "$work/pid" "$container" >>"$server_output" 2>&1 &
  server=$!
  await_server 300 && java=$(cat "$work/pid") &&
    printf 'header = "Authorization: Bearer %s"\n' "$(cat "$volumes/keys/admin.token")" >"$work/curlrc" &&
    request --retry 60 --retry-delay 1 "$query/readyz"
}

# Takes a signal, and the exit status that it must cause.
ends_with() {
  in_runc kill "$container" "$1" || return 1
  status=0
  wait "$server" || status=$?
  echo "exit status $status"
  [ "$status" = "$2" ]
}

starts_confined() {
  start_container && grep -E '^Uid:\s+10001\s+10001\s' "/proc/$java/status" &&
    grep -E '^CapEff:\s+0+$' "/proc/$java/status" && grep -E '^\S+ / \S+ ro,' "/proc/$java/mounts" &&
    in_runc exec "$container" jcmd 1 VM.flags | grep -F -e "-XX:MaxHeapSize=$((1 << 30)) "
}
test_that "the server starts as the chart's user on a read-only root, with half of 2 GiB as its heap" starts_confined

# Prints a template for each of the numbers $1 to $2, which replace its @, separated by commas.
repeated() {
  seq "$1" "$2" | while read -r number; do echo "$3" | sed "s/@/$number/g"; done | paste -s -d , -
}

# Sends a span, a log record and a point for each of the numbers $1 to $2, which have three digits.
send() {
  resource='"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "orders"}}]}'
  time="\"$(($(date +%s) - 2))@000000\""
  span='{"traceId": "'${trace_id%???}'@", "spanId": "051581bf3cb55@", "name": "order @", '
  span=$span'"startTimeUnixNano": '$time', "endTimeUnixNano": '$time'}'
  record='{"timeUnixNano": '$time', "body": {"stringValue": "order @"}}'
  point='{"timeUnixNano": '$time', "asInt": 1, "attributes": [{"key": "id", "value": {"stringValue": "order @"}}]}'
  export_json traces "resourceSpans\": [{$resource, \"scopeSpans\": [{\"spans\": [$(repeated "$1" "$2" "$span")]}]}]" &&
    export_json logs "resourceLogs\": [{$resource, \"scopeLogs\": [{\"logRecords\": [$(repeated "$1" "$2" "$record")]}]}]" &&
    export_json metrics "resourceMetrics\": [{$resource, \"scopeMetrics\": [{\"metrics\": [{\"name\": \"orders\",
      \"gauge\": {\"dataPoints\": [$(repeated "$1" "$2" "$point")]}}]}]}]"
}

export_json() {
  request -H 'Content-Type: application/json' "$otlp/v1/$1" --data-binary "{\"$2}"
}

# Whether each signal has each of the numbers 100 to $1 exactly once.
has_orders() {
  seq 100 "$1" | sed 's/^/order /' >"$work/expected"
  for path in 'api/heliograph/v1/logs?limit=1000' 'api/heliograph/v1/traces?limit=1000' \
    'prometheus/api/v1/query?query=count_over_time(orders%5B1h%5D)==1'; do
    echo "$path"
    request -H 'x-heliograph-consistency: strong' "$query/$path" >"$work/response" &&
      grep -o 'order [0-9]*' "$work/response" | sort | diff "$work/expected" - || return 1
  done
}

survives_a_kill() {
  send 100 199 && send 200 299 && ends_with KILL 137 && start_container && has_orders 299
}
test_that "each acknowledged span, log record and point is there once after kill -9" survives_a_kill

# The body is an empty request in Snappy's block format. HotSpot reuses its one file in hsperfdata_USER.
leaves_no_temporary_files() {
  printf '\000' | request -H 'Content-Type: application/x-protobuf' -H 'Content-Encoding: snappy' \
    --data-binary @- "$query/prometheus/api/v1/write" &&
    request -H 'Accept-Encoding: gzip, deflate, br, zstd' --output "$work/response" "$query/api/heliograph/v1/logs" &&
    gzip --test <"$work/response" &&
    ! find "$volumes/tmp" -mindepth 1 \( -name 'hsperfdata_*' -o -name '.java_pid*' \) -prune -o -print | grep .
}
test_that "neither the killed server nor the running one has left a library in /tmp" leaves_no_temporary_files

has_a_snapshot() {
  tenths=1200
  until find "$volumes/archive" -path '*/snapshots/*.commit' | grep .; do
    [ $((tenths -= 1)) -gt 0 ] || return 1
    sleep 0.1
  done
}

stops_cleanly() {
  has_a_snapshot && send 300 399 && ends_with TERM 0
}
test_that "SIGTERM ends the server with status 0" stops_cleanly

keeps_a_volume_with_data() {
  render --set restore.enabled=true,restore.takeOver=true && ! run_to_the_end restore >"$work/output" 2>&1 &&
    grep 'is not empty' "$work/output"
}
test_that "the chart's restore rejects a volume that has data" keeps_a_volume_with_data

# The steps of docs/install.md. The second restore has the orders sent after the first only if that took over.
restores_a_lost_volume() {
  rm -r "$volumes/data" && render && ! run_to_the_end heliograph >"$work/output" 2>&1 &&
    grep 'run heliograph restore' "$work/output" &&
    render --set restore.enabled=true,restore.takeOver=true && run_to_the_end restore &&
    start_container && has_orders 399 && ends_with TERM 0 &&
    render && start_container && send 400 499 && ends_with TERM 0 && rm -r "$volumes/data" &&
    render --set restore.enabled=true,config.object-store.read-only=true && run_to_the_end restore &&
    start_container && has_orders 499 && ends_with TERM 0
}
test_that "the chart restores a lost volume, and the restored server continues the backup" restores_a_lost_volume
