package io.heliograph.tracestore;

import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanSampler;
import io.heliograph.tracestore.span.TraceId;
import java.util.Optional;

/**
 * A weighted sample of a tenant's spans. Thread-safe.
 *
 * @param store a view whose scans read the sample. They must have the sample's scope and budget,
 *     and stay within its range. Do not close it
 * @param all the snapshot of all spans
 */
public record SampledSpans(TraceStore store, Sample sample, SearchSnapshot all)
    implements AutoCloseable {

  /** See {@link Sample#weights}. */
  public Optional<long[]> weights(SpanPage page) {
    return SpanSampler.weights(sample, page);
  }

  /** See {@link Sample#weight}. */
  public long weight(TraceId id) {
    return sample.weight(SpanSampler.unit(id));
  }

  @Override
  public void close() {
    sample.close();
    all.close();
  }
}
