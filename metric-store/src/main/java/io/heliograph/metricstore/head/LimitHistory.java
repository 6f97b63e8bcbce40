package io.heliograph.metricstore.head;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The metrics and timestamps of the points that exceeded a series limit, by tenant. It depends only
 * on the log, and is committed with the log position. Its size is bounded by merging entries, which
 * can only report too much. Thread-safe.
 */
public final class LimitHistory {

  /** Each range is stored longer by this, so that consecutive scrapes form one range. */
  private static final long PADDING_NANOS = Duration.ofMinutes(5).toNanos();

  private static final int RANGES_MAX = 32;

  /** Limits the number and size of tracked metrics, because exporters control them. */
  private static final int EFFECTS_MAX = 1_000;

  private static final int METRIC_BYTES_MAX = 512;

  private final Map<String, Map<LimitEffect, RangeSet<Long>>> tenants = new TreeMap<>();

  synchronized void add(String tenant, Metric metric, boolean isOverflow, TimeRange times) {
    Map<LimitEffect, RangeSet<Long>> effects = effectsOf(tenant);
    LimitEffect effect = new LimitEffect(tracked(metric), isOverflow);
    if (effects.size() >= EFFECTS_MAX && !effects.containsKey(effect)) {
      effect = new LimitEffect(Optional.empty(), isOverflow);
    }
    RangeSet<Long> ranges = effects.computeIfAbsent(effect, _ -> TreeRangeSet.create());
    ranges.add(Range.closedOpen(times.startUnixNanos(), times.endUnixNanos() + PADDING_NANOS));
    if (ranges.asRanges().size() > RANGES_MAX) {
      ranges.add(shortestGap(List.copyOf(ranges.asRanges())));
    }
  }

  private Map<LimitEffect, RangeSet<Long>> effectsOf(String tenant) {
    return tenants.computeIfAbsent(tenant, _ -> new LinkedHashMap<>());
  }

  private static Optional<Metric> tracked(Metric metric) {
    int size = metric.name().length() + metric.unit().length() + metric.metadata().length();
    return size > METRIC_BYTES_MAX
        ? Optional.empty()
        : Optional.of(
            new Metric(
                metric.name(),
                metric.unit(),
                "",
                metric.type(),
                metric.temporality(),
                metric.monotonic(),
                metric.metadata()));
  }

  private static Range<Long> shortestGap(List<Range<Long>> ranges) {
    return IntStream.range(1, ranges.size())
        .mapToObj(second -> ranges.get(second - 1).gap(ranges.get(second)))
        .min(Comparator.comparingLong(gap -> gap.upperEndpoint() - gap.lowerEndpoint()))
        .orElseThrow();
  }

  /** The effects on a tenant's points in {@code [startUnixNanos, endUnixNanos)}. */
  public synchronized List<LimitEffect> in(String tenant, long startUnixNanos, long endUnixNanos) {
    return tenants.getOrDefault(tenant, Map.of()).entrySet().stream()
        .filter(effect ->
            effect.getValue().asRanges().stream()
                .anyMatch(range ->
                    range.lowerEndpoint() < endUnixNanos
                        && range.upperEndpoint() - PADDING_NANOS > startUnixNanos))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Whether an overflow series may have a point of a metric with this time. */
  synchronized boolean hasOverflowed(String tenant, Metric metric, long unixNanos) {
    Map<LimitEffect, RangeSet<Long>> effects = tenants.getOrDefault(tenant, Map.of());
    return Stream.of(tracked(metric), Optional.<Metric>empty())
        .map(each -> effects.get(new LimitEffect(each, true)))
        .anyMatch(ranges -> ranges != null && ranges.contains(unixNanos));
  }

  /** Removes the times that have expired. */
  public synchronized void forget(long beforeUnixNanos) {
    for (Map<LimitEffect, RangeSet<Long>> effects : tenants.values()) {
      effects.values().forEach(ranges -> ranges.remove(Range.lessThan(beforeUnixNanos)));
      effects.values().removeIf(RangeSet::isEmpty);
    }
    tenants.values().removeIf(Map::isEmpty);
  }

  /** Empty if no limit was reached. */
  public synchronized Bytes encode() {
    ByteOutput out = new ByteOutput(64);
    tenants.forEach((tenant, effects) ->
        effects.forEach((effect, ranges) -> {
          out.string(tenant);
          out.u8(effect.isOverflow() ? 1 : 0);
          out.u8(effect.metric().isPresent() ? 1 : 0);
          effect.metric().ifPresent(metric -> encode(metric, out));
          out.varint(ranges.asRanges().size());
          for (Range<Long> range : ranges.asRanges()) {
            out.u64(range.lowerEndpoint());
            out.u64(range.upperEndpoint());
          }
        }));
    return Bytes.copyOf(out.toByteArray());
  }

  private static void encode(Metric metric, ByteOutput out) {
    out.string(metric.name());
    out.string(metric.unit());
    out.u8(metric.type().code());
    out.u32(metric.temporality());
    out.u8(metric.monotonic() ? 1 : 0);
    out.byteString(metric.metadata().array());
  }

  public static LimitHistory decode(Bytes bytes) {
    LimitHistory history = new LimitHistory();
    ByteInput in = new ByteInput(bytes.unsafeArray());
    while (in.remaining() > 0) {
      String tenant = in.string();
      boolean isOverflow = in.u8() != 0;
      Optional<Metric> metric = in.u8() == 0 ? Optional.empty() : Optional.of(decodeMetric(in));
      RangeSet<Long> ranges = TreeRangeSet.create();
      for (int remaining = in.count(); remaining > 0; remaining--) {
        ranges.add(Range.closedOpen(in.u64(), in.u64()));
      }
      history.effectsOf(tenant).put(new LimitEffect(metric, isOverflow), ranges);
    }
    return history;
  }

  private static Metric decodeMetric(ByteInput in) {
    return new Metric(
        in.string(),
        in.string(),
        "",
        MetricType.of(in.u8()),
        in.u32(),
        in.u8() != 0,
        new OtlpBytes(in.byteString()));
  }
}
