# Builds what is missing or older than its sources. A distribution has nothing to build.

stamps=$root/target/launcher

# The directory of the unmodified jars. MODULE.classpath lists the jars of each program.
jars() {
  if [ -n "$packaged" ]; then echo "$root/lib"; else echo "$stamps/lib"; fi
}

# Whether the sources have changed since a stamp was made: a file is newer, new or gone. What
# follows the stamp lists the sources, those that find's further arguments select.
is_stale() {
  stamp=$1
  shift
  [ -e "$stamp" ] || return 0
  "$@" | LC_ALL=C sort | cmp -s - "$stamp" || return 0
  [ -n "$("$@" -newer "$stamp.built")" ]
}

# Creates the stamp before the build, so that files changed during the build count as newer.
begin_stamp() {
  stamp=$1
  shift
  mkdir -p "$stamps"
  rm -f "$stamp"
  "$@" | LC_ALL=C sort >"$stamp.now"
  : >"$stamp.built"
}

end_stamp() {
  mv "$1.now" "$1"
}

# Runs a command while no other process holds the lock $1. The lock is a link to its owner's process
# ID, because macOS has no flock.
with_lock() (
  lock=$stamps/$1.lock
  shift
  mkdir -p "$stamps"
  waiting=
  # Builds without the lock if there is no owner: some file systems have no links.
  until ln -s $$ "$lock" 2>/dev/null; do
    owner=$(readlink "$lock") || break
    if kill -0 "$owner" 2>/dev/null; then
      [ -n "$waiting" ] || say "waiting for the build of process $owner; if there is none, delete $lock"
      waiting=yes
      sleep 1
    else
      rm -f "$lock"
    fi
  done
  trap 'rm -f "$lock"' EXIT
  "$@"
)

java_sources() {
  find "$root/pom.xml" "$root"/*/pom.xml "$root"/*/*/pom.xml "$root"/*/src/main "$root"/*/*/src/main \
    "$root/proto/heliograph" -type f "$@" -print 2>/dev/null || true
}

# The directory of a module, relative to the root. Takes its artifact ID without "heliograph-".
module_directory() {
  case $1 in
    server) echo server/app ;;
    cli | demo | query-client) echo "clients/$1" ;;
    kafka-brokers) echo "testing/$1" ;;
    *) echo "$1" ;;
  esac
}

# Builds the programs and what they need, without the checks and tests, which are for test.sh.
# Without tests nothing depends on Kafka's brokers. Takes what lists the sources, if not all.
build_java() {
  sources=${1:-java_sources}
  [ -z "$packaged" ] || return 0
  is_stale "$stamps/java" "$sources" || return 0
  with_lock java build_stale_java
}

build_stale_java() {
  is_stale "$stamps/java" "$sources" || return 0
  say "building the Java modules (the first time downloads libraries, which can take minutes)"
  begin_stamp "$stamps/java" "$sources"
  maven "$stamps/build.txt" -P unchecked -Dmaven.test.skip=true \
    -pl "$(echo "$program_modules" | sed 's/[^,][^,]*/:heliograph-&/g')" -am package | show_progress >&2
  if ! maven_has_passed "$stamps/build.txt"; then
    grep '^\[ERROR\]' "$stamps/build.txt" >&2 || tail -n 20 "$stamps/build.txt" >&2
    fail "the Java build failed, see above"
  fi
  collect_jars target/unchecked
  end_stamp "$stamps/java"
}

# Runs Maven on two modules at a time, all output to a file, too. Each module is left with
# target/classpath.txt, the libraries that it runs with.
maven() {
  output=$1
  shift
  {
    "$root/mvnw" -f "$root/pom.xml" --batch-mode --no-transfer-progress -T 2 "$@" \
      dependency:build-classpath -Dmdep.outputFile=target/classpath.txt -DincludeScope=runtime &&
      echo "$maven_passed"
  } 2>&1 | tee "$output"
}

# The last line of Maven's output when it has succeeded: a pipe does not propagate the exit status.
maven_passed="heliograph: Maven has succeeded"

maven_has_passed() {
  [ -n "$1" ] && [ "$(tail -n 1 "$1")" = "$maven_passed" ]
}

