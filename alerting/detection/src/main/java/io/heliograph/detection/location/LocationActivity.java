package io.heliograph.detection.location;

import io.heliograph.base.location.Location;
import io.heliograph.base.location.PodGroup;
import io.heliograph.detection.Step;
import io.heliograph.detection.model.State;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the places whose pods have all stopped sending spans, while others continue. That alone is
 * no fault, because a drained node looks the same. Confined to one thread.
 */
final class LocationActivity {

  /** The rate of a place is a mean over about twenty steps with spans. */
  private static final double DECAY = 0.95;

  /** A node on which two pods report per step is silent after three steps without any. */
  private static final double MISSING_REPORTS_MIN = 6;

  /** The spans of one step can be late. */
  private static final int SILENT_STEPS_MIN = 2;

  /** Three hours, after which the place's pods are forgotten too. */
  private static final int SILENT_STEPS_MAX = 1_080;

  /** The pods of one environment in a location. Those of another can have their own network. */
  record Place(Location location, String environment) {}

  /** A report is one pod with requests in one step. */
  private record Activity(double reports, double steps, int silentSteps) {

    static final Activity NONE = new Activity(0, 0, 0);

    Activity next(int pods) {
      return pods == 0
          ? new Activity(reports, steps, silentSteps + 1)
          : new Activity(DECAY * reports + pods, DECAY * steps + silentSteps + 1, 0);
    }

    boolean isSilent() {
      return silentSteps >= SILENT_STEPS_MIN
          && silentSteps * reports / steps >= MISSING_REPORTS_MIN;
    }

    Activity transfer(State state) {
      return new Activity(state.of(reports), state.of(steps), state.of(silentSteps));
    }
  }

  private final Map<Place, Activity> places = new LinkedHashMap<>();

  /** Adds a step, given the pods that had requests in it. It skips environments without any. */
  void step(List<PodGroup.Key> reported) {
    Map<Place, Integer> pods = new LinkedHashMap<>();
    Set<String> environments = new HashSet<>();
    for (PodGroup.Key pod : reported) {
      environments.add(pod.environment());
      for (Location location : pod.locations()) {
        if (location.kind() != Location.Kind.VERSION) {
          pods.merge(new Place(location, pod.environment()), 1, Integer::sum);
        }
      }
    }
    pods.keySet().forEach(place -> places.putIfAbsent(place, Activity.NONE));
    places.replaceAll((place, activity) ->
        environments.contains(place.environment)
            ? activity.next(pods.getOrDefault(place, 0))
            : activity);
    places.values().removeIf(activity -> activity.silentSteps > SILENT_STEPS_MAX);
  }

  void retain(Set<String> environments) {
    places.keySet().removeIf(place -> !environments.contains(place.environment));
  }

  /** The length of each silent place's silence. */
  Map<Place, Integer> silentSeconds() {
    Map<Place, Integer> silent = new HashMap<>();
    places.forEach((place, activity) -> {
      if (activity.isSilent()) {
        silent.put(place, activity.silentSteps * Step.SECONDS);
      }
    });
    return silent;
  }

  void transfer(State state) {
    LocationState format = new LocationState(state);
    state
        .all(
            places.entrySet(),
            () -> Map.entry(new Place(LocationState.BLANK, ""), Activity.NONE),
            one ->
                Map.entry(
                    new Place(
                        format.location(one.getKey().location),
                        state.verbatim(one.getKey().environment)),
                    one.getValue().transfer(state)))
        .forEach(one -> places.put(one.getKey(), one.getValue()));
  }
}
