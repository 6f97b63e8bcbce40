# The command package: builds the packages in dist/. docs/install.md describes each one.
#
# A package is put together in $staging and moved to $output when it is whole. The archive, the Debian
# package and the image have the same $program_tree.

# shellcheck disable=SC2030,SC2031 # for_packager changes stamps for its command alone

package_kinds="archive deb image chart client"

for part in program deb image chart client; do
  # shellcheck disable=SC1090 # one of the parts
  . "$parts/package/$part.sh"
done

package_usage() {
  cat <<'END'
Usage: heliograph package [archive|deb|image|chart|client]... [--output DIR] [--base IMAGE] [--fast]

Builds packages and prints their paths. Without a name, builds every package that this machine can
and prints only the archive's path.

  archive       a tar.gz with its own Java runtime, for machines like this one
  deb           a Debian package with a systemd unit; needs dpkg-deb and strip
  image         an OCI image as a tar; needs Linux, and without --base, Debian or a derivative
  chart         a Helm chart
  client        the Java client, as a Maven repository

  --output DIR  output directory (default: dist)
  --base IMAGE  base image with glibc and a shell (default: build from scratch)
  --fast        use faster, weaker compression
END
}

run_package() {
  read_package_options "$@"
  require_java
  umask 022
  version=$(version)
  mkdir -p "$output"
  output=$(cd "$output" && pwd)
  staging=$(mktemp -d "$output/.staging.XXXXXX")
  trap 'rm -rf "$staging"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  for kind in ${kinds:-$package_kinds}; do
    obstacle=$(obstacle_to "$kind")
    if [ -n "$obstacle" ]; then
      [ -z "$kinds" ] || fail "package $kind: $obstacle"
      say "skipping $kind: $obstacle"
      continue
    fi
    # It sets made to the name of what it has left in $staging.
    "package_$kind"
    rm -rf "${output:?}/$made"
    mv "$staging/$made" "$output/$made"
    if [ -n "$kinds" ] || [ "$kind" = archive ]; then echo "$output/$made"; else say "made $output/$made"; fi
  done
}

read_package_options() {
  kinds=
  output=$root/dist
  base=
  fast=
  while [ $# -gt 0 ]; do
    case $1 in
      -h | --help) package_usage && exit ;;
      archive | deb | image | chart | client)
        case "$kinds " in *" $1 "*) ;; *) kinds="$kinds $1" ;; esac
        ;;
      --output)
        [ -n "${2:-}" ] || fail "--output: missing (expected: a directory)"
        output=$2
        shift
        ;;
      --base)
        [ -n "${2:-}" ] || fail "--base: missing (expected: an image, such as debian:13-slim)"
        base=$2
        shift
        ;;
      --fast) fast=yes ;;
      -*) fail "unknown option: $1 (see heliograph package --help)" ;;
      *) fail "package: '$1' (expected: archive, deb, image, chart or client)" ;;
    esac
    shift
  done
  case ${base:+given}:${kinds:-image} in
    :* | *:*image*) ;;
    *) fail "--base applies only to the image (usage: heliograph package image --base IMAGE)" ;;
  esac
}

# Why this machine can't make a kind of package; nothing if it can.
obstacle_to() {
  case $1:$(uname -s) in
    deb:Linux)
      if ! command -v dpkg-deb >/dev/null; then
        echo "no dpkg-deb (expected: Debian or a derivative)"
      elif ! command -v strip >/dev/null; then
        echo "no strip (expected: the package binutils)"
      fi
      ;;
    image:Linux)
      [ -n "$base" ] || dpkg-query -W libc6 >/dev/null 2>&1 ||
        echo "no libc6 from Debian or a derivative to copy (expected: --base IMAGE)"
      ;;
    deb:* | image:*) echo "this is $(uname -s) (expected: Linux)" ;;
  esac
}

package_archive() {
  stage_program
  say "packing the archive"
  made=heliograph-$version.tar.gz
  pack "$made" "heliograph-$version"
}

# Makes a tar.gz of a directory, both in $staging. Its files are owned by root, not by the build user.
pack() {
  owner="--uid 0 --gid 0"
  ! tar --version | grep -q GNU || owner="--owner 0 --group 0 --sort name"
  # shellcheck disable=SC2086 # options are separated by spaces
  tar -C "$staging" $owner --numeric-owner -cf "$staging/packed.tar" "$2"
  gzip -n ${fast:+-1} <"$staging/packed.tar" >"$staging/$1"
  rm "$staging/packed.tar"
}

# Runs a function of build.sh for the program in packaging/, which is kept apart from those shipped.
for_packager() (
  program_modules=packaging
  stamps=$stamps/packager
  "$@"
)

packager_sources() {
  find "$root/pom.xml" "$root/packaging/pom.xml" "$root/packaging/src/main" -type f "$@" -print
}

packager() {
  for_packager build_java packager_sources
  "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx512m -cp "$(for_packager class_path_of packaging)" \
    io.heliograph.packaging.Packager "$@"
}
