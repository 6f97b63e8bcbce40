# Prints the result of a command as that of a test: its name, then the command.
check() {
  checked=$1
  shift
  if ("$@") >&2; then echo "ok $checked"; else echo "not ok $checked"; fi
}
