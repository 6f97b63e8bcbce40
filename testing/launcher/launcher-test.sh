# Tests of the launcher on stubs of everything that it starts; prints "ok" or "not ok" a test, then
# "done". Leaves nothing behind.
set -eu

repository=$(readlink -f -- "$(dirname -- "$0")/../..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unset JAVA_HOME HELIOGRAPH_JAVA_HOME HELIOGRAPH_JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS || true

# A Java of a version, whose java prints its arguments, one a line.
stub_java() {
  mkdir -p "$1/bin"
  printf 'JAVA_VERSION="%s"\n' "$2" >"$1/release"
  printf '#!/bin/sh\nprintf "%%s\\n" "$@"\n' >"$1/bin/java"
  cp "$1/bin/java" "$1/bin/javac"
  chmod +x "$1/bin/java" "$1/bin/javac"
}

# A clone whose build leaves jars and class paths and counts how often it ran.
stub_clone() {
  rm -rf "$work/clone"
  mkdir -p "$work/clone/proto/heliograph" "$work/clone/otlp"
  cp -R "$repository/heliograph" "$repository/launcher" "$work/clone/"
  echo '  <version>1</version>' >"$work/clone/pom.xml"
  for module in server/app clients/demo clients/cli evaluation testing/kafka-brokers; do
    mkdir -p "$work/clone/$module/src/main" "$work/clone/$module/target/unchecked"
    touch "$work/clone/$module/pom.xml" "$work/clone/$module/src/main/A.java"
  done
  cp -R "$repository/testing/runner" "$work/clone/testing/"
  cat >"$work/clone/mvnw" <<'END'
#!/bin/sh
here=$(dirname -- "$0")
echo "$JAVA_HOME" >>"$here/builds"
echo "$*" | tee -a "$here/all-builds" >"$here/last-build"
touch "$here/lib.jar"
for module in server/app clients/demo clients/cli evaluation testing/kafka-brokers; do
  touch "$here/$module/target/unchecked/heliograph-$(basename "$module" | sed s/app/server/)-1.jar"
  echo "$here/lib.jar" >"$here/$module/target/classpath.txt"
done
echo "[INFO] Building heliograph-cli 1 [2/3]"
END
  chmod +x "$work/clone/mvnw"
}

heliograph() {
  JAVA_HOME="$work/jdk 25" "$work/clone/heliograph" "$@" 2>"$work/stderr"
}

builds() {
  wc -l <"$work/clone/builds" | tr -d ' '
}

# Runs a test and reports the result. Arguments: the name, then a command that succeeds on a pass.
test_that() {
  name=$1
  shift
  if "$@"; then echo "ok launcher: $name"; else echo "not ok launcher: $name"; fi
}

stub_java "$work/jdk 25" 25.0.1
stub_java "$work/jdk-17" 17.0.15
stub_clone

help_lists_the_commands() {
  heliograph help >"$work/out"
  for word in demo run cluster servers test doctor package bench trace logs metrics services rules verify repair restore mcp tokens whoami \
    apply export import retention usage; do
    grep -qw "$word" "$work/out" || return 1
  done
  [ "$(wc -l <"$work/out")" -le 24 ] && ! grep -q '.\{81\}' "$work/out"
}
test_that "help lists the commands on one screen" help_lists_the_commands

# Prints the scripts that a page runs by their path: at the start of a code block's line, or with arguments in a code span.
documented_scripts() {
  find "$repository" \( -name node_modules -o -name target -o -name .git \) -prune -o -name '*.md' -exec cat {} + |
    grep -oE '(^    |`)[a-z.][a-z/.-]*/[a-z_-]+\.(sh|py) |^    [a-z.][a-z/.-]*/[a-z_-]+\.(sh|py)$' | tr -d '` ' | sort -u
}

documented_scripts_are_executable() {
  documented_scripts >"$work/scripts"
  grep -qx clients/generate.sh "$work/scripts" || return 1
  while IFS= read -r script; do
    [ -x "$repository/$script" ] || {
      echo "# not executable: $script"
      return 1
    }
  done <"$work/scripts"
}
test_that "the scripts that the docs run are executable" documented_scripts_are_executable

generating_a_client_keeps_other_files() {
  mkdir -p "$work/notebooks" && echo kept >"$work/notebooks/orders.ipynb"
  PROTO_IS_BUILT=yes PYTHON=true "$repository/clients/generate.sh" python "$work/notebooks" 2>/dev/null &&
    grep -qx kept "$work/notebooks/orders.ipynb"
}
test_that "generating a client keeps the other files in its directory" generating_a_client_keeps_other_files

guards_stop_the_demo_and_the_cluster() {
  for command in demo cluster; do
    for guard in HELIOGRAPH_AUTH_ENABLED HELIOGRAPH_TLS_CERTIFICATE_FILE; do
      ! (cd "$work" && export "$guard=true" && heliograph "$command") >/dev/null || return 1
      grep -q "$command: $guard is set" "$work/stderr" || return 1
    done
  done
}
test_that "demo and cluster say that they have no TLS and no tokens" guards_stop_the_demo_and_the_cluster

own_servers_are_not_guarded() (
  # shellcheck source=launcher/server.sh
  . "$repository/launcher/server.sh"
  export HELIOGRAPH_AUTH_ENABLED=true HELIOGRAPH_TLS_KEY_FILE=k HELIOGRAPH_TOKEN=t HELIOGRAPH_CA_FILE=c HELIOGRAPH_URL=u
  forget_access
  [ "$(env | grep -E '^HELIOGRAPH_(AUTH|TLS|TOKEN|CA|URL)')" = HELIOGRAPH_URL=u ]
)
test_that "the servers of training and tests do not get the user's TLS and tokens" own_servers_are_not_guarded

doctor_finds_a_missing_certificate() {
  ! HELIOGRAPH_TLS_CERTIFICATE_FILE=$work/none.pem heliograph doctor --data-dir "$work" >"$work/out" &&
    grep -q '^fail  tls .*none.pem cannot be read' "$work/out"
}
test_that "doctor finds that a certificate's file is missing" doctor_finds_a_missing_certificate

unknown_command_fails() {
  ! heliograph frobnicate >/dev/null && grep -q 'unknown command: frobnicate' "$work/stderr"
}
test_that "an unknown command fails with one line" unknown_command_fails

run_passes_arguments_on() {
  heliograph run --data-dir "/a b" --query-address 127.0.0.1:1 >"$work/out"
  [ "$(tail -n 5 "$work/out" | tr '\n' '|')" = \
    "io.heliograph.server.Heliograph|--data-dir|/a b|--query-address|127.0.0.1:1|" ]
}
test_that "run passes its arguments on as they are" run_passes_arguments_on

run_survives_a_hangup() (
  stub_java "$work/jdk hangup" 25.0.1
  printf '#!/bin/sh\nkill -s HUP $$\necho survived\n' >"$work/jdk hangup/bin/java"
  HELIOGRAPH_JAVA_HOME="$work/jdk hangup" heliograph run | grep -qx survived
)
test_that "run ignores SIGHUP until the server handles it" run_survives_a_hangup

client_commands_keep_their_name() {
  heliograph logs 'severity>=WARN "late"' >"$work/out"
  [ "$(tail -n 3 "$work/out" | tr '\n' '|')" = \
    'io.heliograph.cli.HeliographCli|logs|severity>=WARN "late"|' ]
}
test_that "logs starts the client with its own name first" client_commands_keep_their_name

# Prints the LC_ALL of a JVM that starts with this LANG.
locale_of_java() (
  unset LC_ALL LC_CTYPE
  LANG=$1 HELIOGRAPH_JAVA_HOME="$work/jdk locale" heliograph logs
)

arguments_are_decoded_as_utf8() {
  # Without this locale, the client rejects the arguments that it cannot decode.
  [ -d /usr/lib/locale/C.utf8 ] || return 0
  stub_java "$work/jdk locale" 25.0.1
  # shellcheck disable=SC2016 # the stub expands it
  printf '#!/bin/sh\necho "${LC_ALL:-none}"\n' >"$work/jdk locale/bin/java"
  [ "$(locale_of_java '')" = C.UTF-8 ] && [ "$(locale_of_java xx_XX.UTF-8)" = C.UTF-8 ] &&
    [ "$(locale_of_java de_DE.ISO-8859-1)" = none ]
}
test_that "arguments are decoded as UTF-8 without a locale" arguments_are_decoded_as_utf8

every_command_of_the_client_is_known() {
  sed -n 's/^    name = "\([a-z-]*\)",$/\1/p; s/^@Command(name = "\([a-z-]*\)".*/\1/p' \
    "$repository"/clients/cli/src/main/java/io/heliograph/cli/*.java \
    "$repository"/clients/cli/src/main/java/io/heliograph/cli/*/*Command.java |
    grep -vx -e heliograph -e check -e test -e get -e put -e delete -e versions -e create -e revoke \
      -e add -e remove -e keep -e release -e preview -e status -e set -e assign \
      -e accept-loss -e spans -e points -e profiles >"$work/commands"
  [ "$(wc -l <"$work/commands")" -ge 16 ] || return 1
  while IFS= read -r command; do
    heliograph "$command" | grep -qx "$command" || return 1
  done <"$work/commands"
}
test_that "every command of the client is known" every_command_of_the_client_is_known

output_to_a_file_has_no_terminal() {
  heliograph services >"$work/out"
  ! grep -q heliograph.columns "$work/out" && grep -q stdout.encoding=UTF-8 "$work/out"
}
test_that "a result that goes to a file is not fitted to a terminal" output_to_a_file_has_no_terminal

bench_is_told_how_the_server_starts() {
  heliograph bench interfaces --quick >"$work/out"
  [ "$(tail -n 3 "$work/out" | tr '\n' '|')" = "io.heliograph.evaluation.Evaluation|interfaces|--quick|" ] &&
    command_file=$(sed -n 's/^-Dheliograph.bench.server-command=//p' "$work/out") &&
    [ "$(head -n 1 "$command_file")" = "$work/jdk 25/bin/java" ] &&
    [ "$(tail -n 1 "$command_file")" = io.heliograph.server.Heliograph ] &&
    command_file=$(sed -n 's/^-Dheliograph.bench.cli-command=//p' "$work/out") &&
    [ "$(tail -n 1 "$command_file")" = io.heliograph.cli.HeliographCli ]
}
test_that "bench receives the command lines of the server and the CLI" bench_is_told_how_the_server_starts

java_options_come_last() {
  HELIOGRAPH_JAVA_OPTS="-Xmx2g -Xint" heliograph run >"$work/out"
  [ "$(grep -c -e '^-Xint$' "$work/out")" = 1 ] &&
    [ "$(grep -e '^-Xmx' "$work/out" | tail -n 1)" = -Xmx2g ]
}
test_that "HELIOGRAPH_JAVA_OPTS wins over the defaults" java_options_come_last

extra_jars_come_last() (
  export HELIOGRAPH_EXTRA_JARS="$work/extra jars"
  mkdir "$HELIOGRAPH_EXTRA_JARS"
  ! heliograph run >"$work/out" && grep -q 'HELIOGRAPH_EXTRA_JARS: cannot use' "$work/stderr" &&
    touch "$HELIOGRAPH_EXTRA_JARS/a.jar" "$HELIOGRAPH_EXTRA_JARS/b.jar" &&
    heliograph run | grep -qx ".*/lib.jar:$HELIOGRAPH_EXTRA_JARS/a.jar:$HELIOGRAPH_EXTRA_JARS/b.jar" &&
    heliograph services >"$work/out" && ! grep -q 'extra jars' "$work/out" &&
    training=yes heliograph run >"$work/out" && ! grep -q 'extra jars' "$work/out"
)
test_that "HELIOGRAPH_EXTRA_JARS ends the server's class path, except in training" extra_jars_come_last

heap_follows_the_memory() {
  heliograph run >"$work/out"
  grep -qx -e -XX:MaxRAMPercentage=50 "$work/out" && ! grep -q -e '^-Xmx' "$work/out" &&
    [ "$(grep -c -e '^-XX:+Use.*GC$' "$work/out")" = 1 ]
}
test_that "the server's heap follows the memory, with one collector" heap_follows_the_memory

own_collector_is_the_only_one() {
  HELIOGRAPH_JAVA_OPTS="-Xmx2g -XX:+UseZGC" heliograph run >"$work/out"
  [ "$(grep -e '^-XX:+Use.*GC$' "$work/out")" = -XX:+UseZGC ]
}
test_that "a collector in HELIOGRAPH_JAVA_OPTS replaces the launcher's" own_collector_is_the_only_one

# Loads machine.sh on a machine with the CPUs $1 and $2 GiB, in the cgroup $3; then pairs of a file
# below /sys/fs/cgroup and its content.
use_machine() {
  # shellcheck source=launcher/machine.sh
  . "$repository/launcher/machine.sh"
  # shellcheck source=launcher/jdk.sh
  . "$repository/launcher/jdk.sh"
  java_home="$work/jdk 25"
  system=$work/system
  rm -rf "$system"
  mkdir -p "$system/proc/self"
  printf 'Name:\tsh\nCpus_allowed_list:\t%s\n' "$1" >"$system/proc/self/status"
  echo "MemTotal:  $(($2 * 1048576)) kB" >"$system/proc/meminfo"
  echo "$3" >"$system/proc/self/cgroup"
  shift 3
  while [ $# -gt 0 ]; do
    mkdir -p "$(dirname "$system/sys/fs/cgroup/$1")"
    echo "$2" >"$system/sys/fs/cgroup/$1"
    shift 2
  done
}

collector_on() (
  use_machine "$@"
  collector_options | sed -n 's/^-XX:+Use\([A-Za-z0-9]*\)GC.*/\1/p'
)

collector_follows_the_machine() {
  [ "$(collector_on 0-1 64 0::/)" = G1 ] &&
    [ "$(collector_on 0-15 4 0::/)" = Serial ] &&
    [ "$(collector_on 0-15 64 0::/ memory.max max)" = G1 ] &&
    [ "$(collector_on 0-15 64 0::/a.slice/b.service a.slice/memory.max 2147483648)" = Serial ] &&
    [ "$(collector_on 0-15 64 4:memory:/docker/1 memory/memory.limit_in_bytes 2147483648)" = Serial ]
}
test_that "the collector follows the memory of the machine or its cgroup" collector_follows_the_machine

collector_follows_the_heap() {
  for small in -Xmx2g -Xmx2048M -Xmx2097152k -XX:MaxHeapSize=2147483648 '-Xmx6g -Xmx1g' \
    -XX:MaxRAMPercentage=2.5 '-Xmx1g -XX:MaxRAMPercentage=75'; do
    [ "$(HELIOGRAPH_JAVA_OPTS=$small collector_on 0-1 64 0::/)" = Serial ] || return 1
  done
  for large in -Xmx3G -Xmx2049m -Xmx1t -XX:MaxRAMPercentage=75; do
    [ "$(HELIOGRAPH_JAVA_OPTS=$large collector_on 0-1 4 0::/)" = G1 ] || return 1
  done
}
test_that "the collector follows a heap size that the user has set" collector_follows_the_heap

cpus_on() (
  use_machine "$@"
  read_machine
  echo "$cpus"
)

cpus_follow_the_cgroup() {
  [ "$(cpus_on 0,2,4-5 16 0::/)" = 4 ] &&
    [ "$(cpus_on 0-15 64 0::/ cpu.max 'max 100000')" = 16 ] &&
    [ "$(cpus_on 0-15 64 0::/ cpu.max '200000 100000')" = 2 ] &&
    [ "$(cpus_on 0-15 64 3:cpu,cpuacct:/ cpu/cpu.cfs_quota_us -1 cpu/cpu.cfs_period_us 100000)" = 16 ] &&
    [ "$(cpus_on 0-15 64 3:cpu,cpuacct:/ cpu/cpu.cfs_quota_us 50000 cpu/cpu.cfs_period_us 100000)" = 1 ]
}
test_that "the CPUs are those of the machine or its cgroup" cpus_follow_the_cgroup

compact_headers_need_a_fixed_jdk() {
  stub_java "$work/jdk 27" 27
  for command in run export; do
    [ "$(heliograph $command | grep CompactObjectHeaders)" = -XX:-UseCompactObjectHeaders ] &&
      (HELIOGRAPH_JAVA_HOME="$work/jdk 27" heliograph $command) | grep -qx -e -XX:+UseCompactObjectHeaders ||
      return 1
  done
}
test_that "compact object headers are off on a JDK that miscompiles them" compact_headers_need_a_fixed_jdk

# Prints the options about G1's marking threshold that a server with a large heap gets on a Java version.
marking_options_on() (
  stub_java "$work/jdk $1" "$1"
  HELIOGRAPH_JAVA_HOME="$work/jdk $1" HELIOGRAPH_JAVA_OPTS=-Xmx8g heliograph run | grep -e IHOP -e Occupancy | xargs
)

marking_threshold_has_the_name_of_the_jdk() {
  for jdk in 25.0.1 26; do
    [ "$(marking_options_on $jdk)" = "-XX:-G1UseAdaptiveIHOP -XX:InitiatingHeapOccupancyPercent=70" ] || return 1
  done
  for jdk in 27 28.0.2 29-ea; do
    [ "$(marking_options_on $jdk)" = "-XX:-G1UseAdaptiveIHOP -XX:G1IHOP=70" ] || return 1
  done
}
test_that "G1 starts marking at 70%, with the option's name in each JDK" marking_threshold_has_the_name_of_the_jdk

# Prints the initial heap options for a list of CPUs, GiB of memory and the user's JVM options.
initial_heap_on() (
  use_machine "$1" "$2" 0::/
  HELIOGRAPH_JAVA_OPTS=$3 JDK_JAVA_OPTIONS='' JAVA_TOOL_OPTIONS='' initial_heap_options
)

young_generation_is_enlarged_where_safe() {
  [ "$(initial_heap_on 0-1 4 '')" = "-Xms96m -XX:NewSize=64m" ] &&
    [ "$(use_machine 0-1 2 0::/ && HELIOGRAPH_JAVA_OPTS='' JDK_JAVA_OPTIONS='' JAVA_TOOL_OPTIONS='' collector_options | tail -n 1)" = -XX:MaxNewSize=170m ] &&
    [ "$(initial_heap_on 0-1 8 '')" = -Xms64m ] &&
    [ "$(initial_heap_on 0-1 1 '')" = -Xms64m ] &&
    [ "$(initial_heap_on 0-1 8 -Xmx80m)" = -Xms64m ]
}
test_that "the serial collector's young generation starts larger, unless memory is small or the user sizes the heap" young_generation_is_enlarged_where_safe

# Prints the number of malloc arenas and the compiler's thread option for a machine.
native_limits_on() (
  use_machine "$@"
  echo "$(MALLOC_ARENA_MAX='' malloc_arenas) $(compiler_thread_options)"
)

native_memory_follows_the_memory() {
  [ "$(native_limits_on 0-63 256 0::/ memory.max 2147483648)" = "16 -XX:CICompilerCount=4" ] &&
    [ "$(native_limits_on 0-63 256 0::/)" = "512 " ] &&
    [ "$(native_limits_on 0-1 2 0::/)" = "16 " ]
}
test_that "a small container on a large node gets few malloc arenas and compiler threads" native_memory_follows_the_memory

# Prints the page options for the kernel's setting $1; without one, the kernel has no huge pages.
pages_with() (
  use_machine 0-1 8 0::/
  mkdir -p "$system/sys/kernel/mm/transparent_hugepage"
  [ -z "$1" ] || echo "$1" >"$system/sys/kernel/mm/transparent_hugepage/enabled"
  page_options
)

huge_pages_are_requested_where_offered() {
  [ "$(pages_with 'always [madvise] never')" = -XX:+UseTransparentHugePages ] &&
    [ -z "$(pages_with 'always madvise [never]')" ] && [ -z "$(pages_with '')" ]
}
test_that "the server requests huge pages only if the kernel offers them on request" huge_pages_are_requested_where_offered

old_java_is_passed_over() {
  HELIOGRAPH_JAVA_HOME="$work/jdk-17" heliograph run >/dev/null
  [ "$(tail -n 1 "$work/clone/builds")" = "$work/jdk 25" ]
}
test_that "a Java that is too old is skipped" old_java_is_passed_over

unchanged_tree_is_not_built_again() {
  heliograph run >/dev/null
  before=$(builds)
  heliograph run >/dev/null
  [ "$(builds)" = "$before" ]
}
test_that "an unchanged tree is not built again" unchanged_tree_is_not_built_again

changed_tree_is_built_again() {
  before=$(builds)
  touch -t 203001010000 "$work/clone/server/app/src/main/A.java"
  heliograph run >/dev/null
  touch "$work/clone/server/app/src/main/A.java"
  [ "$(builds)" = $((before + 1)) ]
}
test_that "a changed source is built" changed_tree_is_built_again

removed_source_is_built_again() {
  touch "$work/clone/clients/cli/src/main/B.java"
  heliograph run >/dev/null
  before=$(builds)
  rm "$work/clone/clients/cli/src/main/B.java"
  heliograph run >/dev/null
  [ "$(builds)" = $((before + 1)) ]
}
test_that "a removed source is built" removed_source_is_built_again

# Builds the UI of the stub clone and succeeds if npm got the commands $1, such as "ci run".
# shellcheck disable=SC2030,SC2034,SC2317 # read and called by build.sh
ui_build_runs() (
  root=$work/clone packaged=''
  : >"$work/npm calls"
  . "$repository/launcher/say.sh"
  . "$repository/launcher/build.sh"
  npm() {
    printf ' %s' "$3" >>"$work/npm calls"
    [ "$3" != ci ] || cp "$2/package-lock.json" "$2/node_modules/.package-lock.json"
    [ "$3" != run ] || touch "$2/dist/index.html" "$2/src/api/generated/a_pb.ts"
  }
  build_ui 2>/dev/null
  [ "$(cat "$work/npm calls")" = "${1:+ $1}" ]
)

ui_is_built_when_its_inputs_change() (
  cd "$work/clone"
  trap 'rm -r ui' EXIT
  mkdir -p ui/node_modules ui/dist ui/src/api/generated
  touch ui/package.json
  echo '{"packages": {"node_modules/a": {"version": "1"}}}' >ui/package-lock.json
  ui_build_runs "ci run" && ui_build_runs "" &&
    touch proto/heliograph/a.proto && ui_build_runs run &&
    touch otlp/Convention.java && ui_build_runs run &&
    echo '<opentelemetry-proto.version>2' >>pom.xml && ui_build_runs run && ui_build_runs "" &&
    touch -t 203001010000 ui/package-lock.json && ui_build_runs run &&
    echo '{"packages": {"node_modules/a": {"version": "2"}}}' >ui/package-lock.json &&
    rm ui/dist/index.html && ui_build_runs "ci run"
)
test_that "the UI is built when its inputs change, and installed when a version does" ui_is_built_when_its_inputs_change

concurrent_commands_build_once() {
  before=$(builds)
  touch "$work/clone/clients/cli/src/main/D.java"
  heliograph services >/dev/null &
  first=$!
  heliograph services >/dev/null && wait "$first" && [ "$(builds)" = $((before + 1)) ]
}
test_that "concurrent commands build once" concurrent_commands_build_once

lock_of_a_dead_process_is_ignored() {
  before=$(builds)
  ln -s "$(sh -c 'echo $$')" "$work/clone/target/launcher/java.lock"
  touch "$work/clone/clients/cli/src/main/E.java"
  heliograph services >/dev/null && [ "$(builds)" = $((before + 1)) ] &&
    [ ! -L "$work/clone/target/launcher/java.lock" ]
}
test_that "the build lock of a dead process is ignored" lock_of_a_dead_process_is_ignored

build_tells_how_far_it_is() {
  touch -t 203001010000 "$work/clone/server/app/src/main/A.java"
  heliograph services >/dev/null
  touch "$work/clone/server/app/src/main/A.java"
  grep -qx 'heliograph: module 2 of 3: cli' "$work/stderr" && ! grep -q INFO "$work/stderr"
}
test_that "a build reports its progress" build_tells_how_far_it_is

failed_build_is_tried_again() {
  printf '#!/bin/sh\nexit 1\n' >"$work/clone/mvnw"
  touch "$work/clone/clients/cli/src/main/C.java"
  ! heliograph run >/dev/null && ! heliograph run >/dev/null &&
    grep -q 'the Java build failed' "$work/stderr"
}
test_that "a failed build fails, and is tried again" failed_build_is_tried_again

distribution_needs_no_build() {
  mkdir -p "$work/dist/bin" "$work/dist/lib"
  cp -R "$repository/heliograph" "$repository/launcher" "$work/dist/bin/"
  printf 'cli.jar\nclient.jar\n' >"$work/dist/lib/cli.classpath"
  JAVA_HOME="$work/jdk 25" "$work/dist/bin/heliograph" services >"$work/out"
  grep -qxF "$work/dist/lib/cli.jar:$work/dist/lib/client.jar" "$work/out" && ! JAVA_HOME="$work/jdk 25" \
    "$work/dist/bin/heliograph" test >/dev/null 2>&1
}
test_that "a distribution runs from its jars" distribution_needs_no_build

# A build whose crash tests succeed, as often as there are lines in $work/slices-left.
stub_crash_tests() {
  yes | head -n "$1" >"$work/slices-left"
  cat >"$work/clone/mvnw" <<'END'
#!/bin/sh
here=$(dirname -- "$0")
[ -s "$here/../slices-left" ] || exit 1
sed -i 1d "$here/../slices-left"
for argument in "$@"; do
  case $argument in
    -Dheliograph.test.storageKills=*) what='storage kills' ;;
    -Dheliograph.test.kills=*) what=kills ;;
    -Dheliograph.test.storagePowerLosses=*) what='power losses' ;;
    -Dit.test=SimulationIT) what=simulations ;;
    -Dit.test=ClusterSimulationIT) what='cluster simulations' ;;
    -Dheliograph.test.simulations=*) ;;
    -Dheliograph.test.seed=*) seed=${argument#*=} && continue ;;
    -Dheliograph.test.tally=*) tally=${argument#*=} && continue ;;
    *) continue ;;
  esac
  count=${argument#*=}
done
printf '%s\t%s\t%s\t%s\n' "$what" "$count" "$((count * 10))" "$seed" >>"$tally"
[ "$what" != 'storage kills' ] || printf 'in page cut\t%s\n' "$((count / 2))" >>"$tally"
END
}

