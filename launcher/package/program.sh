# The program as the archive, the Debian package and the image have it:
#
#   bin/  the launcher      lib/  the jars      ui/  the pages      runtime/  Java
#   docs/  the manual       sbom.cdx.json  the bill of materials

# Makes $program_tree, once.
stage_program() {
  program_tree=$staging/heliograph-$version
  [ ! -d "$program_tree" ] || return 0
  build_all
  mkdir -p "$program_tree/bin/launcher"
  cp "$root/heliograph" "$program_tree/bin/"
  for part in say jdk build machine programs demo doctor server train; do
    cp "$parts/$part.sh" "$program_tree/bin/launcher/"
  done
  cp "$parts/compile-commands.txt" "$program_tree/bin/launcher/"
  # Exclude the AOT cache, which is valid only for the JVM that wrote it.
  mkdir "$program_tree/lib"
  cp "$(jars)"/*.jar "$(jars)"/*.classpath "$program_tree/lib/"
  cp -R "$root/ui/dist" "$program_tree/ui"
  cp -R "$root/LICENSE" "$root/README.md" "$root/CHANGELOG.md" "$root/docs" "$program_tree/"
  link_runtime "$program_tree/runtime"
  packager program "$version" "$program_tree" "$stamps/origins" "$root/ui"
  chmod -R u+w,go-w,a+rX "$program_tree"
}

link_runtime() {
  say "linking the Java runtime"
  modules=$(awk '/^[a-z]/ { printf "%s%s", comma, $1; comma = "," }' "$root/packaging/modules.txt")
  "$java_home/bin/jlink" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 --add-modules "$modules" \
    --no-header-files --no-man-pages --output "$1" >&2 ||
    fail "jlink failed, see above (expected: a JDK that supports jlink, such as Temurin)"
  uname -sm >"$1/platform"
  # The shared archive of the JDK's classes, for the object headers that all programs run with.
  "$1/bin/java" -Xshare:dump "$(object_header_option)" -XX:+UseSerialGC >"$staging/dump.txt" ||
    fail "the new runtime does not run: $(tail -n 1 "$staging/dump.txt")"
}
