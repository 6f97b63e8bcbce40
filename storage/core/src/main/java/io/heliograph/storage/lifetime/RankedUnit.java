package io.heliograph.storage.lifetime;

import io.heliograph.storage.lifetime.StoredUnit.State;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/**
 * A unit with the periods by which size limits order it. Immutable.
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
   * The order in which units are dropped otherwise. One that is not thinned frees more per kept
   * item.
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