soak_adds_slices_up() {
  stub_crash_tests 10
  result=$work/clone/bench/results/soak.md
  heliograph soak --seeds 0 --zone-rounds 0 --restart --storage-kills 600 --kills 25 --power-losses 11000 --simulations 60 &&
    grep -qF 'passed 60 seeds' "$result" && grep -qx '60 on shards.' "$result" &&
    grep -qF '| storage kills | 600 | 6000 | 0 | 0 |' "$result" &&
    grep -qF '| page cut | 300 |' "$result" &&
    grep -qF '| kills | 25 | 250 | 0 | 0 |' "$result" &&
    grep -qF '| power losses | 11000 | 110000 | 0 | 0 |' "$result" &&
    [ ! -s "$work/slices-left" ]
}
test_that "soak runs slices until there are enough, and writes the result" soak_adds_slices_up

soak_goes_on() {
  stub_crash_tests 1
  ! heliograph soak --seeds 0 --zone-rounds 0 --restart --simulations 0 --storage-kills 0 --kills 0 --power-losses 13000 || return 1
  grep -q 'failed.*target/soak/failed-[0-9a-f]\{16\}.log' "$work/stderr" &&
    grep -q 'mvnw .*-Dheliograph.test.seed=[0-9a-f]\{16\} ' "$work/stderr" || return 1
  stub_crash_tests 1
  heliograph soak --seeds 0 --zone-rounds 0 --simulations 0 --storage-kills 0 --kills 0 --power-losses 13000 && grep -q '10000 of 13000' "$work/stderr" &&
    [ ! -s "$work/slices-left" ]
}
test_that "soak reports the seed of a failed slice, and resumes after it" soak_goes_on

