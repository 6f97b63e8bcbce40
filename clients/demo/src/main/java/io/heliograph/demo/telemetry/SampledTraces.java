package io.heliograph.demo.telemetry;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.opentelemetry.sdk.trace.samplers.SamplingDecision;
import io.opentelemetry.sdk.trace.samplers.SamplingResult;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Generates trace and span IDs from a seeded stream, so that a run is reproducible. The IDs
 * represent a sample of all traces, as in OpenTelemetry's probability sampling: the last 56 bits of
 * each trace ID are at least a threshold, which every span carries in its trace state.
 *
 * <p>Confined to the simulation's threads.
 */
public final class SampledTraces implements IdGenerator, Sampler {
  private static final int RANDOM_BITS = 56;

  /**
   * The number of high bits of the threshold that the trace state encodes. The other bits are 0.
   */
  private static final int ENCODED_BITS = 16;

  private final RandomGenerator random;
  private final long threshold;
  private final TraceState state;

  /**
   * @param share the sampling probability, greater than 0 and at most 1
   */
  public SampledTraces(RandomGenerator random, double share) {
    this.random = random;
    long encoded = Math.min((1 << ENCODED_BITS) - 1, Math.round((1 - share) * (1 << ENCODED_BITS)));
    this.threshold = encoded << (RANDOM_BITS - ENCODED_BITS);
    this.state =
        encoded == 0
            ? TraceState.getDefault()
            : TraceState.builder()
                .put("ot", "th:" + "%04x".formatted(encoded).replaceFirst("0+$", ""))
                .build();
  }

  @Override
  public String generateSpanId() {
    return SpanId.fromLong(nonZero());
  }

  @Override
  public String generateTraceId() {
    long high = random.nextLong();
    long low = nonZero();
    while ((low & ((1L << RANDOM_BITS) - 1)) < threshold) {
      low = nonZero();
    }
    return TraceId.fromLongs(high, low);
  }

  private long nonZero() {
    long id = random.nextLong();
    while (id == 0) {
      id = random.nextLong();
    }
    return id;
  }

  @Override
  public SamplingResult shouldSample(
      Context parentContext,
      String traceId,
      String name,
      SpanKind spanKind,
      Attributes attributes,
      List<LinkData> parentLinks) {
    return new Sampled(state);
  }

  private record Sampled(TraceState state) implements SamplingResult {
    @Override
    public SamplingDecision getDecision() {
      return SamplingDecision.RECORD_AND_SAMPLE;
    }

    @Override
    public Attributes getAttributes() {
      return Attributes.empty();
    }

    @Override
    public TraceState getUpdatedTraceState(TraceState parentTraceState) {
      return state;
    }
  }

  @Override
  public String getDescription() {
    return "traces from " + Long.toHexString(threshold);
  }
}
