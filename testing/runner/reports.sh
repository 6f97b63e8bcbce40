# Runs the stages of "heliograph test", and summarizes their reports in the directory $results.

# Runs a command in a subshell: the stage's name, then the command. Keeps its times, its failure, and
# its standard output, where scripts print a line "ok", "not ok" or "skipped:" for each test.
stage() (
  name=$1
  shift
  say "stage: $name"
  began=$(date +%s)
  { ("$@") || echo "failed stage: $name" >>"$results/failed-stages"; } | tee "$results/$name.txt"
  # Its second line is the user and system time of all child processes, such as "1m2.5s 0m0.3s".
  times >"$results/$name.cpu"
  awk -F '[ms ]+' -v elapsed=$(($(date +%s) - began)) -v name="$name" \
    'NR == 2 { printf "%7d %7d  %s\n", ($1 + $3) * 60 + $2 + $4, elapsed, name }' \
    "$results/$name.cpu" >>"$results/times"
)

# Prints the times, the failures, the text $1 and a closing line. Further arguments are the outputs
# of stages, and JUnit reports. Fails if a test or a stage has failed.
summarize() {
  omitted=$1
  shift
  echo "seconds of the slowest test classes:"
  slowest_suites "$@"
  echo "    CPU elapsed  seconds by stage; some stages overlap"
  awk -v elapsed=$(($(date +%s) - run_began)) \
    '{ print; cpu += $1 } END { printf "%7d %7d  total\n", cpu, elapsed }' "$results/times"
  [ -z "$allowed_skips" ] ||
    unexpected_skips "$allowed_skips" "$@" | sed 's/^/not ok unexpectedly /' >"$results/skips.txt"
  repeat_failed_tests "$@" | cat - "$results/failed-stages" | tee "$results/failures"
  [ -z "$omitted" ] || echo "$omitted"
  # shellcheck disable=SC2046 # three numbers
  set -- $(count_suites "$@")
  failed=$(($2 + $(count_lines 'not ok')))
  [ "$failed" -gt 0 ] || failed=$(grep -c . "$results/failed-stages" || true)
  echo "$(($1 + $(count_lines ok))) passed, $failed failed, $(($3 + $(count_lines skipped:))) skipped"
  [ "$failed" -eq 0 ]
}

# Prints why a run of Maven failed: the errors in its output $1, and the crash files of any JVM.
repeat_java_failures() {
  [ -e "$1" ] && ! grep -q '^\[INFO] BUILD SUCCESS' "$1" || return 0
  say "why Maven failed (full output: $1)"
  awk '/<<< (FAILURE|ERROR)!/ { left = 6 }
    /COMPILATION ERROR|Failed to execute goal/ { left = 12 }
    left > 0 { print; left-- }' "$1" | head -n 200
  find "$root" -path '*/target/*-reports/*' -name '*.dump*' | while IFS= read -r dump; do
    say "$dump:"
    head -n 20 "$dump"
  done
}

slowest_suites() {
  suites "$@" | sed -n 's/.* name="\([^"]*\)".* time="\([0-9.]*\)".*/\2 \1/p' | sort -rn |
    awk 'NR <= 10 { printf "%7.1f  %s\n", $1, $2 }'
}

# The start of an awk program that keeps the current case of a JUnit report in the variable test.
# shellcheck disable=SC2016 # awk's variables
current_test='
  function value(name) {
    if (!match($0, " " name "=\"[^\"]*")) return ""
    return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3)
  }
  /<testcase / { test = value("classname") ": " value("name") }'

# Lists every failed test at the end of the output: the lines of scripts in
# the files given, and the cases of JUnit reports. The message of a timeout in the UI's tests does not
# say which wait failed, so their lines follow.
repeat_failed_tests() {
  for report in "$@"; do
    module=${report#"$root"/}
    module=${module%/*/*}
    [ ! -e "$report" ] || awk "$current_test"'
      FILENAME !~ /\.xml$/ && /^not ok / { print }
      /^ ❯ .*\.test\.tsx?:[0-9]/ { print "  at " $NF }
      /<(failure|error)[ >]/ { print "not ok " module ": " test ": " substr(value("message"), 1, 200) }' \
      "module=${module%/target}" "$report"
  done
}

# How many lines of the stages' outputs start with the word $1.
count_lines() {
  cat "$results"/*.txt | grep -c "^$1 " || true
}

# Prints how many tests have passed, failed and been skipped in the test suites of JUnit reports.
count_suites() {
  suites "$@" | awk '
    function value(name) {
      return match($0, " " name "=\"[0-9]+") ? substr($0, RSTART + length(name) + 3) + 0 : 0
    }
    { bad = value("failures") + value("errors"); failed += bad; skipped += value("skipped")
      passed += value("tests") - bad - value("skipped") }
    END { print passed + 0, failed + 0, skipped + 0 }'
}

# The opening tags of the test suites of JUnit reports, one a line.
suites() {
  for report in "$@"; do
    [ ! -e "$report" ] || tr '\n' ' ' <"$report" | sed 's/<testsuite /\n&/g' | sed -n '/^<testsuite /p'
    echo
  done | sed 's/>.*//'
}

# Names the skipped tests that no pattern in the file $1 allows. Further arguments are the outputs
# of scripts, and JUnit reports.
unexpected_skips() {
  allowed=$(grep -v '^#\|^$' "$1" | paste -sd '|' -)
  shift
  for report in "$@"; do
    [ ! -e "$report" ] || awk "$current_test"'
      FILENAME !~ /\.xml$/ && /^skipped: / { print }
      /<skipped[ >\/]/ { print "skipped: " test }' "$report"
  done | grep -vE "${allowed:-^$}" || true
}
