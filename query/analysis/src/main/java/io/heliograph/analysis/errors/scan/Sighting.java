package io.heliograph.analysis.errors.scan;

import java.util.Comparator;

/**
 * The first and the last recording of a group in one source. Immutable.
 *
 * @param message the message of the last recording
 * @param wrapperType the type of the wrapper exception in the last recording
 */
public record Sighting(
    GroupSource source,
    long firstUnixNanos,
    long lastUnixNanos,
    String message,
    String wrapperType) {

  /** Orders by the last recording. Ties are broken by content, so that merges are commutative. */
  public static final Comparator<Sighting> BY_LAST =
      Comparator.comparingLong(Sighting::lastUnixNanos)
          .thenComparing(Sighting::message)
          .thenComparing(Sighting::wrapperType)
          .thenComparing(sighting -> sighting.source.service())
          .thenComparing(sighting -> sighting.source.version())
          .thenComparing(sighting -> sighting.source.environment());

  /** Combines two sightings. Adding a sighting twice has no effect. */
  public Sighting plus(Sighting other) {
    Sighting last = BY_LAST.compare(this, other) >= 0 ? this : other;
    long first = Math.min(firstUnixNanos, other.firstUnixNanos);
    return first == last.firstUnixNanos
        ? last
        : new Sighting(last.source, first, last.lastUnixNanos, last.message, last.wrapperType);
  }
}
