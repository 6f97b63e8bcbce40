#!/bin/sh
# Builds the programs of EmittersIT, and installs Traefik. Needs cargo, micromamba and a C++ compiler.
# The first run takes about two minutes; later ones reuse DIRECTORY/build.
#
# usage: testing/emitters/install.sh DIRECTORY
set -eu

[ $# -eq 1 ] || {
  sed -n '5s/^# //p' "$0" >&2
  exit 2
}
sources=$(cd "$(dirname -- "$0")" && pwd)
mkdir -p "$1/build"
cd "$1/build"

packages=$PWD/packages
action=create
[ ! -d "$packages" ] || action=install
micromamba "$action" -q -y -p "$packages" -c conda-forge traefik=3.7.1 libopentelemetry-cpp=1.27.0
ln -sf "$packages/bin/traefik" ../traefik

# The SDK needs the newer C++ runtime of its own packages.
"${CXX:-c++}" -std=c++23 -isystem "$packages/include" "$sources/server.cc" -o ../emitter-cpp \
  -L "$packages/lib" "-Wl,-rpath,$packages/lib" -lopentelemetry_trace -lopentelemetry_logs \
  -lopentelemetry_exporter_otlp_http -lopentelemetry_exporter_otlp_http_log

cargo build --quiet --locked --manifest-path "$sources/rust/Cargo.toml" --target-dir rust
cp rust/debug/emitter-rust ..
