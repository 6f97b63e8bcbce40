#!/bin/sh
# Builds versitygw, Prometheus, promtool and a Collector from the Go module proxy, and downloads node_exporter and Alertmanager.
# Tests run these programs when they are on the PATH. The first build takes several minutes; Go caches it.
#
# usage: testing/install-programs.sh DIRECTORY
set -eu

[ $# -eq 1 ] || {
  sed -n '5s/^# //p' "$0" >&2
  exit 2
}
mkdir -p "$1"
GOBIN=$(cd "$1" && pwd)
export GOBIN

go install github.com/versity/versitygw/cmd/versitygw@v1.8.0

# Prometheus 3.x.y is version 0.3xx.y of its Go module. Service discovery is most of its build time.
prometheus=github.com/prometheus/prometheus/cmd
go install -tags remove_all_sd -ldflags '-X github.com/prometheus/common/version.Version=3.16.0' \
  "$prometheus/prometheus@v0.316.0" "$prometheus/promtool@v0.316.0"

(cd "$(dirname -- "$0")/otelcol" && go install .)

# Debian's packages, unpacked without installing them. Elsewhere, put node_exporter and alertmanager on the PATH yourself.
if command -v apt-get >/dev/null; then
  package=$(mktemp -d)
  (cd "$package" && apt-get -qq download prometheus-node-exporter && dpkg -x ./*.deb .)
  cp "$package/usr/bin/prometheus-node-exporter" "$GOBIN/node_exporter"
  rm -r "$package"
  "$(dirname -- "$0")/install-alertmanager.sh" "$GOBIN" ||
    echo "could not install alertmanager; run testing/install-alertmanager.sh once as root" >&2
fi
