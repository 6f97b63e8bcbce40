package io.heliograph.metricstore.write;

import com.google.common.collect.Streams;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.ConsumerLogState;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.retry.RetryFilter;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.head.MetadataPolicy;
import io.heliograph.metricstore.head.Omissions;
import io.heliograph.metricstore.manifest.LogState;
import io.heliograph.metricstore.manifest.RetentionState;
import io.heliograph.metricstore.manifest.SeriesBudget;
import io.heliograph.metricstore.manifest.TenantRetention;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.storage.Retention;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The log position that the store has applied, in blocks or in memory, and the state derived from
 * the log up to there. Guarded by the apply lock, except for methods marked thread-safe.
 */
public final class AppliedLog {

  /**
   * A backlog of frames to replay or to apply for the first time.
   *
   * @param end offset after the last frame
   * @param reason the warning on results until that offset is reached
   */
  private record Backlog(long end, String reason) {}

  private final int maxTenants;
  private final Retention retention;
  private final Map<Integer, Long> offsets = new ConcurrentHashMap<>();

  /** By tenant, the log's time at the start of the window of its last frame. */
  private final Map<String, Long> tenants = new ConcurrentHashMap<>();

  /** By partition, the offset at which the store started, if it had no log before. */
  private final Map<Integer, Long> firstOffsets = new ConcurrentHashMap<>();

  private final Map<Integer, Backlog> backlogs = new ConcurrentHashMap<>();
  private final Set<String> fixedMetadata = new HashSet<>();
  private final RetryFilter retries;
  private volatile ConsumerLogState log;
  private volatile SpanSteps spans;
  private volatile SeriesBudget series;
  private volatile RetentionState rules;
  private volatile Omissions omissions;
  private Backfills backfills;

  /** Whether anything other than time frames has been applied. */
  private boolean hasChanges;

  /**
   * @param maxTenants maximum number of tenants at a time
   */
  public AppliedLog(Path directory, LogState begin, int maxTenants, Retention retention) {
    this.maxTenants = maxTenants;
    this.retention = retention;
    this.log = LogState.copy(begin.log());
    this.spans = SpanSteps.decode(begin.spans());
    this.series = begin.series();
    this.rules = begin.retention();
    this.omissions = Omissions.decode(begin.limits(), begin.omissions());
    this.backfills = Backfills.decode(begin.backfills());
    retries = new RetryFilter(directory);
    retries.restore(begin.retries().unsafeArray());
    offsets.putAll(begin.positions());
    tenants.putAll(begin.tenants());
    fixedMetadata.addAll(begin.fixedMetadata());
  }

  /** Reverts to an earlier state. Results are flagged until the later frames are replayed. */
  public void rollBack(LogState begin, String reason) {
    Map<Integer, Long> before = Map.copyOf(offsets);
    offsets.clear();
    offsets.putAll(begin.positions());
    tenants.clear();
    fixedMetadata.clear();
    tenants.putAll(begin.tenants());
    fixedMetadata.addAll(begin.fixedMetadata());
    log = LogState.copy(begin.log());
    spans = SpanSteps.decode(begin.spans());
    series = begin.series();
    rules = begin.retention();
    omissions = Omissions.decode(begin.limits(), begin.omissions());
    backfills = Backfills.decode(begin.backfills());
    retries.restore(begin.retries().unsafeArray());
    before.forEach((partition, end) -> await(partition, end, reason));
  }

  /** The current state. */
  public LogState state() {
    return new LogState(
        offsets,
        tenants,
        LogState.copy(log),
        spans.encode(),
        series,
        Bytes.copyOf(retries.encode()),
        backfills.encode(),
        omissions.encodeRanges(),
        omissions.encodeCounts(),
        rules,
        fixedMetadata);
  }

  /** The items that metrics lack. Thread-safe. */
  public Omissions omissions() {
    return omissions;
  }

  public Backfills backfills() {
    return backfills;
  }

  /** The filter for retried requests. */
  public RetryFilter retries() {
    return retries;
  }

  /** The open steps of span metrics. Any thread may call their thread-safe methods. */
  public SpanSteps spans() {
    return spans;
  }

  /** The server-wide series limit. Thread-safe. */
  public SeriesBudget series() {
    return series;
  }

  public void series(SeriesBudget changed) {
    hasChanges |=
        !changed.announced().equals(series.announced())
            || !changed.allowance().equals(series.allowance());
    if (changed.isExtended() && !series.isExtended()) {
      // The earlier deletions of this window may not be recorded.
      fixedMetadata.addAll(tenants.keySet());
    }
    series = changed;
  }

  /** The treatment of late metadata in a tenant's next frame. */
  public MetadataPolicy metadataPolicy(String tenant) {
    if (!series.isExtended()) {
      return MetadataPolicy.SEPARATE;
    }
    return fixedMetadata.contains(tenant) ? MetadataPolicy.JOIN : MetadataPolicy.JOIN_AND_DESCRIBE;
  }

