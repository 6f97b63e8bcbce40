# The image, run from its unpacked layers as a container runtime would: with its user, variables and entry
# point, on a read-only root with its volumes. This server has TLS and tokens.
set -eu

kind=image
tests=$(dirname -- "$0")
# shellcheck source=packaging/test/common.sh
. "$tests/common.sh"

# shellcheck source=packaging/test/layout.sh
. "$tests/layout.sh"

# The strings in a value of the image's configuration, one per line.
configured() {
  sed -n "s/.*\"$1\":\(\"[^\"]*\"\|\[[^]]*\]\|{\(\"[^\"]*\":{},\?\)*}\).*/\1/p" "$layout/$config" |
    grep -o '"[^"]*"' | tr -d '"'
}

unpacks() {
  grep -q application/vnd.oci.image.manifest.v1+json "$layout/index.json" && [ -s "$layout/oci-layout" ] &&
    [ "$(blobs_of manifest.json)" = "$(blobs_of "$manifest")" ] && unpack_layers
}
test_that "it is an OCI layout, with the same layers in Docker's manifest" unpacks

bill_has_the_system() {
  bill=$root/opt/heliograph/sbom.cdx.json
  lists "$bill" generic/openjdk@ npm/react@ maven/io.heliograph/heliograph-server@ || return 1
  for package in libc6 coreutils; do
    grep -q "pkg:deb/[a-z]*/$package@" "$bill" && [ -s "$root/usr/share/doc/$package/copyright" ] || return 1
  done
}
test_that "the system's files come with their licences, and are in the bill of materials" bill_has_the_system

require_mounts
command -v openssl >/dev/null || skip_the_rest "no openssl"
mkdir "$root/proc" "$root/dev" "$root/tls"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=localhost \
  -addext subjectAltName=IP:127.0.0.1 -keyout "$root/tls/key.pem" -out "$root/tls/certificate.pem"
chmod -R a+rX "$root/tls"

exec_container() {
  # shellcheck disable=SC2016,SC2046 # for the inner shell; the values have no spaces
  exec unshare --mount sh -euc '
    root=$1 volumes=$2
    shift 2
    mount --bind "$root" "$root"
    for volume in $volumes; do mount --bind "$root$volume" "$root$volume"; done
    mount -t proc proc "$root/proc"
    mount -t tmpfs -o mode=755 dev "$root/dev"
    for device in null random urandom; do cp -a "/dev/$device" "$root/dev/"; done
    mount -o remount,bind,ro "$root"
    exec "$@"' - "$root" "$(configured Volumes)" env -i $(configured Env) "$short_lived" \
    "$(command -v chroot)" "--userspec=$(configured User)" --groups= "$root" $(configured Entrypoint) "$@"
}

starts_as_its_user() {
  scheme=https
  start_server exec_container "$(configured Cmd)" \
    --set tls.certificate-file=/tls/certificate.pem --set tls.key-file=/tls/key.pem &&
    grep -E '^Uid:\s+10001\s+10001\s' "/proc/$server/status" &&
    grep -E '^\S+ / \S+ ro,' "/proc/$server/mounts" &&
    printf 'cacert = "%s"\nheader = "Authorization: Bearer %s"\n' "$root/tls/certificate.pem" \
      "$(cat "$root/var/lib/heliograph/admin.token")" >"$work/curlrc"
}
test_that "the server starts as its user on a read-only root" starts_as_its_user
test_that "a trace is ingested and queried, with TLS and a token" takes_and_finds_a_trace

requires_a_token() {
  curl --disable --noproxy '*' --silent --cacert "$root/tls/certificate.pem" --output "$work/response" \
    --write-out '%{http_code}' "$query/api/heliograph/v1/traces/$trace_id" | grep -x 401
}
test_that "by default, a query without a token is rejected" requires_a_token
test_that "the UI is served" serves_the_ui

# Without one, a library silently falls back to slower Java code.
native_code_is_loaded() {
  grep -q libzstd-jni "/proc/$server/maps" && grep -q netty_tcnative "/proc/$server/maps" &&
    grep -q native_epoll "/proc/$server/maps"
}
test_that "the native code of zstd, TLS and epoll is loaded" native_code_is_loaded

# The body is an empty request in Snappy's block format.
takes_a_remote_write() {
  printf '\000' | request -H 'Content-Type: application/x-protobuf' -H 'Content-Encoding: snappy' \
    --data-binary @- "$query/prometheus/api/v1/write" &&
    grep -q 'libsnappyjava.so (deleted)' "/proc/$server/maps"
}
test_that "remote write loads the native code of Snappy, and leaves no file" takes_a_remote_write
test_that "the server stops cleanly" stop_server
