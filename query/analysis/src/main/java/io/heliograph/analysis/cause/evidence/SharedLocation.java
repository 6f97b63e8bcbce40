package io.heliograph.analysis.cause.evidence;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.heliograph.analysis.cause.evidence.Ranking.Ranked;
import io.heliograph.analysis.cause.sample.Attribute;
import io.heliograph.analysis.cause.sample.Instance;
import io.heliograph.analysis.cause.sample.SpanKey;
import io.heliograph.api.v1.SharedCause;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds a zone or host in which several services have the first suspect's symptom. */
public final class SharedLocation {
  /** The resource attributes that name a location, the widest first. */
  private static final ImmutableMap<String, String> KINDS =
      ImmutableMap.of(
          "cloud.region",
          "region",
          "cloud.availability_zone",
          "zone",
          "k8s.node.name",
          "node",
          Instance.HOST_KEY,
          "host");

  /** Bounds the attributes that are read. */
  private static final int SUSPECTS_MAX = 12;

  /**
   * The share of the affected services, and of the affected spans of each, that must be in the
   * location.
   */
  private static final double INSIDE_SHARE_MIN = 0.75;

  private record Location(Attribute attribute, List<Clue> symptoms, List<Instance> instances) {
    String name() {
      return KINDS.get(attribute.key()) + " " + Wording.brief(attribute.value());
    }
  }

  private final List<Clue> symptoms;
  private final Map<Instance, SpanKey> instances;
  private final Map<SpanKey, Set<Attribute>> attributes;

  private SharedLocation(
      List<Clue> symptoms,
      Map<Instance, SpanKey> instances,
      Map<SpanKey, Set<Attribute>> attributes) {
    this.symptoms = symptoms;
    this.instances = instances;
    this.attributes = attributes;
  }

  /**
   * @param instances one span of each instance in the range
   */
  public static Optional<SharedCause> find(
      List<Ranked> ranking,
      Map<Instance, SpanKey> instances,
      Function<Set<SpanKey>, Map<SpanKey, Set<Attribute>>> reader) {
    List<Clue> leading =
        ranking.stream().limit(SUSPECTS_MAX).map(one -> one.clues().getFirst()).toList();
    List<Clue> symptoms =
        leading.stream().filter(clue -> isAlike(clue, leading.getFirst())).toList();
    if (symptoms.size() < 2 || !symptoms.contains(leading.getFirst())) {
      return Optional.empty();
    }
    Set<SpanKey> spans = new HashSet<>(instances.values());
    symptoms.forEach(clue -> spans.addAll(clue.affected().spans()));
    return new SharedLocation(symptoms, instances, reader.apply(spans)).narrowest();
  }

  private static boolean isAlike(Clue clue, Clue first) {
    return clue.kind() == first.kind()
        && clue.strength() >= Math.max(1, first.strength() / 2)
        && !clue.affected().spans().isEmpty()
        && clue.suspect().equals(clue.observer());
  }

  /** Locations with the same instances cannot be distinguished, so all of them are named. */
  private Optional<SharedCause> narrowest() {
    List<Location> found =
        attributes.values().stream()
            .flatMap(Set::stream)
            .filter(one -> one.isResource() && KINDS.containsKey(one.key()))
            .distinct()
            .sorted(Comparator.comparingInt(one -> KINDS.keySet().asList().indexOf(one.key())))
            .map(this::location)
            .filter(this::explains)
            .toList();
    return found.stream()
        .min(
            Comparator.comparingInt((Location one) -> -one.symptoms.size())
                .thenComparingInt(one -> one.instances.size()))
        .map(best ->
            SharedCause.newBuilder()
                .setSubject(
                    found.stream()
                        .filter(one -> one.instances.equals(best.instances))
                        .map(Location::name)
                        .collect(Collectors.joining(", ")))
                .setChange(
                    "%d services %s there, such as %s: %s"
                        .formatted(
                            best.symptoms.size(),
                            symptoms.getFirst().isTime() ? "are slow" : "fail",
                            symptoms.getFirst().suspect().name(),
                            symptoms.getFirst().change()))
                .addAllServices(
                    best.symptoms.stream().map(clue -> clue.suspect().name()).sorted().toList())
                .setAttribute(best.attribute.key())
                .setValue(best.attribute.value())
                .build());
  }

  private Location location(Attribute attribute) {
    Predicate<SpanKey> isInside =
        span -> attributes.getOrDefault(span, Set.of()).contains(attribute);
    return new Location(
        attribute,
        symptoms.stream()
            .filter(clue ->
                clue.affected().spans().stream().filter(isInside).count()
                    >= INSIDE_SHARE_MIN * clue.affected().spans().size())
            .toList(),
        List.copyOf(Maps.filterValues(instances, isInside::test).keySet()));
  }

  /**
   * Most services there must have the symptom, and few others. Two may share a location by chance,
   * unless one of them is healthy elsewhere.
   */
  private boolean explains(Location location) {
    Set<String> outside =
        Sets.difference(instances.keySet(), Set.copyOf(location.instances)).stream()
            .map(Instance::service)
            .collect(Collectors.toSet());
    boolean hasContrast =
        location.symptoms.stream().anyMatch(clue -> outside.contains(clue.suspect().name()));
    int count = location.symptoms.size();
    return !outside.isEmpty()
        && location.symptoms.contains(symptoms.getFirst())
        && count >= (hasContrast ? 2 : 3)
        && count >= INSIDE_SHARE_MIN * symptoms.size()
        && 2L * count >= location.instances.stream().map(Instance::service).distinct().count();
  }
}