# Gives the clone a history with the release v1, whose launcher does nothing.
stub_release() (
  mkdir "$work/release" && cd "$work/release" || exit
  printf '#!/bin/sh\n' >heliograph
  chmod +x heliograph
  git init -q && git add heliograph
  git -c user.name=test -c user.email=test@example.com commit -q -m release
  git tag v1
  mv .git "$work/clone/"
  echo '## v1, January 2027' >"$work/clone/CHANGELOG.md"
)

soak_explores() {
  stub_clone
  stub_release
  mkdir -p "$work/clone/proto/src/test"
  printf '%s\n' '  @FuzzTest' '  void reads(byte[] bytes) {' >"$work/clone/proto/src/test/AFuzzer.java"
  mkdir -p "$work/clone/target/released"
  cp -R "$work/clone/proto" "$work/clone/target/released/"
  printf '#!/bin/sh\nmkdir "$@"\n' >"$work/clone/testing/install-programs.sh"
  chmod +x "$work/clone/testing/install-programs.sh"
  set -- soak --simulations 0 --storage-kills 0 --kills 0 --power-losses 0 --zone-rounds 0
  heliograph "$@" --seeds 2 --fuzz-seconds 0 && [ "$(builds)" = 3 ] &&
    [ "$(grep -c -e '-Dheliograph.test.seed=[0-9a-f]\{16\} -Dheliograph.test.long=true ' "$work/clone/all-builds")" = 2 ] &&
    grep -q -e '-Dit.test=RollingUpgradeIT .*upgradeFrom=.*/release-v1 ' "$work/clone/last-build" &&
    [ -d "$work/clone/target/programs" ] &&
    heliograph "$@" --seeds 0 --fuzz-seconds 7 && [ "$(builds)" = 4 ] &&
    grep -q -e '-pl proto -am -Dtest=AFuzzer#reads .*max_duration=7s' "$work/clone/last-build"
}
test_that "soak runs the long tests with new seeds, an upgrade from the last release, and each fuzzer" soak_explores

