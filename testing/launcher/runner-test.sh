# Tests "heliograph test" on a copy of this repository's POMs, with a stub of Maven. Prints
# a line "ok" or "not ok" for each test.
#
# usage: sh testing/launcher/runner-test.sh
set -eu

repository=$(readlink -f -- "$(dirname -- "$0")/../..")
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
# shellcheck source=testing/runner/modules.sh
. "$repository/testing/runner/modules.sh"

cp -R "$repository/pom.xml" "$repository/heliograph" "$repository/launcher" "$root/"
for module in $(java_modules); do
  mkdir -p "$root/$module"
  cp "$repository/$module/pom.xml" "$root/$module/"
done
cp -R "$repository/testing/runner" "$root/testing/"

# Takes the test's name, the expected words, then a command that prints one per line.
prints() {
  name=$1
  expected=$2
  shift 2
  actual=$("$@" | xargs)
  if [ "$actual" = "$expected" ]; then
    echo "ok launcher: $name"
  else
    echo "not ok launcher: $name: '$actual' instead of '$expected'"
  fi
}

affected_by() {
  printf '%s\n' "$@" | owning_modules
}

prints "a module is named by its folder" query/promql modules_named query/promql/
prints "a module is named by its last folder" query/promql modules_named promql
prints "a module is named by its artifact" ingest-log/kafka modules_named kafka-log
prints "a folder names its modules" "ingest-log/core ingest-log/kafka" modules_named ingest-log
prints "an unknown name selects nothing" "" modules_named 'prom*'
prints "a change selects its module" query/gateway affected_by query/gateway/src/A.java
prints "changes of the UI and the launcher select them" "launcher ui" affected_by ui/a.ts heliograph
prints "a change of the test runner selects the launcher" launcher affected_by testing/runner/stages.sh
prints "a change of the docs selects nothing" "" affected_by docs/alerts.md
prints "a change of the root POM selects every Java module" "$(java_modules | sort | xargs)" affected_by pom.xml

changes_on_a_branch() (
  cd "$root"
  export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.com \
    GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.com
  git init -q -b main && git add . && git commit -qm first && git switch -qc topic
  touch committed && git add committed && git commit -qm second
  echo >>pom.xml
  touch untracked
  changed_files
)
prints "committed, modified and new files count as changed" "committed pom.xml untracked" changes_on_a_branch

modules_of_workflow() {
  sed -n 's/^ *part: \[\(.*\)]$/\1/p' "$repository/.github/workflows/ci.yml" | tr -d , | xargs -n 1 |
    while read -r part; do modules_of_part "$part"; done | sort
}

prints "the workflow's parts test every module once" "$(all_modules | sort | xargs)" modules_of_workflow

# The commits that fetch-conformance.sh downloads but CONTRIBUTING.md does not list.
unlisted_commits() {
  sed -n 's/^fetch \([^ ]*\) \(.......\).*/\1,.*| \2 |/p' "$repository/testing/fetch-conformance.sh" |
    while read -r row; do grep -q "$row" "$repository/CONTRIBUTING.md" || echo "$row"; done
}

prints "the conformance suites are fetched at the documented commits" "" unlisted_commits

printf '%s\n' '# comment' 'trace-store 1' 'AIT 1' 'a.test.ts 1' 'docs 1' 'clients 1' >"$root/testing/slow-tests.txt"
mkdir -p "$root/testing/system/src/test"
touch "$root/testing/system/src/test/AIT.java"

# Prints what "heliograph test" selects for the given options, with "java" for all Java modules.
plan_of() (
  . "$repository/launcher/say.sh"
  . "$repository/testing/runner/test.sh"
  changed_files() { printf '%s\n' testing/system/A.java ui/a.ts; }
  read_test_options "$@" 2>&1
  plan_tests 2>/dev/null
  echo "$tier | $unit_tests | $integration_tests | $stages $browser_files | $linted" | xargs |
    sed "s,$(java_modules | xargs),java,g"
)

