package io.heliograph.analysis.clock;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import io.heliograph.analysis.host.HostNames;
import io.heliograph.analysis.host.HostNames.Name;
import io.heliograph.api.v1.ClockOffset;
import io.heliograph.base.warning.Warning;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The clock offsets of all hosts in a range. Confined to the call's thread. */
public final class HostClocks {

  /** The offset of a pair is the peer's clock minus the host's. */
  record Pair(Name host, Name peer) {

    private static final Comparator<Pair> ORDER =
        Comparator.comparing(Pair::host).thenComparing(Pair::peer);

    private Pair reversed() {
      return new Pair(peer, host);
    }

    private boolean isSorted() {
      return host.compareTo(peer) < 0;
    }
  }

  private final CallScan.Request scan;
  private final HostNames names;
  private final ClockOffsets.Found found;

  /** The steps of each pair, whose hosts are sorted. */
  private final Map<Pair, NavigableMap<Integer, Evidence>> steps = new HashMap<>();

  private final Supplier<OffsetPaths> paths = Suppliers.memoize(this::newPaths);
  private long callsWithoutHost;

  HostClocks(CallScan.Request scan, ClockOffsets.Found found, HostNames names) {
    this.scan = scan;
    this.names = names;
    this.found = found;
    found.calls().forEach(this::add);
  }

  private void add(CallScan.Calls calls) {
    Optional<Name> caller = names.of(calls.key().caller());
    Optional<Name> callee = names.of(calls.key().callee());
    if (caller.isEmpty() || callee.isEmpty()) {
      callsWithoutHost += calls.evidence().calls();
    } else if (!caller.equals(callee)) {
      Pair pair = new Pair(caller.get(), callee.get());
      steps
          .computeIfAbsent(pair.isSorted() ? pair : pair.reversed(), _ -> new TreeMap<>())
          .merge(
              calls.key().step(),
              pair.isSorted() ? calls.evidence() : calls.evidence().reversed(),
              Evidence::plus);
    }
  }

  /** The reasons why calls may be missing. */
  public List<Warning> warnings() {
    return found.warnings();
  }

  boolean isSampled() {
    return found.isSampled();
  }

  long callsWithoutHost() {
    return callsWithoutHost;
  }

  /**
   * The offset between two hosts, without windows. A pod's name stands for its node. If their own
   * calls lack a limit, it comes from calls through other hosts.
   */
  public ClockOffset between(String host, String peer) {
    return withWindows(host, peer).toBuilder().clearWindows().build();
  }

  ClockOffset withWindows(String host, String peer) {
    OffsetMessages unresolved = new OffsetMessages(new Name(host, ""), new Name(peer, ""), scan);
    String missing =
        warnings().isEmpty()
            ? "No host is known for '%s'."
            : "The incomplete result has no calls of '%s'.";
    for (String name : List.of(host, peer)) {
      int count = names.find(name).size();
      if (count != 1) {
        return unresolved.unknown(
            (count == 0 ? missing : "Several hosts match '%s'.").formatted(name));
      }
    }
    return offset(new Pair(names.find(host).getFirst(), names.find(peer).getFirst()));
  }

  private ClockOffset offset(Pair pair) {
    OffsetMessages messages = new OffsetMessages(pair.host, pair.peer, scan);
    if (pair.host.equals(pair.peer)) {
      return messages.sameHost();
    }
    OffsetPaths.Path path = paths.get().between(pair.host, pair.peer);
    NavigableMap<Integer, Evidence> own = steps(pair);
    if (own.isEmpty()) {
      return path.via().isEmpty()
          ? messages.unknown("No usable calls connect the hosts in the range.")
          : messages.derived(path);
    }
    OffsetHistory history = OffsetHistory.of(own);
    ClockOffset direct = messages.direct(history);
    if (path.via().isEmpty() || history.contradiction().isPresent()) {
      return direct;
    }
    ClockOffset derived = messages.derived(path);
    // Direct calls can prove a disagreement in a part of the range, which a path does not show.
    return derived.getDisagreementNanos() < direct.getDisagreementNanos()
        ? direct
        : derived.toBuilder()
            .setCallCount(direct.getCallCount())
            .addAllWindows(direct.getWindowsList())
            .build();
  }

  private OffsetPaths newPaths() {
    OffsetPaths all = new OffsetPaths();
    pairs("", "")
        .forEach(pair -> all.add(pair.host, pair.peer, OffsetHistory.of(steps(pair)).bound()));
    return all;
  }

  /**
   * The results of the pairs whose own calls disagree most. 300 nodes have up to 45,000 pairs, so
   * only these get a message.
   */
  List<ClockOffset> worst(List<Pair> pairs, int limit) {
    record Ranked(
        OffsetMessages messages, OffsetHistory history, long disagreementNanos, int state) {}
    return pairs.stream()
        .map(pair -> {
          OffsetMessages messages = new OffsetMessages(pair.host, pair.peer, scan);
          OffsetHistory history = OffsetHistory.of(steps(pair));
          return new Ranked(
              messages, history, history.disagreementNanos(), messages.state(history).getNumber());
        })
        .sorted(
            Comparator.comparingLong(Ranked::disagreementNanos)
                .thenComparingInt(Ranked::state)
                .reversed())
        .limit(limit)
        .map(one -> one.messages.direct(one.history))
        .toList();
  }

  /**
   * The pairs that call each other, in order of their names.
   *
   * @param host only the pairs of this host, with it first; empty for all
   * @param peer only the pairs with this peer; empty for all
   */
  List<Pair> pairs(String host, String peer) {
    List<Name> hosts = names.find(host);
    List<Name> peers = names.find(peer);
    return steps.keySet().stream()
        .sorted(Pair.ORDER)
        .map(pair ->
            !hosts.contains(pair.host) && hosts.contains(pair.peer) ? pair.reversed() : pair)
        .filter(pair -> host.isEmpty() || hosts.contains(pair.host))
        .filter(pair -> peer.isEmpty() || peers.contains(pair.peer))
        .toList();
  }

  /** The evidence of a pair by step; must not be modified. */
  NavigableMap<Integer, Evidence> steps(Pair pair) {
    return pair.isSorted()
        ? steps.getOrDefault(pair, new TreeMap<>())
        : Maps.transformValues(
            steps.getOrDefault(pair.reversed(), new TreeMap<>()), Evidence::reversed);
  }
}