soak_wants_numbers() {
  ! heliograph soak --kills many && grep -q "kills: 'many' (expected: a number)" "$work/stderr"
}
test_that "soak rejects a non-numeric count" soak_wants_numbers

# Commands that are found first: id says $1, ip notes its calls and ends with $2 when it is to run Java.
stub_namespaces() {
  mkdir -p "$work/path"
  : >"$work/ip-calls"
  printf '#!/bin/sh\necho %s\n' "$1" >"$work/path/id"
  printf '#!/bin/sh\necho "$*" >>"%s"\n[ "$2" != exec ] || exit %s\n' "$work/ip-calls" "$2" >"$work/path/ip"
  chmod +x "$work/path/id" "$work/path/ip"
  stub_clone
  mkdir -p "$work/clone/testing/system/target"
  echo lib.jar >"$work/clone/testing/system/target/test-classpath.txt"
}

soak_zones_only() (
  PATH=$work/path:$PATH
  heliograph soak --zones-only "$@" >"$work/out"
)

zones_are_skipped() {
  stub_namespaces 1000 0
  soak_zones_only && grep -qx 'skipped: zones: network namespaces need root' "$work/out" &&
    [ ! -s "$work/ip-calls" ] && [ ! -e "$work/clone/builds" ] || return 1
  stub_namespaces 0 0
  printf '#!/bin/sh\necho not permitted >&2\nexit 1\n' >"$work/path/ip"
  soak_zones_only && grep -qx 'skipped: zones: ip netns: not permitted' "$work/out"
}
test_that "soak says why it skips the zones" zones_are_skipped

