package io.heliograph.query.cache;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.traceql.TraceMetrics;
import io.heliograph.query.traceql.TraceMetrics.EncodedPartial;
import io.heliograph.query.traceql.TraceMetrics.Found;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.change.DataChanges;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.metrics.MetricSteps;
import io.heliograph.traceql.metrics.SpanSeriesQuery;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An instant TraceQL query over a long window, such as a dashboard's range. The values of buckets
 * cannot be combined into a quantile or an average, so the cache keeps the partial result of each
 * of the window's {@linkplain WindowBuckets#parts parts}. Confined to the call's thread.
 */
final class TraceqlWindow implements SteppedQuery<TraceqlWindow.Result> {

  private static final int PART_BYTES = 200;

  /** The series of a window, and the partial results that they were merged from. */
  record Result(Found found, Map<Range<Long>, EncodedPartial> parts) {}

  private final Shards shards;
  private final Call call;
  private final Query.Metrics query;
  private final String text;
  private final MetricSteps window;
  private final WindowBuckets buckets;
  private final Map<Range<Long>, EncodedPartial> parts = new HashMap<>();
  private Optional<Result> result = Optional.empty();
  private boolean isRetry;

  private TraceqlWindow(
      Shards shards, Call call, Query.Metrics query, MetricSteps window, WindowBuckets buckets) {
    this.shards = shards;
    this.call = call;
    this.query = query;
    this.text = Printer.print(query);
    this.window = window;
    this.buckets = buckets;
  }

  /**
   * Empty unless the query has one long step, and each span counts independently of its trace. An
   * exact quantile has no partial results that could be kept.
   *
   * @param splitsTraces also accepts queries of whole traces, which are slower in parts
   */
  static Optional<TraceqlWindow> of(
      Shards shards, Call call, Query.Metrics query, MetricSteps steps, boolean splitsTraces) {
    if (steps.count() > 1
        || (SpanSeriesQuery.needsWholeTraces(query) && !(splitsTraces && addsUp(query, steps)))
        || SpanSeriesQuery.isExact(query)) {
      return Optional.empty();
    }
    return WindowBuckets.of(steps.startUnixNanos(), steps.endUnixNanos())
        .map(buckets -> new TraceqlWindow(shards, call, query, steps, buckets));
  }

  /** Whether a part finds its traces by its own counted spans. */
  private static boolean addsUp(Query.Metrics query, MetricSteps steps) {
    SpanSeriesQuery compiled = SpanSeriesQuery.compile(query, steps, 0);
    return compiled.candidates().equals(compiled.countedSpans());
  }

  @Override
  public RangeSet<Long> affectedTimes(DataChanges changes, StepTimes cached) {
    return new TraceqlSteps(shards, call, query, window, 0).affectedTimes(changes, cached);
  }

  @Override
  public Object key() {
    return text;
  }

  @Override
  public StepTimes grid() {
    return buckets.ends();
  }

  @Override
  public List<Range<Long>> reads() {
    return List.of(Range.closed(window.startUnixNanos(), window.endUnixNanos()));
  }

  @Override
  public boolean isSplittable() {
    return true;
  }

  @Override
  public boolean hasSameRange(Result earlier) {
    return earlier.found.steps().equals(window);
  }

  @Override
  public boolean prepareToExtend(Result earlier, RangeSet<Long> changedTimes) {
    parts.putAll(earlier.parts);
    isRetry = !isComplete(earlier);
    Set<Range<Long>> usable = new HashSet<>(buckets.parts());
    buckets.parts().forEach(part -> usable.addAll(buckets.split(part)));
    parts.keySet().retainAll(usable);
    parts.keySet().removeIf(changedTimes::intersects);
    return true;
  }

  /** Evaluates the parts that are not reused, once per call, newest first and up to a limit. */
  @Override
  public Result evaluate() {
    if (result.isEmpty()) {
      List<EncodedPartial> read = new ArrayList<>();
      for (Range<Long> part : plan().reversed()) {
        EncodedPartial partial = parts.containsKey(part) ? parts.get(part) : scan(part);
        read.add(partial);
        if (partial.truncation().isPresent()) {
          break;
        }
        parts.put(part, partial);
      }
      Found found = TraceMetrics.merge(call, query, window, read.reversed());
      result = Optional.of(new Result(found, Map.copyOf(parts)));
    }
    return result.orElseThrow();
  }

  /** A retry reads single buckets, because a long part may never finish within the limits. */
  private List<Range<Long>> plan() {
    List<Range<Long>> plan = new ArrayList<>();
    for (Range<Long> part : buckets.parts()) {
      List<Range<Long>> single = buckets.split(part);
      boolean isSplit =
          !parts.containsKey(part) && (isRetry || single.stream().anyMatch(parts::containsKey));
      plan.addAll(isSplit ? single : List.of(part));
    }
    return plan;
  }

  /** A part spans several steps, so this returns the result of the whole window. */
  @Override
  public Result evaluate(StepTimes steps) {
    return evaluate();
  }

  private EncodedPartial scan(Range<Long> part) {
    long reservedBytes = call.budget().reservedBytes();
    TimeRange starts = TimeRange.closed(part.lowerEndpoint(), part.upperEndpoint());
    EncodedPartial partial = new TraceMetrics(shards).partial(call, query, window, starts);
    call.budget().releaseAbove(reservedBytes);
    call.budget().reserve(partial.encoded().length());
    // The older parts are unread, wherever this scan stopped.
    Optional<Truncation> truncation =
        partial
            .truncation()
            .map(read ->
                new Truncation(
                    Math.clamp(
                        read.coveredFromUnixNanos(),
                        starts.startUnixNanos(),
                        starts.endUnixNanos())));
    return new EncodedPartial(partial.encoded(), partial.warnings(), truncation);
  }

  @Override
  public Optional<Result> join(List<Piece<Result>> pieces) {
    return Optional.of(evaluate()).filter(all -> isComplete(all) || stop(all).isPresent());
  }

  /** The finished parts are in the result, so no step needs to be marked as exact. */
  @Override
  public Optional<Stop> stop(Result evaluated) {
    return Stop.of(
        evaluated.found.truncation().map(_ -> Truncation.NOTHING_COVERED),
        evaluated.found.warnings());
  }

  @Override
  public boolean isComplete(Result evaluated) {
    return evaluated.found.warnings().stream().allMatch(WarningKind.DISTANT_SPANS::matches);
  }

  @Override
  public boolean isOnlyForAttempts(Result evaluated) {
    return evaluated.parts.values().stream()
        .anyMatch(part -> part.warnings().stream().anyMatch(WarningKind.DISTANT_SPANS::matches));
  }

  @Override
  public long sizeBytes(Result evaluated) {
    return 2L * text.length()
        + TraceqlSteps.seriesBytes(evaluated.found)
        + evaluated.parts.values().stream()
            .mapToLong(partial -> PART_BYTES + partial.encoded().length())
            .sum();
  }
}
