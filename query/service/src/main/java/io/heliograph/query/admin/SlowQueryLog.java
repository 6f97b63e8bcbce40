package io.heliograph.query.admin;

import io.heliograph.api.v1.PlanStep;
import io.heliograph.api.v1.SlowQuery;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs slow queries, at most one line per second, and counts the skipped ones. Thread-safe. */
final class SlowQueryLog {

  private static final Logger log = LoggerFactory.getLogger(SlowQueryLog.class);

  private static final long INTERVAL_NANOS = 1_000_000_000;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final int LENGTH_MAX = 500;

  private final LongSupplier nanoTime;
  private final AtomicLong nextNanos;
  private final AtomicLong omitted = new AtomicLong();

  SlowQueryLog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.nextNanos = new AtomicLong(nanoTime.getAsLong());
  }

  void write(String tenant, SlowQuery query) {
    long now = nanoTime.getAsLong();
    long next = nextNanos.get();
    if (now - next < 0 || !nextNanos.compareAndSet(next, now + INTERVAL_NANOS)) {
      omitted.incrementAndGet();
      return;
    }
    LoggingEventBuilder line =
        log.atWarn()
            .addKeyValue("tenant", tenant)
            .addKeyValue("method", query.getMethod())
            .addKeyValue("elapsed_millis", query.getElapsedNanos() / NANOS_PER_MILLI)
            .addKeyValue("waited_millis", query.getWaitedNanos() / NANOS_PER_MILLI)
            .addKeyValue("outcome", sanitize(query.getOutcome()))
            .addKeyValue("request", sanitize(query.getRequest()))
            .addKeyValue("plan", sanitize(plan(query)));
    long others = omitted.getAndSet(0);
    (others == 0 ? line : line.addKeyValue("others_since", others)).log("slow query");
  }

  private static String plan(SlowQuery query) {
    return query.getPlanList().stream().map(SlowQueryLog::text).collect(Collectors.joining(" < "));
  }

  private static String text(PlanStep step) {
    return step.getUnits() == 0
        ? step.getOperation()
        : step.getOperation() + " " + step.getUnitsCandidate() + "/" + step.getUnits();
  }

  /** Sanitizes and truncates query text so that it is safe within a log line. */
  static String sanitize(String text) {
    StringBuilder sanitized = new StringBuilder();
    text.codePoints()
        .limit(LENGTH_MAX)
        .map(letter -> isPrintable(letter) ? letter : '?')
        .forEach(sanitized::appendCodePoint);
    return text.codePointCount(0, text.length()) > LENGTH_MAX
        ? sanitized.append('…').toString()
        : sanitized.toString();
  }

  /** Whether a character neither breaks the line nor changes how the rest is displayed. */
  private static boolean isPrintable(int letter) {
    return switch (Character.getType(letter)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE,
          Character.UNASSIGNED,
          Character.PRIVATE_USE ->
          false;
      default -> true;
    };
  }
}
