package io.heliograph.tracestore.search;

import io.heliograph.storage.filter.Filter;
import io.heliograph.tracestore.extract.NeededSpans;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The plan of a join that needs only pairs of a parent and its child. Immutable.
 *
 * <p>Example: for the callers of a service, the service's server spans are the <i>anchors</i>.
 * After them, the join copies only the spans that have an anchor's parent ID, and not the 40 others
 * of each trace. If the anchors are the parents, it copies the spans whose parent ID is an
 * anchor's.
 *
 * <p>A span can share its ID with another, as in Zipkin, which changes the parents of both and of
 * their children. So the join's last step copies all spans with the ID of one that it has. A trace
 * in which that finds two is read whole, as in any join.
 *
 * @param anchors the side by which the scan selects its traces
 * @param children the other side; empty if the anchors are the children
 */
record Relatives(Filter anchors, Optional<Filter> children) {

  /** Empty if the scan needs other spans, or selects its traces by neither side. */
  static Optional<Relatives> of(JoinScan scan) {
    Set<Filter> selecting = conjuncts(scan.filter());
    return scan.needed()
        .pairs()
        .flatMap(pairs -> {
          if (isImplied(pairs.children(), selecting)) {
            return Optional.of(new Relatives(pairs.children(), Optional.empty()));
          }
          return isImplied(pairs.parents(), selecting)
              ? Optional.of(new Relatives(pairs.parents(), Optional.of(pairs.children())))
              : Optional.empty();
        });
  }

  private static boolean isImplied(Filter side, Set<Filter> selecting) {
    return !side.equals(Filter.ALL) && selecting.containsAll(conjuncts(side));
  }

  static Set<Filter> conjuncts(Filter filter) {
    if (!(filter instanceof Filter.And and)) {
      return Set.of(filter);
    }
    Set<Filter> parts = new HashSet<>();
    and.parts().forEach(part -> parts.addAll(conjuncts(part)));
    return Set.copyOf(parts);
  }

  /** The scan of the first step. */
  JoinScan ofAnchors(JoinScan scan) {
    return new JoinScan(
        scan.range(),
        scan.filter(),
        new NeededSpans(anchors, Filter.NONE, Filter.NONE, false, scan.needed().pairs()),
        scan.projection());
  }
}
