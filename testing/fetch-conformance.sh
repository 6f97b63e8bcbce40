# Downloads other projects' conformance suites for "heliograph test --third-party DIR", at the
# commits that CONTRIBUTING.md lists.
#
# usage: sh testing/fetch-conformance.sh DIR
set -eu

destination=${1:?usage: sh testing/fetch-conformance.sh DIR}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Takes a GitHub repository and a commit, and selects them for the following copies. The content of
# a file is downloaded only when it is copied.
fetch() {
  clone=$work/$1
  git init -q "$clone"
  git -C "$clone" remote add origin "https://github.com/$1"
  git -C "$clone" fetch -q --depth 1 --filter=blob:none origin "$2"
}

# Takes a file or directory of that commit, and its path in the destination.
copy() {
  git -C "$clone" checkout -q FETCH_HEAD -- "$1"
  rm -rf "${destination:?}/$2"
  mkdir -p "$(dirname -- "$destination/$2")"
  cp -R "$clone/$1" "$destination/$2"
}

fetch prometheus/prometheus d15adb9ad7e5d9fbde3a9a8f30200593a5a14d86
copy promql/promqltest/testdata conformance/promql
copy cmd/promtool/testdata conformance/promql-rules
copy web/api/v1/testdata/openapi_3.2_golden.yaml conformance/http-api/prometheus-openapi_3.2.yaml

fetch grafana/loki 49cc52b0b7befa0cfe660dafc47edb05f843e831
copy pkg/logql/internal/logqltest/testdata conformance/logql

fetch tsouza/cerberus 7439ff1a47c5ff0eab5b508b9365c6ccec79d282
copy test/consumer-corpus/grafana-12.2.9 conformance/grafana

fetch jaegertracing/jaeger 8498073ff809b1a3923521920a9b1b017ea97ecf
copy internal/storage/integration/fixtures conformance/jaeger
copy cmd/jaeger/internal/extension/jaegerquery/internal/apiv3/snapshots conformance/jaeger/apiv3

fetch open-telemetry/opentelemetry-proto ac2c4b5d1f3a6079de62f9afec860158ecc8af09
copy examples data/otlp

fetch open-telemetry/opentelemetry-helm-charts dd5665c06f376c00a5e2147aa84b70c3d105ecfb
copy charts/opentelemetry-collector conformance/collector-chart
