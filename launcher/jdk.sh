# Finds Java: $java_home, its $java, and for building a JDK.

java_version_min=25

# The major version of the Java in a directory; nothing when there is none. The image has no sed.
java_major() {
  [ -r "$1/release" ] || return 0
  while IFS='"' read -r key value _; do
    [ "$key" != JAVA_VERSION= ] || echo "${value%%[!0-9]*}"
  done <"$1/release"
}

# The runtime that came with a distribution; nothing on another kind of machine than it was made for.
own_runtime() {
  if [ -n "$packaged" ] && [ "$(cat "$root/runtime/platform" 2>/dev/null)" = "$(uname -sm)" ]; then
    echo "$root/runtime"
  fi
}

# The home of the program on the PATH; nothing when there is none.
home_on_path() {
  on_path=$(command -v "$1" 2>/dev/null) || return 0
  dirname -- "$(dirname -- "$(readlink -f -- "$on_path")")"
}

# Sets java_home to the first directory that has bin/$1 of a version that is new enough.
find_java() {
  java_home=
  for candidate in "${HELIOGRAPH_JAVA_HOME:-}" "$(own_runtime)" "${JAVA_HOME:-}" "$(home_on_path "$1")" \
    /usr/lib/jvm/* /usr/java/* /opt/java/* /opt/jdk* \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    "${HOME:-/}"/.sdkman/candidates/java/* "${HOME:-/}"/.jdks/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    [ -n "$candidate" ] || continue
    [ -x "$candidate/bin/$1" ] || continue
    major=$(java_major "$candidate")
    if [ -n "$major" ] && [ "$major" -ge "$java_version_min" ]; then
      java_home=$candidate
      java=$java_home/bin/java
      return 0
    fi
  done
  return 1
}

# Compact object headers save memory, but before JDK 27 the optimizing compiler can then zero the start
# of a copied array (JDK-8380060). Some vendors enable them by default, so they are disabled explicitly.
object_header_option() {
  if [ "$(java_major "$java_home")" -ge 27 ]; then
    echo -XX:+UseCompactObjectHeaders
  else
    echo -XX:-UseCompactObjectHeaders
  fi
}

# In a clone a JDK is needed, in a distribution a runtime is enough.
java_program() {
  if [ -n "$packaged" ]; then echo java; else echo javac; fi
}

java_advice() {
  echo "install a JDK $java_version_min, such as Temurin from https://adoptium.net, and set JAVA_HOME if it is in a non-standard location"
}

require_java() {
  find_java "$(java_program)" ||
    fail "no Java $java_version_min or newer found: $(java_advice)"
  export JAVA_HOME="$java_home"
}
