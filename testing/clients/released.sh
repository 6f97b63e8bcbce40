#!/bin/sh
# Runs the clients of every release against a running server, built as the release had them, from its
# own proto/. Prints what test.sh prints, and fails when one is not ok. Leaves out a client whose
# sources equal the current ones, which test.sh runs, or those of a release that has already run.
#
# usage: testing/clients/released.sh OTLP_GRPC_ENDPOINT OTLP_HTTP_ENDPOINT QUERY_ENDPOINT
#     the endpoints are URLs such as http://127.0.0.1:4317
#     or: testing/clients/released.sh --build, which only builds the Java clients for a later run
set -eu

[ $# -eq 3 ] || [ "$*" = --build ] || {
  sed -n '6,8s/^# //p' "$0" >&2
  exit 2
}
root=$(readlink -f -- "$(dirname -- "$0")/../..")
failed=
tested_releases=
# Maven runs for seconds: the second compiler would cost more than it gains. Nobody debugs these programs.
export MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1" GOFLAGS="${GOFLAGS:-} -ldflags=-w"

# The directory of a release's test.sh. Up to f3fa060, it was beside the clients.
tests_of() {
  if git -C "$root" cat-file -e "$1:testing/clients" 2>/dev/null; then echo testing/clients; else echo clients; fi
}

# Extracts a release's clients and their build inputs from Git history, once.
unpack() {
  rm -rf "$2.new"
  mkdir -p "$2.new"
  # The clients' tests also run the commands that the UI shows, in releases that have them.
  shown=$(git -C "$root" ls-tree -d --name-only "$1" ui/src/home/commands)
  git -C "$root" archive "$1" -- .mvn mvnw proto clients "$tests" ${shown:+"$shown"} ':(glob)**/pom.xml' |
    tar -x -C "$2.new"
  # Its sources have passed their checks, which take longer than all the rest.
  git -C "$root" show "$1:pom.xml" | sed '/-Xplugin:ErrorProne/d' >"$2.new/pom.xml"
  mv "$2.new" "$2"
}

# A release's test.sh skips Maven if it finds the jar and the class path.
build_java_client() {
  "$1/mvnw" -q -f "$1/pom.xml" -pl clients/java -Dmaven.test.skip=true package \
    dependency:build-classpath -Dmdep.outputFile=target/classpath.txt -DincludeScope=runtime
}

# Whether each line of a list of libraries is also in another list.
is_within() {
  [ -e "$2" ] && ! grep -qvxFf "$2" "$1"
}

# Reuses the libraries installed for the current clients, if they include all that the release needs.
lend_libraries() {
  python=$root/target/clients/python
  wanted=$1/clients/python/requirements.txt
  if [ ! -e "$1/target/clients/python" ] && is_within "$wanted" "$python/requirements.txt"; then
    mkdir -p "$1/target/clients"
    cp -R "$python" "$1/target/clients/python"
    cp "$wanted" "$1/target/clients/python/requirements.txt"
  fi
  modules=clients/javascript/node_modules
  if [ ! -e "$1/$modules" ] && [ -e "$root/$modules/.package-lock.json" ] &&
    is_within "$1/clients/javascript/package-lock.json" "$root/clients/javascript/package-lock.json"; then
    cp -Rp "$root/$modules" "$1/$modules"
  fi
}

# Whether a client has the same sources in two commits, or in one commit and the working tree.
has_same_sources() {
  commands=ui/src/home/commands
  case $1 in
    java) inputs="proto/heliograph pom.xml" ;;
    python | go) inputs="proto/heliograph clients/generate.sh $commands/$1.sh" ;;
    javascript) inputs=$commands/node.sh ;;
    collector) inputs=$commands/collector.yaml ;;
    curl) inputs=$commands/curl.sh ;;
    *) inputs=. ;;
  esac
  # shellcheck disable=SC2086 # no path has a blank
  git -C "$root" diff --quiet "$2" ${3:+"$3"} -- "clients/$1" "$tests/$1" "$tests/test.sh" "$tests/copied.sh" \
    "$tests/shown.sh" $inputs
}

# Sets selected to the clients of a release that no other tested version has.
select_clients() {
  all=$(git -C "$root" show "$1:$tests/test.sh" | sed -n 's/^for client in \(.*\); do$/\1/p')
  [ -n "$all" ] || {
    echo "not ok $1: $tests/test.sh has no line 'for client in ...; do'; adapt testing/clients/released.sh"
    failed=yes
  }
  selected=
  for client in $all; do
    for other in '' $tested_releases; do
      if has_same_sources "$client" "$1" "$other"; then
        echo "$1: the client $client is the same as in ${other:-the current sources}" >&2
        continue 2
      fi
    done
    selected="$selected $client"
  done
}

for directory in "$root"/clients/query-client/src/test/resources/released/*/; do
  release=$(basename -- "$directory")
  if ! git -C "$root" cat-file -e "$release^{commit}" 2>/dev/null; then
    echo "skipped: clients of $release: this clone's history does not have it"
    continue
  fi
  tests=$(tests_of "$release")
  select_clients "$release"
  tested_releases="$tested_releases $release"
  [ -n "$selected" ] || continue
  tree=$root/target/released/$release
  [ -d "$tree" ] || unpack "$release" "$tree"
  if [ "$1" = --build ]; then
    case "$selected " in
      *" java "*) build_java_client "$tree" || failed=yes ;;
    esac
    continue
  fi
  lend_libraries "$tree"
  results=$tree/results.txt
  sed "s/^for client in .*; do\$/for client in$selected; do/" "$tree/$tests/test.sh" >"$tree/$tests/selected.sh"
  if ! sh "$tree/$tests/selected.sh" "$@" >"$results"; then
    failed=yes
    grep -q '^not ok ' "$results" || echo "not ok clients: exited early" >>"$results"
  fi
  sed "s/^\(ok\|not ok\|skipped:\) /&$release: /" "$results"
done
[ -z "$failed" ]
