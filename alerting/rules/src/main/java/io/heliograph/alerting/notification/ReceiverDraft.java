package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.Destination;
import io.heliograph.promql.series.Labels;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A receiver that people made. Immutable.
 *
 * @param routes of which the first that matches an alert counts; none for all alerts
 * @param isFallback whether it is only told of alerts that no other receiver asks for by labels
 */
public record ReceiverDraft(Destination destination, List<Route> routes, boolean isFallback) {

  private static final int ROUTES_MAX = 50;

  /**
   * @throws IllegalArgumentException if the routes make no sense for the destination
   */
  public ReceiverDraft {
    routes = List.copyOf(routes);
    if (routes.size() > ROUTES_MAX) {
      throw new IllegalArgumentException(
          "routes: %d (expected: at most %d)".formatted(routes.size(), ROUTES_MAX));
    }
    if (destination instanceof Destination.Alertmanager
        && routes.stream().anyMatch(ReceiverDraft::isGroupedOrRepeated)) {
      throw new IllegalArgumentException(
          "routes: grouped or repeated for an Alertmanager, which does that itself (expected: matchers and quiet hours)");
    }
  }

  /** One that is told of everything. */
  public ReceiverDraft(Destination destination) {
    this(destination, List.of(), false);
  }

  private static boolean isGroupedOrRepeated(Route route) {
    return !route.groupBy().isEmpty() || !route.groupWait().isZero() || !route.repeat().isZero();
  }

  /** The route of an alert; empty if the receiver is not told of it. */
  Optional<Route> route(Labels labels, Collection<ReceiverDraft> all) {
    if (isFallback && all.stream().anyMatch(other -> other.asksFor(labels))) {
      return Optional.empty();
    }
    return routes.isEmpty()
        ? Optional.of(Route.EVERYTHING)
        : routes.stream().filter(route -> route.matcher().matches(labels)).findFirst();
  }

  private boolean asksFor(Labels labels) {
    return !isFallback
        && routes.stream()
            .anyMatch(route -> route.isSelective() && route.matcher().matches(labels));
  }
}
