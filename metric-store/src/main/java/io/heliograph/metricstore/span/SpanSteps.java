package io.heliograph.metricstore.span;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.store.FrameReader;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.page.Bytes;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.validation.ItemValidator;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The steps of all tenants in which spans are still counted. When a step closes follows from the
 * frames alone, so that each server that reads the log has the same points. Confined to one thread
 * at a time, but for {@link #closedEndUnixNanos}.
 */
public final class SpanSteps {

  /** Length of a step. */
  public static final long STEP_NANOS = Duration.ofSeconds(10).toNanos();

  /**
   * Stands in for the open steps in a store of a version that counted no spans. Spans that came
   * before the next frame of time are its history.
   */
  public static final Bytes HISTORY = Bytes.copyOf(new byte[1], 0, 1);

  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  /** A tenant without spans for so long is forgotten. */
  private static final long QUIET_NANOS = Duration.ofDays(7).toNanos();

  /** A time frame that is older than the log's time by more than this is from a corrected clock. */
  private static final long TIME_DELAY_SECONDS = 60;

  /** The same for other frames, which may have taken long to arrive. */
  private static final long REQUEST_DELAY_SECONDS = 240;

  /** Takes what becomes of spans. */
  public interface Sink {

    /**
     * Takes the metrics of a step that is closed.
     *
     * @param metrics an OTLP request, which must be read before the call returns
     */
    void step(String tenant, WireWriter metrics);

    /**
     * Is told of spans that are in no metrics, or in fewer.
     *
     * @param reason {@code late_span} or {@code unpaired_call}
     */
    void leftOut(String reason, long spans);
  }

  private final Map<String, TenantSteps> tenants = new TreeMap<>();
  private final Map<String, Long> closedEnds = new ConcurrentHashMap<>();
  private final SpanIntake intake = new SpanIntake();
  private final StepMetrics metrics = new StepMetrics();

  /** The last second of the log's time in which the steps of all tenants were looked at. */
  private long second;

  /** Whether what comes is still {@link #HISTORY}. */
  private boolean isHistory;

  /**
   * Reads the output of {@link #encode}; no step is open if it is empty.
   *
   * @throws io.heliograph.storage.encoding.DamagedBytesException if it is something else
   */
  public static SpanSteps decode(Bytes encoded) {
    SpanSteps steps = new SpanSteps();
    steps.isHistory = encoded.equals(HISTORY);
    if (encoded.length() == 0 || steps.isHistory) {
      return steps;
    }
    ByteInput in = new ByteInput(encoded.unsafeArray());
    steps.second = in.varint();
    for (int left = in.count(); left > 0; left--) {
      String tenant = Bytes.copyOf(in.byteString()).utf8();
      TenantSteps ofTenant = TenantSteps.decode(in);
      steps.tenants.put(tenant, ofTenant);
      steps.closedEnds.put(tenant, ofTenant.closedEndUnixNanos());
    }
    return steps;
  }

  /** All that is open, as bytes. */
  public Bytes encode() {
    if (tenants.isEmpty()) {
      return isHistory ? HISTORY : Bytes.EMPTY;
    }
    ByteOutput out = new ByteOutput(1 << 10);
    out.varint(second);
    out.varint(tenants.size());
    tenants.forEach((tenant, steps) -> {
      out.byteString(Bytes.utf8(tenant).unsafeArray());
      steps.encode(out);
    });
    return Bytes.copyOf(out.array(), 0, out.length());
  }

  /**
   * Closes steps because time has passed. Whole seconds count, so that it doesn't matter which of
   * the frames of a second tells the time. A frame from well before the last one shows that a clock
   * was ahead, and sets the steps back.
   */
  public void pass(IngestFrame frame, Sink sink) {
    long logUnixNanos = frame.receivedUnixNanos();
    long now = Math.floorDiv(logUnixNanos, SECOND_NANOS);
    long delaySeconds = frame.kind() == FrameKind.TIME ? TIME_DELAY_SECONDS : REQUEST_DELAY_SECONDS;
    if (!tenants.isEmpty() && now <= second && second - now <= delaySeconds) {
      return;
    }
    second = now;
    tenants.forEach((tenant, steps) -> {
      steps.pass(now * SECOND_NANOS);
      close(tenant, steps, sink);
    });
    tenants
        .entrySet()
        .removeIf(known -> {
          boolean isGone = logUnixNanos - known.getValue().lastSpansUnixNanos() > QUIET_NANOS;
          return isGone && closedEnds.remove(known.getKey()) != null;
        });
  }

  private void close(String tenant, TenantSteps steps, Sink sink) {
    steps.close(step -> sink.step(tenant, metrics.write(step)));
    long unpaired = steps.calls().takeUnpaired();
    if (unpaired > 0) {
      sink.leftOut("unpaired_call", unpaired);
    }
    closedEnds.put(tenant, steps.closedEndUnixNanos());
  }

  /** A frame of time has come, which no version writes that counts no spans. */
  public void endHistory() {
    isHistory = false;
  }

  /** Counts the spans of a frame, whose time has passed, and closes the steps that they end. */
  public void take(IngestFrame frame, LogPosition position, FrameReader frames, Sink sink) {
    if (isHistory) {
      return;
    }
    TenantSteps steps = tenants.computeIfAbsent(frame.tenant(), absent -> new TenantSteps());
    steps.pass(second * SECOND_NANOS);
    frames.read(
        frame, position, ItemValidator::traces, intake.into(steps, frame.receivedUnixNanos()));
    steps.sawSpans(intake.latestEndUnixNanos());
    if (intake.tooLate() > 0) {
      sink.leftOut("late_span", intake.tooLate());
    }
    close(frame.tenant(), steps, sink);
  }

  /** Applies a deletion to the open steps, whose points would otherwise appear after it. */
  public void delete(String tenant, SpanSeriesFilter filter) {
    TenantSteps steps = tenants.get(tenant);
    if (steps != null) {
      steps.delete(filter);
    }
  }

  /** Tenants that have closed steps. Any thread. */
  public Set<String> tenants() {
    return closedEnds.entrySet().stream()
        .filter(end -> end.getValue() > 0)
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** When the last closed step of a tenant ended; 0 if there is none. Any thread. */
  public long closedEndUnixNanos(String tenant) {
    return closedEnds.getOrDefault(tenant, 0L);
  }
}
