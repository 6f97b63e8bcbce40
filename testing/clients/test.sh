#!/bin/sh
# Runs every client against a running server: each sends with its language's own exporters, reads
# back what it has sent and compares. Prints a line "ok ...", "not ok ..." or "skipped: ..." for
# each client and protocol, and fails when one is not ok.
#
# usage: testing/clients/test.sh OTLP_GRPC_ENDPOINT OTLP_HTTP_ENDPOINT QUERY_ENDPOINT
#     the endpoints are URLs such as http://127.0.0.1:4317
#     or: testing/clients/test.sh --build, which only installs and builds what a later run needs
set -eu

[ $# -eq 3 ] || [ "$*" = --build ] || {
  sed -n '6,8s/^# //p' "$0" >&2
  exit 2
}
grpc=$1
http=${2:-}
query=${3:-}
root=$(readlink -f -- "$(dirname -- "$0")/../..")
clients=$root/clients
tests=$root/testing/clients
# Libraries, built programs, and build logs.
work=$root/target/clients
failed=
# The server is open; secured.sh has one that is not.
unset HELIOGRAPH_TOKEN HELIOGRAPH_CA_FILE NEEDS
mkdir -p "$work"

has() {
  command -v "$1" >/dev/null 2>&1
}

# Runs a step of a client's preparation, whose output goes to the client's log.
prepare() {
  echo "\$ $*" >>"$log"
  "$@" >>"$log" 2>&1
}

skip() {
  echo "skipped: $*"
}

not_ok() {
  echo "not ok $*"
  failed=yes
}

# Missing dependencies are not a server failure: skip the client, with the last line of the log.
no_libraries() {
  skip "no libraries for $1: $(tail -n 1 "$log")"
}

# Runs a program that queries a service whose telemetry was sent earlier. Takes its language and command.
ask() {
  language=$1
  shift
  answer=$("$@" "${query#http://}" "client-$language" 2>>"$log" | tail -n 1) || true
  case $answer in
    "ok "*) echo "$answer" ;;
    "not ok "*) not_ok "${answer#not ok }" ;;
    *) not_ok "$language: asking: ended without a result: $(tail -n 1 "$log")" ;;
  esac
}

# Generates the API's code for a language into a directory.
generate() {
  prepare sh "$clients/generate.sh" "$1" "$2" || {
    not_ok "$1: asking: nothing could be generated: $(tail -n 1 "$log")"
    return 1
  }
}

# Runs a client: its language, protocol, OTLP endpoint and command. One that ends without its line
# has failed.
run() {
  language=$1
  protocol=$2
  endpoint=$3
  shift 3
  answer=$("$@" "$protocol" "$endpoint" "$query" 2>>"$log" | tail -n 1) || true
  case $answer in
    "ok "*) echo "$answer" ;;
    "not ok "*) not_ok "${answer#not ok }" ;;
    *) not_ok "$language: $protocol: ended without a result: $(tail -n 1 "$log")" ;;
  esac
}

