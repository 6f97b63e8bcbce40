# The command cluster: three Kafka brokers, two servers for each shard, and the demo load on this machine.
# Any broker or server may be killed and started again; all end together.
#
# In ./data/cluster each has a directory, NAME.log, and NAME.pid while it runs. NAME.start asks the
# launcher, whose process is in launcher.pid, to start it again: so it stays the parent of all. The file
# layout has the number of shards and the port offset of the last start, and object-store.url its object store.

# shellcheck source=launcher/brokers.sh
. "$parts/brokers.sh"
# shellcheck source=launcher/demo.sh
. "$parts/demo.sh"

brokers="broker-1 broker-2 broker-3"
servers="server-1 server-2"

cluster_usage() {
  cat <<'END'
Usage: heliograph cluster [--shards N] [--object-store URL] [--port-offset N] [OPTIONS OF demo]
       heliograph cluster start NAME

Starts three Kafka brokers and two servers in ./data/cluster, and the demo's trading system, which
sends to one server and fails over to the other. Ctrl-C stops them all.

  --shards N            spread the data over 1 to 9 shards of two servers each (as last time, or 1)
  --object-store URL    back up to a directory or s3://BUCKET/PREFIX (as last time, or none); for an
                        endpoint and credentials, set the variables HELIOGRAPH_OBJECT_STORE_*
  --port-offset N       add N to every port below, and to the demo's control port 4320 (0)

  server-1              127.0.0.1:4317 (OTLP/gRPC), 4318 (OTLP/HTTP), 4319 (UI and API)
  server-2              127.0.0.1:4327, 4328, 4329
  shard-S-1, shard-S-2  127.0.0.1:44S1 and 44S2, for each shard S from 1; server-1 and -2 are shard 0
  broker-1 to broker-3  127.0.0.1:4331 to 4333; their controllers 4341 to 4343

While it runs, in the same directory:
  kill -9 $(cat data/cluster/NAME.pid)   the others keep running; writes need two brokers
  heliograph cluster start NAME          restarts it
  heliograph servers                     shows the servers, their lag, the leader and the backups
  heliograph shards                      shows the shard map
END
}

run_cluster() {
  case " $* " in
    *" -h "* | *" --help "*)
      cluster_usage
      return
      ;;
  esac
  cluster=$PWD/data/cluster
  shards=1
  offset=0
  [ ! -e "$cluster/layout" ] || read -r shards offset <"$cluster/layout"
  if [ "${1:-}" = start ]; then
    name_shard_servers
    ask_to_start "${2:-}"
    return
  fi
  shards_before=$shards
  object_store=$(cat "$cluster/object-store.url" 2>/dev/null) || object_store=
  offset=0
  # Takes the cluster's options out of the arguments, and leaves the demo's.
  left=$#
  while [ "$left" -gt 0 ]; do
    case $1 in
      --shards=* | --object-store=* | --port-offset=*) take_cluster_option "${1%%=*}" "${1#*=}" ;;
      --shards | --object-store | --port-offset)
        [ "$left" -gt 1 ] || fail "cluster: $1 needs a value"
        take_cluster_option "$1" "$2"
        left=$((left - 1))
        shift
        ;;
      *) set -- "$@" "$1" ;;
    esac
    left=$((left - 1))
    shift
  done
  [ "$shards" -ge "$shards_before" ] ||
    fail "cluster: $cluster has data in $shards_before shards; use --shards $shards_before or more, or delete it"
  name_shard_servers
  require_open_server cluster
  require_java
  ! is_running launcher ||
    fail "a cluster is already running in $cluster, process $(pid_of launcher); stop it first"
  for name in $brokers $servers $shard_servers; do
    require_ports_of "$name"
  done
  build_all
  build_brokers
  data=$cluster/server-1
  choose_history "$@"
  begin_cluster
  start_together "$brokers"
  start_together "$servers$shard_servers"
  add_shards
  start_cluster_load "$@"
  train_later
  watch_cluster
}

take_cluster_option() {
  case $1:$2 in
    --shards:[1-9]) shards=$2 ;;
    --shards:*) fail "cluster: --shards $2 (expected: 1 to 9)" ;;
    --object-store:s3://?* | --object-store:/*) object_store=$2 ;;
    --object-store: | --object-store:-* | --object-store:*://*)
      fail "cluster: --object-store '$2' (expected: a directory or s3://BUCKET/PREFIX)"
      ;;
    --object-store:*) object_store=$PWD/$2 ;;
    *)
      case $2 in '' | *[!0-9]* | 0?* | ??????*) false ;; *) [ "$2" -le 60000 ] ;; esac ||
        fail "cluster: --port-offset $2 (expected: 0 to 60000)"
      offset=$2
      ;;
  esac
}

