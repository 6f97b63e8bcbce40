# The programs: which command is which main class of which module, and how its JVM is started.

program_modules=server,demo,cli

# Sets program to module:main-class of a command, and subcommand to what its arguments begin with.
program_of() {
  subcommand=
  case $1 in
    run) program=server:io.heliograph.server.Heliograph ;;
    verify) program=server:io.heliograph.server.Verify ;;
    repair) program=server:io.heliograph.server.Repair ;;
    restore) program=server:io.heliograph.server.Restore ;;
    load) program=demo:io.heliograph.demo.Demo ;;
    alerts | analyze | apply | attributes | backtest | calendar | changes | clocks | compare | complete | completion | correlate | delete | dependencies | \
      detection | documents | errors | explain | export | hosts | import | incident | incidents | latency | limits | logs | mcp | metrics | patterns | pods | plan | profile | retention | \
      rules | secrets | servers | services | shards | silence | slos | slow-queries | teams | tokens | trace | traces | usage | whoami)
      program=cli:io.heliograph.cli.HeliographCli
      subcommand=$1
      ;;
    *) return 1 ;;
  esac
}

# The class path of a module's program.
class_path_of() {
  directory=$(jars)
  class_path=
  while IFS= read -r jar; do
    class_path=$class_path${class_path:+:}$directory/$jar
  done <"$directory/$1.classpath"
  echo "$class_path"
}

# Adds the jars in the directory HELIOGRAPH_EXTRA_JARS to class_path. They come last and are not used in
# training: they replace none of the server's classes, and the AOT cache is valid with and without them.
add_extra_jars() {
  [ -n "${HELIOGRAPH_EXTRA_JARS:-}" ] && [ -z "${training:-}" ] || return 0
  for jar in "$HELIOGRAPH_EXTRA_JARS"/*.jar; do
    if [ ! -r "$jar" ] || [ "${jar#*:}" != "$jar" ]; then
      fail "HELIOGRAPH_EXTRA_JARS: cannot use $jar (expected: a directory of readable jars, no colon in their paths)"
    fi
    class_path=$class_path:$jar
  done
}

ui_directory() {
  if [ -n "$packaged" ]; then echo "$root/ui"; else echo "$root/ui/dist"; fi
}

# The width of the terminal; 0 where it is not known.
terminal_columns() {
  size=$(stty size 2>/dev/null </dev/tty) || size="0 0"
  echo "${size#* }"
}

# The JVM decodes arguments and file names by the locale. Under cron there is none, and in a container the
# named one is often not installed. Both mean ASCII, so "Zürich" would lose its "ü". Another charset is kept.
use_utf8() {
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
    C | POSIX | UTF-8 | *.[Uu][Tt][Ff]*8)
      if [ -d /usr/lib/locale/C.utf8 ] || [ -d /usr/lib/locale/C.UTF-8 ]; then export LC_ALL=C.UTF-8; fi
      ;;
  esac
}

# Replaces the shell with the program (exec), so that signals reach the JVM.
#
# The server's heap may grow to half of the memory of the machine or its cgroup, which the JVM reads
# itself; -Xmx overrides that. The cap of 28 GiB keeps compressed pointers, which the AOT cache needs.
# A full collection shrinks the heap at once, so that an idle server returns its memory.
# Netty's search for leaked buffers takes stack traces of those it watches; tests leave it on.
# Brotli would leave its native library in /tmp at each start. Armeria needs its classes, but uses gzip
# if that library cannot be loaded. Words of HELIOGRAPH_JAVA_OPTS come last, so that they win.
# With print_only it prints the words of the command, one a line, and does not exec.
exec_program() {
  module=${1%%:*}
  main=${1#*:}
  shift
  [ -z "$subcommand" ] || set -- "$subcommand" "$@"
  use_utf8
  class_path=$(class_path_of "$module")
  [ "$module" != server ] || add_extra_jars
  set -- -cp "$class_path" "$main" "$@"
  case $module in
    server)
      MALLOC_ARENA_MAX=$(malloc_arenas)
      export MALLOC_ARENA_MAX
      # shellcheck disable=SC2046,SC2086 # options are separated by spaces
      set -- $(collector_options) $(initial_heap_options) $(compiler_options) $(page_options) \
        $(compiler_thread_options) \
        -XX:MaxRAMPercentage=50 -XX:ErgoHeapSizeLimit=28g -XX:-ShrinkHeapInSteps -XX:+ExitOnOutOfMemoryError \
        -Dio.netty.leakDetection.level=disabled -Dhttp.maxConnections=64 -Dbrotli4j.library.path=none \
        "-Dheliograph.ui=$(ui_directory)" \
        "-XX:CompileCommandFile=$parts/compile-commands.txt" ${HELIOGRAPH_JAVA_OPTS:-} "$@"
      ;;
    *)
      # Transfers run long enough to gain from the optimizing compiler. The later option wins.
      case $subcommand in export | import) set -- -XX:TieredStopAtLevel=4 "$@" ;; esac
      set -- -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx192m \
        -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8 "$@"
      # A JVM cannot ask a terminal for its width.
      [ ! -t 1 ] || set -- "-Dheliograph.columns=$(terminal_columns)" "$@"
      ;;
  esac
  # The AOT cache from train.sh. The JVM validates it and silently ignores it if it does not match, such
  # as with a collector set in HELIOGRAPH_JAVA_OPTS. It caches classes but no method profiles: profiles
  # from seconds of light load would mislead the JIT compiler and permanently slow a busy server.
  learnt=$(jars)/$module.aot
  if [ -n "${training:-}" ]; then
    set -- "-XX:AOTCacheOutput=$learnt" -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining "$@"
  elif [ -e "$learnt" ]; then
    set -- "-XX:AOTCache=$learnt" '-Xlog:aot*=off' -Xlog:cds=off "$@"
  fi
  # Libraries that still use Unsafe are known; the JDK's warning would be each program's first lines.
  set -- "$java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    "$(object_header_option)" "$@"
  if [ -n "${print_only:-}" ]; then
    printf '%s\n' "$@"
  else
    # Training runs at low priority.
    exec ${training:+nice -n 19} "$@"
  fi
}
