# Lints the tools that are written in Go and Python. Prints a line "ok", "not ok" or "skipped:" for
# each check.
#
# usage: sh testing/lint/lint.sh
set -eu

cd "$(dirname -- "$0")/../.."
tools=target/lint
# The Python sources.
set -- .ci/slow_tests.py bench/clickhouse bench/real-data evaluation/lab testing/data testing/docs testing/kubernetes evaluation/corpus/errors/*.py

# shellcheck source=testing/runner/check.sh
. testing/runner/check.sh

is_formatted_go() {
  ! gofmt -l "$1" | grep .
}

install_python_tools() {
  cmp -s testing/lint/requirements.txt "$tools/requirements.txt" || {
    python3 -m venv "$tools" &&
      "$tools/bin/pip" install --quiet --disable-pip-version-check -r testing/lint/requirements.txt &&
      cp testing/lint/requirements.txt "$tools/"
  }
}

if command -v go >/dev/null; then
  check "lint: gofmt of otlpload" is_formatted_go bench/otlpload
  check "lint: go vet of otlpload" go -C bench/otlpload vet .
else
  echo "skipped: lint: no go"
fi

if command -v python3 >/dev/null && install_python_tools >&2; then
  check "lint: ruff check" "$tools/bin/ruff" check --quiet --no-cache --target-version py315 --line-length 100 "$@" .ci/*_test.py
  check "lint: ruff format" "$tools/bin/ruff" format --quiet --no-cache --target-version py315 --line-length 100 --diff "$@" .ci/*_test.py
  check "lint: mypy" "$tools/bin/mypy" --strict --no-error-summary --cache-dir "$tools/cache" "$@"
else
  echo "skipped: lint: no python3 with venv"
fi