namespaces_are_removed() {
  [ "$(grep -c '^netns add' "$work/ip-calls")" -ge 5 ] &&
    [ "$(sed -n 's/^netns add //p' "$work/ip-calls")" = "$(sed -n 's/^netns delete //p' "$work/ip-calls")" ]
}

zones_stay_in_namespaces() {
  stub_namespaces 0 0
  soak_zones_only --zone-rounds 2 && grep -q 'ZoneSoak heliograph-[0-9]*- [^ ]*/target/zones 2 ' "$work/ip-calls" &&
    namespaces_are_removed && ! grep -qv -e '^netns ' -e '^-n heliograph-' -e '^| ' "$work/ip-calls"
}
test_that "the zones are made in namespaces alone, which are removed" zones_stay_in_namespaces

failed_zones_are_removed() {
  stub_namespaces 0 1
  ! soak_zones_only && grep -q 'the zones failed' "$work/stderr" && namespaces_are_removed
}
test_that "zones that fail are removed, too" failed_zones_are_removed

# Runs train_later with a training that fails $1 times, and waits for it.
train_failing() (
  # shellcheck source=launcher/say.sh
  . "$repository/launcher/say.sh"
  # shellcheck source=launcher/train.sh
  . "$repository/launcher/train.sh"
  packaged=
  train_after=0
  failures=$1
  : >"$work/trainings"
  # shellcheck disable=SC2317,SC2329 # train.sh calls them
  {
    jars() { echo "$work/trained"; }
    train_programs() {
      echo attempt >>"$work/trainings"
      [ "$(wc -l <"$work/trainings")" -gt "$failures" ] && echo cache | tee "$(jars)/server.aot" >"$(jars)/cli.aot"
    }
  }
  train_later 2>"$work/stderr"
  wait
  wc -l <"$work/trainings" | tr -d ' '
)

