package io.heliograph.storage.lifetime;

/**
 * A partition or block, as size limits see it. Immutable.
 *
 * @param id the store's own object
 * @param position identifies it in a thinning decision
 * @param newestUnixNanos the time from which its age counts
 * @param thinnedAgeNanos only thinning at a higher age can remove more of its items
 * @param isEvicted whether its data is only in the object store, and takes no space on the volume
 */
public record StoredUnit<T>(
    T id,
    String tenant,
    long position,
    long newestUnixNanos,
    long sizeBytes,
    long thinnedAgeNanos,
    State state,
    boolean isEvicted) {

  /** A local unit. */
  public StoredUnit(
      T id,
      String tenant,
      long position,
      long newestUnixNanos,
      long sizeBytes,
      long thinnedAgeNanos,
      State state) {
    this(id, tenant, position, newestUnixNanos, sizeBytes, thinnedAgeNanos, state, false);
  }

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
