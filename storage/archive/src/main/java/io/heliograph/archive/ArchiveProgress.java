package io.heliograph.archive;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.storage.remote.SealedUnit;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * How much of a server's data is in the archive. Immutable.
 *
 * @param units the unit counts, keyed by tenant, then by store
 * @param newestSnapshot when this timeline's newest snapshot was taken
 * @param objects the number of objects of all servers in the last listing
 * @param sizeBytes the total size of these objects
 * @param errors the current errors, by task
 */
public record ArchiveProgress(
    Map<String, Map<String, Units>> units,
    Optional<Instant> newestSnapshot,
    long objects,
    long sizeBytes,
    Map<String, Blocker> errors) {

  public static final ArchiveProgress UNKNOWN =
      new ArchiveProgress(Map.of(), Optional.empty(), 0, 0, Map.of());

  /**
   * The sealed units of a tenant in a store.
   *
   * @param uploaded the uploaded units, including the evicted ones
   * @param heldBack the units that are not uploaded because they have a gap or are corrupt
   * @param oldestWaitingUnixNanos the end time of the oldest unit that awaits upload; the maximum
   *     long value if there is none
   */
  public record Units(
      Amount uploaded,
      Amount evicted,
      Amount waiting,
      Amount heldBack,
      long oldestWaitingUnixNanos) {

    public static final Units NONE =
        new Units(Amount.NONE, Amount.NONE, Amount.NONE, Amount.NONE, Long.MAX_VALUE);

    static Units of(SealedUnit unit, boolean isUploaded, boolean isHeldBack) {
      Amount one = new Amount(1, unit.sizeBytes());
      Amount none = Amount.NONE;
      if (isUploaded) {
        return new Units(one, unit.remote().isPresent() ? one : none, none, none, Long.MAX_VALUE);
      }
      return isHeldBack
          ? new Units(none, none, none, one, Long.MAX_VALUE)
          : new Units(none, none, one, none, unit.lastUnixNanos());
    }

    public Units plus(Units other) {
      return new Units(
          uploaded.plus(other.uploaded),
          evicted.plus(other.evicted),
          waiting.plus(other.waiting),
          heldBack.plus(other.heldBack),
          Math.min(oldestWaitingUnixNanos, other.oldestWaitingUnixNanos));
    }
  }

  /** A number of units and their total size. */
  public record Amount(int count, long sizeBytes) {

    static final Amount NONE = new Amount(0, 0);

    Amount plus(Amount other) {
      return new Amount(count + other.count, sizeBytes + other.sizeBytes);
    }
  }
}
