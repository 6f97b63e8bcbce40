# Tests that the launcher takes the commands of testing/documented-names.txt, and its lines "launcher CALL".
# Prints a line "ok" or "not ok". Starts a stub instead of Java, and nothing else.
#
# usage: sh testing/launcher/names-test.sh
set -eu

repository=$(readlink -f -- "$(dirname -- "$0")/../..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unset JAVA_HOME HELIOGRAPH_JAVA_OPTS || true

# A distribution, which has nothing to build, and a Java that does nothing.
mkdir -p "$work/bin" "$work/lib" "$work/java/bin"
cp -R "$repository/heliograph" "$repository/launcher" "$work/bin/"
for module in server demo cli; do
  echo "$module.jar" >"$work/lib/$module.classpath"
done
echo 'JAVA_VERSION="99"' >"$work/java/release"
printf '#!/bin/sh\n' >"$work/java/bin/java"
cp "$work/java/bin/java" "$work/java/bin/javac"
chmod +x "$work/java/bin/java" "$work/java/bin/javac"
export HELIOGRAPH_JAVA_HOME="$work/java"

# Whether an option that nothing has, after the call, is all that is rejected: it keeps commands of the
# launcher from doing anything.
is_taken() {
  program=$work/bin/heliograph
  case $1 in
    # They want the sources, and look at their options first.
    test | package | release | soak) program=$repository/heliograph ;;
  esac
  "$program" "$@" --no-such-option >"$work/output" 2>&1 </dev/null || true
  ! grep 'unknown' "$work/output" | grep -qvF 'unknown option: --no-such-option'
}

# Without --help, the demo would start.
sed -nE 's/^launcher //p; s/^heliograph demo.*/demo --help/p; s/^heliograph ([a-z-]+).*/\1/p' \
  "$repository/testing/documented-names.txt" | sort -u >"$work/calls"
lost=
while IFS= read -r call; do
  # shellcheck disable=SC2086 # words are separated by spaces
  is_taken $call || lost="$lost, '$call': $(head -n 1 "$work/output")"
done <"$work/calls"
name="every documented call is taken"
if [ -z "$lost" ]; then echo "ok launcher: $name"; else echo "not ok launcher: $name$lost"; fi
