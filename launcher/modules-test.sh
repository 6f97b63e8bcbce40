# Tests the selection of modules for "heliograph test", on a copy of this repository's POMs. Prints
# a line "ok" or "not ok" for each test.
#
# usage: sh launcher/modules-test.sh
set -eu

parts=$(dirname -- "$(readlink -f -- "$0")")
repository=$(dirname -- "$parts")
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
# shellcheck source=launcher/modules.sh
. "$parts/modules.sh"

cp -R "$repository/pom.xml" "$repository/heliograph" "$parts" "$root/"
for module in $(java_modules); do
  mkdir -p "$root/$module"
  cp "$repository/$module/pom.xml" "$root/$module/"
done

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
  printf '%s\n' "$@" | owning_modules | with_dependents
}

prints "a module is named by its folder" query/promql modules_named query/promql/
prints "a module is named by its last folder" query/promql modules_named promql
prints "a module is named by its artifact" ingest-log/kafka modules_named kafka-log
prints "a folder names its modules" "ingest-log/core ingest-log/kafka" modules_named ingest-log
prints "an unknown name selects nothing" "" modules_named 'prom*'
prints "a change in a leaf selects only that leaf" clients/cli affected_by clients/cli/src/A.java
prints "a change selects dependents, but not the system tests" \
  "query/gateway alerting/runtime server/app" affected_by query/gateway/src/A.java
prints "changes of the UI and the launcher select them" "launcher ui" affected_by ui/a.ts heliograph
prints "a change of the docs selects nothing" "" affected_by docs/alerts.md
prints "a change of the root POM selects every Java module" "$(java_modules | xargs)" affected_by pom.xml

# with_dependents makes one pass, so pom.xml must list each module after its dependencies.
listed_too_early() {
  later=
  for module in $(java_modules | sed '1!G;h;$!d'); do
    ! depends_on "$module" "$later" || echo "$module"
    later="$later $(artifact_of "$module")"
  done
}
prints "pom.xml lists modules after their dependencies" "" listed_too_early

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

# Prints which stages "heliograph test" selects for the given options, without running them.
stages_of() (
  stamps=$root/stamps
  . "$parts/test.sh"
  require_java() { :; }
  forget_access() { :; }
  test_tools() { echo tools && exit; }
  test_selected() { echo "$selected" && exit; }
  test_everything() { echo everything && exit; }
  run_test "$@"
)

prints "the part tools runs its stages" tools stages_of --part tools
prints "the part system selects its module" testing/system stages_of --part system
prints "no option runs everything" everything stages_of
