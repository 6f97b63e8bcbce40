# The image, run by Docker if this machine has an engine. image.sh tests more, without one.
set -eu

kind=container
tests=$(dirname -- "$0")
# shellcheck source=packaging/test/common.sh
. "$tests/common.sh"

image=heliograph:$version
docker info >/dev/null 2>&1 || skip_the_rest "no Docker engine"
[ -e "$dist/heliograph-$version-image.tar" ] || skip_the_rest "this machine can't make the image"
! docker image inspect "$image" >/dev/null 2>&1 || skip_the_rest "it would replace Docker's image $image"
trap 'stop_server || true; docker image rm --force "$image" >&2' EXIT

# The client passes signals to the container, and exits with its status.
exec_container() {
  exec docker run --rm --name "heliograph-test-$$" --pull never --read-only --network host --env "$short_lived" "$image" run "$@"
}

serves() {
  docker load --input "$dist/heliograph-$version-image.tar" &&
    start_server exec_container && token=$(docker exec "heliograph-test-$$" cat admin.token) &&
    echo "oauth2-bearer = $token" >"$work/curlrc" && takes_and_finds_a_trace && serves_the_ui && stop_server
}
test_that "Docker loads the image, and its server serves the UI, finds a trace and stops" serves
