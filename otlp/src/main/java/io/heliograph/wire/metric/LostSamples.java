package io.heliograph.wire.metric;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;

/**
 * Samples of Prometheus replicas that a receiver acknowledged, but could not store.
 *
 * <p>The status and the warnings of queries come from the metric store, which learns only what is
 * in the ingest log. The receiver therefore appends a report: one point of the gauge {@link
 * #METRIC}, whose resource has no attributes. For example, 40 samples from 12:00 to 12:05 are a
 * point with the value 40, the start time 12:00 and the time 12:05.
 */
public record LostSamples(long count, long firstUnixNanos, long lastUnixNanos) {

  public static final String METRIC = "heliograph.ha.lost_samples";

  public LostSamples plus(LostSamples other) {
    return new LostSamples(
        count + other.count,
        Math.min(firstUnixNanos, other.firstUnixNanos),
        Math.max(lastUnixNanos, other.lastUnixNanos));
  }

  /** The report as an OTLP metrics request. */
  public byte[] toRequest() {
    return new WireWriter()
        .begin(OtlpTag.Request.RESOURCE)
        .begin(OtlpTag.ResourceItems.SCOPE_ITEMS)
        .begin(OtlpTag.ScopeItems.ITEMS)
        .string(OtlpTag.Metric.NAME, METRIC)
        .begin(OtlpTag.Metric.GAUGE)
        .begin(OtlpTag.MetricData.DATA_POINTS)
        .fixed64(OtlpTag.NumberPoint.START_TIME_UNIX_NANO, firstUnixNanos)
        .fixed64(OtlpTag.NumberPoint.TIME_UNIX_NANO, lastUnixNanos)
        .fixed64(OtlpTag.NumberPoint.AS_INT, count)
        .end()
        .end()
        .end()
        .end()
        .end()
        .toByteArray();
  }
}
