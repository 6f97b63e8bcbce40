package io.heliograph.metricstore.write;

import io.heliograph.ingestlog.FollowedLog;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.manifest.LogState;
import io.heliograph.metricstore.manifest.SeriesBudget;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.Retention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * How far the store has taken the log, be it in blocks or in memory, and what it knows from there.
 * Guarded by the apply lock, but for what any thread may ask.
 */
public final class AppliedLog {

  /**
   * Frames that come again or for the first time.
   *
   * @param end offset after the last one
   * @param why answers are incomplete until then
   */
  private record Awaited(long end, String why) {}

  private final int maxTenants;
  private final Retention retention;
  private final Map<Integer, Long> offsets = new HashMap<>();

  /** By name the log's time at the begin of the window of their last frame. */
  private final Map<String, Long> tenants = new HashMap<>();

  /** By partition where the store began, if it never had a log before. */
  private final Map<Integer, Long> firstOffsets = new ConcurrentHashMap<>();

  private final Map<Integer, Awaited> awaited = new ConcurrentHashMap<>();
  private volatile FollowedLog log;
  private volatile SpanSteps spans;
  private volatile SeriesBudget series;

  /** Whether more has come than frames that tell the time. */
  private boolean hasNews;

  /**
   * @param maxTenants most that are known at a time
   */
  public AppliedLog(LogState begin, int maxTenants, Retention retention) {
    this.maxTenants = maxTenants;
    this.retention = retention;
    this.log = LogState.copy(begin.log());
    this.spans = SpanSteps.decode(begin.spans());
    this.series = begin.series();
    offsets.putAll(begin.positions());
    tenants.putAll(begin.tenants());
  }

  /** Goes back to an earlier state; until all that came since comes again, answers lack it. */
  public void rollBack(LogState begin, String why) {
    Map<Integer, Long> before = Map.copyOf(offsets);
    offsets.clear();
    offsets.putAll(begin.positions());
    tenants.clear();
    tenants.putAll(begin.tenants());
    log = LogState.copy(begin.log());
    spans = SpanSteps.decode(begin.spans());
    series = begin.series();
    before.forEach((partition, end) -> await(partition, end, why));
  }

  /** The current state. */
  public LogState state() {
    return new LogState(offsets, tenants, LogState.copy(log), spans.encode(), series);
  }

  /** Where spans are counted. Any thread may ask it what that allows. */
  public SpanSteps spans() {
    return spans;
  }

  /** The server-wide series limit. Any thread. */
  public SeriesBudget series() {
    return series;
  }

  public void series(SeriesBudget changed) {
    hasNews |= !changed.announced().equals(series.announced());
    series = changed;
  }

  public long offset(int partition) {
    return offsets.getOrDefault(partition, 0L);
  }

  /** The first offset that the store has ever needed. Any thread. */
  public long firstOffset(int partition) {
    return firstOffsets.getOrDefault(partition, 0L);
  }

  /** The log's time in a partition. */
  public long unixNanos(int partition) {
    return log.unixNanos(partition);
  }

  /**
   * A frame is about to be taken.
   *
   * @return whether the log's time enters another window with it
   */
  public boolean begin(IngestFrame frame, LogPosition position) {
    long before = log.unixNanos(position.partition());
    log.given(position.partition(), frame.receivedUnixNanos());
    long now = log.unixNanos(position.partition());
    boolean isInNewWindow = Windows.of(now) != Windows.of(before);
    if (isInNewWindow) {
      log.forget(Math.min(before, now) - longestAge().toNanos());
    }
    return isInNewWindow;
  }

  private Duration longestAge() {
    return Stream.concat(Stream.of(retention.age()), retention.tenantAges().values().stream())
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** A frame was taken. */
  public void end(IngestFrame frame, LogPosition position) {
    boolean isNews =
        hasNews
            || frame.kind() != FrameKind.TIME
            || position.offset() > offset(position.partition());
    advance(position.partition(), position.offset() + 1);
    hasNews = isNews;
  }

  /** Points were added that no sender sent. */
  public void addNews() {
    hasNews = true;
  }

  /** Whether there is something to publish since the last checkpoint began. */
  public boolean hasNews() {
    return hasNews;
  }

  void beginCheckpoint() {
    hasNews = false;
  }

  /** Every frame below this offset was taken or doesn't concern the store. */
  public void advance(int partition, long end) {
    hasNews |= end > offset(partition);
    offsets.merge(partition, end, Math::max);
    Awaited waited = awaited.get(partition);
    if (waited != null && end >= waited.end) {
      awaited.remove(partition, waited);
    }
  }

  /**
   * Whether a tenant may have points: there is room for it, or it had a frame within its retention.
   */
  public boolean admits(String tenant, long unixNanos) {
    long window = Windows.begin(Windows.of(unixNanos));
    Long last = tenants.get(tenant);
    if (last != null && last == window) {
      return true;
    }
    tenants
        .entrySet()
        .removeIf(known -> window - known.getValue() > retention.ageOf(known.getKey()).toNanos());
    if (!tenants.containsKey(tenant) && tenants.size() >= maxTenants) {
      return false;
    }
    tenants.put(tenant, window);
    return true;
  }

  /** The log from which frames come from now on. */
  public void follow(UUID incarnation, int partition, long startOffset) {
    if (log.incarnation().isEmpty()) {
      offsets.merge(partition, startOffset, Math::max);
      firstOffsets.put(partition, startOffset);
    }
    hasNews |= !log.incarnation().equals(Optional.of(incarnation));
    log.follow(incarnation);
  }

  public void missing(LogEntry.Gap gap) {
    hasNews = true;
    log.missing(gap);
  }

  /** The frames that are missing. Any thread. */
  public List<LogEntry.Gap> gaps() {
    return log.gaps();
  }

  /** Answers are incomplete until an offset is reached. */
  public void await(int partition, long end, String why) {
    if (end > offset(partition)) {
      awaited.put(partition, new Awaited(end, why));
    }
  }

  /**
   * Warnings about points of {@code [startUnixNanos, endUnixNanos)} that may be missing. Any
   * thread.
   */
  public List<String> lacks(long startUnixNanos, long endUnixNanos) {
    List<String> lacks = new ArrayList<>(log.missing(startUnixNanos, endUnixNanos));
    awaited.values().forEach(waited -> lacks.add(waited.why));
    return lacks;
  }
}
