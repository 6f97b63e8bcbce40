#!/bin/sh
# Generates the query API's code for a language from proto/. Other files in the directory stay.
#
# usage: clients/generate.sh python|go DIRECTORY
#     python needs grpcio-tools in $PYTHON (python3), go needs protoc-gen-go and protoc-gen-go-grpc on the PATH
#     PROTO_IS_BUILT=yes skips Maven, if it has already built proto/
set -eu

[ $# -eq 2 ] || {
  sed -n '4,6s/^# //p' "$0" >&2
  exit 2
}
root=$(dirname -- "$(dirname -- "$(readlink -f -- "$0")")")
proto=$root/proto
mkdir -p "$2"

# Maven fetches protoc and the files that ours import, OTLP's own among them.
[ -n "${PROTO_IS_BUILT:-}" ] || "$root/mvnw" -q -f "$root/pom.xml" -pl proto generate-sources
includes=$(find "$proto/target/protoc-dependencies" -mindepth 1 -maxdepth 1 | sed 's/^/-I/')
files=$(cd "$proto" && echo heliograph/v1/*.proto)

# shellcheck disable=SC2086 # no name among them has a blank
case $1 in
  python)
    "${PYTHON:-python3}" -m grpc_tools.protoc "-I$proto" $includes \
      "--python_out=$2" "--grpc_python_out=$2" $files
    ;;
  go)
    protoc=$(find "$proto/target/protoc-plugins" -name 'protoc-[0-9]*')
    "$protoc" "-I$proto" $includes --go_out="$2" --go-grpc_out="$2" \
      --go_opt=module=heliograph.io/api/v1 --go-grpc_opt=module=heliograph.io/api/v1 $files
    ;;
  *)
    echo "language: $1 (expected: python or go)" >&2
    exit 2
    ;;
esac
