#!/bin/sh
# Starts a server with authentication, TLS and client certificates, makes a token with the command line, and runs
# the exporters of every client that test.sh has built, configured by the lines that the page "Send data" shows for such
# a server. Prints lines as test.sh does.
#
# usage: testing/clients/secured.sh JAVA SERVER_CLASS_PATH CLI_CLASS_PATH
set -eu

[ $# -eq 3 ] || {
  sed -n '6s/^# //p' "$0" >&2
  exit 2
}
java=$1
server_class_path=$2
cli_class_path=$3
root=$(readlink -f -- "$(dirname -- "$0")/../..")
clients=$root/clients
tests=$root/testing/clients
built=$root/target/clients
log=$built/secured.txt
failed=
command -v openssl >/dev/null 2>&1 || {
  echo "skipped: no openssl (for the clients with TLS)"
  exit 0
}
mkdir -p "$built"
: >"$log"
work=$(mktemp -d)
server=
trap '[ -z "$server" ] || { kill "$server" && wait "$server"; } 2>/dev/null || true; rm -rf "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# shellcheck source=launcher/server.sh
. "$root/launcher/server.sh"

give_up() {
  echo "not ok secured: $1: $(tail -n 1 "$log")"
  exit 1
}

# Makes NAME.key and NAME.pem: the name, the certificate's extensions, and who signs it.
certify() {
  name=$1
  printf '%b\nsubjectKeyIdentifier=hash\nauthorityKeyIdentifier=keyid\n' "$2" >"$work/extensions"
  shift 2
  openssl req -new -newkey rsa:2048 -nodes -subj "/CN=$name" -keyout "$work/$name.key" -out "$work/request" &&
    openssl x509 -req -days 2 -in "$work/request" -extfile "$work/extensions" -out "$work/$name.pem" "$@"
}

make_certificates() {
  set -- -CA "$work/ca.pem" -CAkey "$work/ca.key" -CAcreateserial
  certify ca 'basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign' -signkey "$work/ca.key" &&
    certify server 'subjectAltName=DNS:localhost,IP:127.0.0.1' "$@" &&
    certify client 'extendedKeyUsage=clientAuth' "$@"
}

start_server() {
  server_output=$built/secured-server.txt
  : >"$server_output"
  # shellcheck disable=SC2086 # options are separated by spaces
  "$java" $jvm -cp "$server_class_path" io.heliograph.server.Heliograph --data-dir "$work/data" $free_ports \
    --set auth.enabled=true --set "tls.certificate-file=$work/server.pem" --set "tls.key-file=$work/server.key" \
    --set "tls.client-ca-file=$work/ca.pem" --set tls.client-certificate-ports=otlp-grpc,otlp-http \
    --set query.strong-read-timeout=30s >"$server_output" 2>&1 &
  server=$!
  await_server 120 || {
    tail -n 5 "$server_output"
    return 1
  }
}

# A command of the administrator.
administer() {
  # shellcheck disable=SC2086 # options are separated by spaces
  "$java" $jvm -cp "$cli_class_path" io.heliograph.cli.HeliographCli "$@" --server "$query" \
    --token-file "$work/data/admin.token"
}

# Runs a client: its language, protocol, OTLP endpoint and command.
run() {
  what="$1: $2"
  protocol=$2
  endpoint=$3
  shift 3
  answer=$("$@" "$protocol" "$endpoint" "$query" 2>>"$log" | tail -n 1) || true
  case $answer in
    "ok "*) echo "ok secured: ${answer#ok }" ;;
    *)
      echo "not ok secured: $what: ${answer:-$(tail -n 1 "$log")}"
      failed=yes
      ;;
  esac
}

# Runs a command with the exporter's variables of one of the page's files, but for the protocol and the endpoint.
as_shown() (
  # shellcheck disable=SC2086 # needs are separated by spaces
  eval "$(sh "$tests/shown.sh" "$1" "$grpc" $NEEDS | grep '^export OTEL_EXPORTER_OTLP_[CH]')"
  shift
  "$@"
)

# Runs a client with both protocols: its language, the page's file, and its command.
run_both() {
  language=$1
  shift
  run "$language" grpc "$grpc" as_shown "$@"
  run "$language" http/protobuf "$http" as_shown "$@"
}

is_built() {
  [ -e "$2" ] || echo "skipped: secured: $1 is not built"
  [ -e "$2" ]
}

jvm="--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:TieredStopAtLevel=1"
make_certificates >>"$log" 2>&1 || give_up "no certificates"
start_server >>"$log" 2>&1 || give_up "the server failed to start"
grpc=https://localhost:$(server_port otlp_grpc)
http=https://localhost:$(server_port otlp_http)
query=https://localhost:$(server_port query)
export NEEDS="token tls certificate" HELIOGRAPH_CA_FILE="$work/ca.pem" \
  CLIENT_CERTIFICATE_FILE="$work/client.pem" CLIENT_KEY_FILE="$work/client.key"

# No client names a tenant: it follows from the token.
HELIOGRAPH_TOKEN=$(administer tokens create clients --permissions ingest,read --tenants shop --for 1h 2>>"$log") ||
  give_up "no token"
export HELIOGRAPH_TOKEN

# If the server accepted these, the other checks would prove nothing.
for lesser in "tls certificate" "token tls"; do
  case $(NEEDS=$lesser sh "$tests/copied.sh" curl none copied "$http" "$query" 2>>"$log") in
    *"no span has arrived") echo "ok secured: curl: is rejected with $lesser alone" ;;
    *) give_up "curl: is not rejected with $lesser alone" ;;
  esac
done
run curl copied "$http" sh "$tests/copied.sh" curl none

if is_built java "$clients/java/target/classpath.txt"; then
  run_both java java.sh "$java" -XX:+UseSerialGC \
    -cp "$clients/java/target/classes:$(cat "$clients/java/target/classpath.txt")" io.heliograph.clients.ExportingClient
fi
if is_built python "$built/python/requirements.txt"; then
  # The library requests would trust these instead of the exporter's CA certificate, as the page says.
  unset REQUESTS_CA_BUNDLE CURL_CA_BUNDLE
  run_both python python.sh "$built/python/bin/python" "$clients/python/client.py"
  run python copied "$http" sh "$tests/copied.sh" python "$built/python"
fi
if is_built go "$built/go-client"; then
  run_both go go.sh "$built/go-client"
  run go copied "$grpc" sh "$tests/copied.sh" go "$clients/go"
fi
if is_built javascript "$clients/javascript/node_modules/.package-lock.json"; then
  run_both javascript node.sh node "$clients/javascript/client.js"
  run javascript http/json "$http" as_shown node.sh node "$clients/javascript/client.js"
  run javascript copied "$http" sh "$tests/copied.sh" node "$clients/javascript"
fi
if is_built collector "$built/collector-client"; then
  # shellcheck disable=SC2086 # needs are separated by spaces
  sh "$tests/shown.sh" collector.yaml "$grpc" $NEEDS >"$work/collector.yaml"
  run collector copied "$grpc" "$built/collector-client" <"$work/collector.yaml"
fi

case $(administer services --tenant shop --strong 2>>"$log") in
  *hello-curl*) echo "ok secured: what was sent is in the token's tenant" ;;
  *) give_up "nothing is in the token's tenant" ;;
esac
[ -z "$failed" ]
