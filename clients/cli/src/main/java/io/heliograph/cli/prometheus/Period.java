package io.heliograph.cli.prometheus;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.TimeRange;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;

/** The times {@code [startMillis, endMillis)}, in Unix milliseconds. */
record Period(long startMillis, long endMillis) {

  long lengthMillis() {
    return endMillis - startMillis;
  }

  /** The start of this period, up to the next multiple of a length. */
  Period head(long alignmentMillis) {
    long boundary = (startMillis / alignmentMillis + 1) * alignmentMillis;
    return new Period(startMillis, Math.min(boundary, endMillis));
  }

  /** The rest of this period after its head. */
  Period after(Period head) {
    return new Period(head.endMillis, endMillis);
  }

  /** Cuts the period into equal parts, of at least one millisecond. */
  List<Period> split(long parts) {
    long count = Math.min(parts, lengthMillis());
    return LongStream.range(0, count)
        .mapToObj(part ->
            new Period(
                startMillis + lengthMillis() * part / count,
                startMillis + lengthMillis() * (part + 1) / count))
        .toList();
  }

  Period widened(long millis) {
    return new Period(Math.max(0, startMillis - millis), endMillis + millis);
  }

  TimeRange toRange() {
    return TimeRanges.of(MILLISECONDS.toNanos(startMillis), MILLISECONDS.toNanos(endMillis));
  }

  @Override
  public String toString() {
    return Instant.ofEpochMilli(startMillis) + " to " + Instant.ofEpochMilli(endMillis);
  }
}
