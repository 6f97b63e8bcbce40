package io.heliograph.analysis.host;

import io.heliograph.analysis.host.HostInventory.Seen;
import io.heliograph.analysis.host.HostSource.Label;
import io.heliograph.promql.series.Labels;
import io.heliograph.syntax.Literals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the hosts and pods that have data points in a range, from one series of each. A fleet has
 * far more pods than hosts, so a call reads only the pods that it needs. Confined to the call's
 * thread.
 */
final class SeenTargets {
  private final String environment;
  private final Duration range;
  private final Function<String, Map<Labels, Long>> evaluator;
  private final Map<String, Map<Labels, Long>> results = new HashMap<>();

  /**
   * @param evaluator returns the times that a query gives at the end of the range, in Unix
   *     milliseconds
   */
  SeenTargets(String environment, Duration range, Function<String, Map<Labels, Long>> evaluator) {
    this.environment = environment;
    this.range = range;
    this.evaluator = evaluator;
  }

  /** The names under which placements can refer to pods, as a mutable set. */
  static Set<String> podNames(Stream<Placement> placements) {
    return placements
        .map(Placement::podOrHost)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** All hosts and pods. */
  HostInventory withAllPods() {
    return inventory(source -> read(source, List.of()));
  }

  /** All hosts, and at least the pods with some names. */
  HostInventory withPods(Set<String> names) {
    return inventory(source ->
        names.isEmpty() ? List.of() : read(source, HostPromql.oneOf(source.nameLabel(), names)));
  }

  /** The names of the pods that have run on a host, in any letter case and domain of its name. */
  Stream<String> podNamesOn(String host) {
    String regex = "(?i)" + HostPromql.escape(HostInventory.shortName(host)) + "(\\..*)?";
    return Stream.of(
            read(HostSource.KUBELET_POD, List.of(HostPromql.eitherLabel(regex, Label.NODE))),
            read(HostSource.CADVISOR, List.of("node=~" + Literals.quoted(regex))))
        .flatMap(List::stream)
        .map(pod -> pod.source().name(pod.labels()));
  }

  private HostInventory inventory(Function<HostSource, List<Seen>> pods) {
    return new HostInventory(
        Stream.of(HostSource.values())
            .flatMap(source ->
                (source.isOfPods() ? pods.apply(source) : read(source, List.of())).stream())
            .toList());
  }

  private List<Seen> read(HostSource source, List<String> matchers) {
    String podStarts =
        source.podSeen(source.seen(environment, matchers), "ts_of_first_over_time", range);
    List<Seen> all = new ArrayList<>();
    times(source.lastSeen(environment, range, matchers))
        .forEach((labels, last) -> {
          if (source.includes(labels)) {
            all.add(
                new Seen(source, labels, () -> times(podStarts).getOrDefault(labels, last), last));
          }
        });
    return all;
  }

  private Map<Labels, Long> times(String query) {
    return results.computeIfAbsent(query, evaluator);
  }
}
