# Apache Kafka's brokers, for cluster and soak. They are built and downloaded when first needed, and
# kept apart from the programs, so that no distribution has them.

# Runs a function of build.sh for the brokers.
for_brokers() (
  program_modules=kafka-brokers
  stamps=$stamps/brokers
  "$@"
)

build_brokers() {
  for_brokers build_java broker_sources
}

broker_sources() {
  find "$root/pom.xml" "$root/testing/kafka-brokers/pom.xml" \
    "$root/testing/kafka-brokers/src/main" -type f "$@" -print
}

# Execs a broker with settings, NAME=VALUE each; print_only is as for exec_program.
exec_broker() {
  set -- "$java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    "$(object_header_option)" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms48m -Xmx256m \
    -XX:+ExitOnOutOfMemoryError -cp "$(for_brokers class_path_of kafka-brokers)" \
    io.heliograph.kafkabrokers.BrokerProgram "$@"
  if [ -n "${print_only:-}" ]; then printf '%s\n' "$@"; else exec "$@"; fi
}
