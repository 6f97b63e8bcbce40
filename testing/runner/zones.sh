# The part of soak with three zones: network namespaces that it makes and removes, and ZoneSoak of the
# server's tests in one of them. No link leads to the host's network.
#
#   zone N (1 to 3)  10.77.0.N ---- switch ---- 10.77.0.4  clients
#                    10.77.N.1 ---------------- 10.77.N.2  (never cut: a client inside the zone)

# Runs the given number of rounds, or prints why it cannot.
soak_zones() {
  namespaces=heliograph-$$-
  made=
  trap remove_zones EXIT
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 143' TERM
  if ! obstacle=$(zones_obstacle); then
    echo "skipped: zones: $obstacle"
    return
  fi
  zones=$root/target/zones
  rm -rf "$zones"
  mkdir -p "$zones" "$root/bench/results"
  build_zone_soak
  make_zones
  say "zones: rounds (several minutes each): $1; process logs are in target/zones"
  drive_zones "$1"
  remove_zones
  say "done, the result is in bench/results/zones.md"
}

# Prints why there can be no zones here, and fails then.
zones_obstacle() {
  if [ "$(id -u)" != 0 ]; then
    echo "network namespaces need root"
  elif ! command -v ip >/dev/null 2>&1; then
    echo "no command ip (expected: Linux with iproute2)"
  elif ! netns_error=$(ip netns add "${namespaces}trial" 2>&1 && ip netns delete "${namespaces}trial" 2>&1); then
    echo "ip netns: $netns_error"
  else
    return 0
  fi
  return 1
}

# Servers and brokers are those that run and cluster start.
build_zone_soak() {
  build_java
  build_brokers
  program_of run
  (print_only=yes && exec_program "$program") >"$zones/server-command"
  (print_only=yes && exec_broker) >"$zones/broker-command"
  say "building the server's tests"
  "$root/mvnw" -q -f "$root/pom.xml" --batch-mode -T 2 -P unchecked -Dmaven.test.skip=false -pl testing/system -am \
    test-compile dependency:build-classpath -Dmdep.outputFile=target/test-classpath.txt \
    >"$zones/build.log" 2>&1 || fail "the build failed: target/zones/build.log"
  built=$root/testing/system/target
  driver_class_path=$built/unchecked/test-classes:$(cat "$built/test-classpath.txt")
}

make_zones() {
  for host in switch clients 1 2 3; do
    made="$made $namespaces$host"
    ip netns add "$namespaces$host"
    ip_of "$host" link set lo up
  done
  ip_of switch link add switch up type bridge
  plug_in clients 4
  for zone in 1 2 3; do
    plug_in "$zone" "$zone"
    ip_of "$zone" link add inside type veth peer name "inside$zone" netns "${namespaces}clients"
    bring_up "$zone" inside "10.77.$zone.1"
    bring_up clients "inside$zone" "10.77.$zone.2"
  done
}

ip_of() {
  namespace=$namespaces$1
  shift
  ip -n "$namespace" "$@"
}

# Connects a host to the switch, with the number that its addresses end in. It knows its neighbours for
# good: asking for one in vain would tell a sender that it is cut off, which no router far away does.
plug_in() {
  ip_of "$1" link add eth0 address "02:00:00:00:00:0$2" type veth peer name "port$2" netns "${namespaces}switch"
  ip_of switch link set "port$2" master switch up
  bring_up "$1" eth0 "10.77.0.$2"
  for other in 1 2 3 4; do
    [ "$other" = "$2" ] ||
      ip_of "$1" neighbour add "10.77.0.$other" lladdr "02:00:00:00:00:0$other" dev eth0 nud permanent
  done
}

bring_up() {
  ip_of "$1" address add "$3/24" dev "$2"
  ip_of "$1" link set "$2" up
}

# In the background, so that a signal to this shell is acted on at once. ZONE_FAULTS chooses
# among the faults of ZoneFault.java, as in CUT_BOTH,PAUSE_HOLDER.
drive_zones() {
  ip netns exec "${namespaces}clients" "$java" --enable-native-access=ALL-UNNAMED \
    --sun-misc-unsafe-memory-access=allow -ea -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    ${ZONE_FAULTS:+"-Dheliograph.test.faults=$ZONE_FAULTS"} \
    -cp "$driver_class_path" io.heliograph.server.ZoneSoak \
    "$namespaces" "$zones" "$1" "$root/bench/results/zones.md" "$(describe_run "$(commit_of_sources)")" &
  wait $! || fail "the zones failed, see above and target/zones"
}

# Whatever runs in these namespaces was started by this soak. The clients go first: they start the rest.
remove_zones() {
  trap '' HUP INT TERM
  for namespace in $made; do
    for process in $(ip netns pids "$namespace" 2>/dev/null); do
      kill -KILL "$process" 2>/dev/null || true
    done
    ip netns delete "$namespace" 2>/dev/null || true
  done
  made=
  trap - EXIT HUP INT TERM
}