  /**
   * Makes a tenant's series keep their metadata until the window ends. A deletion needs this,
   * because its filter is evaluated later: a deleted gauge would reappear if it became a counter.
   */
  void fixMetadata(String tenant) {
    fixedMetadata.add(tenant);
  }

  /** The effects of retention rules. Thread-safe. */
  public RetentionState rules() {
    return rules;
  }

  public void rules(RetentionState changed) {
    hasChanges = true;
    rules = changed;
  }

  /** The offset after the last applied frame. Thread-safe. */
  public long offset(int partition) {
    return offsets.getOrDefault(partition, 0L);
  }

  /** The first offset that the store has ever needed. Thread-safe. */
  public long firstOffset(int partition) {
    return firstOffsets.getOrDefault(partition, 0L);
  }

  /** The log's time in a partition. */
  public long unixNanos(int partition) {
    return log.unixNanos(partition);
  }

  /**
   * Called before a frame is applied.
   *
   * @return whether the frame moves the log's time into another window
   */
  public boolean begin(IngestFrame frame, LogPosition position) {
    long before = log.unixNanos(position.partition());
    log.given(position.partition(), frame.receivedUnixNanos());
    long now = log.unixNanos(position.partition());
    boolean isInNewWindow = Windows.of(now) != Windows.of(before);
    if (isInNewWindow) {
      long expired = Math.min(before, now) - longestAge().toNanos();
      log.forget(expired);
      omissions.forget(expired);
      backfills.end(position.partition());
      fixedMetadata.clear();
    }
    return isInNewWindow;
  }

  private Duration longestAge() {
    return Streams.concat(
            Stream.of(retention.age()),
            retention.tenantAges().values().stream(),
            rules.tenants().values().stream().map(TenantRetention::extension))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Called after a frame is applied. */
  public void end(IngestFrame frame, LogPosition position) {
    boolean isChanged =
        hasChanges
            || frame.kind() != FrameKind.TIME
            || position.offset() > offset(position.partition());
    advance(position.partition(), position.offset() + 1);
    hasChanges = isChanged;
  }

  /** Records that the store added points that it generated itself. */
  public void markChanged() {
    hasChanges = true;
  }

  /** Whether there is something to publish since the last checkpoint began. */
  public boolean hasChanges() {
    return hasChanges;
  }

  void beginCheckpoint() {
    hasChanges = false;
  }

  /** Records that every frame below this offset was applied or is irrelevant to the store. */
  public void advance(int partition, long end) {
    hasChanges |= end > offset(partition);
    offsets.merge(partition, end, Math::max);
    Backlog backlog = backlogs.get(partition);
    if (backlog != null && end >= backlog.end) {
      backlogs.remove(partition, backlog);
    }
  }

  /**
   * Whether a tenant may write points: either it had a frame within its retention period, or the
   * tenant limit is not reached.
   */
  public boolean admits(String tenant, long unixNanos) {
    long window = Windows.begin(Windows.of(unixNanos));
    Long last = tenants.get(tenant);
    if (last != null && last == window) {
      return true;
    }
    tenants.entrySet().removeIf(known -> isExpired(known, window));
    if (!tenants.containsKey(tenant) && tenants.size() >= maxTenants) {
      return false;
    }
    tenants.put(tenant, window);
    return true;
  }

  /** The tenants that count towards the limit at a time. Thread-safe. */
  public List<String> admittedTenants(long unixNanos) {
    long window = Windows.begin(Windows.of(unixNanos));
    return tenants.entrySet().stream()
        .filter(known -> !isExpired(known, window))
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean isExpired(Map.Entry<String, Long> lastWindow, long window) {
    return window - lastWindow.getValue() > retention.ageOf(lastWindow.getKey()).toNanos();
  }

  /** Sets the log from which later frames come. */
  public void follow(UUID incarnation, int partition, long startOffset) {
    if (log.incarnation().isEmpty()) {
      offsets.merge(partition, startOffset, Math::max);
      firstOffsets.put(partition, startOffset);
    }
    hasChanges |= !log.incarnation().equals(Optional.of(incarnation));
    log.follow(incarnation);
  }

  public void missing(LogEntry.Gap gap) {
    hasChanges = true;
    log.missing(gap);
    retries.missing(gap);
  }

  /** The ranges of missing frames. Thread-safe. */
  public List<LogEntry.Gap> gaps() {
    return log.gaps();
  }

  /** Flags results as incomplete until an offset is reached. */
  public void await(int partition, long end, String reason) {
    if (end > offset(partition)) {
      backlogs.put(partition, new Backlog(end, reason));
    }
  }

  /**
   * Returns warnings if points in {@code [startUnixNanos, endUnixNanos)} may be missing.
   * Thread-safe.
   */
  public List<Warning> gapWarnings(long startUnixNanos, long endUnixNanos) {
    List<Warning> gapWarnings = new ArrayList<>(log.missing(startUnixNanos, endUnixNanos));
    backlogs.values().forEach(backlog -> gapWarnings.add(Warning.other(backlog.reason)));
    return gapWarnings;
  }
}
