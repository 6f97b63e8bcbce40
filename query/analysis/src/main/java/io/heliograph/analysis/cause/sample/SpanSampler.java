package io.heliograph.analysis.cause.sample;

import com.google.common.math.LongMath;
import io.heliograph.analysis.cause.sample.AttributeReads.AttributesRequest;
import io.heliograph.analysis.cause.sample.FirstTimes.Times;
import io.heliograph.analysis.cause.sample.FirstTimes.TimesRequest;
import io.heliograph.analysis.cause.sample.SpanReads.IdsRequest;
import io.heliograph.analysis.cause.sample.SpanReads.TracesRequest;
import io.heliograph.analysis.cause.sample.TraceCollector.Collected;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.budget.Overload;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.span.TraceId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Samples the traces of a time range in three steps: it cuts time slices, lists the traces in them
 * that have the lowest ID hashes, and reads those traces. Under {@link Overload}, it reads fewer
 * traces. Thread-safe.
 *
 * @param sliceSpans the number of spans after which a slice ends
 * @param spansMax the maximum number of spans in a sample; half as many if most slices are cut
 */
public record SpanSampler(Shards shards, int sliceSpans, int spansMax) {

  public static final List<ShardMethod> METHODS =
      List.of(SpanReads.STARTS, SpanReads.IDS, SpanReads.TRACES, AttributeReads.ATTRIBUTES);

  private static final int TRACES_MAX = 10_000;
  private static final double ESTIMATE_MARGIN = 1.15;

  /**
   * Reading the traces and comparing them takes about as long as cutting and listing this many
   * slices. The time of those cheap steps therefore shows an overload before the expensive ones.
   */
  private static final int REST_SLICES = 24;

  /** Every trace of a focused sample has the operation, so fewer are enough. */
  private static final int FOCUS_DIVISOR = 4;

  /** Each of these matches may be in a page of its own. */
  private static final int RARE_MATCHES = 30;

  /** Children may start this long outside the range, because of long requests or clock offsets. */
  private static final long MARGIN_NANOS = Duration.ofMinutes(1).toNanos();

  /** See {@link Slices#cutOrSkip}. */
  private static final long DENSE_NANOS = Duration.ofMillis(500).toNanos();

  public SpanSampler(Shards shards) {
    this(shards, 15_000, 70_000);
  }

  /** Samples the traces that have a matching span in the range. */
  public SpanSample sample(Call call, TimeRange range, Filter filter) {
    double startTicks = Overload.ticks(call.budget());
    Slices dense = cut(call, Slices.whole(range), Filter.ALL, sliceSpans);
    return sample(call, extended(call, dense, filter), filter, spansMax, startTicks);
  }

  /** A smaller sample of a rare operation's traces, which starts from the slices of another one. */
  public SpanSample focus(Call call, Slices slices, Filter filter) {
    double startTicks = Overload.ticks(call.budget());
    return sample(
        call, extended(call, slices, filter), filter, spansMax / FOCUS_DIVISOR, startTicks);
  }

  private SpanSample sample(Call call, Slices slices, Filter filter, int spans, double startTicks) {
    List<TraceId> ids =
        shards
            .all(call, SpanReads.IDS, new IdsRequest(slices, filter, TRACES_MAX + 1))
            .values()
            .stream()
            .flatMap(found -> found.all().stream())
            .distinct()
            .sorted(TraceCollector.HASH_ORDER)
            .toList();
    int usual = slices.isSparse() || 2 * slices.cutCount() > Slices.STRATA ? spans / 2 : spans;
    double sliceTicks = (Overload.ticks(call.budget()) - startTicks) / slices.count();
    int limit =
        Math.min(usual, spansMax / Overload.divisor(call.budget(), REST_SLICES * sliceTicks));
    TraceCollector collector = new TraceCollector(limit);
    if (ids.size() > TRACES_MAX) {
      collector.add(new Collected(List.of(), TraceCollector.hash(ids.get(TRACES_MAX))));
    }
    int enough = filter.equals(Filter.ALL) ? tracesToFill(limit, slices, ids.size()) : ids.size();
    for (List<TraceId> part : List.of(ids.subList(0, enough), ids.subList(enough, ids.size()))) {
      List<TraceId> wanted = part.stream().filter(collector::wants).toList();
      if (!wanted.isEmpty()) {
        TracesRequest request = new TracesRequest(wanted, widened(slices.range()), limit);
        shards.all(call, SpanReads.TRACES, request).values().forEach(collector::add);
      }
    }
    Collected collected = collector.collected();
    if (limit < usual && collected.hashLimit() < Long.MAX_VALUE) {
      call.shards().warn(Overload.REDUCED);
    }
    ServiceNames names = new Traces(shards).serviceNames(call);
    Map<SpanType, SpanType> types = new HashMap<>();
    UnaryOperator<SampledSpan> named =
        span -> span.with(types.computeIfAbsent(span.type(), type -> type.named(names)));
    List<SampledTrace> traces =
        collected.traces().stream()
            .map(SampledTrace::withoutDuplicates)
            .map(trace ->
                names.hasNamesakes()
                    ? new SampledTrace(trace.id(), trace.spans().stream().map(named).toList())
                    : trace)
            .toList();
    call.budget()
        .reserve(
            SpanReads.SPAN_BYTES * traces.stream().mapToLong(trace -> trace.spans().size()).sum());
    return new SpanSample(slices, traces, (double) collected.hashLimit() / Long.MAX_VALUE);
  }

  /**
   * Estimates how many of the slices' traces have more spans than a limit. They are read first, so
   * that the others need not be read only to be dropped. The sample does not depend on the
   * estimate.
   */
  private int tracesToFill(int limit, Slices slices, int traces) {
    double share = ESTIMATE_MARGIN * limit / Math.max(1, (long) slices.cutCount() * sliceSpans);
    return traces > TRACES_MAX || share >= 1 ? traces : (int) Math.ceil(share * traces);
  }

  /** With a filter, a slice is extended until it has a few matches. */
  private Slices extended(Call call, Slices dense, Filter filter) {
    Slices whole = Slices.whole(dense.range());
    return filter.equals(Filter.ALL) || dense.equals(whole)
        ? dense
        : dense.union(cut(call, whole, filter, RARE_MATCHES));
  }

  private Slices cut(Call call, Slices slices, Filter filter, int spans) {
    return slices.cutOrSkip(
        DENSE_NANOS,
        some -> {
          TimesRequest request = new TimesRequest(some, filter, spans);
          List<Times> parts = shards.all(call, SpanReads.STARTS, request).values();
          return some.cut(slice -> LongMath.saturatedAdd(request.lastUnixNanos(parts, slice), 1));
        });
  }

  private static TimeRange widened(TimeRange range) {
    return new TimeRange(
        range.startUnixNanos() - MARGIN_NANOS,
        LongMath.saturatedAdd(range.endUnixNanos(), MARGIN_NANOS));
  }

  /** The attributes of spans of a range's sample, including those of their resources. */
  public Map<SpanKey, Set<Attribute>> attributes(Call call, TimeRange range, Set<SpanKey> spans) {
    Map<SpanKey, Set<Attribute>> all = new HashMap<>();
    shards
        .all(call, AttributeReads.ATTRIBUTES, new AttributesRequest(spans, widened(range)))
        .values()
        .forEach(found -> all.putAll(found.bySpan()));
    return all;
  }
}
