package io.heliograph.analysis.errors.scan;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions of one origin with the same frames, root cause type and constant words in their
 * message. Rollups store variants instead of groups, so that a query decides how they are grouped.
 * Immutable.
 *
 * @param stackHash see {@link GroupedException#stackHash}
 * @param message the message of the last recording
 * @param wrapperType the type of the wrapper exception in the last recording
 * @param lagNanos the longest time from the start of a span to its exception
 */
record Variant(
    Origin origin,
    long stackHash,
    String type,
    String message,
    String wrapperType,
    long firstUnixNanos,
    long lastUnixNanos,
    long lagNanos) {

  /** Agrees with {@link Sighting#BY_LAST}. */
  private static final Comparator<Variant> BY_LAST =
      Comparator.comparingLong(Variant::lastUnixNanos)
          .thenComparing(Variant::message)
          .thenComparing(Variant::wrapperType);

  /** Combines the recordings of one variant. Adding some twice has no effect. */
  Variant plus(Variant other) {
    return BY_LAST.compare(this, other) >= 0
        ? since(other.firstUnixNanos, other.lagNanos)
        : other.since(firstUnixNanos, lagNanos);
  }

  private Variant since(long first, long lag) {
    return new Variant(
        origin,
        stackHash,
        type,
        message,
        wrapperType,
        Math.min(firstUnixNanos, first),
        lastUnixNanos,
        Math.max(lagNanos, lag));
  }

  Sighting sighting(GroupSource source) {
    return new Sighting(source, firstUnixNanos, lastUnixNanos, message, wrapperType);
  }

  void encode(ByteOutput out) {
    out.u64(firstUnixNanos);
    out.u64(lastUnixNanos);
    out.varint(lagNanos);
    ByteOutput rest = new ByteOutput(256);
    origin.encode(rest);
    rest.u64(stackHash);
    List.of(type, message, wrapperType).forEach(rest::string);
    out.byteString(rest);
  }

  /**
   * Decodes a variant and adds it to what is known of it. Skips the texts of older recordings,
   * which is most of the work for a long history.
   */
  static Variant decode(ByteInput in, @Nullable Variant known) {
    long first = in.u64();
    long last = in.u64();
    long lag = in.varint();
    int restLength = in.count();
    if (known != null && last < known.lastUnixNanos) {
      var _ = in.skip(restLength);
      return known.since(first, lag);
    }
    Variant read =
        new Variant(
            Origin.decode(in), in.u64(), in.string(), in.string(), in.string(), first, last, lag);
    return known == null ? read : known.plus(read);
  }
}
