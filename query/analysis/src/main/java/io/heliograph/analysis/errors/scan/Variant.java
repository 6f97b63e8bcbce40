package io.heliograph.analysis.errors.scan;

import io.heliograph.analysis.errors.fingerprint.Fingerprint;
import io.heliograph.analysis.errors.fingerprint.ParsedException;
import io.heliograph.analysis.errors.fingerprint.ParsedException.Earlier;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions of one origin with the same frames, root cause type and constant words in their
 * message. Rollups store variants instead of groups, so that a query decides how they are grouped.
 * Immutable.
 *
 * @param exception that of the last recording
 * @param lagNanos the longest time from the start of a span to its exception
 */
record Variant(
    Origin origin,
    ParsedException exception,
    long firstUnixNanos,
    long lastUnixNanos,
    long lagNanos) {

  /** Agrees with {@link Sighting#BY_LAST}. */
  private static final Comparator<Variant> BY_LAST =
      Comparator.comparingLong(Variant::lastUnixNanos)
          .thenComparing(variant -> variant.exception.message())
          .thenComparing(variant -> variant.exception.wrapperType());

  /** Combines the recordings of one variant. Adding some twice has no effect. */
  Variant plus(Variant other) {
    return BY_LAST.compare(this, other) >= 0
        ? since(other.firstUnixNanos, other.lagNanos)
        : other.since(firstUnixNanos, lagNanos);
  }

  private Variant since(long first, long lag) {
    return new Variant(
        origin, exception, Math.min(firstUnixNanos, first), lastUnixNanos, Math.max(lagNanos, lag));
  }

  Sighting sighting(GroupSource source) {
    return new Sighting(
        source, firstUnixNanos, lastUnixNanos, exception.message(), exception.wrapperType());
  }

  void encode(ByteOutput out) {
    out.u64(firstUnixNanos);
    out.u64(lastUnixNanos);
    out.varint(lagNanos);
    ByteOutput rest = new ByteOutput(256);
    origin.encode(rest);
    encode(exception, rest);
    // The remaining fields are optional, and a missing namespace is empty.
    rest.string(origin.namespace());
    Earlier earlier = exception.earlier();
    if (earlier != null) {
      List.of(earlier.type(), earlier.message(), earlier.words()).forEach(rest::string);
      rest.u64(earlier.stackHash());
    }
    out.byteString(rest);
  }

  private static void encode(ParsedException exception, ByteOutput out) {
    out.string(exception.type());
    out.string(exception.message());
    out.string(exception.wrapperType());
    out.string(exception.words());
    out.string(exception.customKey());
    out.u64(exception.stackHash());
    Fingerprint former = exception.former();
    out.string(former.id());
    out.string(former.type());
    out.varint(former.frames().size());
    former.frames().forEach(out::string);
    out.varint(former.isThrowSite() ? 1 : 0);
  }

  private static ParsedException decodeException(ByteInput in) {
    return new ParsedException(
        in.string(),
        in.string(),
        in.string(),
        in.string(),
        in.string(),
        in.u64(),
        Fingerprint.former(
            in.string(),
            in.string(),
            Stream.generate(in::string).limit(in.count()).toList(),
            in.varint() != 0),
        null);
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
    int end = in.position() + restLength;
    if (known != null && last < known.lastUnixNanos) {
      var _ = in.skip(restLength);
      return known.since(first, lag);
    }
    Function<String, Origin> origin = Origin.decode(in);
    ParsedException exception = decodeException(in);
    String namespace = in.position() < end ? in.string() : "";
    if (in.position() < end) {
      exception =
          exception.withEarlier(new Earlier(in.string(), in.string(), in.string(), in.u64()));
    }
    Variant read = new Variant(origin.apply(namespace), exception, first, last, lag);
    return known == null ? read : known.plus(read);
  }
}