failed_training_is_repeated() {
  mkdir "$work/trained"
  [ "$(train_failing 9)" = 3 ] && [ ! -e "$work/trained/server.aot" ] &&
    [ "$(train_failing 1)" = 2 ] && grep -q 'the last training failed' "$work/stderr" && [ -e "$work/trained/server.aot" ] &&
    [ "$(train_failing 0)" = 0 ] && [ ! -s "$work/stderr" ]
}
test_that "a failed training is reported and repeated until one succeeds" failed_training_is_repeated

killed_training_is_repeated() {
  rm -f "$work/trained"/*.aot
  echo $$ >"$work/trained/training.pid"
  [ "$(train_failing 0)" = 0 ] && sh -c 'echo $$' >"$work/trained/training.pid" && [ "$(train_failing 0)" = 1 ]
}
test_that "a killed training is repeated, and a running one is not" killed_training_is_repeated

brokers_are_not_for_run() {
  stub_clone
  heliograph run >/dev/null && ls "$work/clone/target/launcher/lib" >"$work/files" &&
    grep -q heliograph-server "$work/files" && ! grep -q brokers "$work/files" &&
    grep -q -e '-Dmaven.test.skip=true -pl :heliograph-server,:heliograph-demo,:heliograph-cli -am' "$work/clone/last-build"
}
test_that "Kafka's brokers are not built for the programs" brokers_are_not_for_run

# Whether the distribution takes the Java in a directory.
distribution_takes() {
  JAVA_HOME="$work/jdk 25" "$work/dist/bin/heliograph" doctor --data-dir "$work" | grep -qF "java         $1 ("
}

own_runtime_comes_first() {
  stub_java "$work/dist/runtime" 25.0.3
  uname -sm >"$work/dist/runtime/platform"
  distribution_takes "$work/dist/runtime" &&
    (export HELIOGRAPH_JAVA_HOME="$work/jdk 25" && distribution_takes "$work/jdk 25") &&
    echo 'Plan9 mips' >"$work/dist/runtime/platform" && distribution_takes "$work/jdk 25"
}
test_that "a distribution uses its own runtime, unless another is configured or it is on another platform" \
  own_runtime_comes_first

package_rejects_before_it_builds() {
  stub_clone
  ! heliograph package rpm && grep -q "package: 'rpm' (expected: archive," "$work/stderr" &&
    ! heliograph package image --base && grep -q -e '--base: missing' "$work/stderr" &&
    ! heliograph package deb --base debian && grep -q -e '--base applies only to the image' "$work/stderr" &&
    [ ! -e "$work/clone/builds" ]
}
test_that "package rejects unknown arguments before it builds" package_rejects_before_it_builds

# The JVM silently ignores a pattern that matches no method.
compile_commands_name_what_is_there() {
  sed -n 's/^dontinline \(io\.heliograph\..*\)::/\1 /p' "$repository/launcher/compile-commands.txt" |
    tr . / >"$work/methods"
  [ -s "$work/methods" ] || return 1
  while read -r class method; do
    # shellcheck disable=SC2086 # a star in the class is one of the shell
    grep -qsE "^ +[a-zA-Z].* $(echo "$method" | sed 's/\*/[A-Za-z]*/')\(" \
      "$repository"/*/src/main/java/$class.java "$repository"/*/src/main/java/${class%/*}/*/${class##*/}.java \
      "$repository"/*/*/src/main/java/$class.java "$repository"/*/*/src/main/java/${class%/*}/*/${class##*/}.java || {
      echo "# compile-commands.txt: $class::$method (expected: a method that exists)"
      return 1
    }
  done <"$work/methods"
}
test_that "the compile commands name methods that exist" compile_commands_name_what_is_there

