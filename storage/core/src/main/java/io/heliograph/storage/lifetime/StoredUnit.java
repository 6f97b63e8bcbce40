package io.heliograph.storage.lifetime;

/**
 * A partition or block, as size limits see it. Immutable.
 *
 * @param id the store's own object
 * @param position identifies it in a thinning decision
 * @param newestUnixNanos the time from which its age counts
 * @param thinnedAgeNanos only thinning at a higher age can remove more of its items
 */
public record StoredUnit<T>(
    T id,
    String tenant,
    long position,
    long newestUnixNanos,
    long sizeBytes,
    long thinnedAgeNanos,
    State state) {

  /** The stages of a unit's life. */
  public enum State {
    /** It counts towards the limits, but cannot be dropped whole. */
    OPEN,
    SEALED,
    /** A thinning decision has yet to be executed. */
    THINNING,
    /** Only summaries remain. */
    EMPTY
  }
}
