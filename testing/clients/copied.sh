#!/bin/sh
# Runs the commands that the page "Send data" shows for a language, as they are copied, in an empty directory, and
# looks for the span that they send. The clients' libraries are preinstalled, in exact versions.
#
# usage: testing/clients/copied.sh LANGUAGE LIBRARIES WHAT OTLP_ENDPOINT QUERY_ENDPOINT
#     prints "ok ..." or "not ok ..." as its last line; LANGUAGE is curl, go, node or python, LIBRARIES where its
#     libraries are. NEEDS lists the port's requirements, as shown.sh takes it, with the variables that the page names.
set -eu

language=$1
libraries=$2
endpoint=$4
query=$5
tests=$(dirname -- "$(readlink -f -- "$0")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
folder=$work/hello-otel
mkdir "$folder" "$work/bin"

# Stubs out the named command: its packages are already installed.
without() {
  printf '#!/bin/sh\n' >"$work/bin/$1"
  chmod +x "$work/bin/$1"
}

case $language in
  go)
    cp "$libraries/go.mod" "$libraries/go.sum" "$folder"
    export GOPROXY=off GOTOOLCHAIN=local
    ;;
  node)
    ln -s "$libraries/node_modules" "$folder/node_modules"
    without npm
    ;;
  python)
    ln -s "$libraries" "$folder/.venv"
    without python3
    export PIP_NO_INDEX=1
    ;;
esac

# shellcheck disable=SC2086 # needs are separated by spaces
sh "$tests/shown.sh" "$language.sh" "$endpoint" ${NEEDS:-} >"$work/commands"
(cd "$work" && PATH="$work/bin:$PATH" sh <commands >&2) || true

case $language in
  curl) sender='resource.service.name = "hello-curl"' ;;
  node) sender='resource.service.name = "hello" && resource.telemetry.sdk.language = "nodejs"' ;;
  *) sender="resource.service.name = \"hello\" && resource.telemetry.sdk.language = \"$language\"" ;;
esac
found=$(
  curl -fsSG -H 'x-heliograph-consistency: strong' "$query/api/heliograph/v1/traces" --data-urlencode "query={ $sender }" \
    --config - <<END
${HELIOGRAPH_TOKEN:+oauth2-bearer = $HELIOGRAPH_TOKEN}
${HELIOGRAPH_CA_FILE:+cacert = $HELIOGRAPH_CA_FILE}
END
)
case $found in
  *'"say hello"'*) echo "ok $language: the commands of the page \"Send data\"" ;;
  *) echo "not ok $language: the commands of the page \"Send data\": no span has arrived" ;;
esac
