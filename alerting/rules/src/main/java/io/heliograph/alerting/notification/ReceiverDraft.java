package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.Destination;
import io.heliograph.promql.series.Labels;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A user-created receiver. Immutable.
 *
 * @param routes the first route that matches an alert applies; empty to receive all alerts
 * @param isFallback whether it only gets alerts that no other receiver selects by labels
 */
public record ReceiverDraft(Destination destination, List<Route> routes, boolean isFallback) {

  private static final int ROUTES_MAX = 50;

  /**
   * @throws IllegalArgumentException if the routes are invalid for the destination
   */
  public ReceiverDraft {
    routes = List.copyOf(routes);
    if (routes.size() > ROUTES_MAX) {
      throw new IllegalArgumentException(
          "too many routes: %d (expected: at most %d)".formatted(routes.size(), ROUTES_MAX));
    }
    if (destination instanceof Destination.Alertmanager
        && routes.stream().anyMatch(ReceiverDraft::isGroupedOrRepeated)) {
      throw new IllegalArgumentException(
          "routes: an Alertmanager groups and repeats notifications itself; set only matchers and quiet hours");
    }
  }

  private static boolean isGroupedOrRepeated(Route route) {
    return !route.groupBy().isEmpty()
        || !route.groupWait().isZero()
        || route.groupInterval().isPresent()
        || !route.repeat().isZero();
  }

  /** Returns an alert's route; empty if the receiver does not get the alert. */
  Optional<Route> route(Labels labels, Collection<ReceiverDraft> all) {
    if (isFallback && all.stream().anyMatch(other -> other.matches(labels))) {
      return Optional.empty();
    }
    return routes.isEmpty()
        ? Optional.of(Route.EVERYTHING)
        : routes.stream().filter(route -> route.matcher().matches(labels)).findFirst();
  }

  private boolean matches(Labels labels) {
    return !isFallback
        && routes.stream()
            .anyMatch(route -> route.isSelective() && route.matcher().matches(labels));
  }
}
