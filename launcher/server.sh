# A server in the background on ports that are free, for train.sh and stages.sh: $server is its process
# and $server_output the file that it writes to.

free_ports="--otlp-grpc-address 127.0.0.1:0 --otlp-http-address 127.0.0.1:0 --query-address 127.0.0.1:0"

# Waits until it is ready. Fails when it ends before, or takes more than $1 seconds.
await_server() {
  tenths=$(($1 * 10))
  until grep -q ' ready ' "$server_output"; do
    kill -0 "$server" 2>/dev/null && [ "$tenths" -gt 0 ] || return 1
    tenths=$((tenths - 1))
    sleep 0.1
  done
}

# Its port for otlp_grpc, otlp_http or query.
server_port() {
  sed -n "s/.* ready.* $1=\"\([0-9]*\)\".*/\1/p" "$server_output"
}

# Whether something listens on a TCP port; 2 when that cannot be determined.
is_listening() {
  if [ -r /proc/net/tcp ]; then
    hex=$(printf '%04X' "$1")
    cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |
      awk -v port=":$hex" '$4 == "0A" && substr($2, length($2) - 4) == port { found = 1 }
        END { exit !found }'
  elif command -v lsof >/dev/null 2>&1; then
    lsof -nP -iTCP:"$1" -sTCP:LISTEN >/dev/null 2>&1
  else
    return 2
  fi
}

# Takes the name of a program, and then its ports.
require_free_ports() {
  port_user=$1
  shift
  for port in "$@"; do
    ! is_listening "$port" ||
      fail "port $port, for $port_user: in use; stop the process that listens on it, such as a running heliograph"
  done
}

# Keeps the user's TLS and authentication from a server that is the launcher's own, and from its clients.
forget_access() {
  # shellcheck disable=SC2046 # names have no spaces
  unset HELIOGRAPH_TOKEN HELIOGRAPH_CA_FILE $(env | sed -nE 's/^(HELIOGRAPH_(AUTH|TLS)_[A-Z_]*)=.*/\1/p')
}

# Fails the command $1, whose load uses neither TLS nor a token, if either is configured. This avoids
# starting an unprotected server when the user asked for a protected one.
require_open_server() {
  case ${HELIOGRAPH_AUTH_ENABLED:-false} in
    [Ff][Aa][Ll][Ss][Ee]) guard=${HELIOGRAPH_TLS_CERTIFICATE_FILE:+HELIOGRAPH_TLS_CERTIFICATE_FILE} ;;
    *) guard=HELIOGRAPH_AUTH_ENABLED ;;
  esac
  [ -z "$guard" ] ||
    fail "$1: $guard is set, but the demo load has no token and no TLS (unset it, or use heliograph run)"
}