# Whether Maven has built it since it was changed, as it does with all modules.
is_java_built() {
  for jar in "$clients"/java/target/*.jar; do
    [ -e "$jar" ] && [ -e "$clients/java/target/classpath.txt" ] &&
      [ -z "$(find "$clients/java/pom.xml" "$clients/java/src" -newer "$jar")" ]
    return
  done
}

test_java() {
  java=java
  [ -z "${JAVA_HOME:-}" ] || java=$JAVA_HOME/bin/java
  has "$java" || {
    skip "no java"
    return 0
  }
  is_java_built || prepare "$root/mvnw" -q -f "$root/pom.xml" -pl clients/java compile \
    dependency:build-classpath -Dmdep.outputFile=target/classpath.txt -DincludeScope=runtime || {
    not_ok "java: the build failed: $(tail -n 1 "$log")"
    return 0
  }
  set -- "$java" -XX:TieredStopAtLevel=1 \
    -cp "$clients/java/target/classes:$(cat "$clients/java/target/classpath.txt")"
  run java grpc "$grpc" "$@" io.heliograph.clients.ExportingClient
  run java http/protobuf "$http" "$@" io.heliograph.clients.ExportingClient
  ask java "$@" io.heliograph.clients.QueryingClient
}

install_python() {
  prepare python3 -m venv --clear "$venv" || return
  prepare "$venv/bin/pip" install --quiet --disable-pip-version-check \
    -r "$clients/python/requirements.txt" || return
  cp "$clients/python/requirements.txt" "$venv/requirements.txt"
}

build_python() {
  has python3 || {
    skip "no python3"
    return 1
  }
  venv=$work/python
  if ! cmp -s "$clients/python/requirements.txt" "$venv/requirements.txt"; then
    install_python || {
      no_libraries python3
      return 1
    }
  fi
}

test_python() {
  build_python || return 0
  run python grpc "$grpc" "$venv/bin/python" "$clients/python/client.py"
  run python http/protobuf "$http" "$venv/bin/python" "$clients/python/client.py"
  run python copied "$http" sh "$tests/copied.sh" python "$venv"
  export PYTHON="$venv/bin/python" PYTHONPATH="$work/python-api"
  generate python "$PYTHONPATH" || return 0
  ask python "$PYTHON" "$clients/python/ask.py"
}

# Builds a program in Go: its name and its directory.
build_go() {
  has go || {
    skip "no go (for $1)"
    return 1
  }
  export GOTOOLCHAIN=local
  prepare go -C "$2" mod download || {
    no_libraries go
    return 1
  }
  prepare go -C "$2" build -o "$work/$1-client" . || {
    not_ok "$1: the build failed: $(tail -n 1 "$log")"
    return 1
  }
}

test_go() {
  build_go go "$clients/go" || return 0
  run go grpc "$grpc" "$work/go-client"
  run go http/protobuf "$http" "$work/go-client"
  run go copied "$grpc" sh "$tests/copied.sh" go "$clients/go"
  test_go_asking
}

test_go_asking() {
  prepare env GOBIN="$work/bin" go -C "$clients/go" install tool || {
    no_libraries go
    return 0
  }
  PATH="$work/bin:$PATH" generate go "$clients/go/heliographv1" || return 0
  prepare go -C "$clients/go" build -o "$work/go-ask" ./ask || {
    not_ok "go: asking: the build failed: $(tail -n 1 "$log")"
    return 0
  }
  ask go "$work/go-ask"
}

test_collector() {
  build_go collector "$tests/collector" || return 0
  for format in otlp/gzip otlp/zstd; do
    run collector "$format" "$grpc" "$work/collector-client"
  done
  sh "$tests/shown.sh" collector.yaml "$grpc" >"$work/collector.yaml"
  run collector copied "$grpc" "$work/collector-client" <"$work/collector.yaml"
  for format in otlp_http/gzip otlp_http/zstd otlp_http/json file; do
    run collector "$format" "$http" "$work/collector-client"
  done
}

build_javascript() {
  for tool in node npm; do
    has "$tool" || {
      skip "no $tool"
      return 1
    }
  done
  installed=$clients/javascript/node_modules/.package-lock.json
  if [ ! -e "$installed" ] ||
    [ -n "$(find "$clients/javascript/package-lock.json" -newer "$installed")" ]; then
    prepare npm --prefix "$clients/javascript" ci --ignore-scripts --prefer-offline --no-audit --no-fund || {
      no_libraries node
      return 1
    }
  fi
}

test_javascript() {
  build_javascript || return 0
  run javascript grpc "$grpc" node "$clients/javascript/client.js"
  run javascript http/protobuf "$http" node "$clients/javascript/client.js"
  run javascript http/json "$http" node "$clients/javascript/client.js"
  run javascript copied "$http" sh "$tests/copied.sh" node "$clients/javascript"
}

test_curl() {
  run curl copied "$http" sh "$tests/copied.sh" curl none
}

# The test run retries and reports anything that fails here.
if [ "$1" = --build ]; then
  log=$work/build.txt
  : >"$log"
  build_go collector "$tests/collector" || true
  build_go go "$clients/go" && prepare env GOBIN="$work/bin" go -C "$clients/go" install tool || true
  build_python || true
  build_javascript || true
  exit 0
fi

for client in java python go javascript collector curl; do
  log=$work/$client.txt
  : >"$log"
  "test_$client"
done
[ -z "$failed" ]
