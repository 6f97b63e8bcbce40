# The part of soak that looks for new failures: Java tests with new seeds, an upgrade, and the fuzzers.

# Runs all Java tests $1 times in their long form, each time with a new seed. This includes the tests
# that need versitygw, Prometheus, promtool and the Collector.
soak_seeds() {
  [ "$1" -gt 0 ] || return 0
  say "building versitygw, Prometheus and promtool"
  "$root/testing/install-programs.sh" "$root/target/programs" ||
    fail "testing/install-programs.sh failed, see above; it needs Go (--seeds 0 skips this part)"
  PATH=$root/target/programs:$PATH
  round=1
  while [ "$round" -le "$1" ]; do
    seed=$(new_seed)
    say "Java tests with seed $seed: $round of $1"
    explore "seed-$seed" "-Dheliograph.test.seed=$seed" -Dheliograph.test.long=true verify
    round=$((round + 1))
  done
  soak_upgrade
}

# Builds the previous release from Git history, and upgrades a cluster of it under load.
soak_upgrade() {
  release=$(sed -n 's/^## \([^ ,]*\),.*/\1/p' "$root/CHANGELOG.md" | head -n 1)
  git -C "$root" cat-file -e "$release^{commit}" ||
    fail "this clone's history lacks release $release; run git fetch --unshallow"
  tree=$root/target/soak/release-$release
  say "rolling upgrade from $release"
  if [ ! -d "$tree" ]; then
    mkdir -p "$tree.new"
    git -C "$root" archive "$release" | tar -x -C "$tree.new"
    mv "$tree.new" "$tree"
  fi
  # Any command of the server makes the launcher build its jars.
  "$tree/heliograph" verify --help >/dev/null || fail "the build of release $release failed, see above"
  explore "upgrade-$release" -pl testing/system -am -Dit.test=RollingUpgradeIT \
    -Dfailsafe.failIfNoSpecifiedTests=false "-Dheliograph.test.upgradeFrom=$tree" \
    test-compile failsafe:integration-test failsafe:verify
}

# shellcheck disable=SC2030,SC2031 # JAZZER_FUZZ is set for one command
# Runs each fuzzer for $1 seconds. Jazzer saves a failing input among the test's resources, where
# every later test run replays it.
soak_fuzzers() {
  [ "$1" -gt 0 ] || return 0
  for source in $(cd "$root" && find . \( -name node_modules -o -name target \) -prune -o -name '*Fuzzer.java' -print); do
    module=${source%%/src/*}
    fuzzer=$(basename -- "$source" .java)
    # Jazzer fuzzes one method per JVM.
    for method in $(fuzz_methods "$root/$source"); do
      say "fuzzing $fuzzer#$method for $1 s"
      (
        export JAZZER_FUZZ=1
        explore "$fuzzer-$method" -pl "${module#./}" -am "-Dtest=$fuzzer#$method" \
          -Dsurefire.failIfNoSpecifiedTests=false "-Djazzer.max_duration=$1s" package
      ) || exit 1
    done
  done
}

fuzz_methods() {
  awk '/@FuzzTest/ { isNext = 1 } isNext && sub(/.*void /, "") { sub(/\(.*/, ""); print; isNext = 0 }' "$1"
}

# Runs Maven and keeps its output if it fails. Takes a name for the output, then Maven's arguments.
explore() {
  mkdir -p "$root/target/soak"
  log=target/soak/failed-$1.log
  shift
  "$root/mvnw" -q -f "$root/pom.xml" --batch-mode -Dheliograph.warmJavac "$@" >"$root/$log" 2>&1 ||
    fail "a test failed, see $log; to repeat it: ${JAZZER_FUZZ:+JAZZER_FUZZ=1 }./mvnw $*"
  rm "$root/$log"
}
