# Makes every package of what is built, and installs and runs each as a user would. Prints "ok", "not ok"
# or "skipped:" a test, then "done". Leaves nothing outside a temporary directory: what needs root
# happens in a mount namespace of its own. With SUDO=sudo, only those tests run as root.
#
# usage: sh packaging/test/test.sh [DIRECTORY OF PACKAGES THAT ARE MADE ALREADY]
set -eu

tests=$(dirname -- "$(readlink -f -- "$0")")
work=$(mktemp -d)
trap '${SUDO:+"$SUDO"} rm -rf "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
dist=$(readlink -f -- "${1:-$work/dist}")

if ! command -v curl >/dev/null; then
  printf 'skipped: packages: no curl\ndone\n'
  exit
fi
if [ $# -eq 0 ] && ! "$tests/../../heliograph" package --fast --output "$dist" >"$work/log" 2>&1; then
  tail -n 20 "$work/log" | sed 's/^/# /'
  echo "not ok packages: they are made"
  exit 1
fi

# Runs the scripts of some packages, each in a directory of its own.
run_scripts() {
  for kind in "$@"; do
    mkdir "$work/$kind"
    case $kind in image | runc | deb) as_root=${SUDO:-} ;; *) as_root= ;; esac
    ${as_root:+"$as_root"} sh "$tests/$kind.sh" "$dist" "$work/$kind" 2>"$work/$kind.errors" </dev/null || {
      tail -n 5 "$work/$kind.errors" | sed 's/^/# /'
      echo "not ok $kind: its tests come to their end"
    }
  done
}

run_scripts image container deb chart release >"$work/results" &
run_scripts archive runc kubernetes
wait
cat "$work/results"
echo 'done'
