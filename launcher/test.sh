# The command test: all tests or those of some modules, and one closing line with their number.

test_usage() {
  cat <<'END'
Usage: heliograph test [--quick | --part PART | MODULE...] [--third-party DIR] [--seed HEX]
                       [--coverage] [--allowed-skips FILE] [--long]

Without a module, builds and tests everything: Java, packages, clients and the UI.

  MODULE             lint and all tests of a module, such as promql, query/gateway, ui or launcher
  --quick            lint and unit tests of the modules changed on this branch, and their dependents
  --part PART        a part of all tests, for parallel jobs: modules, system, ui or tools
  --third-party DIR  other projects' conformance suites (CONTRIBUTING.md); skipped without it
  --seed HEX         another seed for randomized tests than the fixed default
  --coverage         write reports to MODULE/target/site/jacoco and ui/test-output/coverage
  --allowed-skips F  fail on a skipped test that matches no regular expression in this file
  --long             the long form of Java's randomized and crash tests, which soak runs
END
}

read_test_options() {
  selected=
  quick=
  test_part=
  third_party=
  allowed_skips=
  maven_options=
  ui_options=
  # A test that hangs fails with a thread dump. One that ignores the interrupt ends with its JVM.
  time_limits="-Djunit.jupiter.execution.timeout.default=10m -Dsurefire.timeout=1500 -Dfailsafe.timeout=1500
    -Djunit.jupiter.execution.timeout.threaddump.enabled=true"
  while [ $# -gt 0 ]; do
    case $1 in
      --quick) quick=yes ;;
      --part)
        test_part=${2:-}
        case $test_part in
          modules | system | ui | tools) ;;
          *) fail "--part: '$test_part' (expected: modules, system, ui or tools)" ;;
        esac
        shift
        ;;
      --coverage) maven_options="$maven_options -Pcoverage" ui_options=--coverage ;;
      --third-party)
        [ -d "${2:-}" ] || fail "--third-party: '${2:-}' is not a directory"
        third_party=$(cd "$2" && pwd)
        shift
        ;;
      --allowed-skips)
        [ -f "${2:-}" ] || fail "--allowed-skips: '${2:-}' is not a file"
        allowed_skips=$2
        shift
        ;;
      --seed)
        case ${2:-} in
          '' | *[!0-9a-f]* | ?????????????????*) fail "--seed: '${2:-}' (expected: 1 to 16 hexadecimal digits)" ;;
        esac
        maven_options="$maven_options -Dheliograph.test.seed=$2"
        shift
        ;;
      --long) maven_options="$maven_options -Dheliograph.test.long=true" time_limits= ;;
      -h | --help) test_usage && exit ;;
      -*) fail "unknown option: $1 (./heliograph test --help lists them)" ;;
      *)
        named=$(modules_named "$1")
        [ -n "$named" ] || fail "unknown module: $1 (expected: one of $(all_modules | xargs))"
        selected="$selected $(echo "$named" | xargs)"
        ;;
    esac
    shift
  done
  [ -z "$quick" ] || [ -z "$selected" ] || fail "--quick selects modules itself; omit it or the modules"
  [ -z "$test_part" ] || [ -z "$quick$selected" ] || fail "--part cannot be combined with --quick or modules"
  [ -z "$test_part" ] || selected=$(modules_of_part "$test_part" | xargs)
}

