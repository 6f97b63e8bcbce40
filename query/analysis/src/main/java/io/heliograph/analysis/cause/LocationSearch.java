package io.heliograph.analysis.cause;

import io.heliograph.analysis.cause.evidence.Confidence;
import io.heliograph.analysis.cause.evidence.LocationClues;
import io.heliograph.analysis.cause.evidence.Ranking.Ranked;
import io.heliograph.api.v1.SharedCause;
import io.heliograph.base.location.Location;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides whether a location is the cause, instead of the first suspect.
 *
 * <p>The traces of one service may pass through only one pod of a bad node, and a sample of all
 * traces has few requests on each of 300 nodes. So if a symptom is confined to some pods, the
 * traces through their location are sampled too.
 *
 * @param main the clues of the query's own sample
 * @param sampler samples the traces through a location; empty if the main sample has all of them
 */
record LocationSearch(
    CauseQuery query, LocationClues main, Function<Location, Optional<LocationClues>> sampler) {
  /** The order of weak suspects says little, so this many are examined. */
  private static final int WEAK_SUSPECTS = 3;

  /** The narrowest place is last. A version usually belongs to one service, so it is first. */
  private static final Comparator<Location> NARROWER =
      Comparator.comparing((Location one) -> one.kind() != Location.Kind.VERSION)
          .thenComparing(Comparator.naturalOrder());

  Optional<SharedCause> find(List<Ranked> ranking) {
    return ranking.isEmpty() ? Optional.empty() : expected().or(() -> ofSuspects(ranking));
  }

  private Optional<SharedCause> expected() {
    return query.expected() instanceof ExpectedCause.In(Location location)
        ? main.cause(location::equals)
            .or(() ->
                sampler
                    .apply(location)
                    .flatMap(focused -> main.plus(focused).cause(location::equals)))
        : Optional.empty();
  }

  private Optional<SharedCause> ofSuspects(List<Ranked> ranking) {
    Ranked first = ranking.getFirst();
    boolean isWeak = !Confidence.isStrongAlone(first);
    List<Location> aroundFirst = main.around(first);
    Set<Location> candidates = new HashSet<>(aroundFirst);
    ranking.stream()
        .limit(isWeak ? WEAK_SUSPECTS : 1)
        .skip(1)
        .forEach(other -> candidates.addAll(main.around(other)));
    return main.cause(location -> isWeak || candidates.contains(location))
        .or(() ->
            aroundFirst.stream()
                .filter(location -> main.divides(location, first))
                .max(NARROWER)
                .flatMap(sampler)
                .flatMap(focused -> main.plus(focused).cause(candidates::contains)));
  }
}
