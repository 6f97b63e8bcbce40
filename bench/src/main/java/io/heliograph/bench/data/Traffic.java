package io.heliograph.bench.data;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.base.time.UnixNanos;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireCursor;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/**
 * Replays a file's requests as live traffic. Each pass has new trace and span IDs, and its data
 * points continue their series. Thread-safe.
 */
public final class Traffic {

  /** The age of the first data points. They reach the present after a few hundred passes. */
  private static final Duration FIRST_AGE = Duration.ofDays(9);

  private static final List<Integer> PATH_TO_SPAN =
      List.of(
          OtlpTag.Request.RESOURCE, OtlpTag.ResourceItems.SCOPE_ITEMS, OtlpTag.ScopeItems.ITEMS);

  private final RequestFile file;
  private final InstantSource clock;

  /** The number of passes that have been started. */
  private final AtomicInteger started = new AtomicInteger();

  public Traffic(RequestFile file, InstantSource clock) {
    this.clock = clock;
    this.file = file;
  }

  public Signal signal() {
    return file.signal();
  }

  public RequestFile file() {
    return file;
  }

  /** Starts a pass, and returns its requests by their index in the file. */
  public IntFunction<byte[]> next() {
    int pass = started.getAndIncrement();
    return index -> {
      byte[] request = file.request(index);
      RequestRewriter.ofPass(pass, shiftNanos(pass, request)).apply(file.signal(), request);
      return request;
    };
  }

  /**
   * Spans start at the present. Late ones would take other paths in span metrics, and repeated
   * times would have each span compared with the digests of all earlier passes.
   */
  private long shiftNanos(int pass, byte[] request) {
    return switch (file.signal()) {
      case METRICS -> DataSet.SPAN.multipliedBy(pass + 1L).minus(FIRST_AGE).toNanos();
      case TRACES -> UnixNanos.of(clock.instant()) - firstStart(request);
      case LOGS -> 0;
    };
  }

  private static long firstStart(byte[] request) {
    WireCursor cursor = new WireCursor().reset(request, 0, request.length);
    for (int tag : PATH_TO_SPAN) {
      seek(cursor, tag).reset(request, cursor.offset(), cursor.length());
    }
    return seek(cursor, OtlpTag.Span.START_TIME_UNIX_NANO).fixed64();
  }

  private static WireCursor seek(WireCursor cursor, int tag) {
    do {
      checkState(cursor.nextField(), "request lacks the field with tag %s", tag);
    } while (cursor.tag() != tag);
    return cursor;
  }
}
