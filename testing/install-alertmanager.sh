#!/bin/sh
# Unpacks Debian's Alertmanager. Installing the package would start a service on all interfaces.
#
# usage: testing/install-alertmanager.sh DIRECTORY
set -eu

[ $# -eq 1 ] || {
  sed -n '4s/^# //p' "$0" >&2
  exit 2
}
package=$(mktemp -d)
trap 'rm -r "$package"' EXIT
(cd "$package" && apt-get -qq download prometheus-alertmanager && dpkg -x ./*.deb .)

# Debian's build does not start without its templates at this path, so the first run needs root.
templates=/usr/share/prometheus/alertmanager
if [ ! -f "$templates/default.tmpl" ]; then
  install -D -m 644 -t "$templates" "$package$templates"/*.tmpl
fi
install -D "$package/usr/bin/prometheus-alertmanager" "$1/alertmanager"