tools="launcher packages docs clients"
prints "the default is the fast tier" "fast | java | AIT | ui-unit browser launcher |" plan_of
prints "--lint adds the linters" "fast | java | AIT | ui-unit browser launcher | java ui launcher" plan_of --lint
prints "--all runs both tiers" "| java | AIT | ui-unit browser slow-browser $tools | java ui launcher" plan_of --all
prints "--long alone runs both tiers" "$(plan_of --all)" plan_of --long
prints "the part tools runs its stages" "| | | $tools | launcher" plan_of --all --part tools
prints "the part system selects its module" "| testing/system | AIT | | testing/system" plan_of --part system
prints "--quick starts no server" "fast | testing/system | | ui-unit | testing/system ui" plan_of --quick
prints "--slow runs only its tests" "slow | trace-store | AIT | slow-browser docs test/a.test.ts |" \
  plan_of --slow trace-store,AIT,a.test.ts,docs
prints "two selections are rejected" \
  "heliograph: choose one of --all (or --part), --quick, --slow, --mutants and a list of modules" plan_of --quick ui

mkdir -p "$root/java/bin"
echo 'JAVA_VERSION="99"' >"$root/java/release"
printf '#!/bin/sh\n' | tee "$root/java/bin/java" >"$root/java/bin/javac"
# Like Maven with --fail-never, it exits with 0 when tests fail.
cat >"$root/mvnw" <<'END'
#!/bin/sh
cd "$(dirname -- "$0")"
echo "$*" >>calls
case $* in
  *' verify') mkdir -p proto/target/surefire-reports && cd proto/target/surefire-reports && eval "$TESTS" ;;
  *' package '*)
    [ "$TESTS" != 'do not compile' ] || exit 1
    version=$(./heliograph version)
    for module in server/app clients/demo clients/cli packaging; do
      mkdir -p $module/target
      touch $module/target/classpath.txt "$module/target/heliograph-$(basename $module | sed s/app/server/)-${version#* }.jar"
    done
    echo '[INFO] BUILD SUCCESS'
    ;;
