package io.heliograph.detection.location;

import io.heliograph.base.location.Effect;
import io.heliograph.base.location.Location;
import io.heliograph.base.location.LocationAnomaly;
import io.heliograph.base.location.PodGroup;
import io.heliograph.detection.model.State;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Transfers the parts of a {@link LocationMonitor}, with the results of {@link State#all}. */
record LocationState(State state) {
  static final Location BLANK = new Location(Location.Kind.NODE, "");

  List<PodGroup> groups(Collection<PodGroup> groups) {
    return state.all(groups, () -> new PodGroup(new PodGroup.Key("", "", List.of())), this::group);
  }

  List<LocationAnomaly> anomalies(List<LocationAnomaly> anomalies) {
    return state.all(
        anomalies,
        () -> new LocationAnomaly(BLANK, Effect.ERRORS, 0, Set.of(), Set.of()),
        one ->
            new LocationAnomaly(
                location(one.location()),
                constant(one.effect(), List.of(Effect.values())),
                state.of(one.score()),
                services(one.services()),
                services(one.hosted())));
  }

  private PodGroup group(PodGroup group) {
    PodGroup.Key key =
        new PodGroup.Key(
            state.of(group.key().service()),
            state.verbatim(group.key().environment()),
            state.all(group.key().locations(), () -> BLANK, this::location));
    group.now().replaceAll(state::of);
    group.before().replaceAll(state::of);
    return new PodGroup(key, group.now(), group.before());
  }

  Location location(Location location) {
    return new Location(
        constant(location.kind(), Location.Kind.ALL), state.verbatim(location.name()));
  }

  private Set<String> services(Set<String> services) {
    return Set.copyOf(state.all(services, () -> "", state::of));
  }

  private <T> T constant(T value, List<T> all) {
    return all.get(state.count(all.indexOf(value), all.size() - 1));
  }
}
