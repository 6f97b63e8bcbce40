# Selects the modules that "heliograph test" runs. A module is a directory: one of pom.xml's, or ui,
# or launcher. Lists have one module per line.

java_modules() {
  sed -n 's|^ *<module>\(.*\)</module>$|\1|p' "$root/pom.xml"
}

all_modules() {
  java_modules
  printf '%s\n' ui launcher
}

artifact_of() {
  sed -n 's|^  <artifactId>\(.*\)</artifactId>$|\1|p' "$root/$1/pom.xml"
}

# The modules that a name stands for: a module, a folder of modules, or an artifact ID with or
# without "heliograph-". Prints nothing for an unknown name.
modules_named() {
  for module in $(all_modules); do
    case $module in
      "${1%/}" | "${1%/}"/* | */"$1") echo "$module" ;;
      ui | launcher) ;;
      *) [ "$(artifact_of "$module")" != "heliograph-${1#heliograph-}" ] || echo "$module" ;;
    esac
  done
}

# The modules of a part of "heliograph test --part". Every module is in exactly one part.
modules_of_part() {
  case $1 in
    modules) java_modules | grep -vx testing/system ;;
    system) echo testing/system ;;
    ui) echo ui ;;
    tools) echo launcher ;;
  esac
}

# Files that differ from the point where this branch left its upstream (or main), including
# uncommitted and new ones.
changed_files() {
  base=$(git -C "$root" merge-base HEAD '@{upstream}' 2>/dev/null ||
    git -C "$root" merge-base HEAD main 2>/dev/null || echo HEAD)
  git -C "$root" diff --name-only --no-renames "$base" &&
    git -C "$root" ls-files --others --exclude-standard
}

# The modules that own the files on standard input.
owning_modules() {
  known=$(all_modules)
  while IFS= read -r file; do
    case $file in
      pom.xml | .mvn/*) java_modules ;;
      heliograph | .ci/* | testing/launcher/* | testing/runner/* | testing/slow-tests.txt | testing/mutants.txt) echo launcher ;;
      proto/heliograph/* | otlp/*/Convention.java) echo ui ;;
    esac
    for module in $known; do
      case $file in "$module"/*) echo "$module" ;; esac
    done
  done | sort -u
}

# The names of the *IT classes in the given modules.
integration_tests_of() {
  for module in "$@"; do
    find "$root/$module/src/test" -name '*IT.java' 2>/dev/null | sed 's|.*/||; s|\.java$||'
  done
}

# The names that "heliograph test --slow" takes.
slow_tests() {
  awk '/^[^#]/ { print $1 }' "$root/testing/slow-tests.txt"
}

# Marks the given Java modules for the profile "unselected" of pom.xml, which skips the unit tests
# of all others.
mark_selected() {
  for module in $(java_modules); do
    rm -f "$root/$module/target/selected"
  done
  for module in "$@"; do
    mkdir -p "$root/$module/target"
    : >"$root/$module/target/selected"
  done
}
