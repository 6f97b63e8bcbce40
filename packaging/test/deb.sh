# The Debian package, installed by dpkg on an overlay of this machine's files that only this script sees.
# No systemd runs there: the server is started with the unit's user and command.
set -eu

kind=deb
tests=$(dirname -- "$0")
# shellcheck source=packaging/test/common.sh
. "$tests/common.sh"

deb=$(find "$dist" -name "heliograph_$(echo "$version" | tr - '~')_*.deb")
[ -n "$deb" ] || skip_the_rest "this machine can't make one"

# The tests' package is not compressed, to save time.
satisfies_lintian() {
  lintian --allow-root --profile debian --fail-on error,warning \
    --suppress-tags uses-no-compression-for-control-tarball,uses-no-compression-for-data-tarball "$deb"
}

if [ "${3:-}" != inside ]; then
  if command -v lintian >/dev/null; then
    test_that "lintian reports no error or warning" satisfies_lintian
  else
    echo "skipped: deb: no lintian"
  fi
  require_mounts
  exec unshare --mount sh "$0" "$dist" "$work" inside
fi

root=$work/overlay/root
mkdir "$work/overlay"
mount -t tmpfs overlay "$work/overlay"
mkdir "$root" "$work/overlay/changes" "$work/overlay/work"
mount -t overlay -o "lowerdir=/,upperdir=$work/overlay/changes,workdir=$work/overlay/work" overlay "$root" \
  2>"$work/said" || skip_the_rest "no overlay: $(head -n 1 "$work/said")"
mount -t proc proc "$root/proc"
for directory in dev run tmp; do
  mount -t tmpfs "$directory" "$root/$directory"
done
cp -a /dev/null /dev/random /dev/urandom "$root/dev/"
cp "$deb" "$root/tmp/heliograph.deb"
unit=/usr/lib/systemd/system/heliograph.service
wanted=$root/etc/systemd/system/multi-user.target.wants/heliograph.service

inside() {
  env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin "$(command -v chroot)" "$root" "$@"
}
for file in usr/bin/dpkg var/lib/dpkg/status; do
  [ -e "$root/$file" ] || skip_the_rest "/$file is not on the root file system"
done
[ ! -e "$root/etc/heliograph" ] || skip_the_rest "this machine has heliograph installed"

installs() {
  inside dpkg --install /tmp/heliograph.deb && [ -L "$wanted" ] &&
    [ "$(inside stat -c '%U:%G %a' /var/lib/heliograph /etc/heliograph /usr/lib/heliograph | tr '\n' ,)" = \
      "heliograph:heliograph 750,root:heliograph 750,root:root 755," ] &&
    lists "$root/usr/lib/heliograph/sbom.cdx.json" generic/openjdk@
}
test_that "it installs, with a user, a data directory, an enabled unit and a bill of materials" installs

unit_is_sound() {
  inside systemd-analyze verify --man=no "$unit" >"$work/verified" 2>&1 && ! grep heliograph "$work/verified"
}
if [ -e "$root/usr/bin/systemd-analyze" ]; then
  test_that "systemd verifies the unit" unit_is_sound
else
  echo "skipped: deb: no systemd-analyze"
fi

of_unit() {
  sed -n "s/^$1=//p" "$root$unit"
}

exec_service() {
  # shellcheck disable=SC2046 # words are separated by spaces
  exec env -i PATH=/usr/bin:/bin $(of_unit Environment) "$short_lived" "$(command -v chroot)" \
    "--userspec=$(of_unit User):$(of_unit Group)" "$root" $(of_unit ExecStart) "$@"
}

serves() {
  start_server exec_service && takes_and_finds_a_trace && serves_the_ui && stop_server
}
test_that "the unit's command serves the UI, finds a trace and stops" serves

# Runs the unit's reload command against a process that SIGHUP ends.
reload_sends_sighup() {
  env --default-signal=HUP sleep 120 &
  target=$!
  # shellcheck disable=SC2046 # words are separated by spaces
  inside $(of_unit ExecReload | sed "s/[$]MAINPID/$target/") || kill "$target"
  status=0
  wait "$target" || status=$?
  [ "$(kill -l "$status")" = HUP ]
}
test_that "the unit's reload sends SIGHUP" reload_sends_sighup

data() {
  find "$root/var/lib/heliograph" -type f -exec cksum {} + | sort
}

removal_keeps_data() {
  echo 'traces.retention: 14d' >>"$root/etc/heliograph/heliograph.yaml"
  : >"$root/usr/lib/heliograph/lib/server.aot"
  before=$(data)
  inside dpkg --remove heliograph && [ ! -e "$root/usr/lib/heliograph" ] && [ ! -L "$root/usr/bin/heliograph" ] &&
    data | grep -q /ingest-log/ && [ "$(data)" = "$before" ] && grep -q 14d "$root/etc/heliograph/heliograph.yaml"
}
test_that "a removal keeps the data and the settings" removal_keeps_data

purge_deletes_data() {
  inside dpkg --purge heliograph && [ ! -e "$root/var/lib/heliograph" ] && [ ! -e "$root/etc/heliograph" ] &&
    [ ! -L "$wanted" ]
}
test_that "a purge deletes them" purge_deletes_data