run_test() {
  # shellcheck source=launcher/modules.sh
  . "$parts/modules.sh"
  read_test_options "$@"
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
  rm -f "$stamps/lint.txt" "$stamps/docs.txt" "$stamps/clients.txt" "$stamps/packages.txt"
  : >"$stamps/test.txt"
  rm -rf "$root"/*/target/*-reports "$root"/*/*/target/*-reports "$root/ui/test-output"
  java_output=
  if [ -n "$quick" ]; then
    changed=$(changed_files) || fail "--quick needs a git clone; name a module instead"
    selected=$(printf '%s\n' "$changed" | owning_modules | with_dependents | xargs)
    say "changed modules and their dependents: ${selected:-none}"
  fi
  if [ "$test_part" = tools ]; then
    test_tools
  elif [ -n "$quick$selected" ]; then
    test_selected
  else
    test_everything
  fi
  print_times
  repeat_java_failures
  set -- "$stamps/test.txt" "$root"/*/target/*-reports/TEST-*.xml \
    "$root"/*/*/target/*-reports/TEST-*.xml \
    "$stamps/lint.txt" "$stamps/docs.txt" "$stamps/clients.txt" "$stamps/packages.txt" \
    "$root"/ui/test-output/*.xml
  repeat_failed_tests "$@"
  if [ -n "$allowed_skips" ]; then
    unexpected_skips "$allowed_skips" "$@" | sed 's/^/not ok unexpectedly /' | tee "$stamps/skips.txt"
    count_lines "$stamps/skips.txt"
  fi
  echo "$passed passed, $failed failed, $skipped skipped"
  [ "$failed" -eq 0 ]
}

# The clients' tests mostly wait or use one core, so they run in parallel with the other stages.
test_everything() {
  start_background_builds
  timed "the Java modules" test_java
  timed "the rest of the clients' builds" wait "$client_builds"
  start_test_server
  start_clients
  timed "the launcher" test_launcher
  timed "the packages" test_packages
  timed "the commands in the docs" test_docs
  ui_status=0
  timed "the UI's unit tests" run_ui_tests --only=unit
  timed "the rest of the lint" finish_lint
  timed "the UI's browser tests" run_ui_tests --only=browser
  timed "the rest of the clients' tests" finish_clients
  count_ui_reports
  stop_test_server
}

# The stages of test_everything that belong to neither a Java module nor the UI. The clients and the
# packages both build proto here, so they cannot run in parallel.
test_tools() {
  timed "the launcher" test_launcher
  start_test_server
  start_clients
  timed "the clients" finish_clients
  stop_test_server
  timed "the packages" test_packages
  timed "the commands in the docs" test_docs
  sh "$root/testing/lint/lint.sh" >"$stamps/lint.txt" 2>"$stamps/lint-output.txt" &
  lint=$!
  timed "the lint" finish_lint
}

test_selected() {
  selected_java=
  for module in $selected; do
    case $module in ui | launcher) ;; *) selected_java="$selected_java $module" ;; esac
  done
  ! is_selected launcher || timed "the launcher" test_launcher
  # shellcheck disable=SC2086 # names have no spaces
  [ -z "$selected_java" ] || timed "the Java modules" test_java_modules $selected_java
  is_selected ui || return 0
  if [ -n "$quick" ]; then
    timed "the UI" test_ui --quick
  else
    start_test_server
    timed "the UI" test_ui
    stop_test_server
  fi
}

is_selected() {
  case " $selected " in *" $1 "*) ;; *) return 1 ;; esac
}

test_launcher() {
  say "testing the launcher"
  results=$stamps/test.txt
  {
    sh "$parts/released-test.sh" || true
    sh "$parts/modules-test.sh" || echo "not ok launcher: modules-test.sh ended early"
    sh "$parts/launcher-test.sh" || true
  } >"$results"
  cat "$results"
  count_lines "$results"
  grep -q '^done$' "$results" || failed=$((failed + 1))
}

# The checked classes are those that the rest is tested with. lint_java checks their format.
test_java() {
  begin_stamp "$stamps/java" java_sources
  verify_java -Dspotless.check.skip=true
  if maven_has_passed "$java_output"; then
    collect_jars target
    end_stamp "$stamps/java"
  fi
}

# Tests the given modules. The modules that they depend on are built, but not tested.
test_java_modules() {
  mark_selected "$@"
  set -- -Dheliograph.test.selected -pl "$(echo "$*" | tr ' ' ,)" -am
  # shellcheck disable=SC2016 # Surefire's pattern for nested classes
  [ -z "$quick" ] || set -- "$@" -DskipITs '-Dsurefire.excludes=**/*CrashTest.java,**/*$*'
  verify_java "$@"
}

verify_java() {
  say "testing the Java modules"
  java_output=$stamps/java.txt
  mkdir -p "$stamps"
  # shellcheck disable=SC2086 # options are separated by spaces
  maven "$java_output" --fail-at-end -Dheliograph.warmJavac ${time_limits:-} ${maven_options:-} \
    "-Dheliograph.test.thirdParty=${third_party:-}" "$@" verify
  status=0
  maven_has_passed "$java_output" || status=1
  count_reports "$status" "the Java build" \
    "$root"/*/target/*-reports/TEST-*.xml "$root"/*/*/target/*-reports/TEST-*.xml
}

# Prints at the end of the output why the Java build failed: the errors that Maven
# printed and the crash files of any JVM.
repeat_java_failures() {
  [ -n "$java_output" ] && ! maven_has_passed "$java_output" || return 0
  say "why the Java build failed (full output: $java_output)"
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
    exec_program "$program" --data-dir "$server_data" $free_ports --set query.strong-read-timeout=30s \
      --set warm-up=false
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

# Builds and lints with spare CPU during the Java tests, many of which wait. Nothing here has a time
# limit. A build that fails is counted by its tests, which run it again.
start_background_builds() {
  (lower_priority && build_clients) >"$stamps/client-builds.txt" 2>&1 &
  client_builds=$!
  (lower_priority && lint_ui_and_tools && lint_java) >"$stamps/lint.txt" 2>"$stamps/lint-output.txt" &
  lint=$!
}

lower_priority() {
  renice -n 19 -p "$(exec sh -c 'echo $PPID')" >/dev/null || true
}

build_clients() {
  sh "$root/clients/test.sh" --build || true
  python3 -B "$root/testing/docs/run.py" --build || true
  sh "$root/clients/released.sh" --build || true
}

lint_ui_and_tools() {
  if has_ui; then
    (build_ui) >&2 || true
    if (install_ui && npm --prefix "$root/ui" run test -- --only=lint) >&2; then
      echo "ok lint: types, lint and format of the UI"
    else
      echo "not ok lint: types, lint and format of the UI"
    fi
  fi
  sh "$root/testing/lint/lint.sh"
}

# In the reactor, each module would wait for this check of the modules that it depends on.
lint_java() {
  if "$root/mvnw" -f "$root/pom.xml" --batch-mode --quiet --fail-at-end spotless:check >&2; then
    echo "ok lint: format of Java"
  else
    echo "not ok lint: format of Java"
  fi
}

finish_lint() {
  wait "$lint" || echo "not ok lint: ended early" >>"$stamps/lint.txt"
  cat "$stamps/lint-output.txt" "$stamps/lint.txt"
  count_lines "$stamps/lint.txt"
}

# Runs the commands of README.md and docs/quick-start.md.
test_docs() {
  say "testing the commands in the docs"
  results=$stamps/docs.txt
  if python3 -c 'import sys; sys.exit(sys.version_info < (3, 10))' 2>/dev/null; then
    (build_java && python3 -B "$root/testing/docs/run.py") >"$results" ||
      grep -q '^not ok ' "$results" || echo "not ok docs: ended early" >>"$results"
  else
    echo "skipped: docs: no Python 3.10 or newer" >"$results"
  fi
  cat "$results"
  count_lines "$results"
}

start_clients() {
  test_clients >"$stamps/clients.txt" &
  client_tests=$!
}

test_clients() {
  [ -n "$query" ] || return 0
  say "testing the clients of other languages, in the background"
  set -- "http://127.0.0.1:$(server_port otlp_grpc)" "http://127.0.0.1:$(server_port otlp_http)" \
    "http://127.0.0.1:$query"
  # The packages are built from proto's generated sources at the same time.
  proto_is_built=
  ! maven_has_passed "$java_output" || proto_is_built=yes
  PROTO_IS_BUILT=$proto_is_built sh "$root/clients/test.sh" "$@" || true
  sh "$root/clients/released.sh" "$@" || true
  sh "$root/clients/secured.sh" "$java" "$(class_path_of server)" "$(class_path_of cli)" || true
}

finish_clients() {
  wait "$client_tests" || echo "not ok clients: ended early" >>"$stamps/clients.txt"
  cat "$stamps/clients.txt"
  count_lines "$stamps/clients.txt"
}

# With --quick: types, lint and unit tests, which need no build and no server.
test_ui() {
  ui_status=0
  run_ui_tests "${1:---built}"
  count_ui_reports
}

# Takes an option of ui/scripts/test.mjs, and sets ui_status on a failure.
run_ui_tests() {
  has_ui || return 0
  say "testing the UI"
  # In a subshell, so that a failure ends only the UI's tests and the summary is still printed.
  (
    [ -z "${query:-}" ] || export HELIOGRAPH_URL="http://127.0.0.1:$query"
    export HELIOGRAPH_THIRD_PARTY="${third_party:-}"
    if [ "$1" = --quick ]; then install_ui; else build_ui; fi &&
      npm --prefix "$root/ui" run test -- "$1" ${ui_options:+"$ui_options"}
  ) || ui_status=$?
}

count_ui_reports() {
  has_ui || return 0
  # shellcheck disable=SC2046 # the names are ours and have no spaces
  count_reports "$ui_status" "the UI's test run" \
    $(cd "$root" && find ui/test-output -name '*.xml' 2>/dev/null | sed "s|^|$root/|")
}
