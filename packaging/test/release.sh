# The command release, in a repository whose tags have a mock of the slow command package.
set -eu

kind=release
tests=$(dirname -- "$0")
# shellcheck source=packaging/test/common.sh
. "$tests/common.sh"

[ "$(uname -s)" = Linux ] || skip_the_rest "not Linux"
clone="$work/a clone"
mkdir -p "$clone/packaging/test" "$clone/proto"
cd "$clone"
cp -R "$repository/launcher" "$repository/pom.xml" .
cp "$repository/proto/pom.xml" proto
mkdir packaging/chart
sed 's/^  repository: .*/  repository: heliograph/' "$repository/packaging/chart/values.yaml" >packaging/chart/values.yaml
printf '## Unreleased\n\n- next\n\n## v7.8.9, May\n\n- new\n\n## v7.8.8, April\n\n- old\n' >CHANGELOG.md
# shellcheck disable=SC2016 # for the mock to expand
echo 'echo "${RESULT:-ok}"; echo "${END:-done}"' >packaging/test/test.sh
cat >heliograph <<'END'
#!/bin/sh -e
cd "$(dirname -- "$0")"
version=$(grep -m 1 -o '<version>[^<]*' proto/pom.xml | cut -d '>' -f 2)
mkdir "$8/maven" "heliograph-$version"
echo components >"heliograph-$version/sbom.cdx.json"
tar -czf "$8/heliograph-$version.tar.gz" "heliograph-$version"
cp packaging/chart/values.yaml "$8/heliograph-$version.tgz"
: >"$8/heliograph_$(echo "$version" | tr - '~').deb"
END
chmod +x heliograph
export GIT_CONFIG_GLOBAL=/dev/null
git init --quiet && git add . && git -c user.name=test -c user.email=test@example.com commit --quiet -m mock
for tag in v7.8.8 v7.8.9 v8.0.0 v8.0.0-rc.1; do git tag "$tag"; done
cp "$repository/heliograph" .

makes_the_files() (
  cd "$(./heliograph release v7.8.9 --image registry.example:5000/a/b)" &&
    [ "$(sha256sum --check SHA256SUMS | grep -c '7\.8\.9.*: OK')" = 5 ] && [ "$(grep . NOTES.md)" = '- new' ] &&
    grep -x components heliograph-7.8.9.cdx.json && grep 'repository: registry.example:5000/a/b$' heliograph-7.8.9.tgz &&
    git diff --exit-code -- "$clone/pom.xml"
)
test_that "a tag sets the version, and each file has a checksum" makes_the_files

makes_a_pre_release() {
  ./heliograph release v8.0.0-rc.1 --output next/ && grep -x -e '- next' next/NOTES.md &&
    grep -F heliograph_8.0.0.rc.1.deb next/SHA256SUMS
}
test_that "a pre-release has the unreleased notes" makes_a_pre_release

# Takes a part of the error message, then the command.
fails_with() {
  message=$1
  shift
  ! "$@" 2>"$work/error" && grep -F -e "$message" "$work/error" && [ "$(ls dist)" = v7.8.9 ]
}

rejects_mistakes() {
  fails_with 'expected: one tag' ./heliograph release 7.8.8 &&
    fails_with 'no tag v9.0.0' ./heliograph release v9.0.0 &&
    fails_with 'exists' ./heliograph release v7.8.9 &&
    fails_with 'without a tag' ./heliograph release v7.8.8 --image a:1 &&
    fails_with 'has no section' ./heliograph release v8.0.0 &&
    fails_with 'failed their tests' env RESULT='not ok' ./heliograph release v7.8.8 &&
    fails_with 'failed their tests' env END=killed ./heliograph release v7.8.8
}
test_that "a mistake or a failed test leaves no files" rejects_mistakes

starts_each_package() {
  for skip in 'image: running it needs root' 'deb: no overlay' 'packages: no curl'; do
    fails_with "not started (skipped: $skip;" env "RESULT=skipped: $skip" ./heliograph release v7.8.8 || return 1
  done
  RESULT='skipped: deb: no lintian' ./heliograph release v7.8.8 --output without-lintian &&
    RESULT='skipped: container: no Docker engine' ./heliograph release v7.8.8 --output without-engine
}
test_that "a release fails if a package was not started" starts_each_package