# Sets shard_numbers and shard_servers, for the shards other than 0. Each item follows a space.
name_shard_servers() {
  shard_numbers=
  shard_servers=
  shard=1
  while [ "$shard" -lt "$shards" ]; do
    shard_numbers="$shard_numbers $shard"
    shard_servers="$shard_servers shard-$shard-1 shard-$shard-2"
    shard=$((shard + 1))
  done
}

shard_of() {
  set -- "${1#shard-}"
  echo "${1%-*}"
}

port() {
  echo $(($1 + offset))
}

ports_of() {
  case $1 in
    broker-?) set -- "433${1#*-}" "434${1#*-}" ;;
    server-1) set -- 4317 4318 4319 ;;
    server-2) set -- 4327 4328 4329 ;;
    shard-?-?) set -- "44$(shard_of "$1")${1##*-}" ;;
  esac
  for default_port in "$@"; do
    port "$default_port"
  done
}

require_ports_of() {
  # shellcheck disable=SC2046 # ports have no spaces
  require_free_ports "$1" $(ports_of "$1")
}

pid_of() {
  cat "$cluster/$1.pid" 2>/dev/null
}

is_running() {
  kill -0 "$(pid_of "$1")" 2>/dev/null
}

begin_cluster() {
  mkdir -p "$cluster"
  rm -f "$cluster"/*.pid "$cluster"/*.start
  load=
  trap stop_cluster EXIT
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 143' TERM
  echo $$ >"$cluster/launcher.pid"
  echo "$shards $offset" >"$cluster/layout"
  # Evicted data exists only in the object store, so later starts need it too.
  echo "$object_store" >"$cluster/object-store.url"
  # Each server must read the secrets that the other has written, and authenticate to other shards.
  for key in secrets.key cluster.token; do
    [ -s "$cluster/$key" ] ||
      (umask 077 && od -An -N32 -v -tx1 /dev/urandom | tr -d ' \n' >"$cluster/$key")
  done
}

start_together() {
  say "starting $1"
  for name in $1; do
    start_member "$name"
  done
  for name in $1; do
    server=$(pid_of "$name")
    server_output=$cluster/$name.log
    if ! await_server 180; then
      tail -n 20 "$server_output" >&2
      fail "$name failed to start, see above and $server_output"
    fi
  done
}

# Keep the output of the previous run.
start_member() {
  [ ! -e "$cluster/$1.log" ] || mv "$cluster/$1.log" "$cluster/$1.log.1"
  : >"$cluster/$1.log"
  # shellcheck disable=SC2046 # ports are separated by white space
  ("exec_cluster_${1%%-*}" "$1" $(ports_of "$1")) >>"$cluster/$1.log" 2>&1 &
  echo $! >"$cluster/$1.pid"
}

exec_cluster_broker() {
  exec_broker "node.id=${1#*-}" "broker.rack=zone-${1#*-}" "log.dirs=$cluster/$1" \
    "listeners=CLIENT://127.0.0.1:$2,CONTROLLER://127.0.0.1:$3" \
    "controller.quorum.voters=1@127.0.0.1:$(port 4341),2@127.0.0.1:$(port 4342),3@127.0.0.1:$(port 4343)"
}

exec_cluster_server() {
  exec_on_kafka "$1" "$4" --otlp-grpc-address "127.0.0.1:$2" --otlp-http-address "127.0.0.1:$3" \
    --set "secrets.key-file=$cluster/secrets.key" --set "external-url=http://127.0.0.1:$4"
}

exec_cluster_shard() {
  exec_on_kafka "$1" "$2" --set "cluster.shard=$(shard_of "$1")"
}

# Arguments: the server's name, its query port, and further options.
exec_on_kafka() {
  name=$1
  query_port=$2
  shift 2
  [ -z "$object_store" ] || set -- --set "object-store.url=$object_store" "$@"
  program_of run
  exec_program "$program" --data-dir "$cluster/$name" --query-address "127.0.0.1:$query_port" \
    --set "ingest-log.kafka.brokers=127.0.0.1:$(port 4331),127.0.0.1:$(port 4332),127.0.0.1:$(port 4333)" \
    --set "cluster.server-name=$name" --set "cluster.token-file=$cluster/cluster.token" "$@"
}

# Writes the shard map. On later starts this only waits for the shards.
add_shards() {
  [ -n "$shard_numbers" ] || return 0
  program_of shards
  # shellcheck disable=SC2086 # numbers are separated by spaces
  (exec_program "$program" add $shard_numbers --now --wait 3m --server "127.0.0.1:$(port 4319)") >&2 ||
    fail "cannot add the shards, see above and the logs in $cluster"
}

start_cluster_load() {
  cluster_addresses
  case " $* " in
    *" --control"*) ;;
    *) set -- --control "127.0.0.1:$(port 4320)" "$@" ;;
  esac
  program_of load
  (
    exec_program "$program" --endpoint "http://127.0.0.1:$(port 4318)" \
      --fallback "http://127.0.0.1:$(port 4328)" --create-slos "http://127.0.0.1:$(port 4319)" \
      ${history:+--history "$history"} "$@"
  ) &
  load=$!
}

cluster_addresses() {
  echo
  for name in $servers $shard_servers $brokers; do
    # shellcheck disable=SC2046 # ports are separated by white space
    set -- $(ports_of "$name")
    case $name in
      server-?) where="UI http://127.0.0.1:$3  OTLP $1 (gRPC), $2 (HTTP)" ;;
      *) where=127.0.0.1:$1 ;;
    esac
    echo "  $name  process $(pid_of "$name")  $where"
  done
  cat <<END
  data and logs in $cluster

  Open http://127.0.0.1:$(port 4329)/settings/servers, and try in another terminal:
    kill -9 $(pid_of server-1)    (or any other process above)
    HELIOGRAPH_URL=http://127.0.0.1:$(port 4329) ./heliograph servers
    ./heliograph cluster start server-1

  Ctrl-C ends them all.

END
}

# Runs until the demo ends. If the demo fails, as it does with no server up, the cluster keeps running.
watch_cluster() {
  while :; do
    for name in $brokers $servers $shard_servers; do
      watch_member "$name"
    done
    if [ -n "$load" ] && ! kill -0 "$load" 2>/dev/null; then
      status=0
      wait "$load" || status=$?
      load=
      # Exit code 2 is a usage error.
      case $status in 0 | 2) exit "$status" ;; esac
      say "the demo load has exited, the cluster keeps running; restart it with ./heliograph load"
    fi
    sleep 1
  done
}

watch_member() {
  if [ -e "$cluster/$1.pid" ] && ! is_running "$1"; then
    rm "$cluster/$1.pid"
    say "$1 has exited ($cluster/$1.log); ./heliograph cluster start $1 starts it again"
  fi
  if [ -e "$cluster/$1.start" ]; then
    if ! is_running "$1"; then
      start_member "$1"
      say "$1 starts again, process $(pid_of "$1")"
    fi
    rm "$cluster/$1.start"
  fi
}

ask_to_start() {
  is_member=
  for name in $brokers $servers $shard_servers; do
    [ "$name" != "$1" ] || is_member=yes
  done
  [ -n "$is_member" ] || fail "cluster start: '$1' (expected: one of $brokers $servers$shard_servers)"
  is_running launcher || fail "no cluster is running in $cluster; start one with ./heliograph cluster in this directory"
  ! is_running "$1" || fail "$1 is already running, process $(pid_of "$1")"
  require_ports_of "$1"
  : >"$cluster/$1.start"
  tenths=100
  while [ -e "$cluster/$1.start" ]; do
    [ "$tenths" -gt 0 ] || fail "the cluster's launcher, process $(pid_of launcher), is not responding"
    tenths=$((tenths - 1))
    sleep 0.1
  done
  echo "$1 starts, process $(pid_of "$1")"
}

# Stop each process before the ones that it writes to.
stop_cluster() {
  trap '' HUP INT TERM
  # The terminal may be gone.
  say "stopping" || true
  stop_together "$load"
  stop_together "$(for name in $servers; do pid_of "$name" || true; done)"
  stop_together "$(for name in $shard_servers; do pid_of "$name" || true; done)"
  stop_together "$(for name in $brokers; do pid_of "$name" || true; done)"
  rm -f "$cluster"/*.pid
}

# A paused process is resumed so that it can handle the signal.
stop_together() {
  for process in $1; do
    kill "$process" 2>/dev/null && kill -CONT "$process" 2>/dev/null || true
  done
  for process in $1; do
    wait "$process" 2>/dev/null || true
  done
}
