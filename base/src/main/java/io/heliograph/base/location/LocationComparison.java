package io.heliograph.base.location;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.heliograph.base.location.Split.Sums;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the locations whose pods are worse than the other pods of the same services.
 *
 * <p>A quiet service has too few requests on one node to show its fault, and a busy service's bad
 * pod says nothing about the node. So the evidence of all services is added, and that of each is
 * capped. With 15 services on a node, one bad pod gives 8, and each clearly healthy one -0.7. Four
 * slow requests of different services give 2.8 each. A location needs 12.
 *
 * <p>The result depends only on the groups and their order. Confined to one thread.
 */
public final class LocationComparison {
  private static final double EVIDENCE_MIN = 12;

  /** A location needs two services that have peers, or three that have none. */
  private static final double WITH_PEERS_MAX = 8;

  private static final double WITHOUT_PEERS_MAX = 5;

  /** Services without peers count if this share of all worse services is in the location. */
  private static final double WORSE_INSIDE_MIN = 0.75;

  private static final double LOG_TWO = StrictMath.log(2);

  private final Map<List<String>, Sums> services = new HashMap<>();
  private final Map<Location, Map<List<String>, Split>> splits = new LinkedHashMap<>();

  /** The services that are worse than their baseline through no fault of a callee, if known. */
  private final Map<Effect, Set<List<String>>> worse = new EnumMap<>(Effect.class);

  private final Set<Location> known;

  private LocationComparison(Collection<PodGroup> groups, boolean isOwnWork, Set<Location> known) {
    this.known = known;
    groups.forEach(this::add);
    services.values().removeIf(all -> all.now().isEmpty());
    splits
        .values()
        .forEach(hosted -> hosted.values().removeIf(split -> split.inside().now().isEmpty()));
    if (isOwnWork) {
      for (Effect effect : Effect.values()) {
        worse.put(
            effect,
            Set.copyOf(
                Maps.filterValues(services, all -> all.againstBaseline(effect) > WITHOUT_PEERS_MAX)
                    .keySet()));
      }
    }
  }

  /**
   * Compares whole requests, which include the errors and the time of their callees.
   *
   * @param known the locations that were anomalous a moment ago, which need half of the evidence
   * @return the anomalies, the strongest location first
   */
  public static List<LocationAnomaly> ofRequests(Collection<PodGroup> groups, Set<Location> known) {
    return find(groups, false, known);
  }

  /**
   * Compares outcomes that exclude those of callees. They do not spread to callers, so a service
   * whose pods are all in one location counts too, against its baseline.
   */
  public static List<LocationAnomaly> ofOwnWork(Collection<PodGroup> groups) {
    return find(groups, true, Set.of());
  }

  /** A bad node makes its zone look bad, and the reverse. So the best one's pods are removed. */
  private static List<LocationAnomaly> find(
      Collection<PodGroup> groups, boolean isOwnWork, Set<Location> known) {
    List<LocationAnomaly> found = new ArrayList<>();
    List<PodGroup> remaining = new ArrayList<>(groups);
    while (true) {
      List<LocationAnomaly> all = new LocationComparison(remaining, isOwnWork, known).anomalies();
      if (all.isEmpty()) {
        return List.copyOf(found);
      }
      Location best = all.getFirst().location();
      all.stream().filter(one -> one.location().equals(best)).forEach(found::add);
      remaining.removeIf(group -> group.key().locations().contains(best));
    }
  }

  private void add(PodGroup group) {
    List<String> service = List.of(group.key().service(), group.key().environment());
    Sums all = services.computeIfAbsent(service, _ -> new Sums());
    all.add(group);
    for (Location location : group.key().locations()) {
      splits
          .computeIfAbsent(location, _ -> new LinkedHashMap<>())
          .computeIfAbsent(service, _ -> new Split(group.key().service(), new Sums(), all))
          .inside()
          .add(group);
    }
  }

  private List<LocationAnomaly> anomalies() {
    List<LocationAnomaly> found = new ArrayList<>();
    splits.forEach((location, hosted) -> {
      for (Effect effect : Effect.values()) {
        anomaly(location, effect, hosted).ifPresent(found::add);
      }
    });
    found.sort(
        Comparator.comparingDouble((LocationAnomaly one) -> -one.score())
            .thenComparing(LocationAnomaly::location));
    return found;
  }

  private Optional<LocationAnomaly> anomaly(
      Location location, Effect effect, Map<List<String>, Split> hosted) {
    boolean usesBaselines = usesBaselines(location, effect, hosted);
    double score = 0;
    double capped = 0;
    for (Split split : hosted.values()) {
      boolean hasPeers = split.hasPeers();
      if (hasPeers || usesBaselines) {
        double evidence =
            forLocation(
                hasPeers ? split.againstPeers(effect) : split.all().againstBaseline(effect));
        score += evidence;
        capped += Math.min(evidence, hasPeers ? WITH_PEERS_MAX : WITHOUT_PEERS_MAX);
      }
    }
    if (capped < (known.contains(location) ? EVIDENCE_MIN / 2 : EVIDENCE_MIN)) {
      return Optional.empty();
    }
    Set<String> explained =
        names(hosted.values().stream().filter(split -> split.isExplained(effect)));
    return explained.size() < 2
        ? Optional.empty()
        : Optional.of(
            new LocationAnomaly(
                location, effect, score, explained, names(hosted.values().stream())));
  }

  /** Without peers, only other services show that the rest is healthy. A version must be new. */
  private boolean usesBaselines(Location location, Effect effect, Map<List<String>, Split> hosted) {
    Set<List<String>> changed = worse.get(effect);
    return changed != null
        && (hosted.size() < services.size() || hosted.values().stream().anyMatch(Split::hasPeers))
        && Sets.intersection(hosted.keySet(), changed).size() >= WORSE_INSIDE_MIN * changed.size()
        && (location.kind() != Location.Kind.VERSION
            || hosted.values().stream().allMatch(split -> split.inside().before().isEmpty()));
  }

  /** A location's fault is assumed to affect half of its services: log((1 + e^evidence) / 2). */
  private static double forLocation(double evidence) {
    return Math.max(0, evidence) + StrictMath.log1p(StrictMath.exp(-Math.abs(evidence))) - LOG_TWO;
  }

  private static Set<String> names(Stream<Split> splits) {
    return splits.map(Split::service).collect(Collectors.toSet());
  }
}