# A clone whose programs say their arguments and that they are ready, then wait to be stopped; on its
# machine only the ports in $work/taken are.
stub_cluster() {
  stub_clone
  stub_java "$work/waiting-jdk" 25.0.1
  printf 'case "$*" in *HeliographCli*) exit ;; esac\necho "stub ready now"\nexec sleep 120\n' >>"$work/waiting-jdk/bin/java"
  : >"$work/taken"
  echo "is_listening() { grep -qx \"\$1\" '$work/taken'; }" >>"$work/clone/launcher/server.sh"
  echo 'train_later() { :; }' >"$work/clone/launcher/train.sh"
  members=$work/clone/data/cluster
}

exec_cluster() {
  cd "$work/clone"
  JAVA_HOME="$work/waiting-jdk" exec ./heliograph cluster "$@"
}

# Waits until a file contains a string.
await_text() {
  tenths=300
  until grep -q -e "$1" "$2" 2>/dev/null; do
    [ "$tenths" -gt 0 ] || return 1
    tenths=$((tenths - 1))
    sleep 0.1
  done
}

cluster_names_a_taken_port() {
  stub_cluster
  echo 4342 >"$work/taken"
  ! (exec_cluster) 2>"$work/stderr" && grep -q 'port 4342, for broker-2: in use' "$work/stderr" &&
    [ ! -e "$members" ] && [ ! -e "$work/clone/builds" ]
}
test_that "cluster reports a port that is in use, and starts nothing" cluster_names_a_taken_port

