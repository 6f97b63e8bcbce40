package io.heliograph.detection.location;

import com.google.common.collect.Lists;
import io.heliograph.base.location.Location;
import io.heliograph.base.location.LocationAnomaly;
import io.heliograph.base.location.LocationComparison;
import io.heliograph.base.location.PodGroup;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.location.LocationActivity.Place;
import io.heliograph.detection.model.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keeps the recent requests and the baseline of each pod, and runs the {@link LocationComparison}
 * on them. An anomaly does not alert: it explains the symptoms of services. Confined to one thread.
 */
public final class LocationMonitor {
  /** The share of the recent requests that moves to the baseline in each step. */
  private static final double AGING = 0.15;

  /** A half-life of twenty minutes. A pod is forgotten within about three hours of its end. */
  private static final double BASELINE_DECAY = StrictMath.pow(0.5, 1 / 120.0);

  /** The differences in the first five minutes with locations are taken as normal. */
  private static final int TRAINING_STEPS = 30;

  /** An anomaly stays out of the baseline for a day. Then it becomes normal. */
  private static final int ANOMALY_STEPS_MAX = 8_640;

  private final Map<PodGroup.Key, PodGroup> groups = new LinkedHashMap<>();

  /** The number of steps for which each location has been anomalous. */
  private final Map<Location, Integer> ages = new TreeMap<>();

  private final List<LocationAnomaly> anomalies = new ArrayList<>();
  private final LocationActivity activity = new LocationActivity();
  private int trainedSteps;

  /**
   * Adds the next step, which may be empty.
   *
   * @param hasSymptoms whether there is anything to explain. The comparison takes 20 ms for 5,000
   *     pods, so otherwise it runs only to end an anomaly
   */
  public void step(Step step, boolean hasSymptoms) {
    groups.values().forEach(this::age);
    if (groups.values().removeIf(group -> group.now().isEmpty() && group.before().isEmpty())) {
      activity.retain(
          groups.keySet().stream().map(PodGroup.Key::environment).collect(Collectors.toSet()));
    }
    if (!step.placements().isEmpty()) {
      observe(step);
      trainedSteps = Math.min(TRAINING_STEPS, trainedSteps + 1);
    }
    if (trainedSteps == TRAINING_STEPS && (hasSymptoms || !anomalies.isEmpty())) {
      compare();
      ages.replaceAll((_, steps) -> steps + 1);
    }
  }

  /** The anomalies after the last step, the strongest location first. */
  public List<LocationAnomaly> anomalies() {
    return List.copyOf(anomalies);
  }

  /** The places that send no spans, the most pods first. A zone's only node precedes the zone. */
  public List<SilentLocation> silent() {
    Map<Place, Integer> seconds = activity.silentSeconds();
    if (seconds.isEmpty()) {
      return List.of();
    }
    Map<Place, List<String>> hosted =
        new TreeMap<>(
            Comparator.comparing(Place::location).reversed().thenComparing(Place::environment));
    for (PodGroup.Key pod : groups.keySet()) {
      for (Location location : pod.locations()) {
        Place place = new Place(location, pod.environment());
        if (seconds.containsKey(place)) {
          hosted.computeIfAbsent(place, _ -> new ArrayList<>()).add(pod.service());
        }
      }
    }
    return hosted.entrySet().stream()
        .map(one ->
            new SilentLocation(
                one.getKey().location(),
                one.getKey().environment(),
                seconds.getOrDefault(one.getKey(), 0),
                one.getValue()))
        .sorted(Comparator.comparingInt(one -> -one.hosted().size()))
        .toList();
  }

  /** Removes all data of the matching services. */
  public void forget(Predicate<String> service) {
    if (groups.keySet().removeIf(key -> service.test(key.service())) && !anomalies.isEmpty()) {
      compare();
    }
  }

  private void age(PodGroup group) {
    boolean isFrozen =
        !ages.isEmpty()
            && group.key().locations().stream()
                .anyMatch(
                    location -> ages.getOrDefault(location, ANOMALY_STEPS_MAX) < ANOMALY_STEPS_MAX);
    if (!isFrozen) {
      group.before().decay(BASELINE_DECAY);
      group.before().add(group.now(), AGING);
    }
    group.now().decay(1 - AGING);
  }

  private void observe(Step step) {
    Map<Operation, Step.Placement> placements = HashMap.newHashMap(step.placements().size());
    step.placements().forEach(one -> placements.put(one.instance(), one));
    List<PodGroup.Key> reported = new ArrayList<>();
    for (Step.Counts counts : step.counts()) {
      Step.Placement pod = placements.get(counts.operation());
      if (pod != null && counts.spans() > 0) {
        PodGroup.Key key =
            new PodGroup.Key(pod.instance().service(), pod.environment(), pod.locations());
        groups
            .computeIfAbsent(key, PodGroup::new)
            .now()
            .observe(
                (double) counts.spans(),
                (double) counts.errors(),
                counts.sumLogMillis() / counts.spans());
        reported.add(key);
      }
    }
    activity.step(reported);
  }

  private void compare() {
    anomalies.clear();
    anomalies.addAll(LocationComparison.ofRequests(groups.values(), ages.keySet()));
    List<Location> locations = Lists.transform(anomalies, LocationAnomaly::location);
    ages.keySet().retainAll(locations);
    locations.forEach(location -> ages.putIfAbsent(location, 0));
  }

  /** Writes the state, or reads it into a new monitor. */
  public void transfer(State state) {
    LocationState format = new LocationState(state);
    trainedSteps = state.of(trainedSteps);
    format.groups(groups.values()).forEach(group -> groups.put(group.key(), group));
    anomalies.addAll(format.anomalies(anomalies));
    for (LocationAnomaly anomaly : anomalies) {
      ages.put(anomaly.location(), state.of(ages.getOrDefault(anomaly.location(), 0)));
    }
    activity.transfer(state);
  }
}
