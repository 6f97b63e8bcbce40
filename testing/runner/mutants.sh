# The command "test --mutants": mutation testing with PIT. See testing/README.md.
#
# Much of the code is tested from other modules: the deletion of rows in storage/core runs in the
# tests of trace-store. So PIT runs once, from its command line, on the class paths of all modules
# that have selected tests.
# shellcheck disable=SC2086 # lists are separated by spaces

test_mutants() {
  results=$root/target/mutants/$mutated
  rm -rf "$results/work" "$results/report"
  mkdir -p "$results/work"
  select_mutants
  say "source files: $(grep -c . "$results/sources"), test classes: $(grep -c . "$results/tests")"
  build_for_mutants
  if ! run_pit >"$results/pit.log" 2>&1 || ! grep -qs '^</mutations>' "$results/report/mutations.xml"; then
    tail -n 20 "$results/pit.log" >&2
    fail "PIT failed: $results/pit.log"
  fi
  rm -rf "$results/work"
  summarize_mutants
}

# The rows of testing/mutants.txt for an area, without their first column. For a package or class,
# one row with the tests of the rows that it overlaps. The "only" of a row does not apply to a larger
# package, whose other code needs the tests of its module.
mutant_rows() {
  awk -v name="${1#io.heliograph.}" '
    /^#/ || NF == 0 { next }
    { area = $1; $1 = "" }
    area == name { print; is_area = 1 }
    index(name ".", $2 ".") == 1 { $2 = ""; tests = tests $0; next }
    index($2 ".", name ".") == 1 { $2 = ""; sub(/ only /, " "); tests = tests $0 }
    END { if (!is_area) print name, tests }' "$root/testing/mutants.txt"
}

# The source files of a package and its subpackages, or of a class, relative to the root.
sources_named() (
  cd "$root" || exit
  path=src/main/java/io/heliograph/$(echo "$1" | tr . /)
  for module in $(java_modules); do
    find "$module/$path" "$module/$path.java" -name '*.java' ! -name package-info.java 2>/dev/null || true
  done
)

# Keeps about $sample percent of the files on standard input. The choice depends only on the seed
# and the file's path, so runs before and after a change have the same sample.
sampled() {
  while read -r file; do
    hash=$(echo "$seed $file" | cksum)
    [ $((${hash%% *} % 100)) -ge "${sample:-100}" ] || echo "$file"
  done
}

modules_of_files() {
  sed 's|/src/.*||' "$@" | sort -u
}

classes_of_files() {
  sed 's|.*/java/||; s|\.java$||; s|/|.|g' "$@"
}

# Writes the lists of source files and test files.
select_mutants() {
  : >"$results/sources"
  testers=
  while read -r subject others; do
    files=$(sources_named "$subject")
    [ -n "$files" ] || fail "--mutants: '$subject' (expected: a package, a class or an area of testing/mutants.txt)"
    files=$(echo "$files" | sort | sampled)
    [ -n "$files" ] || continue
    echo "$files" >>"$results/sources"
    case " $others " in
      *' only '*) testers="$testers $(printf '%s\n' $others | grep -vx only)" ;;
      *) testers="$testers $(echo "$files" | modules_of_files) $others" ;;
    esac
  done <<END
$(mutant_rows "$mutated")
END
  [ -s "$results/sources" ] || fail "--sample: no source file is in the sample"
  for tester in $(printf '%s\n' $testers | sort -u); do
    tests_named "$tester" | grep . || fail "--mutants: no tests in '$tester'"
  done >"$results/tests"
}

# The files of a module's unit tests, or the file of a test class, relative to the root. The tests of
# released formats are left out, because they only run in their module's directory.
tests_named() (
  cd "$root" || exit
  if [ -d "$1" ]; then
    find "$1/src/test" -name '*Test.java' ! -name 'Released*'
  else
    find $(java_modules | sed 's|$|/src/test|') -name "$1.java" 2>/dev/null
  fi
)

# Compiles the selected modules. Sets PIT's class path, and writes that of the tests.
build_for_mutants() {
  tested=$(modules_of_files "$results/tests")
  say "building $(echo "$tested" | xargs)"
  "$root/mvnw" -q -f "$root/pom.xml" --batch-mode -T 2 -P unchecked -Dmaven.test.skip=false -Dheliograph.mutants \
    -pl "$(joined , $tested)" -am test-compile dependency:build-classpath -Dmdep.outputFile=target/mutants-classpath.txt >&2 ||
    fail "the Java build failed, see above"
  pit_class_path=$(cat "$root/target/mutants-classpath.txt")
  for module in $tested; do
    built=$root/$module/target
    echo "$built/unchecked/test-classes:$built/unchecked/classes:$(cat "$built/mutants-classpath.txt")"
  done | tr : '\n' | awk '!seen[$0]++' >"$results/classpath"
}

# A mutant may write or delete files at a wrong path, and one that times out leaves its temporary
# files. So the tests run in a directory of their own.
run_pit() (
  cd "$results/work" || exit
  set -f
  test_options=$(sed -n 's|^ *<\(test\.\)\{0,1\}jvm\.options>\(.*\)</.*|\2|p' "$root/pom.xml" | xargs)
  "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$pit_class_path" \
    org.pitest.mutationtest.commandline.MutationCoverageReport \
    --classPathFile "$results/classpath" --mutableCodePaths '*/classes' \
    --sourceDirs "$(joined , $(modules_of_files "$results/sources" | sed 's|.*|../../../../&/src/main/java|'))" \
    --targetClasses "$(joined , $(classes_of_files "$results/sources" | sed 's|.*|& &$*|'))" \
    --targetTests "$(joined , $(classes_of_files "$results/tests"))" --excludedGroups slow \
    --argLine "$test_options" --jvmArgs "-Djava.io.tmpdir=$results/work" --timeoutConst 8000 \
    --historyInputLocation "$results/history" --historyOutputLocation "$results/history" \
    --reportDir "$results/report" --outputFormats XML,HTML ${PIT_OPTIONS:---threads 2}
)

# Prints the mutants that no test has killed, then the totals. PIT's report has a line for each
# mutant. A mutant that the JVM cannot load does not count.
summarize_mutants() {
  classes_of_files "$results/sources" | paste - "$results/sources" | awk -F '\t' '
    function element(name,  text) {
      text = $0
      sub(".*<" name ">", "", text)
      sub("<.*", "", text)
      return text
    }
    NR == FNR { files[$1] = $2; next }
    !/^<mutation / || /status=.NON_VIABLE/ { next }
    { total++ }
    /status=.TIMED_OUT/ { timeouts++ }
    /status=.(KILLED|TIMED_OUT|MEMORY_ERROR)/ { killed++; next }
    {
      class = element("mutatedClass")
      sub(/\$.*/, "", class)
      match($0, /status=.[A-Z_]*/)
      status = tolower(substr($0, RSTART + 8, RLENGTH - 8))
      change = element("description")
      gsub(/[a-z0-9\/]*\//, "", change)
      gsub(/&quot;/, "\"", change)
      print files[class] ":" element("lineNumber") ": " status ": " change | "sort -t : -k 1,1 -k 2,2n"
    }
    END {
      close("sort -t : -k 1,1 -k 2,2n")
      printf "%d of %d mutants killed (%.1f %%), %d of them by a timeout\n",
        killed, total, total ? 100 * killed / total : 0, timeouts
    }' - "$results/report/mutations.xml"
}
