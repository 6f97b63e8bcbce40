# The command train: runs the server and the terminal client for some seconds, so that the JVM can
# write an AOT cache, which halves their startup time. A clone trains them by itself
# while its first server runs; a distribution is trained where it was unpacked, such as in a container's
# image.

run_train() {
  [ $# -eq 0 ] || fail "unknown option: $1 (heliograph train takes no options)"
  require_java
  [ -z "$packaged" ] || [ -w "$(jars)" ] || fail "$(jars): not writable by the current user"
  build_java
  train || exit 1
}

# Trains after a build, in the background, when the server that this shell starts or becomes has had
# time to start. A training that fails is repeated: twice while the server runs, and at the next start.
train_later() {
  [ -z "$packaged" ] || return 0
  forget_killed_training
  # Created by the first process to get here. It stays if the training succeeds.
  (set -C && : >"$(jars)/training.txt") 2>/dev/null || return 0
  [ ! -e "$(jars)/training-failed.txt" ] ||
    say "the last training failed and will be repeated: see $(jars)/training-failed.txt"
  # A pipe that stayed open would keep its reader waiting after the server has ended.
  if [ -t 2 ]; then
    train_while_running >/dev/null &
  else
    train_while_running >/dev/null 2>&1 &
  fi
  echo $! >"$(jars)/training.pid"
}

train_while_running() {
  for factor in 1 4 16; do
    sleep $((${train_after:-30} * factor))
    kill -0 $$ 2>/dev/null || break
    ! try_training || return 0
  done
  rm -f "$(jars)/training.txt"
}

forget_killed_training() {
  [ -e "$(jars)/training.pid" ] && ! has_caches || return 0
  read -r trainer <"$(jars)/training.pid" || trainer=
  kill -0 "$trainer" 2>/dev/null || rm -f "$(jars)/training.pid" "$(jars)/training.txt"
}

has_caches() {
  [ -s "$(jars)/server.aot" ] && [ -s "$(jars)/cli.aot" ]
}

# Succeeds or reports the missing cache. The programs also work without caches.
train() {
  say "training the programs, which makes them start faster"
  try_training && return 0
  rm -f "$(jars)/training.txt"
  return 1
}

try_training() {
  rm -f "$(jars)"/*.aot
  scratch=$(mktemp -d)
  trained=yes
  (training=yes && train_programs) >"$(jars)/training.txt" 2>&1 || trained=
  rm -rf "$scratch" "$(jars)/training-failed.txt"
  [ -z "$trained" ] || ! has_caches || return 0
  cp "$(jars)/training.txt" "$(jars)/training-failed.txt"
  say "the training failed, so programs will start more slowly: see $(jars)/training-failed.txt"
  return 1
}

# The demo load and a query against a server of its own. The warm-up's classes would make the cache
# larger, and so each start slower. At the lowest priority on a busy machine, the start can take minutes.
train_programs() {
  forget_access
  program_of run
  server_output=$scratch/output
  # shellcheck disable=SC2086 # options are separated by spaces
  (exec_program "$program" --data-dir "$scratch" $free_ports --set warm-up=false) >"$server_output" 2>&1 &
  server=$!
  if ! await_server 600; then
    cat "$server_output"
    kill -KILL "$server"
    return 1
  fi
  status=0
  train_clients || status=$?
  kill "$server"
  wait "$server" && return "$status"
}

train_clients() {
  program_of load
  (
    training=
    exec_program "$program" --endpoint "http://127.0.0.1:$(server_port otlp_http)" \
      --control 127.0.0.1:0 --rate 200 --duration 5s
  ) || return 1
  program_of services
  (
    export HELIOGRAPH_URL="http://127.0.0.1:$(server_port query)"
    exec_program "$program"
  )
}
