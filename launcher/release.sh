# The command release: builds and tests the packages of a tag, and leaves the files to upload.

release_usage() {
  cat <<'END'
Usage: heliograph release TAG [--image REPOSITORY] [--output DIR]

Builds all packages from the sources of a tag such as v1.2.0, which sets their version. Then installs
and runs them, and adds notes, a bill of materials and checksums. Nothing is uploaded.

Starting the image and the Debian package needs root. As another user, set SUDO=sudo.

  --image REPOSITORY  where the image will be pushed; the chart's default (default: heliograph)
  --output DIR        a directory that does not exist yet (default: dist/TAG)
END
}

run_release() {
  read_release_options "$@"
  version=${tag#v}
  mkdir -p "$(dirname -- "$output")"
  staging=$(readlink -f -- "$(mktemp -d "$output.XXXXXX")")
  trap 'rm -rf "$staging"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  sources=$staging/sources
  files=$staging/files
  mkdir "$files"
  git -c advice.detachedHead=false clone --quiet --shared --branch "$tag" "$root" "$sources"
  write_notes
  set_version
  "$sources/heliograph" package archive deb image chart client --output "$files" >&2
  test_release
  prepare_upload
  mv "$files" "$output"
  echo "$output"
}

read_release_options() {
  tag=
  image=heliograph
  output=
  while [ $# -gt 0 ]; do
    case $1 in
      -h | --help) release_usage && exit ;;
      --image | --output)
        [ -n "${2:-}" ] || fail "$1: missing value (see heliograph release --help)"
        if [ "$1" = --image ]; then image=$2; else output=${2%/}; fi
        shift
        ;;
      -*) fail "unknown option: $1 (see heliograph release --help)" ;;
      *) tag=${tag:+$tag }$1 ;;
    esac
    shift
  done
  echo "$tag" | grep -Eqx 'v[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.]+)?' ||
    fail "release: '$tag' (expected: one tag, such as v1.2.0 or v1.2.0-rc.1)"
  git -C "$root" show-ref --quiet --verify "refs/tags/$tag" || fail "release: no tag $tag (create it with git tag $tag)"
  echo "$image" | grep -Eqx '([a-z0-9.-]+:[0-9]+/)?[a-z0-9._/-]+' ||
    fail "--image: '$image' (expected: a repository in lower case, without a tag)"
  output=${output:-$root/dist/$tag}
  [ ! -e "$output" ] || fail "release: $output exists (remove it, or pass --output DIR)"
}

# The tag's section of the changelog. The changes of a pre-release are still unreleased.
write_notes() {
  case $tag in *-*) heading='## Unreleased' ;; *) heading="## $tag," ;; esac
  awk -v heading="$heading" '/^## / { wanted = index($0, heading) == 1; next } wanted' \
    "$sources/CHANGELOG.md" >"$files/NOTES.md"
  [ -s "$files/NOTES.md" ] || fail "release: CHANGELOG.md at $tag has no section that starts with '$heading'"
}

set_version() {
  snapshot=$(root=$sources version)
  find "$sources" -name pom.xml -exec sed -i "s|<version>$snapshot</version>|<version>$version</version>|" {} +
  sed -i "s|^  repository: heliograph\$|  repository: $image|" "$sources/packaging/chart/values.yaml"
}

test_release() {
  say "testing the packages"
  sh "$sources/packaging/test/test.sh" "$files" | tee "$staging/results" >&2
  if grep -q '^not ok' "$staging/results" || ! grep -qx 'done' "$staging/results"; then
    fail "release: the packages failed their tests, see above"
  fi
  # The checks by systemd-analyze and lintian start nothing.
  skip=$(grep -E '^skipped: (packages|archive|deb|image):' "$staging/results" |
    grep -Ev -m 1 'no (systemd-analyze|lintian)') || return 0
  fail "release: a package was not started ($skip; expected: root or SUDO=sudo, on Debian or a derivative)"
}

prepare_upload() (
  cd "$files" || exit
  tar --owner 0 --group 0 --numeric-owner --sort name -czf "heliograph-$version-maven.tar.gz" --remove-files maven
  tar -xOf "heliograph-$version.tar.gz" "heliograph-$version/sbom.cdx.json" >"heliograph-$version.cdx.json"
  # GitHub would rename the Debian package of a pre-release, which then had no checksum.
  for file in *~*; do
    [ ! -e "$file" ] || mv "$file" "$(echo "$file" | tr '~' .)"
  done
  sha256sum heliograph* >SHA256SUMS
)
