package io.heliograph.promql.script;

import io.heliograph.promql.series.JoinKeys;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Omits every series that {@link JoinKeys} allows it to, and lets either side come first. */
final class OmittingSource implements SeriesSource {

  private final SeriesSource all;
  private final SplittableRandom random;

  OmittingSource(SeriesSource all, SplittableRandom random) {
    this.all = all;
    this.random = random;
  }

  @Override
  public void select(List<LabelMatcher> matchers, long from, long to, Consumer<StoredSeries> sink) {
    all.select(matchers, from, to, sink);
  }

  @Override
  public OptionalInt estimateSeries(List<LabelMatcher> matchers, long from, long to) {
    return OptionalInt.of(100 << (2 * random.nextInt(3)));
  }

  @Override
  public SeriesSource restrictedTo(JoinKeys keys) {
    return (matchers, from, to, sink) -> {
      List<Labels> present = new ArrayList<>();
      all.select(matchers, from, to, series -> present.add(series.labels().only(keys.names())));
      all.select(
          matchers,
          from,
          to,
          series -> {
            Labels key = series.labels().only(keys.names());
            if (keys.wanted().contains(key)
                || series.histograms().size() > 0
                || (keys.keepsDuplicates() && Collections.frequency(present, key) > 1)) {
              sink.accept(series);
            }
          });
    };
  }
}
