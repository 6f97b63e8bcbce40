#!/bin/sh
# Prints what the page "Send data" shows for a client. ui/src/home/languages.test.ts compares the two.
#
# usage: testing/clients/shown.sh FILE ENDPOINT [NEED...]
#     FILE is one of ui/src/home/commands, ENDPOINT the URL of its port, a NEED token, tls or certificate
set -eu

file=$(dirname -- "$(readlink -f -- "$0")")/../../ui/src/home/commands/$1
endpoint=$2
shift 2
case " $* " in
  *" tls "*) ;;
  *) set -- "$@" plain ;;
esac

awk -F ' # if ' -v endpoint="$endpoint" -v holding=" $* " '
  { sub("http://localhost:431[789]", endpoint) }
  NF < 2 { print; next }
  {
    count = split($2, needs, " or ")
    for (i = 1; i <= count; i++) if (index(holding, " " needs[i] " ")) { print $1; next }
  }' "$file"
