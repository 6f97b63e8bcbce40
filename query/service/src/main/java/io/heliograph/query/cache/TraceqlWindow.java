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
 * Caches an instant TraceQL query over a long, moving window, such as the p99 of the last 6 hours.
 *
 * <p>The cache normally reuses the values of steps, but this query has a single step, which changes
 * with each refresh. Nor can the p99 of a window be computed from the p99s of its pieces. So the
 * window is divided into {@linkplain WindowBuckets#parts parts} that are aligned to the clock. The
 * cache keeps each part's partial result, such as a histogram, and each query merges these.
 *
 * <p>Example: the window moves from 06:00-12:00 to 06:01-12:01. Of about ten parts, only those at
 * its ends have changed, and are scanned. A late span at 09:00 also causes a scan of its part.
 *
 * <p>Confined to the call's thread.
 */
final class TraceqlWindow implements SteppedQuery<TraceqlWindow.Result> {

  /** The estimated memory of a cached part, besides its encoded result. */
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

  /** Whether the cached result is incomplete, for example because it reached a query limit. */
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

  /**
   * Whether the parts of a query of whole traces add up to the window. They do not if the query
   * finds its traces by some spans and counts others, because those can lie in different parts.
   */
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

  /** Keeps the cached parts that are still in the window, and whose data has not changed. */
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

  /** Ignores the pieces, because the merge of all parts already covers the window. */
  @Override
  public Optional<Result> join(List<Piece<Result>> pieces) {
    return Optional.of(evaluate()).filter(all -> isComplete(all) || stop(all).isPresent());
  }

  /**
   * After a query limit, the window's only value is not exact, so nothing counts as covered. A
   * retry still makes progress, because the result keeps the finished parts.
   */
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
