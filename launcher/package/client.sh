# The Java client as a Maven repository: its two modules with sources and bills of materials, and the
# pom that is their parent.

package_client() {
  build_java
  say "packing the Java client"
  made=maven
  group=$staging/maven/io/heliograph
  mkdir -p "$group/heliograph/$version"
  cp "$root/pom.xml" "$group/heliograph/$version/heliograph-$version.pom"
  stage_artifact proto
  stage_artifact query-client
  packager client "$version" "$staging/maven" "$root/proto" "$root/clients/query-client"
}

stage_artifact() {
  jar=heliograph-$1-$version.jar
  artifact=$group/heliograph-$1/$version/${jar%.jar}
  mkdir -p "${artifact%/*}" "$staging/sources-$1/META-INF"
  cp "$(jars)/$jar" "$artifact.jar"
  module_path=$root/$(module_directory "$1")
  cp "$module_path/pom.xml" "$artifact.pom"
  built_in=$(dirname -- "$(grep -m 1 -F "/$jar" "$stamps/origins")")
  for sources in "$module_path/src/main/java" "$built_in"/generated-sources/protobuf/*; do
    [ ! -d "$sources" ] || cp -R "$sources/." "$staging/sources-$1"
  done
  cp "$root/LICENSE" "$staging/sources-$1/META-INF/"
  "$java_home/bin/jar" -J-XX:TieredStopAtLevel=1 --create ${fast:+--no-compress} \
    --file "$artifact-sources.jar" -C "$staging/sources-$1" .
}
