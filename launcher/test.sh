# The command test: every test of every part, and one closing line with their number.

run_test() {
  [ $# -eq 0 ] || fail "unknown option: $1 (expected: heliograph test, without any)"
  require_java
  forget_access
  # shellcheck source=launcher/reports.sh
  . "$parts/reports.sh"
  # shellcheck source=launcher/package.sh
  . "$parts/package.sh"
  passed=0
  failed=0
  skipped=0
  times=$stamps/times.txt
  mkdir -p "$stamps"
  : >"$times"
  rm -f "$stamps/clients.txt" "$stamps/packages.txt"
  timed "the launcher" test_launcher
  build_meanwhile
  timed "the Java modules" test_java
  timed "the rest of the other builds" wait "$other_builds"
  timed "the packages" test_packages
  start_test_server
  timed "the clients of other languages" test_clients
  timed "the UI" test_ui
  stop_test_server
  print_times
  repeat_java_failures
  repeat_failed_tests "$stamps/test.txt" "$root"/*/target/*-reports/TEST-*.xml \
    "$root"/*/*/target/*-reports/TEST-*.xml \
    "$stamps/clients.txt" "$stamps/packages.txt" "$root"/ui/test-output/*.xml
  echo "$passed passed, $failed failed, $skipped skipped"
  [ "$failed" -eq 0 ]
}

test_launcher() {
  say "testing the launcher"
  results=$stamps/test.txt
  {
    sh "$parts/released-test.sh" || true
    sh "$parts/launcher-test.sh" || true
  } >"$results"
  cat "$results"
  count_lines "$results"
  grep -q '^done$' "$results" || failed=$((failed + 1))
}

# The checked classes are those that the rest is tested with.
test_java() {
  say "testing the Java modules"
  rm -rf "$root"/*/target/*-reports "$root"/*/*/target/*-reports
  java_output=$stamps/java.txt
  begin_stamp "$stamps/java" java_sources
  maven "$java_output" --fail-at-end verify
  status=1
  if maven_has_passed "$java_output"; then
    status=0
    collect_jars target
    end_stamp "$stamps/java"
  fi
  count_reports "$status" "the Java build" \
    "$root"/*/target/*-reports/TEST-*.xml "$root"/*/*/target/*-reports/TEST-*.xml
}

# Says at the end, where it is looked for, why the Java build has failed: the errors that Maven
# printed and what a JVM left that died.
repeat_java_failures() {
  ! maven_has_passed "$java_output" || return 0
  say "why the Java build failed (all of it: $java_output)"
  awk '/<<< (FAILURE|ERROR)!/ { left = 6 }
    /COMPILATION ERROR|Failed to execute goal/ { left = 12 }
    left > 0 { print; left-- }' "$java_output" | head -n 200
  find "$root" -path '*/target/*-reports/*' -name '*.dump*' | while IFS= read -r dump; do
    say "$dump:"
    head -n 20 "$dump"
  done
}

# A server as a user starts it, with an empty directory and on free ports, for all tests after this
# one. Sets query to its port, to nothing when it did not start.
start_test_server() {
  say "starting a server"
  server_data=$(mktemp -d)
  server_output=$stamps/server.txt
  # The last run's ports are in it until the shell in the background has opened it.
  : >"$server_output"
  (
    build_java
    program_of run
    # shellcheck disable=SC2086 # options are separated by spaces
    exec_program "$program" --data-dir "$server_data" $free_ports --set query.strong-read-timeout=30s
  ) >"$server_output" 2>&1 &
  server=$!
  trap end_test_server EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  query=
  # It may have to be built first, when tests of Java have failed.
  if await_server 600; then
    query=$(server_port query)
  fi
}

end_test_server() {
  trap - EXIT INT TERM
  kill "$server" 2>/dev/null || true
  server_status=0
  wait "$server" || server_status=$?
  rm -rf "$server_data"
}

# One more test: that the server has started, was there to the end, and stops when it is told to.
stop_test_server() {
  end_test_server
  if [ -n "$query" ] && [ "$server_status" -eq 0 ]; then
    echo "ok launcher: a server starts, serves and stops"
    passed=$((passed + 1))
  else
    tail -n 20 "$server_output"
    echo "not ok launcher: a server starts, serves and stops"
    failed=$((failed + 1))
  fi
}

# Builds the UI and the clients with the time that the Java tests leave over: many of those wait.
# A build that fails is counted by its tests, which try it again.
build_meanwhile() {
  (
    renice -n 19 -p "$(exec sh -c 'echo $PPID')" || true
    (build_ui) || true
    sh "$root/clients/test.sh" --build || true
  ) >"$stamps/other-builds.txt" 2>&1 &
  other_builds=$!
}

test_clients() {
  [ -n "$query" ] || return 0
  say "testing the clients of other languages"
  results=$stamps/clients.txt
  set -- "http://127.0.0.1:$(server_port otlp_grpc)" "http://127.0.0.1:$(server_port otlp_http)" \
    "http://127.0.0.1:$query"
  {
    sh "$root/clients/test.sh" "$@" || true
    sh "$root/clients/released.sh" "$@" || true
    sh "$root/clients/secured.sh" "$java" "$(class_path_of server)" "$(class_path_of cli)" || true
  } >"$results"
  cat "$results"
  count_lines "$results"
}

test_ui() {
  has_ui || return 0
  say "testing the UI"
  rm -rf "$root/ui/test-output"
  status=0
  # In a shell of its own: what fails there ends the UI's tests, not the count.
  (
    [ -z "$query" ] || export HELIOGRAPH_URL="http://127.0.0.1:$query"
    build_ui && npm --prefix "$root/ui" run test -- --built
  ) || status=$?
  # shellcheck disable=SC2046 # the names are ours and have no spaces
  count_reports "$status" "the UI's test run" \
    $(cd "$root" && find ui/test-output -name '*.xml' 2>/dev/null | sed "s|^|$root/|")
}
