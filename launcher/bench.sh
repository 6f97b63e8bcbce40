# The command bench: runs the benchmarks of a clone. bench/README.md and evaluation/README.md describe them.

# Prints the words that start the program of a command, one a line, without its subcommand.
print_program() (
  program_of "$1"
  subcommand=
  print_only=yes
  exec_program "$program"
)

run_bench() {
  require_java
  # These open the UI's pages.
  case ${1:-} in pages | firm | full-load) build_ui ;; esac
  program_modules=$program_modules,evaluation
  stamps=$root/target/launcher/bench
  build_java
  # Measure servers with the AOT cache, which they have from their second start.
  [ -e "$(jars)/server.aot" ] || train || true
  print_program run >"$stamps/server-command"
  print_program traces >"$stamps/cli-command"
  exec "$java" -XX:+UseSerialGC -Xmx1g --enable-native-access=ALL-UNNAMED \
    "$(object_header_option)" \
    "-Dheliograph.root=$root" "-Dheliograph.bench.server-command=$stamps/server-command" \
    "-Dheliograph.bench.cli-command=$stamps/cli-command" \
    -cp "$(class_path_of evaluation)" io.heliograph.evaluation.Evaluation "$@"
}