cluster_starts_all() {
  await_text '^stub ready' "$work/cluster" && grep -qx node.id=3 "$members/broker-3.log" &&
    grep -qx 127.0.0.1:4329 "$members/server-2.log" && grep -qx -e --fault "$work/cluster" &&
    grep -q "broker-2  process $(cat "$members/broker-2.pid") " "$work/cluster" &&
    [ "$(cat "$members"/server-?.log | grep -cxF "secrets.key-file=$members/secrets.key")" = 2 ] &&
    grep -qx '[0-9a-f]\{64\}' "$members/secrets.key" && ! grep object-store "$members"/*.log
}

cluster_outlives_a_member() {
  kill -KILL "$(cat "$members/broker-2.pid")" && await_text 'broker-2 has exited' "$work/cluster" &&
    (exec_cluster start broker-2) >/dev/null && await_text node.id=2 "$members/broker-2.log" &&
    ! (exec_cluster start server-1) 2>"$work/stderr" && grep -q 'server-1 is already running' "$work/stderr" &&
    ! (exec_cluster) 2>"$work/stderr" && grep -q 'a cluster is already running in' "$work/stderr"
}

cluster_ends_together() {
  processes=$(cat "$members"/*.pid)
  kill "$launcher"
  wait "$launcher" || true
  [ "$(echo "$processes" | wc -l)" -eq "$1" ] || return 1
  for process in $processes; do
    ! kill -0 "$process" 2>/dev/null || return 1
  done
}

stub_cluster
(exec_cluster --fault) >"$work/cluster" 2>&1 &
launcher=$!
test_that "cluster starts three brokers, two servers with one key, and the demo" cluster_starts_all
test_that "a member of the cluster is killed and started again" cluster_outlives_a_member
test_that "the cluster ends together" cluster_ends_together 6

cluster_rejects_invalid_options() {
  for options in '--shards 0' --shards=10 --shards '--port-offset 70000' '--port-offset=-1' '--port-offset 010' \
    --object-store --object-store= '--object-store gs://bucket' '--object-store --fault'; do
    # shellcheck disable=SC2086 # an option and its value
    ! (exec_cluster $options) 2>"$work/stderr" && grep -q -e "cluster: ${options%%[ =]*}" "$work/stderr" || return 1
  done
}
test_that "cluster rejects invalid numbers of shards, port offsets and object stores" cluster_rejects_invalid_options

cluster_starts_shards() {
  await_text '^stub ready' "$work/cluster" && grep -qx cluster.shard=2 "$members/shard-2-1.log" &&
    grep -qx 127.0.0.1:5421 "$members/shard-2-1.log" && grep -qx 127.0.0.1:5329 "$members/server-2.log" &&
    [ "$(cat "$members"/s*.log | grep -cxF "cluster.token-file=$members/cluster.token")" = 6 ] &&
    tr '\n' ' ' <"$work/cluster" | grep -q 'shards add 1 2 --now .* 127.0.0.1:5319 .* 127.0.0.1:5320 --rate 5 ' &&
    ! cat "$members"/*.log "$work/cluster" | grep '127.0.0.1:4[34]'
}

cluster_uses_the_object_store() {
  await_text '^stub ready' "$work/cluster" &&
    [ "$(cat "$members"/s*.log | grep -cx "object-store.url=/.*/clone/my bucket")" = 6 ]
}

cluster_restarts_a_shard_server() {
  kill -KILL "$(cat "$members/shard-1-2.pid")" && await_text 'shard-1-2 has exited' "$work/cluster" &&
    (exec_cluster start shard-1-2) >/dev/null && await_text 127.0.0.1:5412 "$members/shard-1-2.log"
}

cluster_keeps_its_shards() {
  cluster_ends_together 10 &&
    ! (exec_cluster --shards 2) 2>"$work/stderr" && grep -q 'has data in 3 shards' "$work/stderr"
}

: >"$work/cluster"
(exec_cluster --shards 3 --rate 5 --object-store 'my bucket' --port-offset=1000) >"$work/cluster" 2>&1 &
launcher=$!
test_that "cluster starts shard servers and adds them to the map, on other ports" cluster_starts_shards
test_that "all servers of the cluster use its object store" cluster_uses_the_object_store
test_that "a shard server is killed and started again" cluster_restarts_a_shard_server
test_that "a cluster does not start with fewer shards than its data has" cluster_keeps_its_shards

: >"$work/cluster"
(exec_cluster) >"$work/cluster" 2>&1 &
launcher=$!
test_that "the next start uses the same object store" cluster_uses_the_object_store
test_that "that cluster ends together too" cluster_ends_together 10

echo 'done'
