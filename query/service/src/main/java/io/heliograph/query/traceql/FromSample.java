package io.heliograph.query.traceql;

import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.Partials;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.SampledSpans;
import io.heliograph.tracestore.TraceStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The result of a read of sampled spans, with the size of the sample. */
public record FromSample<T>(T value, SampledRows size) {

  /** Reads a shard's sample. Without one it reads all spans, or nothing if it is the only shard. */
  public static <T> Optional<FromSample<T>> read(
      LocalShard shard,
      TraceStore store,
      Call call,
      TimeRange range,
      long rows,
      Sample.Unit unit,
      Function<SampledSpans, T> read) {
    try (SampledSpans spans = store.sample(call.scope(), range, rows, unit, call.budget())) {
      Sample sample = spans.sample();
      return sample.isExact() && shard.shards().isSingle()
          ? Optional.empty()
          : Optional.of(new FromSample<>(read.apply(spans), sample.size()));
    }
  }

  /** Empty unless every shard that responded has read a sample. */
  public static <R, P, T> Optional<FromSample<T>> merge(
      Partials<R> responses,
      Function<R, Optional<FromSample<P>>> sample,
      Function<List<P>, T> merge) {
    return Optional.of(responses.values().stream().map(sample).toList())
        .filter(all -> all.stream().allMatch(Optional::isPresent))
        .map(all -> all.stream().map(Optional::orElseThrow).toList())
        .map(all ->
            new FromSample<>(
                merge.apply(all.stream().map(FromSample::value).toList()),
                all.stream().map(FromSample::size).reduce(SampledRows.NONE, SampledRows::plus)));
  }
}
