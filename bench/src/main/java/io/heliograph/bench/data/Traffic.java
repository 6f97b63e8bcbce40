package io.heliograph.bench.data;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/**
 * Replays a file's requests as live traffic. Each pass has new trace and span IDs, and its data
 * points continue their series. Thread-safe.
 */
public final class Traffic {

  /** The age of the first data points. They reach the present after a few hundred passes. */
  private static final Duration FIRST_AGE = Duration.ofDays(9);

  /**
   * Shifts the spans of a newly generated data set 30 to 60 minutes into the future. With the
   * file's own times, most spans of each pass after the first are too old for span metrics, and the
   * server skips that work. Spans that end in the future are counted at the time of their arrival,
   * as live spans are.
   */
  private static final Duration SPAN_LEAD = DataSet.SPAN.multipliedBy(2);

  private final RequestFile file;

  /** The number of passes that have been started. */
  private final AtomicInteger started = new AtomicInteger();

  public Traffic(RequestFile file) {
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
    RequestRewriter rewriter = RequestRewriter.ofPass(pass, shiftNanos(pass));
    return index -> {
      byte[] request = file.request(index);
      rewriter.apply(file.signal(), request);
      return request;
    };
  }

  private long shiftNanos(int pass) {
    return switch (file.signal()) {
      case METRICS -> DataSet.SPAN.multipliedBy(pass + 1L).minus(FIRST_AGE).toNanos();
      case TRACES -> SPAN_LEAD.toNanos();
      case LOGS -> 0;
    };
  }
}
