package io.heliograph.storage.lifetime;

import io.heliograph.storage.lifetime.StoredUnit.State;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/**
 * A unit with the retention periods of its items, by which {@link SizeLimits} orders it.
 *
 * <p>There are two orders, because thinning removes only a unit's shortest-lived items, whereas a
 * drop also removes its longest-lived ones. In both, open units come last, and the older unit wins
 * a tie.
 *
 * <p>Example: tenant X has a retention of 7 days and keeps errors for 90 days. Its unit X1 is
 * thinned, and X2 is not. Tenant Y has 30 days and no rule, and the unit Y1. The thinning order is
 * X2, Y1, X1: it gives up items with a period of 7 days, then 30, then 90. The drop order is Y1,
 * X2, X1, because dropping X2 would lose its errors too.
 *
 * <p>Immutable.
 *
 * @param isKept whether it may have items that a rule keeps
 * @param nextThinning the age at which thinning would shrink it; zero if that is in progress
 * @param thinsKept whether that thinning removes items that a rule keeps
 * @param longest the longest period of its items
 */
record RankedUnit<T>(
    StoredUnit<T> unit,
    boolean isKept,
    Optional<Duration> nextThinning,
    boolean thinsKept,
    Duration longest) {

  /** The order in which units are thinned or dropped while there is time for thinning. */
  static final Comparator<RankedUnit<?>> THINNING_ORDER =
      Comparator.<RankedUnit<?>, Boolean>comparing(RankedUnit::isOpen)
          .thenComparing(RankedUnit::hasOnlyKept)
          .thenComparing(RankedUnit::shortest)
          .thenComparingLong(it -> it.unit.newestUnixNanos());

  /**
   * The order in which units are dropped whole when there is no time for thinning. Of two units
   * with kept items and the same longest period, the one that is not thinned goes first, because it
   * frees more bytes per kept item.
   */
  static final Comparator<RankedUnit<?>> DROP_ORDER =
      Comparator.<RankedUnit<?>, Boolean>comparing(RankedUnit::isOpen)
          .thenComparing(RankedUnit::isKept)
          .thenComparing(RankedUnit::longest)
          .thenComparing(it -> it.isKept ? it.shortest() : it.longest)
          .thenComparingLong(it -> it.unit.newestUnixNanos());

  static <T> RankedUnit<T> of(StoredUnit<T> unit, Lifetime lifetime) {
    String tenant = unit.tenant();
    Optional<Duration> next =
        switch (unit.state()) {
          case OPEN, EMPTY -> Optional.empty();
          case SEALED -> lifetime.thinningAfter(tenant, unit.thinnedAgeNanos());
          case THINNING -> Optional.of(Duration.ZERO);
        };
    boolean isKept = lifetime.isKeptByRule(tenant);
    boolean thinsKept = isKept && next.isPresent() && lifetime.thinsKept(tenant, next.get());
    return unit.state() == State.EMPTY
        ? new RankedUnit<>(unit, false, next, false, lifetime.retention(tenant))
        : new RankedUnit<>(unit, isKept, next, thinsKept, lifetime.expiry(tenant));
  }

  boolean isOpen() {
    return unit.state() == State.OPEN;
  }

  /** Whether no space can be freed without items that a rule keeps. */
  boolean hasOnlyKept() {
    return thinsKept || (isKept && nextThinning.isEmpty());
  }

  /** Whether thinning after the delay can still spare the items with longer periods. */
  boolean canThinAfterDelay() {
    return thinsKept || (isKept && unit.state() == State.THINNING);
  }

  boolean isDroppedAtOnce() {
    return !isKept && nextThinning.isEmpty();
  }

  boolean hasPeriodsOf(RankedUnit<?> other) {
    return unit.state() == other.unit.state() && nextThinning.equals(other.nextThinning);
  }

  private Duration shortest() {
    return nextThinning.orElse(longest);
  }
}
