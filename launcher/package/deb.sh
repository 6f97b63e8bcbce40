# The Debian package: the program in /usr/lib/heliograph, and the files of packaging/debian.

package_deb() {
  stage_program
  say "packing the Debian package"
  tree=$staging/deb
  mkdir -p "$tree/DEBIAN" "$tree/usr/bin" "$tree/usr/lib/systemd/system" "$tree/usr/share/doc/heliograph" \
    "$tree/usr/share/lintian/overrides" "$tree/usr/share/man/man1" "$tree/etc/heliograph"
  cp -RP "$program_tree" "$tree/usr/lib/heliograph"
  strip_runtime "$tree/usr/lib/heliograph/runtime"
  ln -s ../lib/heliograph/bin/heliograph "$tree/usr/bin/heliograph"
  for file in docs README.md CHANGELOG.md; do
    mv "$tree/usr/lib/heliograph/$file" "$tree/usr/share/doc/heliograph/"
  done
  from=$root/packaging/debian
  install -m 644 "$from/copyright" "$tree/usr/share/doc/heliograph/"
  install -m 644 "$from/heliograph.service" "$tree/usr/lib/systemd/system/"
  install -m 644 "$from/heliograph.yaml" "$from/environment" "$tree/etc/heliograph/"
  install -m 755 "$from/postinst" "$from/prerm" "$from/postrm" "$tree/DEBIAN/"
  install -m 644 "$from/lintian-overrides" "$tree/usr/share/lintian/overrides/heliograph"
  gzip -9n <"$from/heliograph.1" >"$tree/usr/share/man/man1/heliograph.1.gz"
  # With a tilde, a snapshot comes before its release.
  debian_version=$(echo "$version" | tr - '~')
  sed -e "s/@VERSION@/$debian_version/" -e "s/@DATE@/$(date -Ru)/" "$from/changelog" |
    gzip -9n >"$tree/usr/share/doc/heliograph/changelog.gz"
  (cd "$tree" && find etc -type f | sort | sed 's|^|/|') >"$tree/DEBIAN/conffiles"
  (cd "$tree" && find usr -type f -exec md5sum {} + | sort -k 2) >"$tree/DEBIAN/md5sums"
  architecture=$(dpkg --print-architecture)
  sed -e "s/@VERSION@/$debian_version/" -e "s/@ARCHITECTURE@/$architecture/" \
    -e "s/@SIZE@/$(du -sk "$tree" | cut -f 1)/" -e "s/@GLIBC@/$(glibc_needed)/" \
    "$from/control" >"$tree/DEBIAN/control"
  made=heliograph_${debian_version}_$architecture.deb
  # Most of it is jars, of which xz makes little more than gzip in ten times as long.
  compression=gzip
  [ -z "$fast" ] || compression=none
  dpkg-deb --root-owner-group "-Z$compression" --build "$tree" "$staging/$made" >/dev/null
}

# The JVM itself keeps its symbols; packaging/debian/lintian-overrides has the reason.
strip_runtime() {
  find "$1" -type f \( -name '*.so' -o -perm -u+x \) ! -name libjvm.so \
    -exec strip --strip-unneeded --remove-section=.comment --remove-section=.note {} +
}

# The newest version of glibc that the runtime takes a symbol of.
glibc_needed() {
  find "$program_tree/runtime" -type f \( -name '*.so' -o -path '*/bin/*' \) \
    -exec grep -aoh 'GLIBC_2[0-9.]*' {} + | sort -V | tail -n 1 | cut -d _ -f 2
}