# Prints build progress, derived from Maven's output.
show_progress() {
  awk '/^\[INFO\] Building heliograph-.*\[[0-9]+\/[0-9]+\]$/ {
    split(substr($NF, 2, length($NF) - 2), of, "/")
    print "heliograph: module " of[1] " of " of[2] ": " substr($3, 12)
    fflush()
  }'
}

# Copies the jars, so that a later build cannot change them under a running program. Takes the directory that
# Maven has built each module in. Where each jar came from is noted in origins.
collect_jars() {
  rm -rf "$stamps/lib" "$stamps/origins"
  mkdir -p "$stamps/lib"
  for module in $(echo "$program_modules" | tr , ' '); do
    module_path=$root/$(module_directory "$module")
    {
      echo "$module_path/$1/heliograph-$module-$(version).jar"
      tr : '\n' <"$module_path/target/classpath.txt"
      echo
    } | sed '/^$/d' >"$stamps/jars"
    cat "$stamps/jars" >>"$stamps/origins"
    while IFS= read -r jar; do
      [ -e "$stamps/lib/$(basename -- "$jar")" ] || cp -p "$jar" "$stamps/lib/"
      basename -- "$jar"
    done <"$stamps/jars" >"$stamps/lib/$module.classpath"
  done
}

# A distribution has no pom.xml, and the image has no sed.
version() {
  if [ -n "$packaged" ]; then
    read -r server_jar <"$(jars)/server.classpath"
    server_jar=${server_jar#heliograph-server-}
    echo "${server_jar%.jar}"
  else
    sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$root/pom.xml" | head -n 1
  fi
}

# The inputs of the UI's build. The API code is an output, generated from the .proto files and the
# OTLP version, which is listed like a file.
ui_sources() {
  find "$root/ui" \( -name node_modules -o -name dist -o -name test-output \
    -o -path "$root/ui/src/api/generated" \) -prune -o -type f "$@" -print
  find "$root/proto" "$root/otlp" -name target -prune -o \( -name '*.proto' -o -name Convention.java \) "$@" -print
  [ $# -gt 0 ] || sed -n '/<opentelemetry-proto.version>/p' "$root/pom.xml"
}

node_advice="install Node 26 or newer with npm, such as from https://nodejs.org"

# Whether node is new enough.
has_node() {
  command -v npm >/dev/null 2>&1 && command -v node >/dev/null 2>&1 || return 1
  node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)'
}

has_ui() {
  [ -e "$root/ui/package.json" ]
}

# Whether node_modules has the versions in package-lock.json. File times cannot tell: a checkout
# changes them.
# shellcheck disable=SC2016 # JavaScript
is_ui_installed() {
  node -e 'const packages = (file) => require(`${process.argv[1]}/${file}`).packages;
    const installed = packages("node_modules/.package-lock.json");
    const isMet = ([path, { version, optional }]) =>
      installed[path] ? installed[path].version === version : optional || path === "";
    process.exit(Object.entries(packages("package-lock.json")).every(isMet) ? 0 : 1)' \
    "$root/ui" 2>/dev/null
}

# The UI's libraries, as package-lock.json has them.
install_ui() {
  has_node || fail "no Node 26 or newer with npm found: $node_advice"
  if ! is_ui_installed; then
    say "installing the UI's libraries"
    npm --prefix "$root/ui" ci --prefer-offline --no-audit --no-fund --loglevel=error >&2 ||
      fail "npm ci failed, see above"
  fi
}

is_ui_stale() {
  [ ! -e "$root/ui/dist/index.html" ] || is_stale "$stamps/ui" ui_sources
}

build_ui() {
  [ -z "$packaged" ] && has_ui && is_ui_stale || return 0
  with_lock ui build_stale_ui
}

build_stale_ui() {
  is_ui_stale || return 0
  install_ui
  say "building the UI"
  begin_stamp "$stamps/ui" ui_sources
  npm --prefix "$root/ui" run build --silent -- --logLevel warn >&2 || fail "the UI build failed, see above"
  end_stamp "$stamps/ui"
}

# Builds the server and the UI, which are independent of each other.
build_all() {
  build_ui &
  ui_build=$!
  build_java
  wait "$ui_build" || exit 1
}
