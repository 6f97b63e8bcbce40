package io.heliograph.analysis.host;

import io.heliograph.base.warning.Warning;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Identifies hosts as {@link HostApi} does, for other analyses. Confined to the call's thread. */
public final class HostNames {

  /**
   * A host as it is listed.
   *
   * @param cluster the Kubernetes cluster; empty if unknown
   */
  public record Name(String name, String cluster) implements Comparable<Name> {

    private static final Comparator<Name> ORDER =
        Comparator.comparing(Name::name).thenComparing(Name::cluster);

    @Override
    public int compareTo(Name other) {
      return ORDER.compare(this, other);
    }
  }

  /** Reads the names for any call. Thread-safe. */
  public static final class Reader {

    private final AlertQueries queries;
    private final Placements placements;

    public Reader(Shards shards, InstantSource clock) {
      this.queries = new AlertQueries(shards, clock);
      this.placements = new Placements(shards);
    }

    /**
     * Reads the hosts and pods that have metrics, spans or log records in a range.
     *
     * @param wanted the placements that will be passed to {@link #of}
     * @param names those that will be passed to {@link #find}; empty if they are not known yet
     * @param environment empty for all
     * @param warnings receives the reasons why the result is incomplete
     */
    public HostNames read(
        Call call,
        TimeRange range,
        Collection<Placement> wanted,
        Optional<List<String>> names,
        String environment,
        Collection<Warning> warnings) {
      SeenTargets seen =
          new HostMetrics(queries, call, environment, warnings)
              .seen(
                  TimeUnit.NANOSECONDS.toMillis(range.startUnixNanos()),
                  TimeUnit.NANOSECONDS.toMillis(range.endUnixNanos()));
      NavigableSet<Placement> all = placements.in(call, range, environment, "", warnings);
      all.addAll(wanted);
      Set<String> pods = SeenTargets.podNames(all.stream().filter(one -> !one.namesHost()));
      names.orElse(List.of()).stream().filter(name -> !name.isEmpty()).forEach(pods::add);
      return new HostNames(names.isPresent() ? seen.withPods(pods) : seen.withAllPods(), all);
    }
  }

  private final HostInventory inventory;
  private final Map<Placement, Name> hosts = new HashMap<>();

  private HostNames(HostInventory inventory, NavigableSet<Placement> placements) {
    this.inventory = inventory;
    for (Placement placement : placements) {
      inventory.addHostOf(placement).ifPresent(host -> hosts.put(placement, name(host)));
    }
  }

  /** The host of a placement; empty if it names none. */
  public Optional<Name> of(Placement placement) {
    return Optional.ofNullable(hosts.get(placement));
  }

  /** The hosts of a name, or else the nodes of the pods of that name. */
  public List<Name> find(String name) {
    List<HostEntry> named = inventory.hosts("", name);
    List<HostEntry> found =
        named.isEmpty()
            ? inventory.pods("", "", name).stream()
                .flatMap(pod -> inventory.hosts(pod.cluster(), pod.node()).stream())
                .toList()
            : named;
    return found.stream().map(HostNames::name).distinct().sorted().toList();
  }

  private static Name name(HostEntry host) {
    return new Name(host.name(), host.cluster());
  }
}