esac
END
chmod +x "$root/mvnw" "$root"/java/bin/*
export HELIOGRAPH_JAVA_HOME="$root/java"

# Runs "heliograph test". Takes a pattern for the lines to print, the script that stands in for
# Maven's tests, then options.
summary() {
  pattern=$1 tests=$2
  shift 2
  rm -f "$root/calls"
  { TESTS=$tests "$root/heliograph" test "$@" 2>"$root/errors" || echo "status $?"; } | grep -E "$pattern|^status"
}

passing="echo '[INFO] BUILD SUCCESS'; cp '$root/passed.xml' TEST-a.xml"
cat >"$root/passed.xml" <<'END'
<testsuites tests="7"><testsuite name="ATest" time="3" tests="4"
 errors="0" skipped="1" failures="0"><testcase name="a" classname="ATest" time="99">
<skipped/></testsuite><testsuite name="BTest" time="12.5" tests="3" skipped="1">
<testcase name="b" classname="BTest">
<skipped message="m"></testsuite></testsuites>
END
cat >"$root/failed.xml" <<'END'
<testsuite name="CTest" tests="3" errors="1" failures="1">
<testcase classname="CTest" name="c">
<failure message="too slow" type="Error">
<testcase name="d" classname="CTest">
<error message="closed">
 ❯ audit test/d.test.ts:26:3
END
printf '%s\n' '# reason' '' 'BTest:' >"$root/allowed"

prints "reports are counted, and the slowest classes come first" "12.5 BTest 3.0 ATest 5 passed, 0 failed, 2 skipped" \
  summary 'Test$|passed|BUILD' "$passing" --slow AIT
"$root/heliograph" verify
prints "tested jars run without another build" 1 grep -c ' package ' "$root/calls"
prints "an unknown slow test is rejected" "status 1" summary . "$passing" --slow AIT,BIT
prints "a skip that is not allowed fails" "not ok unexpectedly skipped: ATest: a 5 passed, 1 failed, 2 skipped status 1" \
  summary '^not ok|passed' "$passing" --slow AIT --allowed-skips "$root/allowed"
prints "failed tests are named" \
  "not ok proto: CTest: c: too slow not ok proto: CTest: d: closed at test/d.test.ts:26:3 1 passed, 2 failed, 0 skipped status 1" \
  summary '^not ok|^  at |passed' "cp '$root/failed.xml' TEST-c.xml" --slow AIT
prints "a JVM that dies fails the run, with Maven's error and the crash file" \
  "Failed to execute goal crashed failed stage: java 0 passed, 1 failed, 0 skipped status 1" \
  summary 'unrelated|ailed|crashed' "echo unrelated; echo Failed to execute goal; echo crashed >1.dump" --slow AIT
prints "nothing is tested after a failed build" "failed stage: build status 1" \
  summary '^failed' 'do not compile' --slow AIT

cat >"$root/java/bin/java" <<'END'
#!/bin/sh
sleep 60 &
trap 'kill $!; exit 0' TERM
echo 'INFO ready otlp_grpc="1" otlp_http="2" query="3"'
wait
END
mkdir "$root/testing/clients"
# shellcheck disable=SC2016 # the stubs' variables
echo 'echo "ok $3"' >"$root/testing/clients/test.sh" && echo 'exit $TESTS' >"$root/testing/clients/secured.sh"
prints "a stage gets a server" "ok http://127.0.0.1:3 2 passed, 0 failed, 0 skipped" summary 'http|ailed' 0 --slow clients
prints "a script that exits early fails its stage" "failed stage: clients status 1" summary '^failed' 1 --slow clients

mkdir -p "$root/testing/lint"
echo "printf '%s\n' 'ok a' 'not ok b' 'skipped: c'" >"$root/testing/lint/lint.sh"
echo "test_launcher() { :; }" >>"$root/testing/runner/stages.sh"
prints "the results of scripts are counted" "1 passed, 2 failed, 1 skipped status 1" \
  summary passed '' launcher --allowed-skips "$root/allowed"

mkdir -p "$root/query/promql/target/classes/io" "$root/query/logql/target/classes/io"
summary passed "$passing" promql >/dev/null
prints "a linted module is compiled again" "$root/query/logql/target/classes/io" find "$root/query" -name io
prints "Error Prone skips only the other modules" "|query/logql|" grep -oE '[|]query/(prom|log)ql[|]' "$root/calls"

# The tags that test_java passes to Maven. Takes the options of "heliograph test".
tags_of() (
  . "$repository/testing/runner/test.sh"
  . "$repository/testing/runner/stages.sh"
  read_test_options "$@"
  plan_tests
  results=$root
  rm -f "$root/calls"
  TESTS=$passing test_java 2>/dev/null
  grep -oE -e '-Dtest.tags=[^ ]*|-P fast' "$root/calls"
)
prints "the fast tier omits the tests tagged lint" "-P fast -Dtest.tags=!(slow|lint)" tags_of
prints "the linters include them" "-P fast" tags_of --lint

# Whether a run builds the programs of EmittersIT. Takes the tier and the selected classes.
builds_emitters() (
  . "$repository/testing/runner/stages.sh"
  tier=$1 integration_tests=$2
  if needs_emitters; then echo yes; else echo no; fi
)
prints "the emitters are built for their test" yes builds_emitters slow "AIT EmittersIT"
prints "the emitters are not built for other tests" no builds_emitters slow AIT
prints "the emitters are not built for the fast tier" no builds_emitters fast "AIT EmittersIT"

# The packages, classes and tests of testing/mutants.txt that no longer exist.
missing_mutant_subjects() (
  root=$repository
  . "$repository/testing/runner/mutants.sh"
  grep '^[a-z]' "$root/testing/mutants.txt" | while read -r _ subject testers; do
    [ -n "$(sources_named "$subject")" ] || echo "$subject"
    for tester in $testers; do
      [ "$tester" = only ] || [ -n "$(tests_named "$tester" || true)" ] || echo "$tester"
    done
  done
)

prints "the code and tests of testing/mutants.txt exist" "" missing_mutant_subjects

main=src/main/java/io/heliograph
for file in "base/$main/a/A" "base/$main/a/b/B" "base/$main/a/package-info" "base/$main/ab/C" "otlp/$main/d/D" \
  base/src/test/java/ATest base/src/test/java/AFuzzer base/src/test/java/BIT otlp/src/test/java/DTest; do
  mkdir -p "$root/${file%/*}"
  touch "$root/$file.java"
done
printf '%s\n' '# comment' 'one a.b otlp' 'one ab.C BIT' 'two d.D only ATest' >"$root/testing/mutants.txt"
cat >"$root/mvnw" <<'END'
#!/bin/sh
cd "$(dirname -- "$0")"
for module in . base otlp; do mkdir -p $module/target && echo lib.jar >$module/target/mutants-classpath.txt; done
END
# Stands in for PIT: records its arguments, and reports a mutant of B for each status in TESTS.
cat >"$root/java/bin/java" <<'END'
#!/bin/sh
printf '%s\n' "$@" >../../../../calls
mkdir ../report
line=11
for status in $TESTS; do
  line=$((line - 1))
  echo "<mutation detected='false' status='$status'><mutatedClass>io.heliograph.a.b.B\$C</mutatedClass>" \
    "<lineNumber>$line</lineNumber><description>removed call to java/util/List::clear</description></mutation>"
done >../report/mutations.xml
[ -z "$TESTS" ] || echo '</mutations>' >>../report/mutations.xml
END

# Prints the sorted values of one option of PIT. Takes that option, then those of "heliograph test".
pit_option() {
  option=$1
  shift
  summary '^$' KILLED "$@" || true
  grep -A 1 -x -- "$option" "$root/calls" | tail -n 1 | tr , '\n' | sed 's/^io.heliograph.//' | LC_ALL=C sort
}

prints "a package is mutated with its subpackages and nested classes" 'a.A a.A$* a.b.B a.b.B$*' \
  pit_option --targetClasses --mutants a
prints "an area is mutated with all its rows" 'a.b.B a.b.B$* ab.C ab.C$*' pit_option --targetClasses --mutants one
prints "only the unit tests of the module run against mutants" ATest pit_option --targetTests --mutants a.A
prints "a class gets the tests of its package's row" "ATest DTest" pit_option --targetTests --mutants a.b.B
prints "a row can add a test class" "ATest BIT DTest" pit_option --targetTests --mutants one
prints "a row can replace the tests of its module" ATest pit_option --targetTests --mutants two
prints "a package around that row keeps the tests of its module" "ATest DTest" pit_option --targetTests --mutants d
prints "mutants that were not killed are listed by line, and counted" \
  "base/$main/a/b/B.java:9: no_coverage: removed call to List::clear base/$main/a/b/B.java:10: survived: removed call to List::clear 3 of 5 mutants killed (60.0 %), 1 of them by a timeout" \
  summary . 'SURVIVED NO_COVERAGE KILLED KILLED TIMED_OUT NON_VIABLE' --mutants a
prints "an incomplete report of PIT fails" "status 1" summary . '' --mutants a
prints "an unknown package is rejected" "status 1" summary . KILLED --mutants e
prints "--sample without --mutants is rejected" "heliograph: --sample needs --mutants" plan_of --sample 10

# Takes the percentage and the seed.
sample_of() (
  . "$repository/testing/runner/mutants.sh"
  sample=$1 seed=$2
  seq 10 29 | sampled
)

prints "a sample is a share of the files" "14 17 18 21 22 23 25" sample_of 25 0
prints "another seed selects another sample" "10 18 29" sample_of 25 1f
